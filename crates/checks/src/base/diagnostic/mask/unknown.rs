//! Finds the words of a text that are not known to be harmless. Any of them may be a secret.
//!
//! It knows no language, only what all of them have in common: keys, values, lists and quotes. So it also reads broken files, and one
//! language inside another. What it does not understand is unknown.

use std::ops::Range;

use super::harmless::{
    ShownWords, is_name_part, is_name_with_digits, is_option, is_ordinary, is_setting, speaks_for_itself,
    trust,
};
use super::lines::merge;
use super::remarks;
use crate::base::diagnostic::deletion::real_name;
use kraftlint_reading::source::{File, path};
use kraftlint_reading::{by_name, jinja};

const QUOTES: [char; 3] = ['"', '\'', '`'];

/// The length of a cluster id.
const ID: usize = 22;

/// Does `file` consist of keys and values? In scripts and source code, only the position of a word tells what it is.
pub fn is_configuration(file: &File) -> bool {
    const KINDS: &str = "yml yaml json properties env conf config cfg ini toml service container";
    let has = |kinds: &str| extensions(file).any(|extension| kinds.split(' ').any(|kind| kind == extension));
    has(KINDS)
        && !has("sh bash")
        && !by_name::is_source_code(real_name(file))
        && !file.bytes().starts_with(b"#!")
}

fn extensions(file: &File) -> impl Iterator<Item = &str> {
    path::file_name(real_name(file)).split('.').skip(1)
}

/// The byte ranges of `file` that are not known to be harmless: sorted, without overlaps, each within a line.
pub fn unknown(file: &File) -> Vec<Range<usize>> {
    let text = file.as_str();
    let mut words =
        WordScanner { is_code: by_name::is_source_code(real_name(file)), ..WordScanner::default() }
            .read(text);
    if jinja::has_jinja_extension(real_name(file)) || text.contains("hostvars") {
        words.retain(|word| !is_variable(text, word));
    }
    if text.contains(".Values.") {
        words.retain(|word| !is_name_in_chart(text, word));
    }
    if is_list_of_hosts(file) {
        words.retain(|word| !is_host(text, word));
    }
    words
}

/// Is this whole `line` harmless in any file? The lines above it and the kind of the file only ever add trust.
pub fn is_harmless_alone(line: &[u8]) -> bool {
    line.is_ascii()
        && std::str::from_utf8(line).is_ok_and(|text| WordScanner::default().read(text).is_empty())
}

/// Is it an inventory of Ansible in the form of INI, by its name?
fn is_list_of_hosts(file: &File) -> bool {
    let is_ini = extensions(file).last().is_none_or(|extension| matches!(extension, "ini" | "hosts"));
    is_ini && (path::file_name(file.name()).contains("hosts") || file.name().contains("inventor"))
}

/// There, a line starts with the name of a host.
fn is_host(text: &str, word: &Range<usize>) -> bool {
    text.get(..word.start).is_some_and(|before| before.is_empty() || before.ends_with(['\n', '\r']))
        && text.get(word.clone()).is_some_and(is_ordinary)
}

/// The text from the last `{{` or `{%` before the word to the end of the word.
fn tag_up_to<'t>(text: &'t str, word: &Range<usize>) -> Option<&'t str> {
    // A tag is much shorter.
    const LONGEST_TAG: usize = 200;
    let start = (word.start.saturating_sub(LONGEST_TAG)..word.start)
        .rfind(|at| matches!(text.get(*at..at + 2), Some("{{" | "{%")))?;
    text.get(start + 2..word.end)
}

/// Is the word a name in a tag of Helm, before any string or comment?
fn is_name_in_chart(text: &str, word: &Range<usize>) -> bool {
    tag_up_to(text, word).is_some_and(|tag| !tag.contains(QUOTES) && !tag.contains('/'))
        && is_variable(text, word)
}

/// Is the word in a tag of Jinja, and no more than names such as `hostvars[peer]['id']`?
fn is_variable(text: &str, word: &Range<usize>) -> bool {
    tag_up_to(text, word).is_some_and(|tag| {
        let (own, quotes) = (
            tag.len().saturating_sub(word.len()),
            Vec::from_iter(tag.match_indices(QUOTES).map(|(at, _)| at)),
        );
        let is_key = |at: &usize| {
            let before = tag.get(..*at).and_then(|before| before.strip_suffix('['));
            before.is_some_and(|name| name.ends_with(|c: char| c.is_alphanumeric() || c == ']'))
        };
        // The strings that reach into the word.
        let mut strings = quotes
            .chunks(2)
            .filter(|ends| ends.get(1).is_none_or(|end| *end >= own))
            .filter_map(<[_]>::first);
        let has_number = tag.get(own..).is_some_and(|word| {
            word.split(|c: char| !c.is_alphanumeric()).any(|part| part.starts_with(char::is_numeric))
        });
        !has_number && !tag.contains(['}', '\n']) && strings.all(is_key)
    })
}

/// The same for the value of `key`, of which every word gets at `least` this trust.
pub(super) fn in_value(key: &str, value: &str, least: ShownWords) -> Vec<Range<usize>> {
    let end = remarks::start(key, value).unwrap_or(value.len());
    let (value, remark) = value.split_at(end);

    let least = least.max(trust(key));
    let is_harmless = least == ShownWords::Everything || is_cluster_id(key, value);
    let mut found =
        if is_harmless { Vec::new() } else { WordScanner { least, ..WordScanner::default() }.read(value) };
    found.extend(in_remark(remark).into_iter().map(|word| end + word.start..end + word.end));
    found
}

/// The same for what stands behind a value, for which no key vouches.
pub(super) fn in_remark(remark: &str) -> Vec<Range<usize>> {
    let mut found = WordScanner::default().read(remark);
    remarks::passwords(remark, 0, &mut found);
    merge(found)
}

fn is_cluster_id(key: &str, word: &str) -> bool {
    word.len() == ID && (key == "-t" || key.ends_with("ID") && key.contains("CLUSTER"))
}

#[derive(Default)]
struct WordScanner {
    /// What every word gets.
    least: ShownWords,
    is_code: bool,
    /// The column of the last key, if its value continues on the lines below it, and what that gets.
    open: Option<(usize, ShownWords)>,
    /// What `value:` gets from the `name:` before it.
    named: ShownWords,
    found: Vec<Range<usize>>,
}

/// The value that is being read.
#[derive(Default)]
struct Value<'t> {
    key: &'t str,
    trust: ShownWords,
    has_begun: bool,
    /// The quote or bracket that ends it.
    end: Option<char>,
}

impl Value<'_> {
    /// Moves over the `gap` between two words, in which the value may end.
    fn pass(&mut self, gap: &str) {
        let is_over = match self.end {
            _ if !self.has_begun => {
                let bracket = [("[", ']'), ("{{", '}')].into_iter().find(|(open, _)| gap.contains(open));
                self.end = bracket.map(|(_, end)| end).or(gap.chars().last().filter(|c| QUOTES.contains(c)));
                gap.contains([';', ')', '|'])
                    || gap.contains("&&")
                    || gap.matches(QUOTES).count() > 2
                    || gap.contains("= ") && !gap.contains(" =")
                    || gap.contains("\"\"")
                    || gap.contains("''")
            }
            Some(end) => gap.contains(end),
            None => gap != ", " && !gap.chars().all(|c| ",{}()[]\\".contains(c)),
        };
        if is_over {
            *self = Value::default();
        } else if self.has_begun && gap.contains(' ') {
            self.trust = self.trust.min(ShownWords::Ordinary);
        }
    }
}

impl WordScanner {
    fn read(mut self, text: &str) -> Vec<Range<usize>> {
        let mut at = 0;
        for line in text.split(['\n', '\r']) {
            if !line.trim().is_empty() {
                self.line(line, at);
            }
            at += line.len() + 1;
        }
        merge(self.found)
    }

    fn line(&mut self, line: &str, at: usize) {
        let column = line.len() - line.trim_start_matches([' ', '\t', '-']).len();
        self.open = self.open.filter(|(key, _)| column > *key);
        let mut value = Value { trust: self.open.unwrap_or_default().1, ..Value::default() };
        // Before the first string or comment, source code only has names.
        let names =
            if self.is_code { line.find(['"', '\'', '`', '#', '/', '*']).unwrap_or(line.len()) } else { 0 };
        let mut next = 0;
        while let Some(word) = Word::after(line, next) {
            let Word { text, gap, start, .. } = word;
            next = start + text.len();
            if text == "-" || gap.contains(['{', '}']) {
                self.named = ShownWords::Nothing;
            }
            if !value.has_begun && matches!(text, "-" | ":") {
                continue;
            }
            let ends_name = value.trust > ShownWords::Nothing && word.is_suffix();
            value.pass(gap);
            if text.starts_with('#') || text.starts_with("//") {
                value = Value::default();
            }
            let least = if start < names || ends_name { ShownWords::Ordinary } else { self.least };
            let given = value.trust.max(least);
            let is_key = word.is_key();
            let is_harmless = given == ShownWords::Everything
                || is_cluster_id(value.key, text)
                || is_ordinary(text)
                    && (given == ShownWords::Ordinary || is_key || word.is_name() || speaks_for_itself(text));
            if !is_harmless {
                // Such a name vouches for nothing, so a value that is attached to it stays hidden.
                let is_field = word.is_field() || start < names && word.is_field_in_code();
                let hidden =
                    if is_field { next + word.after.chars().next().map_or(0, char::len_utf8) } else { start };
                next += word.attached();
                self.found.push(at + hidden..at + next);
                value.has_begun = true;
            } else if value.key == "name" && !value.has_begun {
                (self.named, value.has_begun) = (trust(text), true);
            } else if word.is_variable() && text.ends_with(':') {
                (value.trust, value.has_begun) = (value.trust.max(trust(text)), true);
            } else if is_key && !word.is_variable() {
                value = self.value_of(text.trim_end_matches(':'));
                let is_open = matches!(word.after.trim(), "" | "|" | "|-" | ">" | ">-" | "=\\")
                    || line.ends_with(",\\");
                self.open = is_open.then_some((column, value.trust.min(ShownWords::Ordinary)));
            } else {
                value.has_begun = true;
            }
        }
    }

    fn value_of<'t>(&mut self, key: &'t str) -> Value<'t> {
        let trust = match key {
            "value" => std::mem::take(&mut self.named),
            "FROM" => ShownWords::Everything,
            // One letter means something else to each program.
            _ if key.len() == 2 && key.starts_with('-') => ShownWords::Nothing,
            _ => trust(key),
        };
        Value { key, trust, ..Value::default() }
    }
}

/// A word with its line.
#[derive(Clone, Copy)]
struct Word<'t> {
    text: &'t str,
    start: usize,
    before: &'t str,
    /// The end of `before`, from the previous word on.
    gap: &'t str,
    after: &'t str,
}

fn separates(c: char) -> bool {
    c.is_whitespace()
        || matches!(c, '"' | '\'' | '`' | ',' | ';' | '|' | '&' | '=' | '\\' | '\u{feff}')
        || matches!(c, '(' | ')' | '[' | ']' | '{' | '}' | '<' | '>')
}

impl<'t> Word<'t> {
    /// The first word of `line` from byte `from` on.
    fn after(line: &'t str, from: usize) -> Option<Word<'t>> {
        let start = from + line.get(from..)?.find(|c| !separates(c))?;
        let (before, rest) = line.split_at_checked(start)?;
        // `${PORT:-9092}` and `node.id:1` are two words each.
        let (name, behind) =
            rest.split_at_checked(rest.find(|c| c == ':' || separates(c)).unwrap_or(rest.len()))?;
        let is_pair =
            behind.starts_with(':') && (before.ends_with("${") || name.contains('.') && is_setting(name));
        // A rule for the names of certificates is a regular expression.
        let ends = |c: char| if name == "RULE" { c == ' ' || QUOTES.contains(&c) } else { separates(c) };
        let length = if is_pair { 1 } else { behind.find(ends).unwrap_or(behind.len()) };
        let (text, after) = rest.split_at_checked(name.len() + length)?;
        Some(Word { text, start, before, gap: before.get(from..)?, after })
    }

    fn is_key(&self) -> bool {
        let after = self.after.trim_start_matches(['\\', '"', '\'', ']']).trim_start();
        after.starts_with('=') && !after.starts_with("==")
            || after.starts_with(':')
            || self.text.ends_with(':')
            || is_option(self.text) && !self.before.ends_with(':')
            || is_setting(self.text)
            || self.text == "FROM"
            || self.text.starts_with("ignore") && self.after.starts_with('[')
            || self.before.ends_with('<') && self.after.starts_with('>')
    }

    /// Is it the key that starts the line, as in `oauth2Client: …` or `s3Sink.retries=3`?
    fn is_field(&self) -> bool {
        if !self.before.trim_start_matches([' ', '\t', '-']).is_empty() {
            return false;
        }
        match self.text.strip_suffix(':') {
            Some(name) => is_name_with_digits(name),
            None => self.after.starts_with(['=', ' ']) && self.is_dotted_name() && self.is_key(),
        }
    }

    /// Does source code assign to it, or call it with a key? Any other word may be in a string that began on an earlier line.
    fn is_field_in_code(&self) -> bool {
        let is_assigned = self.after.starts_with(" = ") || self.after.starts_with(" := ");
        let is_called = ["(\"", "('", "(ProducerConfig."].iter().any(|start| self.after.starts_with(start));
        is_assigned && is_name_with_digits(self.text) || is_called && self.is_dotted_name()
    }

    fn is_dotted_name(&self) -> bool {
        self.text.contains('.') && is_name_with_digits(self.text)
    }

    fn is_variable(&self) -> bool {
        ["${", "$(", "{{ ", "{{"].iter().any(|open| self.before.ends_with(open))
    }

    /// The end of a name such as `{{ .Release.Name }}-headless`.
    fn is_suffix(&self) -> bool {
        self.gap.trim_start() == "}}"
            && self.text.starts_with('-')
            && self.text.chars().all(|c| c == '-' || c.is_ascii_lowercase())
    }

    /// Is it the name of a variable, a function or a YAML anchor?
    fn is_name(&self) -> bool {
        let alias = if self.before.ends_with(": ") { self.text.strip_prefix('*') } else { None };
        let is_name = alias.is_some()
            || self.is_variable()
            || self.after.starts_with('(')
            || self.before.ends_with(": &");
        is_name && alias.unwrap_or(self.text).chars().all(|c| is_name_part(c) || ".-#%*".contains(c))
    }

    /// The length of what follows without a space: a password may have any punctuation in it.
    fn attached(&self) -> usize {
        let rest = self.after.split(|c: char| c.is_whitespace() || QUOTES.contains(&c)).next();
        rest.unwrap_or("").trim_end_matches(separates).len()
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn shown(text: &str) -> String {
        super::super::star(text, &WordScanner::default().read(text)).into_owned()
    }

    #[test]
    fn knows_settings_and_structure() {
        for text in [
            "services:\n  bus:\n    image: a/b:4.0@sha256:9f2c81d7\n    depends_on:\n    - store\n    <<: *common",
            "- KAFKA_CFG_BROKER_RACK=${RACK:-north}",
            "- name: KAFKA_BROKER_RACK\n  value: north",
            "- {name: CLUSTER_ID, value: \"q1Sh-9_ISia_zwGINzRvyQ\"}",
            "profiles: [\"one\", \"two\"]",
            "kafka-storage.sh format -t q1Sh-9_ISia_zwGINzRvyQ -c $HOME/server.properties",
            "p.put(\"group.id\", \"orders\");",
            "#!/bin/bash\nset -euo pipefail\nset -o errexit",
            "oauth2Client:\n  s3Sink.retries: 3",
        ] {
            assert_eq!(shown(text), text);
        }
    }

    #[test]
    fn a_name_may_have_digits_inside() {
        let shown_code = |text: &str| {
            let hidden = WordScanner { is_code: true, ..WordScanner::default() }.read(text);
            super::super::star(text, &hidden).into_owned()
        };
        for text in [
            "\tmq3Config.Producer.MaxMessageBytes = 20_000_000",
            "var k8sLimit = 5",
            "s3Props.put(\"acks\", 1)",
        ] {
            assert_eq!(shown_code(text), text);
        }
        // In a string of several lines, none of these is a name.
        for text in [
            "tulip4Ever",
            "salt = tulip4Ever",
            "salt=tulip4Ever.now(",
            "tulip4Ever.now",
            "s3Sink.name=tulip",
            "x7Kq2mPz = tulip4U",
        ] {
            assert!(!shown_code(text).contains("tulip") && !shown_code(text).contains("x7K"), "{text}");
        }
        assert_eq!(shown("s3BucketName: tulip"), "s3BucketName: *****");
    }

    const LINE: &str = "( {0,2}(- |name: |value: |volumes:|salt: |node\\.id|KAFKA_NODE_ID|tulip|x7Kq2mPz|1|\\$\\{|[-:=,#\"|{}\\[\\]])){1,4}";

    proptest::proptest! {
        #[test]
        fn no_line_above_takes_trust_away(first in LINE, second in LINE, line in LINE, is_code: bool) {
            let above = format!("{first}\n{second}\n");
            let words = WordScanner { is_code, ..WordScanner::default() }.read(&format!("{above}{line}"));
            let has_unknown = words.iter().any(|word| word.end > above.len());
            proptest::prop_assert!(!has_unknown || !is_harmless_alone(line.as_bytes()));
        }
    }

    #[test]
    fn a_harmless_key_vouches_for_its_own_value_only() {
        for text in [
            "node.id=1 # tulip",
            "node.id= # tulip",
            "KAFKA_BROKER_RACK=\"\" tulip",
            "KAFKA_NODE_ID=1 ./start tulip",
            "{KAFKA_NODE_ID: 1, SALT: tulip}",
            "{\"acks\":\"all\",\"salt\":\"tulip\"}",
            "--config retention.ms=1,salt=tulip",
            "- value: 1\n  name: KAFKA_NODE_ID\n- value: tulip",
            "volumes:\n  - a:/b\ncommand:\n  - tulip",
            "SALT=${SALT:-tulip}",
            "mysql -ptulip https://tulip@host",
        ] {
            assert_eq!(shown(text).matches("tulip").count(), 0, "{text}");
        }
    }
}

//! Removes secrets from findings.
//!
//! Rules create their texts from values and need not know which of them are secret. Here, each text of a
//! finding is checked against the secrets near its places. For what counts as a secret, see `mask`.

use std::borrow::Cow;
use std::cell::OnceCell;
use std::ops::Range;

use super::{Diagnostic, HelpPart, UnsetVariableUse, mask};
use kraftlint_knowledge::kafka::catalog::{self, ConfigScope};
use kraftlint_model::Model;
use kraftlint_model::mention::unmarked;
use kraftlint_reading::hash::HashSet;
use kraftlint_reading::sort::{StableSort as _, distinct};
use kraftlint_reading::source::{FileId, Sources, Span, stand_in};
use kraftlint_reading::text::{HOLE, Text};

/// How far from a label to look for secrets that a text may quote.
const NEAR: usize = 4096;

/// The maximum number of secrets to check for each label.
const SECRETS_PER_LABEL: usize = 32;

/// A shorter secret is too often an ordinary word (`kafka`), so it is not hidden everywhere.
const TELLING: usize = 8;

/// The secrets of all files of a run. Each file is searched once, when first needed.
#[derive(Debug)]
pub struct Secrets<'s> {
    sources: &'s Sources,
    files: Vec<OnceCell<Vec<Range<usize>>>>,
}

impl<'s> Secrets<'s> {
    /// The secrets of `sources`.
    pub fn new(sources: &'s Sources) -> Secrets<'s> {
        // One more than there are files, for an id of another run.
        Secrets { sources, files: (0..=sources.len()).map(|_| OnceCell::new()).collect() }
    }

    /// The secrets in a file that overlap `range`. They are sorted and do not overlap each other.
    pub fn touching(&self, file: FileId, range: Range<usize>) -> &[Range<usize>] {
        let cell = self.files.get((file.0 as usize).min(self.sources.len()));
        let all = cell.map(|c| c.get_or_init(|| mask::of_file(self.sources.file(file))));
        mask::touching(all.map_or(&[], Vec::as_slice), range)
    }

    /// The `value` of `key` as it may be shown. It was put together from the bytes at `spans`, of which some may be secret.
    pub fn value<'a>(&self, key: &str, value: &'a str, spans: &[Span]) -> Cow<'a, str> {
        // In a template, the end of `ann:pass@word@host` is taken for a placeholder, so the value no longer looks like an address.
        let has_sign = |span: &Span| {
            let file = self.sources.file(span.file);
            self.touching(span.file, span.range())
                .iter()
                .any(|secret| file.text(secret.clone()).contains('@'))
        };
        if (value.contains(HOLE) || value.contains("${…}")) && spans.iter().any(has_sign) {
            return mask::HIDDEN.into();
        }
        self.hide_parts(value, spans, mask::value(key, value))
    }

    /// `shown` without those parts of `value` that are secrets where they are written.
    fn hide_parts<'a>(&self, value: &str, spans: &[Span], shown: Cow<'a, str>) -> Cow<'a, str> {
        let secrets: Vec<_> = spans.iter().filter(|span| self.is_secret(**span)).collect();
        if !value.is_empty() && !spans.is_empty() && secrets.len() == spans.len()
            || secrets.len() > SECRETS_PER_LABEL
        {
            return mask::HIDDEN.into();
        }
        let texts = secrets.into_iter().map(|span| self.sources.text(*span));
        // An escape or a line end between two parts says nothing.
        let texts = texts.filter(|text| text.len() > 2 && text.contains(char::is_alphanumeric));
        texts.fold(shown, |shown, secret| {
            shown.replace(&*secret, mask::HIDDEN).replace(&stand_in::as_latin1(&secret), mask::HIDDEN).into()
        })
    }

    /// The `address` at `span`, without the start of a password at its end. A shell ends the command at the `;` of `ann:pass;word@host`.
    pub(crate) fn without_cut_password(&self, address: &str, span: Span) -> String {
        let range = span.range();
        let is_cut = |secret: &&Range<usize>| range.start < secret.start && range.end < secret.end;
        let secret = self.touching(span.file, span.range()).iter().find(is_cut);
        let start = secret.map(|secret| self.sources.file(span.file).text(secret.start..range.end));
        match start.and_then(|start| address.strip_suffix(&*start)) {
            Some(user) => format!("{user}{}", mask::HIDDEN),
            None => address.to_owned(),
        }
    }

    fn is_secret(&self, span: Span) -> bool {
        let range = span.range();
        let is_around = |secret: &Range<usize>| secret.start <= range.start && range.end <= secret.end;
        !range.is_empty() && self.touching(span.file, span.range()).iter().any(is_around)
    }

    /// The secrets that a text about these places may quote.
    pub fn near(&self, places: impl IntoIterator<Item = Span>) -> NearbySecrets {
        let mut near = NearbySecrets::default();
        let (mut outside, mut users) = (Vec::new(), Vec::new());
        for span in places {
            let file = self.sources.file(span.file);
            // Nothing is read from such a file, and each of its letters would count as a secret.
            if file.content().looks_like_unmarked_utf16() {
                continue;
            }
            let range = span.range();
            let (first, last) = (file.line_of(span.start), file.line_of(span.start) + 1);
            let line = |n: usize| file.lines().get(n).map_or(file.bytes().len(), |s| *s as usize);
            let from = range.start.saturating_sub(NEAR).max(line(first));
            let to = range.end.saturating_add(NEAR).min(line(last)).max(from);

            let mut is_inside = false;
            for secret in self.touching(span.file, from..to).iter().take(SECRETS_PER_LABEL) {
                let holds = secret.start < range.end.max(range.start + 1) && range.start < secret.end;
                is_inside |= holds;
                let text = file.text(secret.start.max(from)..secret.end.min(to));
                let parts = parts(&text);
                parts.iter().for_each(|part| near.add(part, holds));
                // The user `admin` of a login is no secret, although the password may be `admin-secret`.
                users.extend(user_names(&text).filter(|user| !parts.contains(user)).map(str::to_owned));
            }

            // A text may quote a whole value, although it is about one of its options.
            let line = file.text(from..to);
            if let Some((written, shown)) = mask::remark(&line) {
                near.add_remark(written, &shown);
            }
            for token in mask::tokens(&line).into_iter().take(SECRETS_PER_LABEL) {
                let is_subject = (from + token.start..from + token.end).contains(&range.start);
                if !is_subject {
                    near.whole.extend(line.get(token).map(str::to_owned));
                }
            }
            if !is_inside {
                outside.push((span.file, from.max(range.start)..range.end.min(to)));
            }
        }

        // Text that is also in other places is not secret.
        for (file, range) in outside {
            if near.words.is_empty() {
                break;
            }
            let text = self.sources.file(file).text(range);
            words(&text).for_each(|word| _ = near.words.remove(word));
        }
        users.iter().flat_map(|user| words(user)).for_each(|word| _ = near.words.remove(word));

        near.whole = near.whole.iter().flat_map(|secret| spellings(secret)).collect();
        // The longest first: replacing part of a secret would prevent the whole from being found.
        near.whole.order_by(|a, b| b.len().cmp(&a.len()).then_with(|| a.cmp(b)));
        near.whole.dedup();
        near.remarks = distinct(near.remarks);
        near.remarks.order_by_key(|(written, _)| std::cmp::Reverse(written.len()));
        near
    }

    /// The name of a topic as it may be shown. A variable may have put a secret into it.
    pub fn topic_name<'t>(&self, name: &'t Text) -> Cow<'t, str> {
        self.hide_parts(name.as_str(), &name.slice().spans(), name.as_str().into())
    }

    /// Whether `key`, which is written as `name`, is itself part of a secret. A parser takes a line of a private key for a key, and
    /// also a password on a line of its own.
    pub fn is_part_of_secret(&self, key: &str, name: &Text) -> bool {
        let span = name.span();
        // A key that a chart or an image adds for a secret has the place of its value.
        let is_added = || mask::is_secret_key(key) && !self.sources.text(span).contains(key);
        !is_known_key(key) && !self.touching(span.file, span.range()).is_empty() && !is_added()
    }
}

fn is_known_key(key: &str) -> bool {
    mask::is_setting(key) || key.starts_with("listener.name.")
}

/// A message may have a value in lower or upper case, or read as Latin-1, as Kafka does.
fn spellings(written: &str) -> impl Iterator<Item = String> + use<> {
    let latin = stand_in::as_latin1(written);
    let forms = [written.to_owned(), latin.trim_end().to_owned(), latin];
    let cases = |form: String| {
        [form.to_lowercase(), form.to_uppercase(), form.to_ascii_lowercase(), form.to_ascii_uppercase(), form]
    };
    distinct(forms.into_iter().flat_map(cases)).into_iter().filter(|form| !form.is_empty())
}

/// The secret parts of a secret value: all of it, except in a login, where only the values of secret options
/// count.
fn parts(text: &str) -> Vec<&str> {
    let is_login = text.contains("LoginModule") || text.contains("=\"") || text.contains("=\\\"");
    if !is_login {
        return vec![text];
    }
    mask::secrets(text).into_iter().filter_map(|range| text.get(range)).collect()
}

/// The user names in a login: its own, and those that it accepts.
fn user_names(login: &str) -> impl Iterator<Item = &str> {
    let own = login.split_once("username=").and_then(|(_, rest)| {
        rest.trim_start_matches(['\\', '"', '\'']).split(['\\', '"', '\'', ' ', ';']).next()
    });
    let options = if login.contains("LoginModule") { login } else { "" };
    let options = options.split_whitespace();
    own.into_iter().chain(options.filter_map(|option| Some(option.strip_prefix("user_")?.split_once('=')?.0)))
}

fn words(text: &str) -> impl Iterator<Item = &str> {
    text.split(|c: char| !c.is_alphanumeric() && c != '_').filter(|word| !word.is_empty())
}

/// The secrets near the places of one finding.
#[derive(Debug, Default)]
pub struct NearbySecrets {
    /// Hidden where they are quoted and, if they are long enough, everywhere.
    whole: Vec<String>,
    /// The words of the secrets that contain a label: a text with one of these words is about the secret
    /// itself.
    words: HashSet<String>,
    /// One of these secrets is a number, which YAML and Compose can write in many ways.
    is_number: bool,
    /// What stands behind the values on these lines, and the names of topics, each with the form in which it may be shown.
    remarks: Vec<(String, String)>,
}

impl NearbySecrets {
    fn add_remark(&mut self, written: &str, shown: &str) {
        self.remarks.extend(spellings(written).map(|quoted| (quoted, shown.to_owned())));
        if shown != mask::HIDDEN_COMMENT {
            return;
        }

        // In a list, Kafka makes an entry of each piece between two commas.
        for piece in written.split(',').take(SECRETS_PER_LABEL).map(str::trim) {
            let shown = match piece.strip_prefix('#') {
                Some(words) if !words.is_empty() => shown,
                None if !piece.is_ascii() => "…",
                _ => continue,
            };
            self.remarks.extend(spellings(piece).map(|quoted| (quoted, shown.to_owned())));
        }
    }

    fn add(&mut self, secret: &str, holds_label: bool) {
        let whole = secret.trim().trim_matches(['"', '\'']);
        let first = whole.split_whitespace().next().unwrap_or("");
        let is_mixed = |w: &&str| {
            w.len() >= TELLING && w.contains(|c: char| c.is_ascii_digit()) && w.contains(char::is_alphabetic)
        };
        for text in [secret, whole, first].into_iter().chain(words(whole).filter(is_mixed)) {
            if text.chars().count() > 1 && !text.bytes().all(|b| b == b'*') {
                self.whole.push(text.to_owned());
                if text.contains(stand_in::is_stand_in) {
                    self.whole.push(stand_in::as_latin1(text));
                }
            }
        }
        if holds_label {
            // Kafka drops the backslashes of a property file, and reads it as Latin-1.
            let as_read = stand_in::as_latin1(whole).replace('\\', "");
            self.words.extend(words(whole).chain(words(&as_read)).map(str::to_owned));
            let digits = whole.trim_start_matches(['+', '-', '.']);
            self.is_number |= digits.starts_with(|c: char| c.is_ascii_digit());
        }
    }

    /// Is `key` part of a secret that contains a label?
    fn has_key(&self, key: &str) -> bool {
        let is_piece = || !is_known_key(key) && words(key).any(|word| self.words.contains(word));
        self.words.contains(key) || is_piece() && words(key).all(|word| self.words.contains(word))
    }

    /// Does `text` reveal part of a secret that contains a label? `names` are not secrets.
    fn is_told_by(&self, text: &str, names: &[String]) -> bool {
        if self.words.is_empty() {
            return false;
        }
        let mut text = Cow::Borrowed(text);
        for name in names.iter().filter(|name| text.contains(name.as_str())).collect::<Vec<_>>() {
            text = text.replace(name.as_str(), " ").into();
        }
        words(&text).any(|word| {
            self.words.contains(word) || self.is_number && word.starts_with(|c: char| c.is_ascii_digit())
        })
    }

    /// `text` with its secrets hidden. If it is about a secret itself, `instead`.
    pub fn clean<'t>(&self, text: &'t str, names: &[String], instead: &'t str) -> Cow<'t, str> {
        let mut quoted =
            self.remarks.iter().filter(|(written, _)| text.contains(written.as_str())).peekable();
        if quoted.peek().is_none() {
            return self.without_secrets(text, names, instead);
        }
        let shown = quoted.fold(text.to_owned(), |text, (written, shown)| text.replace(written, shown));
        self.without_secrets(&shown, names, instead).into_owned().into()
    }

    fn without_secrets<'t>(&self, text: &'t str, names: &[String], instead: &'t str) -> Cow<'t, str> {
        if self.is_told_by(&mask::without_credentials(text), names) {
            return instead.into();
        }
        self.whole.iter().fold(mask::mask_message(text), |shown, secret| {
            if !shown.contains(secret.as_str()) {
                return shown;
            }
            if secret.chars().count() >= TELLING {
                return without(&shown, secret).into();
            }
            let mut text = shown.into_owned();
            for quote in ['`', '"', '\''] {
                let quoted = format!("{quote}{secret}{quote}");
                text = text.replace(&quoted, &format!("{quote}{}{quote}", mask::HIDDEN));
            }
            text.into()
        })
    }

    /// The same for a text with mentions; `None` if it has no secret. A mark may split a secret, so the plain text decides.
    fn clean_marked(&self, text: &str, names: &[String], instead: &str) -> Option<String> {
        let plain = unmarked(text);
        let shown = self.clean(&plain, names, instead);
        if shown == plain {
            return None;
        }
        let marked = self.clean(text, names, instead);
        Some(if unmarked(&marked) == shown { marked } else { shown }.into_owned())
    }

    /// True if `text` has no secret and so can be shown unchanged.
    pub fn allows(&self, text: &str) -> bool {
        matches!(mask::mask_lines(text), Cow::Borrowed(_))
            && !self.whole.iter().any(|s| text.contains(s.as_str()))
            && !self.is_told_by(text, &[])
    }
}

/// `text` with stars for `secret`, but not inside of a longer word: the password `template` is not in `templates`.
fn without(text: &str, secret: &str) -> String {
    let is_word = secret.chars().all(char::is_lowercase);
    let (mut shown, mut end) = (String::new(), 0);
    for (start, _) in text.match_indices(secret) {
        let (before, after) =
            (text.get(..start).unwrap_or(""), text.get(start + secret.len()..).unwrap_or(""));
        if is_word && (before.ends_with(char::is_lowercase) || after.starts_with(char::is_lowercase)) {
            continue;
        }
        shown.push_str(before.get(end..).unwrap_or(""));
        shown.push_str(mask::HIDDEN);
        end = start + secret.len();
    }
    shown + text.get(end..).unwrap_or("")
}

/// Is `key` on a line that continues one with a secret? Earlier builds took all options after a password for part of it.
fn follows_secret(key: &str, place: Span, secrets: &Secrets<'_>) -> bool {
    let file = secrets.sources.file(place.file);
    let start = |number: usize| file.lines().get(number).map_or(file.bytes().len(), |at| *at as usize);
    let own = file.line_of(place.start);
    for number in (0..own).rev().take_while(|number| start(own + 1) - start(*number) <= NEAR) {
        let line = start(number)..start(number + 1);
        if !file.text(line.clone()).trim_end().ends_with('\\') {
            return false;
        }
        if !secrets.touching(place.file, line).is_empty() {
            return words(&file.text(start(own)..start(own + 1))).any(|word| word == key);
        }
    }
    false
}

/// Hides the secrets in the texts of `d`. Returns its first key as older baselines have it, if they hid less or more.
pub(super) fn clean(d: &mut Diagnostic, secrets: &Secrets<'_>) -> Option<String> {
    let mut near = secrets.near(d.labels().map(|(label, _)| label.span));
    let was_hidden = |key: &&String| d.labels().any(|(label, _)| follows_secret(key, label.span, secrets));
    let mut former = d.keys.first().filter(was_hidden).map(|_| mask::HIDDEN.to_owned());
    for (i, key) in d.keys.iter_mut().enumerate().filter(|(_, key)| near.has_key(key)) {
        let key = std::mem::replace(key, mask::HIDDEN.to_owned());
        former = (i == 0).then_some(key).or(former);
    }
    for party in &mut d.parties.all {
        if let Some(masked) = near.clean_marked(&party.name, &[], mask::HIDDEN) {
            party.unmasked_name = Some(std::mem::replace(&mut party.name, masked));
        }
        let parts = std::mem::take(&mut party.name_parts);
        let shown = secrets.hide_parts(&party.name, &parts, party.name.as_str().into()).into_owned();
        if shown != party.name {
            near.remarks.push((party.name.clone(), shown.clone()));
            let name = std::mem::replace(&mut party.name, shown);
            party.unmasked_name.get_or_insert(name);
        }
    }
    clean_texts(d, &near);
    former
}

/// Findings about a change quote the values of the `earlier` revision, although no label points there.
pub(crate) fn hide_earlier_remarks<'d>(
    findings: impl Iterator<Item = &'d mut Diagnostic>,
    earlier: &Model,
    sources: &Sources,
) {
    let settings = earlier.nodes.iter().flat_map(|node| node.settings.iter());
    let with_remark = settings.filter(|setting| mask::has_remark(setting.key(), setting.value.as_str()));
    let places = distinct(with_remark.flat_map(|setting| setting.value.slice().spans()));
    if places.is_empty() {
        return;
    }

    let NearbySecrets { whole, remarks, .. } = Secrets::new(sources).near(places);
    let near = NearbySecrets { whole, remarks, ..NearbySecrets::default() };
    findings.filter(|finding| finding.code.is_about_change()).for_each(|finding| clean_texts(finding, &near));
}

fn clean_texts(d: &mut Diagnostic, near: &NearbySecrets) {
    let names: Vec<String> = d.keys.iter().chain(&d.nodes).filter(|n| n.len() > 1).cloned().collect();
    let clean = |text: &str, instead: &str| near.clean_marked(text, &names, instead);
    let meta = d.code.meta();
    let instead = match d.keys.first().filter(|key| !catalog::defs(ConfigScope::Server, key).is_empty()) {
        Some(key) => format!("{key}: {}", meta.summary),
        None => meta.summary.to_owned(),
    };
    if let Some(message) = clean(&d.message, &instead) {
        d.message = message;
        // The name of the variable may be what was hidden.
        d.variable_use
            .take_if(|usage| matches!(usage, UnsetVariableUse::Setting | UnsetVariableUse::ImageTag));
    }
    let help = || {
        format!(
            "The details are hidden because they contain part of a secret. Run `kraftlint explain {}` to see what to do.",
            meta.id
        )
    };
    // Borrowed strings are constants of ours, not taken from a file.
    if let Cow::Owned(text) = &d.help
        && let Some(new) = clean(text, "")
    {
        d.help = if new.is_empty() { help() } else { new }.into();
        // The parts only count if they still give the whole help. Otherwise one of them may have the secret.
        for text in d.markup.help_parts.iter_mut().flat_map(HelpPart::texts_mut) {
            if let Some(new) = clean(text, "") {
                *text = new;
            }
        }
        if HelpPart::join(&d.markup.help_parts) != d.marked(&d.help) {
            d.markup.help_parts.clear();
        }
    }
    for label in std::iter::once(&mut d.primary).chain(&mut d.related) {
        if let Cow::Owned(text) = &label.message
            && let Some(new) = clean(text, "part of a secret")
        {
            label.message = new.into();
        }
    }
    for fix in &mut d.fixes {
        if let Some(new) = clean(&fix.message, "change the secret") {
            fix.message = new;
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::base::diagnostic::Code;

    fn finding(text: &str, at: &str, message: &str) -> (Diagnostic, Option<String>) {
        let mut sources = Sources::default();
        let file = sources.add("a.yml", text.as_bytes());
        let start = text.find(at).unwrap();
        let mut d = Diagnostic::new(Code::KL008, Span::new(file, start..start + at.len()), message)
            .help(format!("{message}!"))
            .key(at.trim_start_matches('$'));
        let former = clean(&mut d, &Secrets::new(&sources));
        (d, former)
    }

    #[test]
    fn a_part_of_a_secret_is_not_named() {
        let (d, former) = finding("A_PASSWORD: pa$S3cret9\n", "$S3cret9", "S3cret9 has no value");
        assert_eq!(d.message, Code::KL008.meta().summary);
        assert!(!d.help.contains("S3cret9") && d.keys == [mask::HIDDEN], "{d:?}");
        assert_eq!(former.as_deref(), Some("S3cret9"));
        let (d, former) = finding("A: pa$S3cret9\n", "$S3cret9", "S3cret9 has no value");
        assert_eq!((d.message.as_str(), former), ("S3cret9 has no value", None));
    }

    #[test]
    fn a_secret_beside_the_place_is_hidden_where_it_is_quoted() {
        let text = "kafka --password hush --x geheim\n";
        assert_eq!(finding(text, "geheim", "`hush` and hush").0.message, "`********` and hush");
        let (d, _) = finding("A_PASSWORD: 0123\n", "0123", "0123 becomes 83");
        assert_eq!(d.message, Code::KL008.meta().summary);
    }

    #[test]
    fn a_mention_does_not_split_a_secret() {
        let _marking = kraftlint_model::mention::marking();
        let message = format!("it is {}-hush-hush", kraftlint_model::mention::mention("mq"));
        assert_eq!(
            finding("kafka --password mq-hush-hush --x y\n", "--x", &message).0.message,
            "it is ********"
        );
    }

    #[test]
    fn a_longer_word_is_not_the_secret() {
        let (d, _) = finding("kafka --password template --x y\n", "--x", "template in templates");
        assert_eq!(d.message, "******** in templates");
    }

    #[test]
    fn a_user_is_no_secret_although_a_password_has_its_name() {
        let text = "sasl.jaas.config=org.x.PlainLoginModule required user_app=\"app-hush\";\n";
        assert_eq!(finding(text, "required", "only app logs in").0.message, "only app logs in");
        assert_eq!(finding(text, "required", "it ends in hush").0.message, Code::KL008.meta().summary);
    }

    #[test]
    fn the_class_of_a_login_is_no_secret() {
        let text = "sasl.jaas.config=org.x.PlainLoginModule required username=\"u\" password=\"hush\";\n";
        let (d, _) = finding(text, "org.x.PlainLoginModule", "org.x.PlainLoginModule is for `hush`");
        assert_eq!(d.message, Code::KL008.meta().summary);
        let (d, _) = finding(text, "org.x.PlainLoginModule", "org.x.PlainLoginModule is for PLAIN");
        assert_eq!(d.message, "org.x.PlainLoginModule is for PLAIN");
    }
}

//! Mistakes in the sections of JAAS files, wherever they are: in a file of their own, a script that writes one, or a manifest.
//!
//! [`super::jaas`] has the grammar. `sun.security.provider.ConfigFile` stops at the first mistake and reads nothing of the file.

use super::class;
use super::jaas::{JaasToken, JaasTokenizer};
use std::ops::Range;

/// A mistake.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct JaasMistake {
    /// Where it is in the text.
    pub at: Range<usize>,
    /// What is wrong, as a phrase that follows "in the section …,".
    pub what: String,
    /// The name of the section.
    pub section: String,
}

/// The first mistake of each section in `text`.
pub fn mistakes(text: &str) -> Vec<JaasMistake> {
    let mut found = Vec::new();
    for (brace, _) in text.match_indices('{') {
        let Some(section) = header(text, brace) else {
            continue;
        };
        let mut reader = Section {
            text,
            start: brace + 1,
            tokens: JaasTokenizer::new(text.get(brace + 1..).unwrap_or("")),
        };
        let Err((at, what)) = reader.read() else { continue };
        let rest = text.get(at.end..).and_then(|rest| rest.lines().next()).unwrap_or("");
        let before = text.get(brace..at.end + rest.len()).unwrap_or("");
        // Another program fills in a part, or the section is inside a string of a program.
        let is_template = ["{{", "<%", "\\\"", "\\n", "@@"].iter().any(|mark| before.contains(mark));
        let line = text.get(..at.start).unwrap_or("").rsplit('\n').next().unwrap_or("");
        let is_open =
            line.contains(['$', '<', '%']) || text.get(at.clone()).is_some_and(super::jaas::is_open);
        if !is_template && !is_open && !is_in_block_comment(text, brace) {
            found.push(JaasMistake { at, what, section: section.to_owned() });
        }
    }
    found
}

/// Whether a line before `at` begins a `/* */` comment that ends after it. Elsewhere, `/*` may be part of a path, as in `libs/*`.
fn is_in_block_comment(text: &str, at: usize) -> bool {
    let (before, after) = text.split_at_checked(at).unwrap_or_default();
    let since_last_comment = before.rsplit_once("*/").map_or(before, |(_, rest)| rest);
    since_last_comment.lines().any(|line| line.trim_start().starts_with("/*")) && after.contains("*/")
}

/// The login module of a file that is one section without its first line.
pub fn without_name(text: &str) -> Option<Range<usize>> {
    let module = text
        .split_whitespace()
        .next()
        .filter(|word| word.ends_with("LoginModule") && class::is_name(word))?;
    let start = text.len() - text.trim_start().len();
    (!text.contains('{') && text.trim_end().ends_with("};")).then_some(start..start + module.len())
}

/// The first `#` outside the sections of a JAAS file, where only Java-style comments are allowed.
pub fn hash_comment(text: &str) -> Option<Range<usize>> {
    let first = text.lines().map(str::trim).find(|line| !line.is_empty() && !line.starts_with('#'))?;
    // Other files may have a login in a value.
    if first.split('{').next()?.contains('=') {
        return None;
    }
    let has_section = text.match_indices('{').any(|(brace, _)| header(text, brace).is_some());
    if !has_section {
        return None;
    }

    let (mut tokens, mut is_inside) = (JaasTokenizer::new(text), false);
    loop {
        match tokens.next() {
            JaasToken::End => return None,
            JaasToken::Other(brace @ ('{' | '}')) => is_inside = brace == '{',
            JaasToken::Other('#') if !is_inside => {
                let (before, left) = tokens.last();
                return Some(text.len() - before..text.len() - left);
            }
            _ => {}
        }
    }
}

/// The name before a brace behind which a login module follows: `KafkaServer {`.
fn header(text: &str, brace: usize) -> Option<&str> {
    let after = without_leading_comments(text.get(brace + 1..)?);
    let module = after.split(|c: char| c.is_whitespace() || matches!(c, ';' | '{')).next()?;
    let may_be_module =
        module.contains("Login") || (module.contains(".security.") && class::meant(module).is_some());
    if !module.contains('.') || !may_be_module || module.contains(['"', '\'', '$', '(', '\\']) {
        return None;
    }
    let mut before = text.get(..brace)?.trim_end();
    while let Some(open_comment) = before.strip_suffix("*/") {
        before = open_comment.rsplit_once("/*")?.0.trim_end();
    }
    let is_part = |c: char| c.is_ascii_alphanumeric() || matches!(c, '.' | '_' | '-');
    let name = before.get(before.trim_end_matches(is_part).len()..)?;
    let line = before.rsplit('\n').next()?;
    let is_comment = ["#", "//", "*"].iter().any(|sign| line.trim_start().starts_with(sign));
    (!name.is_empty() && !is_comment).then_some(name)
}

/// `text` from its first character that is neither white space nor in a comment. A comment that does not end stays.
fn without_leading_comments(mut text: &str) -> &str {
    loop {
        text = text.trim_start();
        let comment = match text.split_at_checked(2) {
            Some(("/*", rest)) => rest.split_once("*/"),
            Some(("//", rest)) => rest.split_once('\n'),
            _ => None,
        };
        let Some((_, after)) = comment else { return text };
        text = after;
    }
}

type Fault = (Range<usize>, String);

struct Section<'t> {
    text: &'t str,
    start: usize,
    tokens: JaasTokenizer<'t>,
}

impl Section<'_> {
    /// The next token, and its place.
    fn next(&mut self) -> (JaasToken, Range<usize>) {
        let token = self.tokens.next();
        let (before, left) = self.tokens.last();
        (token, self.text.len() - before..self.text.len() - left)
    }

    fn word(&self, at: &Range<usize>) -> &str {
        self.text.get(at.clone()).unwrap_or("")
    }

    /// Reads to the end of the section.
    fn read(&mut self) -> Result<(), Fault> {
        let mut last = self.start.saturating_sub(1)..self.start;
        loop {
            match self.next() {
                (JaasToken::Other('}'), brace) => {
                    return match self.next() {
                        (JaasToken::Other(';'), _) => Ok(()),
                        _ => Err((brace, "the closing brace needs a semicolon".to_owned())),
                    };
                }
                (JaasToken::Word(_), at)
                    if self.word(&last) == ";"
                        && self.text.get(at.end..).is_some_and(|rest| rest.starts_with('=')) =>
                {
                    return Err((
                        last,
                        "this semicolon ends the login module before its last option".to_owned(),
                    ));
                }
                (JaasToken::Word(module), at) => last = self.module(&module, at)?,
                (JaasToken::End, _) => return Err((last, "the closing brace is missing".to_owned())),
                (_, at) => {
                    return Err((
                        at.clone(),
                        format!("`{}` is not the name of a login module", self.word(&at)),
                    ));
                }
            }
        }
    }

    /// Reads a login module with its options. Returns the place of its semicolon.
    fn module(&mut self, module: &str, at: Range<usize>) -> Result<Range<usize>, Fault> {
        if let Some(meant) = class::meant(module) {
            return Err((at, format!("the login module {module} does not exist; {meant} does")));
        }
        let flags = ["required", "requisite", "sufficient", "optional"];
        let mut last = match self.next() {
            (JaasToken::Word(flag), at) if flags.contains(&flag.to_lowercase().as_str()) => at,
            _ => return Err((at, "the word `required` is missing after the login module".to_owned())),
        };
        loop {
            let (key, at) = match self.next() {
                (JaasToken::Other(';'), at) => return Ok(at),
                (JaasToken::Word(key), at) => (key, at),
                (JaasToken::End | JaasToken::Other('}'), _) => {
                    return Err((last, "the login module does not end with a semicolon".to_owned()));
                }
                (_, at) => {
                    let sign = self.word(&at).to_owned();
                    return Err((at, format!("`{sign}` must not be between the options")));
                }
            };
            if self.next().0 != JaasToken::Other('=') {
                let is_module = key.contains("LoginModule");
                return Err(match is_module {
                    true => {
                        (last, "the login module before this one does not end with a semicolon".to_owned())
                    }
                    false => (at, format!("the option {key} has no value")),
                });
            }
            last = match self.next() {
                (JaasToken::Word(_), at) => self.value(at)?,
                (JaasToken::Number, at) => {
                    return Err((
                        at,
                        format!("the value of {key} needs quotes, because it begins with a digit"),
                    ));
                }
                _ => return Err((at, format!("the option {key} has no value"))),
            };
        }
    }

    /// Checks the quotes of a value.
    fn value(&self, at: Range<usize>) -> Result<Range<usize>, Fault> {
        let text = self.word(&at);
        let quote = text.chars().next().filter(|c| matches!(c, '"' | '\''));
        if quote.is_some_and(|quote| text.len() < 2 || !text.ends_with(quote)) {
            return Err((at, "the quote of this value is not closed on its line".to_owned()));
        }
        if text.starts_with(['\u{201c}', '\u{201d}', '\u{2018}', '\u{2019}', '\u{ab}']) {
            return Err((at, "typographic quotes become part of the value".to_owned()));
        }
        Ok(at)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn first(text: &str) -> String {
        let found = mistakes(text);
        found
            .first()
            .map_or(String::new(), |m| format!("{}: {}", text.get(m.at.clone()).unwrap_or(""), m.what))
    }

    #[test]
    fn finds_mistakes() {
        let plain = "org.apache.kafka.common.security.plain.PlainLoginModule";
        for (inside, found) in [
            (format!("{plain} required username=\"a\" password='b';"), ""),
            (format!("{plain} required;\n{plain} required user_a=\"b\";"), ""),
            (format!("{plain} required password=\"${{P}}\";"), ""),
            (format!("{plain} required a=\"b\"\n"), "\"b\": the login module does not end with a semicolon"),
            (
                format!("{plain} required a=\"b\"\n{plain} required;"),
                "\"b\": the login module before this one does not end with a semicolon",
            ),
            (format!("{plain} required a=\"b\", c=\"d\";"), ",: `,` must not be between the options"),
            (format!("{plain} required a=\"b;"), "\"b;: the quote of this value is not closed on its line"),
            (
                format!("{plain} required a=12;"),
                "12: the value of a needs quotes, because it begins with a digit",
            ),
            (
                format!("{plain} required a=\u{201c}b\u{201d};"),
                "\u{201c}b\u{201d}: typographic quotes become part of the value",
            ),
            (format!("{plain} required a=$P\n"), ""),
            (
                format!("{plain} a=\"b\";"),
                &format!("{plain}: the word `required` is missing after the login module"),
            ),
        ] {
            assert_eq!(first(&format!("KafkaServer {{\n{inside}\n}};")), found, "{inside}");
        }
        assert_eq!(
            first(&format!("KafkaClient {{ {plain} required; }}")),
            "}: the closing brace needs a semicolon"
        );
        assert_eq!(first(&format!("# KafkaClient {{ {plain} }}")), "");
        assert!(
            first("C { corg.apache.kafka.common.security.plain.PlainLoginModule required; };")
                .contains("does not exist")
        );
    }

    #[test]
    fn a_section_in_a_comment_has_no_mistake() {
        assert_eq!(first("/*\nC { // unused\n a.MyLoginModule required u=v };\n*/"), "");
        assert_ne!(first("/* a */\nC {\n a.MyLoginModule required u=v };\n/* b */"), "");
        assert_ne!(first("C {\n /*a.MyLoginModule required;\n b.MyLoginModule required u=v; };"), "");
    }

    #[test]
    fn a_comment_hides_no_section() {
        for start in ["C { /* a\n b */ /**/", "C { // a\n", "C /* a */ {"] {
            assert!(
                first(&format!("{start} a.MyLoginModule required u=v }};")).starts_with("v: "),
                "{start}"
            );
            assert_eq!(first(&format!("{start} a.MyLoginModule required u=v; }};")), "", "{start}");
        }
    }

    #[test]
    fn finds_sections_in_other_texts() {
        let script =
            "cat > jaas.conf <<EOF\nKafkaServer {\n  a.b.MyLoginModule required\n  user=\"x\"\n};\nEOF\n";
        assert!(first(script).starts_with("\"x\": "));
        assert_eq!(first("fn login() { a.Login() }"), "");
        assert_eq!(first("f(\"KafkaClient { a.b.MyLoginModule required u=\\\"x\\\" };\")"), "");
    }
}

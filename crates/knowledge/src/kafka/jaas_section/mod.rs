//! Finds syntax errors in JAAS sections, wherever they are: in a JAAS file, in a script that writes one, or in a manifest.
//!
//! [`super::jaas`] parses valid files. At the first error, `sun.security.provider.ConfigFile` rejects the whole file.

mod parser;

use super::class;
use super::jaas;
use super::jaas::tokenizer::{JaasToken, JaasTokenizer};
use parser::JaasSyntaxError;
use std::ops::Range;

/// An error in a JAAS section.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct JaasMistake {
    /// The byte range in the text.
    pub range: Range<usize>,
    /// What is wrong, as a phrase that follows "in the section …,".
    pub problem: String,
    /// The name of the section.
    pub section: String,
}

/// Returns the first error of each section in `text`.
pub fn find_mistakes(text: &str) -> Vec<JaasMistake> {
    let mut mistakes = Vec::new();
    for (brace, _) in text.match_indices('{') {
        let Some(section) = section_name(text, brace) else { continue };
        let Err(JaasSyntaxError { range, problem }) = parser::check_section(text, brace) else {
            continue;
        };
        if is_template_or_string(text, brace, &range)
            || may_be_placeholder(text, &range)
            || is_in_block_comment(text, brace)
        {
            continue;
        }
        mistakes.push(JaasMistake { range, problem, section: section.to_owned() });
    }
    mistakes
}

/// Returns `true` if the section at `brace` is a template, or is inside a program's string literal, as in `u=\"x\"`.
///
/// Only the text up to the end of the line with the `error` is considered.
fn is_template_or_string(text: &str, brace: usize, error: &Range<usize>) -> bool {
    let rest_of_line = text.get(error.end..).and_then(|rest| rest.lines().next()).unwrap_or("");
    let section = text.get(brace..error.end + rest_of_line.len()).unwrap_or("");
    ["{{", "<%", "\\\"", "\\n", "@@"].iter().any(|marker| section.contains(marker))
}

/// Returns `true` if a placeholder in the `error`, as in `a=$P`, or earlier on its line may be what causes the error.
fn may_be_placeholder(text: &str, error: &Range<usize>) -> bool {
    let line_before_error = text.get(..error.start).unwrap_or("").rsplit('\n').next().unwrap_or("");
    line_before_error.contains(['$', '<', '%'])
        || text.get(error.clone()).is_some_and(jaas::has_unknown_structure)
}

/// Returns `true` if `offset` is inside a `/* */` comment that starts a line. Elsewhere, `/*` may be in a path, as in `libs/*`.
fn is_in_block_comment(text: &str, offset: usize) -> bool {
    let (before, after) = text.split_at_checked(offset).unwrap_or_default();
    let since_last_comment = before.rsplit_once("*/").map_or(before, |(_, rest)| rest);
    since_last_comment.lines().any(|line| line.trim_start().starts_with("/*")) && after.contains("*/")
}

/// Returns the range of the login module, if `text` is a single section that lacks its opening line, such as `KafkaServer {`.
pub fn unnamed_section(text: &str) -> Option<Range<usize>> {
    let module = text
        .split_whitespace()
        .next()
        .filter(|word| word.ends_with("LoginModule") && class::is_qualified_name(word))?;
    let start = text.len() - text.trim_start().len();
    (!text.contains('{') && text.trim_end().ends_with("};")).then_some(start..start + module.len())
}

/// Returns the range of the first `#` outside the sections of a JAAS file, where only Java-style comments are allowed.
pub fn find_hash_comment(text: &str) -> Option<Range<usize>> {
    let first = text.lines().map(str::trim).find(|line| !line.is_empty() && !line.starts_with('#'))?;
    // A file that starts with `key=value` is not a JAAS file, although one of its values may contain a section.
    if first.split('{').next()?.contains('=') {
        return None;
    }
    let has_section = text.match_indices('{').any(|(brace, _)| section_name(text, brace).is_some());
    if !has_section {
        return None;
    }

    let mut tokens = JaasTokenizer::new(text);
    let mut is_in_section = false;
    loop {
        match tokens.next() {
            JaasToken::End => return None,
            JaasToken::Other(brace @ ('{' | '}')) => is_in_section = brace == '{',
            JaasToken::Other('#') if !is_in_section => return Some(tokens.last_range()),
            _ => {}
        }
    }
}

/// Returns the name of the section that opens at `brace`, such as `KafkaServer`.
///
/// Returns `None` if no login module follows the brace, or if the name is commented out.
fn section_name(text: &str, brace: usize) -> Option<&str> {
    if !starts_with_login_module(text.get(brace + 1..)?) {
        return None;
    }
    let before = without_trailing_block_comments(text.get(..brace)?)?;
    let is_name_char = |c: char| c.is_ascii_alphanumeric() || matches!(c, '.' | '_' | '-');
    let name = before.get(before.trim_end_matches(is_name_char).len()..)?;
    let line = before.rsplit('\n').next()?;
    let is_comment = ["#", "//", "*"].iter().any(|marker| line.trim_start().starts_with(marker));
    (!name.is_empty() && !is_comment).then_some(name)
}

/// Returns `true` if the first word of `body`, after any comments, looks like the class of a login module.
fn starts_with_login_module(body: &str) -> bool {
    let mut words =
        without_leading_comments(body).split(|c: char| c.is_whitespace() || matches!(c, ';' | '{'));
    let Some(word) = words.next() else { return false };
    // Source code, such as `fn login() { a.Login() }`, is not a section.
    if !word.contains('.') || word.contains(['"', '\'', '$', '(', '\\']) {
        return false;
    }
    word.contains("Login") || (word.contains(".security.") && class::intended_class(word).is_some())
}

/// Removes trailing white space and `/* */` comments. Returns `None` if a `*/` has no `/*` before it.
fn without_trailing_block_comments(text: &str) -> Option<&str> {
    let mut text = text.trim_end();
    while let Some(unclosed) = text.strip_suffix("*/") {
        let (before_comment, _) = unclosed.rsplit_once("/*")?;
        text = before_comment.trim_end();
    }
    Some(text)
}

/// Removes leading white space and comments. An unterminated comment is kept.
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

#[cfg(test)]
mod tests {
    use super::*;

    fn first(text: &str) -> String {
        let found = find_mistakes(text);
        found
            .first()
            .map_or(String::new(), |m| format!("{}: {}", text.get(m.range.clone()).unwrap_or(""), m.problem))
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

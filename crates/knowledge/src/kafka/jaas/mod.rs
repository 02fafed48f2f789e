//! Parses `sasl.jaas.config`, which has one login module with its options, and JAAS files, which have named sections of login modules.
//!
//! Follows Kafka's `JaasConfig` and the JVM's `sun.security.provider.ConfigFile`.

pub(super) mod tokenizer;

use std::ops::Range;

use tokenizer::{JaasToken, JaasTokenizer};

/// A login module with its options, such as the value of `sasl.jaas.config`.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct JaasEntry {
    /// The class of the login module.
    pub module: String,
    /// The options, as keys and values. A key is `None` if it is a number or a symbol, which Kafka accepts.
    pub options: Vec<(Option<String>, String)>,
}

impl JaasEntry {
    /// Returns the missing option, `username` or `password`, that a PLAIN or SCRAM module needs to authenticate as a client.
    pub fn missing_option(&self) -> Option<&'static str> {
        let needs_credentials = matches!(
            self.module.strip_prefix("org.apache.kafka.common.security."),
            Some("plain.PlainLoginModule" | "scram.ScramLoginModule")
        );
        if !needs_credentials {
            return None;
        }
        ["username", "password"].into_iter().find(|option| self.option(option).is_none())
    }

    /// Returns the value of the option `key`. If the option is repeated, the last value applies.
    pub fn option(&self, key: &str) -> Option<&str> {
        self.options.iter().rev().find(|(k, _)| k.as_deref() == Some(key)).map(|(_, value)| value.as_str())
    }
}

/// Parses the value of `sasl.jaas.config`.
///
/// # Errors
/// Why Kafka rejects the value, as a phrase that follows "sasl.jaas.config".
pub fn parse(text: &str) -> Result<JaasEntry, &'static str> {
    let mut tokens = JaasTokenizer::new(text);
    let mut found = None;
    loop {
        let module = match tokens.next() {
            JaasToken::End => return found.ok_or("does not name a login module"),
            token => token.word(),
        };
        let flag = match tokens.next() {
            JaasToken::End => return Err("has no control flag after the login module"),
            token => token.word(),
        };
        if !flag.is_some_and(|flag| is_control_flag(&flag)) {
            return Err(
                "has no control flag (required, requisite, sufficient, optional) after the login module",
            );
        }
        let options = parse_options(&mut tokens)?;
        let module = module.filter(|m| !m.is_empty()).ok_or("does not name a login module")?;
        if found.is_some() {
            return Err("names more than one login module");
        }
        found = Some(JaasEntry { module, options });
    }
}

/// The options of a login module, as in [`JaasEntry::options`].
type Options = Vec<(Option<String>, String)>;

/// Parses the options of a login module, up to and including the semicolon.
fn parse_options(tokens: &mut JaasTokenizer<'_>) -> Result<Options, &'static str> {
    let mut options = Vec::new();
    loop {
        let key = match tokens.next() {
            JaasToken::End => return Err("does not end with a semicolon"),
            JaasToken::Other(';') => return Ok(options),
            token => token.word(),
        };
        if tokens.next() != JaasToken::Other('=') {
            return Err("has an option without a value");
        }
        let Some(value) = tokens.next().word() else {
            return Err("has an option without a value, or with a number that is not in quotes");
        };
        options.push((key, value));
    }
}

/// Returns `true` for the flags that may follow the class of a login module, ignoring case.
pub(super) fn is_control_flag(word: &str) -> bool {
    ["required", "requisite", "sufficient", "optional"].contains(&word.to_lowercase().as_str())
}

/// Returns the range of the last value of the option `key` in `text`, without its quotes.
///
/// The search stops at the end of the current section of a JAAS file.
pub fn place_of_option(text: &str, key: &str) -> Option<Range<usize>> {
    let mut tokens = JaasTokenizer::new(text);
    let mut found = None;
    loop {
        match tokens.next() {
            JaasToken::End | JaasToken::Other('}') => return found,
            JaasToken::Word(word) if word == key && tokens.next() == JaasToken::Other('=') => {
                tokens.next();
                let Range { start, end } = tokens.last_range();
                let quote_length = usize::from(text.get(start..end)?.starts_with(['"', '\'']));
                let value_start = start + quote_length;
                found = Some(value_start..(end - quote_length).max(value_start));
            }
            _ => {}
        }
    }
}

/// A section of a JAAS file: `KafkaServer { … };`.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct JaasSection {
    pub name: String,
    /// The byte offset of the name in the text.
    pub offset: usize,
    /// The section's login modules.
    pub entries: Vec<JaasEntry>,
}

/// Returns `true` if a hole or a placeholder may change the structure of `text`.
///
/// Inside double quotes, a hole or a placeholder only changes a value. A `{{` template tag may change the structure anywhere.
pub fn has_unknown_structure(text: &str) -> bool {
    const PLACEHOLDER_STARTS: [char; 4] = [kraftlint_reading::text::HOLE, '$', '<', '%'];
    if text.contains("{{") {
        return true;
    }
    let has_simple_quoting = !text.contains(['\\', '\'']) && text.matches('"').count().is_multiple_of(2);
    if !has_simple_quoting {
        return text.contains(PLACEHOLDER_STARTS);
    }
    let mut unquoted_parts = text.split('"').step_by(2);
    unquoted_parts.any(|part| part.contains(PLACEHOLDER_STARTS))
}

/// Parses a JAAS file. Returns `None` if the JVM cannot read it.
pub fn parse_sections(text: &str) -> Option<Vec<JaasSection>> {
    let mut tokens = JaasTokenizer::new(text);
    let mut sections = Vec::new();
    loop {
        let name = match tokens.next() {
            JaasToken::End => return Some(sections),
            token => token.word()?,
        };
        let offset = tokens.last_range().end.checked_sub(name.len())?;
        tokens.consume('{')?;
        let entries = parse_section_body(&mut tokens)?;
        tokens.consume(';')?;
        sections.push(JaasSection { name, offset, entries });
    }
}

/// Parses the login modules of a section, up to and including the closing brace.
fn parse_section_body(tokens: &mut JaasTokenizer<'_>) -> Option<Vec<JaasEntry>> {
    let mut entries = Vec::new();
    loop {
        let module = match tokens.next() {
            JaasToken::Other('}') => return Some(entries),
            token => token.word()?,
        };
        let _control_flag = tokens.next().word()?;
        let options = parse_options(tokens).ok()?;
        // Unlike Kafka, the JVM requires every key to be a word.
        if options.iter().any(|(key, _)| key.is_none()) {
            return None;
        }
        entries.push(JaasEntry { module, options });
    }
}

#[cfg(test)]
mod tests {
    #![allow(clippy::unwrap_used, reason = "a test may fail")]

    use super::*;

    #[test]
    fn reads_what_people_write() {
        let entry = parse("a.b.C required\n username=\"u \\\"x\"\n password='p;#' z=w; // done").unwrap();
        assert_eq!(entry.module, "a.b.C");
        assert_eq!(entry.option("username"), Some("u \"x"));
        assert_eq!(entry.option("password"), Some("p;#"));
        assert_eq!(entry.option("z"), Some("w"));
        assert!(parse("a.b.C REQUIRED;").is_ok());
        assert_eq!(parse("C optional k=\"\\101\\0\";").unwrap().option("k"), Some("A\0"));
    }

    #[test]
    fn says_what_is_wrong() {
        for (text, fault) in [
            ("", "does not name a login module"),
            ("C", "has no control flag after the login module"),
            ("C required", "does not end with a semicolon"),
            ("C required username=\"u\", password=\"p\";", "has an option without a value"),
            ("C required; D required;", "names more than one login module"),
        ] {
            assert_eq!(parse(text), Err(fault), "{text}");
        }
        for text in [
            "C needed;",
            "C required a=1;",
            "C required a=/x;",
            "KafkaClient { C required; };",
            "C required;;",
        ] {
            assert!(parse(text).is_err(), "{text}");
        }
    }

    #[test]
    fn reads_files() {
        let text = "// ours\nKafkaServer {\n  a.b.C required\n  username=\"u\"\n  user_u=\"p\";\n};\n\nKafkaClient { D optional; };\n";
        let sections = parse_sections(text).unwrap();
        let names: Vec<_> = sections.iter().map(|s| (s.name.as_str(), s.offset)).collect();
        assert_eq!(names, [("KafkaServer", 8), ("KafkaClient", 72)]);
        assert_eq!(sections[0].entries[0].option("user_u"), Some("p"));
        for fault in ["KafkaServer { C required; }", "KafkaServer { C required user=1; };", "a.b.C required;"]
        {
            assert_eq!(super::parse_sections(fault), None, "{fault}");
        }
    }
}

//! `sasl.jaas.config`, one login module with its options, and JAAS files, which have named sections of them.
//!
//! Follows Kafka's `JaasConfig` and the JVM's `sun.security.provider.ConfigFile`. Both use `java.io.StreamTokenizer`: it has two
//! kinds of quotes and three kinds of comments, and numbers are not words.

use std::ops::Range;

/// The contents of `sasl.jaas.config`.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct JaasEntry {
    /// The class of the login module.
    pub module: String,
    /// Its options. A key is `None` if it is a number, which Kafka accepts.
    pub options: Vec<(Option<String>, String)>,
}

impl JaasEntry {
    /// The option without which nobody can log in at others with this module.
    pub fn lacks(&self) -> Option<&'static str> {
        let is_kafkas = matches!(
            self.module.strip_prefix("org.apache.kafka.common.security."),
            Some("plain.PlainLoginModule" | "scram.ScramLoginModule")
        );
        ["username", "password"].into_iter().find(|option| is_kafkas && self.option(option).is_none())
    }

    /// The value of an option; if there are several, the last one counts.
    pub fn option(&self, key: &str) -> Option<&str> {
        self.options.iter().rev().find(|(k, _)| k.as_deref() == Some(key)).map(|(_, value)| value.as_str())
    }
}

/// Parses the value.
///
/// # Errors
/// Why Kafka rejects it, as a phrase that follows "sasl.jaas.config".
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
        let flags = ["required", "requisite", "sufficient", "optional"];
        if !flag.is_some_and(|f| flags.contains(&f.to_lowercase().as_str())) {
            return Err(
                "has no control flag (required, requisite, sufficient, optional) after the login module",
            );
        }
        let mut options = Vec::new();
        loop {
            let key = match tokens.next() {
                JaasToken::End => return Err("does not end with a semicolon"),
                JaasToken::Other(';') => break,
                token => token.word(),
            };
            if tokens.next() != JaasToken::Other('=') {
                return Err("has an option without a value");
            }
            let no_value = "has an option without a value, or with a number that is not in quotes";
            options.push((key, tokens.next().word().ok_or(no_value)?));
        }
        let module = module.filter(|m| !m.is_empty()).ok_or("does not name a login module")?;
        if found.is_some() {
            return Err("names more than one login module");
        }
        found = Some(JaasEntry { module, options });
    }
}

/// The position of an option's value in `text`, without its quotes. The search ends with the current section of a JAAS file.
pub fn place_of_option(text: &str, key: &str) -> Option<Range<usize>> {
    let mut tokens = JaasTokenizer::new(text);
    let mut found = None;
    loop {
        match tokens.next() {
            JaasToken::End | JaasToken::Other('}') => return found,
            JaasToken::Word(word) if word == key && tokens.next() == JaasToken::Other('=') => {
                tokens.next();
                let (before, left) = tokens.last();
                let (start, end) = (text.len() - before, text.len() - left);
                let quotes = usize::from(text.get(start..end)?.starts_with(['"', '\'']));
                found = Some(start + quotes..(end - quotes).max(start + quotes));
            }
            _ => {}
        }
    }
}

/// A section of a JAAS file: `KafkaServer { … };`.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct JaasSection {
    /// Its name.
    pub name: String,
    /// The position of the name in the text.
    pub at: usize,
    /// Its login modules.
    pub entries: Vec<JaasEntry>,
}

/// May an unknown part, or one that another program fills in, change what the text means? Inside quotes it is only a value.
pub fn is_open(text: &str) -> bool {
    const SIGNS: [char; 4] = [kraftlint_reading::text::HOLE, '$', '<', '%'];
    let is_plain = !text.contains(['\\', '\'']) && text.matches('"').count().is_multiple_of(2);
    text.contains("{{")
        || text.split('"').step_by(if is_plain { 2 } else { 1 }).any(|part| part.contains(SIGNS))
}

/// Parses a JAAS file. `None` if the JVM cannot read it.
pub fn sections(text: &str) -> Option<Vec<JaasSection>> {
    let mut tokens = JaasTokenizer::new(text);
    let mut found = Vec::new();
    loop {
        let name = match tokens.next() {
            JaasToken::End => return Some(found),
            token => token.word()?,
        };
        let at = (text.len() - tokens.left()).checked_sub(name.len())?;
        if tokens.next() != JaasToken::Other('{') {
            return None;
        }
        let mut entries = Vec::new();
        loop {
            let module = match tokens.next() {
                JaasToken::Other('}') => break,
                token => token.word()?,
            };
            tokens.next().word()?;
            let mut options = Vec::new();
            loop {
                let key = match tokens.next() {
                    JaasToken::Other(';') => break,
                    token => token.word()?,
                };
                if tokens.next() != JaasToken::Other('=') {
                    return None;
                }
                options.push((Some(key), tokens.next().word()?));
            }
            entries.push(JaasEntry { module, options });
        }
        if tokens.next() != JaasToken::Other(';') {
            return None;
        }
        found.push(JaasSection { name, at, entries });
    }
}

#[derive(Debug, PartialEq, Eq)]
pub(super) enum JaasToken {
    End,
    /// A word or a quoted string.
    Word(String),
    Number,
    Other(char),
}

impl JaasToken {
    fn word(self) -> Option<String> {
        match self {
            JaasToken::Word(text) => Some(text),
            _ => None,
        }
    }
}

/// `StreamTokenizer` with the settings of `JaasConfig`.
pub(super) struct JaasTokenizer<'t> {
    text: std::str::Chars<'t>,
    peeked: Option<char>,
    /// How many bytes were left before the last token.
    before: usize,
}

fn is_word(c: char) -> bool {
    c.is_ascii_alphabetic() || matches!(c, '-' | '_' | '$') || c >= '\u{a0}'
}

fn is_digit(c: char) -> bool {
    c.is_ascii_digit() || matches!(c, '.' | '-')
}

impl JaasTokenizer<'_> {
    pub(super) fn new(text: &str) -> JaasTokenizer<'_> {
        JaasTokenizer { text: text.chars(), peeked: None, before: text.len() }
    }

    /// How many bytes were left before the last token, and how many are now.
    pub(super) fn last(&self) -> (usize, usize) {
        (self.before, self.left())
    }

    /// How many bytes are not read yet.
    fn left(&self) -> usize {
        self.text.as_str().len() + self.peeked.map_or(0, char::len_utf8)
    }

    fn read(&mut self) -> Option<char> {
        self.peeked.take().or_else(|| self.text.next())
    }

    fn rest_of_line(&mut self) {
        while let Some(c) = self.read() {
            if c == '\n' || c == '\r' {
                self.peeked = Some(c);
                return;
            }
        }
    }

    pub(super) fn next(&mut self) -> JaasToken {
        loop {
            self.before = self.left();
            let Some(c) = self.read() else { return JaasToken::End };
            match c {
                '\0'..=' ' => {}
                _ if is_digit(c) => return self.number(c),
                _ if is_word(c) => return JaasToken::Word(self.word(c)),
                '"' | '\'' => return JaasToken::Word(self.quoted(c)),
                '/' => match self.read() {
                    Some('*') => {
                        let mut before = '\0';
                        loop {
                            match self.read() {
                                None => return JaasToken::End,
                                Some('/') if before == '*' => break,
                                Some(c) => before = c,
                            }
                        }
                    }
                    // A single slash starts a comment too: this is the default of `StreamTokenizer`. It skips
                    // the next character, even if that is a line end.
                    _ => self.rest_of_line(),
                },
                _ => return JaasToken::Other(c),
            }
        }
    }

    fn number(&mut self, first: char) -> JaasToken {
        let mut c = Some(first);
        if first == '-' {
            c = self.read();
            if !c.is_some_and(|c| c == '.' || c.is_ascii_digit()) {
                self.peeked = c;
                return JaasToken::Other('-');
            }
        }
        let mut dot = false;
        loop {
            match c {
                Some('.') if !dot => dot = true,
                Some('0'..='9') => {}
                _ => break,
            }
            c = self.read();
        }
        self.peeked = c;
        JaasToken::Number
    }

    fn word(&mut self, first: char) -> String {
        let mut word = String::from(first);
        loop {
            match self.read() {
                Some(c) if is_word(c) || is_digit(c) => word.push(c),
                other => {
                    self.peeked = other;
                    return word;
                }
            }
        }
    }

    /// Up to the next quote of the same kind, or the end of the line.
    fn quoted(&mut self, quote: char) -> String {
        let mut text = String::new();
        let mut next = self.read();
        loop {
            let Some(c) = next else { return text };
            if c == quote {
                return text;
            }
            if c == '\n' || c == '\r' {
                self.peeked = Some(c);
                return text;
            }
            if c != '\\' {
                text.push(c);
                next = self.read();
                continue;
            }
            match self.read() {
                Some(first @ '0'..='7') => {
                    let (value, after) = self.octal(first);
                    text.push(value);
                    next = after;
                    continue;
                }
                Some(c) => text.push(match c {
                    'a' => '\x07',
                    'b' => '\x08',
                    'f' => '\x0c',
                    'n' => '\n',
                    'r' => '\r',
                    't' => '\t',
                    'v' => '\x0b',
                    other => other,
                }),
                None => return text,
            }
            next = self.read();
        }
    }

    /// `\7`, `\77`, `\377`, and the next character.
    fn octal(&mut self, first: char) -> (char, Option<char>) {
        let mut value = first.to_digit(8).unwrap_or(0);
        let most = if first <= '3' { 2 } else { 1 };
        for _ in 0..most {
            let next = self.read();
            match next.and_then(|c| c.to_digit(8)) {
                Some(digit) => value = value * 8 + digit,
                None => return (char::from_u32(value).unwrap_or('?'), next),
            }
        }
        (char::from_u32(value).unwrap_or('?'), self.read())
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
        let sections = sections(text).unwrap();
        let names: Vec<_> = sections.iter().map(|s| (s.name.as_str(), s.at)).collect();
        assert_eq!(names, [("KafkaServer", 8), ("KafkaClient", 72)]);
        assert_eq!(sections[0].entries[0].option("user_u"), Some("p"));
        for fault in ["KafkaServer { C required; }", "KafkaServer { C required user=1; };", "a.b.C required;"]
        {
            assert_eq!(super::sections(fault), None, "{fault}");
        }
    }
}

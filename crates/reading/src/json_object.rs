//! Parses a JSON object that is embedded in other text, such as the body of a `curl` request in a script.
//!
//! The parser is lenient: quotes may be escaped, as in `{\"a\": 1}`, and lines that are not JSON are skipped.

use std::ops::Range;

use crate::source::{FileId, Span};
use crate::text::{Text, ValueEncoding};

/// The members of an embedded JSON object.
#[derive(Debug, Default)]
pub struct JsonObject {
    /// The keys and values, as they are written. A value is unknown if a shell may change it, or if it is an array or an object.
    pub members: Vec<(Text, Text)>,
    /// Whether `members` has all members, because no text that could contain one was skipped.
    pub is_complete: bool,
}

impl JsonObject {
    /// Parses the innermost object around the byte `offset` of `text`, which is the content of `file`.
    pub fn parse_enclosing(file: FileId, text: &str, offset: usize) -> Option<JsonObject> {
        let opening_brace = find_unclosed_brace(text.get(..offset)?)?;
        let mut parser = ObjectParser { file, text, position: opening_brace + 1 };
        Some(parser.parse_members())
    }

    /// Returns the key and the value of the last member named `key`.
    pub fn member(&self, key: &str) -> Option<&(Text, Text)> {
        self.members.iter().rfind(|(name, _)| name.as_str() == key)
    }

    /// Returns the value of the last member named `key`.
    pub fn get(&self, key: &str) -> Option<&Text> {
        self.member(key).map(|(_, value)| value)
    }

    /// Returns `true` if the object certainly has no key that starts with `prefix`.
    pub fn lacks_key_with_prefix(&self, prefix: &str) -> bool {
        self.is_complete && !self.members.iter().any(|(key, _)| key.as_str().starts_with(prefix))
    }
}

/// Returns the offset of the last `{` that is not closed within `text`.
fn find_unclosed_brace(text: &str) -> Option<usize> {
    let mut depth = 0usize;
    for (offset, byte) in text.bytes().enumerate().rev() {
        match byte {
            b'}' => depth += 1,
            b'{' if depth == 0 => return Some(offset),
            b'{' => depth -= 1,
            _ => {}
        }
    }
    None
}

/// The byte ranges of a member's key and value, without quotes.
struct MemberRanges {
    key: Range<usize>,
    value: Range<usize>,
}

struct ObjectParser<'t> {
    file: FileId,
    text: &'t str,
    position: usize,
}

impl<'t> ObjectParser<'t> {
    /// Parses the members up to the object's closing brace, or to the end of the text.
    fn parse_members(&mut self) -> JsonObject {
        let mut object = JsonObject { members: Vec::new(), is_complete: true };
        while !self.skip_trivia_and(",").starts_with('}') {
            if self.rest().is_empty() {
                object.is_complete = false;
                break;
            }
            let Some(MemberRanges { key, value }) = self.parse_member() else {
                object.is_complete = false;
                self.skip_line();
                continue;
            };

            let value = if self.is_at_end_of_member() {
                self.literal_or_hole(value)
            } else {
                // The shell splices in a value, as in `"'"$HOST"'"`. The skipped rest of the line may have further members.
                self.skip_line();
                let skipped = self.text.get(value.end..self.position);
                object.is_complete &= skipped.is_some_and(|skipped| !skipped.contains("\":"));
                self.hole(value)
            };
            object.members.push((self.literal(key), value));
        }
        object
    }

    fn parse_member(&mut self) -> Option<MemberRanges> {
        let key = self.parse_string()?;
        if !self.skip_trivia().starts_with(':') {
            return None;
        }
        self.position += 1;

        self.skip_trivia();
        let value = self.parse_string().or_else(|| self.parse_unquoted_value())?;
        Some(MemberRanges { key, value })
    }

    /// Parses `"text"` or `\"text\"`, and returns the range between the quotes.
    fn parse_string(&mut self) -> Option<Range<usize>> {
        let quote = ["\"", "\\\""].into_iter().find(|quote| self.rest().starts_with(quote))?;
        let start = self.position + quote.len();
        let content = self.text.get(start..)?;

        let is_escaped = |offset: usize| content.get(..offset).is_some_and(|before| before.ends_with('\\'));
        let (length, _) = content.match_indices(quote).find(|(offset, _)| !is_escaped(*offset))?;
        self.position = start + length + quote.len();
        Some(start..start + length)
    }

    /// Parses a number, a word, an array or an object, and returns its range.
    fn parse_unquoted_value(&mut self) -> Option<Range<usize>> {
        let start = self.position;
        let mut depth = 0i32;
        for (length, byte) in self.rest().bytes().enumerate() {
            let is_separator = matches!(byte, b',' | b'}') || byte.is_ascii_whitespace();
            if depth == 0 && is_separator {
                self.position += length;
                return Some(start..self.position);
            }
            match byte {
                b'{' | b'[' => depth += 1,
                b'}' | b']' => depth -= 1,
                _ => {}
            }
        }
        None
    }

    /// Returns `true` if a comma, a closing brace or the end of the line comes next, apart from spaces and tabs.
    fn is_at_end_of_member(&self) -> bool {
        let rest = self.rest().trim_start_matches([' ', '\t']);
        rest.starts_with([',', '}', '\r', '\n']) || rest.starts_with("\\\n")
    }

    /// Returns the value at `range`, or a hole if it has a shell expansion, an escape, an array or an object.
    fn literal_or_hole(&self, range: Range<usize>) -> Text {
        let written = self.text.get(range.clone()).unwrap_or("");
        if written.contains(['$', '`', '{', '[', '\\']) { self.hole(range) } else { self.literal(range) }
    }

    fn literal(&self, range: Range<usize>) -> Text {
        let written = self.text.get(range.clone()).unwrap_or("");
        Text::literal(written, Span::new(self.file, range), ValueEncoding::default())
    }

    fn hole(&self, range: Range<usize>) -> Text {
        Text::hole(Span::new(self.file, range))
    }

    /// Skips whitespace, line continuations and comments, and returns the remaining text.
    fn skip_trivia(&mut self) -> &'t str {
        self.skip_trivia_and("")
    }

    /// Like [`Self::skip_trivia`], but also skips the characters in `separators`.
    fn skip_trivia_and(&mut self, separators: &str) -> &'t str {
        loop {
            let rest = self.rest().trim_start_matches(|c: char| c.is_whitespace() || separators.contains(c));
            self.position = self.text.len() - rest.len();
            if !["#", "//", "\\\n", "\\\r\n"].iter().any(|start| rest.starts_with(start)) {
                return rest;
            }
            self.skip_line();
        }
    }

    fn skip_line(&mut self) {
        self.position += self.rest().find('\n').map_or(self.rest().len(), |end| end + 1);
    }

    fn rest(&self) -> &'t str {
        self.text.get(self.position..).unwrap_or("")
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn read(text: &str) -> (String, bool) {
        let object = JsonObject::parse_enclosing(FileId(0), text, text.find("class").unwrap()).unwrap();
        let shown = |(key, value): &(Text, Text)| format!("{key}={}", value.known_str().unwrap_or("?"));
        (object.members.iter().map(shown).collect::<Vec<_>>().join(" "), object.is_complete)
    }

    #[test]
    fn reads_the_innermost_object() {
        let text =
            r#"{"name": "a", "config": {"url": "${file:x}", "class": "C", "n": 3, "on": true}, "tasks": []}"#;
        assert_eq!(read(text), ("url=? class=C n=3 on=true".to_owned(), true));
    }

    #[test]
    fn reads_shell_quoting_and_variables() {
        assert_eq!(read(r#"-d "{\"class\": \"C\", \"n\": $N}""#), ("class=C n=?".to_owned(), true));
        let spliced = "'{\"host\": \"'\"$HOST\"'\",\n \"class\": \"C\"}'";
        assert_eq!(read(spliced), ("host=? class=C".to_owned(), true));
    }

    #[test]
    fn knows_when_members_may_be_missing() {
        assert_eq!(read("{\"class\": \"C\",\n $COMMON\n \"n\": 1}"), ("class=C n=1".to_owned(), false));
        assert_eq!(read("{\"class\": \"C\",\n"), ("class=C".to_owned(), false));
        assert_eq!(
            read("{\"class\": \"C\", \"a\": \"'$A'\" x, \"b\": 1\n}"),
            ("class=C a=?".to_owned(), false)
        );
    }
}

//! One JSON object inside another text, such as the body of a request in a script, where its quotes may be escaped: `{\"a\": 1}`.

use crate::source::{FileId, Span};
use crate::text::{Text, ValueEncoding};
use std::ops::Range;

/// The members of an object.
#[derive(Debug, Default)]
pub struct JsonObject {
    /// Keys and values, as written. A value is unknown if a shell may change it, or if it is a list or an object.
    pub members: Vec<(Text, Text)>,
    /// There cannot be any others: all of it is JSON.
    pub is_complete: bool,
}

impl JsonObject {
    /// The innermost object around byte `at` of the file.
    pub fn around(file: FileId, text: &str, at: usize) -> Option<JsonObject> {
        let mut depth = 0;
        let start = text.get(..at)?.bytes().rposition(|b| {
            depth += i32::from(b == b'}') - i32::from(b == b'{');
            depth < 0
        })?;
        let mut cursor = Cursor { text, at: start + 1 };
        let mut object = JsonObject { members: Vec::new(), is_complete: true };
        let literal = |range: Range<usize>| {
            Text::literal(
                text.get(range.clone()).unwrap_or(""),
                Span::new(file, range),
                ValueEncoding::default(),
            )
        };
        while !cursor.skip_blanks(",").starts_with('}') {
            if cursor.rest().is_empty() {
                object.is_complete = false;
                break;
            }
            let Some((key, value)) = cursor.member() else {
                object.is_complete = false;
                cursor.skip_line();
                continue;
            };
            let written = text.get(value.clone()).unwrap_or("");
            let is_plain = cursor.is_behind_value() && !written.contains(['$', '`', '{', '[', '\\']);
            if !cursor.is_behind_value() {
                // `"'"$HOST"'"`, and perhaps more members.
                cursor.skip_line();
                object.is_complete &=
                    text.get(value.end..cursor.at).is_some_and(|rest| !rest.contains("\":"));
            }
            let value = if is_plain { literal(value) } else { Text::hole(Span::new(file, value)) };
            object.members.push((literal(key), value));
        }
        Some(object)
    }

    /// The key and value of a member.
    pub fn member(&self, key: &str) -> Option<&(Text, Text)> {
        self.members.iter().rfind(|(name, _)| name.as_str() == key)
    }

    /// The value of a member.
    pub fn get(&self, key: &str) -> Option<&Text> {
        self.member(key).map(|(_, value)| value)
    }

    /// Does it certainly have no member whose key starts like this?
    pub fn lacks(&self, start: &str) -> bool {
        self.is_complete && !self.members.iter().any(|(key, _)| key.as_str().starts_with(start))
    }
}

struct Cursor<'t> {
    text: &'t str,
    at: usize,
}

impl<'t> Cursor<'t> {
    fn rest(&self) -> &'t str {
        self.text.get(self.at..).unwrap_or("")
    }

    /// Skips blanks, continued lines, comments and the characters in `also`. Returns the rest.
    fn skip_blanks(&mut self, also: &str) -> &'t str {
        loop {
            let rest = self.rest().trim_start_matches(|c: char| c.is_whitespace() || also.contains(c));
            self.at = self.text.len() - rest.len();
            if !["#", "//", "\\\n", "\\\r\n"].iter().any(|start| rest.starts_with(start)) {
                return rest;
            }
            self.skip_line();
        }
    }

    fn skip_line(&mut self) {
        self.at += self.rest().find('\n').map_or(self.rest().len(), |end| end + 1);
    }

    fn is_behind_value(&self) -> bool {
        let rest = self.rest().trim_start_matches([' ', '\t']);
        rest.starts_with([',', '}', '\r', '\n']) || rest.starts_with("\\\n")
    }

    fn member(&mut self) -> Option<(Range<usize>, Range<usize>)> {
        let key = self.string()?;
        self.skip_blanks("").strip_prefix(':')?;
        self.at += 1;
        self.skip_blanks("");
        Some((key, self.string().or_else(|| self.bare())?))
    }

    /// What is between quotes.
    fn string(&mut self) -> Option<Range<usize>> {
        let quote = ["\"", "\\\""].into_iter().find(|quote| self.rest().starts_with(quote))?;
        let start = self.at + quote.len();
        let inside = self.text.get(start..)?;
        let is_escaped = |end: usize| inside.get(..end).is_some_and(|before| before.ends_with('\\'));
        let length = inside.match_indices(quote).map(|(end, _)| end).find(|end| !is_escaped(*end))?;
        self.at = start + length + quote.len();
        Some(start..start + length)
    }

    /// A number, a word, a list or an object.
    fn bare(&mut self) -> Option<Range<usize>> {
        let mut depth = 0;
        let length = self.rest().bytes().position(|b| {
            let is_end = depth == 0 && (matches!(b, b',' | b'}') || b.is_ascii_whitespace());
            depth += i32::from(matches!(b, b'{' | b'[')) - i32::from(matches!(b, b'}' | b']'));
            is_end
        })?;
        self.at += length;
        Some(self.at - length..self.at)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn read(text: &str) -> (String, bool) {
        let object = JsonObject::around(FileId(0), text, text.find("class").unwrap()).unwrap();
        let shown = |(key, value): &(Text, Text)| format!("{key}={}", value.known().unwrap_or("?"));
        (object.members.iter().map(shown).collect::<Vec<_>>().join(" "), object.is_complete)
    }

    #[test]
    fn reads_the_innermost_object() {
        let text =
            r#"{"name": "a", "config": {"url": "${file:x}", "class": "C", "n": 3, "on": true}, "tasks": []}"#;
        assert_eq!(read(text), ("url=? class=C n=3 on=true".to_owned(), true));
    }

    #[test]
    fn reads_what_a_shell_makes_of_it() {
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

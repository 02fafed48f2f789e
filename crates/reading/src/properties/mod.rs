//! Java's `.properties` files, as `java.util.Properties.load(InputStream)` reads them, with the location of every
//! part.
//!
//! Kafka reads all of its files this way, so the grammar is exactly that of Java 17 (`LineReader` and `load0`):
//! bytes are ISO-8859-1 characters, a comment never continues, a backslash at the end of the file is dropped,
//! and a `\` and a line end on their own at the end of the file make a property with an empty key and an empty
//! value.
//!
//! The same grammar applies to the value of an environment variable that an image's script appends to a file as
//! `key=VALUE` ([`parse_value`]): escapes have an effect there too, and a line break starts another property.
//!
//! Unlike in Java, invisible characters are dropped, and a [`PropertiesProblem`] reports them. Otherwise it would be
//! unclear which program the file belongs to and what else is wrong with it.
//!
//! What keys and values mean is decided elsewhere. Duplicates are kept, in order (Java uses the last one).

mod lexer;
#[cfg(test)]
mod tests;

use crate::source::{FileContent, FileId, Span};
use crate::text::{PropertyPart, Slice, Text, ValueEncoding};
use lexer::{PropertiesInput, PropertiesLexer, is_blank, is_line_end};

/// One property.
#[derive(Debug, Clone)]
pub struct Property {
    /// The key, decoded.
    pub key: Text,
    /// The value, decoded; empty if there is none. Includes trailing spaces.
    pub value: Text,
    /// The text between key and value, including spaces; empty if there is none.
    pub separator: Span,
    /// The whole logical line with its continuations, without spaces before it and the line end after it.
    pub line: Span,
}

impl Property {
    /// Where the value is written; `None` if a part of it comes from another line, as with a variable in a here-document.
    pub fn written(&self) -> Option<Span> {
        Some(self.value.span())
            .filter(|span| span.file == self.separator.file && span.start >= self.separator.start)
    }
}

/// A problem in a file.
#[derive(Debug, Clone, PartialEq, Eq)]
pub enum PropertiesProblem {
    /// `\u` without four hexadecimal digits: Java throws an exception, and the whole file is lost.
    BadEscape {
        /// The escape, as far as it is valid.
        span: Span,
        /// The key, if the escape is in a value.
        key: Option<String>,
    },
    /// An invisible character, which Java treats as part of the key or value.
    Invisible {
        /// The character.
        span: Span,
        /// Which one it is.
        character: char,
        /// The key, without invisible characters.
        key: String,
        /// Whether it is in the key or the value.
        part: PropertyPart,
    },
    /// The file is UTF-16: for Java, every other character is a zero.
    Utf16 {
        /// The first character.
        span: Span,
    },
    /// A value passed to [`parse_value`] ends with a backslash, so the next line that is written becomes part
    /// of it.
    OpenEnd {
        /// The backslash.
        span: Span,
        /// The key.
        key: String,
    },
}

/// The contents of a file.
#[derive(Debug, Clone, Default)]
pub struct Properties {
    /// In file order.
    pub properties: Vec<Property>,
    /// Comments, from their `#` or `!` to the end of the line.
    pub comments: Vec<Span>,
    /// In file order.
    pub problems: Vec<PropertiesProblem>,
}

impl Properties {
    /// True if Java throws an exception, so nothing of the file is read.
    pub fn is_refused(&self) -> bool {
        self.problems.iter().any(|p| matches!(p, PropertiesProblem::BadEscape { .. }))
    }
}

/// Parses a file.
pub fn parse_file(file: FileId, content: &FileContent) -> Properties {
    let bytes = content.bytes();
    let mut lexer = PropertiesLexer::new(PropertiesInput::File(file), bytes);
    let mark = content.mark_len();
    lexer.at = mark;
    lexer.run(None);
    let mut found = lexer.found;
    let first = found
        .properties
        .first()
        .filter(|p| mark > 0 && !bytes.get(mark..p.line.range().start).is_none_or(has_line_end));
    if content.encoding().is_utf16() {
        found.problems.insert(0, PropertiesProblem::Utf16 { span: Span::new(file, 0..mark) });
    } else if let Some(first) = first {
        // After a comment or a blank line, it only makes a key that nothing uses.
        let (span, key) = (Span::new(file, 0..mark), first.key.as_str().to_owned());
        let mark = PropertiesProblem::Invisible { span, character: '\u{feff}', key, part: PropertyPart::Key };
        found.problems.insert(0, mark);
    }
    found
}

fn has_line_end(bytes: &[u8]) -> bool {
    bytes.iter().any(|b| is_line_end(*b))
}

/// The value of `key=value` as a script writes it into a file, if nothing needs decoding, which is nearly
/// always the case.
///
/// # Errors
/// The value itself, if [`parse_value`] must read it.
pub fn plain_value(value: Text) -> Result<Text, Text> {
    let string = value.as_str();
    let is_decoded = !string.is_ascii() || memchr::memchr3(b'\\', b'\r', b'\n', string.as_bytes()).is_some();
    if string.bytes().next().is_none_or(is_blank) || is_decoded {
        return Err(value);
    }
    let place = value.span();
    Ok(value.placed(place).layered(|e| ValueEncoding { properties: Some(PropertyPart::Value), ..e }))
}

/// Parses `key=value` as a script writes it into a file, where `key` is known and needs no decoding. The first
/// property is `key` with the resulting value; if `value` has line breaks, more properties may follow.
pub fn parse_value(key: Text, value: &Text) -> Properties {
    let string = value.as_str();
    let mut lexer = PropertiesLexer::new(PropertiesInput::Value(value.slice()), string.as_bytes());
    lexer.run(Some(&key));
    lexer.found
}

/// Parses a complete property file that is inside another file, such as the content of a Compose config.
pub fn parse_text(text: Slice<'_>) -> Properties {
    let mut lexer = PropertiesLexer::new(PropertiesInput::Value(text), text.as_str().as_bytes());
    lexer.is_whole_file = true;
    lexer.run(None);
    lexer.found
}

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
//! Unlike in Java, invisible characters are dropped or replaced by a space, and a [`PropertiesProblem`] reports them.
//! The keys are then still recognised, so that the rest of the file can be checked.
//!
//! What keys and values mean is decided elsewhere. Duplicates are kept, in order (Java uses the last one).

mod lexer;
#[cfg(test)]
mod tests;

use crate::source::{FileContent, FileId, Span};
use crate::text::{PropertyPart, Slice, Text, ValueEncoding};
use lexer::{PropertiesInput, PropertiesLexer, is_blank, is_line_end};

/// A key and its value.
#[derive(Debug, Clone)]
pub struct Property {
    /// The decoded key.
    pub key: Text,
    /// The decoded value, including trailing spaces. It is empty if the line has no value.
    pub value: Text,
    /// The text between key and value, including spaces. It is empty if the line has only a key.
    pub separator: Span,
    /// The whole logical line with its continuations, without its indentation and its line end.
    pub line: Span,
}

impl Property {
    /// Returns the span of the value, or `None` if that span starts before the separator or is in another file. This happens
    /// when the value comes from a variable, as in a here-document.
    pub fn inline_value_span(&self) -> Option<Span> {
        let span = self.value.span();
        (span.file == self.separator.file && span.start >= self.separator.start).then_some(span)
    }
}

/// A problem in a property file.
#[derive(Debug, Clone, PartialEq, Eq)]
pub enum PropertiesProblem {
    /// `\u` without four hexadecimal digits. Java throws an exception, so the whole file is rejected.
    BadEscape {
        /// The escape, as far as it is valid.
        span: Span,
        /// The key, if the escape is in a value.
        key: Option<String>,
    },
    /// An invisible character, which Java treats as part of the key or value.
    Invisible {
        /// The location of the character.
        span: Span,
        /// The invisible character.
        character: char,
        /// The key of the property, without invisible characters.
        key: String,
        /// Whether the character is in the key or the value.
        part: PropertyPart,
    },
    /// The file is UTF-16, so Java reads every other byte as a NUL character.
    Utf16 {
        /// The byte order mark.
        span: Span,
    },
    /// The input of [`parse_value`] or [`parse_text`] ends with a backslash, so a line that is appended later becomes
    /// part of the last value.
    TrailingBackslash {
        /// The backslash.
        span: Span,
        /// The key that was passed to [`parse_value`] if the backslash ends its value, and otherwise empty.
        key: String,
    },
}

/// The contents of a property file.
#[derive(Debug, Clone, Default)]
pub struct Properties {
    /// The properties in file order, including those with duplicate keys.
    pub properties: Vec<Property>,
    /// The comments, each from its `#` or `!` to the end of the line.
    pub comments: Vec<Span>,
    /// The problems, ordered by their logical line.
    pub problems: Vec<PropertiesProblem>,
}

impl Properties {
    /// Returns `true` if Java throws an exception when it loads the file.
    pub fn is_refused(&self) -> bool {
        self.problems.iter().any(|problem| matches!(problem, PropertiesProblem::BadEscape { .. }))
    }
}

/// Parses a property file.
pub fn parse_file(file: FileId, content: &FileContent) -> Properties {
    let mut lexer = PropertiesLexer::new(PropertiesInput::File(file), content.bytes());
    lexer.skip_bytes(content.byte_order_mark_len());
    let mut parsed = lexer.read_to_end();

    if let Some(problem) = byte_order_mark_problem(file, content, parsed.properties.first()) {
        parsed.problems.insert(0, problem);
    }
    parsed
}

/// Parses a complete property file that is inside another file, such as the content of a Compose config.
pub fn parse_text(text: Slice<'_>) -> Properties {
    PropertiesLexer::new(PropertiesInput::EmbeddedFile(text), text.as_str().as_bytes()).read_to_end()
}

/// Parses `key=value` as a script writes it into a file, where `key` is known and needs no decoding.
///
/// The first property is `key` with the decoded value. If `value` has line breaks, more properties may follow.
pub fn parse_value(key: Text, value: &Text) -> Properties {
    let mut lexer = PropertiesLexer::new(PropertiesInput::Value(value.slice()), value.as_str().as_bytes());
    lexer.read_value_of(&key);
    lexer.read_to_end()
}

/// Returns `value` as the value of a property, if Java would read it unchanged. This is a fast path for [`parse_value`]
/// that applies to nearly all values.
///
/// # Errors
/// Gives `value` back if [`parse_value`] must read it: it is empty, starts with a blank, is not ASCII, or has a backslash
/// or a line break.
pub fn try_verbatim_value(value: Text) -> Result<Text, Text> {
    let bytes = value.as_str().as_bytes();
    let needs_decoding = !bytes.is_ascii() || memchr::memchr3(b'\\', b'\r', b'\n', bytes).is_some();
    if needs_decoding || bytes.first().copied().is_none_or(is_blank) {
        return Err(value);
    }

    let place = value.span();
    Ok(value
        .with_place(place)
        .map_encoding(|encoding| ValueEncoding { properties: Some(PropertyPart::Value), ..encoding }))
}

/// Returns the problem of a UTF-16 file, or of a byte order mark that Java reads as part of the key of `first_property`.
fn byte_order_mark_problem(
    file: FileId,
    content: &FileContent,
    first_property: Option<&Property>,
) -> Option<PropertiesProblem> {
    let mark_length = content.byte_order_mark_len();
    let span = Span::new(file, 0..mark_length);
    if content.encoding().is_utf16() {
        return Some(PropertiesProblem::Utf16 { span });
    }
    if mark_length == 0 {
        return None;
    }

    // Before a comment or a blank line, the mark only creates a key that nothing uses.
    let property = first_property?;
    let before_property = content.bytes().get(mark_length..property.line.range().start)?;
    if before_property.iter().copied().any(is_line_end) {
        return None;
    }
    let key = property.key.as_str().to_owned();
    Some(PropertiesProblem::Invisible { span, character: '\u{feff}', key, part: PropertyPart::Key })
}

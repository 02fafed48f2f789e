//! Describes how a text is quoted and escaped in its file, and encodes a replacement in the same way.

use super::HOLE;

/// The layers of syntax between the bytes of a file and a decoded text, from the outside in. Only edits need this.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Default)]
pub struct ValueEncoding {
    /// The file's own grammar.
    pub base: FileGrammar,
    /// Whether Compose interpolates the text, so that a `$` is written as `$$`.
    pub is_interpolated: bool,
    /// The part of a Java property that the text is read as, after the layers above. `None` if it is not read as a property.
    pub properties: Option<PropertyPart>,
}

impl ValueEncoding {
    /// Returns `text` as it must be written in the file, or `None` if that needs quotes or escapes that are not available there.
    pub(super) fn encode(self, text: &str) -> Option<String> {
        if text.contains(HOLE) || text.chars().any(char::is_control) {
            return None;
        }

        let mut encoded = match self.properties {
            Some(part) => part.escape(text)?,
            None => text.to_owned(),
        };
        if self.is_interpolated {
            encoded = encoded.replace('$', "$$");
        }
        self.base.escape(encoded)
    }
}

/// The grammar of the file at the place where a text is written.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Default)]
pub enum FileGrammar {
    /// No quoting or escaping applies.
    #[default]
    Raw,
    /// A YAML scalar without quotes.
    YamlPlain,
    /// A YAML scalar in single quotes.
    YamlSingle,
    /// A YAML scalar in double quotes.
    YamlDouble,
    /// A YAML block scalar, after `|` or `>`.
    YamlBlock,
    /// A value in a `.env` file, without quotes.
    EnvPlain,
    /// A value in a `.env` file, in single quotes.
    EnvSingle,
    /// A value in a `.env` file, in double quotes.
    EnvDouble,
    /// A word of a shell command.
    Shell,
    /// The replacement in a `sed` substitution, where nearly any punctuation may be the delimiter.
    Sed,
}

impl FileGrammar {
    /// Escapes `text` for this grammar. Returns `None` if the text cannot be written safely.
    fn escape(self, text: String) -> Option<String> {
        let is_safe = match self {
            FileGrammar::YamlSingle => return Some(text.replace('\'', "''")),
            FileGrammar::YamlDouble => return Some(text.replace('\\', "\\\\").replace('"', "\\\"")),
            FileGrammar::Raw | FileGrammar::YamlBlock => true,
            FileGrammar::YamlPlain => is_safe_in_plain_scalar(&text),
            FileGrammar::EnvPlain | FileGrammar::Shell => has_only_alphanumerics_or(&text, "._-/:@,=+"),
            FileGrammar::Sed => has_only_alphanumerics_or(&text, ".-"),
            FileGrammar::EnvSingle => !text.contains('\''),
            FileGrammar::EnvDouble => !text.contains(['"', '\\', '$']),
        };
        is_safe.then_some(text)
    }
}

/// The key or the value of a Java property.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum PropertyPart {
    /// The text before the separator.
    Key,
    /// The text after the separator.
    Value,
}

impl PropertyPart {
    /// Escapes `text` for this part of a property. Returns `None` if the text is not ASCII.
    fn escape(self, text: &str) -> Option<String> {
        let is_key = self == PropertyPart::Key;
        let mut escaped = String::with_capacity(text.len());
        for (i, character) in text.chars().enumerate() {
            let needs_backslash = match character {
                '\\' => true,
                // A space ends a key, and is skipped at the start of a value.
                ' ' => is_key || i == 0,
                '=' | ':' => is_key,
                // At the start of a line, these begin a comment.
                '#' | '!' => is_key && i == 0,
                _ if character.is_ascii() => false,
                _ => return None,
            };
            if needs_backslash {
                escaped.push('\\');
            }
            escaped.push(character);
        }
        Some(escaped)
    }
}

/// Returns `true` if `text` can be written in a YAML scalar without quotes, and is not read as a key, comment or list item.
fn is_safe_in_plain_scalar(text: &str) -> bool {
    let looks_like_key = text.contains(": ") || text.ends_with(':');
    !looks_like_key
        && !text.starts_with('-')
        && text.trim() == text
        && has_only_alphanumerics_or(text, "._-/:@,=+~$ ")
}

fn has_only_alphanumerics_or(text: &str, allowed: &str) -> bool {
    text.chars().all(|character| character.is_alphanumeric() || allowed.contains(character))
}

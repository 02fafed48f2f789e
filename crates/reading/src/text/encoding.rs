//! How a text is written in its file, which matters when it is changed there.

use super::HOLE;
use crate::source::Span;

/// How a text is encoded in its file, from the outside in. Only needed for edits.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Default)]
pub struct ValueEncoding {
    /// The file's own grammar.
    pub base: FileGrammar,
    /// Compose interpolates the text, so a `$` is written `$$`.
    pub dollar: bool,
    /// The properties grammar applies to the text, after the layers above.
    pub properties: Option<PropertyPart>,
}

/// The grammar of the file that contains the bytes.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Default)]
pub enum FileGrammar {
    /// Bytes as they are.
    #[default]
    Raw,
    /// A plain YAML scalar.
    YamlPlain,
    /// `'…'`
    YamlSingle,
    /// `"…"`
    YamlDouble,
    /// `|` or `>`
    YamlBlock,
    /// `.env`, without quotes.
    EnvPlain,
    /// `.env`, `'…'`
    EnvSingle,
    /// `.env`, `"…"`
    EnvDouble,
    /// A word of a shell command.
    Shell,
    /// The replacement in an expression of `sed`, in which nearly any sign may be the delimiter.
    Sed,
}

/// Key or value of a property.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum PropertyPart {
    /// Before the separator.
    Key,
    /// After it.
    Value,
}

/// A change to a file.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Edit {
    /// What to replace; empty to insert.
    pub span: Span,
    /// The replacement.
    pub replacement: String,
}

/// `new` in `encoding`, or `None` if that would need quotes or escapes that are not there.
pub(super) fn encode(new: &str, encoding: ValueEncoding) -> Option<String> {
    if new.contains(HOLE) || new.chars().any(char::is_control) {
        return None;
    }
    let mut text = new.to_owned();
    if let Some(part) = encoding.properties {
        let mut escaped = String::with_capacity(text.len());
        for (i, c) in text.chars().enumerate() {
            match c {
                '\\' => escaped.push_str("\\\\"),
                ' ' if part == PropertyPart::Key || i == 0 => escaped.push_str("\\ "),
                '=' | ':' if part == PropertyPart::Key => escaped.extend(['\\', c]),
                '#' | '!' if part == PropertyPart::Key && i == 0 => escaped.extend(['\\', c]),
                c if c.is_ascii() => escaped.push(c),
                _ => return None,
            }
        }
        text = escaped;
    }
    if encoding.dollar {
        text = text.replace('$', "$$");
    }
    let safe = |extra: &str| text.chars().all(|c| c.is_alphanumeric() || extra.contains(c));
    match encoding.base {
        FileGrammar::Raw | FileGrammar::YamlBlock => Some(text),
        FileGrammar::YamlPlain => {
            let fine =
                !text.contains(": ") && !text.contains(" #") && !text.ends_with(':') && text.trim() == text;
            (fine && safe("._-/:@,=+~$ ") && !text.starts_with(['-', ' '])).then_some(text)
        }
        FileGrammar::YamlSingle => Some(text.replace('\'', "''")),
        FileGrammar::YamlDouble => Some(text.replace('\\', "\\\\").replace('"', "\\\"")),
        FileGrammar::EnvPlain | FileGrammar::Shell => safe("._-/:@,=+").then_some(text),
        FileGrammar::Sed => safe(".-").then_some(text),
        FileGrammar::EnvSingle => (!text.contains('\'')).then_some(text),
        FileGrammar::EnvDouble => (!text.contains(['"', '\\', '$'])).then_some(text),
    }
}

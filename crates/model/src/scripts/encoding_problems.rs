//! Problems that come from how a file was saved: what keeps a shell from running a script, and invisible characters in variables.

use kraftlint_reading::source::Span;
use kraftlint_reading::text::PropertyPart;

/// What prevents a shell from running a script.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum ScriptEncodingProblem {
    /// Its text is UTF-16.
    Utf16,
    /// Its lines end in CRLF.
    Crlf,
    /// There is a byte order mark before its `#!`: this is a problem for the operating system, but not for a
    /// shell.
    WithMark,
}

/// An invisible character in one of Kafka's variables.
#[derive(Debug)]
pub struct InvisibleCharacter {
    /// The character.
    pub span: Span,
    /// Which one it is.
    pub character: char,
    /// The variable, without invisible characters.
    pub variable: String,
    /// Whether it is in the name or the value.
    pub part: PropertyPart,
}

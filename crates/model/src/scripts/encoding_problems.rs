//! Problems that come from how a file was saved: what keeps a shell from running a script, and invisible characters in variables.

use kraftlint_reading::source::Span;
use kraftlint_reading::text::PropertyPart;

/// What prevents a shell from running a script.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum ScriptEncodingProblem {
    /// The script is encoded as UTF-16.
    Utf16,
    /// The lines end in CRLF.
    Crlf,
    /// A byte order mark precedes the `#!`. This is a problem for the operating system, but not for a shell.
    ByteOrderMark,
}

/// An invisible character in one of Kafka's variables.
#[derive(Debug)]
pub struct InvisibleCharacter {
    pub span: Span,
    pub character: char,
    /// The name of the variable, without invisible characters.
    pub variable: String,
    /// Whether the character is in the name or in the value.
    pub part: PropertyPart,
}

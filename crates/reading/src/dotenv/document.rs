//! The result of parsing an env file: its entries, comments and syntax problems.

use crate::source::Span;
use crate::text::Text;

/// A parsed env file.
#[derive(Debug, Clone, Default)]
pub struct Dotenv {
    /// The entries, in file order. If several set the same name, the last one takes effect.
    pub entries: Vec<DotenvEntry>,
    /// The location of each comment, from the `#` to the end of its line.
    pub comments: Vec<Span>,
    /// The syntax problems, in file order.
    pub problems: Vec<DotenvProblem>,
}

impl Dotenv {
    /// Returns `true` if Compose rejects the file because of its syntax.
    ///
    /// Compose may also reject it for the problems that [`resolve`](super::resolve) finds.
    pub fn is_refused(&self) -> bool {
        self.problems.iter().any(|problem| !matches!(problem.kind, DotenvProblemKind::NoLineEnd { .. }))
    }
}

/// A statement that sets a variable, such as `A=1`, or only names one.
#[derive(Debug, Clone)]
pub struct DotenvEntry {
    /// The name of the variable. It is empty for `=value`, and in the case of [`DotenvProblemKind::NoLineEnd`].
    pub key: Text,
    /// The value, or `None` for a name on its own, which takes its value from the environment.
    pub value: Option<RawValue>,
    /// The location of the statement, from `export` or the name to the end of the value.
    pub line: Span,
}

/// A value before its variables are replaced.
#[derive(Debug, Clone)]
pub struct RawValue {
    /// The text with its escapes resolved, in which `\$` has become `$$`. Its location includes the quotes.
    pub text: Text,
    /// How the value is quoted.
    pub quote: DotenvQuote,
}

/// How a value is quoted.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum DotenvQuote {
    /// Without quotes, variables are replaced and backslashes are literal.
    Plain,
    /// In `'…'`, variables are not replaced, and the only escape is `\'`.
    Single,
    /// In `"…"`, variables are replaced and backslashes start escapes.
    Double,
    /// In a file with `format: raw`, quotes, variables and backslashes are all literal.
    Raw,
}

/// A syntax problem in an env file.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct DotenvProblem {
    /// The location of the problem.
    pub span: Span,
    /// What is wrong at that location.
    pub kind: DotenvProblemKind,
}

/// The kinds of [`DotenvProblem`]. Compose rejects the file for all of them except [`NoLineEnd`](Self::NoLineEnd).
#[derive(Debug, Clone, PartialEq, Eq)]
pub enum DotenvProblemKind {
    /// A name contains a character that is not allowed, as in `A@=1`.
    BadCharacter(char),
    /// A name contains a space, as in `A B=1`.
    BlankInKey {
        /// The name, including the space.
        key: String,
    },
    /// The quote of a value is not closed.
    Unterminated {
        /// The name of the variable.
        key: String,
    },
    /// The file ends after `export `, or a line in the raw format starts with `=`.
    NoName,
    /// A line in the raw format is not valid UTF-8.
    NotUtf8,
    /// The file is in UTF-16. kraftlint still reads it if it has a byte order mark.
    Utf16,
    /// The file ends with a name on its own, without a line break. Compose uses that text as the value of a variable with an empty name.
    NoLineEnd {
        /// The text that was intended as a name.
        name: String,
    },
}

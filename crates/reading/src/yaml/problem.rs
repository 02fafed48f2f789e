//! The problems that can be found while reading a YAML file.

use super::node::NodeId;
use crate::source::Span;

/// A problem in a YAML file.
#[derive(Debug, Clone, PartialEq, Eq)]
pub enum YamlProblem {
    /// A syntax error. The parser skips the rest of the document, and continues with the next one.
    Syntax {
        /// The invalid text. It has at least one character, except in an empty file.
        span: Span,
        /// What is wrong.
        message: String,
        /// The construct that contains the error: the open bracket or quote, or the key of the enclosing value.
        inside: Option<Span>,
        /// Whether libyaml is known to reject this too. It accepts more escapes than our parser, and some of the
        /// errors for which kraftlint has no message of its own.
        stops_libyaml: bool,
    },
    /// A key that occurs more than once in a mapping. Compose rejects the file; lookups return the last entry.
    DuplicateKey {
        /// The first key with this name.
        first: NodeId,
        /// A later key with the same name.
        second: NodeId,
    },
    /// An alias whose anchor is not defined earlier in the file.
    UnknownAlias {
        /// The alias.
        alias: NodeId,
    },
    /// An alias inside its own target, as in `a: &a [*a]`.
    CyclicAlias {
        /// The alias.
        alias: NodeId,
        /// The anchored collection that contains the alias.
        target: NodeId,
    },
    /// A node that Compose's YAML library parses but cannot decode, such as `!!int abc` or a key that is a list.
    /// Compose never decodes the nodes below a `!reset`.
    Undecodable {
        /// The invalid text.
        span: Span,
        /// What is wrong.
        message: String,
    },
    /// Text that our parser accepts but Compose's YAML library rejects, such as `%YAML 1.2`.
    Refused {
        /// The rejected text.
        span: Span,
        /// What is wrong.
        message: String,
        /// Whether the text is a misplaced tab, which other YAML parsers reject too.
        is_tab: bool,
    },
}

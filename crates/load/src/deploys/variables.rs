//! The variable that an unknown part of a command is written as.

use crate::shared::prelude::*;
use crate::shared::references::is_in_name;

/// `$NAME`, `${NAME}`, `${NAME:?}` or `${NAME:-default}`.
pub(super) struct Reference {
    pub(super) name: String,
    pub(super) default: Option<String>,
}

impl Reference {
    /// `None` if the `hole` stands for something else, such as the output of a command.
    pub(super) fn of(sources: &Sources, hole: Slice<'_>) -> Option<Reference> {
        let written = sources.text(hole.span());
        let inside = written.strip_prefix('$')?.trim_matches(['{', '}']);
        let (name, rest) = inside.split_at(inside.find(|c| !is_in_name(c)).unwrap_or(inside.len()));
        let default = rest.strip_prefix(":-").filter(|default| !default.contains('$'));
        let is_understood = rest.is_empty() || rest.starts_with(":?") || default.is_some();
        (is_understood && !name.is_empty())
            .then(|| Reference { name: name.to_owned(), default: default.map(str::to_owned) })
    }
}

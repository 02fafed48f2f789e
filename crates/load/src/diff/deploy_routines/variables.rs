//! Spells the variables in commands and mounts alike, so that a path in a script can be compared with a node's data location.

use crate::shared::prelude::*;
use crate::shared::search::variable_references::is_variable_name_char;
use kraftlint_model::storage::partly_known::{HoleSources, PartlyKnown};
use kraftlint_reading::source::is_makefile;
use kraftlint_reading::text::HOLE;

/// Splits a word into its known text and the references, such as `${DATA}`, that its holes stand for.
pub(super) fn partly_known(sources: &Sources, word: Slice<'_>) -> PartlyKnown {
    let mut hole_sources = HoleSources::default();
    for (offset, hole) in word.as_str().match_indices(HOLE) {
        let span = word.range(offset..offset + hole.len()).span();
        hole_sources.insert(span, hole_in_shell_syntax(sources, span));
    }
    PartlyKnown::new(word, &hole_sources)
}

/// Returns the source text of a hole in shell syntax: `$HOME` for `~`, and `${NAME}` for make's `$(NAME)`.
fn hole_in_shell_syntax(sources: &Sources, hole: Span) -> String {
    let source_text = sources.text(hole);
    match source_text.as_ref() {
        "~" => "$HOME".to_owned(),
        "$(CURDIR)" | "${CURDIR}" | "$(shell pwd)" | "`pwd`" => "$PWD".to_owned(),
        text => match text.strip_prefix("$(").and_then(|rest| rest.strip_suffix(')')) {
            // `$(pwd)` is kept as a command substitution, even in a makefile.
            Some(name) if is_makefile(sources.name(hole.file)) && name != "pwd" => format!("${{{name}}}"),
            _ => text.to_owned(),
        },
    }
}

/// A reference of the form `${NAME}` or `${NAME:-default}`.
pub(super) struct VariableWithDefault<'t> {
    pub(super) name: &'t str,
    pub(super) default: Option<&'t str>,
}

impl<'t> VariableWithDefault<'t> {
    /// Parses a reference. Returns `None` for any other form, such as `${A:-$B}` or `$(pwd)`.
    pub(super) fn parse(reference: &'t str) -> Option<Self> {
        let content = reference.strip_prefix("${")?.strip_suffix('}')?;
        let (name, default) = match content.split_once(":-") {
            Some((name, default)) => (name, Some(default)),
            None => (content, None),
        };
        if content.contains('$') || !name.chars().all(is_variable_name_char) {
            return None;
        }
        Some(VariableWithDefault { name, default })
    }
}

/// Undoes the interpolation at the start of a path: `${DATA:-/srv}/kafka` was read as `/srv/kafka`, and becomes `${DATA}/kafka`.
///
/// Returns `None` if the path begins with neither the value nor the default of a variable.
pub(super) fn restore_leading_variable(sources: &Sources, path: Slice<'_>) -> Option<String> {
    let first_span = *path.spans().first()?;
    let (_, first_character) = characters(path).next()?;

    let (name, value_length) = match first_character.variable_references().next() {
        Some(variable) => {
            let length = prefix_length(path, |character| {
                character.variable_references().any(|used| used.span == variable.span)
            });
            (variable.name.to_string(), length)
        }
        None => {
            let name = variable_with_default_at(sources, first_span)?;
            (name, prefix_length(path, |character| first_span.contains(character.span())))
        }
    };
    Some(format!("${{{name}}}{}", path.as_str().get(value_length..)?))
}

/// Returns `NAME` if `default` directly follows `${NAME:-` in its line.
fn variable_with_default_at(sources: &Sources, default: Span) -> Option<String> {
    let file = sources.file(default.file);
    let line_start = *file.lines().get(file.line_of(default.start))?;
    let before = sources.text(Span { start: line_start, end: default.start, ..default });
    let (_, name) = before.strip_suffix(":-")?.rsplit_once("${")?;
    Some(name.to_owned())
}

/// Returns the length in bytes of the longest prefix of `text` whose characters all satisfy `predicate`.
fn prefix_length<'t>(text: Slice<'t>, predicate: impl Fn(Slice<'t>) -> bool) -> usize {
    characters(text)
        .find(|(_, character)| !predicate(*character))
        .map_or(text.as_str().len(), |(offset, _)| offset)
}

/// Returns each character of `text` as a slice, with its byte offset.
fn characters(text: Slice<'_>) -> impl Iterator<Item = (usize, Slice<'_>)> {
    text.as_str().char_indices().map(move |(offset, c)| (offset, text.range(offset..offset + c.len_utf8())))
}

//! What stands in the files where a value is unknown. While that stays the same, so does the value.

use kraftlint_reading::source::{Sources, Span};
use kraftlint_reading::text::{HOLE, Text};

/// The variables and expressions behind the holes of `text`.
pub(super) fn sources_of(sources: &Sources, text: &Text) -> Vec<String> {
    let holes = text.as_str().match_indices(HOLE).map(|(at, hole)| text.slice().range(at..at + hole.len()));
    holes.flat_map(|hole| references_at(sources, hole.span())).collect()
}

/// `HOST` and `port` for `${HOST}:{{ port }}`.
pub(super) fn references_at(sources: &Sources, span: Span) -> Vec<String> {
    let written = sources.text(span);
    let variables = written.split('$').skip(1).map(after_dollar);
    let expressions = written.split("{{").skip(1).filter_map(|rest| rest.split("}}").next());
    variables.chain(expressions).map(|reference| reference.trim().to_owned()).collect()
}

/// The name of a variable, or a whole command.
fn after_dollar(rest: &str) -> &str {
    let first = match rest.strip_prefix('(') {
        Some(command) => command.split(')').next(),
        None => rest.trim_start_matches('{').split(|c: char| !c.is_alphanumeric() && c != '_').next(),
    };
    first.unwrap_or_default()
}

//! The variables that the unknown parts of a command refer to, in the form that data locations have them.

use crate::shared::prelude::*;
use crate::shared::search::variable_references::is_in_name;
use kraftlint_model::storage::partly_known::{HoleSources, PartlyKnown};
use kraftlint_reading::source::is_makefile;
use kraftlint_reading::text::HOLE;

/// Splits a word into its known text and its references.
pub(super) fn partly_known(sources: &Sources, word: Slice<'_>) -> PartlyKnown {
    let mut hole_sources = HoleSources::default();
    for (at, hole) in word.as_str().match_indices(HOLE) {
        let span = word.range(at..at + hole.len()).span();
        hole_sources.insert(span, as_in_shell(sources, span));
    }
    PartlyKnown::new(word, &hole_sources)
}

/// The text of a hole, with `$HOME` for `~`, and with the syntax of the shell for a variable of make.
fn as_in_shell(sources: &Sources, hole: Span) -> String {
    let written = sources.text(hole);
    match written.as_ref() {
        "~" => "$HOME".to_owned(),
        "$(CURDIR)" | "${CURDIR}" | "$(shell pwd)" | "`pwd`" => "$PWD".to_owned(),
        other => match other.strip_prefix("$(").and_then(|rest| rest.strip_suffix(')')) {
            Some(name) if is_makefile(sources.name(hole.file)) && name != "pwd" => format!("${{{name}}}"),
            _ => other.to_owned(),
        },
    }
}

/// The name in `${NAME}`, or the name and the default in `${NAME:-default}`. `None` for any other reference.
pub(super) fn name_and_default(reference: &str) -> Option<(&str, Option<&str>)> {
    let inside = reference.strip_prefix("${")?.strip_suffix('}').filter(|inside| !inside.contains('$'))?;
    let (name, default) = inside.split_once(":-").map_or((inside, None), |pair| (pair.0, Some(pair.1)));
    name.chars().all(is_in_name).then_some((name, default))
}

/// The path with `${NAME}` in place of the value or the default with which it begins. `None` if it begins with neither.
pub(super) fn with_first_variable(sources: &Sources, path: Slice<'_>) -> Option<String> {
    let start = *path.spans().first()?;
    let file = sources.file(start.file);
    let line_start = *file.lines().get(file.line_of(start.start))?;
    let before = sources.text(Span { start: line_start, end: start.start, ..start });

    let signs = path.as_str().char_indices().map(|(at, sign)| (at, path.range(at..at + sign.len_utf8())));
    let usage = signs.clone().next()?.1.uses().next();
    let name = match usage {
        Some(usage) => &*usage.name,
        None => before.strip_suffix(":-")?.rsplit_once("${")?.1,
    };
    let is_in_value = |sign: Slice<'_>| match usage {
        Some(usage) => sign.uses().any(|own| own.span == usage.span),
        None => start.contains(sign.span()),
    };
    let end = signs.clone().find(|(_, sign)| !is_in_value(*sign)).map_or(path.as_str().len(), |(at, _)| at);
    Some(format!("${{{name}}}{}", path.as_str().get(end..)?))
}

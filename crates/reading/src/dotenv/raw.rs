//! Parses env files in `format: raw`, like `pkg/kvfile` in docker/cli. Everything after the first `=` of a line is the literal value.

use super::document::{Dotenv, DotenvEntry, DotenvProblem, DotenvProblemKind, DotenvQuote, RawValue};
use crate::source::stand_in;
use crate::text::{Slice, Text};

/// Adds the entries, comments and problems in `source` to `dotenv`.
pub(super) fn parse_lines(source: &Text, dotenv: &mut Dotenv) {
    for line in source.slice().split(b'\n') {
        let line = trim_line(line);
        // The decoder has replaced invalid bytes with stand-in characters.
        if line.as_str().contains(stand_in::is_stand_in) {
            dotenv.problems.push(DotenvProblem { span: line.span(), kind: DotenvProblemKind::NotUtf8 });
        }

        if line.is_empty() {
            continue;
        }
        if line.as_str().starts_with('#') {
            dotenv.comments.push(line.span());
            continue;
        }
        match parse_entry(line) {
            Ok(entry) => dotenv.entries.push(entry),
            Err(problem) => dotenv.problems.push(problem),
        }
    }
}

/// Removes leading whitespace and a final carriage return. Trailing spaces belong to the value.
fn trim_line(line: Slice<'_>) -> Slice<'_> {
    let text = line.as_str();
    let end = text.strip_suffix('\r').unwrap_or(text).len();
    let indent = text.len() - text.trim_start().len();
    line.range(indent.min(end)..end)
}

/// Parses `NAME=value`, or a name on its own.
fn parse_entry(line: Slice<'_>) -> Result<DotenvEntry, DotenvProblem> {
    let (key, value) = match line.split_once(b'=') {
        Some((key, value)) => (key, Some(value)),
        None => (line, None),
    };
    if key.is_empty() {
        return Err(DotenvProblem { span: line.span(), kind: DotenvProblemKind::NoName });
    }
    if key.as_str().contains([' ', '\t']) {
        let kind = DotenvProblemKind::BlankInKey { key: key.as_str().to_owned() };
        return Err(DotenvProblem { span: key.span(), kind });
    }

    let value = value.map(|value| RawValue { text: value.to_text(), quote: DotenvQuote::Raw });
    Ok(DotenvEntry { key: key.to_text(), value, line: line.span() })
}

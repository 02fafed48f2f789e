//! Finds the references to variables and functions in a text of make: `$(NAME)`, `${NAME}`, `$@` and `$(shell cat $(FILE))`.

use std::ops::Range;

/// Returns the ranges of the outermost references in `text`, including each `$$`.
pub(super) fn find(text: &str) -> impl Iterator<Item = Range<usize>> {
    let mut end = 0;
    std::iter::from_fn(move || {
        let start = end + text.get(end..)?.find('$')?;
        end = start + 1 + length(text.get(start + 1..)?);
        Some(start..end)
    })
}

/// Returns the length of a reference without its `$`. make only counts the kind of bracket with which the reference begins.
fn length(reference: &str) -> usize {
    let (open, close) = match reference.chars().next() {
        Some('(') => (b'(', b')'),
        Some('{') => (b'{', b'}'),
        other => return other.map_or(0, char::len_utf8),
    };
    let mut depth = 0_isize;
    let last = reference.bytes().position(|byte| {
        depth += isize::from(byte == open) - isize::from(byte == close);
        depth == 0
    });
    last.map_or(reference.len(), |last| last + 1)
}

/// Returns `NAME` for `$(NAME)` and `${NAME}`, and `N` for `$N`.
pub(super) fn inside(reference: &str) -> &str {
    let rest = reference.strip_prefix('$').unwrap_or(reference);
    let between = |open: char, close: char| rest.strip_prefix(open)?.strip_suffix(close);
    between('(', ')').or_else(|| between('{', '}')).unwrap_or(rest)
}

/// Returns the position of the first of the `characters` that is not in a reference.
pub(super) fn position_outside(text: &str, characters: &[char]) -> Option<usize> {
    let mut start = 0;
    for reference in find(text).chain(std::iter::once(text.len()..text.len())) {
        if let Some(at) = text.get(start..reference.start)?.find(characters) {
            return Some(start + at);
        }
        start = reference.end;
    }
    None
}

//! Patterns in which one character stands for any text.

/// Whether all of `text` matches `pattern`. Each `wildcard` in it stands for any text, even an empty one.
pub fn matches(pattern: &str, wildcard: char, text: &str) -> bool {
    let mut parts = pattern.split(wildcard);
    let Some(rest) = parts.next().and_then(|start| text.strip_prefix(start)) else { return false };
    let Some(end) = parts.next_back() else { return rest.is_empty() };
    parts.try_fold(rest, |rest, part| Some(rest.split_once(part)?.1)).is_some_and(|rest| rest.ends_with(end))
}

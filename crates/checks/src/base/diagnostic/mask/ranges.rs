//! Operations on the byte ranges of a text that must be hidden.

use std::borrow::Cow;
use std::ops::Range;

use kraftlint_reading::sort::StableSort as _;

/// Sorts `ranges`, joins the ranges that overlap or touch, and drops empty ranges.
pub fn merge_ranges(mut ranges: Vec<Range<usize>>) -> Vec<Range<usize>> {
    ranges.retain(|range| range.start < range.end);
    ranges.order_by_key(|range| (range.start, range.end));
    let mut merged: Vec<Range<usize>> = Vec::with_capacity(ranges.len());
    for range in ranges {
        match merged.last_mut() {
            Some(last) if range.start <= last.end => last.end = last.end.max(range.end),
            _ => merged.push(range),
        }
    }
    merged
}

/// Returns the `secrets` that overlap `range`. `secrets` must be sorted and must not overlap each other.
pub fn overlapping(secrets: &[Range<usize>], range: Range<usize>) -> &[Range<usize>] {
    let first = secrets.partition_point(|secret| secret.end <= range.start);
    let end = secrets.partition_point(|secret| secret.start < range.end);
    secrets.get(first..end).unwrap_or_default()
}

/// Returns `range` moved right by `offset`, for example from a position in a line to a position in the file.
pub(super) fn shifted(range: Range<usize>, offset: usize) -> Range<usize> {
    offset + range.start..offset + range.end
}

/// Returns the byte range of `part`, which must be a slice of `text`.
pub(super) fn range_of(part: &str, text: &str) -> Range<usize> {
    let start = part.as_ptr().addr() - text.as_ptr().addr();
    start..start + part.len()
}

/// Returns `text` with `*` for every character in `ranges`, except line breaks. `ranges` must be sorted and must not
/// overlap each other.
pub(super) fn replace_with_stars<'a>(text: &'a str, ranges: &[Range<usize>]) -> Cow<'a, str> {
    if ranges.is_empty() {
        return text.into();
    }
    let mut masked = String::with_capacity(text.len());
    let mut copied_end = 0;
    for range in ranges {
        masked.push_str(text.get(copied_end..range.start).unwrap_or(""));
        let hidden = text.get(range.clone()).unwrap_or("");
        masked.extend(hidden.chars().map(|c| if matches!(c, '\n' | '\r') { c } else { '*' }));
        copied_end = range.end;
    }
    masked.push_str(text.get(copied_end..).unwrap_or(""));
    masked.into()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn merges_ranges_that_overlap_or_touch() {
        assert_eq!(merge_ranges(vec![8..9, 2..4, 6..6, 0..2, 3..5]), [0..5, 8..9]);
    }

    #[test]
    fn keeps_line_breaks_between_stars() {
        assert_eq!(replace_with_stars("a=b\nc d=e", &[2..5, 8..9]), "a=*\n* d=*");
    }
}

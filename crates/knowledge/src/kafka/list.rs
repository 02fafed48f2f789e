//! Kafka's lists: `a, b,c`.
//!
//! `ConfigDef.parseType` trims the value and splits it at `\s*,\s*`, keeping empty elements. Which keys then
//! drop or reject empty elements depends on the key and the release, so there is a function for each.

use kraftlint_reading::text::Slice;

/// Returns the trimmed elements of a list value, including empty ones. An empty value has no elements.
pub fn elements(value: Slice<'_>) -> impl Iterator<Item = Slice<'_>> {
    let value = value.trim();
    // Splitting an empty text would give one empty element.
    let limit = if value.is_empty() { 0 } else { usize::MAX };
    value.split(b',').map(Slice::trim).take(limit)
}

/// Returns the text that a finding about `entry` of the `list` points at.
///
/// For an empty entry, this is the comma before it, or the comma after it if the entry is the first.
pub fn place_of<'t>(entry: Slice<'t>, list: Slice<'t>) -> Slice<'t> {
    if !entry.is_empty() {
        return entry;
    }
    let comma_before = list.as_str().get(..entry.bounds().start).and_then(|text| text.rfind(','));
    match comma_before.or_else(|| list.as_str().find(',')) {
        Some(comma) => list.range(comma..comma + 1),
        None => list.trim(),
    }
}

/// Returns the non-empty elements, as Kafka up to 4.1 reads `listeners` and similar keys
/// (`CoreUtils.parseCsvList`).
pub fn non_empty_elements(value: Slice<'_>) -> impl Iterator<Item = Slice<'_>> {
    elements(value).filter(|e| !e.is_empty())
}

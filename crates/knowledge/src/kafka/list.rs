//! Kafka's lists: `a, b,c`.
//!
//! `ConfigDef.parseType` trims the value and splits it at `\s*,\s*`, keeping empty elements. Which keys then
//! drop or reject empty elements depends on the key and the release, so there is a function for each.

use reading::text::Slice;

/// The elements of a list value, trimmed, including empty ones. An empty value has no elements.
pub fn elements(value: Slice<'_>) -> impl Iterator<Item = Slice<'_>> {
    let value = value.trim();
    let most = if value.is_empty() { 0 } else { usize::MAX };
    value.split(b',').map(Slice::trim).take(most)
}

/// The elements that are not empty, as Kafka up to 4.1 reads `listeners` and similar keys
/// (`CoreUtils.parseCsvList`).
pub fn filled(value: Slice<'_>) -> impl Iterator<Item = Slice<'_>> {
    elements(value).filter(|e| !e.is_empty())
}

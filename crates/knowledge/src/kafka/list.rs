//! Kafka's lists: `a, b,c`.
//!
//! `ConfigDef.parseType` trims the value and splits it at `\s*,\s*`, keeping empty elements. Which keys then
//! drop or reject empty elements depends on the key and the release, so there is a function for each.

use kraftlint_reading::text::Slice;

/// The elements of a list value, trimmed, including empty ones. An empty value has no elements.
pub fn elements(value: Slice<'_>) -> impl Iterator<Item = Slice<'_>> {
    let value = value.trim();
    let most = if value.is_empty() { 0 } else { usize::MAX };
    value.split(b',').map(Slice::trim).take(most)
}

/// Where to point for an `entry` of `all`. For an empty one, the comma before it, or at the start of the list the one after it.
pub fn place_of<'t>(entry: Slice<'t>, all: Slice<'t>) -> Slice<'t> {
    let before = all.as_str().get(..entry.bounds().start).and_then(|text| text.rfind(','));
    let comma = before.or_else(|| all.as_str().find(','));
    if entry.is_empty() { comma.map_or(all.trim(), |at| all.range(at..at + 1)) } else { entry }
}

/// The elements that are not empty, as Kafka up to 4.1 reads `listeners` and similar keys
/// (`CoreUtils.parseCsvList`).
pub fn filled(value: Slice<'_>) -> impl Iterator<Item = Slice<'_>> {
    elements(value).filter(|e| !e.is_empty())
}

//! Compares texts that may have unknown parts.

use super::HOLE;
use super::slice::Slice;

/// The result of comparing two values that may be partly unknown.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Equality {
    /// The values are completely known, and equal.
    Yes,
    /// The values differ, whatever the unknown parts are.
    No,
    /// The values may be equal, depending on the unknown parts.
    Unknown,
}

impl Slice<'_> {
    /// Compares two slices, optionally ignoring ASCII case.
    ///
    /// A slice with holes is compared by the text before its first hole and after its last. So `1@${HOST}:9093` may equal
    /// `1@kafka:9093`, but differs from `2@kafka:9093`.
    pub fn compare(self, other: Slice<'_>, ignore_case: bool) -> Equality {
        let are_equal = |a: &str, b: &str| if ignore_case { a.eq_ignore_ascii_case(b) } else { a == b };
        if !self.has_hole() && !other.has_hole() {
            return if are_equal(self.as_str(), other.as_str()) { Equality::Yes } else { Equality::No };
        }

        let (left, right) = (KnownEnds::new(self.as_str()), KnownEnds::new(other.as_str()));
        let prefixes_differ =
            overlapping_starts(left.prefix, right.prefix).is_some_and(|(a, b)| !are_equal(a, b));
        let suffixes_differ =
            overlapping_ends(left.suffix, right.suffix).is_some_and(|(a, b)| !are_equal(a, b));
        if prefixes_differ
            || suffixes_differ
            || left.is_too_short_for(&right)
            || right.is_too_short_for(&left)
        {
            Equality::No
        } else {
            Equality::Unknown
        }
    }
}

/// The text before the first hole of a string and after its last. Without holes, each is the whole string.
struct KnownEnds<'t> {
    prefix: &'t str,
    suffix: &'t str,
    has_hole: bool,
}

impl<'t> KnownEnds<'t> {
    fn new(string: &'t str) -> KnownEnds<'t> {
        let Some((prefix, rest)) = string.split_once(HOLE) else {
            return KnownEnds { prefix: string, suffix: string, has_hole: false };
        };
        let suffix = rest.rsplit_once(HOLE).map_or(rest, |(_, suffix)| suffix);
        KnownEnds { prefix, suffix, has_hole: true }
    }

    /// Returns `true` if this string is completely known, and shorter than the two ends of `pattern`, which has holes.
    fn is_too_short_for(&self, pattern: &KnownEnds<'_>) -> bool {
        !self.has_hole && self.prefix.len() < pattern.prefix.len() + pattern.suffix.len()
    }
}

/// Returns the starts of `a` and `b`, each as long as the shorter string, or `None` if that would split a character.
fn overlapping_starts<'t>(a: &'t str, b: &'t str) -> Option<(&'t str, &'t str)> {
    let length = a.len().min(b.len());
    Some((a.get(..length)?, b.get(..length)?))
}

/// Returns the ends of `a` and `b`, each as long as the shorter string, or `None` if that would split a character.
fn overlapping_ends<'t>(a: &'t str, b: &'t str) -> Option<(&'t str, &'t str)> {
    let length = a.len().min(b.len());
    Some((a.get(a.len() - length..)?, b.get(b.len() - length..)?))
}

//! Kafka releases and sets of them.
//!
//! A [`KafkaRelease`] is one published Kafka version; a [`VersionSet`] is the set of releases that a node may run. A
//! properties file does not contain the version, and a tag such as `7.6` lacks the patch number, so nearly
//! every node has several candidates. Each image family parses its own tags.

use crate::kafka::catalog::{NUMBERS, RELEASES};
use crate::version_number;

/// The major, minor and patch number of a version, which need not have been released.
pub type VersionNumbers = (u32, u32, u32);

/// A released Kafka version, by its index in [`RELEASES`] (oldest first).
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct KafkaRelease(u8);

impl KafkaRelease {
    /// The first release in the catalog.
    pub(super) const OLDEST: KafkaRelease = KafkaRelease(0);

    /// Returns the release called exactly `name` (`3.9.1`), if Kafka published it.
    pub fn named(name: &str) -> Option<KafkaRelease> {
        RELEASES.iter().position(|r| *r == name).and_then(|i| u8::try_from(i).ok()).map(KafkaRelease)
    }

    /// Returns the release's index in [`RELEASES`].
    pub fn index(self) -> usize {
        usize::from(self.0)
    }

    /// Returns the version as Kafka writes it, such as `3.9.1`.
    pub fn name(self) -> &'static str {
        RELEASES.get(self.index()).copied().unwrap_or("")
    }

    /// Returns the major, minor and patch number.
    pub fn parts(self) -> VersionNumbers {
        NUMBERS.get(self.index()).copied().unwrap_or_default()
    }
}

/// The releases that a node may run. Bit i is for `RELEASES[i]`.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Hash, Default)]
pub struct VersionSet(u64);

impl VersionSet {
    /// No release: the node runs something that is not a supported Kafka.
    pub const NONE: VersionSet = VersionSet(0);

    /// Returns every supported release, which stands for an unknown version.
    pub fn all() -> VersionSet {
        VersionSet(low_bits(RELEASES.len()))
    }

    /// Creates a set from a bit mask, where bit i is for `RELEASES[i]`.
    pub fn from_bits(bits: u64) -> VersionSet {
        VersionSet(bits & Self::all().0)
    }

    /// Returns the bit mask, where bit i is for `RELEASES[i]`.
    pub fn bits(self) -> u64 {
        self.0
    }

    /// Returns all patch releases of `major.minor`.
    pub fn minor(major: u32, minor: u32) -> VersionSet {
        Self::matching(|(its_major, its_minor, _)| (its_major, its_minor) == (major, minor))
    }

    /// Returns the releases that a user's version stands for: `3.9.1` is one release, `3.9` all of its patches, `4` all
    /// of its minor versions. An unknown patch is treated as the latest known patch of its series. The set is empty if no
    /// supported release matches.
    pub fn parse(text: &str) -> VersionSet {
        let text = text.trim();
        // Rust would parse `+3` as a number.
        if text.contains('+') {
            return VersionSet::NONE;
        }

        let mut numbers = version_number::parts(text);
        let Some(major) = numbers.next().flatten() else { return VersionSet::NONE };
        let series = match numbers.next() {
            Some(Some(minor)) => Self::minor(major, minor),
            Some(None) => return VersionSet::NONE,
            None => return Self::matching(|(its_major, ..)| its_major == major),
        };
        let Some(patch) = numbers.next() else { return series };
        let (Some(patch), None) = (patch, numbers.next()) else { return VersionSet::NONE };
        let exact = series.iter().find(|release| release.parts().2 == patch);
        exact.or(series.newest()).map_or(VersionSet::NONE, VersionSet::from)
    }

    /// Parses a version, or a range such as `3.0..3.2`, which includes both ends with all of their patches.
    pub fn parse_range(text: &str) -> VersionSet {
        let Some((from, to)) = text.split_once("..") else { return Self::parse(text) };
        let (from, to) = (Self::parse(from), Self::parse(to));
        if from.is_empty() || to.is_empty() {
            return VersionSet::NONE;
        }
        let (first, last) = (from.0.trailing_zeros(), 64 - to.0.leading_zeros());
        VersionSet(low_bits(last as usize) & !low_bits(first as usize))
    }

    /// Returns `from` and every later release.
    #[inline]
    pub fn since(from: VersionNumbers) -> VersionSet {
        VersionSet(Self::all().0 & !Self::before(from).0)
    }

    /// Returns every release before `end`.
    #[inline]
    pub fn before(end: VersionNumbers) -> VersionSet {
        // Comparing integers instead of tuples lets the compiler compute the result if `end` is a constant.
        let rank = |(major, minor, patch): VersionNumbers| {
            u128::from(major) << 64 | u128::from(minor) << 32 | u128::from(patch)
        };
        VersionSet(low_bits(NUMBERS.partition_point(|known| rank(*known) < rank(end))))
    }

    /// Returns the releases from `from` up to, but not including, `end`.
    #[inline]
    pub fn between(from: VersionNumbers, end: VersionNumbers) -> VersionSet {
        Self::before(end).without(Self::before(from))
    }

    fn matching(wanted: impl Fn(VersionNumbers) -> bool) -> VersionSet {
        Self::all().iter().filter(|release| wanted(release.parts())).collect()
    }

    /// Returns the intersection of the two sets.
    pub fn and(self, other: VersionSet) -> VersionSet {
        VersionSet(self.0 & other.0)
    }

    /// Returns the union of the two sets.
    pub fn or(self, other: VersionSet) -> VersionSet {
        VersionSet(self.0 | other.0)
    }

    /// Returns the releases of this set that are not in `other`.
    pub fn without(self, other: VersionSet) -> VersionSet {
        VersionSet(self.0 & !other.0)
    }

    /// Returns `true` if every release of this set is in `other`. The empty set is in every set.
    pub fn is_subset_of(self, other: VersionSet) -> bool {
        self.0 & !other.0 == 0
    }

    /// Returns `true` if the two sets have a release in common.
    pub fn intersects(self, other: VersionSet) -> bool {
        self.0 & other.0 != 0
    }

    pub fn is_empty(self) -> bool {
        self.0 == 0
    }

    /// Returns `true` if the set has exactly one release.
    pub fn is_single(self) -> bool {
        self.0.count_ones() == 1
    }

    /// Returns the releases, oldest first.
    pub fn iter(self) -> impl Iterator<Item = KafkaRelease> {
        let mut rest = self.0;
        std::iter::from_fn(move || {
            let lowest = rest.trailing_zeros() as u8;
            // Clears the lowest bit, or ends the iteration if none is left.
            rest &= rest.checked_sub(1)?;
            Some(KafkaRelease(lowest))
        })
    }

    pub fn newest(self) -> Option<KafkaRelease> {
        self.iter().last()
    }

    pub fn oldest(self) -> Option<KafkaRelease> {
        self.iter().next()
    }

    /// Formats the set for messages, such as `3.9.1`, `3.0–3.7, 3.9.1–3.9.2` or `4.2 and later`.
    pub fn describe(self) -> String {
        let mut text = String::new();
        for range in self.consecutive_ranges() {
            if !text.is_empty() {
                text.push_str(", ");
            }
            range.append_to(&mut text);
        }
        text
    }

    fn consecutive_ranges(self) -> Vec<ConsecutiveReleases> {
        let mut ranges: Vec<ConsecutiveReleases> = Vec::new();
        for release in self.iter() {
            match ranges.last_mut() {
                Some(range) if range.last.index() + 1 == release.index() => range.last = release,
                _ => ranges.push(ConsecutiveReleases { first: release, last: release }),
            }
        }
        ranges
    }
}

impl From<KafkaRelease> for VersionSet {
    fn from(release: KafkaRelease) -> VersionSet {
        VersionSet(1 << release.0)
    }
}

impl FromIterator<KafkaRelease> for VersionSet {
    fn from_iter<I: IntoIterator<Item = KafkaRelease>>(releases: I) -> VersionSet {
        releases.into_iter().fold(VersionSet::NONE, |all, release| all.or(release.into()))
    }
}

/// All releases from `first` to `last`, inclusive.
struct ConsecutiveReleases {
    first: KafkaRelease,
    last: KafkaRelease,
}

impl ConsecutiveReleases {
    /// Appends a description, such as `3.0–3.7`, to `text`.
    fn append_to(&self, text: &mut String) {
        if self.first == self.last {
            text.push_str(self.first.name());
            return;
        }
        let start = self.short_start();
        text.push_str(start);
        if self.last.index() + 1 == RELEASES.len() {
            text.push_str(" and later");
            return;
        }
        let end = self.short_end();
        if start == end {
            return;
        }
        text.push('–');
        // Write `3.5.1–3.5.2` instead of `3.5.1–3.5`.
        text.push_str(if start.starts_with(&format!("{end}.")) { self.last.name() } else { &end });
    }

    /// Returns `3.9` if the first release is 3.9.0, and the full name for a later patch.
    fn short_start(&self) -> &'static str {
        let name = self.first.name();
        name.strip_suffix(".0").unwrap_or(name)
    }

    /// Returns `3.7` if the last release is the last patch of 3.7, and otherwise the full name.
    fn short_end(&self) -> String {
        let (major, minor, _) = self.last.parts();
        match NUMBERS.get(self.last.index() + 1) {
            Some(&(next_major, next_minor, _)) if (next_major, next_minor) != (major, minor) => {
                format!("{major}.{minor}")
            }
            _ => self.last.name().to_owned(),
        }
    }
}

/// Returns a mask with the lowest `n` bits set.
fn low_bits(n: usize) -> u64 {
    if n >= 64 { u64::MAX } else { (1u64 << n) - 1 }
}

/// Returns the releases that a node in KRaft mode is assumed to run, unless a tag or a path names an earlier release.
///
/// KRaft was a preview before 3.3, and preview clusters could not be upgraded (KIP-833). The images of Confluent and Bitnami
/// added KRaft even later.
pub fn with_kraft() -> VersionSet {
    VersionSet::since((3, 3, 0))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn reads_versions_and_ranges() {
        assert_eq!(VersionSet::parse("3.9").describe(), "3.9");
        assert_eq!(VersionSet::parse("3.9.1").describe(), "3.9.1");
        assert!(VersionSet::parse("2.8").is_empty());
        assert!(VersionSet::parse("latest").is_empty());
        assert_eq!(VersionSet::parse_range("3.0..3.2").describe(), "3.0–3.2");
        let to_newest = format!("4.2..{}", RELEASES.last().unwrap());
        assert_eq!(VersionSet::parse_range(&to_newest).describe(), "4.2 and later");
        assert_eq!(VersionSet::since((4, 0, 0)).describe(), "4.0 and later");
        assert_eq!(VersionSet::before((3, 1, 0)).describe(), "3.0");
    }
}

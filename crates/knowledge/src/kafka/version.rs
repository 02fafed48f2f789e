//! Kafka releases and sets of them.
//!
//! A [`KafkaRelease`] is one published Kafka version; a [`VersionSet`] is the set of releases that a node may run. A
//! properties file does not contain the version, and a tag such as `7.6` lacks the patch number, so nearly
//! every node has several candidates. Each image family parses its own tags.

use super::catalog::{NUMBERS, RELEASES};
use crate::version_number;

/// The major, minor and patch number of a version, which need not have been released.
pub type VersionNumbers = (u32, u32, u32);

/// A released Kafka version, by its index in [`RELEASES`] (oldest first).
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct KafkaRelease(u8);

impl KafkaRelease {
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
        Self::matching(|v| v.0 == major && v.1 == minor)
    }

    /// Returns the releases that a user's version stands for: `3.9.1` is one release, `3.9` all of its patches, `4` all
    /// of its minor versions. An unknown patch is treated as the latest known patch of its series. The set is empty if no
    /// supported release matches.
    pub fn parse(text: &str) -> VersionSet {
        let text = text.trim();
        if text.contains('+') {
            return VersionSet::NONE;
        }
        let mut numbers = version_number::parts(text);
        match [(); 4].map(|()| numbers.next()) {
            [Some(Some(major)), None, ..] => Self::matching(|v| v.0 == major),
            [Some(Some(major)), Some(Some(minor)), None, _] => Self::minor(major, minor),
            [Some(Some(major)), Some(Some(minor)), Some(Some(patch)), None] => {
                let series = Self::minor(major, minor);
                let exact = series.iter().find(|release| release.parts().2 == patch);
                exact.or(series.newest()).map_or(VersionSet::NONE, VersionSet::from)
            }
            _ => VersionSet::NONE,
        }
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
    // RENAME is_subset_of
    pub fn within(self, other: VersionSet) -> bool {
        self.0 & !other.0 == 0
    }

    /// Returns `true` if the two sets have a release in common.
    // RENAME intersects
    pub fn meets(self, other: VersionSet) -> bool {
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
            range.describe(&mut text);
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
    fn describe(&self, text: &mut String) {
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

/// The releases that a version stands for.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct NamedReleases {
    /// The matching releases in the catalog.
    pub versions: VersionSet,
    /// Whether the version is older than the catalog. In that case, `versions` has the catalog's first release, which reads
    /// settings like the last 2.x release.
    // RENAME is_before_catalog
    pub early: bool,
}

impl NamedReleases {
    /// Stands for any release before 3.0.
    // RENAME before_catalog
    pub fn early() -> NamedReleases {
        NamedReleases { versions: KafkaRelease(0).into(), early: true }
    }

    /// Stands for `versions`, which are in the catalog.
    pub fn of(versions: VersionSet) -> NamedReleases {
        NamedReleases { versions, early: false }
    }

    /// Parses `3.9.1`, `3.9` or `2.8.1`. A later series of the newest major version is treated as the newest release.
    ///
    /// Returns `None` for a major version alone, and for any other series that is not in the catalog, since such a number may be
    /// a version of Confluent Platform.
    pub fn parse(number: &str) -> Option<NamedReleases> {
        match version_number::major_minor(number)? {
            (0, 7..=11) | (1, 0..=1) | (2, 0..=8) => Some(NamedReleases::early()),
            (major, _) if VersionSet::all().newest()?.parts().0 < major => None,
            (major, minor) => {
                let known = VersionSet::parse(number);
                let versions = if known.is_empty() { stand_in_for(major, minor)?.into() } else { known };
                Some(NamedReleases::of(versions))
            }
        }
    }

    /// Like [`NamedReleases::parse`], for a number that may be the version of something else, such as Spring Kafka 3.3.8.
    /// The series before 3.9 get no more patches, so an unknown patch of these is not a Kafka release.
    pub(crate) fn guess(number: &str) -> Option<NamedReleases> {
        let named = NamedReleases::parse(number)?;
        let is_unknown_patch = number.split('.').count() == 3 && KafkaRelease::named(number).is_none();
        if is_unknown_patch && !named.early && named.versions.within(VersionSet::before((3, 9, 0))) {
            return None;
        }
        Some(named)
    }

    /// Parses the version of a Confluent Platform. 7.x contains Kafka 3.x, and 8.x contains 4.x; the patch
    /// numbers are independent. Only 7.9.0 is known to have the bugs of 3.9.0
    /// (confluentinc/kafka-images#373); 7.9.2 and later are treated as 3.9.1 or later.
    pub fn parse_confluent(number: &str) -> Option<NamedReleases> {
        let mut numbers = version_number::parts(number);
        let (major, minor) = (numbers.next()??, numbers.next()??);
        let kafka = match (major, minor) {
            (3..=6, _) => return Some(NamedReleases::early()),
            (7, 9) => match numbers.next().flatten() {
                Some(0) => VersionSet::parse("3.9.0"),
                Some(2..) => VersionSet::minor(3, 9).and(VersionSet::since((3, 9, 1))),
                _ => VersionSet::minor(3, 9),
            },
            (7, minor) => VersionSet::minor(3, minor),
            (8, minor) => VersionSet::minor(4, minor),
            _ => VersionSet::NONE,
        };
        if !kafka.is_empty() {
            return Some(NamedReleases::of(kafka));
        }
        let newest = stand_in_for(major.checked_sub(CONFLUENT_AHEAD)?, minor)?;
        Some(NamedReleases::of(newest.into()))
    }
}

/// How far the major version of Confluent Platform is ahead of Kafka's: Confluent Platform 8 contains Kafka 4.
pub(super) const CONFLUENT_AHEAD: u32 = 4;

/// Returns the newest release of the catalog if `major.minor` is a plausible later Kafka series.
pub(super) fn stand_in_for(major: u32, minor: u32) -> Option<KafkaRelease> {
    // A number such as `4.2027` is the version of something else.
    const MOST_MINORS: u32 = 20;
    let newest = VersionSet::all().newest()?;
    let (last_major, last_minor, _) = newest.parts();
    ((major, minor) > (last_major, last_minor) && major <= last_major + 1 && minor < MOST_MINORS)
        .then_some(newest)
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

    #[test]
    fn releases_before_the_catalog_are_known_as_such() {
        let named = |n: Option<NamedReleases>| n.map(|n| (n.versions.describe(), n.early));
        let first = Some(("3.0.0".to_owned(), true));
        for number in ["2.8.1", "0.10.2.1", "1.1"] {
            assert_eq!(named(NamedReleases::parse(number)), first, "{number}");
        }
        assert_eq!(named(NamedReleases::parse_confluent("6.2.0")), first);
        assert_eq!(named(NamedReleases::parse_confluent("7.6.9")), Some(("3.6".to_owned(), false)));
        assert_eq!(named(NamedReleases::parse_confluent("7.9.0")), Some(("3.9.0".to_owned(), false)));
        assert_eq!(named(NamedReleases::parse_confluent("7.9.1")), Some(("3.9".to_owned(), false)));
        assert_eq!(named(NamedReleases::parse("3.9.1")), Some(("3.9.1".to_owned(), false)));
        for number in ["3", "0.45.0", "2.13", "10.0.0.1", "latest"] {
            assert_eq!(NamedReleases::parse(number), None, "{number}");
        }
    }
}

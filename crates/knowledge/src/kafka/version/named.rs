//! Maps a version number of Apache Kafka or Confluent Platform to the releases in the catalog that stand for it.

use super::set::{KafkaRelease, VersionNumbers, VersionSet};
use crate::version_number;

/// The oldest series that may still get new patches.
pub(crate) const OLDEST_MAINTAINED: VersionNumbers = (3, 9, 0);

/// The releases that a version stands for.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct NamedReleases {
    /// The matching releases in the catalog.
    pub versions: VersionSet,
    /// Whether the version is older than the catalog. In that case, `versions` has the catalog's first release, which reads
    /// settings like the last 2.x release.
    pub is_before_catalog: bool,
}

impl NamedReleases {
    /// Stands for any release before 3.0.
    pub fn before_catalog() -> NamedReleases {
        NamedReleases { versions: KafkaRelease::OLDEST.into(), is_before_catalog: true }
    }

    /// Stands for `versions`, which are in the catalog.
    pub fn of(versions: VersionSet) -> NamedReleases {
        NamedReleases { versions, is_before_catalog: false }
    }

    /// Parses `3.9.1`, `3.9` or `2.8.1`. A later series of the newest major version is treated as the newest release.
    ///
    /// Returns `None` for a major version alone, and for any other series that is not in the catalog, since such a number may be
    /// a version of Confluent Platform.
    pub fn parse(number: &str) -> Option<NamedReleases> {
        match version_number::major_minor(number)? {
            // Every series that Kafka published before 3.0.
            (0, 7..=11) | (1, 0..=1) | (2, 0..=8) => Some(NamedReleases::before_catalog()),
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
        if is_unknown_patch
            && !named.is_before_catalog
            && named.versions.is_subset_of(VersionSet::before(OLDEST_MAINTAINED))
        {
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
            (3..=6, _) => return Some(NamedReleases::before_catalog()),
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
pub(crate) const CONFLUENT_AHEAD: u32 = 4;

/// Returns the newest release of the catalog if `major.minor` is a plausible later Kafka series.
pub(crate) fn stand_in_for(major: u32, minor: u32) -> Option<KafkaRelease> {
    // A number such as `4.2027` is the version of something else.
    const MOST_MINORS: u32 = 20;
    let newest = VersionSet::all().newest()?;
    let (last_major, last_minor, _) = newest.parts();
    let is_later = (major, minor) > (last_major, last_minor);
    let is_plausible = major <= last_major + 1 && minor < MOST_MINORS;
    if is_later && is_plausible { Some(newest) } else { None }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn releases_before_the_catalog_are_known_as_such() {
        let named = |n: Option<NamedReleases>| n.map(|n| (n.versions.describe(), n.is_before_catalog));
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

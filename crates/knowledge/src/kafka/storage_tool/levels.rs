//! `metadata.version` and the other features: which levels a release can format (catalog/levels.tsv).

use std::collections::BTreeMap;

use crate::kafka::version::KafkaRelease;
use crate::spelling;

include!(concat!(env!("OUT_DIR"), "/levels.rs"));

/// The feature that all others depend on.
pub(super) const METADATA: &str = "metadata.version";

/// The feature that distinguishes dynamic quorums from static ones.
pub(super) const KRAFT: &str = "kraft.version";

/// One level of one feature.
struct Level {
    feature: &'static str,
    level: i16,
    /// The name of a `metadata.version`: `3.9-IV0`.
    name: &'static str,
    /// The first `metadata.version` for which this level is the default.
    since: i16,
    /// The levels of other features that it requires.
    needs: &'static [(&'static str, i16)],
    /// The releases that have it, as bits.
    stable: u64,
    /// The releases in which it is still in development.
    unstable: u64,
}

impl Level {
    fn is_known(&self, release: KafkaRelease) -> bool {
        (self.stable | self.unstable) >> release.index() & 1 == 1
    }

    fn is_stable(&self, release: KafkaRelease) -> bool {
        self.stable >> release.index() & 1 == 1
    }
}

fn of(feature: &str, release: KafkaRelease) -> impl Iterator<Item = &'static Level> {
    LEVELS.iter().filter(move |l| l.feature == feature && l.is_known(release))
}

/// The level of `metadata.version` called `text` (`3.9`, `3.9-IV0`, `3.9.1`), stable or not, as parsed by
/// `MetadataVersion.fromVersionString`.
pub(super) fn named(text: &str, release: KafkaRelease) -> Option<i16> {
    let mut parts: Vec<&str> = text.split('.').collect();
    // Java's split drops empty parts at the end.
    while parts.last().is_some_and(|p| p.is_empty()) {
        parts.pop();
    }
    let key = match parts.as_slice() {
        [major, minor, _, ..] => format!("{major}.{minor}"),
        _ => text.to_owned(),
    };
    if let Some(exact) = of(METADATA, release).find(|l| l.name == key) {
        return Some(exact.level);
    }
    // A short name only matches a stable level.
    of(METADATA, release)
        .filter(|l| l.name.split_once("-IV").is_some_and(|(short, _)| short == key))
        .filter(|l| l.is_stable(release))
        .map(|l| l.level)
        .max()
}

/// Does the release have this level, including unstable ones if `unstable` is set?
pub(super) fn has(feature: &str, level: i16, release: KafkaRelease, unstable: bool) -> bool {
    of(feature, release).any(|l| l.level == level && (unstable || l.is_stable(release)))
}

/// Does the release have this feature?
pub(super) fn knows(feature: &str, release: KafkaRelease) -> bool {
    of(feature, release).next().is_some()
}

/// The highest level of a feature that is not in development. `None` if the release lacks the feature.
pub(super) fn highest_stable(feature: &str, release: KafkaRelease) -> Option<i16> {
    of(feature, release).filter(|l| l.is_stable(release)).map(|l| l.level).max()
}

/// Whether a name is one letter away from that of a feature. Two may make a new one, such as `state.version` of `share.version`.
pub(super) fn is_misspelt(name: &str) -> bool {
    LEVELS.iter().any(|l| spelling::distance(l.feature, name) == 1)
}

/// The default level of `metadata.version`. `None` up to 3.2.
pub(super) fn default(release: KafkaRelease, unstable: bool) -> Option<i16> {
    // Unstable levels only change the default since 3.9.
    let all = unstable && release.parts() >= (3, 9, 0);
    of(METADATA, release).filter(|l| all || l.is_stable(release)).map(|l| l.level).max()
}

/// The level of `feature` that matches a `metadata.version`.
fn default_of(feature: &str, metadata: i16, release: KafkaRelease) -> i16 {
    of(feature, release).take_while(|l| l.since <= metadata).last().map_or(0, |l| l.level)
}

/// A feature that cannot have its level.
pub(super) struct UnavailableFeatureLevel {
    pub(super) feature: &'static str,
    pub(super) level: i16,
    /// Another feature and the level that it would need; `None` if the release does not have the level.
    pub(super) needs: Option<(&'static str, i16)>,
}

/// Checks the requested levels together with the defaults of the other features, as a release does.
///
/// # Errors
/// The first feature that cannot have its level.
pub(super) fn check(
    asked: &BTreeMap<&str, i16>,
    metadata: i16,
    is_dynamic: bool,
    unstable: bool,
    release: KafkaRelease,
) -> Result<(), UnavailableFeatureLevel> {
    let mut levels: BTreeMap<&'static str, i16> = BTreeMap::new();
    for level in LEVELS.iter().filter(|l| l.is_known(release) && l.feature != METADATA) {
        let default = match level.feature {
            KRAFT => i16::from(is_dynamic),
            feature => default_of(feature, metadata, release),
        };
        levels.insert(level.feature, asked.get(level.feature).copied().unwrap_or(default));
    }
    levels.insert(METADATA, metadata);
    for (feature, wanted) in levels.iter().filter(|(feature, _)| **feature != METADATA) {
        let mut found = of(feature, release).filter(|l| l.level == *wanted);
        let Some(level) = found.next().filter(|l| unstable || l.is_stable(release)) else {
            return Err(UnavailableFeatureLevel { feature, level: *wanted, needs: None });
        };
        for (other, needed) in level.needs {
            if levels.get(other).is_none_or(|has| has < needed) {
                return Err(UnavailableFeatureLevel {
                    feature,
                    level: *wanted,
                    needs: Some((other, *needed)),
                });
            }
        }
    }
    Ok(())
}

/// The name of a level of `metadata.version`.
pub(super) fn name(level: i16) -> Option<&'static str> {
    LEVELS.iter().find(|l| l.feature == METADATA && l.level == level).map(|l| l.name)
}

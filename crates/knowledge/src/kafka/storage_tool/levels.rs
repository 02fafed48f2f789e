//! The levels of `metadata.version` and the other features that each release can format (`catalog/levels.tsv`).

use std::collections::BTreeMap;

use crate::kafka::version::{KafkaRelease, VersionNumbers, VersionSet};
use crate::spelling;

include!(concat!(env!("OUT_DIR"), "/levels.rs"));

/// The feature that all others depend on.
pub(super) const METADATA: &str = "metadata.version";

/// The feature that distinguishes dynamic quorums from static ones.
pub(super) const KRAFT: &str = "kraft.version";

/// The first release in which allowing unstable levels changes the default `metadata.version`.
const FIRST_WITH_UNSTABLE_DEFAULT: VersionNumbers = (3, 9, 0);

/// One level of one feature.
struct Level {
    feature: &'static str,
    level: i16,
    /// The name of a `metadata.version`, such as `3.9-IV0`. Empty for other features.
    name: &'static str,
    /// The first `metadata.version` for which this level is the default.
    since: i16,
    /// The levels of other features that this level requires.
    needs: &'static [(&'static str, i16)],
    /// The bit mask of the releases in which the level is stable.
    stable: u64,
    /// The bit mask of the releases in which the level is still in development.
    unstable: u64,
}

impl Level {
    fn is_known(&self, release: KafkaRelease) -> bool {
        VersionSet::from_bits(self.stable | self.unstable).intersects(release.into())
    }

    fn is_stable(&self, release: KafkaRelease) -> bool {
        VersionSet::from_bits(self.stable).intersects(release.into())
    }
}

/// Returns the levels that `feature` has in `release`, stable or not.
fn levels_of(feature: &str, release: KafkaRelease) -> impl Iterator<Item = &'static Level> {
    LEVELS.iter().filter(move |l| l.feature == feature && l.is_known(release))
}

/// Returns the level of `metadata.version` called `text` (`3.9`, `3.9-IV0`, `3.9.1`), stable or not, as parsed by
/// `MetadataVersion.fromVersionString`.
pub(super) fn parse_metadata_version(text: &str, release: KafkaRelease) -> Option<i16> {
    let mut parts: Vec<&str> = text.split('.').collect();
    // Java's split drops empty parts at the end.
    while parts.last().is_some_and(|part| part.is_empty()) {
        parts.pop();
    }
    let name = match parts.as_slice() {
        [major, minor, _, ..] => format!("{major}.{minor}"),
        _ => text.to_owned(),
    };
    if let Some(exact) = levels_of(METADATA, release).find(|l| l.name == name) {
        return Some(exact.level);
    }
    // A short name such as `3.9` only matches a stable level.
    levels_of(METADATA, release)
        .filter(|l| l.name.split_once("-IV").is_some_and(|(short, _)| short == name))
        .filter(|l| l.is_stable(release))
        .map(|l| l.level)
        .max()
}

/// Returns the name of a level of `metadata.version`, such as `3.9-IV0`.
pub(super) fn metadata_version_name(level: i16) -> Option<&'static str> {
    LEVELS.iter().find(|l| l.feature == METADATA && l.level == level).map(|l| l.name)
}

/// Returns `true` if `release` has this level of `metadata.version`, stable or not.
pub(super) fn has_metadata_level(level: i16, release: KafkaRelease) -> bool {
    levels_of(METADATA, release).any(|l| l.level == level)
}

pub(super) fn is_stable_metadata_level(level: i16, release: KafkaRelease) -> bool {
    levels_of(METADATA, release).any(|l| l.level == level && l.is_stable(release))
}

pub(super) fn has_feature(feature: &str, release: KafkaRelease) -> bool {
    levels_of(feature, release).next().is_some()
}

/// Returns the highest level of `feature` that is not in development, or `None` if `release` has no such level.
pub(super) fn highest_stable(feature: &str, release: KafkaRelease) -> Option<i16> {
    levels_of(feature, release).filter(|l| l.is_stable(release)).map(|l| l.level).max()
}

/// Returns `true` if `name` is one edit away from the name of a feature. A name that is two edits away may be a new feature,
/// such as `state.version` next to `share.version`.
pub(super) fn is_misspelt(name: &str) -> bool {
    LEVELS.iter().any(|l| spelling::distance(l.feature, name) == 1)
}

/// Returns the default level of `metadata.version`, or `None` up to 3.2.
pub(super) fn default_metadata_level(release: KafkaRelease, allows_unstable: bool) -> Option<i16> {
    let includes_unstable = allows_unstable && release.parts() >= FIRST_WITH_UNSTABLE_DEFAULT;
    levels_of(METADATA, release).filter(|l| includes_unstable || l.is_stable(release)).map(|l| l.level).max()
}

/// Returns the level that `feature` has by default with this level of `metadata.version`.
fn default_level(feature: &str, metadata_level: i16, release: KafkaRelease) -> i16 {
    levels_of(feature, release).take_while(|l| l.since <= metadata_level).last().map_or(0, |l| l.level)
}

/// A feature level that a release cannot format.
pub(super) struct UnavailableFeatureLevel {
    pub(super) feature: &'static str,
    pub(super) level: i16,
    /// Another feature and the level that it must reach; `None` if the release does not have `level`.
    pub(super) needs: Option<(&'static str, i16)>,
}

/// Checks the requested levels together with the defaults of the other features, as the tool of `release` does.
///
/// `is_dynamic` says whether the quorum is dynamic, which determines the default of `kraft.version`.
///
/// # Errors
/// The first feature whose level is not available.
pub(super) fn check(
    requested: &BTreeMap<&str, i16>,
    metadata_level: i16,
    is_dynamic: bool,
    allows_unstable: bool,
    release: KafkaRelease,
) -> Result<(), UnavailableFeatureLevel> {
    let effective = effective_levels(requested, metadata_level, is_dynamic, release);
    for (&feature, &level) in &effective {
        if feature == METADATA {
            continue;
        }
        let definition = levels_of(feature, release).find(|l| l.level == level);
        let Some(definition) = definition.filter(|l| allows_unstable || l.is_stable(release)) else {
            return Err(UnavailableFeatureLevel { feature, level, needs: None });
        };
        for &(other, needed) in definition.needs {
            if effective.get(other).is_none_or(|&actual| actual < needed) {
                return Err(UnavailableFeatureLevel { feature, level, needs: Some((other, needed)) });
            }
        }
    }
    Ok(())
}

/// Returns the requested level, or else the default, for every feature of `release`.
fn effective_levels(
    requested: &BTreeMap<&str, i16>,
    metadata_level: i16,
    is_dynamic: bool,
    release: KafkaRelease,
) -> BTreeMap<&'static str, i16> {
    let mut levels = BTreeMap::new();
    for level in LEVELS.iter().filter(|l| l.is_known(release) && l.feature != METADATA) {
        let default = match level.feature {
            KRAFT => i16::from(is_dynamic),
            feature => default_level(feature, metadata_level, release),
        };
        levels.insert(level.feature, requested.get(level.feature).copied().unwrap_or(default));
    }
    levels.insert(METADATA, metadata_level);
    levels
}

//! Looks up a value of `inter.broker.protocol.version` or a similar key among the versions that a release knows.

use super::catalog::ConfigDef;
use super::java;
use super::version::VersionSet;
use crate::version_number::major_minor;

/// Returns the index of `value` among the versions that a key such as `inter.broker.protocol.version` accepts, oldest first.
///
/// A version may be named in full, or without its `-IVn` once it has been released: 3.8 lists `3.9-IV0`, which is still in
/// development there, but does not know `3.9`.
///
/// Sources: `MetadataVersion.fromVersionString`, and `ApiVersion.apply` up to 3.2.
pub fn version_rank(def: &ConfigDef, value: &str) -> Option<usize> {
    let version = significant_version(def, java::trim(value));
    let newest = VersionSet::from_bits(def.releases).newest();
    let is_released = || major_minor(&version) <= newest.and_then(|release| major_minor(release.name()));
    let elements = def.validator.get().trim_start_matches('[').trim_end_matches(']').split(", ");
    let mut last_match = None;
    for (rank, element) in elements.enumerate() {
        let (short, _) = element.split_once("-IV").unwrap_or((element, ""));
        // A short name means the last of its versions: `3.3` is `3.3-IV3`.
        if element == version || (short == version && is_released()) {
            last_match = Some(rank);
        }
    }
    last_match
}

/// Returns the part of a version that Kafka looks up: `3.4` of `3.4.1`, and `0.10.2` of `0.10.2.1`.
fn significant_version(def: &ConfigDef, value: &str) -> String {
    let significant = if value.starts_with("0.") { 3 } else { 2 };
    // Java's split drops empty parts at the end.
    let mut parts: Vec<&str> = value.trim_end_matches('.').split('.').collect();
    let is_since_3_3 = || def.validator.get().contains("3.3-IV0");
    // Since 3.3, a version without extra parts is looked up as written, so `3.0.` is only valid up to 3.2.
    if parts.len() <= significant && is_since_3_3() {
        return value.to_owned();
    }
    parts.truncate(significant);
    parts.join(".")
}

//! The values of `kafka-storage format` that may be valid in a release that is newer than the catalog.

use super::command::{FeatureArgument, FormatCommand};
use super::options::{FEATURE, RELEASE_VERSION, newest_grammar};
use super::{FormatError, FormatErrorKind, levels};
use crate::kafka::newer::NewerRelease;
use crate::kafka::version::KafkaRelease;
use crate::script::{ParsedArguments, ShellWord};
use crate::version_number;
use kraftlint_reading::text::Slice;

/// Returns `true` if `error` rejects a release version or a feature level that `release` may have introduced.
pub fn may_be_new_value(error: &FormatError, words: &[ShellWord], release: NewerRelease) -> bool {
    let Ok(ParsedArguments::Given(given)) = newest_grammar().read(words) else { return false };
    if error.kind != FormatErrorKind::Value {
        return false;
    }
    let Some(rejected) = &error.rejected_text else { return false };
    let is_rejected = |value: &Slice<'_>| value.as_str() == rejected.as_str();

    let command = FormatCommand::new(&given, release.judged_as);
    let release_version = command.value(&RELEASE_VERSION);
    if release_version.is_some_and(|value| is_rejected(&value)) {
        return is_new_series(rejected.as_str(), release);
    }

    let feature = command.values(&FEATURE).find(is_rejected).and_then(FeatureArgument::parse);
    let Some(FeatureArgument { name, level: Some(level) }) = feature else {
        return false;
    };
    // `--feature metadata.version` together with `--release-version` is an error whatever the level is.
    let is_set_twice = name == levels::METADATA && release_version.is_some();
    !is_set_twice && is_new_level(name, level, release.judged_as)
}

/// Returns `true` if the series of `version` is newer than the catalog, but not newer than `release`.
fn is_new_series(version: &str, release: NewerRelease) -> bool {
    let (major, minor, _) = release.judged_as.parts();
    series(version).is_some_and(|series| (major, minor) < series && series <= (release.major, release.minor))
}

/// Returns the major and minor number of `4.5`, `4.5.0` or `4.5-IV1`, and `None` for any other form.
fn series(version: &str) -> Option<(u32, u32)> {
    let (number, level) = version.split_once("-IV").unwrap_or((version, "0"));
    level.parse::<u32>().ok()?;
    version_number::major_minor(number)
}

/// Returns `true` for a level above the stable levels of `last_known`, or for an unknown feature that is not a misspelling.
fn is_new_level(name: &str, level: i16, last_known: KafkaRelease) -> bool {
    match levels::highest_stable(name, last_known) {
        Some(highest) => level > highest,
        None => !levels::is_misspelt(name),
    }
}

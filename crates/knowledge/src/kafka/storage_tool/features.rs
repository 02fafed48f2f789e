//! Checks the feature levels that `kafka-storage format` would write, whether they come from `--feature` or are defaults.

use std::collections::BTreeMap;

use super::command::{FeatureArgument, FormatCommand};
use super::levels::{self, UnavailableFeatureLevel};
use super::options::{FEATURE, RELEASE_VERSION};
use super::{FormatError, FormatErrorKind, StorageToolInput, quorum};
use crate::kafka::version::VersionNumbers;
use kraftlint_reading::hash::HashMap;
use kraftlint_reading::text::Slice;

/// The first release that checks the names and levels of features. 3.8 only has `metadata.version`, but accepts any name.
const FIRST_CHECKING_FEATURES: VersionNumbers = (3, 9, 0);

const HELP: &str = "Write --feature NAME=LEVEL with a feature and a level that this release knows, or omit it: each \
                    feature then gets the level that matches the release version.";

/// The valid `--feature` arguments, by the name of the feature.
#[derive(Default)]
struct RequestedFeatures<'a> {
    levels: BTreeMap<&'a str, i16>,
    arguments: HashMap<&'a str, Slice<'a>>,
}

/// Returns the errors in the `--feature` arguments, or else the first error in the resulting levels.
pub(super) fn check(
    command: &FormatCommand<'_>,
    server: &StorageToolInput<'_>,
    metadata_level: Option<i16>,
) -> Vec<FormatError> {
    let mut errors = Vec::new();
    let mut requested = RequestedFeatures::default();
    let mut has_unknown_argument = false;
    for value in command.values(&FEATURE) {
        if value.has_hole() {
            has_unknown_argument = true;
            continue;
        }
        match parse_argument(value, command) {
            Ok((name, level)) => {
                requested.levels.insert(name, level);
                requested.arguments.insert(name, value);
            }
            Err(why) => {
                let message = format!("`{value}` is not a valid feature: {why}");
                errors.push(FormatError::new(FormatErrorKind::Value, Some(value), message, HELP));
            }
        }
    }
    if command.is_since(FIRST_CHECKING_FEATURES) && errors.is_empty() && !has_unknown_argument {
        errors.extend(check_levels(&requested, command, server, metadata_level));
    }
    errors
}

/// Returns the name and level in a `--feature` argument, or why the release rejects the argument.
fn parse_argument<'a>(value: Slice<'a>, command: &FormatCommand<'_>) -> Result<(&'a str, i16), &'static str> {
    let FeatureArgument { name, level } =
        FeatureArgument::parse(value).ok_or("it must have the form name=level")?;
    let level = level.ok_or("its level is not a number")?;
    if command.is_since(FIRST_CHECKING_FEATURES)
        && name != levels::METADATA
        && !levels::has_feature(name, command.release)
    {
        return Err("this release has no feature of that name");
    }
    Ok((name, level))
}

/// Checks that each level exists, and is compatible with the kind of quorum and with the other features.
fn check_levels(
    requested: &RequestedFeatures<'_>,
    command: &FormatCommand<'_>,
    server: &StorageToolInput<'_>,
    metadata_level: Option<i16>,
) -> Option<FormatError> {
    let (Some(is_dynamic), Some(allows_unstable)) =
        (quorum::is_dynamic(command, server), command.allows_unstable(server))
    else {
        return None;
    };
    // A feature without an argument gets its level from the release version.
    let argument_of =
        |name: &str| requested.arguments.get(name).copied().or_else(|| command.value(&RELEASE_VERSION));

    if let Some(&level) = requested.levels.get(levels::KRAFT)
        && let Some(error) = check_kraft_version(level, is_dynamic, argument_of(levels::KRAFT))
    {
        return Some(error);
    }

    let unavailable =
        levels::check(&requested.levels, metadata_level?, is_dynamic, allows_unstable, command.release)
            .err()?;
    Some(FormatError::new(
        FormatErrorKind::Value,
        argument_of(unavailable.feature),
        describe(&unavailable),
        HELP,
    ))
}

/// Rejects a level of `kraft.version` that contradicts the kind of quorum.
fn check_kraft_version(level: i16, is_dynamic: bool, argument: Option<Slice<'_>>) -> Option<FormatError> {
    let (message, help) = if is_dynamic && level == 0 {
        ("kraft.version=0 means a static quorum, but this one is dynamic", "Remove --feature kraft.version.")
    } else if !is_dynamic && level != 0 {
        (
            "kraft.version above 0 means a dynamic quorum, but this one is static",
            "Remove --feature kraft.version. For a dynamic quorum, remove controller.quorum.voters instead, empty the directory, \
             and format it with --standalone, --initial-controllers or --no-initial-controllers.",
        )
    } else {
        return None;
    };
    Some(FormatError::new(FormatErrorKind::Quorum, argument, message, help))
}

fn describe(unavailable: &UnavailableFeatureLevel) -> String {
    let UnavailableFeatureLevel { feature, level, needs } = *unavailable;
    let Some((other, needed)) = needs else {
        return format!("{feature} has no level {level} in this release");
    };
    let name = match levels::metadata_version_name(needed) {
        Some(name) if other == levels::METADATA => format!(" ({name})"),
        _ => String::new(),
    };
    format!("{feature}={level} needs {other} at level {needed}{name} or above")
}

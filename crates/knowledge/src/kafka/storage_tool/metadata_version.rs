//! The level of `metadata.version` that `kafka-storage format` writes.

use super::command::{FeatureArgument, FormatCommand};
use super::directory::LogDirectory;
use super::options::{FEATURE, RELEASE_VERSION};
use super::{FormatError, FormatErrorKind, StorageToolInput, StorageToolSetting, levels};
use crate::kafka::version::VersionNumbers;
use kraftlint_reading::text::Slice;

const HELP: &str = "Write a release that this Kafka knows, such as 3.9 or 4.0, or omit the option: the newest level is \
                    the default.";

/// 3.3-IV0, the first level that can be written to bootstrap records.
const FIRST_BOOTSTRAP_LEVEL: i16 = 4;

/// The first release that formats for a level of `metadata.version`.
const FIRST_WITH_LEVELS: VersionNumbers = (3, 3, 0);
/// The first release that rejects a level that is too low even if it has no directory to write.
const FIRST_CHECKING_LEVEL_EARLY: VersionNumbers = (3, 5, 0);
/// The first release whose tool reads `inter.broker.protocol.version` untrimmed, rather than through `KafkaConfig`.
const FIRST_WITH_UNTRIMMED_PROTOCOL: VersionNumbers = (3, 7, 0);
/// The first release that accepts `--release-version` together with `--feature`.
const FIRST_COMBINING_OPTIONS: VersionNumbers = (3, 9, 0);
/// The first release whose tool ignores `inter.broker.protocol.version`.
const FIRST_IGNORING_PROTOCOL: VersionNumbers = (4, 0, 0);

/// The three ways to choose the level, in order of precedence.
struct LevelSources<'a, 'n> {
    /// The last `--feature metadata.version=LEVEL`.
    feature: Option<Slice<'a>>,
    release_version: Option<Slice<'a>>,
    inter_broker_protocol: StorageToolSetting<'n>,
}

/// The level that the command or the configuration asks for.
struct RequestedLevel<'a> {
    /// `None` if the release has no level with the given name.
    level: Option<i16>,
    /// `None` if the level comes from `inter.broker.protocol.version`.
    argument: Option<Slice<'a>>,
}

impl RequestedLevel<'_> {
    /// Returns an error whose message names the source of the level, followed by `why`.
    fn error(&self, why: &str) -> FormatError {
        let (kind, source) = match self.argument {
            Some(_) => (FormatErrorKind::Value, "the release version"),
            None => (FormatErrorKind::Protocol, "inter.broker.protocol.version"),
        };
        FormatError::new(kind, self.argument, format!("{source} {why}"), HELP)
    }
}

/// Returns the level of `metadata.version` that the command writes. Returns `None` if the level is unknown, and up to 3.2,
/// which has no such levels.
///
/// # Errors
/// Why the release rejects the requested level.
pub(super) fn resolve(
    command: &FormatCommand<'_>,
    server: &StorageToolInput<'_>,
) -> Result<Option<i16>, Box<FormatError>> {
    if !command.is_since(FIRST_WITH_LEVELS) {
        return Ok(None);
    }
    let sources = LevelSources {
        feature: command.values(&FEATURE).filter(|value| sets_metadata_version(*value)).last(),
        release_version: command.value(&RELEASE_VERSION),
        inter_broker_protocol: inter_broker_protocol(command, server),
    };
    if let Some(error) = check_sources(command, &sources) {
        return Err(Box::new(error));
    }

    let release = command.release;
    let allows_unstable = command.allows_unstable(server);
    let requested = if let Some(value) = sources.feature {
        let Some(level) = FeatureArgument::parse(value).and_then(|feature| feature.level) else {
            return Ok(None);
        };
        RequestedLevel { level: Some(level), argument: Some(value) }
    } else if let Some(value) = sources.release_version {
        let Some(name) = value.known_str() else { return Ok(None) };
        RequestedLevel { level: levels::parse_metadata_version(name, release), argument: Some(value) }
    } else {
        match sources.inter_broker_protocol {
            StorageToolSetting::Known(name) => {
                RequestedLevel { level: levels::parse_metadata_version(name, release), argument: None }
            }
            StorageToolSetting::Unknown => return Ok(None),
            StorageToolSetting::Unset => {
                return Ok(allows_unstable.and_then(|allows| levels::default_metadata_level(release, allows)));
            }
        }
    };
    validate(&requested, command, server, allows_unstable).map_err(|why| Box::new(requested.error(why)))
}

fn sets_metadata_version(feature: Slice<'_>) -> bool {
    FeatureArgument::parse(feature).is_some_and(|feature| feature.name == levels::METADATA)
}

/// Returns `inter.broker.protocol.version` as the tool sees it. Since 4.0, the tool ignores the setting.
fn inter_broker_protocol<'n>(
    command: &FormatCommand<'_>,
    server: &StorageToolInput<'n>,
) -> StorageToolSetting<'n> {
    if command.is_since(FIRST_IGNORING_PROTOCOL) {
        return StorageToolSetting::Unset;
    }
    match (server.setting)("inter.broker.protocol.version") {
        StorageToolSetting::Known(text) if !command.is_since(FIRST_WITH_UNTRIMMED_PROTOCOL) => {
            StorageToolSetting::Known(text.trim())
        }
        other => other,
    }
}

/// Returns the error that the tool reports before it picks one of the sources, such as a conflict between them.
fn check_sources(command: &FormatCommand<'_>, sources: &LevelSources<'_, '_>) -> Option<FormatError> {
    if command.is_since(FIRST_COMBINING_OPTIONS) {
        let feature = sources.feature?;
        let is_also_set_by_name = sources.release_version.is_some()
            || matches!(sources.inter_broker_protocol, StorageToolSetting::Known(_));
        if !is_also_set_by_name {
            return None;
        }
        return Some(FormatError::new(
            FormatErrorKind::Value,
            Some(feature),
            "the level of metadata.version is set twice",
            "Use either --release-version or --feature metadata.version=LEVEL. With the latter, remove inter.broker.protocol.version.",
        ));
    }
    if sources.release_version.is_some() && command.values(&FEATURE).next().is_some() {
        return Some(FormatError::new(
            FormatErrorKind::Value,
            sources.release_version,
            "up to Kafka 3.8, --release-version and --feature cannot be used together",
            "Remove one of them.",
        ));
    }
    // Up to 3.8, the tool parses `inter.broker.protocol.version` even if `--release-version` overrides it.
    if let StorageToolSetting::Known(name) = sources.inter_broker_protocol
        && levels::parse_metadata_version(name, command.release).is_none()
    {
        let message = "inter.broker.protocol.version is not supported by kafka-storage of this release";
        return Some(FormatError::new(FormatErrorKind::Protocol, None, message, HELP));
    }
    None
}

/// Returns the requested level if the release accepts it, or `None` if that depends on an unknown setting.
///
/// # Errors
/// Why the level is rejected, as a phrase for [`RequestedLevel::error`].
fn validate(
    requested: &RequestedLevel<'_>,
    command: &FormatCommand<'_>,
    server: &StorageToolInput<'_>,
    allows_unstable: Option<bool>,
) -> Result<Option<i16>, &'static str> {
    let exists = |level: &i16| levels::has_metadata_level(*level, command.release);
    let level = requested.level.filter(exists).ok_or("is not supported by kafka-storage of this release")?;
    let checks_minimum = || command.is_since(FIRST_CHECKING_LEVEL_EARLY) || writes_any_directory(server);
    if level < FIRST_BOOTSTRAP_LEVEL && checks_minimum() {
        return Err("is below 3.3, which kafka-storage of 3.3 and later cannot format");
    }
    if levels::is_stable_metadata_level(level, command.release) {
        return Ok(Some(level));
    }
    match allows_unstable {
        Some(true) => Ok(Some(level)),
        Some(false) => Err("is still in development in this release"),
        None => Ok(None),
    }
}

/// Returns `true` if a log directory is not formatted yet, or if no directories are known.
fn writes_any_directory(server: &StorageToolInput<'_>) -> bool {
    server.directories.is_empty() || server.directories.iter().any(LogDirectory::is_unformatted)
}

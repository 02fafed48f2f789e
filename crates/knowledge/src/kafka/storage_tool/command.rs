//! A parsed `kafka-storage format` command.

use super::{StorageToolInput, StorageToolSetting};
use crate::kafka::java;
use crate::kafka::version::{KafkaRelease, VersionNumbers};
use crate::script::{GivenOption, ToolOption};
use kraftlint_reading::text::{Slice, Text};

/// The first release whose tool can be configured to format unstable levels of `metadata.version`.
const FIRST_WITH_UNSTABLE_METADATA: VersionNumbers = (3, 7, 0);
/// The first release in which the setting for unstable levels is named after features in general.
const FIRST_WITH_UNSTABLE_FEATURES: VersionNumbers = (3, 8, 0);

/// A `kafka-storage format` command, as parsed by one release.
pub(super) struct FormatCommand<'a> {
    given: &'a [GivenOption],
    pub(super) release: KafkaRelease,
}

impl<'a> FormatCommand<'a> {
    pub(super) fn new(given: &'a [GivenOption], release: KafkaRelease) -> FormatCommand<'a> {
        FormatCommand { given, release }
    }

    /// Returns the first occurrence of `option`.
    pub(super) fn find(&self, option: &ToolOption) -> Option<&'a GivenOption> {
        self.given.iter().find(|given| given.option == option.long)
    }

    pub(super) fn has(&self, option: &ToolOption) -> bool {
        self.find(option).is_some()
    }

    /// Returns the value of `option`. If the option is repeated, the last value applies.
    pub(super) fn value(&self, option: &ToolOption) -> Option<Slice<'a>> {
        self.given.iter().rev().find(|given| given.option == option.long)?.value.as_ref().map(Text::slice)
    }

    /// Returns every value of a repeatable option, in order.
    pub(super) fn values(&self, option: &'static ToolOption) -> impl Iterator<Item = Slice<'a>> {
        let occurrences = self.given.iter().filter(|given| given.option == option.long);
        occurrences.filter_map(|given| given.value.as_ref().map(Text::slice))
    }

    /// Returns `true` if the tool's release is `version` or later.
    pub(super) fn is_since(&self, version: VersionNumbers) -> bool {
        self.release.parts() >= version
    }

    /// Returns whether the configuration enables feature levels that are still in development, or `None` if that is unknown.
    pub(super) fn allows_unstable(&self, server: &StorageToolInput<'_>) -> Option<bool> {
        let key = match self.release.parts() {
            version if version < FIRST_WITH_UNSTABLE_METADATA => return Some(false),
            version if version < FIRST_WITH_UNSTABLE_FEATURES => "unstable.metadata.versions.enable",
            _ => "unstable.feature.versions.enable",
        };
        match (server.setting)(key) {
            StorageToolSetting::Known(text) => Some(text.trim().eq_ignore_ascii_case("true")),
            StorageToolSetting::Unset => Some(false),
            StorageToolSetting::Unknown => None,
        }
    }
}

/// The value of `--feature`, such as `kraft.version=1`.
pub(super) struct FeatureArgument<'a> {
    pub(super) name: &'a str,
    /// `None` if the level is not a number.
    pub(super) level: Option<i16>,
}

impl<'a> FeatureArgument<'a> {
    /// Returns `None` if `value` is not fully known, or has no `=`.
    pub(super) fn parse(value: Slice<'a>) -> Option<FeatureArgument<'a>> {
        let (name, level) = value.known_str()?.split_once('=')?;
        Some(FeatureArgument { name: java::trim(name), level: java::trim(level).parse().ok() })
    }
}

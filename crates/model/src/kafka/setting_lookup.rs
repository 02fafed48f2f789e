//! The result of looking up a Kafka key: set, default, unset or unknown.

use kraftlint_knowledge::kafka::catalog::{self, ConfigScope};
use kraftlint_knowledge::kafka::setting::Setting;
use kraftlint_knowledge::kafka::version::VersionSet;
use kraftlint_reading::gap::InputGap;

/// What is known about a key of a node: the result of [`Node::lookup`](crate::Node::lookup).
#[derive(Debug, Clone, Copy)]
pub enum SettingLookup<'n> {
    Set(&'n Setting),
    /// The key is not set. Holds Kafka's default, which is the same in every release that the node may run.
    Default(&'static str),
    /// The key is not set, and has no default.
    Unset,
    /// The key may be set somewhere that kraftlint cannot see, or its default depends on the release. Holds the unread
    /// input, if that is the reason.
    Unknown(Option<&'n InputGap>),
}

impl<'n> SettingLookup<'n> {
    /// Looks up the default of `key` in `versions`. The result is `Unknown` if those releases disagree.
    pub fn default_of(scope: ConfigScope, key: &str, versions: VersionSet) -> SettingLookup<'n> {
        let mut defaults = catalog::defs(scope, key)
            .iter()
            .filter(|def| def.releases & versions.bits() != 0)
            .map(|def| def.default.value());
        let Some(first) = defaults.next() else { return SettingLookup::Unset };
        if defaults.any(|default| default != first) {
            return SettingLookup::Unknown(None);
        }
        first.map_or(SettingLookup::Unset, SettingLookup::Default)
    }

    /// The setting, if the key is set.
    pub fn set(self) -> Option<&'n Setting> {
        match self {
            SettingLookup::Set(setting) => Some(setting),
            _ => None,
        }
    }

    /// The value, set or default, if it is known.
    pub fn known(self) -> Option<&'n str> {
        match self {
            SettingLookup::Set(setting) => setting.value.known_str().map(str::trim),
            SettingLookup::Default(value) => Some(value),
            _ => None,
        }
    }

    /// True if the key is certainly not set.
    pub fn is_unset(self) -> bool {
        matches!(self, SettingLookup::Default(_) | SettingLookup::Unset)
    }
}

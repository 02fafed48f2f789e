//! The node or client whose keys are checked.

use crate::base::prelude::*;

/// The program whose settings are checked.
pub(super) struct SettingsOwner<'m> {
    pub(super) what: &'static str,
    pub(super) scopes: &'static [ConfigScope],
    pub(super) versions: VersionSet,
    pub(super) node: Option<&'m Node>,
    pub(super) settings: &'m KafkaSettings,
    /// There may be unseen settings.
    pub(super) is_incomplete: bool,
    /// The releases are known from the files or the command line, not assumed.
    pub(super) is_told: bool,
}

/// True for a node that certainly runs in KRaft mode.
pub(super) fn runs_kraft(node: &Node) -> bool {
    match node.lookup("process.roles") {
        SettingLookup::Set(setting) => {
            setting.value.known_str().is_some_and(|roles| !roles.trim().is_empty())
        }
        _ => false,
    }
}

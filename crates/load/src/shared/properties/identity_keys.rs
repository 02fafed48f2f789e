//! Recognises the settings that identify a node, whether they are written as keys or as variables with any prefix.
//!
//! Also extracts the addresses from their values.

use crate::shared::prelude::*;

/// A text without any of these keywords sets neither roles nor voters.
///
/// Spellings such as `kafka_process_roles` are left out, because they only name variables for a template.
pub(crate) const ROLE_AND_VOTER_KEYWORDS: [&str; 4] =
    ["process.roles", "PROCESS_ROLES", "controller.quorum.", "CONTROLLER_QUORUM_"];

/// A setting that identifies a node or its quorum.
#[derive(Clone, Copy, PartialEq, Eq, Hash)]
pub(crate) enum IdentityKey {
    Roles,
    /// The voters of a static quorum, or the bootstrap servers of a dynamic one.
    Voters,
    Id,
    Advertised,
}

const KEYS: [(&str, IdentityKey); 6] = [
    ("process.roles", IdentityKey::Roles),
    ("controller.quorum.voters", IdentityKey::Voters),
    ("controller.quorum.bootstrap.servers", IdentityKey::Voters),
    ("node.id", IdentityKey::Id),
    ("broker.id", IdentityKey::Id),
    ("advertised.listeners", IdentityKey::Advertised),
];

impl IdentityKey {
    /// Returns the key that `name` ends with, ignoring case and treating `_` as `.`. For example, `KAFKA_CFG_NODE_ID` gives `Id`.
    pub(crate) fn from_name(name: &str) -> Option<IdentityKey> {
        let normalise = |byte: u8| if byte == b'_' { b'.' } else { byte.to_ascii_lowercase() };
        let ends_with =
            |suffix: &str| name.bytes().rev().map(normalise).take(suffix.len()).eq(suffix.bytes().rev());
        KEYS.into_iter().find(|(suffix, _)| ends_with(suffix)).map(|(_, key)| key)
    }

    /// Returns `true` if only a KRaft node has this setting.
    pub(crate) fn implies_kraft_node(self) -> bool {
        matches!(self, IdentityKey::Roles | IdentityKey::Voters)
    }

    /// Returns the value of the first of the `variables` that sets this key.
    pub(crate) fn value_in(self, variables: &[Variable]) -> Option<&str> {
        let variable =
            variables.iter().find(|variable| IdentityKey::from_name(variable.name.as_str()) == Some(self))?;
        variable.value.as_ref().map(Text::as_str)
    }
}

/// Returns the hosts and ports in a list of voters or listeners, which may still have its quotes.
pub(crate) fn hosts_and_ports(list: &str) -> impl Iterator<Item = (&str, u16)> {
    list.split([',', '@', '/', ' ', '"', '\'', '}']).filter_map(|part| {
        let (host, port) = part.rsplit_once(':')?;
        Some((host, port.parse().ok()?))
    })
}

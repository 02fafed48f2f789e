//! The settings that make a node and say which one it is, as keys or as variables with any prefix.

use crate::shared::prelude::*;

#[derive(Clone, Copy, PartialEq, Eq, Hash)]
pub(crate) enum IdentityKey {
    Roles,
    /// Also the bootstrap servers of a dynamic quorum.
    Voters,
    Id,
    Advertised,
}

const NAMES: [(&str, IdentityKey); 6] = [
    ("process.roles", IdentityKey::Roles),
    ("controller.quorum.voters", IdentityKey::Voters),
    ("controller.quorum.bootstrap.servers", IdentityKey::Voters),
    ("node.id", IdentityKey::Id),
    ("broker.id", IdentityKey::Id),
    ("advertised.listeners", IdentityKey::Advertised),
];

impl IdentityKey {
    /// The key that a name ends in.
    pub(crate) fn of(name: &str) -> Option<IdentityKey> {
        let plain =
            || name.bytes().rev().map(|byte| if byte == b'_' { b'.' } else { byte.to_ascii_lowercase() });
        NAMES.into_iter().find(|(end, _)| plain().take(end.len()).eq(end.bytes().rev())).map(|(_, key)| key)
    }

    /// Does nothing but a node of KRaft have it?
    pub(crate) fn makes_node(self) -> bool {
        matches!(self, IdentityKey::Roles | IdentityKey::Voters)
    }

    /// What these variables give it.
    pub(crate) fn value_in(self, variables: &[Variable]) -> Option<&str> {
        let variable =
            variables.iter().find(|variable| IdentityKey::of(variable.name.as_str()) == Some(self))?;
        variable.value.as_ref().map(Text::as_str)
    }
}

/// The hosts and ports in a list of voters or listeners, which may still have its quotes.
pub(crate) fn addresses(list: &str) -> impl Iterator<Item = (&str, u16)> {
    list.split([',', '@', '/', ' ', '"', '\'', '}']).filter_map(|part| {
        let (host, port) = part.rsplit_once(':')?;
        Some((host, port.parse().ok()?))
    })
}

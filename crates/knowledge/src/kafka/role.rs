//! `process.roles`.

use super::list;
use kraftlint_reading::text::Slice;

/// The roles of a node.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Default)]
pub struct Roles {
    /// The node stores partitions and serves clients.
    pub broker: bool,
    /// The node is part of the metadata quorum.
    pub controller: bool,
}

impl Roles {
    /// Parses `broker,controller`: lower case only, spaces around commas are ignored. `None` if a part is
    /// unknown or not a valid role.
    pub fn parse(value: Slice<'_>) -> Option<Roles> {
        let mut roles = Roles::default();
        for element in list::elements(value) {
            match element.known_str()? {
                "broker" => roles.broker = true,
                "controller" => roles.controller = true,
                _ => return None,
            }
        }
        Some(roles)
    }

    /// Returns the names of the roles, with `broker` first.
    pub fn names(self) -> Vec<String> {
        let mut names = Vec::new();
        if self.broker {
            names.push("broker".to_owned());
        }
        if self.controller {
            names.push("controller".to_owned());
        }
        names
    }
}

//! `process.roles`.

use super::list;
use kraftlint_reading::text::Slice;

/// What a node does.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Default)]
pub struct Roles {
    /// It stores partitions and serves clients.
    pub broker: bool,
    /// It is part of the quorum.
    pub controller: bool,
}

impl Roles {
    /// Parses `broker,controller`: lower case only, spaces around commas are ignored. `None` if a part is
    /// unknown or not a valid role.
    pub fn parse(value: Slice<'_>) -> Option<Roles> {
        let mut roles = Roles::default();
        for element in list::elements(value) {
            match element.known()? {
                "broker" => roles.broker = true,
                "controller" => roles.controller = true,
                _ => return None,
            }
        }
        Some(roles)
    }

    /// The names, in Kafka's order.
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

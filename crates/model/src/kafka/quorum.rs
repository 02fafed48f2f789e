//! The controllers that a node names, and whether it is meant to be one of them.

use std::borrow::Cow;

use super::node::Node;
use kraftlint_knowledge::kafka::version::VersionSet;
use kraftlint_knowledge::kafka::{address, voter};
use kraftlint_reading::sort::StableSort as _;
use kraftlint_reading::text::Text;

/// A voter, or a bootstrap server of the quorum.
#[derive(Debug, PartialEq, Eq, PartialOrd, Ord)]
pub struct ControllerAddress<'n> {
    /// The host in lower case, with `localhost` for any loopback address.
    pub host: Cow<'n, str>,
    /// The voter's id; `None` for a bootstrap server.
    pub id: Option<i32>,
    pub port: u16,
}

impl<'n> ControllerAddress<'n> {
    fn new(id: Option<i32>, host: &'n str, port: u16) -> ControllerAddress<'n> {
        let host = if address::is_loopback(host) { "localhost" } else { host };
        ControllerAddress { host: address::lower(host), id, port }
    }
}

impl Node {
    /// The node's list of voters or bootstrap servers.
    pub fn quorum_list(&self) -> Option<&Text> {
        let keys = ["controller.quorum.voters", "controller.quorum.bootstrap.servers"];
        keys.iter().find_map(|key| self.settings.get(key)).map(|setting| &setting.value)
    }

    /// The entries of [`Node::quorum_list`], sorted. `None` if there are none, or if a part is unknown.
    pub fn quorum_addresses(&self) -> Option<Vec<ControllerAddress<'_>>> {
        let mut addresses = Vec::new();
        match self.voters() {
            Some((_, voters)) if voters.incomplete => return None,
            Some((_, voters)) => {
                for voter in voters.iter() {
                    addresses.push(ControllerAddress::new(Some(voter.id?), voter.host()?, voter.port()?));
                }
            }
            None => {
                for server in voter::bootstrap_servers(self.quorum_list()?.slice()) {
                    let address = server.address?;
                    addresses.push(ControllerAddress::new(None, address.host.known()?, address.port()?));
                }
            }
        }
        addresses.order();
        (!addresses.is_empty()).then_some(addresses)
    }

    /// Whether the node names static voters; `None` if that is unknown.
    pub fn has_static_voters(&self) -> Option<bool> {
        match self.settings.get("controller.quorum.voters") {
            Some(setting) if setting.value.slice().is_all_hole() => None,
            Some(setting) => Some(!setting.value.as_str().trim().is_empty()),
            None => self.is_complete().then_some(false),
        }
    }

    /// Whether the node's quorum list names several hosts, not counting loopback addresses.
    pub fn quorum_spans_hosts(&self) -> bool {
        let Some(list) = self.quorum_list() else { return false };
        let mut hosts: Vec<&str> = match self.voters() {
            Some((_, voters)) => voters.iter().filter_map(|voter| voter.host()).collect(),
            None => voter::bootstrap_servers(list.slice())
                .iter()
                .filter_map(|server| server.address?.host.known())
                .collect(),
        };
        hosts.retain(|host| !address::is_loopback(host));
        hosts.dedup();
        hosts.len() > 1
    }

    /// Whether the node is a controller. A KRaft node without valid roles is treated as one if it is among its own voters or, if its
    /// voters or id are unknown, if it opens a controller listener.
    pub fn is_meant_as_controller(&self) -> bool {
        if self.is_controller() || self.is_broker() || !self.is_kraft() {
            return self.is_controller();
        }
        match self.voters().zip(self.id()) {
            Some(((_, voters), id)) => voters.get(id).is_some(),
            None => self.controller_listeners().is_some_and(|listeners| !listeners.is_empty()),
        }
    }

    /// Whether the node is [meant as a controller](Node::is_meant_as_controller), or its roles are unknown.
    pub fn may_be_controller(&self) -> bool {
        self.roles().is_none() || self.is_meant_as_controller()
    }

    /// Whether the node connects to KRaft controllers. A ZooKeeper-mode broker does so during a migration.
    pub fn needs_controllers(&self) -> bool {
        if self.is_kraft() {
            return true;
        }
        let migration = self.settings.get("zookeeper.metadata.migration.enable");
        let enabled = migration.and_then(|setting| setting.value.known());
        enabled.is_some_and(|value| value.trim().eq_ignore_ascii_case("true"))
            && self.versions.meets(VersionSet::between((3, 4, 0), (4, 0, 0)))
    }
}

//! The controllers that a node names, and whether it is meant to be one of them.

use std::borrow::Cow;

use super::node::Node;
use kraftlint_knowledge::kafka::setting::Setting;
use kraftlint_knowledge::kafka::version::VersionSet;
use kraftlint_knowledge::kafka::voter::{ParsedVoters, VoterList};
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
        ControllerAddress { host: address::to_lower_case(host), id, port }
    }
}

impl Node {
    /// The setting and the entries of the static voter list, if it is set.
    pub fn voters(&self) -> Option<(&Setting, VoterList<'_>)> {
        let setting = self.settings.get("controller.quorum.voters")?;
        let read = self.cache.voters.get_or_init(|| ParsedVoters::parse(&setting.value));
        Some((setting, read.view(&setting.value)))
    }

    /// The host in the node's own entry in its static voter list.
    pub(crate) fn host_as_voter(&self) -> Option<&str> {
        let (_, voters) = self.voters()?;
        voters.get(self.id()?)?.host()
    }

    /// The ids in the static voter list, sorted, if all of them are known.
    pub fn voter_ids(&self) -> Option<Vec<i32>> {
        let (_, voters) = self.voters()?;
        if voters.may_have_more || voters.invalid_entries().next().is_some() {
            return None;
        }
        let mut ids: Vec<i32> = voters.iter().map(|voter| voter.id).collect::<Option<_>>()?;
        ids.order();
        ids.dedup();
        if ids.is_empty() { None } else { Some(ids) }
    }

    /// Whether the node is one definition for the machines of all voters, such as a template in which only the id and some names
    /// differ.
    pub fn is_template_for_all_voters(&self) -> bool {
        let Some((_, voters)) = self.voters() else { return false };
        let has_unknown_id = self.id_setting().is_some_and(|id| id.value.known_str().is_none());
        if self.process.is_some() || !self.is_controller() || !has_unknown_id {
            return false;
        }
        let mut hosts = voters.iter().filter_map(|voter| voter.host());
        let Some(first) = hosts.next() else { return false };
        !address::stays_on_machine(first) && hosts.any(|other| other != first)
    }

    /// The node's list of voters or bootstrap servers.
    pub fn quorum_list(&self) -> Option<&Text> {
        let keys = ["controller.quorum.voters", "controller.quorum.bootstrap.servers"];
        keys.iter().find_map(|key| self.settings.get(key)).map(|setting| &setting.value)
    }

    /// The entries of [`Node::quorum_list`], sorted. `None` if there are none, or if a part is unknown.
    pub fn quorum_addresses(&self) -> Option<Vec<ControllerAddress<'_>>> {
        let mut addresses = Vec::new();
        match self.voters() {
            Some((_, voters)) if voters.may_have_more => return None,
            Some((_, voters)) => {
                for voter in voters.iter() {
                    addresses.push(ControllerAddress::new(Some(voter.id?), voter.host()?, voter.port()?));
                }
            }
            None => {
                for server in voter::bootstrap_servers(self.quorum_list()?.slice()) {
                    let address = server.address?;
                    addresses.push(ControllerAddress::new(None, address.host.known_str()?, address.port()?));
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
            None if self.is_complete() => Some(false),
            None => None,
        }
    }

    /// Whether the node's quorum list names several hosts, not counting loopback addresses.
    pub fn quorum_spans_hosts(&self) -> bool {
        let Some(list) = self.quorum_list() else { return false };
        let mut hosts: Vec<&str> = match self.voters() {
            Some((_, voters)) => voters.iter().filter_map(|voter| voter.host()).collect(),
            None => voter::bootstrap_servers(list.slice())
                .iter()
                .filter_map(|server| server.address?.host.known_str())
                .collect(),
        };
        hosts.retain(|host| !address::is_loopback(host));
        // No sorting is needed: one entry remains only if all hosts are equal.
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
        let enabled = migration.and_then(|setting| setting.value.known_str());
        let releases_with_migration = || VersionSet::between((3, 4, 0), (4, 0, 0));
        enabled.is_some_and(|value| value.trim().eq_ignore_ascii_case("true"))
            && self.versions.intersects(releases_with_migration())
    }
}

//! The controllers that a node names, and whether it is meant to be one of them.

use std::borrow::Cow;

use crate::node::Node;
use knowledge::kafka::version::VersionSet;
use knowledge::kafka::{address, voter};
use reading::sort::Order as _;
use reading::text::Text;

/// A voter, or a bootstrap server of the quorum.
#[derive(Debug, PartialEq, Eq, PartialOrd, Ord)]
pub struct Address<'n> {
    /// In lower case. Each loopback address is `localhost`.
    pub host: Cow<'n, str>,
    /// A bootstrap server has none.
    pub id: Option<i32>,
    /// Its port.
    pub port: u16,
}

impl<'n> Address<'n> {
    fn new(id: Option<i32>, host: &'n str, port: u16) -> Address<'n> {
        let host = if address::is_loopback(host) { "localhost" } else { host };
        Address { host: address::lower(host), id, port }
    }
}

/// Its list of voters or bootstrap servers.
pub fn list(node: &Node) -> Option<&Text> {
    let keys = ["controller.quorum.voters", "controller.quorum.bootstrap.servers"];
    keys.iter().find_map(|key| node.settings.get(key)).map(|setting| &setting.value)
}

/// The entries of that list, sorted. `None` if there are none, or if a part is unknown.
pub fn addresses(node: &Node) -> Option<Vec<Address<'_>>> {
    let mut all = Vec::new();
    match node.voters() {
        Some((_, voters)) if voters.incomplete => return None,
        Some((_, voters)) => {
            for voter in voters.iter() {
                all.push(Address::new(Some(voter.id?), voter.host()?, voter.port()?));
            }
        }
        None => {
            for server in voter::bootstrap_servers(list(node)?.slice()) {
                all.push(Address::new(None, server.address?.host.known()?, server.address?.port()?));
            }
        }
    }
    all.order();
    (!all.is_empty()).then_some(all)
}

/// Whether the node names static voters; `None` if that is unknown.
pub fn has_static_voters(node: &Node) -> Option<bool> {
    match node.settings.get("controller.quorum.voters") {
        Some(setting) if setting.value.slice().is_all_hole() => None,
        Some(setting) => Some(!setting.value.as_str().trim().is_empty()),
        None => node.is_complete().then_some(false),
    }
}

/// Are its controllers on several machines?
pub fn spans_hosts(node: &Node) -> bool {
    let Some(list) = list(node) else { return false };
    let mut hosts: Vec<&str> = match node.voters() {
        Some((_, voters)) => voters.iter().filter_map(|voter| voter.host()).collect(),
        None => {
            voter::bootstrap_servers(list.slice()).iter().filter_map(|s| s.address?.host.known()).collect()
        }
    };
    hosts.retain(|host| !address::is_loopback(host));
    hosts.dedup();
    hosts.len() > 1
}

/// Is it a controller? Without valid roles, it is meant as one if it is among its own voters, or opens a controller listener.
pub fn is_meant_as_controller(node: &Node) -> bool {
    if node.is_controller() || node.is_broker() || !node.is_kraft() {
        return node.is_controller();
    }
    match node.voters().zip(node.id()) {
        Some(((_, voters), id)) => voters.get(id).is_some(),
        None => node.controller_listeners().is_some_and(|listeners| !listeners.is_empty()),
    }
}

/// The same, or its roles are unknown.
pub fn may_be_controller(node: &Node) -> bool {
    node.roles().is_none() || is_meant_as_controller(node)
}

/// Does it connect to the controllers? A ZooKeeper-mode broker does while it migrates.
pub fn needs_controllers(node: &Node) -> bool {
    if node.is_kraft() {
        return true;
    }
    let flag = node.settings.get("zookeeper.metadata.migration.enable").and_then(|flag| flag.value.known());
    flag.is_some_and(|flag| flag.trim().eq_ignore_ascii_case("true"))
        && node.versions.meets(VersionSet::between((3, 4, 0), (4, 0, 0)))
}

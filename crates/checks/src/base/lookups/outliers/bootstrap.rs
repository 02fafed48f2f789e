//! The bootstrap servers that a node was meant to have. These lists need not be equal, so only wrong entries count.

use super::majority::have;
use super::outlier::{ComparableNodes, IntendedPart, Outlier};
use super::quorum_list::{AgreedEntry, QuorumList};
use crate::base::diagnostic::rule_properties::OutlierMistake;
use crate::base::lookups::dynamic_quorum::{SERVERS, bootstrap_servers};
use crate::base::prelude::*;
use kraftlint_knowledge::kafka::voter::{self, BootstrapServer};
use kraftlint_model::network::node_links::{ClusterLinks, NodeLink};

pub(super) fn find<'m>(peers: &ComparableNodes<'_, 'm>) -> Vec<Outlier<'m>> {
    let usual = QuorumList::bootstrap_servers(peers).entries;
    let (agreeing, others): (Vec<&Node>, Vec<&Node>) = peers
        .iter()
        .filter(|node| bootstrap_servers(node).is_some())
        .partition(|node| distinct(servers(node).iter().map(entry)) == usual);
    let (Some(witness), false) = (agreeing.first(), others.is_empty()) else { return Vec::new() };

    let links = ClusterLinks::new(peers.cx.model, peers.cluster);
    let mut found = Vec::new();
    for node in others {
        let Some(changes) = changes(node, links.listed_on(witness)) else { continue };
        let meant = Vec::from_iter(changes.iter().map(|change| change.meant.as_str()));
        let reason = have(&agreeing, join_names(&meant));
        found.push(Outlier::new(node, changes, reason));
    }
    found
}

fn servers(node: &Node) -> Vec<BootstrapServer<'_>> {
    bootstrap_servers(node).map(|setting| voter::bootstrap_servers(setting.value.slice())).unwrap_or_default()
}

fn entry<'m>(server: &BootstrapServer<'m>) -> AgreedEntry<'m> {
    let address = server.address.filter(|address| address.skipped_prefix.is_none());
    AgreedEntry {
        id: None,
        host: address.and_then(|own| own.host.known_str()),
        port: address.and_then(|own| own.port()),
    }
}

/// Replaces the entries that the `usual` list lacks with those that only it has.
fn changes<'m>(node: &'m Node, usual: &[NodeLink<'_>]) -> Option<Vec<IntendedPart<'m>>> {
    let own = servers(node);
    let is_same = |server: &BootstrapServer<'_>, link: &NodeLink<'_>| {
        server.entry.as_str() == link.address.entry.as_str()
    };
    let extra = Vec::from_iter(own.iter().filter(|server| !usual.iter().any(|link| is_same(server, link))));
    let missing = Vec::from_iter(usual.iter().filter(|link| !own.iter().any(|server| is_same(server, link))));

    let whole = bootstrap_servers(node)?.value.slice().trim();
    let meant = usual.first()?.address.setting.value.known_str()?.trim();
    // One port that does not work may be the slip of that controller.
    let is_no_witness = usual.iter().all(|link| link.barrier().is_some())
        || missing.iter().all(|link| link.barrier().is_some_and(|barrier| barrier.is_about_host()));
    if extra.is_empty() || whole.has_hole() || is_no_witness {
        return None;
    }

    let change =
        |written, meant| IntendedPart::new(OutlierMistake::BootstrapServers, SERVERS, written, meant);
    if extra.len() != missing.len() {
        return (extra.len() == own.len()).then(|| vec![change(whole, meant)]);
    }
    Some(
        extra
            .iter()
            .zip(missing)
            .map(|(server, link)| change(server.entry, link.address.entry.as_str()))
            .collect(),
    )
}

//! KL120: localhost in the voter list of nodes that do not share a network stack.

use crate::base::prelude::*;
use kraftlint_model::network::node_links::{AddressSource, LinkBarrier, NodeLink, PeerIndex};

pub(crate) fn check(cx: &OneCluster<'_>, out: &mut Sink) {
    let mut hits = Vec::from_iter(cx.links.listed.iter().filter(|link| is_loopback_voter(link)));
    if hits.is_empty() {
        return;
    }
    let on_loopback = PeerIndex::new(cx.model, cx.cluster, |node| lists_only_loopback(cx, node));
    hits.retain(|link| is_elsewhere(cx, link, &on_loopback));
    hits.dedup_by_key(|link| link.from.node_ref);

    let Some(first) = hits.first() else { return };
    let host = first.address.address.host.as_str();
    let id = first.address.entry.as_str().split('@').next().unwrap_or_default();
    let message = format!(
        "{} looks for voter {id} at {host}, which is its own loopback address, but the nodes do not share \
         a network namespace",
        first.from.title(),
    );
    // The name of a container does not count on other machines.
    let is_together = cx.members().all(|other| other.project() == first.from.project());
    let name = cx.wording(if is_together { first.from.process } else { None }).own_name;
    let mut finding = Finding::at(Code::KL120, first.address.entry, message)
        .label("on each node, this is the node itself")
        .help(match hits.len() < cx.listed().len() {
            true => "A node that looks for a voter at its own address never reaches that voter.",
            false => "Each node only connects to itself, so they never elect a common leader, and all of them shut down.",
        })
        .advise(format!("List each controller by an address that every node can reach, such as {name}."))
        .key("controller.quorum.voters");
    for link in &hits {
        finding =
            finding.node(link.from).related_value(link.address.entry, format!("on {}", link.from.title()));
    }
    out.push(finding);
}

fn is_loopback_voter(link: &NodeLink<'_>) -> bool {
    link.address.source == AddressSource::Voter && link.address.host().is_some_and(address::is_loopback)
}

fn lists_only_loopback(cx: &OneCluster<'_>, node: &Node) -> bool {
    let list = cx.links.listed_on(node);
    !list.is_empty() && list.iter().all(is_loopback_voter)
}

/// `on_loopback` has the nodes whose voters are all on loopback.
fn is_elsewhere(cx: &OneCluster<'_>, link: &NodeLink<'_>, on_loopback: &PeerIndex<'_>) -> bool {
    let (node, list) = (link.from, cx.links.listed_on(link.from));
    if link.is_identified && matches!(link.barrier(), Some(LinkBarrier::Localhost)) {
        return true;
    }

    // Voters that all have the same port cannot be on one host. A single wrong port is for KL116 or KL117.
    let port = link.address.port();
    let have_one_port =
        port.is_some() && list.len() > 1 && list.iter().all(|other| other.address.port() == port);
    // A node's own entry is fine for a single node, but not if a node elsewhere has such a list, too.
    let is_copied = node.id().is_some()
        && link.address.id == node.id()
        && on_loopback.node_in_other_stack(cx.model, node).is_some();
    (have_one_port || is_copied) && lists_only_loopback(cx, node)
}

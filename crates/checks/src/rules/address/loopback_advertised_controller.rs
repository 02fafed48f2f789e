//! KL229: controllers that advertise localhost to nodes elsewhere.
//!
//! Source: `KafkaRaftClient`, `UpdateVoterHandler` (3.9 … 4.4): from 3.9 on, the leader sends the addresses that it advertises.
//! Booted clusters of 3.9.2 and 4.3.1 with a wrong address in a dynamic quorum.

use crate::base::lookups::outliers::outlier::may_be_one_host;
use crate::base::prelude::*;
use kraftlint_model::network::node_links::PeerIndex;

pub(crate) fn check(cx: &OneCluster<'_>, out: &mut Sink) {
    let sends = VersionSet::since((3, 9, 0));
    let peers = PeerIndex::new(cx.model, cx.cluster, |n| n.is_controller() || n.is_broker());
    let mut found: Option<Finding> = None;
    for node in cx.members().filter(|n| n.is_controller() && n.versions.intersects(sends)) {
        let (Some((_, names)), Some((setting, advertised))) = (node.controller_names(), node.advertised())
        else {
            continue;
        };
        let wrong = advertised.iter().find(|l| {
            names.iter().any(|n| n.as_str().eq_ignore_ascii_case(l.name))
                && l.host().is_some_and(address::is_loopback)
        });
        // One text may stand for several machines or pods.
        let is_several = node.is_template_for_all_voters()
            || cx.model.instance_count(node).is_some_and(|copies| copies > 1);
        let peer = peers.concurrent_node_in_other_stack(cx.model, node).or(is_several.then_some(node));
        let (Some(wrong), is_apart) = (wrong, peer.is_some()) else { continue };
        let is_dynamic = node.voters().is_none_or(|(_, v)| v.is_empty());
        let Some(peer) = peer.or_else(|| with_other_address(cx, node).filter(|_| is_dynamic)) else {
            continue;
        };
        // Usually all controllers have the same mistake.
        if let Some(finding) = found.take() {
            let message = format!("{} advertises it too", node.title());
            found = Some(finding.related_value(wrong.entry, message).node(node));
            continue;
        }
        let other = if peer == node {
            "the other controllers are elsewhere".to_owned()
        } else if is_apart {
            format!("{} is not on the same host", peer.title())
        } else {
            format!("{} seems to be on another host", peer.title())
        };
        let list =
            if is_dynamic { "controller.quorum.bootstrap.servers" } else { "controller.quorum.voters" };
        let is_certain = is_apart && is_dynamic && node.versions.is_subset_of(sends);
        let message = format!("the controller {} advertises {}, but {other}", node.title(), wrong.host);
        found = Some(
            Finding::at(Code::KL229, wrong.entry, message)
                .label("the other nodes connect to themselves instead")
                .severity(if is_certain { Severity::Error } else { Severity::Warning })
                .related(
                    peer.anchor,
                    if peer == node { "applies to several nodes" } else { "a node elsewhere" },
                )
                .help(
                    "From Kafka 3.9 on, the other nodes connect to the leader at the address that it \
                     advertises, so each of them connects to itself.",
                )
                .advise(format!(
                    "Advertise the host that is in {list}, or remove this entry and give the listener that host."
                ))
                .node(node)
                .key(setting.key()),
        );
    }
    out.extend(found);
}

/// A node that looks for the `controller` at another host than its own. That proves nothing: one machine may have both names.
fn with_other_address<'m>(cx: &OneCluster<'m>, controller: &Node) -> Option<&'m Node> {
    for link in cx.links.listed.iter().filter(|link| link.to == Some(controller)) {
        let (Some(own), Some(asked)) = (link.from.machine_address(), link.address.host()) else { continue };
        let is_other = !address::stays_on_machine(asked)
            && !own.eq_ignore_ascii_case(asked)
            && !may_be_one_host(own, asked);
        let is_beside = cx.model.share_network_stack(link.from, controller) == Some(true)
            || controller.machine().is_some_and(|machine| link.from.machine() == Some(machine));
        if is_other && !is_beside {
            return Some(link.from);
        }
    }
    None
}

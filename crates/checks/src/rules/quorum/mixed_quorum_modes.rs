//! KL122: a node without static voters in a cluster whose controllers have them, and the other way round.
//!
//! Source: booted clusters of 3.9.2 and 4.3.1.

use crate::base::prelude::*;
use kraftlint_knowledge::script::FormatCall;

const SERVERS: &str = "controller.quorum.bootstrap.servers";

pub(crate) fn check(cx: &OneCluster<'_>, out: &mut Sink) {
    let nodes: Vec<&Node> = cx.members().filter(|n| n.is_kraft()).collect();
    let is_dynamic = is_formatted_as_dynamic(cx, &nodes);
    let servers =
        |n: &Node| -> bool { n.has_static_voters() == Some(false) && n.settings.get(SERVERS).is_some() };
    let listed =
        |n: &Node| n.has_static_voters() == Some(true) && n.voters().is_some_and(|(_, v)| !v.is_empty());
    let find =
        |wanted: &dyn Fn(&Node) -> bool| nodes.iter().copied().find(|n| n.is_controller() && wanted(n));
    let (fixed, dynamic) = (find(&listed), find(&servers));
    for node in nodes.iter().copied() {
        let runs_with = |peer: &Node| {
            node.id().zip(peer.id()).is_some_and(|(a, b)| a != b) && cx.model.run_together(node, peer)
        };
        let found = match (fixed, dynamic) {
            (Some(controller), _) if !is_dynamic && servers(node) && runs_with(controller) => {
                let found = node.settings.get(SERVERS).zip(controller.voters());
                found.map(|(own, (theirs, _))| lacks_voters((node, own), (controller, theirs)))
            }
            (None, Some(controller)) if listed(node) && runs_with(controller) => {
                let found = node.voters().zip(controller.settings.get(SERVERS));
                found.map(|((own, _), theirs)| has_leftover((node, own), (controller, theirs)))
            }
            _ => None,
        };
        out.extend(found);
    }
}

/// Directories that were formatted for a dynamic quorum count more than a leftover list.
fn is_formatted_as_dynamic(cx: &OneCluster<'_>, nodes: &[&Node]) -> bool {
    let formats = || nodes.iter().flat_map(|n| &n.format_calls).chain(&cx.cluster.formats);
    let founds = |format: &FormatCall| format.standalone.is_some() || format.initial_controllers.is_some();
    let joins = |format: &FormatCall| format.no_initial_controllers.is_some();
    // A node that waits to join only suggests a dynamic quorum. The commands of the listed voters know better.
    let is_static = |n: &&Node| {
        n.is_controller() && n.has_static_voters() == Some(true) && !n.format_calls.iter().all(joins)
    };
    formats().any(founds) || formats().any(joins) && !nodes.iter().any(is_static)
}

type Own<'n> = (&'n Node, &'n Setting);

fn lacks_voters((node, own): Own<'_>, (controller, theirs): Own<'_>) -> Finding {
    let message = format!(
        "{} has no controller.quorum.voters, but the controller {} has a static list",
        node.title(),
        controller.title()
    );
    Finding::at(Code::KL122, own.place(), message)
        .label("only works with a dynamic quorum")
        .related_value(theirs.place(), "the static voters")
        .help(
            "In a quorum with static voters, a node without the list follows the leader, but never registers. Replace this setting with \
             controller.quorum.voters, with the same value as on the controllers.",
        )
        .node(node)
        .node(controller).harm(ClusterDamage::Stops(vec![node.node_ref]))
        .keys([SERVERS, "controller.quorum.voters"])
}

fn has_leftover((node, own): Own<'_>, (controller, theirs): Own<'_>) -> Finding {
    let message = format!(
        "{} has static voters, but the controller {} is part of a dynamic quorum",
        node.title(),
        controller.title()
    );
    Finding::at(Code::KL122, own.place(), message)
        .label("only used to find the first controller")
        .related_value(theirs.place(), "makes the quorum dynamic")
        .severity(Severity::Info)
        .effect(Effect::Hygiene, None)
        .help("This works, but the list is not updated when controllers change. Use controller.quorum.bootstrap.servers on every node.")
        .node(node)
        .node(controller)
        .keys(["controller.quorum.voters", SERVERS])
}

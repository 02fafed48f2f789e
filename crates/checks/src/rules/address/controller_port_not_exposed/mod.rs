//! KL240 and the founding check "controller port": each address at which a node looks for a controller must lead to that controller's
//! listener.
//!
//! KL240 reports a port that is closed, because it is not published or because of a firewall. The controller still starts, but no other
//! node can request its vote or follow it. KL117 and KL124 report a wrong port.

mod reason;
mod unpublished;

use std::collections::BTreeMap;

use super::firewall;
use crate::base::finding::alike;
use crate::base::founding_rule::{
    FixedMembers, FoundingCheck, FoundingContext, FoundingOutcome, FoundingPremise, FoundingResult,
    FoundingRule, Inconclusive, SERVERS, USES_ZOOKEEPER, VOTERS, does_not_apply,
};
use crate::base::lookups::dynamic_quorum;
use crate::base::prelude::*;
use crate::base::wording::gap_kinds;
use kraftlint_model::network::node_links::{LinkBarrier, LinkOutcome, NodeLink, UnknownRoute};

const NAMES: &str = "controller.listener.names";

pub(crate) const CHECK: FoundingRule = FoundingRule {
    check: FoundingCheck::ControllerPort,
    judge,
    relies_on: FoundingPremise {
        port: Some(port),
        ..FoundingPremise::on(&["listeners", NAMES, VOTERS, SERVERS], FixedMembers::Any)
    },
};

/// Reports closed controller ports. If there are none, the check only holds if the files show an open route to each controller.
fn judge(cx: &FoundingContext<'_>, out: &mut Sink) -> FoundingResult {
    let closed = closed_ports(cx);
    if !closed.is_empty() {
        out.extend(closed);
        return Ok(FoundingOutcome::Broken);
    }

    if cx.uses_zookeeper() {
        return does_not_apply(USES_ZOOKEEPER);
    }
    if cx.operator_sets(&["listeners", VOTERS, SERVERS]) {
        return does_not_apply("the operator opens it");
    }

    for node in cx.quorum_users() {
        let written = cx.quorum(node)?;
        if cx.links.listed_on(node).len() != list::non_empty_elements(written.value.slice()).count() {
            return Err(cx.missing(node, written.key()));
        }
    }
    let blocked = cx.links.to_controllers.iter().filter(|link| link.barrier().is_some());
    for link in cx.links.listed.iter().chain(blocked).filter(|link| !is_to_stray_voter(cx, link)) {
        has_open_port(cx, link)?;
    }
    // A template represents all controllers, but a node with an id only represents itself, so the others must be in the files too.
    if cx.links.listed.iter().any(|link| !link.is_identified && link.to.and_then(Node::id).is_some()) {
        cx.all_nodes()?;
    }

    Ok(FoundingOutcome::Holds(reason::why_open(cx)))
}

/// Whether the link goes to a voter that has no node, and that most nodes do not list. The check of the voters covers that.
fn is_to_stray_voter(cx: &FoundingContext<'_>, link: &NodeLink<'_>) -> bool {
    let Some(id) = link.address.id.filter(|_| link.to.is_none()) else { return false };
    let lacks_it = |node: &&Node| node.voter_ids().is_some_and(|ids| !ids.contains(&id));
    2 * cx.kraft_nodes().filter(lacks_it).count() > cx.kraft_nodes().count()
}

/// One finding for each controller whose port is closed.
fn closed_ports(cx: &FoundingContext<'_>) -> Sink {
    let mut by_controller: BTreeMap<NodeRef, &NodeLink<'_>> = BTreeMap::new();
    for link in cx.links.quorum_links() {
        let is_closed = matches!(
            link.barrier(),
            Some(LinkBarrier::Firewall(_) | LinkBarrier::Unpublished | LinkBarrier::PublishedElsewhere(_))
        );
        if let Some(to) = link.to
            && is_closed
            && to.is_meant_as_controller()
            && !differs_from_own_entry(link, to)
            && !dynamic_quorum::has_other_port(cx, link)
        {
            by_controller.entry(to.node_ref).or_insert(link);
        }
    }

    let (mut found, mut in_scripts) = (Sink::new(), Sink::new());
    for link in by_controller.into_values() {
        let Some((to, port)) = link.to.zip(link.address.port()) else { continue };
        match link.barrier() {
            Some(LinkBarrier::Firewall(wall)) if to.host.is_none() => {
                in_scripts.push(firewall::before_controller(to, port, wall))
            }
            Some(LinkBarrier::Firewall(wall)) => found.push(firewall::before_controller(to, port, wall)),
            _ => found.extend(unpublished::finding(cx, link)),
        }
    }
    // One firewall script may apply to several controllers, so it is reported once.
    found.extend(alike::once_per_place(in_scripts));
    found
}

/// Whether the link uses another port than the controller lists for itself. Then the voter lists differ, and KL116 says which is wrong.
fn differs_from_own_entry(link: &NodeLink<'_>, to: &Node) -> bool {
    let Some(own) = link.address.id.and_then(|id| to.voters()?.1.get(id)) else { return false };
    own.port() != link.address.port() && !own.host().is_some_and(address::is_loopback)
}

/// Fails with what is missing, unless the files show that the link's port leads to a controller listener.
fn has_open_port(cx: &FoundingContext<'_>, link: &NodeLink<'_>) -> Result<(), Inconclusive> {
    let NodeLink { from, address: asked, to, .. } = *link;
    let to = to.unwrap_or(from);
    let no_way =
        || format!("the files do not show that port {} reaches a controller listener", asked.address.port);

    Err(match link.outcome {
        // The port is right. The check of the voters covers the host.
        LinkOutcome::Reaches(..)
        | LinkOutcome::Unknown(UnknownRoute::SecondAddress(_))
        | LinkOutcome::Blocked(LinkBarrier::AtOtherAddress(_)) => {
            return Ok(());
        }
        LinkOutcome::Blocked(_) => Inconclusive::undecided(no_way(), asked.entry.span()),
        LinkOutcome::Unknown(UnknownRoute::Address) => cx.missing(from, asked.setting.key()),
        LinkOutcome::Unknown(UnknownRoute::Node) => {
            cx.all_nodes()?;
            Inconclusive::undecided(no_way(), asked.entry.span())
        }
        LinkOutcome::Unknown(UnknownRoute::Listeners) => {
            cx.value(to, NAMES)?;
            cx.missing(to, "listeners")
        }
        LinkOutcome::Unknown(UnknownRoute::Ports) => {
            let place = cx.process_of(to).and_then(|process| process.instance.ports_key).unwrap_or(to.anchor);
            Inconclusive::to_supply(
                format!("the ports that {to} publishes are not known"),
                place,
                gap_kinds::ports(cx, to),
            )
        }
        LinkOutcome::Unknown(UnknownRoute::Forwarded) => {
            Inconclusive::undecided(no_way(), asked.entry.span())
        }
        LinkOutcome::Unknown(UnknownRoute::UnusedFile) => Inconclusive::beyond_files(
            format!("the files do not show how {from} reaches the containers"),
            asked.entry.span(),
            GapKind::FileBesideContainers,
        ),
        LinkOutcome::Unknown(UnknownRoute::Interface(listener)) => {
            let what = format!(
                "{to} listens on {}, but the nodes look for it at {}",
                listener.host, asked.address.host
            );
            Inconclusive::to_supply(what, listener.entry.span(), GapKind::OtherAddress)
        }
        LinkOutcome::Unknown(UnknownRoute::Firewall(wall)) => Inconclusive::to_supply(
            format!("a firewall may block the controller port of {to}"),
            wall.rule.place,
            GapKind::PossibleBarrier,
        ),
    })
}

/// The controller port that must be open. `None` for a single node, which reaches itself whatever is closed.
fn port(cx: &FoundingContext<'_>) -> Option<u16> {
    if cx.is_single_node() {
        return None;
    }
    cx.kraft_nodes().find_map(|node| node.controller_listeners()?.first()?.port())
}

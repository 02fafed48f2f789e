//! Which nodes may share an id, because only one of them runs at a time.

use crate::base::founding_rule::Inconclusive;
use crate::base::lookups::voter_lists::is_own_address;
use crate::base::prelude::*;

/// Those of the `nodes`, which have one id, that are not alternatives.
pub(super) fn clashing<'m>(cx: &OneCluster<'_>, nodes: &[&'m Node]) -> Vec<&'m Node> {
    let mut clashing = nodes.to_vec();
    clashing.retain(|node| nodes.iter().any(|other| other != node && clash(cx, node, other)));
    clashing
}

/// Makes sure that a node with 0 replicas only stands in for the running one. At another address, it may be a further node.
pub(super) fn only_stand_in(cx: &Context<'_>, id: i32, nodes: &[&Node]) -> Result<(), Inconclusive> {
    let Some(running) = nodes.iter().find(|node| !cx.model.is_scaled_to_zero(node)) else { return Ok(()) };
    let is_elsewhere = |node: &Node| advertised(node).zip(advertised(running)).is_some_and(|(a, b)| a != b);
    let Some(parked) = nodes.iter().find(|node| cx.model.is_scaled_to_zero(node) && is_elsewhere(node))
    else {
        return Ok(());
    };

    let what = format!("if {parked} is scaled up from 0 replicas, it will share id {id} with {running}");
    let place = parked.id_setting().map_or(parked.anchor, |setting| setting.value.span());
    Err(Inconclusive::to_supply(what, place, GapKind::SpareWithSameId))
}

/// Says why these nodes may share their id.
pub(super) fn describe(cx: &Context<'_>, id: i32, nodes: &[&Node]) -> String {
    let why = match nodes.iter().find(|node| cx.model.is_scaled_to_zero(node)) {
        Some(parked) => format!("{parked} has 0 replicas"),
        None if nodes.iter().all(|node| !profiles(cx, node).is_empty()) => {
            "are in different profiles".to_owned()
        }
        None => "never run together".to_owned(),
    };
    format!("{} share id {id}, but {why}", join_nodes(nodes))
}

fn clash(cx: &OneCluster<'_>, a: &Node, b: &Node) -> bool {
    if cx.model.run_together(a, b) {
        return true;
    }
    cx.model.is_scaled_to_zero(a) == cx.model.is_scaled_to_zero(b)
        && (needs_profile_of(cx, a, b) || needs_profile_of(cx, b, a))
}

/// Does `node` need a voter whose profile also starts the `other` one?
fn needs_profile_of(cx: &OneCluster<'_>, node: &Node, other: &Node) -> bool {
    let Some((_, voters)) = node.voters() else { return false };

    let (mut is_listed, mut starts_other) = (false, false);
    for voter in voters.iter() {
        // With several services at its address, either profile will do.
        let mut there = cx.members().filter(|member| is_at(cx, member, &voter));
        let (Some(only), None) = (there.next(), there.next()) else { continue };

        let (needed, of_other) = (profiles(cx, only), profiles(cx, other));
        is_listed |= only == node;
        starts_other |= !needed.is_empty() && needed.iter().all(|profile| of_other.contains(profile));
    }

    let is_further_broker = !node.is_controller() && advertised(node) != advertised(other);
    starts_other && (is_listed || is_further_broker)
}

fn is_at(cx: &Context<'_>, node: &Node, voter: &Voter<'_>) -> bool {
    let has_port = node.listeners().is_none_or(|(_, all)| all.iter().any(|own| own.port() == voter.port()));
    node.is_controller() && has_port && is_own_address(cx.model, node, voter)
}

/// The host and the port that it advertises first, also by default.
fn advertised(node: &Node) -> Option<(&str, u16)> {
    let (_, listeners) = node.advertised().or_else(|| node.listeners())?;
    let first = listeners.iter().next()?;
    first.host().zip(first.port())
}

fn profiles<'m>(cx: &Context<'m>, node: &Node) -> Vec<&'m str> {
    cx.process_of(node)
        .into_iter()
        .flat_map(|process| &process.workload().profiles)
        .map(Text::as_str)
        .collect()
}

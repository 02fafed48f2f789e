//! Each port at which a node looks for a controller leads to a controller listener.

use std::collections::BTreeSet;

use super::addresses;
use super::outcome::{
    Founding, FoundingCheck, Judgement, Members, Missing, Outcome, Reliance, SERVERS, Subject,
    USES_ZOOKEEPER, VOTERS, does_not_apply,
};
use crate::rules::lookups::quorum_addresses::{self, QuorumAddress};
use crate::rules::platform::wording::supply;
use crate::rules::prelude::*;
use model::connections::{Route, Wanted};
use model::is_local;
use model::quorum::may_be_controller;

const NAMES: &str = "controller.listener.names";

const RELIES_ON: Reliance =
    Reliance { port: Some(port), ..Reliance::on(&["listeners", NAMES, VOTERS, SERVERS], Members::Any) };

pub(crate) const CHECK: Founding =
    Founding { check: FoundingCheck::ControllerPort, judge, is_broken_by, relies_on: RELIES_ON };

fn is_broken_by(finding: &Finding) -> bool {
    match finding.code {
        Code::KL211 | Code::KL229 | Code::KL240 => true,
        Code::KL117 | Code::KL124 => finding.has_key("listeners"),
        Code::KL250 | Code::KL251 => finding.has_key(NAMES),
        _ => false,
    }
}

fn judge(cx: &Subject<'_>, _: &mut Sink) -> Judgement {
    if cx.uses_zookeeper() {
        return does_not_apply(USES_ZOOKEEPER);
    }
    if cx.operator_sets(&["listeners", VOTERS, SERVERS]) {
        return does_not_apply("the operator opens it");
    }

    let controllers = Vec::from_iter(cx.kraft_nodes().filter(|node| may_be_controller(node)));
    let (mut ports, mut tried) = (BTreeSet::new(), HashSet::default());
    for node in cx.kraft_nodes() {
        let key = cx.quorum(node)?.key();
        for asked in quorum_addresses::all(node).ok_or_else(|| cx.missing(node, key))? {
            let port = asked.address.port().ok_or_else(|| cx.missing(node, key))?;
            ports.insert(port);

            // The nodes of one deployment take the same way.
            if tried.insert((asked.entry.as_str(), node.process.map(|at| at.deployment))) {
                follow(cx, node, &asked, port, &controllers)?;
            }
        }
    }

    let ports = Vec::from_iter(ports.iter().map(u16::to_string));
    Ok(Outcome::Holds(format!("each controller listens where the nodes look for it: {}", join_names(&ports))))
}

/// A single node reaches itself, whatever is closed.
fn port(cx: &Subject<'_>) -> Option<u16> {
    if cx.is_single_node() {
        return None;
    }
    cx.kraft_nodes().find_map(|node| node.controller_listeners()?.first()?.port())
}

fn follow(
    cx: &Subject<'_>,
    from: &Node,
    asked: &QuorumAddress<'_>,
    port: u16,
    controllers: &[&Node],
) -> Result<(), Missing> {
    let host = asked.address.host.known();
    let resolved = host.map_or(Resolved::Unknown, |host| cx.model.resolve(from, host));
    let is_direct = matches!(resolved, Resolved::Node(_) | Resolved::Own);

    let mut targets = match &resolved {
        Resolved::Node(node) => vec![*node],
        Resolved::Own if !host.is_some_and(address::is_loopback) => vec![from],
        Resolved::Outside(host) => cx.model.claimed_by(cx.cluster, host),
        _ => Vec::new(),
    };
    // Several nodes share a machine, and one of them has the port.
    let is_one_machine = !targets.is_empty() || is_direct;
    // A wrong id is for the check of the voters.
    if targets.iter().any(|node| asked.may_be(node)) {
        targets.retain(|node| asked.may_be(node));
    }
    targets.retain(|node| controllers.contains(node));
    if targets.is_empty() {
        targets.extend(controllers.iter().filter(|node| asked.may_be(node)));
    }

    let answers = |node: &&Node| is_served(cx, from, node, port, is_direct);
    match targets.iter().find(|node| !answers(node)) {
        None if targets.is_empty() => cx.all_nodes().and(Err(leads_nowhere(asked, port))),
        None => targets.iter().try_for_each(|node| is_bound_to(node, asked, port)),
        Some(_) if is_one_machine && targets.iter().any(answers) => Ok(()),
        Some(node) => Err(why_not(cx, node).unwrap_or_else(|| leads_nowhere(asked, port))),
    }
}

fn is_served(cx: &Subject<'_>, from: &Node, node: &Node, port: u16, is_direct: bool) -> bool {
    let maps_ports = node.process.is_some_and(|at| cx.model.maps_ports(at) != Some(false));
    let inner_port = match cx.model.through(node, port) {
        _ if is_direct || !maps_ports => port,
        Through::Direct => port,
        Through::To(published, target) if !is_local(published) => target,
        _ => return false,
    };

    let Route::Controller(answer) = Wanted::Controller.on_port(node, inner_port) else { return false };
    !answer.listener.host().is_some_and(address::is_loopback)
        || from == node
        || cx.model.may_share_host(from, node)
}

/// A listener with an address of its own only answers there. Rules know the addresses of containers.
fn is_bound_to(node: &Node, asked: &QuorumAddress<'_>, port: u16) -> Result<(), Missing> {
    let listeners = node.controller_listeners().unwrap_or_default();
    let Some(listener) = listeners.iter().find(|listener| listener.port() == Some(port)) else {
        return Ok(());
    };
    let Some((bound, wanted)) = listener.host().zip(asked.address.host.known()) else { return Ok(()) };
    if node.stack == Stack::Container || !addresses::differ(bound, wanted) {
        return Ok(());
    }

    let what = format!("{node} listens on {bound}, but the nodes look for it at {wanted}");
    let help = "Use the same address in both places, or leave the host out of the listener.";
    Err(Missing::to_supply(what, listener.entry.span(), help))
}

/// The unknown value that hides the way to the controller listener.
fn why_not(cx: &Subject<'_>, node: &Node) -> Option<Missing> {
    if let Err(missing) = cx.value(node, NAMES) {
        return Some(missing);
    }
    if node.controller_listeners().is_none_or(|all| all.iter().any(|listener| listener.port().is_none())) {
        return Some(cx.missing(node, "listeners"));
    }

    let instance = &cx.process_of(node)?.instance;
    if !instance.ports_incomplete && !instance.ports.iter().any(|port| port.published_unknown) {
        return None;
    }
    let what = format!("the ports that {node} publishes are not known");
    Some(Missing::to_supply(what, instance.ports_key.unwrap_or(node.anchor), supply::ports(cx, node)))
}

fn leads_nowhere(asked: &QuorumAddress<'_>, port: u16) -> Missing {
    let what = format!("the files do not show a way from port {port} to a controller listener");
    Missing::undecided(what, asked.entry.span())
}

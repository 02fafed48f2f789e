//! All nodes list the same voters, or look for the same controllers.

use std::collections::BTreeSet;

use super::addresses;
use super::outcome::{
    Founding, FoundingCheck, Judgement, Members, Missing, Outcome, ROLES, Reliance, SERVERS, Subject,
    USES_ZOOKEEPER, VOTERS, does_not_apply,
};
use crate::rules::lookups::voter_lists::leads_to;
use crate::rules::prelude::*;
use knowledge::kafka::voter;
use model::connections::{Peer, Route, Wanted};
use model::quorum::is_meant_as_controller;

const RELIES_ON: Reliance = Reliance::on(&[VOTERS, SERVERS, ROLES, "node.id"], Members::Controllers);

pub(crate) const CHECK: Founding =
    Founding { check: FoundingCheck::Voters, judge, is_broken_by, relies_on: RELIES_ON };

fn is_broken_by(finding: &Finding) -> bool {
    use Code::*;
    match finding.code {
        KL110 | KL111 | KL112 | KL113 | KL114 | KL116 | KL118 | KL119 | KL120 | KL122 | KL123 | KL124
        | KL128 | KL136 | KL140 | KL249 => true,
        KL940 => finding.has_key(VOTERS),
        KL117 => !finding.has_key("listeners"),
        _ => false,
    }
}

fn judge(cx: &Subject<'_>, _: &mut Sink) -> Judgement {
    let Some(first) = cx.kraft_nodes().next() else { return does_not_apply(USES_ZOOKEEPER) };
    if cx.operator_sets(&[VOTERS, SERVERS]) {
        return does_not_apply("the operator writes the voters");
    }

    let expected = cx.quorum(first)?;
    for node in cx.kraft_nodes() {
        let own = cx.quorum(node)?;
        let is_same_text = cx.value(node, own.key())? == expected.value.as_str().trim();
        let fits = match own.key() {
            SERVERS => leads_to_controller(cx, node, own),
            _ => is_same_text || has_same_voters(cx, node, first),
        };
        if !fits {
            let what =
                format!("the files do not show that {node} looks for the same controllers as the others");
            let help = "Use the names that the controllers have in their listeners.";
            return Err(Missing::beyond_files(what, own.value.span(), help));
        }
    }

    let compared = match first.voter_ids() {
        Some(ids) if !ids.is_empty() => fit_controllers(cx, &ids, expected)?,
        _ if expected.key() == VOTERS => return Err(cx.missing(first, VOTERS)),
        _ => "the bootstrap servers of every node lead to these controllers".to_owned(),
    };
    cx.all_nodes()?;
    addresses::fit_voters(cx)?;
    Ok(Outcome::Holds(compared))
}

/// Equal lists are of no use if the controllers have other ids.
fn fit_controllers(cx: &Subject<'_>, ids: &[i32], list: &Setting) -> Result<String, Missing> {
    let mut controllers = BTreeSet::new();
    let mut has_id_twice = false;
    for node in cx.kraft_nodes() {
        node.roles().ok_or_else(|| cx.missing(node, ROLES))?;
        if is_meant_as_controller(node) {
            has_id_twice |= !controllers.insert(node.id().ok_or_else(|| cx.missing(node, "node.id"))?);
        }
    }
    cx.all_nodes()?;

    // A repeated id is for the check of the ids.
    let are_voters =
        if has_id_twice { controllers.iter().all(|id| ids.contains(id)) } else { controllers.iter().eq(ids) };
    if !are_voters {
        let what = "the controllers here do not have the ids of the voters".to_owned();
        return Err(Missing::undecided(what, list.value.span()));
    }
    let noun = if ids.len() == 1 { "controller" } else { "controllers" };
    let ids = Vec::from_iter(ids.iter().map(i32::to_string));
    Ok(format!("every node lists the {noun} {}", join_names(&ids)))
}

/// The order does not count, and neither does another name for the same node.
fn has_same_voters(cx: &Subject<'_>, node: &Node, other: &Node) -> bool {
    let Some(((_, ours), (_, theirs))) = node.voters().zip(other.voters()) else { return false };
    let target = |from: &Node, voter: &Voter<'_>| match leads_to(cx.model, from, voter) {
        Resolved::Node(found) => Some(found.at),
        Resolved::Own => Some(from.at),
        _ => None,
    };
    let is_listed = |one: Voter<'_>| {
        let Some(same) = one.id.and_then(|id| theirs.get(id)) else { return false };
        one.entry.as_str().eq_ignore_ascii_case(same.entry.as_str())
            || target(node, &one).is_some_and(|at| target(other, &same) == Some(at))
    };
    ours.len() == theirs.len() && ours.iter().all(is_listed)
}

fn leads_to_controller(cx: &Subject<'_>, node: &Node, servers: &Setting) -> bool {
    let peer = Peer { model: cx.model, cluster: cx.cluster, node, wanted: Wanted::Controller };
    let addresses =
        voter::bootstrap_servers(servers.value.slice()).into_iter().filter_map(|server| server.address);
    let mut routes = addresses.filter_map(|address| Some(peer.route(address.host.known()?, address.port()?)));
    routes.any(|route| matches!(route, Route::Controller(_)))
}

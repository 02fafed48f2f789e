//! The answer if no two lists differ. It holds if all of them are known, and their links lead to the controllers.

use crate::base::founding_rule::{
    FoundingContext, FoundingOutcome, FoundingResult, Inconclusive, ROLES, SERVERS, USES_ZOOKEEPER, VOTERS,
    does_not_apply,
};
use crate::base::lookups::one_start::{is_one_start, with_variables};
use crate::base::prelude::*;
use kraftlint_model::network::node_links::{LinkOutcome, NodeLink, UnknownRoute};

pub(super) fn answer(cx: &FoundingContext<'_>) -> FoundingResult {
    let Some(first) = cx.kraft_nodes().next() else { return does_not_apply(USES_ZOOKEEPER) };
    if cx.operator_sets(&[VOTERS, SERVERS]) {
        return does_not_apply("the operator generates the voter list");
    }

    let is_static = cx.quorum(first)?.key() == VOTERS;
    let have_one_text = is_static && share_unknown_hosts(cx);
    for node in cx.quorum_users() {
        let list = cx.quorum(node)?;
        if !have_one_text {
            cx.value(node, list.key())?;
        }
        if (!is_static || list.key() == SERVERS) && !cx.links.listed_on(node).iter().any(names_controller) {
            let what =
                format!("the files do not show that {node} looks for the same controllers as the others");
            return Err(Inconclusive::beyond_files(what, list.value.span(), GapKind::OtherAddress));
        }
    }

    let compared = match is_static {
        true => listed_controllers(cx, first)?,
        false => "every node's bootstrap servers point to this cluster's controllers".to_owned(),
    };
    cx.all_nodes()?;
    cx.links.listed.iter().try_for_each(has_right_host)?;
    Ok(FoundingOutcome::Holds(compared))
}

/// Whether each node has the same list, in which Compose fills in hosts or ports from variables that are unknown.
fn share_unknown_hosts(cx: &FoundingContext<'_>) -> bool {
    let spelt = |node: &Node| {
        let list =
            cx.quorum(node).ok().filter(|list| list.key() == VOTERS && list.value.known_str().is_none())?;
        with_variables(cx.model, list.value.slice())
    };
    let mut lists = cx.quorum_users().map(spelt);
    let Some(first) = lists.next().flatten() else { return false };
    lists.all(|other| other.as_ref() == Some(&first)) && is_one_start(cx)
}

fn names_controller(link: &NodeLink<'_>) -> bool {
    link.is_identified && link.to.is_some_and(Node::is_meant_as_controller)
}

/// Equal lists are of no use unless each controller has an entry, and each entry a controller.
fn listed_controllers(cx: &FoundingContext<'_>, first: &Node) -> Result<String, Inconclusive> {
    let voters = first.voter_ids().filter(|ids| !ids.is_empty()).ok_or_else(|| cx.missing(first, VOTERS))?;
    let mut controllers = Vec::new();
    for node in cx.kraft_nodes() {
        node.roles().ok_or_else(|| cx.missing(node, ROLES))?;
        if node.is_meant_as_controller() {
            controllers.push(node.id().ok_or_else(|| cx.missing(node, "node.id"))?);
        }
    }
    cx.all_nodes()?;

    // A repeated id is for the check of the ids.
    if controllers.len() < voters.len() || controllers.iter().any(|id| voters.binary_search(id).is_err()) {
        let what = "the ids of the controllers in these files do not match the voter list".to_owned();
        return Err(Inconclusive::undecided(what, cx.quorum(first)?.value.span()));
    }

    let noun = if voters.len() == 1 { "voter" } else { "voters" };
    let ids = Vec::from_iter(voters.iter().map(i32::to_string));
    Ok(format!("every node lists {noun} {}", join_names(&ids)))
}

fn has_right_host(link: &NodeLink<'_>) -> Result<(), Inconclusive> {
    let (Some(to), listed) = (link.to, link.address.address.host) else { return Ok(()) };
    match link.outcome {
        LinkOutcome::Unknown(UnknownRoute::SecondAddress(own)) => {
            let what = format!("the voter list has {listed} for {to}, but its own address is {own}");
            Err(Inconclusive::to_supply(what, link.address.entry.span(), GapKind::OtherAddress))
        }
        LinkOutcome::Blocked(barrier) if barrier.is_about_host() => Err(Inconclusive::undecided(
            format!("{listed} does not resolve to {to}"),
            link.address.entry.span(),
        )),
        _ => Ok(()),
    }
}

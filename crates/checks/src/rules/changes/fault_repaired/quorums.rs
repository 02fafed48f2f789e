//! The repair of voters with which some nodes could elect a leader of their own, or none at all.

use super::steps::{self, describe_quorum};
use super::strays::StrayNodes;
use crate::base::changes::view::NodePair;
use crate::base::diagnostic::own_commands::ACCEPT;
use crate::base::lookups::dynamic_quorum::VOTERS;
use crate::base::lookups::founders::is_founder;
use crate::base::lookups::voter_lists::lone_voter;
use crate::base::prelude::*;
use crate::base::wording::repair_page::{LONE_VOTER, ONE_QUORUM};
use crate::rules::changes::advice::{full_stop, tools_before};
use crate::rules::changes::repairs::{RepairedNodes, stores_voters};
use kraftlint_model::network::node_links::initial_voters;

/// The disks of a dynamic quorum keep the voters that they were formatted with.
pub(super) fn first_voters(cx: &OneChange<'_>, repairs: &RepairedNodes) -> Option<Finding> {
    let nodes = Vec::from_iter(cx.later().filter(|new| repairs.first_voters.contains(&new.node_ref)));
    let message = format!(
        "this change repairs the initial controllers of {}, but a formatted disk keeps the old ones",
        join_nodes(&nodes)
    );
    let finding = Finding::new(Code::KL975, place_of_voters(nodes.first()?), message)
        .label("repaired")
        .help(
            "If the disks are not formatted yet, or the quorum has ever had a leader, just apply the change. Otherwise all nodes must start empty:",
        )
        .advise(Advice::Steps(steps::for_all_nodes(cx, None)))
        .key(VOTERS);
    Some(nodes.into_iter().fold(finding, Finding::node))
}

/// Its voter list, or else the option of the format command that stands for one.
fn place_of_voters(node: &Node) -> Span {
    if let Some((setting, _)) = node.voters() {
        return setting.place().span();
    }
    let Some(format) = node.likely_formats().first() else { return node.anchor };
    let list = format.initial_controllers.as_ref().map(Text::place);
    list.or(format.standalone).or(format.no_initial_controllers).unwrap_or(format.span)
}

/// The node with the wrong list may have the only metadata, so it must not simply be emptied.
pub(super) fn joined(cx: &OneChange<'_>, repairs: &RepairedNodes) -> Option<Finding> {
    let pairs = Vec::from_iter(cx.pairs().filter(|pair| repairs.own_quorums.contains(&pair.new.node_ref)));
    let NodePair { old, new } = *pairs.first()?;
    let is_static = old.voters().is_some() && !repairs.first_voters.contains(&new.node_ref);

    let what = if is_static { "voter list" } else { "format command" };
    let names = join_nodes(pairs.iter().map(|pair| pair.new));
    let message =
        format!("this change repairs the {what} of {names}, which may have run as a separate quorum");
    let mut finding = Finding::new(Code::KL975, place_of_voters(new), message)
        .label("repaired")
        .effect(Effect::DataAtRisk, None)
        .help(
            format!("Quorums cannot be merged: the one that loses the election loses its topics. If the nodes have never \
             run, accept this with {ACCEPT}."),
        )
        .key(VOTERS);
    for pair in &pairs {
        finding.add_node(pair.new.node_ref);
    }

    let (otherwise, steps) = way_back(cx, repairs, &pairs, is_static);
    Some(finding.advise(otherwise).advise(Advice::Steps(steps)))
}

/// The steps that keep the most disks, and the sentence that leads to them. The `strays` had the wrong voters.
fn way_back<'m>(
    cx: &OneChange<'m>,
    repairs: &RepairedNodes,
    strays: &[NodePair<'m>],
    is_static: bool,
) -> (String, Vec<Advice>) {
    let others = Vec::from_iter(cx.pairs().filter(|pair| !repairs.own_quorums.contains(&pair.new.node_ref)));
    if others.iter().any(|pair| repairs.has_wrong_disk(pair.new)) {
        return all_empty(cx);
    }

    if let [stray] = *strays
        && elect_without(cx, stray.old)
        && let Some(voter) = others.iter().find(|pair| pair.old.is_controller())
    {
        let steps =
            StrayNodes { cx, nodes: strays, others: &others, voter: *voter, may_have_joined: true }.steps();
        return ("Otherwise the other nodes keep their disks:".to_owned(), steps);
    }

    let fit_disks = strays.iter().all(|pair| !repairs.has_wrong_disk(pair.new) && !stores_voters(pair.new));
    let voters = lasting_voters(&others, strays);
    let Some(voter) = voters.first() else {
        return match strays {
            [stray] if is_static && fit_disks => (
                format!(
                    "Otherwise start or restart no node yet. All disks can stay if the others have followed {}:",
                    stray.new
                ),
                keep_disks(cx, *stray),
            ),
            _ => all_empty(cx),
        };
    };

    let may_have_followed = |stray: &NodePair<'_>| {
        stray.old.voter_ids().zip(voter.old.id()).is_some_and(|(ids, id)| ids.contains(&id))
    };
    let names = join_nodes(voters.iter().map(|pair| pair.new));
    if fit_disks && strays.iter().all(may_have_followed) {
        return (
            format!("Otherwise all disks can stay if the nodes have followed {names}:"),
            keep_disks(cx, *voter),
        );
    }
    let may_have_joined = fit_disks || voter.new.voters().is_none();
    let steps = StrayNodes { cx, nodes: strays, others: &others, voter: *voter, may_have_joined }.steps();
    (format!("Otherwise the quorum of {names} stays as it is:"), steps)
}

/// The earlier files may never have been deployed, so the first step looks for a healthy quorum.
fn all_empty(cx: &OneChange<'_>) -> (String, Vec<Advice>) {
    let one_quorum = format!("If it lists every node with a Lag of 0, stop here, and see {ONE_QUORUM}.");
    let check = cx.earlier().next().map(|old| describe_quorum(&tools_before(cx, old)).then(one_quorum));
    let from_each = "If the nodes run as separate clusters, copy from each of them, and only start one that is down \
        while it is cut off from the others.";
    let steps = check.into_iter().chain(steps::for_all_nodes(cx, Some(from_each))).collect();
    ("Otherwise, start again with empty disks:".to_owned(), steps)
}

/// Those of the `others` that vote before and after the change. Empty unless the `strays` only join them.
fn lasting_voters<'m>(others: &[NodePair<'m>], strays: &[NodePair<'_>]) -> Vec<NodePair<'m>> {
    let stays_voter = |pair: &NodePair<'_>| match pair.new.voter_ids() {
        Some(ids) => pair.old.voter_ids() == Some(ids),
        None => is_founder(pair.new) == Some(true),
    };
    let only_joins = |pair: &NodePair<'_>| !pair.new.is_controller() || is_founder(pair.new) == Some(false);
    if !strays.iter().all(only_joins) {
        return Vec::new();
    }
    others.iter().copied().filter(|pair| pair.old.is_controller()).filter(stays_voter).collect()
}

/// All nodes may have followed `leader`.
fn keep_disks(cx: &OneChange<'_>, leader: NodePair<'_>) -> Vec<Advice> {
    let tools = match leader.old.is_broker() {
        true => KafkaTools::in_revision(&cx.before.model, leader.old),
        false => tools_before(cx, leader.old),
    };
    let section =
        if lone_voter(&Vec::from_iter(cx.earlier())) == Some(leader.old) { LONE_VOTER } else { ONE_QUORUM };
    let check = format!("Only go on if it lists every node with a Lag of 0. Otherwise see {section}.");
    vec![describe_quorum(&tools).then(check), full_stop(leader.new)]
}

/// Did the other initial controllers have a majority, while `stray` ran by itself?
fn elect_without(cx: &OneChange<'_>, stray: &Node) -> bool {
    let listed = |old| Some(initial_voters::entries(old)?.len());
    let others = Vec::from_iter(cx.earlier().filter(|old| *old != stray).filter_map(listed));
    others.first().is_some_and(|voters| 2 * others.len() > *voters) && steps::is_dynamic_voter(stray)
}

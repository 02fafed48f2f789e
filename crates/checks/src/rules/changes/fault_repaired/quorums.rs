//! The repair of voters with which some nodes could elect a leader of their own, or none at all.

use super::steps::{self, COPY_BACK};
use crate::base::changes::view::Pair;
use crate::base::diagnostic::own_commands::ACCEPT;
use crate::base::english::join_all;
use crate::base::lookups::dynamic_quorum::VOTERS;
use crate::base::lookups::formats;
use crate::base::lookups::founders::is_founder;
use crate::base::prelude::*;
use crate::rules::changes::advice::{full_stop, tools_before};
use crate::rules::changes::repairs::{Repairs, stores_voters};
use model::links::initial;

/// The disks of a dynamic quorum keep the voters that they were formatted with.
pub(super) fn first_voters(cx: &OneChange<'_>, repairs: &Repairs) -> Option<Finding> {
    let nodes = Vec::from_iter(cx.later().filter(|new| repairs.first_voters.contains(&new.at)));
    let message = format!(
        "this change repairs the initial controllers of {}, but a formatted disk keeps the old ones",
        join_nodes(&nodes)
    );
    let finding = Finding::new(Code::KL975, place_of_voters(cx, nodes.first()?), message)
        .label("repaired")
        .help(
            "If the disks are not formatted yet, or the quorum has ever had a leader, just apply the change. Otherwise all nodes must start empty:",
        )
        .advise(Advice::Steps(steps::for_all_nodes(cx)))
        .key(VOTERS);
    Some(nodes.into_iter().fold(finding, Finding::node))
}

/// Its voter list, or else the option of the format command that stands for one.
fn place_of_voters(cx: &OneChange<'_>, node: &Node) -> Span {
    if let Some((setting, _)) = node.voters() {
        return setting.place().span();
    }
    let Some(format) = formats::likely(cx.model, node).first() else { return node.anchor };
    let list = format.initial_controllers.as_ref().map(Text::place);
    list.or(format.standalone).or(format.no_initial_controllers).unwrap_or(format.span)
}

/// The node with the wrong list may have the only metadata, so it must not simply be emptied.
pub(super) fn joined(cx: &OneChange<'_>, repairs: &Repairs) -> Option<Finding> {
    let pairs = Vec::from_iter(cx.pairs().filter(|pair| repairs.own_quorums.contains(&pair.new.at)));
    let Pair { old, new } = *pairs.first()?;
    let is_static = old.voters().is_some() && !repairs.first_voters.contains(&new.at);

    let what = if is_static { "voter list" } else { "format command" };
    let names = join_nodes(pairs.iter().map(|pair| pair.new));
    let message =
        format!("this change repairs the {what} of {names}, which may have run as a separate quorum");
    let mut finding = Finding::new(Code::KL975, place_of_voters(cx, new), message)
        .label("repaired")
        .effect(Effect::DataAtRisk, None)
        .help(
            format!("Quorums cannot be merged: the one that loses the election loses its topics. If the nodes have never \
             run, accept this with {ACCEPT}."),
        )
        .key(VOTERS);
    for pair in &pairs {
        finding.add_node(pair.new.at);
    }

    let (otherwise, steps) = way_back(cx, repairs, &pairs, is_static);
    Some(finding.advise(otherwise).advise(Advice::Steps(steps)))
}

/// The steps that keep the most disks, and the sentence that leads to them. The `strays` had the wrong voters.
fn way_back(
    cx: &OneChange<'_>,
    repairs: &Repairs,
    strays: &[Pair<'_>],
    is_static: bool,
) -> (String, Vec<Advice>) {
    let all_empty = || ("Otherwise, start again with empty disks:".to_owned(), steps::for_all_nodes(cx));
    let others = Vec::from_iter(cx.pairs().filter(|pair| !repairs.own_quorums.contains(&pair.new.at)));
    if others.iter().any(|pair| repairs.has_wrong_disk(pair.new)) {
        return all_empty();
    }

    if let [stray] = *strays
        && elect_without(cx, stray.old)
    {
        let only_this = "Otherwise it must start empty. If a broker has followed it, see `kraftlint explain KL975`. If not, the other nodes keep their disks:";
        return (only_this.to_owned(), steps::for_one_node(cx, stray, true));
    }

    let fit_disks = strays.iter().all(|pair| !repairs.has_wrong_disk(pair.new) && !stores_voters(pair.new));
    let voters = lasting_voters(cx, &others, strays);
    let Some(voter) = voters.first() else {
        return match strays {
            [stray] if is_static && fit_disks => (
                "Otherwise keep its directory, which may have the only metadata:".to_owned(),
                keep_disks(cx, *stray),
            ),
            _ => all_empty(),
        };
    };

    let may_have_followed = |stray: &Pair<'_>| {
        stray.old.voter_ids().zip(voter.old.id()).is_some_and(|(ids, id)| ids.contains(&id))
    };
    let names = join_nodes(voters.iter().map(|pair| pair.new));
    if fit_disks && strays.iter().all(may_have_followed) {
        return (
            format!("Otherwise all disks can stay if the nodes have followed {names}:"),
            keep_disks(cx, *voter),
        );
    }
    (
        format!("Otherwise the quorum of {names} stays as it is:"),
        reset_strays(cx, *voter, &others, strays, fit_disks),
    )
}

/// Those of the `others` that vote before and after the change. Empty unless the `strays` only join them.
fn lasting_voters<'m>(cx: &OneChange<'_>, others: &[Pair<'m>], strays: &[Pair<'_>]) -> Vec<Pair<'m>> {
    let stays_voter = |pair: &Pair<'_>| match pair.new.voter_ids() {
        Some(ids) => pair.old.voter_ids() == Some(ids),
        None => is_founder(cx.model, pair.new) == Some(true),
    };
    let only_joins =
        |pair: &Pair<'_>| !pair.new.is_controller() || is_founder(cx.model, pair.new) == Some(false);
    if !strays.iter().all(only_joins) {
        return Vec::new();
    }
    others.iter().copied().filter(|pair| pair.old.is_controller()).filter(stays_voter).collect()
}

/// Lists the quorum that this earlier controller is in, or else that of the first broker.
fn describe_quorum(cx: &OneChange<'_>, old: &Node) -> Advice {
    let tools =
        if old.is_broker() { Tools::in_revision(&cx.before.model, old) } else { tools_before(cx, old) };
    tools.run(Task::command("metadata-quorum", "describe --replication"))
}

/// All nodes may have followed `leader`.
fn keep_disks(cx: &OneChange<'_>, leader: Pair<'_>) -> Vec<Advice> {
    let check = describe_quorum(cx, leader.old).then(
        "Only go on if it lists every node with a Lag of 0. If not, they are separate quorums: see \
         `kraftlint explain KL975`.",
    );
    vec![check, full_stop(leader.new)]
}

/// Only the `strays` start empty. A wrong format command may never have run, because the disk was formatted before.
fn reset_strays(
    cx: &OneChange<'_>,
    voter: Pair<'_>,
    others: &[Pair<'_>],
    strays: &[Pair<'_>],
    fit_disks: bool,
) -> Vec<Advice> {
    let ids = |pairs: &[Pair<'_>]| {
        let id = |pair: &Pair<'_>| pair.new.id().map_or(pair.new.to_string(), |id| id.to_string());
        Vec::from_iter(pairs.iter().map(id))
    };
    let mut check =
        Advice::from("See who is in that quorum.").then(describe_quorum(cx, voter.old)).then(format!(
            "Only go on if it lists NodeId {}; if not, see `kraftlint explain KL975`.",
            join_all(&ids(others))
        ));
    if fit_disks || voter.new.voters().is_none() {
        let listed = ids(strays).join(" or ");
        check = check.then(format!(
            "If it lists {listed}, that node has joined and keeps its disk: leave it out of the other steps."
        ));
    }

    let mut steps = vec![check, steps::check_each_for_messages(cx, &steps::earlier(strays))];
    steps.push(steps::for_each(cx, strays, Apply::StopNode));
    steps.extend(steps::start_empty(cx, strays));
    steps.extend(steps::add_voters(cx, &Vec::from_iter(strays.iter().map(|pair| pair.new))));
    steps.push(COPY_BACK.into());
    steps
}

/// Did the other initial controllers have a majority, while `stray` ran by itself?
fn elect_without(cx: &OneChange<'_>, stray: &Node) -> bool {
    let listed = |old| Some(initial::entries(&cx.before.model, old)?.len());
    let others = Vec::from_iter(cx.earlier().filter(|old| *old != stray).filter_map(listed));
    others.first().is_some_and(|voters| 2 * others.len() > *voters) && steps::is_dynamic_voter(stray)
}

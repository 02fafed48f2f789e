//! KL956: the voters of a quorum that has data change.

use super::advice::{NEW_CLUSTER, remove_voter, roll_out, tools_before};
use super::quorum::{MAKE_DYNAMIC, NEEDS_OWN_COMMAND, can_be_dynamic};
use super::repairs::{RepairedNodes, stores_voters};
use crate::base::lookups::dynamic_quorum::SERVERS;
use crate::base::platform::operators::operator_sets_quorum;
use crate::base::prelude::*;
use crate::base::wording::generated::{GeneratedPart, fixed_quorum, input_of};

const PROMOTE_BROKERS: &str = "Keep the list for now, and start the new voters as brokers, so that they copy the \
    metadata first: `kraftlint explain KL956` has the steps.";

pub(crate) fn check(cx: &OneChange<'_>, out: &mut Sink) {
    let Some(old) = cx.earlier().find(|old| old.is_controller() && cx.has_data(old)) else { return };
    out.extend(static_quorum(cx).or_else(|| dynamic_quorum(cx, old)).or_else(|| replaced_voter(cx)));
}

/// The ids in a static voter list, before and after.
struct Voters {
    old: Vec<i32>,
    new: Vec<i32>,
    /// How many are in both lists.
    kept: usize,
    /// The new voters that start without the metadata log.
    empty: Vec<i32>,
}

impl Voters {
    fn of(cx: &OneChange<'_>) -> Option<Voters> {
        let (old, new) = (agreed_voters(cx.earlier())?, agreed_voters(cx.later())?);
        if old == new {
            return None;
        }

        // A node with another id is still the same voter here, since KL950 reports it.
        let ids = Vec::from_iter(cx.pairs().filter_map(|pair| pair.old.id().zip(pair.new.id())));
        let paired: HashSet<i32> = ids.iter().map(|(was, _)| *was).collect();
        let mut kept: HashSet<i32> = old.iter().copied().filter(|id| !paired.contains(id)).collect();
        kept.extend(ids.iter().filter(|(was, _)| old.binary_search(was).is_ok()).map(|(_, is)| *is));
        kept.retain(|id| new.binary_search(id).is_ok());

        // A broker has a copy of the metadata log.
        let started = cx.pairs_with_data().filter(|pair| !was_unlisted(cx, pair.old));
        let with_log: HashSet<i32> = started.filter_map(|pair| pair.new.id()).collect();
        let empty = new.iter().copied().filter(|id| !kept.contains(id) && !with_log.contains(id)).collect();

        Some(Voters { old, new, kept: kept.len(), empty })
    }

    fn gains_some(&self) -> bool {
        self.kept < self.new.len()
    }

    fn loses_some(&self) -> bool {
        self.kept < self.old.len()
    }
}

/// Did the earlier files keep this controller from starting, because it was not a voter?
fn was_unlisted(cx: &OneChange<'_>, old: &Node) -> bool {
    cx.before.health.has_any(old.node_ref, &[Code::KL114])
}

/// The sorted ids of the voters, if all controllers list the same.
fn agreed_voters<'m>(nodes: impl Iterator<Item = &'m Node>) -> Option<Vec<i32>> {
    let mut controllers = nodes.filter(|node| node.is_controller());
    let ids = controllers.next()?.voter_ids()?;
    controllers.all(|other| other.voter_ids().as_ref() == Some(&ids)).then_some(ids)
}

fn static_quorum(cx: &OneChange<'_>) -> Option<Finding> {
    let voters = Voters::of(cx)?;
    if (!voters.gains_some() && !voters.loses_some()) || RepairedNodes::of(cx).has_voters {
        return None;
    }

    let new = cx.later().find(|node| node.is_controller())?;
    let (setting, _) = new.voters()?;
    let nodes = |ids: &[i32]| format!("{} {}", if ids.len() == 1 { "node" } else { "nodes" }, listed(ids));
    let (was, is) = (nodes(&voters.old), nodes(&voters.new));

    let message = format!("the static voters change from {was} to {is}");
    let finding = Finding::at(Code::KL956, setting.place(), message)
        .label(format!("had {was}"))
        .node(new)
        .key(setting.key());
    let finding = with_outcome(finding, cx, &voters, new);

    // A hint lets the change through, and then the plan has the steps.
    if !finding.is_serious() {
        return Some(finding);
    }
    Some(finding.advise(change_voters(cx, &voters, new)))
}

/// Adds the worst that can happen.
fn with_outcome(finding: Finding, cx: &OneChange<'_>, voters: &Voters, controller: &Node) -> Finding {
    if voters.empty.len() * 2 > voters.new.len() {
        // A voter that is not in these files, or ran with older ones, may have a copy of the log.
        let is_proven =
            may_all_be_in_files(cx, &voters.empty) && !cx.earlier().any(|old| was_unlisted(cx, old));
        let severity = if is_proven { Severity::Error } else { Severity::Warning };
        return finding.severity(severity).effect(Effect::DataAtRisk, None).help(empty_majority(voters));
    }

    if stores_voters(controller) {
        return finding.severity(Severity::Error).effect(Effect::RefusesStart, Some(RefusedBy::Broker)).help(
            "Up to Kafka 3.7, a controller stores the voter ids on its disk, and fails to start if they change.",
        );
    }

    if voters.loses_some() && cx.old_cluster.is_complete {
        return finding.severity(Severity::Warning).effect(Effect::DataAtRisk, None).help(
            "The voters that stay may lack the latest metadata, and the old and the new list can each elect \
             a leader.",
        );
    }

    if let Some(why) = fixed_quorum(cx, controller, voters.gains_some()) {
        return finding.severity(Severity::Warning).effect(Effect::CannotJoin, None).help(why);
    }

    finding.severity(Severity::Info).effect(Effect::Misbehaves, None).help(
        "Kafka does not support this, but it works from 3.8 on: new voters start first and catch up. Then \
         restart one node at a time, all brokers before the old controllers: a broker only finds a leader that \
         is in its list.",
    )
}

/// A node whose id is unknown may have any of the `ids`.
fn may_all_be_in_files(cx: &OneChange<'_>, ids: &[i32]) -> bool {
    let Some(in_files) = cx.later().map(Node::id).collect::<Option<HashSet<i32>>>() else { return true };
    ids.iter().all(|id| in_files.contains(id))
}

fn empty_majority(voters: &Voters) -> String {
    if voters.kept == 0 {
        return "No new voter has the metadata, so the cluster starts without its topics, or not at all."
            .to_owned();
    }
    format!(
        "The empty voters {} are a majority. If one of them wins the election, the others drop their metadata, \
         and all topics are lost.",
        listed(&voters.empty)
    )
}

/// The advice if the platform writes the voters.
fn keep_input(cx: &OneChange<'_>, new: &Node) -> Option<String> {
    let input = input_of(cx, new, GeneratedPart::Voters)?;
    Some(format!("Leave {input} unchanged. If the cluster needs another quorum, {NEW_CLUSTER}"))
}

/// The ids stay the same, but another machine gets one of them.
fn replaced_voter(cx: &OneChange<'_>) -> Option<Finding> {
    let added = cx.nodes.iter().filter(|node| node.before.is_none());
    let new =
        added.filter_map(|node| node.after).find(|new| new.is_controller() && !operator_sets_quorum(new))?;
    let (why, (setting, _)) = (fixed_quorum(cx, new, true)?, new.voters()?);

    let finding = Finding::at(Code::KL956, setting.place(), format!("{} is a new voter", new.title()))
        .label("has a new host")
        .severity(Severity::Warning)
        .effect(Effect::CannotJoin, None)
        .help(why)
        .advise(keep_input(cx, new)?);
    Some(finding.node(new).key(setting.key()))
}

fn change_voters(cx: &OneChange<'_>, voters: &Voters, new: &Node) -> Advice {
    if let Some(advice) = keep_input(cx, new) {
        return advice.into();
    }

    let is_repair = cx.earlier().any(|old| was_unlisted(cx, old));
    // All pods of a workload have the same roles.
    let can_promote = !voters.loses_some() && cx.model.replicas(new) == Some(1);
    if can_promote && (is_repair || !can_be_dynamic(cx)) {
        return PROMOTE_BROKERS.into();
    }
    if !can_be_dynamic(cx) {
        let keep = format!("If the cluster has data, keep its voters, or {NEW_CLUSTER}");
        return Advice::from(keep).then(NEEDS_OWN_COMMAND);
    }

    MAKE_DYNAMIC.into()
}

/// A dynamic quorum has its voters in its log. They stay there when a controller leaves the files.
fn dynamic_quorum(cx: &OneChange<'_>, old: &Node) -> Option<Finding> {
    let gone = former_controllers(cx);
    if gone.is_empty() {
        return None;
    }

    let (new, servers) = cx.later().find_map(|new| Some((new, new.settings.get(SERVERS)?)))?;
    let remove = remove_voter(&tools_before(cx, old), "For one old controller at a time, while it is up,");
    let stop = Advice::from("Only then stop these controllers.").then(roll_out());

    let gone = join_names(&gone);
    let message =
        format!("the quorum still includes {gone}, which the files no longer define as a controller");
    let finding = Finding::at(Code::KL956, servers.place(), message)
        .label("does not decide who votes")
        .severity(Severity::Warning)
        .effect(Effect::CannotJoin, None)
        .node(new)
        .key(servers.key());
    if let Some(why) = fixed_quorum(cx, new, false) {
        return Some(finding.help(why).advise(keep_input(cx, new)?));
    }

    let help = "A missing voter is treated as a failed one, and without a majority the cluster stops.";
    Some(finding.help(help).advise(Advice::Steps(vec![remove, stop])))
}

/// The titles of the dynamic voters that are removed, or lose their role.
fn former_controllers(cx: &OneChange<'_>) -> Vec<String> {
    let mut titles = Vec::new();
    for node in cx.nodes {
        let Some(old) = node.before else { continue };
        let leaves = node.after.is_none_or(|new| new.roles().is_some() && !new.is_controller());
        if leaves && old.is_controller() && old.voters().is_none() && cx.has_data(old) {
            titles.push(old.title());
        }
    }
    titles
}

/// `1, 2 and 3`
fn listed(ids: &[i32]) -> String {
    join_names(&Vec::from_iter(ids.iter().map(i32::to_string)))
}

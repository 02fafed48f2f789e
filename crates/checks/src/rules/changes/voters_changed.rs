//! KL956: a change adds, removes or replaces voters of a quorum that has data.
//!
//! Kafka does not support changing a static voter list: controllers may refuse to start, or elect a leader that lacks
//! the metadata. A dynamic quorum keeps a removed controller as a voter until `remove-controller` is run.

use super::advice::{NEW_CLUSTER, remove_voter, roll_out_advice, tools_before};
use super::quorum::{MAKE_DYNAMIC, NEEDS_OWN_COMMAND, can_be_dynamic};
use super::repairs::{RepairedNodes, stores_voters};
use crate::base::lookups::dynamic_quorum::QUORUM_BOOTSTRAP_SERVERS;
use crate::base::platform::operators::operator_sets_quorum;
use crate::base::prelude::*;
use crate::base::wording::generated::{GeneratedPart, controlling_input, why_voters_cannot_change};
use crate::base::wording::quorum_kind::read_kraft_version;

const PROMOTE_BROKERS: &str = "Keep the list for now, and start the new voters as brokers, so that they copy the \
    metadata first: `kraftlint explain KL956` has the steps.";

const IF_DYNAMIC: &str = "keep the list for now: only add-controller and remove-controller change the voters, as \
    `kraftlint explain KL956` shows.";

pub(crate) fn check(cx: &OneChange<'_>, out: &mut Sink) {
    let Some(old) = cx.old_nodes().find(|old| old.is_controller() && cx.may_have_data(old)) else { return };
    out.extend(
        check_static_quorum(cx)
            .or_else(|| check_dynamic_quorum(cx, old))
            .or_else(|| check_replaced_voter(cx)),
    );
}

/// The sorted ids in a static voter list, before and after the change.
struct VoterChange {
    old: Vec<i32>,
    new: Vec<i32>,
    /// How many voters are in both lists.
    kept: usize,
    /// The new voters that start without the metadata log.
    empty: Vec<i32>,
}

impl VoterChange {
    /// Returns `None` if the ids stay the same, or if the controllers of a revision do not agree on them.
    fn find(cx: &OneChange<'_>) -> Option<VoterChange> {
        let (old, new) = (agreed_voters(cx.old_nodes())?, agreed_voters(cx.new_nodes())?);
        if old == new {
            return None;
        }

        // A node that gets another id is still the same voter here, because KL950 reports its id.
        let ids = Vec::from_iter(cx.pairs().filter_map(|pair| pair.old.id().zip(pair.new.id())));
        let paired: HashSet<i32> = ids.iter().map(|(old_id, _)| *old_id).collect();
        let mut kept: HashSet<i32> = old.iter().copied().filter(|id| !paired.contains(id)).collect();
        kept.extend(
            ids.iter().filter(|(old_id, _)| old.binary_search(old_id).is_ok()).map(|(_, new_id)| *new_id),
        );
        kept.retain(|id| new.binary_search(id).is_ok());

        // A new voter that has run before, even as a broker, has a copy of the metadata log.
        let started = cx.pairs_with_data().filter(|pair| !was_unlisted(cx, pair.old));
        let with_log: HashSet<i32> = started.filter_map(|pair| pair.new.id()).collect();
        let empty = new.iter().copied().filter(|id| !kept.contains(id) && !with_log.contains(id)).collect();

        Some(VoterChange { old, new, kept: kept.len(), empty })
    }

    fn gains_voters(&self) -> bool {
        self.kept < self.new.len()
    }

    fn loses_voters(&self) -> bool {
        self.kept < self.old.len()
    }
}

/// Returns `true` if the earlier files kept this controller from starting, because it was not in its voter list.
fn was_unlisted(cx: &OneChange<'_>, old: &Node) -> bool {
    cx.before.problem_counts.has_error_or_warning(old.node_ref, &[Code::KL114])
}

/// Returns the sorted voter ids, or `None` unless all controllers among `nodes` list the same ones.
fn agreed_voters<'m>(nodes: impl Iterator<Item = &'m Node>) -> Option<Vec<i32>> {
    let mut controllers = nodes.filter(|node| node.is_controller());
    let ids = controllers.next()?.voter_ids()?;
    controllers.all(|other| other.voter_ids().as_ref() == Some(&ids)).then_some(ids)
}

/// Returns a finding if the static voter list gains or loses a voter, unless the change repairs a wrong list (KL975).
fn check_static_quorum(cx: &OneChange<'_>) -> Option<Finding> {
    let voters = VoterChange::find(cx)?;
    if (!voters.gains_voters() && !voters.loses_voters()) || RepairedNodes::find(cx).has_repaired_voter_list {
        return None;
    }

    let new = cx.new_nodes().find(|node| node.is_controller())?;
    let (setting, _) = new.voters()?;
    let describe_nodes =
        |ids: &[i32]| format!("{} {}", if ids.len() == 1 { "node" } else { "nodes" }, join_ids(ids));
    let (old_voters, new_voters) = (describe_nodes(&voters.old), describe_nodes(&voters.new));

    let message = format!("the static voters change from {old_voters} to {new_voters}");
    let finding = Finding::at(Code::KL956, setting.place(), message)
        .label(format!("had {old_voters}"))
        .node(new)
        .key(setting.key());
    let finding = with_outcome(finding, cx, &voters, new);

    // A hint does not block the change, so the rollout plan can show the steps.
    if !finding.is_error_or_warning() {
        return Some(finding);
    }
    if let Some(keep) = keep_generated_voters(cx, new) {
        return Some(finding.advise(keep));
    }
    let advice = static_quorum_advice(cx, &voters, new);
    Some(match read_kraft_version(cx.transition(), IF_DYNAMIC) {
        Some(check) => finding.advise(check).advise("For a static quorum:").advise(advice),
        None => finding.advise(advice),
    })
}

/// Sets the severity, the effect and the help text for the worst that the change of voters can cause.
fn with_outcome(finding: Finding, cx: &OneChange<'_>, voters: &VoterChange, controller: &Node) -> Finding {
    if voters.empty.len() * 2 > voters.new.len() {
        // A voter that is not in these files, or ran with older ones, may have a copy of the log.
        let is_proven =
            may_all_be_in_files(cx, &voters.empty) && !cx.old_nodes().any(|old| was_unlisted(cx, old));
        let severity = if is_proven { Severity::Error } else { Severity::Warning };
        return finding.severity(severity).effect(Effect::DataAtRisk, None).help(empty_majority_help(voters));
    }

    if stores_voters(controller) {
        return finding.severity(Severity::Error).effect(Effect::RefusesStart, Some(RefusedBy::Broker)).help(
            "Up to Kafka 3.7, a controller stores the voter ids on its disk, and fails to start if they change.",
        );
    }

    if voters.loses_voters() && cx.old_cluster.is_complete {
        return finding.severity(Severity::Warning).effect(Effect::DataAtRisk, None).help(
            "The voters that stay may lack the latest metadata, and the old and the new list can each elect \
             a leader.",
        );
    }

    if let Some(why) = why_voters_cannot_change(cx, controller, voters.gains_voters()) {
        return finding.severity(Severity::Warning).effect(Effect::CannotJoin, None).help(why);
    }

    finding.severity(Severity::Info).effect(Effect::Misbehaves, None).help(
        "Kafka does not support this, but it works from 3.8 on: new voters start first and catch up. Then \
         restart one node at a time, all brokers before the old controllers: a broker only finds a leader that \
         is in its list.",
    )
}

/// Returns `true` if each of the `ids` may belong to a node of the later files. A node whose id is unknown may have
/// any.
fn may_all_be_in_files(cx: &OneChange<'_>, ids: &[i32]) -> bool {
    let Some(in_files) = cx.new_nodes().map(Node::id).collect::<Option<HashSet<i32>>>() else { return true };
    ids.iter().all(|id| in_files.contains(id))
}

/// Returns the help text for a new voter list in which most voters have no metadata log.
fn empty_majority_help(voters: &VoterChange) -> String {
    if voters.kept == 0 {
        return "No new voter has the metadata, so the cluster starts without its topics, or not at all."
            .to_owned();
    }
    format!(
        "The empty voters {} are a majority. If one of them wins the election, the others drop their metadata, \
         and all topics are lost.",
        join_ids(&voters.empty)
    )
}

/// Returns the advice to leave the input unchanged from which a chart or a role generates the voters. Returns `None` if
/// the user writes the voters.
fn keep_generated_voters(cx: &OneChange<'_>, new: &Node) -> Option<String> {
    let input = controlling_input(cx, new, GeneratedPart::Voters)?;
    Some(format!("Leave {input} unchanged. If the cluster needs another quorum, {NEW_CLUSTER}"))
}

/// Returns a finding if a controller is added without a new voter id, as when another machine takes over an id, on a
/// platform that cannot give a quorum other controllers.
fn check_replaced_voter(cx: &OneChange<'_>) -> Option<Finding> {
    let added = cx.nodes.iter().filter(|node| node.before.is_none());
    let new =
        added.filter_map(|node| node.after).find(|new| new.is_controller() && !operator_sets_quorum(new))?;
    let (why, (setting, _)) = (why_voters_cannot_change(cx, new, true)?, new.voters()?);

    let finding = Finding::at(Code::KL956, setting.place(), format!("{} is a new voter", new.title()))
        .label("has a new host")
        .severity(Severity::Warning)
        .effect(Effect::CannotJoin, None)
        .help(why)
        .advise(keep_generated_voters(cx, new)?);
    Some(finding.node(new).key(setting.key()))
}

/// Returns the advice on how to change a static voter list safely, or to keep it if there is no safe way.
fn static_quorum_advice(cx: &OneChange<'_>, voters: &VoterChange, new: &Node) -> Advice {
    let is_repair = cx.old_nodes().any(|old| was_unlisted(cx, old));
    // A single pod cannot be promoted if it has siblings, because all pods of a workload have the same roles.
    let can_promote = !voters.loses_voters() && cx.model.replicas(new) == Some(1);
    if can_promote && (is_repair || !can_be_dynamic(cx)) {
        return PROMOTE_BROKERS.into();
    }
    if !can_be_dynamic(cx) {
        let keep = format!("If the cluster has data, keep its voters, or {NEW_CLUSTER}");
        return Advice::from(keep).then(NEEDS_OWN_COMMAND);
    }

    MAKE_DYNAMIC.into()
}

/// Returns a finding if controllers of a dynamic quorum leave the files. They stay voters in the metadata log.
fn check_dynamic_quorum(cx: &OneChange<'_>, old: &Node) -> Option<Finding> {
    let gone = former_controllers(cx);
    if gone.is_empty() {
        return None;
    }

    let (new, servers) =
        cx.new_nodes().find_map(|new| Some((new, new.settings.get(QUORUM_BOOTSTRAP_SERVERS)?)))?;
    let remove = remove_voter(&tools_before(cx, old), "For one old controller at a time, while it is up,")
        .then("If its host has died, that only works while a majority of the voters is up.");
    let stop = Advice::from("Only then stop these controllers.").then(roll_out_advice());

    let gone = join_names(&gone);
    let message =
        format!("the quorum still includes {gone}, which the files no longer define as a controller");
    let finding = Finding::at(Code::KL956, servers.place(), message)
        .label("does not decide who votes")
        .severity(Severity::Warning)
        .effect(Effect::CannotJoin, None)
        .node(new)
        .key(servers.key());
    if let Some(why) = why_voters_cannot_change(cx, new, false) {
        return Some(finding.help(why).advise(keep_generated_voters(cx, new)?));
    }

    let help = "A missing voter is treated as a failed one, and without a majority the cluster stops.";
    Some(finding.help(help).advise(Advice::Steps(vec![remove, stop])))
}

/// Returns the titles of the dynamic voters with data that are removed, or lose the controller role.
fn former_controllers(cx: &OneChange<'_>) -> Vec<String> {
    let mut titles = Vec::new();
    for node in cx.nodes {
        let Some(old) = node.before else { continue };
        let leaves = node.after.is_none_or(|new| new.roles().is_some() && !new.is_controller());
        if leaves && old.is_controller() && old.voters().is_none() && cx.may_have_data(old) {
            titles.push(old.title());
        }
    }
    titles
}

/// Returns a list such as `1, 2 and 3`.
fn join_ids(ids: &[i32]) -> String {
    join_names(&Vec::from_iter(ids.iter().map(i32::to_string)))
}

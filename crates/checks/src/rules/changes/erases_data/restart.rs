//! KL974: the change replaces containers or pods whose data is not on a persistent disk.
//!
//! Replicated topics are reported, too. Replicated clusters have lost their committed offsets this way, and all
//! replicas of a partition when the nodes restarted without waiting for each other.

use crate::base::changes::transition::ClusterTransition;
use crate::base::changes::view::{NodePair, hosts_partitions};
use crate::base::context::revision::Revision;
use crate::base::diagnostic::own_commands::ACCEPT;
use crate::base::faults::temporary_data::data_matters;
use crate::base::platform::data_loss_on_restart::{abandons_container_data, is_erased_by_restart};
use crate::base::prelude::*;
use crate::base::wording::keep_disk::data_loss_terms_in_revision;

pub(crate) fn check(cx: &OneChange<'_>, out: &mut Sink) {
    let mut at_risk = erased_by_restart(cx);
    let moves_quorum = cx.transition().moves_quorum();
    // If at least half of the voters get another metadata directory, the nodes cannot be restarted one by one. Stopping
    // them all also hits a node that still runs with files older than the earlier ones.
    if moves_quorum {
        at_risk.extend(cx.pairs().filter(|pair| may_run_without_disk(cx, *pair)));
    }
    if at_risk.is_empty() {
        return;
    }

    let is_full_stop = is_caused_by_full_stop(cx, &at_risk, moves_quorum);
    let mut erased = at_risk;
    if !is_full_stop {
        erased.retain(|pair| is_restarted(cx, *pair));
    }
    // Controllers come first, because the finding points at the first node and describes what it loses.
    erased.order_by_key(|pair| !pair.old.is_controller());
    out.extend(erased_data_finding(cx, &erased, is_full_stop));
}

/// Returns `true` if the nodes `at_risk` lose their data because the whole cluster has to stop.
///
/// The cluster has to stop if no rolling restart works, or if the change `moves_quorum` to other metadata directories.
/// The move only counts as the cause if it stops a node at risk that would otherwise keep running.
fn is_caused_by_full_stop(cx: &OneChange<'_>, at_risk: &[NodePair<'_>], moves_quorum: bool) -> bool {
    let rolling_restart = cx.transition().rolling(|node| must_restart(cx, node));
    if !rolling_restart.refusals.is_empty() {
        return true;
    }
    moves_quorum && at_risk.iter().any(|pair| !is_restarted(cx, *pair))
}

/// Returns `true` if the change restarts the node or replaces its container, even without a stop of the whole cluster.
fn is_restarted(cx: &OneChange<'_>, pair: NodePair<'_>) -> bool {
    must_restart(cx, pair.new) || abandons_data(cx, pair)
}

/// Returns `true` if `node` is among the nodes that must restart to apply the change.
fn must_restart(cx: &OneChange<'_>, node: &Node) -> bool {
    cx.settings.run.restarted_nodes.contains(&node.name)
}

/// Returns `true` if a restart erases the data of some node. Only then does this rule need to know which nodes restart.
pub fn has_data_at_stake(revision: &Revision) -> bool {
    revision.model.nodes.iter().any(|node| is_erased_by_restart(&revision.model, node))
}

/// Returns the nodes that run with the earlier files, and start empty if they are restarted with the later ones.
/// Returns none for a cluster that is made to be thrown away.
pub(crate) fn erased_by_restart<'m>(cx: &OneChange<'m>) -> Vec<NodePair<'m>> {
    if !data_matters(cx) {
        return Vec::new();
    }
    let running = cx.pairs().filter(|pair| !cx.before.problem_counts.fails_to_start(&pair.old.name));
    running.filter(|pair| cx.transition().erases_data_of(pair.old, pair.new)).collect()
}

impl ClusterTransition<'_> {
    /// Returns `true` if the node certainly starts without its data when it is restarted with the later files.
    pub fn erases_data_of(self, old: &Node, new: &Node) -> bool {
        let before = &self.before.model;
        is_erased_by_restart(before, old) || abandons_container_data(before, old, self.model, new)
    }
}

/// Returns `true` for a node that cannot start with the earlier files, and loses data at a restart in both revisions.
/// Such a node may still be running with data, if the earlier files were never deployed.
fn may_run_without_disk(cx: &OneChange<'_>, NodePair { old, new }: NodePair<'_>) -> bool {
    cx.before.problem_counts.fails_to_start(&old.name)
        && is_erased_by_restart(&cx.before.model, old)
        && is_erased_by_restart(cx.model, new)
}

/// Returns `true` if the node's new container does not get the data of its old one.
fn abandons_data(cx: &OneChange<'_>, pair: NodePair<'_>) -> bool {
    abandons_container_data(&cx.before.model, pair.old, cx.model, pair.new)
}

/// Returns one finding for all `erased` nodes, or `None` if there are none. `is_full_stop` says that they restart
/// because the whole cluster has to stop.
fn erased_data_finding(cx: &OneChange<'_>, erased: &[NodePair<'_>], is_full_stop: bool) -> Option<Finding> {
    let NodePair { old, new } = *erased.first()?;
    let names = join_nodes(erased.iter().map(|pair| pair.new));
    let message = if is_full_stop {
        format!(
            "this change requires stopping all nodes, but the data of {names} is not on a persistent disk"
        )
    } else {
        format!("this change restarts {names}, whose data is not on a persistent disk")
    };

    let outcome = match (old.is_controller(), erased.iter().any(|pair| hosts_partitions(pair.old))) {
        (true, true) => "Topics, messages and committed offsets can be lost, even if they have replicas.",
        (true, false) => "The quorum can lose its metadata, and with it all topics.",
        (false, _) => "Messages and committed offsets can be lost, even if they have replicas.",
    };
    let terms = data_loss_terms_in_revision(&cx.before.model, old);
    let volume = match cx.model.keeps_data(new) {
        true => "Nothing copies the old data to a new disk.".to_owned(),
        false => format!("The data belongs on {} (`kraftlint explain KL304`).", terms.persistent_volume),
    };

    let mut finding = Finding::new(Code::KL974, new.anchor, message)
        .label("starts empty")
        .help(outcome)
        .advise(volume)
        .advise("Leave the nodes running until you have read how to save it: `kraftlint explain KL974`.")
        .advise(format!("Once the data is safe, or if you do not need it, accept this with {ACCEPT}."))
        .key("log.dirs");
    for pair in erased {
        finding.add_node(pair.new.node_ref);
    }
    Some(finding)
}

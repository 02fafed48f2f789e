//! KL974: the change replaces containers or pods whose data is on no persistent disk.
//!
//! Replicas are no excuse. Real clusters have lost their committed offsets this way, and all replicas of a
//! partition when the nodes restarted without waiting.

use crate::base::changes::transition::ClusterTransition;
use crate::base::changes::view::{NodePair, has_partitions};
use crate::base::context::problem_counts::ProblemCounts;
use crate::base::context::revision::Revision;
use crate::base::diagnostic::own_commands::ACCEPT;
use crate::base::platform::data_loss_on_restart::{is_erased_by_restart, leaves_container_data};
use crate::base::prelude::*;
use crate::base::wording::keep_disk::terms_in_revision;

/// Can a restart erase data? Only then does this rule need to know the restarts.
pub fn has_data_at_stake(revision: &Revision) -> bool {
    revision.model.nodes.iter().any(|node| is_erased_by_restart(&revision.model, node))
}

pub(crate) fn check(cx: &OneChange<'_>, out: &mut Sink) {
    let mut erased = erased_by_restart(cx);
    let moves_quorum = cx.transition().moves_quorum();
    if moves_quorum {
        erased.extend(cx.pairs().filter(|pair| may_run_without_disk(cx, *pair)));
    }
    if erased.is_empty() {
        return;
    }

    let must_restart = |new: &Node| cx.settings.run.restarts.contains(&new.name);
    let is_restarted = |pair: &NodePair<'_>| must_restart(pair.new) || leaves_data(cx, *pair);
    let is_full_stop = !cx.transition().rolling(must_restart).refusals.is_empty()
        || moves_quorum && !erased.iter().all(is_restarted);
    erased.retain(|pair| is_full_stop || is_restarted(pair));
    erased.order_by_key(|pair| !pair.old.is_controller());
    out.extend(finding(cx, &erased, is_full_stop));
}

/// The nodes that run, and start empty if they get the later files.
pub(crate) fn erased_by_restart<'m>(cx: &OneChange<'m>) -> Vec<NodePair<'m>> {
    let Revision { model: before, health, .. } = cx.before;
    // A cluster on one machine that has no data volume in either revision is made to be thrown away.
    if !before.spans_machines(cx.old_cluster)
        && !cx.earlier().any(|old| has_volume(before, health, old))
        && !cx.later().any(|new| has_volume(cx.model, cx.health, new))
    {
        return Vec::new();
    }

    let running = cx.pairs().filter(|pair| !health.fails(&pair.old.name));
    running.filter(|pair| cx.transition().erases_data_of(pair.old, pair.new)).collect()
}

impl ClusterTransition<'_> {
    /// Whether the node certainly starts without its data when it is restarted with the later files.
    pub fn erases_data_of(self, old: &Node, new: &Node) -> bool {
        let before = &self.before.model;
        is_erased_by_restart(before, old) || leaves_container_data(before, old, self.model, new)
    }
}

/// A node that fails with the earlier files still has data if those were never deployed.
fn may_run_without_disk(cx: &OneChange<'_>, NodePair { old, new }: NodePair<'_>) -> bool {
    cx.before.health.fails(&old.name)
        && is_erased_by_restart(&cx.before.model, old)
        && is_erased_by_restart(cx.model, new)
}

fn has_volume(model: &Model, health: &ProblemCounts, node: &Node) -> bool {
    model.keeps_data(node) || health.has_any(node.node_ref, &[Code::KL304])
}

fn leaves_data(cx: &OneChange<'_>, pair: NodePair<'_>) -> bool {
    leaves_container_data(&cx.before.model, pair.old, cx.model, pair.new)
}

fn finding(cx: &OneChange<'_>, erased: &[NodePair<'_>], is_full_stop: bool) -> Option<Finding> {
    let NodePair { old, new } = *erased.first()?;
    let names = join_nodes(erased.iter().map(|pair| pair.new));
    let message = match is_full_stop {
        true => {
            format!(
                "this change requires stopping all nodes, but the data of {names} is not on a persistent disk"
            )
        }
        false => format!("this change restarts {names}, whose data is not on a persistent disk"),
    };

    let outcome = match (old.is_controller(), erased.iter().any(|pair| has_partitions(pair.old))) {
        (true, true) => "Topics, messages and committed offsets can be lost, even if they have replicas.",
        (true, false) => "The quorum can lose its metadata, and with it all topics.",
        (false, _) => "Messages and committed offsets can be lost, even if they have replicas.",
    };
    let terms = terms_in_revision(&cx.before.model, old);
    let volume = match cx.model.keeps_data(new) {
        true => "Nothing copies the old data to a new disk.".to_owned(),
        false => format!("The data belongs on {} (`kraftlint explain KL304`).", terms.volume),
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

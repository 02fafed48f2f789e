//! The advice that several rules about changes share.

use crate::base::changes::view::has_partitions;
use crate::base::diagnostic::own_commands::{ACCEPT, PLAN};
use crate::base::prelude::*;

/// The way out if a cluster cannot be changed in place.
pub(crate) const NEW_CLUSTER: &str =
    "create a new cluster alongside it, and copy the topics with MirrorMaker 2.";

/// No help puts steps together that move data: only a fixed procedure can be tried on real Kafka.
pub(crate) const TO_MOVE: &str = "If you want to move the data, see `kraftlint explain KL952`.";

/// The tools for a step before the change, when the cluster still has its old image and listeners.
///
/// They are those of the first broker, or else those of `old`.
pub(crate) fn tools_before(cx: &OneChange<'_>, old: &Node) -> KafkaTools {
    let broker = cx.earlier().find(|node| has_partitions(node)).unwrap_or(old);
    KafkaTools::in_revision(&cx.before.model, broker)
}

/// The tools for a step after the change.
pub(super) fn tools_after(cx: &OneChange<'_>, new: &Node) -> KafkaTools {
    KafkaTools::of(cx, cx.later().find(|node| has_partitions(node)).unwrap_or(new))
}

/// Only the plan knows the order of the restarts, and what to wait for.
pub(super) fn roll_out() -> Advice {
    format!("If this finding remains, accept it with {ACCEPT}. For the remaining steps, run {PLAN}.").into()
}

/// Stop all nodes, and start them with the change.
pub(super) fn full_stop(new: &Node) -> Advice {
    Advice::Apply(new.node_ref, ApplyStep::AllAtOnce)
}

pub(super) fn remove_voter(tools: &KafkaTools, lead: &'static str) -> Advice {
    let arguments = "remove-controller --controller-id ID --controller-directory-id DIRECTORY_ID";
    let remove = tools.run_after(lead, AdminTask::command("metadata-quorum", arguments));
    remove.then("`describe --status` shows both ids.")
}

/// Lets the cluster forget the brokers that were removed.
pub(super) fn unregister(tools: &KafkaTools, brokers: &[&Node]) -> Advice {
    if let [only] = brokers
        && let Some(id) = only.id()
    {
        return tools.run(AdminTask::Unregister { id: id.to_string() });
    }
    tools.run_after("For each removed broker,", AdminTask::Unregister { id: "ID".to_owned() })
}

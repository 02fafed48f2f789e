//! Help text that several rules about changes share.

use crate::base::changes::view::hosts_partitions;
use crate::base::diagnostic::own_commands::{ACCEPT, IF_FINDING_REMAINS, PLAN};
use crate::base::prelude::*;

/// The end of a sentence, for a cluster that cannot be changed in place.
pub(crate) const NEW_CLUSTER: &str =
    "create a new cluster alongside it, and copy the topics with MirrorMaker 2.";

/// Refers to the procedure for moving data. Help text never assembles such steps itself, because only a fixed procedure
/// can be tested against real Kafka.
pub(crate) const SEE_HOW_TO_MOVE_DATA: &str = "If you want to move the data, see `kraftlint explain KL952`.";

/// Returns the Kafka tools for a step before the change, when the cluster still has its old image and listeners.
///
/// The tools run on the first broker, or on `old` if the cluster has no broker.
pub(crate) fn tools_before(cx: &OneChange<'_>, old: &Node) -> KafkaTools {
    let broker = cx.old_nodes().find(|node| hosts_partitions(node)).unwrap_or(old);
    KafkaTools::in_revision(&cx.before.model, broker)
}

/// Returns the Kafka tools for a step after the change. They run on the first broker, or on `new` if there is none.
pub(super) fn tools_after(cx: &OneChange<'_>, new: &Node) -> KafkaTools {
    KafkaTools::for_node(cx, cx.new_nodes().find(|node| hosts_partitions(node)).unwrap_or(new))
}

/// Returns the step that refers to the rollout plan, which has the order of the restarts and what to wait for.
pub(super) fn roll_out_advice() -> Advice {
    format!("{IF_FINDING_REMAINS} {ACCEPT}. For the remaining steps, run {PLAN}.").into()
}

/// Returns the step that stops all nodes of the cluster of `new`, and then starts them with the change.
pub(super) fn full_stop(new: &Node) -> Advice {
    Advice::Apply(new.node_ref, ApplyStep::AllAtOnce)
}

/// Returns the step that removes a voter from a dynamic quorum. `lead` is the start of its sentence.
pub(super) fn remove_voter(tools: &KafkaTools, lead: &'static str) -> Advice {
    let arguments = "remove-controller --controller-id ID --controller-directory-id DIRECTORY_ID";
    let remove = tools.advice_with_lead(lead, AdminTask::command("metadata-quorum", arguments));
    remove.then("`describe --status` shows both ids.")
}

/// Returns the step that unregisters the removed `brokers`. The command has a placeholder for the id, unless there is
/// exactly one broker and its id is known.
pub(super) fn unregister(tools: &KafkaTools, brokers: &[&Node]) -> Advice {
    if let [only] = brokers
        && let Some(id) = only.id()
    {
        return tools.advice(AdminTask::Unregister { id: id.to_string() });
    }
    tools.advice_with_lead("For each removed broker,", AdminTask::Unregister { id: "ID".to_owned() })
}

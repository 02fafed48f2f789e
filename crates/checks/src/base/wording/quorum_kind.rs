//! The step that finds out whether a quorum with a voter list is static or dynamic.
//!
//! From Kafka 4.1 on, finalizing an upgrade sets `kraft.version` to 1, and the quorum then ignores the list.

use super::kafka_steps::{tool_sentence, tools_of_first_broker};
use crate::base::changes::transition::ClusterTransition;
use crate::base::changes::view::{NodePair, may_have_data};
use crate::base::prelude::*;

/// Returns the step that reads `kraft.version`, or `None` if the earlier files show the kind of quorum. `if_dynamic`
/// completes the sentence about a dynamic quorum.
pub(crate) fn read_kraft_version(cluster: ClusterTransition<'_>, if_dynamic: &str) -> Option<String> {
    let before = &cluster.before.model;
    let may_be_dynamic = |old: &Node| {
        old.is_controller()
            && old.has_static_voters() == Some(true)
            && old.operator_member.is_none()
            && !old.versions.is_subset_of(VersionSet::before((4, 1, 0)))
            && may_have_data(before, old)
    };
    if !cluster.old_nodes().any(may_be_dynamic) {
        return None;
    }

    let tools = tools_of_first_broker(before, cluster.pairs().map(|pair| pair.old))?;
    let lead = "From Kafka 4.1 on, an upgrade may have made the quorum dynamic, so first";
    let describe = tool_sentence(&tools, lead, AdminTask::command("features", "describe"));
    Some(format!("{describe} If the FinalizedVersionLevel of kraft.version is 1, {if_dynamic}"))
}

/// Returns the step that precedes a change to the set of voters.
pub(super) fn check_before_changing_voters(cluster: ClusterTransition<'_>) -> Option<String> {
    read_kraft_version(
        cluster,
        "the voter list does not decide who votes. Then run remove-controller for each controller that leaves, \
         before you stop it, and add-controller for each new one, as soon as it has caught up: see `kraftlint \
         explain KL956`.",
    )
}

/// Returns the step that precedes stopping all nodes, if one of several voters gets another address. The voters of a
/// dynamic quorum only learn each other's new addresses while they run.
pub(crate) fn check_before_full_stop(cluster: ClusterTransition<'_>) -> Option<String> {
    let moved = Vec::from_iter(cluster.pairs().filter_map(changed_address));
    let instead = if moved.contains(&AddressChange::Listener) {
        "use the three rolling restarts of `kraftlint explain KL961`"
    } else if moved.contains(&AddressChange::Host) {
        "keep the old host names working, and restart one node at a time"
    } else {
        return None;
    };
    let if_dynamic = format!(
        "do not stop all nodes, because the voters would not find each other again. Instead, {instead}. Only go on if the level is 0, or kraft.version is not listed."
    );
    read_kraft_version(cluster, &if_dynamic)
}

/// What changes about the address of a voter.
#[derive(PartialEq)]
enum AddressChange {
    /// The name or the port of its controller listener.
    Listener,
    Host,
}

/// Returns how the address of a controller changes, or `None` if it stays or the controller is the only voter.
fn changed_address(NodePair { old, new }: NodePair<'_>) -> Option<AddressChange> {
    let listener_name = |node: &Node| {
        Some(node.lookup("controller.listener.names").known()?.split(',').next()?.trim().to_uppercase())
    };
    let ((_, old_voters), (_, new_voters)) = (old.voters()?, new.voters()?);
    if !old.is_controller() || old_voters.len() < 2 {
        return None;
    }
    if listener_name(old) != listener_name(new) {
        return Some(AddressChange::Listener);
    }

    let mut change = None;
    for was in old_voters.iter() {
        let Some(voter) = new_voters.iter().find(|voter| voter.id == was.id) else { continue };
        if voter.port() != was.port() {
            return Some(AddressChange::Listener);
        }
        if voter.host() != was.host() {
            change = Some(AddressChange::Host);
        }
    }
    change
}

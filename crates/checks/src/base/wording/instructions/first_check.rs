//! The check with which a rolling restart begins, and what to do about nodes that are down or unreachable.
//!
//! The files cannot show whether a node is up. While one is down, no wait for the replicas ends, and restarting another
//! voter may take the majority away.

use super::{RolloutInstructions, nodes_with_action};
use crate::base::changes::order::{RolloutOrder, SpecialNodes};
use crate::base::changes::transition::{ClusterTransition, RolloutAction, RolloutStep};
use crate::base::platform::data_loss_on_restart::is_erased_by_restart;
use crate::base::prelude::*;
use crate::base::wording::config_form::ConfigForm;
use crate::base::wording::kafka_steps::{
    KafkaSteps, lacks_quorum_tool, list_lags_sentence, tools_of_first_broker,
};

/// What to do about nodes that are down with cp-ansible.
const IF_DOWN_WITH_CP_ANSIBLE: &str = "If some nodes are down, first update those together: run the playbook with `--limit HOSTS -e \
     kafka_controller_deployment_strategy=parallel -e kafka_broker_deployment_strategy=parallel`, with \
     their hosts as HOSTS. Go on when they are up.";
/// What to do about nodes that are down if the user cannot choose the order of restarts.
const ONLY_IF_REPAIRED: &str = "If some nodes are down, only go on if this change repairs them.";

impl RolloutInstructions<'_> {
    /// Returns the lines that precede a rolling restart. There are none for a CI job, or for a single node, which has
    /// to restart whatever the check shows.
    pub(super) fn lines_before_first_restart<'m>(
        &self,
        cluster: ClusterTransition<'m>,
        steps: &[RolloutStep<'m>],
        kafka: &KafkaSteps<'_, 'm>,
    ) -> Vec<String> {
        let restarts = nodes_with_action(RolloutAction::Restart, steps);
        let (RolloutOrder::NodeByNode(special), Some(first)) = (self.order, restarts.first()) else {
            return Vec::new();
        };
        // Each run of a workflow starts new containers.
        if !self.has_several_nodes || ConfigForm::in_revision(cluster.model, first) == ConfigForm::Workflow {
            return Vec::new();
        }

        let mut check = vec![self.check_nodes_are_up(cluster, first, special)];
        if cluster.nodes.iter().any(|node| node.after.is_none()) {
            check.push("Skip the nodes that this change removes.".to_owned());
        }
        check.push(self.advice_for_down_nodes(first, steps));
        check.extend(kafka.wait_for_format_warning());
        if !self.manual_steps.for_stopped(restarts.iter().copied()).is_empty() {
            check
                .push("Even then, first do what the steps below ask for while a node is stopped.".to_owned());
        }

        let mut lines = vec![check.join(" ")];
        lines.extend(self.unreachable_nodes_warning(special, steps));
        lines.extend(data_loss_warning(cluster, special, &restarts));
        lines
    }

    /// Returns the instruction to check that all nodes are up. `first` is the first node that restarts.
    fn check_nodes_are_up(
        &self,
        cluster: ClusterTransition<'_>,
        first: &Node,
        special: &SpecialNodes,
    ) -> String {
        // The listeners of an operator usually need certificates.
        if first.operator_member.is_some() {
            return format!(
                "To check that all nodes are up, run `{} get pods`. Each of their pods must be ready.",
                self.kubectl(first)
            );
        }
        let can_list_lags = cluster.old_nodes().all(Node::is_kraft) && !lacks_quorum_tool(cluster);
        let Some(tools) = tools_for_check(cluster, special).filter(|_| can_list_lags) else {
            return "Check that all nodes are up: each must be running, and its log must show that it has started."
                .to_owned();
        };
        format!(
            "{} It must list each node with a Lag of 0, which may take a few tries. If that broker does not answer, ask \
             another; if none does, all nodes are down.",
            list_lags_sentence(&tools, "To check that all nodes are up,")
        )
    }

    /// Returns what to do if the check shows that nodes are down. `first` is the first node that restarts.
    fn advice_for_down_nodes(&self, first: &Node, steps: &[RolloutStep<'_>]) -> String {
        let model = &self.after.model;
        if first.operator_member.is_some() {
            return ONLY_IF_REPAIRED.to_owned();
        }
        if model.is_pod(first) {
            return self.advice_for_down_pods(&nodes_with_action(RolloutAction::Restart, steps));
        }
        if ConfigForm::in_revision(model, first) == ConfigForm::CpAnsible {
            return IF_DOWN_WITH_CP_ANSIBLE.to_owned();
        }

        // The quorum may lack a majority without the new controllers.
        let adds_controller =
            nodes_with_action(RolloutAction::Start, steps).iter().any(|new| new.is_controller());
        let together = if adds_controller { "together with the new controllers" } else { "together" };
        if nodes_with_action(RolloutAction::Restart, steps).len() == 1 {
            return format!(
                "If some nodes are down, first update or start all of those {together}, and go on when they are up."
            );
        }
        format!(
            "If some nodes are down, change the order below: first update or start all of those {together}, and only then \
             wait for each of them."
        )
    }

    /// Returns what to do if pods are down. A StatefulSet may not replace a pod that is not ready; see "Forced
    /// rollback" on kubernetes.io/docs/concepts/workloads/controllers/statefulset.
    fn advice_for_down_pods(&self, restarts: &[&Node]) -> String {
        const DELETE: &str = "because a StatefulSet may not replace a pod that is not ready.";
        const APPLY_FIRST: &str = "If some nodes are down, apply this change to all of their workloads first, before you wait for any.";
        let is_in_stateful_set =
            |new: &&Node| self.after.model.pod(new).is_some_and(|pod| pod.kind == "StatefulSet");

        match (self.can_apply_at_once(restarts), restarts.iter().any(is_in_stateful_set)) {
            (true, true) => {
                format!(
                    "If some nodes are down, delete all of their pods as soon as you have applied the change, {DELETE}"
                )
            }
            (true, false) => ONLY_IF_REPAIRED.to_owned(),
            (false, true) => format!("{APPLY_FIRST} Also delete their pods, {DELETE}"),
            (false, false) => APPLY_FIRST.to_owned(),
        }
    }

    /// Returns a warning to update the nodes that the change repairs first. Returns `None` if no such node restarts, or
    /// if the user can influence neither the order nor the waits.
    ///
    /// An unreachable follower passes the check: it has no lag and is in every ISR. It only fails when it becomes a
    /// leader.
    fn unreachable_nodes_warning(&self, special: &SpecialNodes, steps: &[RolloutStep<'_>]) -> Option<String> {
        let restarts = nodes_with_action(RolloutAction::Restart, steps);
        let (repaired, healthy): (Vec<&Node>, Vec<&Node>) =
            restarts.iter().partition(|new| special.repaired.contains(&new.node_ref));
        // An operator chooses the order itself.
        if repaired.first()?.operator_member.is_some() || restarts.len() == 1 {
            return None;
        }

        let is_by_hand = self.needs_manual_waits(steps);
        let (them, all_have) =
            if repaired.len() == 1 { ("it", "it has") } else { ("those that pass it", "all of them have") };
        let mut advice = Vec::new();
        if !healthy.is_empty() {
            let way = if is_by_hand { "" } else { " in the same way" };
            let pace = if repaired.len() == 1 { "" } else { ", one at a time" };
            advice.push(format!("So update {them}{way} before the healthy nodes{pace}."));
        }
        if is_by_hand && repaired.iter().any(|new| special.without_replication.contains(&new.node_ref)) {
            advice.push(format!(
                "Until {all_have} the new files, some replicas may stay out of sync, so only wait for those as long as \
                 their list gets shorter."
            ));
        }
        if advice.is_empty() {
            return None;
        }
        Some(format!(
            "With the old files, {} may be down or unreachable, and an unreachable node can pass that check. {}",
            join_nodes(&repaired),
            advice.join(" ")
        ))
    }
}

/// Returns a warning if restarting a node that the change repairs erases its data.
///
/// KL974 skips a node that the earlier files keep from starting, but that node may have the only replica of a
/// partition.
fn data_loss_warning(
    cluster: ClusterTransition<'_>,
    special: &SpecialNodes,
    restarts: &[&Node],
) -> Option<String> {
    let restarted: HashSet<NodeRef> = restarts.iter().map(|new| new.node_ref).collect();
    let mut erased = Vec::new();
    for pair in cluster.pairs().filter(|pair| restarted.contains(&pair.new.node_ref)) {
        if special.repaired.contains(&pair.new.node_ref)
            && is_erased_by_restart(&cluster.before.model, pair.old)
        {
            erased.push(pair.old);
        }
    }
    if erased.is_empty() {
        return None;
    }
    Some(format!(
        "An update deletes the data of {}. If you need it, first save it as `kraftlint explain KL974` shows.",
        join_nodes(&erased)
    ))
}

/// Returns the tools of a broker that should answer the check. Without a healthy broker, uses the later revision,
/// because a repaired broker may only answer once it runs with the later files.
fn tools_for_check(cluster: ClusterTransition<'_>, special: &SpecialNodes) -> Option<KafkaTools> {
    let healthy = cluster
        .pairs()
        .filter(|pair| pair.old.serves_clients() && !special.repaired.contains(&pair.new.node_ref));
    tools_of_first_broker(&cluster.before.model, healthy.map(|pair| pair.old))
        .or_else(|| tools_of_first_broker(cluster.model, cluster.pairs().map(|pair| pair.new)))
}

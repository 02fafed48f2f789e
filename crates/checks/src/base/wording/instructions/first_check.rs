//! The check with which a rolling restart begins, and what to do about nodes that are down or unreachable.
//!
//! The files cannot show whether a node is up. While one is down, no wait for the replicas ends, and restarting another
//! voter may take the majority away.

use super::{RolloutInstructions, nodes_for};
use crate::base::changes::order::{RolloutOrder, SpecialNodes};
use crate::base::changes::transition::{ClusterTransition, RolloutAction, RolloutStep};
use crate::base::platform::data_loss_on_restart::is_erased_by_restart;
use crate::base::prelude::*;
use crate::base::wording::config_form::ConfigForm;
use crate::base::wording::kafka_steps::{KafkaSteps, lacks_quorum_tool, list_lags, tools_among};

const WITH_CP_ANSIBLE: &str = "If some nodes are down, first update those together: run the playbook with `--limit HOSTS -e \
     kafka_controller_deployment_strategy=parallel -e kafka_broker_deployment_strategy=parallel`, with \
     their hosts as HOSTS. Go on when they are up.";
const UNLESS_REPAIRED: &str = "If some nodes are down, only go on if this change repairs them.";

impl RolloutInstructions<'_> {
    /// The lines before the first restart. There are none for a single node, which restarts whatever a check shows.
    pub(super) fn first_check<'m>(
        &self,
        cluster: ClusterTransition<'m>,
        steps: &[RolloutStep<'m>],
        kafka: &KafkaSteps<'_, 'm>,
    ) -> Vec<String> {
        let restarts = nodes_for(RolloutAction::Restart, steps);
        let (RolloutOrder::NodeByNode(special), Some(first)) = (self.order, restarts.first()) else {
            return Vec::new();
        };
        // Each run of a workflow starts new containers.
        if !self.has_several_nodes || ConfigForm::in_revision(cluster.model, first) == ConfigForm::Workflow {
            return Vec::new();
        }

        let mut check = vec![self.see_who_is_up(cluster, first, special)];
        if cluster.nodes.iter().any(|node| node.after.is_none()) {
            check.push("Skip the nodes that this change removes.".to_owned());
        }
        check.push(self.if_some_are_down(first, steps));
        check.extend(kafka.format_before_start());

        let mut lines = vec![check.join(" ")];
        lines.extend(self.about_unreachable(special, steps));
        lines.extend(save_first(cluster, special, &restarts));
        lines
    }

    fn see_who_is_up(&self, cluster: ClusterTransition<'_>, first: &Node, special: &SpecialNodes) -> String {
        // The listeners of an operator usually need certificates.
        if first.operator_member.is_some() {
            return format!(
                "To check that all nodes are up, run `{} get pods`. Each of their pods must be ready.",
                self.kubectl(first)
            );
        }
        let has_lags = cluster.earlier().all(Node::is_kraft) && !lacks_quorum_tool(cluster);
        let Some(tools) = tools_for_check(cluster, special).filter(|_| has_lags) else {
            return "Check that all nodes are up: each must be running, and its log must show that it has started."
                .to_owned();
        };
        format!(
            "{} It must list each node with a Lag of 0, which may take a few tries. If that broker does not answer, ask \
             another; if none does, all nodes are down.",
            list_lags(&tools, "To check that all nodes are up,")
        )
    }

    fn if_some_are_down(&self, first: &Node, steps: &[RolloutStep<'_>]) -> String {
        let model = &self.after.model;
        if first.operator_member.is_some() {
            return UNLESS_REPAIRED.to_owned();
        }
        if model.is_pod(first) {
            return self.if_pods_are_down(&nodes_for(RolloutAction::Restart, steps));
        }
        if ConfigForm::in_revision(model, first) == ConfigForm::CpAnsible {
            return WITH_CP_ANSIBLE.to_owned();
        }

        // The quorum may lack a majority without the new controllers.
        let adds_controller = nodes_for(RolloutAction::Start, steps).iter().any(|new| new.is_controller());
        let company = if adds_controller { "together with the new controllers" } else { "together" };
        if nodes_for(RolloutAction::Restart, steps).len() == 1 {
            return format!(
                "If some nodes are down, first update or start all of those {company}, and go on when they are up."
            );
        }
        format!(
            "If some nodes are down, change the order below: first update or start all of those {company}, and only then \
             wait for each of them."
        )
    }

    /// See "Forced rollback" on kubernetes.io/docs/concepts/workloads/controllers/statefulset.
    fn if_pods_are_down(&self, restarts: &[&Node]) -> String {
        const DELETE: &str = "because a StatefulSet may not replace a pod that is not ready.";
        const APPLY_FIRST: &str = "If some nodes are down, apply this change to all of their workloads first, before you wait for any.";
        let is_in_set = |new: &&Node| self.after.model.pod(new).is_some_and(|pod| pod.kind == "StatefulSet");

        match (self.is_one_command(restarts), restarts.iter().any(is_in_set)) {
            (true, true) => {
                format!(
                    "If some nodes are down, delete all of their pods as soon as you have applied the change, {DELETE}"
                )
            }
            (true, false) => UNLESS_REPAIRED.to_owned(),
            (false, true) => format!("{APPLY_FIRST} Also delete their pods, {DELETE}"),
            (false, false) => APPLY_FIRST.to_owned(),
        }
    }

    /// An unreachable follower has no lag and is in every ISR. The trouble only starts when it becomes a leader.
    fn about_unreachable(&self, special: &SpecialNodes, steps: &[RolloutStep<'_>]) -> Option<String> {
        let restarts = nodes_for(RolloutAction::Restart, steps);
        let (repaired, healthy): (Vec<&Node>, Vec<&Node>) =
            restarts.iter().partition(|new| special.repaired.contains(&new.node_ref));
        // An operator chooses the order itself.
        if repaired.first()?.operator_member.is_some() || restarts.len() == 1 {
            return None;
        }

        let is_by_hand = self.are_by_hand(steps);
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

/// KL974 skips a node that the earlier files keep from starting, but that node may have the only replica of a partition.
fn save_first(cluster: ClusterTransition<'_>, special: &SpecialNodes, restarts: &[&Node]) -> Option<String> {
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

/// The tools of a broker that should answer. A repaired one may only answer if it already runs with the later files.
fn tools_for_check(cluster: ClusterTransition<'_>, special: &SpecialNodes) -> Option<KafkaTools> {
    let healthy = cluster
        .pairs()
        .filter(|pair| pair.old.serves_clients() && !special.repaired.contains(&pair.new.node_ref));
    tools_among(&cluster.before.model, healthy.map(|pair| pair.old))
        .or_else(|| tools_among(cluster.model, cluster.pairs().map(|pair| pair.new)))
}

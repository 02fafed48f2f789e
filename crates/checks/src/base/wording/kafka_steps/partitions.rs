//! Rollout steps for partitions: electing leaders after a directory changes, and moving partitions to new brokers.

use super::{KafkaSteps, tool_sentence};
use crate::base::prelude::*;
use kraftlint_model::diff::change::NodeChange;
use kraftlint_model::storage::disks::DataDir;

const PLAN_FORMAT: &str = "The tool's `--generate` can propose a plan. It lists the ids of the new replicas of each \
    partition, as in `{\"version\":1,\"partitions\":[{\"topic\":\"orders\",\"partition\":0,\"replicas\":[1,2,4]}]}`.";

impl<'m> KafkaSteps<'_, 'm> {
    /// Returns a step that elects leaders if a broker gets another data directory. The broker may report that directory
    /// too late for the election at its start.
    pub(super) fn elect_leaders(&self, tools: &KafkaTools) -> Option<String> {
        if !self.cluster.nodes.iter().any(|node| self.replaces_directory(node)) {
            return None;
        }
        let elect = AdminTask::command("leader-election", "--election-type preferred --all-topic-partitions");
        Some(tool_sentence(tools, "If a partition of a broker with another directory has no leader,", elect))
    }

    /// Returns `true` if a broker is certain to lose one of its persistent data directories.
    fn replaces_directory(&self, node: &NodeChange<'m>) -> bool {
        let Some((old, new)) = node.before.zip(node.after).filter(|(old, _)| old.is_broker()) else {
            return false;
        };
        let later = self.cluster.model.data_dirs(new);
        let is_gone = |old_dir: &DataDir<'_>| {
            later.iter().all(|new_dir| old_dir.holds_same_files(new_dir) == Some(false))
        };
        !later.is_empty()
            && self.cluster.before.model.data_dirs(old).iter().any(|dir| dir.is_persistent() && is_gone(dir))
    }

    /// Returns a step that moves partitions to new brokers, if the change adds a broker to existing ones.
    pub(super) fn fill_new_brokers(&self) -> Option<String> {
        const STAYS_EMPTY: &str = "Kafka does not move partitions to a new broker automatically.";
        let had_brokers = self.cluster.old_nodes().any(Node::serves_clients);
        if !had_brokers || !self.cluster.nodes.iter().any(|node| self.adds_broker(node)) {
            return None;
        }

        if self.cluster.new_nodes().any(|new| new.operator_member.is_some() || self.is_confluent_server(new))
        {
            return Some(format!(
                "{STAYS_EMPTY} Reassign some, unless automatic rebalancing is switched on."
            ));
        }
        let reassign = AdminTask::Reassign { plan: "that includes it".to_owned() };
        let reassign = tool_sentence(&self.tools_at_end()?, "To give it some,", reassign);
        Some(format!("{STAYS_EMPTY} {reassign} {PLAN_FORMAT}"))
    }

    /// Returns `true` if the node becomes a broker, or is a broker whose workload gets more replicas.
    fn adds_broker(&self, node: &NodeChange<'m>) -> bool {
        let Some(new) = node.after.filter(|new| new.serves_clients()) else { return false };
        let Some(old) = node.before.filter(|old| old.serves_clients()) else { return true };

        let replica_counts =
            self.cluster.before.model.instance_count(old).zip(self.cluster.model.instance_count(new));
        replica_counts.is_some_and(|(old_count, new_count)| new_count > old_count)
    }
}

//! The Kafka-specific steps of a rollout plan, which surround the platform's commands that start and restart nodes:
//! formatting and adding voters, waiting for replicas, and finalizing an upgrade.
//!
//! The commands were tested on real clusters; `testcases/harness/oracles/procedures.rs` names the recordings.

mod partitions;
mod upgrade;
mod voters;
mod waits;

use super::config_form::ConfigForm;
use super::run_tool;
use crate::base::changes::order::RolloutOrder;
use crate::base::changes::transition::{ClusterTransition, RolloutAction, RolloutStep};
use crate::base::finding::task::ToolRun;
use crate::base::lookups::dynamic_quorum::bootstrap_servers;
use crate::base::prelude::*;

/// The caveat that follows an instruction to format a new node on a host without Ansible.
pub(super) const SKIP_FORMAT_IF_USED: &str = "If a node has used the data directory before, first read its meta.properties: \
    if that has the ids of the new files, skip the formatting.";

/// Produces the Kafka-specific lines of a plan, for its start, its end, and before and after each step.
pub(super) struct KafkaSteps<'s, 'm> {
    cluster: ClusterTransition<'m>,
    steps: &'s [RolloutStep<'m>],
    order: &'s RolloutOrder<'s>,
    /// Whether a new voter can be added right after its step: the user starts each node, and brokers stay up meanwhile.
    can_add_voters_between: bool,
    /// The first step that restarts a broker. `None` if there is none, or if the user does not have to wait between
    /// restarts.
    first_broker_restart: Option<&'s RolloutStep<'m>>,
    /// Like `first_broker_restart`, for the first step that restarts a controller.
    first_controller_restart: Option<&'s RolloutStep<'m>>,
}

impl<'s, 'm> KafkaSteps<'s, 'm> {
    /// Prepares the lines for `steps`. `is_manual` says whether the user restarts the nodes, and not an operator or a
    /// rollout.
    pub(super) fn new(
        cluster: ClusterTransition<'m>,
        steps: &'s [RolloutStep<'m>],
        order: &'s RolloutOrder<'s>,
        is_manual: bool,
    ) -> Self {
        let restarts = Vec::from_iter(steps.iter().filter(|step| step.action == RolloutAction::Restart));
        let is_ci_job = cluster
            .new_nodes()
            .any(|new| ConfigForm::in_revision(cluster.model, new) == ConfigForm::Workflow);
        let must_wait = is_manual && restarts.len() > 1 && !is_ci_job;
        let first_with = |has_role: fn(&Node) -> bool| {
            restarts.iter().copied().find(|step| must_wait && step.latest_nodes().any(has_role))
        };

        let is_full_stop = steps.first().is_some_and(|step| step.action == RolloutAction::Stop);
        let has_pods = cluster.new_nodes().any(|new| cluster.model.is_pod(new));
        KafkaSteps {
            cluster,
            steps,
            order,
            can_add_voters_between: !is_full_stop && !has_pods,
            first_broker_restart: first_with(Node::serves_clients),
            first_controller_restart: first_with(Node::is_controller),
        }
    }

    /// Returns the warnings and checks that come before anything is applied.
    pub(super) fn lines_at_start(&self) -> Vec<String> {
        let lines = [
            self.lone_voter_warning(),
            self.check_kind_of_quorum(),
            self.strimzi_finalize_warning(),
            self.check_dynamic_voters(),
        ];
        lines.into_iter().flatten().collect()
    }

    /// Returns the lines that precede the platform's commands for `step`. They format new voters, and voters with a new
    /// disk.
    pub(super) fn lines_before(&self, step: &RolloutStep<'m>) -> Vec<String> {
        let empty = step.nodes.iter().filter(|node| node.before.is_none());
        let voters = empty.filter_map(|node| self.new_voter(node));
        let mut lines = Vec::from_iter(voters.filter_map(|new| self.format_new_voter(new)));
        for new in self.voters_with_new_disk(step) {
            lines.extend(self.format_new_disk(new));
        }
        lines
    }

    /// Returns the lines that follow the platform's commands for `step`: how to wait, and how to add voters.
    ///
    /// How to wait is only explained after the first restart of each role, in words that apply to every such step.
    pub(super) fn lines_after(&self, step: &RolloutStep<'m>) -> Vec<String> {
        let is_this_step =
            |first: Option<&RolloutStep<'m>>| first.is_some_and(|first| std::ptr::eq(first, step));

        let mut lines = Vec::new();
        if is_this_step(self.first_controller_restart) {
            lines.extend(self.wait_for_controller(
                step,
                "After each step that restarts a controller, wait until it has started, and",
            ));
        }
        if is_this_step(self.first_broker_restart) {
            lines.extend(self.wait_for_broker(
                step,
                "After each step that restarts a broker, wait until it has started, and",
            ));
        }
        for new in self.voters_with_new_disk(step) {
            lines.extend(self.restore_vote(new, step));
        }
        if self.can_add_voters_between {
            lines.extend(self.add_voters(&step.nodes, Some(step)));
        }
        lines
    }

    /// Returns the lines for when all nodes run with the change.
    pub(super) fn lines_at_end(&self) -> Vec<String> {
        let mut lines = Vec::new();
        if !self.can_add_voters_between {
            lines.extend(self.add_voters(self.cluster.nodes, None));
        }
        if self.has_data() {
            lines.extend(self.check_listed_voters());
            // Otherwise the wait after each broker restart already includes the election.
            if self.first_broker_restart.is_none() {
                lines.extend(self.tools_at_end().and_then(|tools| self.elect_leaders(&tools)));
            }
            lines.extend(self.fill_new_brokers());
            lines.extend(self.finalize_upgrade());
        }
        lines
    }

    /// Returns `true` if a node of the earlier revision keeps its data.
    fn has_data(&self) -> bool {
        self.cluster.old_nodes().any(|old| self.cluster.before.model.keeps_data(old))
    }

    /// Returns the tools of a broker that runs when all steps are done.
    fn tools_at_end(&self) -> Option<KafkaTools> {
        tools_of_first_broker(self.cluster.model, self.cluster.new_nodes())
    }

    /// Returns the tools for a check after the step `done`.
    ///
    /// Nodes that are down are updated out of turn, so the broker may run either revision. This prefers a listener that
    /// exists in both.
    fn tools_after(&self, done: &RolloutStep<'m>) -> Option<KafkaTools> {
        let ClusterTransition { before, model, .. } = self.cluster;
        let updated = self.first_updated_broker(done);
        let brokers =
            self.cluster.pairs().filter(|pair| pair.old.serves_clients() && pair.new.serves_clients());
        let asked = brokers.min_by_key(|pair| Some(pair.new) != updated);

        asked.and_then(|pair| KafkaTools::in_both_revisions(&before.model, model, pair)).or_else(|| {
            match updated {
                Some(new) => Some(KafkaTools::in_revision(model, new)),
                None => tools_of_first_broker(&before.model, self.cluster.old_nodes()),
            }
        })
    }

    /// Returns the first broker that restarts in the steps up to and including `done`.
    fn first_updated_broker(&self, done: &RolloutStep<'m>) -> Option<&'m Node> {
        let last = self.steps.iter().position(|step| std::ptr::eq(step, done))?;
        let restarts = self.steps.iter().take(last + 1).filter(|step| step.action == RolloutAction::Restart);
        restarts.flat_map(RolloutStep::latest_nodes).find(|new| new.serves_clients())
    }

    /// Returns `true` if `node` runs Confluent Server, which has its own metadata versions and can balance partitions.
    fn is_confluent_server(&self, node: &Node) -> bool {
        node.image.family() == Family::ConfluentServer
            || matches!(
                ConfigForm::in_revision(self.cluster.model, node),
                ConfigForm::CpAnsible | ConfigForm::ConfluentOperator
            )
    }
}

/// Returns `true` if `new` is a controller of a dynamic quorum, for which [`KafkaSteps`] explains the formatting.
pub(super) fn has_format_step(new: &Node) -> bool {
    new.is_controller() && bootstrap_servers(new).is_some()
}

/// Returns the sentences that tell the user to do `task`, starting with `lead` unless it is empty.
pub(super) fn tool_sentence(tools: &KafkaTools, lead: &'static str, task: AdminTask) -> String {
    run_tool::render_tool_run(&ToolRun { tools: tools.clone(), lead, task })
}

/// Returns `true` if a node of the earlier revision is certain to run a release before 3.3, which has no
/// `kafka-metadata-quorum.sh`.
pub(super) fn lacks_quorum_tool(cluster: ClusterTransition<'_>) -> bool {
    cluster.old_nodes().any(|old| old.versions.is_subset_of(VersionSet::before((3, 3, 0))))
}

/// Returns the instruction to list how far each node lags behind the metadata log.
pub(super) fn list_lags_sentence(tools: &KafkaTools, lead: &'static str) -> String {
    tool_sentence(tools, lead, AdminTask::command("metadata-quorum", "describe --replication"))
}

/// Returns the tools of the first broker among `nodes`, or else of the first node.
pub(super) fn tools_of_first_broker<'m>(
    model: &Model,
    nodes: impl Iterator<Item = &'m Node>,
) -> Option<KafkaTools> {
    Some(KafkaTools::in_revision(model, nodes.min_by_key(|node| !node.serves_clients())?))
}

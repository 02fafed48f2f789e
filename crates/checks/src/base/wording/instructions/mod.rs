//! Words the steps of a rollout plan as the commands of the user's platform.
//!
//! [`super::apply`] names the sources of the commands, and [`KafkaSteps`] adds what Kafka itself needs around them.

mod first_check;
mod formatting;
mod machines;
mod manual_steps;
mod moved_logs;
mod operators;
mod pods;
mod producers;
mod topic_ids;

use super::applier::ApplyTool;
use super::apply;
use super::command::{explain_placeholders, kubectl, shell_argument};
use super::config_form::ConfigForm;
use super::kafka_steps::KafkaSteps;
use super::target::namespace_of;
use crate::base::changes::order::RolloutOrder;
use crate::base::changes::transition::{ClusterTransition, RolloutAction, RolloutStep};
use crate::base::context::revision::Revision;
use crate::base::platform::applying::{ApplyEffect, NotAppliedReason};
use crate::base::platform::rolling::{kubectl_workload_name, roll_together};
use crate::base::prelude::*;

pub use manual_steps::ManualSteps;

/// Writes the instructions for rolling out a change to one cluster.
#[derive(Debug)]
pub struct RolloutInstructions<'m> {
    /// The earlier revision.
    pub before: &'m Revision,
    /// The later revision.
    pub after: &'m Revision,
    /// What applying the files does to each later node that must restart.
    pub apply_effects: &'m HashMap<NodeRef, ApplyEffect>,
    /// The order that the steps were chosen for.
    pub order: &'m RolloutOrder<'m>,
    /// The steps that the findings about the change ask for.
    pub manual_steps: &'m ManualSteps,
    /// Whether more than one node may remain in the cluster.
    pub has_several_nodes: bool,
}

impl RolloutInstructions<'_> {
    /// Returns the instructions for `steps`, with one entry for each thing to do. One command may cover several steps,
    /// and an instruction that would repeat is only given once.
    pub fn for_steps<'m>(&self, cluster: ClusterTransition<'m>, steps: &[RolloutStep<'m>]) -> Vec<String> {
        let kafka = KafkaSteps::new(cluster, steps, self.order, self.needs_manual_waits(steps));
        let first_pod =
            cluster.new_nodes().next().filter(|first| pod_owner(&self.after.model, first).is_some());

        let mut lines = kafka.lines_at_start();
        lines.extend_from_slice(&self.manual_steps.before);
        lines.extend(self.lines_before_first_restart(cluster, steps, &kafka));
        lines.extend(self.image_build_reminder(steps));
        lines.extend(self.swarm_note(steps));
        match first_pod {
            Some(first) => {
                for step in steps {
                    lines.extend(kafka.lines_before(step));
                    lines.extend(kafka.lines_after(step));
                }
                // A single pod cannot be stopped, because Kubernetes would replace it.
                let for_stopped = self.manual_steps.for_stopped(cluster.new_nodes()).into_iter();
                lines.extend(
                    for_stopped.map(|step| format!("{step} In a pod, use an init container for that.")),
                );
                lines.extend(self.lines_for_pods(cluster, first, steps));
            }
            // No node restarts, but the files still have to be applied.
            None if steps.is_empty() => lines.extend(
                cluster
                    .new_nodes()
                    .next()
                    .map(|first| generic_apply_step(self.after, first, ApplyStep::WithoutRestart)),
            ),
            None => lines.extend(self.lines_for_machines(steps, &kafka)),
        }
        lines.extend_from_slice(&self.manual_steps.after);
        without_repeats(lines.into_iter().chain(kafka.lines_at_end()).map(explain_placeholders))
    }

    /// Returns the instructions for nodes outside Kubernetes: as a loop if each step only restarts one node and waits
    /// for it, and otherwise step by step.
    fn lines_for_machines<'m>(&self, steps: &[RolloutStep<'m>], kafka: &KafkaSteps<'_, 'm>) -> Vec<String> {
        if let Some(loop_lines) = self.restart_loop(steps, kafka) {
            return loop_lines;
        }

        let mut lines = Vec::new();
        // Each is inserted once: the inspection before the first step's commands, the backups before the first start.
        let (mut inspection, mut backups) = (self.inspect_new_logs_step(), self.backup_steps());
        for step in steps {
            if step.action == RolloutAction::Start {
                lines.append(&mut backups);
            }
            lines.extend(kafka.lines_before(step));
            lines.extend(self.compose_options_reminder(step));
            lines.extend(inspection.take());
            lines.extend(self.lines_for_step(step));
            lines.extend(kafka.lines_after(step));
        }
        lines
    }

    /// Returns the step that removes a node whose service, host or workload is no longer in the files.
    fn retire_step(&self, old: &Node) -> String {
        let model = &self.before.model;
        let how = match pod_owner(model, old) {
            Some(owner) => return format!("Delete {owner}, unless Helm or your deployment tool prunes it."),
            None if old.process.is_none() => {
                "Stop Kafka on the host that is being removed, and disable its service.".to_owned()
            }
            None if model.is_in_swarm(old) => {
                "Remove its service: run `docker service rm STACK_SERVICE`.".to_owned()
            }
            None if self.is_container_still_used(old) => format!(
                "Another `docker compose` command uses the same container, so only remove it on a machine \
                 where that command is not used: run {}.",
                self.remove_container_command(old)
            ),
            None => format!("Remove its container: run {}.", self.remove_container_command(old)),
        };
        format!("Retire {}. {how}", old.title())
    }

    /// Returns `true` if a later node is the same service of the same Compose project as `old`, and so uses its
    /// container.
    fn is_container_still_used(&self, old: &Node) -> bool {
        let (before, after) = (&self.before.model, &self.after.model);
        let Some(old_service) = service_in_project(before, old).filter(|_| old.host.is_none()) else {
            return false;
        };
        after
            .nodes
            .iter()
            .any(|new| new.folder == old.folder && service_in_project(after, new) == Some(old_service))
    }

    /// Returns `true` if applying the files does not update `node`, for this reason.
    fn is_not_applied(&self, node: &Node, reason: NotAppliedReason) -> bool {
        self.apply_effects.get(&node.node_ref) == Some(&ApplyEffect::NotApplied(reason))
    }

    /// Returns the step that applies the manifests of `node`, with the real path if it is known.
    fn apply_manifests_step(&self, node: &Node) -> String {
        match self.apply_tool(node) {
            ApplyTool::Kustomize(Some(folder)) => {
                let folder = if folder.is_empty() { "." } else { folder };
                format!("Apply this change: run `kubectl apply -k {}`.", shell_argument(folder, "FOLDER"))
            }
            ApplyTool::Kubectl => {
                let file = shell_argument(self.only_changed_file(node).unwrap_or_default(), "MANIFEST");
                format!("Apply this change: run `kubectl apply -f {file}` with your usual options.")
            }
            _ => generic_apply_step(self.after, node, ApplyStep::WithoutRestart),
        }
    }

    /// Returns the path of the manifest of `node`, if it is the only changed file and has no `${…}` or `{{…}}` to fill
    /// in.
    fn only_changed_file(&self, node: &Node) -> Option<&str> {
        let (old, new) = (&self.before.report.sources, &self.after.report.sources);
        let is_unchanged = |file: FileId| {
            old.find(new.name(file)).is_some_and(|was| old.file(was).content() == new.file(file).content())
        };
        let manifest = new.file(node.anchor.file);
        let is_template = manifest.bytes().windows(2).any(|pair| matches!(pair, b"${" | b"{{"));
        let is_only_change = new.ids().all(|file| is_unchanged(file) != (file == node.anchor.file));
        (is_only_change && !is_template).then(|| manifest.name())
    }

    fn apply_tool(&self, node: &Node) -> ApplyTool<'_> {
        ApplyTool::for_node(&self.after.model, &self.after.report.sources, node)
    }

    /// Returns `kubectl`, with the namespace of `node` if it is known.
    fn kubectl(&self, node: &Node) -> String {
        kubectl(namespace_of(&self.after.model, node))
    }

    /// Returns `true` if the user must wait between two restarts, because no operator, playbook or rollout does that.
    pub fn needs_manual_waits(&self, steps: &[RolloutStep<'_>]) -> bool {
        let (model, nodes) = (&self.after.model, nodes_with_action(RolloutAction::Restart, steps));
        let is_managed = |node: &&Node| {
            node.operator_member.is_some() || ConfigForm::in_revision(model, node) == ConfigForm::CpAnsible
        };
        !nodes.iter().all(is_managed) && !roll_together(model, &nodes)
    }
}

/// Returns a description of the workload or operator resource that owns the pod of `node`, or `None` if it is not a
/// pod.
fn pod_owner(model: &Model, node: &Node) -> Option<String> {
    match &node.operator_member {
        Some(member) => Some(format!("the resource for {}", member.pool)),
        None => kubectl_workload_name(model, node),
    }
}

/// Returns the nodes of all steps that have this `action`.
fn nodes_with_action<'m>(action: RolloutAction, steps: &[RolloutStep<'m>]) -> Vec<&'m Node> {
    steps.iter().filter(|step| step.action == action).flat_map(RolloutStep::latest_nodes).collect()
}

/// Returns the instructions for `step` as a finding's help text words them, with placeholders instead of paths.
fn generic_apply_step(revision: &Revision, node: &Node, step: ApplyStep) -> String {
    apply::describe_apply_step(&revision.model, &revision.report.sources, node, &[node], step)
}

fn without_repeats(lines: impl Iterator<Item = String>) -> Vec<String> {
    let mut seen = HashSet::default();
    lines.filter(|line| seen.insert(line.clone())).collect()
}

fn service_in_project<'m>(model: &'m Model, node: &Node) -> Option<(&'m str, &'m str)> {
    Some((model.project_name(node)?.name.as_deref()?, model.process_of(node)?.name.as_str()))
}

//! Decides the verdict on the change of one cluster, and the steps that roll the change out.
//!
//! The verdict depends on a simulated rolling restart and on the findings. These rules have a special role:
//!
//! - KL961: old and new nodes cannot connect to each other, which stopping all nodes may avoid.
//! - KL965: the change has no effect until a command is run, which can often be the last step.
//! - KL972: the change locks out clients.
//! - KL973: a restart interrupts topics.
//! - KL975: the change repairs the files, but the disks of a node that has run may need to be formatted.

use std::collections::BTreeSet;

use super::findings::{PlanFindings, has_configuration_errors};
use super::follow_ups;
use super::nodes::ComparedNodes;
use super::notes;
use kraftlint_checks::diagnostic::{Code, Diagnostic, Effect, RuleTopic, Severity};
use kraftlint_checks::rollout::{
    self, ClusterTransition, ManualSteps, Outage, RolloutAction, RolloutInstructions, RolloutOrder,
    is_harmless_repair,
};
use kraftlint_checks::{Revision, join_names};
use kraftlint_model::diff::change::ClusterChange;
use kraftlint_model::{Cluster, Node, NodeRef};
use kraftlint_reading::hash::HashSet;

/// What is needed to roll out a change, from least to most demanding.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) enum PlanVerdict {
    Nothing,
    /// The kept nodes keep running.
    NoRestart,
    RollingRestart,
    StopAll,
    /// The files must not be applied as they are, or the disks of the nodes may need manual steps first.
    /// [`Rollout::is_refused`] tells the two apart.
    ManualSteps,
}

/// One step of a rollout: an action on some nodes, and what is unavailable during it.
pub(crate) struct PlanStep {
    pub(crate) action: RolloutAction,
    pub(crate) nodes: Vec<String>,
    pub(crate) stops_quorum: bool,
    pub(crate) stops_clients: bool,
    /// The topics with a partition that has no leader during the step, according to the saved output of Kafka's tools.
    pub(crate) offline: Vec<String>,
    /// The other topics that fall below `min.insync.replicas`, and so refuse writes with `acks=all`.
    pub(crate) below_minimum: Vec<String>,
}

/// How to roll out the change of one cluster.
pub(crate) struct Rollout {
    pub(crate) verdict: PlanVerdict,
    /// Empty if the verdict is [`PlanVerdict::ManualSteps`], because the manual steps may replace the restarts.
    pub(crate) steps: Vec<PlanStep>,
    /// The warning that the steps erase data, or may erase it. It is printed before the first step.
    pub(crate) data_loss: Option<String>,
    /// The numbered instructions, with the commands that carry out the steps.
    pub(crate) instructions: Vec<String>,
    /// The reasons for the verdict and the order, in sentences.
    pub(crate) notes: Vec<String>,
    /// The notes on outages. Even a brief plan prints them.
    pub(crate) risks: Vec<String>,
    /// Whether the files are correct, and manual steps are only needed for some states of the disks. Such steps do not
    /// fail the run.
    are_files_right: bool,
}

impl Rollout {
    /// Returns `true` if the files must not be applied as they are.
    pub(crate) fn is_refused(&self) -> bool {
        self.verdict == PlanVerdict::ManualSteps && !self.are_files_right
    }
}

/// Everything that the verdict on one cluster depends on.
pub(super) struct RolloutPlanner<'p> {
    pub(super) cluster: ClusterTransition<'p>,
    pub(super) change: &'p ClusterChange<'p>,
    pub(super) order: RolloutOrder<'p>,
    pub(super) manual_steps: ManualSteps,
    pub(super) old_cluster: Option<&'p Cluster>,
    pub(super) after: &'p Revision,
    pub(super) nodes: &'p ComparedNodes<'p>,
    pub(super) findings: &'p PlanFindings<'p>,
    /// Whether a file outside all clusters has a new error.
    pub(super) has_broken_file: bool,
}

impl RolloutPlanner<'_> {
    /// Returns the verdict with its steps. Findings that block the change take precedence over any restart order.
    pub(super) fn rollout(&self) -> Rollout {
        let restarts = node_refs(&self.nodes.restarts);
        let rolling = self.cluster.rolling_with_priority(|node| restarts.contains(&node.node_ref), &|node| {
            self.order.goes_first(node)
        });
        let full_stop_helps = !rolling.refusals.is_empty()
            && rolling.refusals.iter().all(|refusal| self.cluster.is_cured_by_full_stop(refusal));

        let objections = self.objections(full_stop_helps);
        if !objections.is_empty() {
            return refuse(objections);
        }
        // With an ignore comment on KL961, the user says that the cluster already has the new addresses or passwords.
        let can_connect = rolling.refusals.is_empty()
            || (!full_stop_helps && self.findings.accepted.iter().any(|finding| finding.code == Code::KL961));
        if matches!(self.order, RolloutOrder::Undecided(_)) && (can_connect || full_stop_helps) {
            return self.without_order();
        }
        if self.has_repair() {
            return if rolling.refusals.is_empty() {
                repair()
            } else {
                refuse(vec!["Follow the instructions for KL961 and KL975.".to_owned()])
            };
        }

        let Some(refusal) = rolling.refusals.first().filter(|_| !can_connect) else {
            return self.follow_order(rolling.steps);
        };
        let why = format!("A rolling restart would fail: {refusal}.");
        if full_stop_helps {
            return self.stop_all(why);
        }
        refuse(vec![why, "Stopping all nodes does not help.".to_owned()])
    }

    /// Returns `true` if KL975 reports a repair that loses no data.
    fn has_repair(&self) -> bool {
        self.findings.reported.iter().any(|finding| is_harmless_repair(finding))
    }

    /// Returns the rollout for moved metadata directories, for which only the disks show how to proceed.
    ///
    /// The instructions lead to one of the two procedures of KL952, and both stop all nodes.
    fn without_order(&self) -> Rollout {
        let mut rollout = without_steps(PlanVerdict::ManualSteps, notes::on_moved_quorum(self.nodes));
        rollout.are_files_right = true;
        rollout.instructions = self.instructions().compare_directories(self.cluster);
        rollout.instructions.extend(self.manual_steps.all(self.cluster));
        self.add_last_steps(&mut rollout.instructions);
        if self.has_repair() {
            rollout.notes.push("Also follow the instructions for KL975.".to_owned());
        }
        rollout
    }

    /// Returns what the user must do before applying the files, or nothing if no finding blocks the rollout.
    fn objections(&self, full_stop_helps: bool) -> Vec<String> {
        let kept_nodes: HashSet<&str> = self.nodes.kept.iter().map(|node| node.name.as_str()).collect();
        let (mut codes, mut is_only_repair) = (BTreeSet::new(), true);
        for finding in &self.findings.reported {
            let is_avoided = full_stop_helps && finding.code == Code::KL961;
            if blocks_rollout(finding, &kept_nodes) && !is_avoided && !has_configuration_errors(&[finding]) {
                codes.insert(finding.code.id());
                is_only_repair &= is_harmless_repair(finding);
            }
        }

        let mut objections = Vec::new();
        // A harmless repair alone does not refuse the change: see `repair`.
        if !is_only_repair {
            objections.push(format!("Follow the instructions for {}.", join_names(&Vec::from_iter(codes))));
        }
        // Nodes may only seem to be removed, because their file is broken.
        if has_configuration_errors(&self.findings.reported)
            || (self.has_broken_file && !self.nodes.removed.is_empty())
        {
            objections.push("Fix the new errors in the files.".to_owned());
        }
        objections
    }

    /// Returns the rollout for old and new nodes that can connect to each other, so that the `rolling` steps work.
    fn follow_order<'s>(&'s self, rolling: Vec<rollout::RolloutStep<'s>>) -> Rollout {
        if matches!(self.order, RolloutOrder::AllAtOnce(_)) {
            return self.stop_all(notes::on_moved_voter(self.cluster).to_owned());
        }
        self.keep_running(rolling)
    }

    /// Returns the rollout that stops all nodes before it starts any. `why` becomes its first note.
    fn stop_all(&self, why: String) -> Rollout {
        let steps = self.cluster.full_stop();
        let outages = self.cluster.outages(&steps, self.nodes.is_count_exact);

        let mut rollout = self.with_steps(PlanVerdict::StopAll, &steps, &outages);
        rollout.steps.iter_mut().for_each(|step| step.stops_clients = true);
        rollout.notes =
            vec![why, "The cluster is unavailable to clients until all nodes have started again.".to_owned()];
        rollout
    }

    /// Returns the rollout that keeps the cluster up during `steps`, and then scales the nodes whose replicas change.
    ///
    /// Refuses the change if a step loses the quorum in a way that could be avoided.
    fn keep_running<'s>(&'s self, mut steps: Vec<rollout::RolloutStep<'s>>) -> Rollout {
        let scaled = node_refs(&self.nodes.scaled);
        steps.extend(
            self.cluster.step(RolloutAction::Scale, |node| {
                node.after.is_some_and(|new| scaled.contains(&new.node_ref))
            }),
        );
        if steps.is_empty() && self.nodes.differences.is_empty() {
            return self.without_changed_nodes();
        }

        let outages = self.cluster.outages(&steps, self.nodes.is_count_exact);
        if let Some(why) = self.describe_lost_quorum(&steps, &outages) {
            return refuse(vec![why, "Change fewer voters at a time, and start new ones first.".to_owned()]);
        }

        let verdict =
            if self.nodes.restarts.is_empty() { PlanVerdict::NoRestart } else { PlanVerdict::RollingRestart };
        let mut rollout = self.with_steps(verdict, &steps, &outages);
        rollout.notes.extend(self.nodes.handlers.note());
        if self.instructions().needs_manual_waits(&steps) {
            rollout.notes.extend(notes::on_order(self.nodes, &steps));
        }
        rollout.risks = notes::on_outages(self.nodes, &outages);
        rollout.risks.extend(notes::on_topics(&self.cluster.before.model, self.old_cluster, self.nodes));
        rollout.risks.extend(notes::on_topics_in_state(self.cluster, self.nodes, &steps));
        rollout.notes.extend_from_slice(&rollout.risks);
        if self.locks_out_clients() {
            rollout.notes.push("First make sure that no client is locked out: see KL972.".to_owned());
        }
        rollout
    }

    /// Returns the rollout for nodes that all keep their configuration. Existing topics may still need a command.
    fn without_changed_nodes(&self) -> Rollout {
        let mut instructions = self.manual_steps.all(self.cluster);
        self.add_last_steps(&mut instructions);
        let verdict = if instructions.is_empty() { PlanVerdict::Nothing } else { PlanVerdict::NoRestart };
        Rollout { instructions, ..without_steps(verdict, Vec::new()) }
    }

    /// Returns a sentence about the first step in which the quorum loses its majority, if there is one.
    ///
    /// Ignores a loss that any restart of this cluster causes, because it has fewer than three voters or its platform
    /// restarts several at once. That only gets a note.
    fn describe_lost_quorum(
        &self,
        steps: &[rollout::RolloutStep<'_>],
        outages: &[Vec<Outage>],
    ) -> Option<String> {
        let is_small = self.cluster.staying_controllers().count() < 3;
        for (step, outages) in steps.iter().zip(outages) {
            let controllers =
                step.nodes.iter().filter(|node| node.before.is_some_and(Node::is_controller)).count();
            let is_unavoidable =
                step.action == RolloutAction::Restart && (controllers > 1 || (controllers == 1 && is_small));
            if outages.contains(&Outage::Quorum) && !is_unavoidable {
                let names = Vec::from_iter(step.latest_nodes().map(Node::title));
                return Some(format!(
                    "The quorum would lose its majority during the step for {}.",
                    join_names(&names)
                ));
            }
        }
        None
    }

    /// Returns a rollout with `steps`, their instructions and any warning about data loss. `outages` has one entry for
    /// each step.
    fn with_steps(
        &self,
        verdict: PlanVerdict,
        steps: &[rollout::RolloutStep<'_>],
        outages: &[Vec<Outage>],
    ) -> Rollout {
        let locks_out_clients = self.locks_out_clients();
        let mut rollout = without_steps(verdict, Vec::new());
        let partitions = self.cluster.partitions();
        for (step, outages) in steps.iter().zip(outages) {
            let stopped = partitions.topics_stopped_without(&step.ids_of_stopped_nodes());
            let stops_quorum = outages.contains(&Outage::Quorum);
            // Without a quorum, the partitions of a broker that stops get no other leader.
            let has_broker = step.latest_nodes().any(Node::serves_clients);
            rollout.steps.push(PlanStep {
                action: step.action,
                nodes: step.latest_nodes().map(|node| node.name.clone()).collect(),
                stops_quorum,
                stops_clients: locks_out_clients
                    || stopped.describe().is_some()
                    || (has_broker && !outages.is_empty()),
                offline: stopped.offline().into_iter().map(str::to_owned).collect(),
                below_minimum: stopped.below_minimum().into_iter().map(str::to_owned).collect(),
            });
        }
        rollout.data_loss = notes::on_temporary_data(self.cluster, &self.order, steps);
        rollout.instructions = self.instructions().for_steps(self.cluster, steps);
        self.add_last_steps(&mut rollout.instructions);
        rollout
    }

    /// Appends what remains to be done when all nodes have the new files. The producers come last.
    fn add_last_steps(&self, instructions: &mut Vec<String>) {
        instructions.extend(follow_ups::last_steps(self.findings));
        instructions.extend(self.instructions().deploy_producers_step(self.change, !instructions.is_empty()));
    }

    fn locks_out_clients(&self) -> bool {
        self.findings.reported.iter().any(|finding| finding.code == Code::KL972)
    }

    fn instructions(&self) -> RolloutInstructions<'_> {
        RolloutInstructions {
            before: self.cluster.before,
            after: self.after,
            apply_effects: &self.nodes.apply_effects,
            order: &self.order,
            manual_steps: &self.manual_steps,
            has_several_nodes: !self.nodes.is_count_exact || self.nodes.kept.len() > 1,
        }
    }
}

/// Returns `true` if `finding` must be resolved before the rollout.
///
/// Minor findings, those that the steps cover and those about other programs never block it. Of the rest, a finding
/// about the change or about a node that cannot start or join does. Any other must affect one of `kept_nodes`.
fn blocks_rollout(finding: &Diagnostic, kept_nodes: &HashSet<&str>) -> bool {
    let is_minor = finding.severity == Severity::Info || finding.effect == Effect::Hygiene;
    // The steps already list the topics of KL973, and end with the instructions that can wait.
    let is_covered_by_steps = finding.code == Code::KL973 || follow_ups::can_wait(finding);
    // For example, a problem in the settings of a Schema Registry next to the brokers.
    let is_about_other_program = finding.nodes.is_empty() && finding.code.is_about(RuleTopic::Neighbour);
    if is_minor || is_covered_by_steps || is_about_other_program {
        return false;
    }

    if matches!(finding.effect, Effect::RefusesStart | Effect::CannotJoin) || finding.code.is_about_change() {
        return true;
    }
    // A finding that names neither a node nor a client is about the whole cluster.
    if finding.nodes.is_empty() {
        return !kept_nodes.is_empty() && finding.client.is_none();
    }
    finding.nodes.iter().any(|name| kept_nodes.contains(name.as_str()))
}

/// Returns a rollout that tells the user not to apply the files, for the reasons in `notes`.
fn refuse(mut notes: Vec<String>) -> Rollout {
    notes.insert(0, "Do not apply these files yet.".to_owned());
    without_steps(PlanVerdict::ManualSteps, notes)
}

/// Returns the rollout for a repair (KL975), which only needs manual steps on nodes that have run before.
fn repair() -> Rollout {
    let note = "If these nodes have never run, just apply the files. Otherwise follow the instructions for \
                KL975. Then, once all nodes are up, update any other changed nodes one at a time.";
    Rollout { are_files_right: true, ..without_steps(PlanVerdict::ManualSteps, vec![note.to_owned()]) }
}

fn without_steps(verdict: PlanVerdict, notes: Vec<String>) -> Rollout {
    Rollout {
        verdict,
        steps: Vec::new(),
        data_loss: None,
        instructions: Vec::new(),
        notes,
        risks: Vec::new(),
        are_files_right: false,
    }
}

fn node_refs(nodes: &[&Node]) -> HashSet<NodeRef> {
    nodes.iter().map(|node| node.node_ref).collect()
}

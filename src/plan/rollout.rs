//! The verdict on the change of one cluster, and the steps that roll it out.

use std::collections::BTreeSet;

use super::findings::{PlanFindings, has_errors};
use super::follow_ups;
use super::nodes::ComparedNodes;
use super::notes;
use kraftlint_checks::diagnostic::{Code, Diagnostic, Effect, RuleTopic, Severity};
use kraftlint_checks::rollout::{
    self, ClusterTransition, Outage, RolloutAction, RolloutInstructions, RolloutOrder, is_harmless_repair,
};
use kraftlint_checks::{Revision, join_names};
use kraftlint_model::{Cluster, Node, NodeRef};
use kraftlint_reading::hash::HashSet;

/// What a change takes, the least first.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) enum PlanVerdict {
    Nothing,
    /// The nodes that stay keep running.
    NoRestart,
    RollingRestart,
    StopAll,
    /// The files must not be applied as they are.
    ManualSteps,
}

/// What happens to some nodes, and what does not work meanwhile.
pub(crate) struct PlanStep {
    pub(crate) action: RolloutAction,
    pub(crate) nodes: Vec<String>,
    pub(crate) stops_quorum: bool,
    pub(crate) stops_clients: bool,
    /// The topics of the saved state that have a partition without a leader meanwhile.
    pub(crate) offline: Vec<String>,
    /// The others that refuse writes with `acks=all`.
    pub(crate) below_minimum: Vec<String>,
}

/// How to roll out the change of one cluster.
pub(crate) struct Rollout {
    pub(crate) verdict: PlanVerdict,
    /// Empty until the manual steps are done, because those may replace them.
    pub(crate) steps: Vec<PlanStep>,
    /// The warning that the steps erase data, or may erase it. It is printed before the first step.
    pub(crate) data_loss: Option<String>,
    /// What one types to take these steps.
    pub(crate) instructions: Vec<String>,
    /// The reasons for the verdict and the order, in sentences.
    pub(crate) notes: Vec<String>,
    /// The notes on outages. Even a brief plan prints them.
    pub(crate) risks: Vec<String>,
    /// The files are right. Whether and which manual steps are needed depends on the disks, so these fail no run.
    are_files_right: bool,
}

impl Rollout {
    pub(crate) fn is_refused(&self) -> bool {
        self.verdict == PlanVerdict::ManualSteps && !self.are_files_right
    }
}

/// All that is known about the change of one cluster.
pub(super) struct RolloutPlanner<'p> {
    pub(super) cluster: ClusterTransition<'p>,
    pub(super) order: RolloutOrder<'p>,
    pub(super) old_cluster: Option<&'p Cluster>,
    pub(super) after: &'p Revision,
    pub(super) nodes: &'p ComparedNodes<'p>,
    pub(super) findings: &'p PlanFindings<'p>,
    /// A file outside all clusters has a new error.
    pub(super) has_broken_file: bool,
}

impl RolloutPlanner<'_> {
    pub(super) fn rollout(&self) -> Rollout {
        let restarts = refs(&self.nodes.restarts);
        let rolling = self.cluster.rolling_with_priority(|node| restarts.contains(&node.node_ref), &|node| {
            self.order.goes_first(node)
        });
        let full_stop_helps = !rolling.refusals.is_empty()
            && rolling.refusals.iter().all(|refusal| self.cluster.is_cured_by_full_stop(refusal));

        let objections = self.objections(full_stop_helps);
        if !objections.is_empty() {
            return manual_steps(objections);
        }
        // A comment on KL961 says that the cluster has the new addresses or passwords by now.
        let can_connect = rolling.refusals.is_empty()
            || !full_stop_helps && self.findings.accepted.iter().any(|finding| finding.code == Code::KL961);
        if matches!(self.order, RolloutOrder::Undecided(_)) && (can_connect || full_stop_helps) {
            return self.without_order();
        }
        if self.has_repair() {
            return repair(rolling.refusals.is_empty());
        }

        let Some(refusal) = rolling.refusals.first().filter(|_| !can_connect) else {
            return self.follow_order(rolling.steps);
        };
        let why = format!("A rolling restart would fail: {refusal}.");
        if full_stop_helps {
            return self.stop_all(why);
        }
        manual_steps(vec![why, "Stopping all nodes does not help.".to_owned()])
    }

    fn has_repair(&self) -> bool {
        self.findings.reported.iter().any(|finding| is_harmless_repair(finding))
    }

    /// The rollout if only the disks can show how to apply the change. Both procedures of KL952 stop all nodes.
    fn without_order(&self) -> Rollout {
        let mut rollout = without_steps(PlanVerdict::ManualSteps, notes::on_moved_quorum(self.nodes));
        rollout.are_files_right = true;
        rollout.instructions = self.instructions().compare_directories(self.cluster);
        rollout.instructions.extend(follow_ups::last_steps(&self.findings.reported));
        if self.has_repair() {
            rollout.notes.push("Also follow the instructions for KL975.".to_owned());
        }
        rollout
    }

    /// What the findings want to be done before the files are applied.
    fn objections(&self, stops_all: bool) -> Vec<String> {
        let running: HashSet<&str> = self.nodes.kept.iter().map(|node| node.name.as_str()).collect();
        let (mut codes, mut is_only_repair) = (BTreeSet::new(), true);
        for finding in &self.findings.reported {
            let is_cured = stops_all && finding.code == Code::KL961;
            if does_harm(finding, &running) && !is_cured && !has_errors(&[finding]) {
                codes.insert(finding.code.id());
                is_only_repair &= is_harmless_repair(finding);
            }
        }

        let mut objections = Vec::new();
        if !is_only_repair {
            objections.push(format!("Follow the instructions for {}.", join_names(&Vec::from_iter(codes))));
        }
        // Nodes may only seem to be removed, because their file is broken.
        if has_errors(&self.findings.reported) || (self.has_broken_file && !self.nodes.removed.is_empty()) {
            objections.push("Fix the new errors in the files.".to_owned());
        }
        objections
    }

    /// The rollout if old and new nodes can connect, so that the `rolling` steps are possible.
    fn follow_order<'s>(&'s self, rolling: Vec<rollout::RolloutStep<'s>>) -> Rollout {
        if matches!(self.order, RolloutOrder::AllAtOnce(_)) {
            return self.stop_all(notes::on_moved_voter(self.cluster).to_owned());
        }
        self.keep_running(rolling)
    }

    fn stop_all(&self, why: String) -> Rollout {
        let steps = self.cluster.full_stop();
        let outages = self.cluster.outages(&steps, self.nodes.is_count_exact);

        let mut rollout = self.with_steps(PlanVerdict::StopAll, &steps, &outages);
        rollout.steps.iter_mut().for_each(|step| step.stops_clients = true);
        rollout.notes =
            vec![why, "The cluster is unavailable to clients until all nodes have started again.".to_owned()];
        rollout
    }

    fn keep_running<'s>(&'s self, mut steps: Vec<rollout::RolloutStep<'s>>) -> Rollout {
        let scaled = refs(&self.nodes.scaled);
        steps.extend(
            self.cluster.step(RolloutAction::Scale, |node| {
                node.after.is_some_and(|new| scaled.contains(&new.node_ref))
            }),
        );
        if steps.is_empty() && self.nodes.differences.is_empty() {
            return self.without_changed_nodes();
        }

        let outages = self.cluster.outages(&steps, self.nodes.is_count_exact);
        if let Some(why) = self.lost_quorum(&steps, &outages) {
            return manual_steps(vec![
                why,
                "Change fewer voters at a time, and start new ones first.".to_owned(),
            ]);
        }

        let verdict =
            if self.nodes.restarts.is_empty() { PlanVerdict::NoRestart } else { PlanVerdict::RollingRestart };
        let mut rollout = self.with_steps(verdict, &steps, &outages);
        rollout.notes.extend(self.nodes.handlers.note());
        if self.instructions().are_by_hand(&steps) {
            rollout.notes.extend(notes::on_order(self.nodes, &steps));
        }
        rollout.risks = notes::on_outages(self.nodes, &outages);
        rollout.risks.extend(notes::on_topics(&self.cluster.before.model, self.old_cluster, self.nodes));
        rollout.risks.extend(notes::on_real_topics(self.cluster, self.nodes, &steps));
        rollout.notes.extend_from_slice(&rollout.risks);
        if self.locks_out_clients() {
            rollout.notes.push("First make sure that no client is locked out: see KL972.".to_owned());
        }
        rollout
    }

    /// The rollout if all nodes get the same configuration as before. Existing topics may still need a command.
    fn without_changed_nodes(&self) -> Rollout {
        let instructions = follow_ups::last_steps(&self.findings.reported);
        let verdict = if instructions.is_empty() { PlanVerdict::Nothing } else { PlanVerdict::NoRestart };
        Rollout { instructions, ..without_steps(verdict, Vec::new()) }
    }

    /// The step at which the change takes the majority away. What any restart of this cluster does is only
    /// worth a note: with fewer than three voters, or if its platform restarts several at once.
    fn lost_quorum(&self, steps: &[rollout::RolloutStep<'_>], outages: &[Vec<Outage>]) -> Option<String> {
        let is_small = self.cluster.staying_controllers().count() < 3;
        for (step, outages) in steps.iter().zip(outages) {
            let controllers =
                step.nodes.iter().filter(|node| node.before.is_some_and(Node::is_controller)).count();
            let is_usual =
                step.action == RolloutAction::Restart && (controllers > 1 || (controllers == 1 && is_small));
            if outages.contains(&Outage::Quorum) && !is_usual {
                let names = Vec::from_iter(step.latest().map(Node::title));
                return Some(format!(
                    "The quorum would lose its majority during the step for {}.",
                    join_names(&names)
                ));
            }
        }
        None
    }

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
            let stopped = partitions.without(&step.down());
            let stops_quorum = outages.contains(&Outage::Quorum);
            // Without a quorum, the partitions of a broker that stops get no other leader.
            let has_broker = step.latest().any(Node::serves_clients);
            rollout.steps.push(PlanStep {
                action: step.action,
                nodes: step.latest().map(|node| node.name.clone()).collect(),
                stops_quorum,
                stops_clients: locks_out_clients
                    || stopped.describe().is_some()
                    || (has_broker && !outages.is_empty()),
                offline: stopped.offline().into_iter().map(str::to_owned).collect(),
                below_minimum: stopped.below_minimum().into_iter().map(str::to_owned).collect(),
            });
        }
        rollout.data_loss = notes::on_temporary_data(self.cluster, &self.order, steps);
        rollout.instructions = self.instructions().of(self.cluster, steps);
        rollout.instructions.extend(follow_ups::last_steps(&self.findings.reported));
        rollout
    }

    fn locks_out_clients(&self) -> bool {
        self.findings.reported.iter().any(|finding| finding.code == Code::KL972)
    }

    fn instructions(&self) -> RolloutInstructions<'_> {
        RolloutInstructions {
            before: self.cluster.before,
            after: self.after,
            applying: &self.nodes.applying,
            order: &self.order,
            has_several_nodes: !self.nodes.is_count_exact || self.nodes.kept.len() > 1,
        }
    }
}

/// A node that fails always counts. Lesser faults count if they are new to a node that is `running`.
fn does_harm(finding: &Diagnostic, running: &HashSet<&str>) -> bool {
    match finding.effect {
        _ if finding.severity == Severity::Info => false,
        Effect::Hygiene => false,
        // The steps stay the same, and say what stops.
        _ if finding.code == Code::KL973 => false,
        _ if follow_ups::can_wait(finding) => false,
        _ if finding.nodes.is_empty() && finding.code.is_about(RuleTopic::Neighbour) => false,
        Effect::RefusesStart | Effect::CannotJoin => true,
        _ if finding.code.is_about_change() => true,
        _ if finding.nodes.is_empty() => !running.is_empty() && finding.client.is_none(),
        _ => finding.nodes.iter().any(|name| running.contains(name.as_str())),
    }
}

fn manual_steps(mut notes: Vec<String>) -> Rollout {
    notes.insert(0, "Do not apply these files yet.".to_owned());
    without_steps(PlanVerdict::ManualSteps, notes)
}

fn repair(can_roll: bool) -> Rollout {
    if !can_roll {
        return manual_steps(vec!["Follow the instructions for KL961 and KL975.".to_owned()]);
    }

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

fn refs(nodes: &[&Node]) -> HashSet<NodeRef> {
    nodes.iter().map(|node| node.node_ref).collect()
}

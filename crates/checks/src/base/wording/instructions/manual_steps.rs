//! The steps that a plan takes over from the help texts of findings.
//!
//! An accepted finding is no longer printed, but what its help text asks for may still have to be done.

use super::without_repeats;
use crate::base::changes::transition::ClusterTransition;
use crate::base::diagnostic::own_commands::{IF_FINDING_REMAINS, WHILE_STOPPED};
use crate::base::diagnostic::{Diagnostic, HelpPart};
use crate::base::prelude::*;

/// The manual steps of a cluster's findings, by their place in the rollout.
#[derive(Debug, Default)]
pub struct ManualSteps {
    /// The steps before any node gets the change.
    pub before: Vec<String>,
    /// What to do between stopping and starting a node, as the rest of a sentence, by the node's name.
    while_stopped: HashMap<String, Vec<String>>,
    /// The steps after all nodes have the change.
    pub(super) after: Vec<String>,
}

impl ManualSteps {
    /// Collects the steps of the `accepted` findings. The `reported` findings are printed with their help text, so only
    /// their steps for a stopped node are needed.
    pub fn collect(accepted: &[&Diagnostic], reported: &[&Diagnostic]) -> ManualSteps {
        let mut steps = ManualSteps::default();
        for finding in accepted.iter().chain(reported) {
            steps.add_steps_for_stopped_nodes(finding);
        }
        // Accepting KL975 says that the disks are repaired. Repeating its steps would empty them again.
        for finding in accepted.iter().filter(|finding| finding.code != Code::KL975) {
            for part in finding.advice() {
                if let HelpPart::Steps(procedure) = part {
                    steps.add_procedure(finding.code, &procedure);
                }
            }
        }
        steps.before = without_repeats(steps.before.into_iter());
        steps.after = without_repeats(steps.after.into_iter());
        steps
    }

    fn add_steps_for_stopped_nodes(&mut self, finding: &Diagnostic) {
        for part in finding.advice() {
            let HelpPart::Text(text) = part else { continue };
            let Some(task) = text.strip_prefix(WHILE_STOPPED) else { continue };
            for node in &finding.nodes {
                self.while_stopped.entry(node.clone()).or_default().push(task.to_owned());
            }
        }
    }

    /// Splits `procedure` at the step that refers to the plan. Without such a step, all of it precedes the rollout.
    fn add_procedure(&mut self, code: Code, procedure: &[String]) {
        let mut parts = procedure.split(|step| step.contains(IF_FINDING_REMAINS));
        for step in parts.next().unwrap_or_default() {
            self.before.push(format!("For {}, unless you have done so: {step}", code.id()));
        }
        self.after.extend(parts.flatten().map(|step| format!("For {}: {step}", code.id())));
    }

    /// Returns all steps in their order, for a plan that has no restarts to put them between.
    pub fn all(&self, cluster: ClusterTransition<'_>) -> Vec<String> {
        [self.before.clone(), self.for_stopped(cluster.new_nodes()), self.after.clone()].concat()
    }

    /// Returns the steps that must be taken while `nodes` are stopped.
    pub(super) fn for_stopped<'m>(&self, nodes: impl IntoIterator<Item = &'m Node>) -> Vec<String> {
        let mut steps = Vec::new();
        for node in nodes {
            let tasks = self.while_stopped.get(&node.name).into_iter().flatten();
            steps.extend(tasks.map(|task| format!("While {node} is stopped,{task}")));
        }
        steps
    }
}

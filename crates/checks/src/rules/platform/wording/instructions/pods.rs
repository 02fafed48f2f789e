//! Steps for Kubernetes, where the user applies the files and waits.

use super::{Instructions, argument, general, nodes_for, once_each, owner};
use crate::rules::changes::rollout::{Action, Step, Transition};
use crate::rules::platform::rolling::{roll_together, workload};
use crate::rules::platform::wording::apply::applier;
use crate::rules::platform::wording::old_disks::retain_claims;
use crate::rules::platform::wording::target::namespace;
use crate::rules::prelude::*;
use model::Operator;

impl Instructions<'_> {
    pub(super) fn for_pods(&self, cluster: Transition<'_>, first: &Node, steps: &[Step<'_>]) -> Vec<String> {
        let stopped = steps.iter().filter(|step| step.action == Action::Stop).flat_map(|step| &step.nodes);
        let (removed, kept): (Vec<_>, Vec<_>) = stopped.copied().partition(|node| node.after.is_none());

        let mut lines = match &first.member {
            _ if !kept.is_empty() => {
                let retain = retain_claims(&self.before.model, cluster.earlier());
                retain.into_iter().chain([general(self.after, first, Apply::AllAtOnce)]).collect()
            }
            Some(member) => {
                let trigger = (!self.unnoticed.is_empty()).then(|| ask_for_restart(member.operator));
                [Some(self.apply(first)), trigger, Some(wait_for_operator(member.operator, steps))]
                    .into_iter()
                    .flatten()
                    .collect()
            }
            None => self.roll(first, steps),
        };

        let owners: HashSet<_> = cluster.later().map(|new| owner(&self.after.model, new)).collect();
        for old in removed.iter().filter_map(|node| node.before) {
            if !owners.contains(&owner(&self.before.model, old)) {
                lines.push(self.retire(old));
            }
        }
        once_each(lines.into_iter())
    }

    fn apply(&self, node: &Node) -> String {
        format!("Apply this change with {}.", applier(&self.after.model, &self.after.report.sources, node))
    }

    fn roll(&self, first: &Node, steps: &[Step<'_>]) -> Vec<String> {
        let model = &self.after.model;
        let restarts = nodes_for(Action::Restart, steps);
        let waits = |node: &&Node| model.pod(node).is_some_and(|pod| pod.waits_for_deletion);
        let is_one_command = roll_together(model, &restarts) || restarts.iter().any(waits);

        let mut lines = vec![match is_one_command {
            true => self.apply(first),
            false => "Apply all but the workloads of Kafka, which would restart at the same time.".to_owned(),
        }];
        for step in steps.iter().filter(|step| step.action != Action::Stop) {
            for node in step.latest() {
                let Some(workload) = workload(model, node) else { continue };
                if !is_one_command {
                    lines.push(format!("Apply only {workload} with `kubectl apply`."));
                }
                lines.extend(self.replace(step.action, node, argument(&workload)));
            }
        }
        lines
    }

    /// What is left to do for a pod once its workload is applied.
    fn replace(&self, action: Action, node: &Node, workload: &str) -> Option<String> {
        let model = &self.after.model;
        let (pod, kubectl) = (model.pod(node)?, kubectl(model, node));
        let is_restart = action == Action::Restart;

        if pod.kind == "Pod" {
            return is_restart.then(|| format!("Run `{kubectl} delete {workload}`, and apply it again."));
        }
        if pod.waits_for_deletion {
            let name = model.process_of(node)?.instance.numbered_name().unwrap_or_else(|| "POD".to_owned());
            let delete = format!("{kubectl} delete pod {}", argument(&name));
            return is_restart.then(|| format!("Run `{delete}`, and wait until it is ready again."));
        }

        let status = format!("`{kubectl} rollout status {workload}`");
        if self.unnoticed.contains(&node.at) {
            return Some(format!(
                "Only a ConfigMap or a Secret changes, so run `{kubectl} rollout restart {workload}`, and wait \
                 with {status}."
            ));
        }
        Some(format!("Wait for the new pods with {status}."))
    }
}

fn kubectl(model: &Model, node: &Node) -> String {
    match namespace(model, node) {
        Some(namespace) => format!("kubectl -n {}", argument(namespace)),
        None => "kubectl".to_owned(),
    }
}

fn ask_for_restart(operator: Operator) -> String {
    let how = match operator {
        Operator::Strimzi => {
            "run `kubectl annotate strimzipodset NAME strimzi.io/manual-rolling-update=true` for the pods \
             that use it"
        }
        // `kubectl rollout restart` may lose data: docs.confluent.io/operator/3.0/co-roll-cluster.html.
        Operator::Confluent => {
            "give spec.podTemplate.annotations.kafkacluster-manual-roll a new value in each resource that \
             uses it, and apply that"
        }
    };
    format!("The operator does not watch this ConfigMap or Secret, so {how}.")
}

fn wait_for_operator(operator: Operator, steps: &[Step<'_>]) -> String {
    let name = match operator {
        Operator::Strimzi => "Strimzi",
        Operator::Confluent => "the operator",
    };
    let restarts = steps.iter().any(|step| step.action == Action::Restart);
    let work =
        if restarts { "restarts the pods that need it, one at a time" } else { "adds or removes pods" };
    format!("Wait while {name} {work}: `kubectl get pods --watch` shows it.")
}

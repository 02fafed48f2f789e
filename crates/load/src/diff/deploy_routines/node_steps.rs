//! Follows one node through the steps of a routine: when it is started, stopped and removed, and in which Compose project.

use super::context::DeployContext;
use super::nodes::AffectedNodes;
use super::step::{DeployStep, StartEffect, StepEffect};
use crate::shared::prelude::*;

/// The steps of one routine, from the point of view of one node.
pub(super) struct NodeSteps<'s> {
    pub(super) cx: &'s DeployContext<'s>,
    pub(super) node: &'s Node,
    pub(super) steps: &'s [DeployStep],
}

/// A step that starts the node.
pub(super) struct StartStep<'s> {
    /// The index of `step` in [`NodeSteps::steps`].
    pub(super) index: usize,
    pub(super) step: &'s DeployStep,
    pub(super) effect: &'s StartEffect,
}

impl<'s> NodeSteps<'s> {
    pub(super) fn node_is_among(&self, nodes: &AffectedNodes) -> bool {
        nodes.binary_search(&self.node.node_ref).is_ok()
    }

    /// Returns `true` if a step may be meant for other containers than the node's.
    pub(super) fn may_target_other_nodes(&self, step: &DeployStep) -> bool {
        self.node_is_among(&step.target.uncertain_nodes)
    }

    /// Returns the steps that start the node, in order.
    pub(super) fn starts(&self) -> Vec<StartStep<'s>> {
        let mut starts = Vec::new();
        for (index, step) in self.steps.iter().enumerate() {
            if let StepEffect::Start(effect) = &*step.effect
                && self.node_is_among(&effect.nodes)
            {
                starts.push(StartStep { index, step, effect });
            }
        }
        starts
    }

    /// Returns `true` if a step after `start` certainly removes the node's container, or if the budget has run out.
    pub(super) fn is_torn_down_after(&self, start: &StartStep<'_>) -> bool {
        if !self.cx.budget.spend_steps(self.steps.len()) {
            return true;
        }
        self.steps.iter().skip(start.index).any(|step| {
            matches!(&*step.effect, StepEffect::Remove(nodes) if self.node_is_among(nodes))
                && !step.is_conditional
                && step.hosts == start.step.hosts
        })
    }

    /// Returns `true` if the node is probably stopped in the end, as by a trap or by a pipeline step with `if: always()`.
    pub(super) fn may_end_stopped(&self) -> bool {
        let mut is_stopped = false;
        for step in self.steps {
            match &*step.effect {
                StepEffect::TearDownLater => return true,
                StepEffect::Start(start) if self.node_is_among(&start.nodes) => is_stopped = false,
                StepEffect::Stop(nodes) | StepEffect::Remove(nodes) if self.node_is_among(nodes) => {
                    is_stopped |= step.branches.is_empty();
                }
                _ => {}
            }
        }
        is_stopped
    }

    /// Returns `true` if the node's container has been removed by the time that `prune`, the step at `prune_index`, runs.
    ///
    /// A step only counts if it runs whenever `prune` does, on the same host, and certainly for the same Compose project as `start`.
    pub(super) fn is_container_removed_before(
        &self,
        prune_index: usize,
        prune: &DeployStep,
        start: &StartStep<'_>,
    ) -> bool {
        let mut is_stopped = false;
        let mut is_removed = false;
        for step in self.steps.iter().take(prune_index).take_while(|_| self.cx.budget.spend_steps(1)) {
            let applies_to_container = step.hosts == prune.hosts
                && self.is_same_project(step, start)
                && !self.may_target_other_nodes(step);
            if !applies_to_container || !step.runs_whenever(prune) {
                continue;
            }

            match &*step.effect {
                StepEffect::Start(restart) if self.node_is_among(&restart.nodes) => {
                    is_stopped = false;
                    is_removed = false;
                }
                StepEffect::Stop(nodes) => is_stopped |= self.node_is_among(nodes),
                StepEffect::RemoveStopped(nodes) => is_removed |= is_stopped && self.node_is_among(nodes),
                StepEffect::Remove(nodes) => is_removed |= self.node_is_among(nodes),
                _ => {}
            }
        }
        is_removed
    }

    /// Returns the name of the Compose project in which `start` starts the node.
    pub(super) fn project_name<'n>(&'n self, start: &StartStep<'n>) -> Option<&'n str> {
        match &start.step.target.project_name {
            Some(name) if start.effect.is_compose => Some(name),
            _ => self.cx.model.likeliest_project_name(self.node),
        }
    }

    /// Returns `false` if `step` runs Compose with another project name than `start` does, and so applies to another copy of the project.
    pub(super) fn is_same_project(&self, step: &DeployStep, start: &StartStep<'_>) -> bool {
        match (&step.target.project_name, &*step.effect) {
            (Some(name), _) => Some(name.as_str()) == self.project_name(start),
            // A bare `down -v` does not reach the project of `-p other up`.
            (None, StepEffect::RemoveProjectVolumes(_)) => {
                start.step.target.project_name.is_none() || !start.effect.is_compose
            }
            (None, _) => true,
        }
    }
}

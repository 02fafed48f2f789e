//! Decides which data of a node, if any, one step of a routine deletes.
//!
//! Docker only removes a volume that no container uses, not even a stopped one. `docker compose down -v` leaves external volumes and
//! the folders of the host alone.

use super::node_steps::{NodeSteps, StartStep};
use super::step::{ClaimRemoval, DeployStep, MessageDeletion, StepEffect, UnusedVolumes};
use super::topics;
use crate::shared::prelude::*;
use crate::shared::shell::routines::Routine;
use kraftlint_model::scripts::deploy_routines::RemovedData;
use kraftlint_model::storage::disks::{DataDir, Disk};
use kraftlint_reading::text::HOLE;

/// The data that a step deletes, and the start of the node that the step belongs to.
pub(super) struct MatchedRemoval {
    pub(super) data: RemovedData,
    /// The index among the node's starts. `None` if the routine deletes messages without starting the node.
    pub(super) start_index: Option<usize>,
}

/// Finds what one deleting step removes from one node.
pub(super) struct RemovalFinder<'s> {
    pub(super) node_steps: &'s NodeSteps<'s>,
    pub(super) step: &'s DeployStep,
    /// The index of `step` in [`NodeSteps::steps`].
    pub(super) step_index: usize,
    pub(super) routine: &'s Routine,
    /// Whether the routine is a [deployment](super::deployments::is_deployment).
    pub(super) is_deployment: bool,
}

impl RemovalFinder<'_> {
    /// Returns what the step deletes, given the `starts` and the `data_dirs` of the node.
    pub(super) fn find(&self, starts: &[StartStep<'_>], data_dirs: &[DataDir<'_>]) -> Option<MatchedRemoval> {
        if let StepEffect::DeleteMessages(deletion) = &*self.step.effect {
            return self.find_message_removal(deletion, starts);
        }
        if let StepEffect::RemoveClaims(removal) = &*self.step.effect {
            let start_index = starts.iter().position(|start| self.removes_claims_of(removal, start))?;
            return Some(MatchedRemoval { data: RemovedData::Claims, start_index: Some(start_index) });
        }

        // The starts that certainly apply to the node are tried first.
        let (uncertain_starts, certain_starts): (Vec<_>, Vec<_>) = starts
            .iter()
            .enumerate()
            .filter(|(_, start)| self.runs_before(start))
            .partition(|(_, start)| self.node_steps.may_target_other_nodes(start.step));

        for (start_index, start) in certain_starts.into_iter().chain(uncertain_starts) {
            for dir in data_dirs.iter().filter(|dir| dir.is_persistent()) {
                if let Some(data) = self.removed_data(dir, start) {
                    return Some(MatchedRemoval { data, start_index: Some(start_index) });
                }
            }
        }
        None
    }

    /// Returns `true` if the step runs before `start` as part of a normal deploy.
    ///
    /// A deletion in a test stage does not count, and neither does one in a branch that only runs on request, as for `--reset`.
    /// The exception is a Compose command in the same function, loop or branch as `start`, as in `is_running && docker compose down -v`
    /// followed by `docker compose up`.
    fn runs_before(&self, start: &StartStep<'_>) -> bool {
        if start.index <= self.step_index {
            return false;
        }
        let runs_with_start = self.step.runs_whenever(start.step)
            || (self.is_deployment && self.step.may_run_unasked_with(start.step));
        let is_part_of_deploy = runs_with_start && !self.step.is_deletion_expected;
        is_part_of_deploy || self.node_steps.cx.calls_in_blocks.are_in_same_block(self.step, start.step)
    }

    /// Returns `true` if the step deletes the claims of the pods that `start` starts, in the same context and namespace.
    ///
    /// A claim that is deleted afterwards goes with its pod. But that is also how a script without a name ends its test.
    fn removes_claims_of(&self, removal: &ClaimRemoval, start: &StartStep<'_>) -> bool {
        let start_command = self.node_steps.cx.reader.sources.text(start.step.place);
        let namespace = self.deployment().and_then(|deployment| deployment.namespace.as_ref());
        let follows_start = self.routine.is_declared_deployment
            && self.step.branches == start.step.branches
            && !self.step.is_deletion_expected;
        self.node_steps.node_is_among(&removal.nodes)
            && removal
                .scope
                .iter()
                .all(|value| start_command.contains(value.as_str()) || namespace == Some(value))
            && (self.runs_before(start) || follows_start)
    }

    /// Returns the removal of the messages that the step deletes, with or without one of the `starts`.
    fn find_message_removal(
        &self,
        deletion: &MessageDeletion,
        starts: &[StartStep<'_>],
    ) -> Option<MatchedRemoval> {
        let start_index = starts.iter().position(|start| self.deletes_topic_together_with(start));
        let runs_unasked = self.step.requested_depth == 0
            && starts.iter().all(|start| self.node_steps.is_same_project(self.step, start));
        if start_index.is_none() && !runs_unasked {
            return None;
        }

        if !self.node_steps.node_is_among(&deletion.nodes)
            || self.step.is_deletion_expected
            || self.follows_creation(deletion, true)
        {
            return None;
        }
        Some(MatchedRemoval { data: deletion.data.clone(), start_index })
    }

    /// Returns `true` if the step runs whenever `start` does, either before it or after it in the same branch.
    fn deletes_topic_together_with(&self, start: &StartStep<'_>) -> bool {
        let is_before_start = self.step_index < start.index;
        let is_equally_nested = self.step.branches.len() == start.step.branches.len();
        self.step.runs_whenever(start.step)
            && (is_before_start || is_equally_nested)
            && self.node_steps.is_same_project(self.step, start)
    }

    /// See [`topics::follows_creation`].
    pub(super) fn follows_creation(&self, deletion: &MessageDeletion, needs_producer: bool) -> bool {
        let steps = self.node_steps.steps.iter().take_while(|_| self.node_steps.cx.budget.spend_steps(1));
        topics::follows_creation(deletion, needs_producer, steps.map(|step| &*step.effect))
    }

    /// Returns what the step deletes of a data directory that the node would otherwise have at `start`.
    fn removed_data(&self, dir: &DataDir<'_>, start: &StartStep<'_>) -> Option<RemovedData> {
        let NodeSteps { cx, node, .. } = self.node_steps;
        match &*self.step.effect {
            StepEffect::RemoveProjectVolumes(nodes) => {
                let is_removed = self.node_steps.node_is_among(nodes)
                    && self.node_steps.is_same_project(self.step, start)
                    && self.is_in_project_volume(dir);
                is_removed.then_some(RemovedData::ProjectVolumes)
            }
            // All other deletions only count on the machine on which the node starts.
            _ if self.step.hosts != start.step.hosts => None,
            StepEffect::RemoveVolume(written_name) => self.removed_named_volume(written_name, dir, start),
            StepEffect::RemoveUnusedVolumes(selection) => self.removed_unused_volume(selection, dir, start),
            StepEffect::RemoveFolder(folder) => {
                let is_removed = self.node_steps.is_same_project(self.step, start)
                    && folder.contains_data_dir(
                        &cx.reader.sources,
                        node,
                        dir,
                        start.effect.directory.as_ref(),
                    );
                is_removed.then(|| RemovedData::Directory(dir.path.to_owned()))
            }
            _ => None,
        }
    }

    /// Returns the volume of `dir` if `docker volume rm` names it.
    ///
    /// The command fails while a container has the volume. It counts anyway, because it is meant to delete the data, and does once it can.
    fn removed_named_volume(
        &self,
        written_name: &str,
        dir: &DataDir<'_>,
        start: &StartStep<'_>,
    ) -> Option<RemovedData> {
        let name = self.volume_name(dir, start)?;
        // `docker volume rm "$VOLUME"` may mean any volume.
        if written_name == HOLE.to_string() {
            return None;
        }

        // `${PROJECT}_data` is taken for the volume `data` of the node's project.
        let names_key_in_unknown_project = |key: &str| written_name == format!("{HOLE}_{key}");
        if written_name == name || self.prefixed_volume_key(dir).is_some_and(names_key_in_unknown_project) {
            return Some(RemovedData::Volume(name));
        }
        None
    }

    /// Returns the volume of `dir` if a prune selects it, and the node's container no longer holds it.
    fn removed_unused_volume(
        &self,
        selection: &UnusedVolumes,
        dir: &DataDir<'_>,
        start: &StartStep<'_>,
    ) -> Option<RemovedData> {
        let name = self.volume_name(dir, start)?;
        if let Some(project) = selection.project.as_deref() {
            let is_in_project =
                Some(project) == self.node_steps.project_name(start) && self.is_in_project_volume(dir);
            if !is_in_project {
                return None;
            }
        }
        if !selection.name_patterns.iter().all(|pattern| matches_name_pattern(pattern, &name)) {
            return None;
        }
        if !self.node_steps.is_container_removed_before(self.step_index, self.step, start) {
            return None;
        }
        Some(RemovedData::UnusedVolume { name, is_kept_by_new_engines: selection.is_kept_by_new_engines })
    }

    /// Returns Docker's name for the volume of a directory. The name may have holes.
    fn volume_name(&self, dir: &DataDir<'_>, start: &StartStep<'_>) -> Option<String> {
        let Disk::Volume(name) = &dir.disk else { return None };
        Some(match (self.node_steps.project_name(start), self.prefixed_volume_key(dir)) {
            (Some(project), Some(key)) => format!("{project}_{key}"),
            _ => name.clone(),
        })
    }

    /// Returns the key of a directory's volume in the Compose file, if Compose prefixes it with the project name.
    fn prefixed_volume_key<'d>(&self, dir: &DataDir<'d>) -> Option<&'d str> {
        let MountSource::Volume(key) = &dir.mount?.source else { return None };
        let volume = self.deployment()?.volume(key)?;
        volume.fixed_name.is_none().then_some(key.as_str())
    }

    /// Returns `true` if a directory is in a volume that belongs to the Compose project, unlike an external one.
    ///
    /// That is so if Docker creates the volume empty, or if Compose names it after the project. A volume with both a fixed name and
    /// `driver_opts` or another driver is treated like an external one.
    fn is_in_project_volume(&self, dir: &DataDir<'_>) -> bool {
        let Some(MountSource::Volume(key)) = dir.mount.map(|mount| &mount.source) else { return false };
        if !matches!(dir.disk, Disk::Volume(_)) {
            return false;
        }
        let volume = self.deployment().and_then(|project| project.volume(key));
        volume.is_some_and(|volume| volume.starts_empty || volume.fixed_name.is_none())
    }

    fn deployment(&self) -> Option<&Deployment> {
        self.node_steps.cx.model.deployment_of(self.node_steps.node.process)
    }
}

/// Returns `true` if a volume's name matches a simple pattern with `^`, `$` and `|`. A pattern with a group never matches.
fn matches_name_pattern(pattern: &str, name: &str) -> bool {
    !pattern.contains('(') && pattern.split('|').any(|alternative| format!("^{name}$").contains(alternative))
}

#[cfg(test)]
mod tests {
    use super::matches_name_pattern;

    #[test]
    fn name_patterns() {
        assert!(matches_name_pattern("kafka", "shop_kafka-data"));
        assert!(matches_name_pattern("redis|^shop_", "shop_kafka-data"));
        assert!(!matches_name_pattern("^kafka", "shop_kafka-data"));
        assert!(!matches_name_pattern("(redis|kafka|db)", "shop_kafka-data"));
    }
}

//! Decides which steps of a routine delete the data of a node.
//!
//! Docker only removes a volume that no container uses, not even a stopped one. `docker compose down -v` leaves external volumes and
//! the folders of the host alone.

use super::context::DeployContext;
use super::nodes::AffectedNodes;
use super::step::{DeployStep, StartEffect, StepEffect, UnusedVolumes};
use super::{topics, trials};
use crate::shared::prelude::*;
use crate::shared::shell::routines::{Routine, RoutinePurpose};
use kraftlint_model::scripts::deploy_routines::{self, DataRemoval, DeployRoutine, RemovedData};
use kraftlint_model::storage::disks::{DataDir, Disk};
use kraftlint_model::storage::partly_known::PartlyKnown;
use kraftlint_reading::text::HOLE;

/// What comparing two commands costs, in steps of the budget.
const STEPS_PER_COMPARISON: usize = 20;

/// The steps of one routine, as they concern one node.
pub(super) struct NodeSteps<'s> {
    pub(super) cx: &'s DeployContext<'s>,
    pub(super) node: &'s Node,
    pub(super) steps: &'s [DeployStep],
}

/// A step that starts the node.
struct NodeStart<'s> {
    /// Its position among the steps.
    at: usize,
    step: &'s DeployStep,
    start: &'s StartEffect,
}

impl<'s> NodeSteps<'s> {
    /// `None` if the routine does not leave the node running.
    pub(super) fn deploy(&self, routine: &Routine) -> Option<DeployRoutine> {
        let (sources, starts) = (&self.cx.reader.sources, self.starts());
        // Deleting a topic needs no restart, so a name such as `deploy-topics.sh` is enough.
        let is_deploy_by_name = starts.is_empty() && routine.purpose == RoutinePurpose::Deploy;
        if !is_deploy_by_name && starts.iter().all(|start| self.is_torn_down(start)) {
            return None;
        }

        let (dirs, mut removals) = (self.cx.model.data_dirs(self.node), Vec::new());
        for (at, step) in self.steps.iter().enumerate().filter(|(_, step)| step.effect.deletes_data()) {
            // Each deletion is compared with each start here, and later with each deletion of the other revision.
            if !self.cx.budget.spend((starts.len() + removals.len()) * STEPS_PER_COMPARISON) {
                return None;
            }
            let Some((data, start)) = self.removed_by(at, step, &starts, &dirs) else { continue };
            // Of a command that may be meant for other containers, only `down -v` is reported.
            let is_guess =
                self.is_guessed(step) || starts.get(start).is_some_and(|one| self.is_guessed(one.step));
            if is_guess && data != RemovedData::ProjectVolumes {
                continue;
            }
            removals.push(DataRemoval {
                place: step.place,
                routine: self.cx.catalog.get(step.routine)?.routine.key(sources),
                reset_call: step.reset_call.map(|call| first_line(sources, call)),
                is_guess: is_guess && routine.purpose != RoutinePurpose::Deploy,
                data,
                branch: (step.is_conditional && !step.branches.is_empty()).then_some(start),
            });
        }

        let is_on_runner = starts.iter().all(|start| start.step.machine.is_empty());
        let is_trial = routine.purpose != RoutinePurpose::Deploy
            && (trials::has_trial_name(self.cx.reader, routine)
                || starts.iter().all(|start| start.step.target.is_for_development)
                || is_on_runner && trials::has_temporary_runner(self.cx.reader, routine)
                || self.may_end_stopped());
        let starts = starts.iter().map(|one| deploy_routines::NodeStartCommand {
            place: one.step.place,
            project: one.start.project.clone(),
        });
        Some(DeployRoutine { routine: routine.key(sources), is_trial, starts: starts.collect(), removals })
    }

    fn is_among(&self, nodes: &AffectedNodes) -> bool {
        nodes.binary_search(&self.node.at).is_ok()
    }

    fn is_guessed(&self, step: &DeployStep) -> bool {
        self.is_among(&step.target.guessed_nodes)
    }

    fn starts(&self) -> Vec<NodeStart<'s>> {
        let mut starts = Vec::new();
        for (at, step) in self.steps.iter().enumerate() {
            if let StepEffect::Start(start) = &*step.effect
                && self.is_among(&start.nodes)
            {
                starts.push(NodeStart { at, step, start });
            }
        }
        starts
    }

    /// Does a later step certainly remove the container that `start` starts?
    fn is_torn_down(&self, start: &NodeStart<'_>) -> bool {
        let removes = |step: &DeployStep| {
            matches!(&*step.effect, StepEffect::Remove(nodes) if self.is_among(nodes))
                && !step.is_conditional
                && step.machine == start.step.machine
        };
        !self.cx.budget.spend(self.steps.len()) || self.steps.iter().skip(start.at).any(removes)
    }

    /// Is the node stopped in the end, although not certainly, as with a trap or a step that has `if: always()`?
    fn may_end_stopped(&self) -> bool {
        let mut is_stopped = false;
        for step in self.steps {
            match &*step.effect {
                StepEffect::TearDownLater => return true,
                StepEffect::Start(start) if self.is_among(&start.nodes) => is_stopped = false,
                StepEffect::Stop(nodes) | StepEffect::Remove(nodes) if self.is_among(nodes) => {
                    is_stopped |= step.branches.is_empty();
                }
                _ => {}
            }
        }
        is_stopped
    }

    /// What the step at position `at` deletes, and the position among the `starts` of the one that it belongs to.
    fn removed_by(
        &self,
        at: usize,
        step: &DeployStep,
        starts: &[NodeStart<'_>],
        dirs: &[DataDir<'_>],
    ) -> Option<(RemovedData, usize)> {
        if let StepEffect::DeleteTopic(name, nodes) = &*step.effect {
            let is_together = |start: &NodeStart<'_>| {
                let is_ordered = start.at > at || step.branches.len() == start.step.branches.len();
                step.runs_with(start.step) && is_ordered && self.is_same_project(step, start)
            };
            let without_start = (starts.is_empty() && step.branches.is_empty()).then_some(0);
            let start = starts.iter().position(is_together).or(without_start)?;
            return (self.is_among(nodes) && !step.is_excused && !self.is_scratch_topic(name))
                .then(|| (RemovedData::Topic(name.text.clone()), start));
        }

        // A deletion with a branch of its own only runs on request, as for an option `--reset`.
        let precedes = |start: &NodeStart<'_>| {
            start.at > at
                && (step.runs_with(start.step) && !step.is_excused
                    || self.cx.in_blocks.are_together(step, start.step))
        };
        let (guessed, certain): (Vec<_>, Vec<_>) = starts
            .iter()
            .enumerate()
            .filter(|(_, start)| precedes(start))
            .partition(|(_, start)| self.is_guessed(start.step));
        certain.into_iter().chain(guessed).find_map(|(position, start)| {
            let mut lasting = dirs.iter().filter(|dir| dir.lasts());
            Some((lasting.find_map(|dir| self.removed_from(dir, at, step, start))?, position))
        })
    }

    /// What the step at position `at` deletes of a directory that the node would have at its next `start`.
    fn removed_from(
        &self,
        dir: &DataDir<'_>,
        at: usize,
        step: &DeployStep,
        start: &NodeStart<'_>,
    ) -> Option<RemovedData> {
        if let StepEffect::RemoveProjectVolumes(nodes) = &*step.effect {
            let is_removed =
                self.is_among(nodes) && self.is_same_project(step, start) && self.is_in_own_volume(dir);
            return is_removed.then_some(RemovedData::ProjectVolumes);
        }
        if step.machine != start.step.machine {
            return None;
        }
        match &*step.effect {
            // While a container has the volume, the command fails. It is still meant to delete the data, and does so once it can.
            StepEffect::RemoveVolume(written) => {
                let name = self.volume_name(dir, start)?;
                let has_unknown_project = |key: &str| *written == format!("{HOLE}_{key}");
                let is_named = *written == name || self.key_in_project(dir).is_some_and(has_unknown_project);
                (is_named && *written != HOLE.to_string()).then_some(RemovedData::Volume(name))
            }
            StepEffect::RemoveUnusedVolumes(UnusedVolumes {
                project,
                parts_of_name,
                is_kept_by_new_engines,
            }) => {
                let name = self.volume_name(dir, start)?;
                let is_selected = project.is_none()
                    || project.as_deref() == self.project_name(start) && self.is_in_own_volume(dir);
                let has_part = |part: &str| format!("^{name}$").contains(part);
                let has_parts = parts_of_name
                    .iter()
                    .all(|choices| !choices.contains('(') && choices.split('|').any(has_part));
                (is_selected && has_parts && self.has_no_container(at, step, start)).then_some(
                    RemovedData::UnusedVolume { name, is_kept_by_new_engines: *is_kept_by_new_engines },
                )
            }
            StepEffect::RemoveFolder(folder) => {
                let is_removed = self.is_same_project(step, start)
                    && folder.has(&self.cx.reader.sources, self.node, dir, start.start.directory.as_ref());
                is_removed.then(|| RemovedData::Directory(dir.path.to_owned()))
            }
            _ => None,
        }
    }

    fn project_name<'n>(&'n self, start: &NodeStart<'n>) -> Option<&'n str> {
        let own = start.step.target.project_name.as_deref().filter(|_| start.start.is_compose);
        own.or_else(|| self.cx.model.likeliest_project_name(self.node))
    }

    /// False if the step runs Compose for another copy of the project than `start` does.
    fn is_same_project(&self, step: &DeployStep, start: &NodeStart<'_>) -> bool {
        match (&step.target.project_name, &*step.effect) {
            (Some(name), _) => Some(name.as_str()) == self.project_name(start),
            (None, StepEffect::RemoveProjectVolumes(_)) => {
                start.step.target.project_name.is_none() || !start.start.is_compose
            }
            (None, _) => true,
        }
    }

    /// The key of a directory's volume, if Compose puts the name of the project before it.
    fn key_in_project<'d>(&self, dir: &DataDir<'d>) -> Option<&'d str> {
        let MountSource::Volume(key) = &dir.mount?.source else { return None };
        let declared = self.cx.model.deployment_of(self.node.process)?.volume(key)?;
        declared.fixed_name.is_none().then_some(key.as_str())
    }

    /// The name that Docker has for the volume of a directory. It may have holes.
    fn volume_name(&self, dir: &DataDir<'_>, start: &NodeStart<'_>) -> Option<String> {
        let Disk::Volume(name) = &dir.disk else { return None };
        Some(match (self.project_name(start), self.key_in_project(dir)) {
            (Some(project), Some(key)) => format!("{project}_{key}"),
            _ => name.clone(),
        })
    }

    /// Is the directory in a volume that belongs to the Compose project?
    fn is_in_own_volume(&self, dir: &DataDir<'_>) -> bool {
        let (Disk::Volume(_), Some(MountSource::Volume(key))) =
            (&dir.disk, dir.mount.map(|mount| &mount.source))
        else {
            return false;
        };
        let volume = self.cx.model.deployment_of(self.node.process).and_then(|project| project.volume(key));
        volume.is_some_and(|volume| volume.starts_empty || volume.fixed_name.is_none())
    }

    /// Have the steps before position `at` removed the node's container by the time that `prune` runs?
    fn has_no_container(&self, at: usize, prune: &DeployStep, start: &NodeStart<'_>) -> bool {
        let (mut is_stopped, mut is_removed) = (false, false);
        for step in self.steps.iter().take(at).take_while(|_| self.cx.budget.spend(1)) {
            let is_for_node =
                step.machine == prune.machine && self.is_same_project(step, start) && !self.is_guessed(step);
            if !is_for_node || !step.runs_with(prune) {
                continue;
            }
            match &*step.effect {
                StepEffect::Start(start) if self.is_among(&start.nodes) => {
                    (is_stopped, is_removed) = (false, false)
                }
                StepEffect::Stop(nodes) => is_stopped |= self.is_among(nodes),
                StepEffect::RemoveStopped(nodes) => is_removed |= is_stopped && self.is_among(nodes),
                StepEffect::Remove(nodes) => is_removed |= self.is_among(nodes),
                _ => {}
            }
        }
        is_removed
    }

    fn is_scratch_topic(&self, name: &PartlyKnown) -> bool {
        let steps = self.steps.iter().take_while(|_| self.cx.budget.spend(1));
        topics::is_scratch_topic(name, steps.map(|step| &*step.effect))
    }
}

/// The place of a prerequisite is its whole target, but the first line names it.
fn first_line(sources: &Sources, place: Span) -> Span {
    let length = sources.text(place).lines().next().map_or(0, str::len);
    Span::new(place.file, place.range().start..place.range().end.min(place.range().start + length))
}

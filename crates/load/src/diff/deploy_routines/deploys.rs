//! Summarises the steps of a routine as a deploy of one node: where it starts the node, and which of its data it deletes.

use super::deployments;
use super::node_steps::{NodeSteps, StartStep};
use super::removals::{MatchedRemoval, RemovalFinder};
use super::step::StepEffect;
use crate::shared::prelude::*;
use crate::shared::shell::routines::Routine;
use kraftlint_model::scripts::deploy_routines::{DataRemoval, DeployRoutine, NodeStartCommand, RemovedData};

/// The budget that comparing two commands costs.
const COST_PER_COMPARISON: usize = 20;

/// Returns `routine` as a deploy of the node, or `None` for a teardown or a test, or if the budget runs out.
///
/// A routine that deletes messages needs no start.
pub(super) fn summarise_deploy(node_steps: &NodeSteps<'_>, routine: &Routine) -> Option<DeployRoutine> {
    let starts = node_steps.starts();
    if deployments::is_teardown_or_test(node_steps, routine, &starts) {
        return None;
    }

    let is_deployment = deployments::is_deployment(node_steps, routine, &starts);
    let removals = data_removals(node_steps, routine, &starts, is_deployment)?;
    let starts = starts
        .iter()
        .map(|start| NodeStartCommand { place: start.step.place, project: start.effect.project.clone() })
        .collect();
    Some(DeployRoutine {
        routine: routine.key(&node_steps.cx.reader.sources),
        is_deployment,
        starts,
        removals,
    })
}

/// Returns the commands that delete data of the node, or `None` if the budget runs out.
fn data_removals(
    node_steps: &NodeSteps<'_>,
    routine: &Routine,
    starts: &[StartStep<'_>],
    is_deployment: bool,
) -> Option<Vec<DataRemoval>> {
    let cx = node_steps.cx;
    let sources = &cx.reader.sources;
    let data_dirs = cx.model.data_dirs(node_steps.node);

    let mut removals = Vec::new();
    for (step_index, step) in node_steps
        .steps
        .iter()
        .enumerate()
        .filter(|(_, step)| step.effect.deletes_data() && !step.is_confirmed)
    {
        // Each deletion is compared with each start here, and later with each deletion of the other revision.
        if !cx.budget.spend_steps((starts.len() + removals.len()) * COST_PER_COMPARISON) {
            return None;
        }
        let finder = RemovalFinder { node_steps, step, step_index, routine, is_deployment };
        let Some(MatchedRemoval { data, start_index }) = finder.find(starts, &data_dirs) else { continue };

        // Among the commands that may be meant for other containers, only `down -v` is reported.
        let start = start_index.and_then(|index| starts.get(index));
        let is_uncertain = node_steps.may_target_other_nodes(step)
            || start.is_some_and(|start| node_steps.may_target_other_nodes(start.step));
        if is_uncertain && data != RemovedData::ProjectVolumes {
            continue;
        }

        let is_in_branch = step.is_conditional && !step.branches.is_empty();
        removals.push(DataRemoval {
            place: step.place,
            routine: cx.catalog.routine(step.routine)?.key(sources),
            reset_call: step.reset_call.map(|call| first_line(sources, call)),
            is_guess: is_uncertain && !routine.is_declared_deployment,
            follows_creation: matches!(&*step.effect, StepEffect::DeleteMessages(deletion) if finder.follows_creation(deletion, false)),
            data,
            branch: if is_in_branch { start_index } else { None },
        });
    }
    Some(removals)
}

/// Shortens `place` to its first line. The call of a prerequisite spans the whole make target, but only the first line names it.
fn first_line(sources: &Sources, place: Span) -> Span {
    let line_length = sources.text(place).lines().next().map_or(0, str::len);
    let range = place.range();
    Span::new(place.file, range.start..range.end.min(range.start + line_length))
}

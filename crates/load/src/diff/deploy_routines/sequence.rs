//! Lists the steps of a routine together with those of the routines that it calls, in the order in which they run.

use std::rc::Rc;

use super::commands::read_steps;
use super::context::DeployContext;
use super::job_order;
use super::step::{CallKind, DeployStep, RoutineCall, RoutineRef, StepEffect};
use crate::shared::files::ansible_delivery::digest;
use crate::shared::prelude::*;
use crate::shared::shell::routines::{Routine, RoutinePurpose};

/// How often one sequence follows the calls of the same routine. This limit also ends a recursion.
const MAX_CALLS_PER_ROUTINE: usize = 16;

/// The tools that give a job a Kubernetes cluster of its own.
const LOCAL_KUBERNETES: [&str; 4] = ["k3d", "kind create", "kind-action", "minikube"];

/// The budget that copying a step costs, not counting the branches and hosts that it inherits.
const COST_PER_STEP: usize = 10;

/// Builds the sequences of steps for routines, and caches the steps of each routine that it reads.
pub(super) struct StepSequences<'s> {
    cx: &'s DeployContext<'s>,
    steps_by_call: HashMap<CallKey, Rc<[DeployStep]>>,
    /// The number of frames that have been created so far.
    frame_count: usize,
}

/// Everything that the steps of a called routine depend on.
#[derive(PartialEq, Eq, Hash)]
struct CallKey {
    routine: RoutineRef,
    /// The text and the span of each argument.
    arguments: Option<Vec<(String, Span)>>,
    folder: Option<String>,
}

impl<'s> StepSequences<'s> {
    pub(super) fn new(cx: &'s DeployContext<'s>) -> StepSequences<'s> {
        StepSequences { cx, steps_by_call: HashMap::default(), frame_count: 0 }
    }

    /// Returns all steps of a routine, or none if it deploys no node. A job of a pipeline begins with the steps of the jobs before it.
    pub(super) fn deploy_steps(&mut self, routine_ref: RoutineRef) -> Vec<DeployStep> {
        let own_steps = self.steps_with_calls_inlined(routine_ref);
        if own_steps.iter().all(|step| step.deployed_nodes().is_empty()) {
            return Vec::new();
        }

        let mut sequence =
            if has_start(&own_steps) { self.steps_of_earlier_jobs(routine_ref) } else { Vec::new() };
        sequence.extend(own_steps);

        if let Some(job) = self.cx.catalog.routine(routine_ref)
            && job_order::is_on_hosted_runner(self.cx.reader, job)
        {
            self.excuse_local_steps(job, &mut sequence);
        }
        sequence
    }

    /// Leaves out or excuses the `steps` of a `job` that stay on its hosted runner, which has no lasting data.
    ///
    /// A job that is named `deploy` is still checked for `down -v`.
    fn excuse_local_steps(&self, job: &Routine, steps: &mut Vec<DeployStep>) {
        let reaches_pods =
            job.is_declared_deployment && !self.cx.reader.mentions(job.file, &LOCAL_KUBERNETES);
        let has_pod = |nodes: &[NodeRef]| {
            reaches_pods
                && nodes
                    .iter()
                    .filter_map(|node| self.cx.model.node(*node))
                    .any(|node| self.cx.model.is_pod(node))
        };
        let leaves_runner = |step: &DeployStep| match &*step.effect {
            StepEffect::DeleteMessages(deletion) if deletion.is_remote => true,
            StepEffect::RemoveClaims(_) => reaches_pods,
            StepEffect::CreateTopic { .. } => true,
            _ => !step.hosts.is_empty() || has_pod(step.deployed_nodes()),
        };

        if job.purpose != RoutinePurpose::Deploy {
            steps.retain(leaves_runner);
            return;
        }
        for step in steps.iter_mut().filter(|step| !leaves_runner(step)) {
            step.is_deletion_expected |= !matches!(*step.effect, StepEffect::RemoveProjectVolumes(_));
        }
    }

    /// Returns the steps of the jobs that run before `job`, without the deletions of those that start a node and are no resets.
    fn steps_of_earlier_jobs(&mut self, job: RoutineRef) -> Vec<DeployStep> {
        let mut sequence = Vec::new();
        for earlier_job in self.cx.catalog.earlier_jobs(self.cx.reader, job) {
            let mut steps = self.steps_with_calls_inlined(earlier_job);
            // A job that starts a cluster itself, such as a build or a deploy to staging, has its deletions reported separately.
            if !self.is_reset(earlier_job) && has_start(&steps) {
                steps.retain(|step| !step.effect.deletes_data());
            }
            sequence.extend(steps);
        }
        sequence
    }

    /// Returns the steps of a routine, with each call replaced by the steps of the called routine.
    ///
    /// A prerequisite is only inlined if it has not run yet, and any other routine up to [`MAX_CALLS_PER_ROUTINE`] times.
    /// The list ends early if the budget runs out.
    fn steps_with_calls_inlined(&mut self, routine: RoutineRef) -> Vec<DeployStep> {
        let mut stack = vec![self.new_frame(&RoutineCall::without_arguments(routine), None)];
        let mut call_counts = HashMap::from_iter([(routine, 1)]);
        let mut sequence = Vec::new();

        while let Some(frame) = stack.last_mut() {
            let cost = frame.cost_per_step();
            let step = match frame.next_step() {
                Some(step) if self.cx.budget.spend_steps(cost) => step,
                _ => {
                    stack.pop();
                    continue;
                }
            };
            let StepEffect::Call(call) = &*step.effect else {
                sequence.push(step);
                continue;
            };

            let count = call_counts.entry(call.routine).or_default();
            let limit = if matches!(call.kind, CallKind::Prerequisite) { 1 } else { MAX_CALLS_PER_ROUTINE };
            if *count >= limit {
                continue;
            }
            *count += 1;

            let mut caller = step.clone();
            if caller.reset_call.is_none() && self.is_reset(call.routine) {
                caller.reset_call = Some(step.place);
            }
            stack.push(self.new_frame(call, Some(caller)));
        }
        sequence
    }

    fn is_reset(&self, routine: RoutineRef) -> bool {
        self.cx.catalog.routine(routine).is_some_and(Routine::is_reset)
    }

    /// Returns a frame with a new id for `call`. The routine's steps are read once for each [`CallKey`].
    fn new_frame(&mut self, call: &RoutineCall, caller: Option<DeployStep>) -> CallFrame {
        let arguments = call.arguments().map(|arguments| {
            arguments.iter().map(|argument| (argument.to_string(), argument.span())).collect()
        });
        let key = CallKey { routine: call.routine, arguments, folder: call.folder.clone() };
        let steps = self.steps_by_call.entry(key).or_insert_with(|| read_steps(self.cx, call).into());

        self.frame_count += 1;
        CallFrame { steps: Rc::clone(steps), next_index: 0, caller, id: self.frame_count }
    }
}

fn has_start(steps: &[DeployStep]) -> bool {
    steps.iter().any(|step| matches!(*step.effect, StepEffect::Start(_)))
}

/// One call of a routine whose steps are being listed.
struct CallFrame {
    steps: Rc<[DeployStep]>,
    next_index: usize,
    /// The step that has called the routine, including what that step inherits from its own callers.
    caller: Option<DeployStep>,
    /// A unique number, which tells the branches of this call from those of another call of the same routine.
    id: usize,
}

impl CallFrame {
    fn cost_per_step(&self) -> usize {
        COST_PER_STEP + self.caller.as_ref().map_or(0, |caller| caller.branches.len() + caller.hosts.len())
    }

    /// Returns the next step, with its branches made unique to this frame.
    ///
    /// The step inherits the caller's hosts, conditions, project name and reset call, and whether a deletion is expected.
    fn next_step(&mut self) -> Option<DeployStep> {
        let mut step = self.steps.get(self.next_index)?.clone();
        self.next_index += 1;
        for branch in &mut step.branches {
            *branch = digest((self.id, *branch));
        }

        if let Some(caller) = &self.caller {
            step.hosts.splice(0..0, caller.hosts.iter().cloned());
            step.branches.splice(0..0, caller.branches.iter().copied());
            step.requested_depth = match step.requested_depth {
                0 => caller.requested_depth,
                depth => caller.branches.len() + depth,
            };
            step.is_confirmed = caller.is_confirmed || (step.is_confirmed && !caller.has_input);
            step.has_input |= caller.has_input;
            step.is_conditional |= caller.is_conditional;
            step.is_deletion_expected |= caller.is_deletion_expected;
            step.target.project_name =
                step.target.project_name.or_else(|| caller.target.project_name.clone());
            step.reset_call = caller.reset_call;
        }
        Some(step)
    }
}

//! Lists the steps of a routine together with those of the routines that it calls, in the order in which they run.

use std::rc::Rc;

use super::commands::steps_of;
use super::context::DeployContext;
use super::step::{CallKind, DeployStep, RoutineCall, StepEffect};
use super::trials;
use crate::shared::files::ansible_delivery::digest;
use crate::shared::prelude::*;
use crate::shared::shell::routines::RoutinePurpose;

/// How often one sequence follows the calls of one routine. This also ends a recursion.
const MOST_CALLS: usize = 16;

/// What copying a step costs, in steps of the budget.
const STEPS_PER_COPY: usize = 10;

/// What the steps of a routine depend on.
#[derive(PartialEq, Eq, Hash)]
struct Key {
    /// Its position in the catalog.
    routine: usize,
    /// Each with its place.
    arguments: Option<Vec<(String, Span)>>,
    folder: Option<String>,
}

pub(super) struct StepSequences<'s> {
    cx: &'s DeployContext<'s>,
    own_steps: HashMap<Key, Rc<[DeployStep]>>,
    /// How many frames there have been.
    frames: usize,
}

/// A routine that is being listed.
struct Frame {
    steps: Rc<[DeployStep]>,
    /// The position of its next step.
    next: usize,
    /// The step that has called it, with all that this one inherits itself.
    caller: Option<DeployStep>,
    /// Tells the branches of this call from those of another call of the same routine.
    number: usize,
}

impl<'s> StepSequences<'s> {
    pub(super) fn new(cx: &'s DeployContext<'s>) -> StepSequences<'s> {
        StepSequences { cx, own_steps: HashMap::default(), frames: 0 }
    }

    /// For the routine at this position of the catalog. A job of a pipeline begins with the steps of the jobs before it.
    pub(super) fn of(&mut self, routine: usize) -> Vec<DeployStep> {
        let own = self.with_calls(routine);
        if own.iter().all(|step| step.deployed_nodes().is_empty()) {
            return Vec::new();
        }

        let has_start =
            |steps: &[DeployStep]| steps.iter().any(|step| matches!(*step.effect, StepEffect::Start(_)));
        // A job that somebody starts by hand to delete a topic is a tool, whichever deploy has run before it.
        let entry = self.cx.catalog.get(routine);
        if !has_start(&own)
            && entry.is_some_and(|one| trials::is_manual_job(&self.cx.reader.sources, &one.routine))
        {
            return own;
        }

        let mut sequence = Vec::new();
        for job in self.cx.catalog.earlier_jobs(self.cx.reader, routine) {
            let mut steps = self.with_calls(job);
            // A job that starts a cluster itself, such as a build or a deploy to staging, is reported by itself.
            if !self.is_reset(job) && has_start(&steps) {
                steps.retain(|step| !step.effect.deletes_data());
            }
            sequence.extend(steps);
        }
        sequence.extend(own);
        if entry.is_some_and(|one| trials::is_on_hosted_runner(self.cx.reader, &one.routine)) {
            // A job that is called "deploy" is taken at its word for `down -v`, and for other machines.
            for step in sequence.iter_mut().filter(|step| step.machine.is_empty()) {
                step.is_excused |= !matches!(*step.effect, StepEffect::RemoveProjectVolumes(_));
            }
        }
        sequence
    }

    fn with_calls(&mut self, routine: usize) -> Vec<DeployStep> {
        let mut open = vec![self.frame(&RoutineCall::without_arguments(routine), None)];
        let (mut sequence, mut calls) = (Vec::new(), HashMap::from_iter([(routine, 1)]));

        while let Some(frame) = open.last_mut() {
            let cost = frame.caller.as_ref().map_or(0, |caller| caller.branches.len() + caller.machine.len());
            let Some(step) = frame.next_step().filter(|_| self.cx.budget.spend(STEPS_PER_COPY + cost)) else {
                open.pop();
                continue;
            };
            let StepEffect::Call(call) = &*step.effect else {
                sequence.push(step);
                continue;
            };

            let count = calls.entry(call.routine).or_default();
            let limit = if matches!(call.kind, CallKind::Prerequisite) { 1 } else { MOST_CALLS };
            if *count < limit {
                *count += 1;
                let reset_call = step.reset_call.or(self.is_reset(call.routine).then_some(step.place));
                open.push(self.frame(call, Some(DeployStep { reset_call, ..step.clone() })));
            }
        }
        sequence
    }

    fn is_reset(&self, routine: usize) -> bool {
        self.cx.catalog.get(routine).is_some_and(|one| one.routine.purpose == RoutinePurpose::Reset)
    }

    fn frame(&mut self, call: &RoutineCall, caller: Option<DeployStep>) -> Frame {
        let arguments =
            call.arguments().map(|all| all.iter().map(|one| (one.to_string(), one.span())).collect());
        let steps =
            self.own_steps.entry(Key { routine: call.routine, arguments, folder: call.folder.clone() });
        let steps = Rc::clone(steps.or_insert_with(|| steps_of(self.cx, call).into()));
        self.frames += 1;
        Frame { steps, next: 0, caller, number: self.frames }
    }
}

impl Frame {
    /// The next step, with the machine, the branches and the project name of its caller.
    fn next_step(&mut self) -> Option<DeployStep> {
        let mut step = self.steps.get(self.next)?.clone();
        self.next += 1;
        step.branches.iter_mut().for_each(|branch| *branch = digest((self.number, *branch)));
        if let Some(caller) = &self.caller {
            step.machine.splice(0..0, caller.machine.iter().cloned());
            step.branches.splice(0..0, caller.branches.iter().copied());
            step.is_conditional |= caller.is_conditional;
            step.is_excused |= caller.is_excused;
            step.target.project_name =
                step.target.project_name.or_else(|| caller.target.project_name.clone());
            step.reset_call = caller.reset_call;
        }
        Some(step)
    }
}

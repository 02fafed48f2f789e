//! Indexes the calls of Compose and of scripts and make targets, so that variables can be traced back from Compose to its callers.

use crate::shared::compose::compose_calls::{
    CalledRoutine, ComposeCall, PassedEnvironment, RoutineAction, RoutineCalls,
};
use crate::shared::prelude::*;
use crate::shared::shell::routines::Routine;
use kraftlint_reading::source::is_makefile;

/// The calls in all routines except tests, indexed by what they call. Each call comes with the routine that contains it.
#[derive(Default)]
pub(super) struct CallsByTarget<'r> {
    /// The calls of Compose, by the span of their verb.
    pub(super) compose_calls: HashMap<Span, (&'r Routine, &'r ComposeCall)>,
    /// The calls of each script and make target.
    routine_calls: HashMap<&'r CalledRoutine, Vec<(&'r Routine, &'r PassedEnvironment)>>,
}

impl<'r> CallsByTarget<'r> {
    pub(super) fn new(routines: &'r [RoutineCalls]) -> CallsByTarget<'r> {
        let mut index = CallsByTarget::default();
        for RoutineCalls { routine, actions } in
            routines.iter().filter(|calls| calls.starts_lasting_containers())
        {
            for action in actions {
                match action {
                    RoutineAction::Compose(call) => {
                        index.compose_calls.insert(call.environment.place, (routine, call));
                    }
                    RoutineAction::Run(callee, passed) => {
                        index.routine_calls.entry(callee).or_default().push((routine, passed));
                    }
                }
            }
        }
        index
    }

    /// Returns the environment that each caller passes to `routine`, which is a script or a make target.
    pub(super) fn environments_of_callers(
        &self,
        sources: &Sources,
        routine: &Routine,
    ) -> Vec<&'r PassedEnvironment> {
        let file = sources.name(routine.file);
        let is_make_target = is_makefile(file);
        let callee = if is_make_target {
            CalledRoutine::Target(routine.name.clone())
        } else {
            CalledRoutine::Script(file.to_owned())
        };

        // `make deploy` does not name its makefile, so it only counts in the makefile's folder or below.
        let is_below_makefile = |caller: &Routine| {
            path::folders_above(sources.name(caller.file)).any(|folder| folder == path::parent(file))
        };
        let calls = self.routine_calls.get(&callee).into_iter().flatten();
        calls
            .filter(|(caller, _)| !is_make_target || is_below_makefile(caller))
            .map(|(_, passed)| *passed)
            .collect()
    }
}

//! The ways on which variables get to each call of Compose: its own shell, the file around that, and whatever runs it.

use crate::shared::compose::compose_calls::{
    CalledRoutine, ComposeCall, PassedEnvironment, RoutineAction, RoutineCalls,
};
use crate::shared::prelude::*;
use crate::shared::shell::routines::Routine;
use kraftlint_reading::source::is_makefile;

/// The calls of Compose and of other routines, by what they lead to.
#[derive(Default)]
pub(super) struct CallsByTarget<'r> {
    /// By the word `up`.
    pub(super) to_compose: HashMap<Span, (&'r Routine, &'r ComposeCall)>,
    to_routines: HashMap<&'r CalledRoutine, Vec<(&'r Routine, &'r PassedEnvironment)>>,
}

impl<'r> CallsByTarget<'r> {
    pub(super) fn new(all: &'r [RoutineCalls]) -> CallsByTarget<'r> {
        let mut routes = CallsByTarget::default();
        for RoutineCalls { routine, actions } in all.iter().filter(|one| one.is_lasting()) {
            for action in actions {
                match action {
                    RoutineAction::Compose(call) => {
                        _ = routes.to_compose.insert(call.handover.place, (routine, call))
                    }
                    RoutineAction::Run(callee, handover) => {
                        routes.to_routines.entry(callee).or_default().push((routine, handover));
                    }
                }
            }
        }
        routes
    }

    /// The commands that run this script or target.
    pub(super) fn callers(&self, sources: &Sources, routine: &Routine) -> Vec<&'r PassedEnvironment> {
        let file = sources.name(routine.file);
        let is_target = is_makefile(file);
        let callee = if is_target {
            CalledRoutine::Target(routine.name.clone())
        } else {
            CalledRoutine::Script(file.to_owned())
        };
        let is_near = |caller: &Routine| {
            path::folders_above(sources.name(caller.file)).any(|folder| folder == path::parent(file))
        };
        let callers = self.to_routines.get(&callee).into_iter().flatten();
        callers.filter(|(caller, _)| !is_target || is_near(caller)).map(|(_, handover)| *handover).collect()
    }
}

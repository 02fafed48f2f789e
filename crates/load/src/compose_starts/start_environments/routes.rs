//! The ways on which variables get to each call of Compose: its own shell, the file around that, and whatever runs it.

use crate::shared::compose::compose_calls::{Action, Callee, ComposeCall, Handover, RoutineCalls};
use crate::shared::prelude::*;
use crate::shared::shell::routines::Routine;
use kraftlint_reading::source::is_makefile;

/// The calls of Compose and of other routines, by what they lead to.
#[derive(Default)]
pub(super) struct Routes<'r> {
    /// By the word `up`.
    pub(super) to_compose: HashMap<Span, (&'r Routine, &'r ComposeCall)>,
    to_routines: HashMap<&'r Callee, Vec<(&'r Routine, &'r Handover)>>,
}

impl<'r> Routes<'r> {
    pub(super) fn new(all: &'r [RoutineCalls]) -> Routes<'r> {
        let mut routes = Routes::default();
        for RoutineCalls { routine, actions } in all.iter().filter(|one| one.is_lasting()) {
            for action in actions {
                match action {
                    Action::Compose(call) => {
                        _ = routes.to_compose.insert(call.handover.place, (routine, call))
                    }
                    Action::Run(callee, handover) => {
                        routes.to_routines.entry(callee).or_default().push((routine, handover));
                    }
                }
            }
        }
        routes
    }

    /// The commands that run this script or target.
    pub(super) fn callers(&self, sources: &Sources, routine: &Routine) -> Vec<&'r Handover> {
        let file = sources.name(routine.file);
        let is_target = is_makefile(file);
        let callee =
            if is_target { Callee::Target(routine.name.clone()) } else { Callee::Script(file.to_owned()) };
        let is_near = |caller: &Routine| {
            path::folders_above(sources.name(caller.file)).any(|folder| folder == path::parent(file))
        };
        let callers = self.to_routines.get(&callee).into_iter().flatten();
        callers.filter(|(caller, _)| !is_target || is_near(caller)).map(|(_, handover)| *handover).collect()
    }
}

//! A routine together with its calls of Compose and of other routines.

use super::action::RoutineAction;
use super::call::ComposeCall;
use super::finder::ComposeCallFinder;
use crate::shared::shell::resolved::inherited::EnclosingFile;
use crate::shared::shell::resolved::variables::VariableResolver;
use crate::shared::shell::routines::{Routine, RoutinePurpose};
use kraftlint_reading::budget::Budget;

/// A script, unit, make target or job, and those of its commands that may lead to Compose.
pub(crate) struct RoutineCalls {
    pub(crate) routine: Routine,
    /// The actions in the order in which they run. The prerequisites of a make target come first.
    pub(crate) actions: Vec<RoutineAction>,
}

impl RoutineCalls {
    /// Finds the actions of `routine`. Once the `budget` is used up, no further commands are listed.
    pub(crate) fn read(
        routine: &Routine,
        enclosing_file: &EnclosingFile,
        resolver: &VariableResolver<'_>,
        budget: &Budget,
    ) -> RoutineCalls {
        let actions = ComposeCallFinder::new(routine, enclosing_file, resolver, budget).find_all();
        RoutineCalls { routine: routine.clone(), actions }
    }

    pub(crate) fn compose_calls(&self) -> impl Iterator<Item = &ComposeCall> {
        self.actions.iter().filter_map(|action| match action {
            RoutineAction::Compose(call) => Some(&**call),
            RoutineAction::Run(..) => None,
        })
    }

    /// Returns `true` if the containers that the routine starts are meant to keep running, which is assumed unless it is a test.
    pub(crate) fn starts_lasting_containers(&self) -> bool {
        self.routine.purpose != RoutinePurpose::Test
    }
}

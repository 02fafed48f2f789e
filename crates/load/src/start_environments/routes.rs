//! The ways on which variables get to each call of Compose: its own shell, the file around that, and whatever runs it.

use std::rc::Rc;

use super::inherited::{Inherited, inherited_at};
use crate::platform::launch::calls::{self, Action, Handover};
use crate::platform::launch::exports::Exports;
use crate::shared::prelude::*;
use crate::shared::routines::{Purpose, Routine};
use reading::compose;
use reading::source::is_makefile;

/// A command, with all that it passes on to the program that it starts.
pub(super) struct Route<'r> {
    role: Role,
    routine: &'r Routine,
    place: Span,
    pub(super) exports: Rc<Exports>,
    /// Where it may run, the likeliest first.
    pub(super) folders: Vec<String>,
}

/// The routes in all scripts, units, makefiles and pipelines.
#[derive(Default)]
pub(super) struct Routes<'r> {
    /// By the word `up`.
    pub(super) to_compose: HashMap<Span, (compose::Command, Route<'r>)>,
    /// By the path of the script that they run.
    to_scripts: HashMap<String, Vec<Route<'r>>>,
    /// By the name of the target that they run.
    to_targets: HashMap<String, Vec<Route<'r>>>,
}

impl<'r> Routes<'r> {
    pub(super) fn add(&mut self, sources: &Sources, role: Role, routine: &'r Routine) {
        if routine.is_task() || routine.purpose == Purpose::Test {
            return;
        }
        // make passes the variables of a target on to its prerequisites.
        for target in &routine.needs {
            let route =
                Route { role, routine, place: routine.place, exports: Rc::default(), folders: Vec::new() };
            self.to_targets.entry(target.clone()).or_default().push(route);
        }
        for Handover { place, compose, others, exports, folders } in calls::handovers(sources, routine) {
            let route =
                || Route { role, routine, place, exports: Rc::clone(&exports), folders: folders.clone() };
            self.to_compose.extend(compose.map(|command| (place, (command, route()))));
            for other in others {
                match other {
                    Action::Script(path) => self.to_scripts.entry(path).or_default().push(route()),
                    Action::Make(target) => self.to_targets.entry(target).or_default().push(route()),
                    Action::Call(_) => {}
                }
            }
        }
    }

    /// The commands that run the script or the target in which `route` is.
    pub(super) fn callers(&self, sources: &Sources, route: &Route<'_>) -> Vec<&Route<'r>> {
        let file = sources.name(route.routine.file);
        if !is_makefile(file) {
            return self.to_scripts.get(file).into_iter().flatten().collect();
        }
        let is_near = |caller: &&Route<'_>| {
            path::folders_above(sources.name(caller.routine.file)).any(|folder| folder == path::parent(file))
        };
        self.to_targets.get(&route.routine.name).into_iter().flatten().filter(is_near).collect()
    }
}

impl Route<'_> {
    /// What make or a pipeline adds.
    pub(super) fn inherited(&self, reader: &Reader<'_>) -> Inherited {
        if self.exports.is_cut_off {
            return Inherited::default();
        }
        inherited_at(reader, self.role, self.routine, self.place)
    }
}

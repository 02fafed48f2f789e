//! Follows each routine into the targets and scripts that it runs, to see what it deploys and deletes.

use super::calls::{Action, Call, Verb};
use crate::shared::prelude::*;
use crate::shared::routines::{Purpose, Routine};
use model::launch::{Deploy, Removal};
use reading::budget::Budget;
use reading::source::is_makefile;

/// A routine, and what it does.
pub(super) type Read = (Routine, Vec<Action>);

/// The routines that others can run.
struct Index<'r> {
    sources: &'r Sources,
    /// By the folder of the makefile, and their name.
    targets: HashMap<(&'r str, &'r str), &'r Read>,
    scripts: HashMap<&'r str, &'r Read>,
}

/// By the first file of their project.
pub(super) fn find(sources: &Sources, all: &[Read], budget: &Budget) -> HashMap<FileId, Vec<Deploy>> {
    let index = Index::new(sources, all);

    let mut found: HashMap<FileId, Vec<Deploy>> = HashMap::default();
    for read @ (routine, _) in all {
        if routine.purpose == Purpose::Reset {
            continue;
        }
        let mut by_project: HashMap<FileId, Vec<&Call>> = HashMap::default();
        for call in index.calls(read, budget) {
            by_project.entry(call.project).or_default().push(call);
        }
        for (project, calls) in by_project {
            found.entry(project).or_default().extend(deploy(sources, routine, &calls));
        }
    }
    found
}

impl<'r> Index<'r> {
    fn new(sources: &'r Sources, all: &'r [Read]) -> Index<'r> {
        let mut index = Index { sources, targets: HashMap::default(), scripts: HashMap::default() };
        for read @ (routine, _) in all {
            let file = sources.name(routine.file);
            if is_makefile(file) {
                index.targets.insert((path::parent(file), &routine.name), read);
            } else {
                index.scripts.insert(file, read);
            }
        }
        index
    }

    /// The calls of a routine and of those that it runs, in their order.
    fn calls(&self, (first, actions): &'r Read, budget: &Budget) -> Vec<&'r Call> {
        let (mut calls, mut seen) = (Vec::new(), HashSet::default());
        let mut open = Vec::from_iter(actions.iter().rev().map(|action| (first.file, action)));

        while let Some((file, action)) = open.pop()
            && budget.spend(1)
        {
            let other = match action {
                Action::Call(call) => {
                    calls.push(call);
                    continue;
                }
                Action::Script(path) => self.scripts.get(path.as_str()),
                Action::Make(target) => path::folders_above(self.sources.name(file))
                    .find_map(|folder| self.targets.get(&(folder, target.as_str()))),
            };
            if let Some((routine, actions)) = other
                && seen.insert((routine.file, &routine.name))
            {
                open.extend(actions.iter().rev().map(|action| (routine.file, action)));
            }
        }
        calls
    }
}

/// Do these calls for one project leave it running? A test takes it down in the end.
pub(super) fn leave_running(calls: &[&Call]) -> bool {
    let last = calls.iter().rfind(|call| call.verb == Verb::Up || !call.is_conditional);
    last.is_some_and(|call| call.verb == Verb::Up)
}

fn deploy(sources: &Sources, routine: &Routine, calls: &[&Call]) -> Option<Deploy> {
    if !leave_running(calls) {
        return None;
    }

    let (mut removal, mut next_up) = (None, HashMap::default());
    for call in calls.iter().rev() {
        match (&call.verb, next_up.get(&call.options.name)) {
            (Verb::Up, _) => _ = next_up.insert(&call.options.name, *call),
            (Verb::RemoveVolumes(services), Some(up)) if always_precedes(sources, call, up) => {
                let Call { place, is_conditional, .. } = **call;
                removal = Some(Removal { place, services: services.clone(), is_conditional });
            }
            _ => {}
        }
    }

    Some(Deploy {
        routine: routine.key(sources),
        is_evident: routine.purpose == Purpose::Deploy,
        starts: calls.iter().filter(|call| call.verb == Verb::Up).count(),
        removal,
    })
}

/// False if `down` has a branch of its own, as for an option `--reset`.
fn always_precedes(sources: &Sources, down: &Call, up: &Call) -> bool {
    if !down.is_conditional {
        return true;
    }
    if !up.is_conditional || down.place.file != up.place.file || up.place.start < down.place.end {
        return false;
    }

    let between = sources.text(Span::new(up.place.file, down.place.range().end..up.place.range().start));
    let ends_branch =
        |word: &str| word.ends_with(";;") || ["fi", "fi;", "else", "elif", "}", "if:"].contains(&word);
    !between.split_whitespace().any(ends_branch)
}

//! Follows each routine into the targets and scripts that it runs, to see what it deploys and deletes.

use super::calls::{Call, Projects, Verb};
use crate::shared::compose_calls::{Action, Callee, ComposeCall};
use crate::shared::prelude::*;
use crate::shared::routines::{Purpose, Routine};
use model::launch::{Deploy, Removal};
use reading::budget::{Budget, beyond};
use reading::source::is_makefile;

/// What a gap says, before the limit, if the budget ends the search.
pub(super) const NOT_FOLLOWED: &str = "not all `docker compose` commands were analysed";

/// A routine, and what it does.
type Read<'r> = (&'r Routine, Vec<Step<'r>>);

enum Step<'r> {
    Call(Call),
    Run(&'r Callee),
}

/// The routines that others can run.
struct Index<'r> {
    sources: &'r Sources,
    /// By the folder of the makefile, and their name.
    targets: HashMap<(&'r str, &'r str), &'r Read<'r>>,
    scripts: HashMap<&'r str, &'r Read<'r>>,
}

/// Gives each launch its deploys. `on_hosts` has, by its verb, the first files of the projects that a call runs on a host.
pub(crate) fn add_deploys(reader: &mut Reader<'_>, model: &mut Model, on_hosts: &HashMap<Span, Vec<FileId>>) {
    let projects = Projects::of(&reader.sources, model);
    let mut all = Vec::new();
    for one in reader.calls.iter().filter(|one| one.is_lasting()) {
        let mut steps = Vec::new();
        for action in &one.actions {
            match action {
                Action::Compose(call) => {
                    steps.extend(calls_of(call, &projects, on_hosts).into_iter().map(Step::Call))
                }
                Action::Run(callee, handover) if !handover.is_conditional => steps.push(Step::Run(callee)),
                Action::Run(..) => {}
            }
        }
        all.push((&one.routine, steps));
    }

    let (budget, mut found) = (Budget::default(), HashMap::default());
    let search = budget.part(|| found = find(&reader.sources, &all, &budget));
    for at in distinct(Inferred::of(model).launches.keys().copied()) {
        let Some(first) = model.deployments.get(at).and_then(|project| project.files.first().copied()) else {
            continue;
        };
        if let Err(limit) = search {
            return reader.log.left_out.push(beyond(limit, Span::new(first, 0..0), NOT_FOLLOWED));
        }
        Inferred::of_mut(model).launches.entry(at).or_default().deploys =
            found.get(&first).cloned().unwrap_or_default();
    }
}

/// The call for each of its projects. What is copied to its folder on a host says more than the name of that folder.
fn calls_of(call: &ComposeCall, projects: &Projects, on_hosts: &HashMap<Span, Vec<FileId>>) -> Vec<Call> {
    match on_hosts.get(&call.handover.place) {
        Some(files) => files.iter().filter_map(|first| Call::new(call, *first, &call.folder.path)).collect(),
        None => Vec::from_iter(projects.call(call)),
    }
}

/// The deploys of each project, by its first file.
fn find(sources: &Sources, all: &[Read<'_>], budget: &Budget) -> HashMap<FileId, Vec<Deploy>> {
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
    fn new(sources: &'r Sources, all: &'r [Read<'r>]) -> Index<'r> {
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
    fn calls(&self, (first, actions): &'r Read<'r>, budget: &Budget) -> Vec<&'r Call> {
        let (mut calls, mut seen) = (Vec::new(), HashSet::default());
        let mut open = Vec::from_iter(actions.iter().rev().map(|action| (first.file, action)));

        while let Some((file, action)) = open.pop()
            && budget.spend(1)
        {
            let other = match action {
                Step::Call(call) => {
                    calls.push(call);
                    continue;
                }
                Step::Run(Callee::Script(path)) => self.scripts.get(path.as_str()),
                Step::Run(Callee::Target(target)) => path::folders_above(self.sources.name(file))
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

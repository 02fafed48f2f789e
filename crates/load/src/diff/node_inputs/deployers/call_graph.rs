//! Follows the calls between scripts, make targets and jobs, to find every routine that takes part in deploying Kafka.

use super::classify::DeployClassifier;
use super::paths::{candidate_paths, working_folders};
use crate::shared::prelude::*;
use crate::shared::shell::routines::{Routine, RoutinePurpose};
use kraftlint_reading::text::Holes as _;

/// Directed edges between routines, each of which is identified by its span.
type Edges = HashMap<Span, Vec<Span>>;

/// Returns the spans of the routines that deploy Kafka, of their callers, and of everything that any of these calls. Tests are skipped.
pub(super) fn deploying_routines(
    reader: &Reader<'_>,
    classifier: &DeployClassifier<'_>,
    routines: &[Routine],
) -> HashSet<Span> {
    let routines = Vec::from_iter(routines.iter().filter(|routine| routine.purpose != RoutinePurpose::Test));
    let spans_by_path: HashMap<String, Span> =
        routines.iter().map(|routine| (routine_path(&reader.sources, routine), routine.place)).collect();

    let mut callers = Edges::default();
    let mut callees = Edges::default();
    let mut direct_deployers = HashSet::default();
    for routine in routines {
        for callee in called_routines(reader, routine, &spans_by_path) {
            callers.entry(callee).or_default().push(routine.place);
            callees.entry(routine.place).or_default().push(callee);
        }
        if classifier.deploys_kafka(routine) {
            direct_deployers.insert(routine.place);
        }
    }

    let with_callers = reachable_from(direct_deployers, &callers);
    reachable_from(with_callers, &callees)
}

/// Returns the path by which `routine` is called. A named routine, such as a make target, is treated as a file next to its own file.
fn routine_path(sources: &Sources, routine: &Routine) -> String {
    let file = sources.name(routine.file);
    if routine.name.is_empty() { file.to_owned() } else { path::child(path::parent(file), &routine.name) }
}

/// Returns the spans of the routines that `routine` calls or has as prerequisites.
fn called_routines(
    reader: &Reader<'_>,
    routine: &Routine,
    spans_by_path: &HashMap<String, Span>,
) -> Vec<Span> {
    let mut names = Vec::from_iter(routine.prerequisites.iter().map(String::as_str));
    for command in routine.commands() {
        let is_task_runner = matches!(command.program(), "just" | "make" | "task");
        // An unknown program, as in `$RUNNER deploy`, may be a task runner too.
        let is_unknown_program = command.texts().next().is_some_and(|program| program.has_hole());
        if is_task_runner || is_unknown_program {
            names.extend(command.texts());
        } else {
            names.extend(script::called_script(command).map(Text::as_str));
        }
    }

    let folders = working_folders(reader, routine);
    let resolve =
        |name: &str| candidate_paths(&folders, name).find_map(|path| spans_by_path.get(&path).copied());
    names.into_iter().filter_map(resolve).collect()
}

/// Extends `routines` with all those that `edges` lead to, directly or not.
fn reachable_from(mut routines: HashSet<Span>, edges: &Edges) -> HashSet<Span> {
    let mut pending = Vec::from_iter(routines.iter().copied());
    while let Some(routine) = pending.pop() {
        for next in edges.get(&routine).into_iter().flatten() {
            if routines.insert(*next) {
                pending.push(*next);
            }
        }
    }
    routines
}

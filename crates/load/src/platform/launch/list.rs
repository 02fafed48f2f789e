//! Makes the [list of calls](crate::shared::compose_calls), before any project is known.

use crate::shared::compose_calls::RoutineCalls;
use crate::shared::prelude::*;
use crate::shared::resolved::inherited::Surroundings;
use crate::shared::resolved::variables::Loader;
use crate::shared::routines::Routine;
use reading::compose;
use reading::source::is_makefile;

/// A file needs one of these words to start Compose.
const OF_COMPOSE: [&str; 3] = ["compose", "COMPOSE", "stack deploy"];

/// It needs one of these to run another routine.
const OF_CALLERS: [&str; 2] = ["make ", ".sh"];

/// Fills `reader.calls`, and returns the commands that say which files make a project.
pub(crate) fn list_calls(
    reader: &mut Reader<'_>,
    candidates: &[(Candidate, FileId)],
) -> Vec<compose::Command> {
    let (mut all, mut commands) = (Vec::new(), Vec::new());
    let mut loader = Loader::new(reader.files, &reader.sources);
    for (candidate, file) in candidates.iter().filter(|(one, file)| may_lead_to_compose(reader, one, *file)) {
        let around = surroundings(reader, candidate, *file);
        let routines = reader.routines(candidate.role, *file);
        for routine in routines.iter().filter(|routine| is_worth_parsing(reader, candidate.role, routine)) {
            let calls = RoutineCalls::read(routine, &around, &mut loader);
            // Other YAML has the commands of containers or of unknown tools.
            if candidate.role == Role::Script || by_name::has_commands(&candidate.path) {
                commands.extend(calls.compose_calls().map(|call| call.command.clone()));
            }
            all.push(calls);
        }
    }
    reader.calls = all.into();
    commands
}

/// Only a comparison follows one file into another.
fn may_lead_to_compose(reader: &Reader<'_>, candidate: &Candidate, file: FileId) -> bool {
    let has_sign = || {
        reader.mentions(file, &OF_COMPOSE) || reader.options.is_compared && reader.mentions(file, &OF_CALLERS)
    };
    match candidate.role {
        Role::Script => has_sign(),
        // The trees of compose files are not kept.
        Role::Yaml => {
            has_sign() && (by_name::has_commands(&candidate.path) || !is_compose_file(reader, file))
        }
        _ => false,
    }
}

/// Some pipelines have `services` at their top, too.
fn is_compose_file(reader: &Reader<'_>, file: FileId) -> bool {
    let has_services = reader.sources.file(file).bytes().starts_with(b"services:")
        || reader.mentions(file, &["\nservices:"]);
    has_services && !reader.mentions(file, &["\npipeline:", "script:", "steps:"])
}

fn is_worth_parsing(reader: &Reader<'_>, role: Role, routine: &Routine) -> bool {
    let mut steps = routine.shells.iter().flat_map(|shell| &shell.steps);
    let is_needed = role == Role::Script || reader.options.is_compared;
    !routine.is_task()
        && (is_needed || steps.any(|step| step.mentions(&OF_COMPOSE) || step.mentions(&OF_CALLERS)))
}

fn surroundings(reader: &Reader<'_>, candidate: &Candidate, file: FileId) -> Surroundings {
    match candidate.role {
        Role::Yaml => Surroundings::Pipeline(reader.yaml(file)),
        _ if is_makefile(&candidate.path) => Surroundings::of_makefile(&reader.code(file)),
        _ => Surroundings::Plain,
    }
}

//! Makes the [list of calls](crate::shared::compose::compose_calls), before any project is known.

use super::demands::demanded_variables;
use crate::shared::compose::compose_calls::{ComposeCall, RoutineCalls};
use crate::shared::compose::dotenv_loaders::DotenvLoaders;
use crate::shared::prelude::*;
use crate::shared::shell::resolved::inherited::EnclosingFile;
use crate::shared::shell::resolved::make::MakeExports;
use crate::shared::shell::resolved::variables::{CommandVariable, VariableResolver};
use crate::shared::shell::routines::Routine;
use kraftlint_reading::budget::{Budget, beyond};
use kraftlint_reading::compose;
use kraftlint_reading::source::is_makefile;

/// What a gap says, before the limit, if the budget ends the search.
pub(super) const NOT_FOLLOWED: &str = "not all `docker compose` commands were analysed";

/// A file needs one of these words to start Compose.
const OF_COMPOSE: [&str; 4] = ["compose", "COMPOSE", "stack deploy", "stack up"];

/// It needs one of these to run another routine.
const OF_CALLERS: [&str; 2] = ["make ", ".sh"];

/// Fills `reader.calls`, and returns the commands that say which files make a project.
pub(crate) fn list_calls(
    reader: &mut Reader<'_>,
    candidates: &[(Candidate, FileId)],
) -> Vec<compose::ComposeCommand> {
    let (mut all, mut commands) = (Vec::new(), Vec::new());
    let (loader, budget) =
        (VariableResolver::new(reader.files, &reader.sources, &reader.full_of_nuls), Budget::default());
    let follows_callers = reader.options.is_compared || has_defaults_of_make(reader, candidates);
    let mut left_out = None;
    for (candidate, file) in candidates {
        if !may_lead_to_compose(reader, candidate, *file, follows_callers) {
            continue;
        }
        let calls = match budget.part(|| calls_in(reader, candidate, *file, &loader, &budget)) {
            Ok((calls, _)) => calls,
            Err(limit) => {
                left_out.get_or_insert_with(|| beyond(limit, Span::new(*file, 0..0), NOT_FOLLOWED));
                continue;
            }
        };
        // Other YAML has the commands of containers or of unknown tools.
        if candidate.role == Role::Script || by_name::has_commands(&candidate.path) {
            commands
                .extend(calls.iter().flat_map(RoutineCalls::compose_calls).map(|call| call.command.clone()));
        }
        all.extend(calls);
    }
    reader.log.left_out.extend(left_out);
    reader.calls = all.into();
    note_outside_variables(reader, &mut commands);
    commands
}

/// Tells each `docker stack deploy` what its shell may get from elsewhere: a `.env`, or variables with unknown values.
fn note_outside_variables(reader: &Reader<'_>, commands: &mut [compose::ComposeCommand]) {
    let calls = reader.calls.iter().flat_map(RoutineCalls::compose_calls);
    let deploys = Vec::from_iter(calls.filter(|call| call.is_stack()));
    if deploys.is_empty() {
        return;
    }

    let loaders = DotenvLoaders::find(reader);
    let by_place: HashMap<Span, &ComposeCall> =
        deploys.into_iter().map(|deploy| (deploy.handover.place, deploy)).collect();
    let mut demands = HashMap::default();
    for command in commands {
        let Some(deploy) = command.place.and_then(|place| by_place.get(&place)) else { continue };
        command.may_load_dotenv = may_get_dotenv(reader, &loaders, deploy);
        command.unknown_variables = computed_variables(deploy);
        // After `. ./.env`, a variable passes the script's check although it is not exported.
        if loaders.at(&command.file).is_none() {
            let file = deploy.span.file;
            let demanded =
                demands.entry(file).or_insert_with(|| demanded_variables(reader.code(file).as_str()));
            command.unknown_variables.extend_from_slice(demanded);
        }
    }
}

/// The variables that always reach the command, but with an unknown value, as after `HOURS: ${{ vars.HOURS }}`.
fn computed_variables(deploy: &ComposeCall) -> Vec<String> {
    let is_computed =
        |value: &CommandVariable| matches!(value, CommandVariable::Written { .. }) && value.known().is_none();
    let computed = deploy.variables.by_name.iter().filter(|(_, value)| is_computed(value));
    computed.map(|(name, _)| name.clone()).collect()
}

fn may_get_dotenv(reader: &Reader<'_>, loaders: &DotenvLoaders, deploy: &ComposeCall) -> bool {
    // `HOURS=$HOURS docker stack deploy` passes on a variable that was loaded, but not exported.
    let passes_on = deploy.variables.by_name.values().any(|value| value.known().is_none());
    loaders.at(&deploy.command.file).is_some_and(|own| !own.is_followed || passes_on)
        || loaders.may_load_for(reader, deploy.span.file)
}

fn calls_in(
    reader: &Reader<'_>,
    candidate: &Candidate,
    file: FileId,
    loader: &VariableResolver<'_>,
    budget: &Budget,
) -> Vec<RoutineCalls> {
    let (around, routines) =
        (surroundings(reader, candidate.role, file), reader.routines(candidate.role, file));
    let parsed = routines.iter().filter(|routine| is_worth_parsing(reader, candidate.role, routine));
    parsed.map(|routine| RoutineCalls::read(routine, &around, loader, budget)).collect()
}

/// A value behind `?=` gives way to the one that a caller of make has.
fn has_defaults_of_make(reader: &Reader<'_>, candidates: &[(Candidate, FileId)]) -> bool {
    let mut makefiles = candidates.iter().filter(|(one, _)| is_makefile(&one.path));
    makefiles.any(|(_, file)| {
        [&["?="][..], &["export"], &OF_COMPOSE].iter().all(|any| reader.mentions(*file, any))
    })
}

fn may_lead_to_compose(
    reader: &Reader<'_>,
    candidate: &Candidate,
    file: FileId,
    follows_callers: bool,
) -> bool {
    let has_sign =
        || reader.mentions(file, &OF_COMPOSE) || follows_callers && reader.mentions(file, &OF_CALLERS);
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

/// The variables that the commands in a file inherit from it.
pub(crate) fn surroundings(reader: &Reader<'_>, role: Role, file: FileId) -> EnclosingFile {
    match role {
        Role::Yaml => EnclosingFile::of_pipeline(reader.yaml(file)),
        _ if is_makefile(reader.sources.name(file)) => {
            EnclosingFile::Makefile(MakeExports::read(&reader.code(file)))
        }
        _ => EnclosingFile::Plain,
    }
}

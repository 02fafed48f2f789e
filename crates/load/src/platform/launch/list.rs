//! Builds the [list of Compose calls](crate::shared::compose::compose_calls) from scripts and pipelines, before any project is known.

use super::demands::required_variables;
use crate::shared::compose::compose_calls::{ComposeCall, RoutineCalls};
use crate::shared::compose::dotenv_loaders::DotenvLoaders;
use crate::shared::prelude::*;
use crate::shared::shell::resolved::inherited::EnclosingFile;
use crate::shared::shell::resolved::make::MakeExports;
use crate::shared::shell::resolved::variables::{CommandVariable, VariableResolver};
use crate::shared::shell::routines::Routine;
use kraftlint_reading::budget::{Budget, over_limit_gap};
use kraftlint_reading::compose;
use kraftlint_reading::source::is_makefile;

/// What the user is told if the budget runs out before all commands are read.
pub(super) const OVER_BUDGET_MESSAGE: &str = "not all `docker compose` commands were analysed";

/// A file can only run Compose or deploy a stack if it contains one of these words.
const COMPOSE_WORDS: [&str; 4] = ["compose", "COMPOSE", "stack deploy", "stack up"];

/// A file can only run a make target or a script if it contains one of these words.
const CALLER_WORDS: [&str; 2] = ["make ", ".sh"];

/// Fills `reader.calls`, and returns the commands that say which files make a project.
///
/// Files that exceed the budget are skipped, and the first of them is logged as a gap.
pub(crate) fn list_calls(
    reader: &mut Reader<'_>,
    candidates: &[(Candidate, FileId)],
) -> Vec<compose::ComposeCommand> {
    let resolver = VariableResolver::new(reader.files, &reader.sources, &reader.full_of_nuls);
    let budget = Budget::default();
    let follows_callers = reader.options.is_compared || has_makefile_with_defaults(reader, candidates);

    let mut all_calls = Vec::new();
    let mut commands = Vec::new();
    let mut first_gap = None;
    for (candidate, file) in candidates {
        if !may_lead_to_compose(reader, candidate, *file, follows_callers) {
            continue;
        }
        let calls = match budget.run_part(|| calls_in(reader, candidate, *file, &resolver, &budget)) {
            Ok((calls, _)) => calls,
            Err(limit) => {
                first_gap.get_or_insert_with(|| {
                    over_limit_gap(limit, Span::new(*file, 0..0), OVER_BUDGET_MESSAGE)
                });
                continue;
            }
        };
        // In other YAML files, the commands belong to containers or to unknown tools.
        if candidate.role == Role::Script || by_name::has_commands(&candidate.path) {
            commands
                .extend(calls.iter().flat_map(RoutineCalls::compose_calls).map(|call| call.command.clone()));
        }
        all_calls.extend(calls);
    }

    reader.log.left_out.extend(first_gap);
    reader.calls = all_calls.into();
    add_external_variables(reader, &mut commands);
    commands
}

/// Records what each `docker stack deploy` may get from outside its script: a `.env` file, or variables with unknown values.
fn add_external_variables(reader: &Reader<'_>, commands: &mut [compose::ComposeCommand]) {
    let calls = reader.calls.iter().flat_map(RoutineCalls::compose_calls);
    let deploys = Vec::from_iter(calls.filter(|call| call.is_stack()));
    if deploys.is_empty() {
        return;
    }

    let loaders = DotenvLoaders::find(reader);
    let by_place: HashMap<Span, &ComposeCall> =
        deploys.into_iter().map(|deploy| (deploy.environment.place, deploy)).collect();
    let mut required_by_file = HashMap::default();
    for command in commands {
        let Some(deploy) = command.verb_span.and_then(|place| by_place.get(&place)) else { continue };
        command.may_load_dotenv = may_get_dotenv(reader, &loaders, deploy);
        command.unknown_variables = variables_with_unknown_values(deploy);
        // After `. ./.env`, a variable passes the script's check although it is not exported.
        if loaders.get(&command.file).is_none() {
            let file = deploy.span.file;
            let required = required_by_file
                .entry(file)
                .or_insert_with(|| required_variables(reader.code(file).as_str()));
            command.unknown_variables.extend_from_slice(required);
        }
    }
}

/// Returns the variables that always reach the command, but with an unknown value, as after `HOURS: ${{ vars.HOURS }}`.
fn variables_with_unknown_values(deploy: &ComposeCall) -> Vec<String> {
    let is_computed = |value: &CommandVariable| {
        matches!(value, CommandVariable::Written { .. }) && value.known_value().is_none()
    };
    let computed = deploy.variables.by_name.iter().filter(|(_, value)| is_computed(value));
    computed.map(|(name, _)| name.clone()).collect()
}

/// Returns `true` if the variables of a `.env` may reach `deploy` in a way that the parsed commands do not show.
fn may_get_dotenv(reader: &Reader<'_>, loaders: &DotenvLoaders, deploy: &ComposeCall) -> bool {
    // `HOURS=$HOURS docker stack deploy` passes on a variable that was loaded, but not exported.
    let passes_on = deploy.variables.by_name.values().any(|value| value.known_value().is_none());
    loaders.get(&deploy.command.file).is_some_and(|loader| !loader.is_load_parsed || passes_on)
        || loaders.may_load_for(reader, deploy.span.file)
}

/// Returns the calls of each routine in `file` that [is worth parsing](is_worth_parsing).
fn calls_in(
    reader: &Reader<'_>,
    candidate: &Candidate,
    file: FileId,
    resolver: &VariableResolver<'_>,
    budget: &Budget,
) -> Vec<RoutineCalls> {
    let enclosing = enclosing_file(reader, candidate.role, file);
    let routines = reader.routines(candidate.role, file);
    let parsed = routines.iter().filter(|routine| is_worth_parsing(reader, candidate.role, routine));
    parsed.map(|routine| RoutineCalls::read(routine, &enclosing, resolver, budget)).collect()
}

/// Returns `true` if a makefile that mentions Compose has `?=` and `export`. Its callers matter, since they can override such a default.
fn has_makefile_with_defaults(reader: &Reader<'_>, candidates: &[(Candidate, FileId)]) -> bool {
    candidates.iter().any(|(candidate, file)| {
        is_makefile(&candidate.path)
            && reader.mentions(*file, &["?="])
            && reader.mentions(*file, &["export"])
            && reader.mentions(*file, &COMPOSE_WORDS)
    })
}

/// Returns `true` if `file` may run Compose or, with `follows_callers`, a script or make target that does.
fn may_lead_to_compose(
    reader: &Reader<'_>,
    candidate: &Candidate,
    file: FileId,
    follows_callers: bool,
) -> bool {
    let has_keyword =
        || reader.mentions(file, &COMPOSE_WORDS) || (follows_callers && reader.mentions(file, &CALLER_WORDS));
    match candidate.role {
        Role::Script => has_keyword(),
        // Compose files are skipped, because their parsed trees are not cached.
        Role::Yaml => {
            has_keyword() && (by_name::has_commands(&candidate.path) || !is_compose_file(reader, file))
        }
        _ => false,
    }
}

/// Returns `true` if `file` has a top-level `services` key, and does not look like one of the pipelines that have that key, too.
fn is_compose_file(reader: &Reader<'_>, file: FileId) -> bool {
    let has_services = reader.sources.file(file).bytes().starts_with(b"services:")
        || reader.mentions(file, &["\nservices:"]);
    has_services && !reader.mentions(file, &["\npipeline:", "script:", "steps:"])
}

/// Returns `true` if `routine` is searched for calls. A task of a playbook never is.
///
/// Unless two revisions are compared, a pipeline's job needs a step that mentions Compose, make or a script.
fn is_worth_parsing(reader: &Reader<'_>, role: Role, routine: &Routine) -> bool {
    let mut steps = routine.shells.iter().flat_map(|shell| &shell.steps);
    let is_always_parsed = role == Role::Script || reader.options.is_compared;
    !routine.is_task()
        && (is_always_parsed
            || steps.any(|step| step.mentions(&COMPOSE_WORDS) || step.mentions(&CALLER_WORDS)))
}

/// Returns what the commands in `file` inherit from it: the variables of a pipeline, or the exports of a makefile.
pub(crate) fn enclosing_file(reader: &Reader<'_>, role: Role, file: FileId) -> EnclosingFile {
    match role {
        Role::Yaml => EnclosingFile::from_pipeline(reader.yaml(file)),
        _ if is_makefile(reader.sources.name(file)) => {
            EnclosingFile::Makefile(MakeExports::read(&reader.code(file)))
        }
        _ => EnclosingFile::Script,
    }
}

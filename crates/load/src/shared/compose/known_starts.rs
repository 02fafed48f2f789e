//! The calls of Compose that certainly start one known project, as the rules about starts get them.

use super::compose_calls::{ComposeCall, RoutineAction, RoutineCalls, path_in};
use super::env_writers::WrittenVariables;
use crate::shared::prelude::*;
use crate::shared::shell::pipelines;
use crate::shared::shell::resolved::is_on_host;
use kraftlint_model::scripts::commands::CommandOrigin;
use kraftlint_model::{ComposeUpCall, DeploymentRef, Platform};

const PROFILES: &str = "COMPOSE_PROFILES";

/// The Compose projects by their folder, and by their file if they have only one. `None` if several have that path.
type Projects<'m> = HashMap<&'m str, Option<DeploymentRef>>;

/// Each start with its call, and the file of its routine.
pub(crate) fn find<'r>(
    reader: &'r Reader<'_>,
    model: &Model,
) -> Vec<(FileId, &'r ComposeCall, ComposeUpCall)> {
    if reader.calls.is_empty() {
        return Vec::new();
    }
    let (projects, mut found) = (projects(model, &reader.sources), Vec::new());
    let with_profiles = files_with_profiles(reader);
    for one in reader.calls.iter() {
        for call in one.compose_calls().filter(|call| call.is_start() && !call.is_in_variable) {
            let Some(mut start) = start(reader, model, &projects, call) else { continue };
            start.may_have_profiles |= with_profiles.contains(&one.routine.file);
            found.push((one.routine.file, call, start));
        }
    }
    found
}

/// The files in which a call of Compose gets a profile. A plain call beside it may be meant to start only a part.
fn files_with_profiles(reader: &Reader<'_>) -> HashSet<FileId> {
    // A step may leave the variable to later ones, and a script may demand it of its caller.
    let is_from_outside = |file| {
        reader.says(file, &["$COMPOSE_PROFILES", "${COMPOSE_PROFILES"])
            || reader.says(file, &["COMPOSE_PROFILES"]) && reader.says(file, &["GITHUB_ENV"])
            || WrittenVariables::of(reader, file).is_some_and(|written| written.has(PROFILES))
    };
    let files = distinct(reader.calls.iter().map(|one| one.routine.file));
    let has_profiles = |one: &&RoutineCalls| one.actions.iter().any(passes_profiles);
    let with_calls = reader.calls.iter().filter(has_profiles).map(|one| one.routine.file);
    with_calls.chain(files.into_iter().filter(|file| is_from_outside(*file))).collect()
}

fn passes_profiles(action: &RoutineAction) -> bool {
    match action {
        RoutineAction::Compose(call) => {
            // An unknown word in place of the verb may be an option.
            let may_have_options = call.is_in_variable || call.verb.known().is_none();
            !call.command.profiles.is_empty()
                || call.variables.by_name.contains_key(PROFILES)
                || may_have_options
        }
        RoutineAction::Run(_, handover) => [&handover.exports, &handover.inherited]
            .iter()
            .any(|exports| exports.variables.contains_key(PROFILES)),
    }
}

fn projects<'m>(model: &'m Model, sources: &'m Sources) -> Projects<'m> {
    let mut found = Projects::default();
    for (at, deployment) in
        model.deployments.entries().filter(|(_, one)| matches!(one.platform, Platform::Compose))
    {
        let file = match deployment.files.as_slice() {
            [only] => Some(sources.name(*only)),
            _ => None,
        };
        for name in file.into_iter().chain([deployment.folder.as_str()]) {
            found.entry(name).and_modify(|known| *known = None).or_insert(Some(at));
        }
    }
    found
}

fn start(
    reader: &Reader<'_>,
    model: &Model,
    projects: &Projects<'_>,
    call: &ComposeCall,
) -> Option<ComposeUpCall> {
    let deployment = project_of(call, projects)?;
    let project = model.deployments.get(deployment)?;
    let is_guess = may_be_other_folder(call, project);
    if is_guess && call.is_stack() {
        return None;
    }

    Some(ComposeUpCall {
        deployment,
        span: call.span,
        verb: call.verb.clone(),
        is_stack: call.is_stack(),
        scaled: scaled(&call.arguments),
        may_have_profiles: is_guess
            || call.variables.may_have_others()
            || call.arguments.iter().any(|word| may_be_service(project, &word.text))
            || project.env_files.iter().any(|file| reader.says(*file, &["COMPOSE_PROFILES"])),
    })
}

fn project_of(call: &ComposeCall, projects: &Projects<'_>) -> Option<DeploymentRef> {
    let (folder, command) = (&call.folder, &call.command);
    let has_other_values = call.values("--env-file").next().is_some();
    let has_unknown_files = command.files.is_empty() && call.variables.by_name.contains_key("COMPOSE_FILE");
    if has_other_values || has_unknown_files || folder.is_conditional && !folder.way.is_empty() {
        return None;
    }
    let written = match command.files.as_slice() {
        [] => call.values("--project-directory").last().unwrap_or_default(),
        [file] => file,
        _ => return None,
    };

    // An unknown folder is only taken for that of the script, and not for any above it.
    let own = [path::join(pipelines::start_folder(&command.file), &folder.way)];
    let folders = if folder.is_guessed && !is_on_host(&folder.way) { &own[..] } else { &command.folders };
    let find = |written| folders.iter().find_map(|folder| projects.get(path_in(folder, written).as_str()));
    if !is_on_host(written) {
        return *find(written)?;
    }
    // A file on a server is a copy of the one whose path ends in the same way.
    *written.match_indices('/').find_map(|(at, _)| find(written.get(at + 1..)?))?
}

/// Does it run in a folder of a host that has another name than that of the project? A unit runs in a checkout of any name.
fn may_be_other_folder(call: &ComposeCall, project: &Deployment) -> bool {
    let path = &call.folder.path;
    let name = project.name.as_deref().unwrap_or(path::file_name(&project.folder));
    let is_elsewhere =
        is_on_host(path) && call.origin != CommandOrigin::Unit && path::file_name(path) != name;
    is_elsewhere || call.options.iter().any(|(_, written)| is_on_host(written))
}

/// The value of each `--scale`.
fn scaled(arguments: &[script::ShellWord]) -> Vec<Text> {
    let values = arguments.iter().enumerate().filter_map(|(at, word)| match word.text.as_str() {
        "--scale" => arguments.get(at + 1),
        option => option.starts_with("--scale=").then_some(word),
    });
    values.map(|word| word.text.clone()).collect()
}

fn may_be_service(deployment: &Deployment, word: &Text) -> bool {
    word.known().is_none_or(|word| deployment.processes.iter().any(|process| process.name.as_str() == word))
}

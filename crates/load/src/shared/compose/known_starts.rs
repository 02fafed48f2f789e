//! Matches the calls of `docker compose up` and `docker stack deploy` with the projects that they start.

use super::compose_calls::{ComposeCall, RoutineAction, resolve_written_path};
use super::env_writers::WrittenVariables;
use crate::shared::prelude::*;
use crate::shared::shell::pipelines;
use crate::shared::shell::resolved::is_on_host;
use kraftlint_model::scripts::commands::CommandOrigin;
use kraftlint_model::{ComposeUpCall, DeploymentRef, Platform};

const PROFILES_VARIABLE: &str = "COMPOSE_PROFILES";

/// The Compose projects by their folder, and also by their file if they have only one.
type ProjectsByPath<'m> = HashMap<&'m str, ProjectAtPath>;

#[derive(Clone, Copy)]
enum ProjectAtPath {
    Unique(DeploymentRef),
    Ambiguous,
}

/// Finds the calls that start exactly one known project. Returns the file of each call's routine, the call, and its form in the model.
pub(crate) fn find<'r>(
    reader: &'r Reader<'_>,
    model: &Model,
) -> Vec<(FileId, &'r ComposeCall, ComposeUpCall)> {
    if reader.calls.is_empty() {
        return Vec::new();
    }
    let projects = index_projects(model, &reader.sources);
    let files_with_profiles = files_with_profiles(reader);

    let mut starts = Vec::new();
    for routine_calls in reader.calls.iter() {
        let file = routine_calls.routine.file;
        for call in
            routine_calls.compose_calls().filter(|call| call.is_start() && !call.is_called_through_variable)
        {
            let Some(mut up_call) = to_up_call(reader, model, &projects, call) else { continue };
            up_call.may_have_profiles |= files_with_profiles.contains(&file);
            starts.push((file, call, up_call));
        }
    }
    starts
}

/// Returns the files in which any call of Compose may get a profile.
///
/// In such a file, a call without a profile may be meant to start only a part of the project.
fn files_with_profiles(reader: &Reader<'_>) -> HashSet<FileId> {
    let all_files = distinct(reader.calls.iter().map(|calls| calls.routine.file));
    let passing_profiles = reader
        .calls
        .iter()
        .filter(|calls| calls.actions.iter().any(may_pass_profiles))
        .map(|calls| calls.routine.file);
    passing_profiles
        .chain(all_files.into_iter().filter(|file| may_get_profiles_indirectly(reader, *file)))
        .collect()
}

/// Returns `true` if `file` may get `COMPOSE_PROFILES` from its caller, from an earlier GitHub Actions step, or from an env file it writes.
fn may_get_profiles_indirectly(reader: &Reader<'_>, file: FileId) -> bool {
    reader.code_contains(file, &["$COMPOSE_PROFILES", "${COMPOSE_PROFILES"])
        || (reader.code_contains(file, &[PROFILES_VARIABLE]) && reader.code_contains(file, &["GITHUB_ENV"]))
        || WrittenVariables::find(reader, file).is_some_and(|written| written.contains(PROFILES_VARIABLE))
}

/// Returns `true` if `action` may activate a profile, with `--profile` or through `COMPOSE_PROFILES`.
fn may_pass_profiles(action: &RoutineAction) -> bool {
    match action {
        RoutineAction::Compose(call) => {
            // An unknown word in place of the verb may be an option.
            let may_have_options = call.is_called_through_variable || call.verb.known_str().is_none();
            !call.command.profiles.is_empty()
                || call.variables.by_name.contains_key(PROFILES_VARIABLE)
                || may_have_options
        }
        RoutineAction::Run(_, environment) => [&environment.exports, &environment.inherited]
            .iter()
            .any(|exports| exports.variables.contains_key(PROFILES_VARIABLE)),
    }
}

fn index_projects<'m>(model: &'m Model, sources: &'m Sources) -> ProjectsByPath<'m> {
    let mut projects = ProjectsByPath::default();
    for (deployment_ref, deployment) in model.deployments.entries() {
        if !matches!(deployment.platform, Platform::Compose) {
            continue;
        }
        let only_file = match deployment.files.as_slice() {
            [file] => Some(sources.name(*file)),
            _ => None,
        };
        for path in only_file.into_iter().chain([deployment.folder.as_str()]) {
            projects
                .entry(path)
                .and_modify(|project| *project = ProjectAtPath::Ambiguous)
                .or_insert(ProjectAtPath::Unique(deployment_ref));
        }
    }
    projects
}

/// Converts a call for the model. Returns `None` if its project is unknown, or only a guess in the case of a stack.
fn to_up_call(
    reader: &Reader<'_>,
    model: &Model,
    projects: &ProjectsByPath<'_>,
    call: &ComposeCall,
) -> Option<ComposeUpCall> {
    let Some(ProjectAtPath::Unique(deployment)) = project_of(call, projects) else { return None };
    let project = model.deployments.get(deployment)?;
    let is_guess = may_be_other_folder(call, project);
    if is_guess && call.is_stack() {
        return None;
    }

    // An unread variable, a named service or an env file may enable a profile. For a guessed project, that cannot be ruled out either.
    let may_have_profiles = is_guess
        || call.variables.may_have_others()
        || call.arguments.iter().any(|word| may_be_service(project, &word.text))
        || project.env_files.iter().any(|file| reader.code_contains(*file, &[PROFILES_VARIABLE]));

    Some(ComposeUpCall {
        deployment,
        span: call.span,
        verb: call.verb.clone(),
        is_stack: call.is_stack(),
        scaled: scale_arguments(&call.arguments),
        may_have_profiles,
    })
}

/// Looks up the project that a call starts. Returns `None` if there is none, or if the call uses other files than a project's own.
fn project_of(call: &ComposeCall, projects: &ProjectsByPath<'_>) -> Option<ProjectAtPath> {
    let (folder, command) = (&call.folder, &call.command);
    // In these cases, the call may use other variables, other files or another folder than the project that was loaded.
    let has_env_file_option = call.option_values("--env-file").next().is_some();
    let has_unknown_files = command.files.is_empty() && call.variables.by_name.contains_key("COMPOSE_FILE");
    let has_conditional_cd = folder.is_conditional && !folder.path_from_base.is_empty();
    if has_env_file_option || has_unknown_files || has_conditional_cd {
        return None;
    }
    let written_path = match command.files.as_slice() {
        [] => call.option_values("--project-directory").last().unwrap_or_default(),
        [file] => file,
        _ => return None,
    };

    // The unknown folder in `cd $DIR` is assumed to be the one in which the script starts, and not any of its parents.
    let from_start_folder = [path::join(pipelines::start_folder(&command.file), &folder.path_from_base)];
    let folders = if folder.has_unknown_base && !is_on_host(&folder.path_from_base) {
        &from_start_folder[..]
    } else {
        &command.working_directories
    };
    let look_up = |path| {
        folders.iter().find_map(|folder| projects.get(resolve_written_path(folder, path).as_str()).copied())
    };
    if !is_on_host(written_path) {
        return look_up(written_path);
    }

    // `/opt/app/kafka/compose.yml` on a server is assumed to be a copy of the file that matches the longest end of that path.
    written_path.match_indices('/').find_map(|(slash, _)| look_up(written_path.get(slash + 1..)?))
}

/// Returns `true` if the call may be for another project: its options have a path on a host, or it runs in a host's folder of another name.
///
/// The folder of a systemd unit is exempt, because it is a checkout that may have any name.
fn may_be_other_folder(call: &ComposeCall, project: &Deployment) -> bool {
    let path = &call.folder.path;
    let name = project.name.as_deref().unwrap_or(path::file_name(&project.folder));
    let is_elsewhere =
        is_on_host(path) && call.origin != CommandOrigin::Unit && path::file_name(path) != name;
    is_elsewhere || call.options.iter().any(|(_, written)| is_on_host(written))
}

/// Returns the word with the value of each `--scale` option: `kafka=3`, or all of `--scale=kafka=3`.
fn scale_arguments(arguments: &[script::ShellWord]) -> Vec<Text> {
    let words = arguments.iter().enumerate().filter_map(|(index, word)| match word.text.as_str() {
        "--scale" => arguments.get(index + 1),
        option if option.starts_with("--scale=") => Some(word),
        _ => None,
    });
    words.map(|word| word.text.clone()).collect()
}

/// Returns `true` if `word` is unknown or names a service. Compose starts a named service whatever its profiles are.
fn may_be_service(deployment: &Deployment, word: &Text) -> bool {
    word.known_str()
        .is_none_or(|word| deployment.processes.iter().any(|process| process.name.as_str() == word))
}

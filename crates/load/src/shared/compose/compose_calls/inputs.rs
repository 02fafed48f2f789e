//! Works out the inputs of a Compose call: its options, project name, `.env` file and variables.

use super::call::PassedEnvironment;
use super::callees::resolve_written_path;
use crate::shared::shell::resolved::variables::{CommandVariable, CommandVariables};
use crate::shared::shell::resolved::{self, ShellDirectory};
use kraftlint_reading::compose::{self, CommandLine};
use kraftlint_reading::source::{Span, path};
use kraftlint_reading::text::{HOLE, Text};

/// Returns the names and values of the options `-f`, `--project-directory` and `--env-file`.
pub(super) fn path_options(line: &CommandLine<'_>) -> Vec<(&'static str, String)> {
    let mut options = Vec::from_iter(line.files().map(|file| ("-f", file.to_owned())));
    for option in ["--project-directory", "--env-file"] {
        options.extend(line.values(option).map(|value| (option, value.to_owned())));
    }
    options
}

/// Returns the project name from `-p` or `COMPOSE_PROJECT_NAME`.
pub(super) fn project_name(
    line: &CommandLine<'_>,
    environment: &PassedEnvironment,
    is_called_through_variable: bool,
) -> Option<String> {
    if let Some(name) = line.values("-p").chain(line.values("--project-name")).last() {
        return Some(name.to_owned());
    }
    // The variable in `$(COMPOSE) up` may contain `-p`.
    if is_called_through_variable {
        return Some(HOLE.to_string());
    }
    environment.project_name().map(Text::to_string)
}

/// Returns the paths of the `.env` that Compose reads by default: the one in the repository, and the one on the host.
///
/// `file` contains the call, and `working_directory` is where it runs. With `--env-file`, there are no such paths.
pub(super) fn default_env_files(
    line: &CommandLine<'_>,
    file: &str,
    working_directory: &ShellDirectory,
) -> Vec<String> {
    if line.values("--env-file").next().is_some() {
        return Vec::new();
    }

    let folder_of_first_file = line.files().next().map(path::parent);
    let project_directory =
        line.values("--project-directory").last().or(folder_of_first_file).unwrap_or_default();

    let likeliest_folder = working_directory.candidate_folders(file).into_iter().next();
    let in_repository = likeliest_folder.map(|folder| resolve_written_path(&folder, project_directory));
    let on_host = resolved::resolve_shell_path(&working_directory.path, project_directory);
    in_repository.into_iter().chain([on_host]).map(|folder| path::child(&folder, ".env")).collect()
}

/// Adds the known values among `variables` to `command`, which is written at `span`, and records whether there may be others.
///
/// Variables such as `COMPOSE_FILE` also change what the command selects. If that one is unknown, the command has an unread source.
pub(super) fn add_variables(command: &mut compose::ComposeCommand, variables: &CommandVariables, span: Span) {
    command.has_unread_source = variables.unread_load.is_some();
    command.has_open_variables = variables.unread_load.is_some()
        || variables.missing_optional_file.is_some()
        || variables.by_name.values().any(|value| matches!(value, CommandVariable::MayBeLoaded(_)));
    for (key, value) in &variables.by_name {
        match value {
            CommandVariable::Written { name, value, .. } if value.known_str().is_some() => {
                command.apply_compose_variable(key, value.as_str());
                command.variables.push((name.clone(), value.clone()));
            }
            // In `COMPOSE_FILE=$DIR/prod.yml docker compose up`, the known part of the value still helps to find the file.
            CommandVariable::Written { name, value, .. } if span.contains(name.span()) => {
                command.apply_compose_variable(key, value.as_str())
            }
            CommandVariable::Loaded(assignment) => {
                command.apply_compose_variable(key, &assignment.value);
                command.assignments.push(assignment.clone());
            }
            _ => command.has_unread_source |= key == "COMPOSE_FILE",
        }
    }
}

/// Returns `true` if the text of a GitHub Actions `job` may set the variable for later steps, as `echo TAG=1 >> $GITHUB_ENV` does.
pub(super) fn may_be_set_by_github_step(job: &str, name: &str) -> bool {
    job.contains("GITHUB_ENV") && job.contains(&format!("{name}="))
}

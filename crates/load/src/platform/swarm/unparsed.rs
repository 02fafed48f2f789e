//! Searches for `docker stack deploy` in the text of scripts whose language kraftlint does not parse, such as justfiles.

use super::compose_only;
use super::compose_usage::is_started_with_compose;
use super::named_files::{existing_paths, projects_with_files, words_in};
use crate::shared::files::reader::contains_any_word;
use crate::shared::prelude::*;
use kraftlint_model::DeploymentRef;
use kraftlint_model::compose::launch::StackDeploy;
use kraftlint_reading::source::role_of;

/// The spellings of the command. `docker stack up` is an alias.
const DEPLOY_COMMANDS: [&str; 2] = ["stack deploy", "docker stack up"];

/// Returns the paths of the unparsed scripts that mention `docker stack deploy`.
pub(super) fn scripts_with_deploys(reader: &Reader<'_>) -> Vec<String> {
    // Large repositories have many `package.json` files, and these usually call a script.
    let is_script =
        |name: &str| role_of(name).is_none() && by_name::has_commands(name) && name != "package.json";
    let mut paths = reader.files.listed(&is_script);
    paths.retain(|path| {
        reader.content(path).is_ok_and(|content| contains_any_word(content.bytes(), &DEPLOY_COMMANDS))
    });
    paths
}

/// Returns the deploy commands in the file at the path `script`, each with the project whose files the rest of its line names.
pub(super) fn find_deploys(
    reader: &mut Reader<'_>,
    model: &Model,
    script: &str,
) -> Vec<(DeploymentRef, StackDeploy)> {
    let Ok(file) = reader.open(script) else { return Vec::new() };
    let code = reader.code(file);
    let code = code.as_str();
    let runs_compose = code.lines().any(|line| line.contains("compose ") && line.contains(" up"));
    // In another folder or on another host, the same name may mean another file.
    let is_certain = !contains_any(code, &["cd ", "dir(", "ssh "]);

    let mut deploys = Vec::new();
    for (start, command) in DEPLOY_COMMANDS.iter().flat_map(|command| code.match_indices(command)) {
        let span = Span::new(file, start..start + command.len());
        let line = code.get(start..).and_then(|rest| rest.lines().next()).unwrap_or_default();
        let paths = existing_paths(reader, path::folders_above(script), &words_in(line));
        // With `-c <(…)`, the command gets the output of another program.
        let gets_files_unchanged = is_certain && !line.contains("<(");

        for deployment in projects_with_files(reader, model, &paths) {
            let unsupported_parts = match model.deployments.get(deployment) {
                Some(project) if gets_files_unchanged => {
                    compose_only::unedited_parts(reader, &project.files, code)
                }
                _ => Vec::new(),
            };
            let deploy = StackDeploy {
                span,
                verb: span,
                is_certain,
                unsupported_parts,
                unedited_config: None,
                ignored_options: Vec::new(),
                name: None,
                needs_script: true,
                is_also_for_compose: runs_compose || is_started_with_compose(model, deployment),
                unloaded_dotenv_variables: Vec::new(),
            };
            deploys.push((deployment, deploy));
        }
    }
    deploys
}

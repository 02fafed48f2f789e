//! The commands for a stack of Docker Swarm.

use super::command::{argument, path_or};
use super::start_variables::{NodeStarts, StartVariables};
use super::target::seen_from;
use crate::base::prelude::*;
use kraftlint_model::compose::launch::StackDeploy;
use kraftlint_reading::source::Sources;

pub(super) const STOP_SERVICE: &str = "`docker service scale STACK_SERVICE=0`";

/// How to deploy the stack of `node`, as the part of a sentence that begins with a verb.
pub(super) fn deploy_stack(model: &Model, sources: &Sources, node: &Node) -> String {
    let known = node.process.and_then(|at| model.stack_deploy(at.deployment));
    if let Some(command) = known.filter(|command| command.needs_script) {
        return format!("deploy the stack as {} does", place_of(sources, command));
    }

    let StartVariables { assignments, to_export, .. } =
        NodeStarts::new(model, sources, &[node]).variables(|_| false);
    let project = model.deployment_of(node.process);
    let arguments = match known.zip(project) {
        Some((command, project)) => arguments(sources, command, project),
        None => "-c COMPOSE_FILE STACK".to_owned(),
    };
    let to_export =
        Vec::from_iter(dotenv_to_export(project, to_export.as_deref()).into_iter().chain(to_export));
    let reminder = if to_export.is_empty() {
        String::new()
    } else {
        format!(", after you export {}", to_export.join(", and "))
    };
    format!("run `{assignments}docker stack deploy {arguments}`{reminder}")
}

/// `deploy.sh:3`
pub(super) fn place_of(sources: &Sources, command: &StackDeploy) -> String {
    let (file, line) = sources.line(command.span);
    format!("{}:{}", argument(sources.name(file), "your script"), line + 1)
}

/// The plan relies on the values in the project's `.env`, but the printed command does not read that file.
fn dotenv_to_export(project: Option<&Deployment>, named: Option<&str>) -> Option<String> {
    let is_named = named.is_some_and(|named| named.contains(".env "));
    (!project?.env_files.is_empty() && !is_named).then(|| "the variables of .env".to_owned())
}

/// `-c stack.yml shop`, for the folder of the first file.
fn arguments(sources: &Sources, command: &StackDeploy, project: &Deployment) -> String {
    let mut words = Vec::new();
    for file in &project.files {
        words.push(format!(
            "-c {}",
            path_or(&seen_from(&project.folder, sources.name(*file)), "COMPOSE_FILE")
        ));
    }
    words.push(argument(command.name.as_deref().unwrap_or_default(), "STACK").into_owned());
    words.join(" ")
}

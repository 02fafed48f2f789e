//! Works out which variables and profiles each `docker compose up` passes to a project with nodes. The commands that kraftlint prints
//! need to pass them too.

mod collector;
mod routes;
mod uses;

use crate::shared::prelude::*;
use crate::shared::shell::resolved::sourced::SourcedFiles;
use collector::{Applies, EnvironmentCollector, StartTool};
use kraftlint_model::compose::start_environment::StartEnvironment;
use kraftlint_model::{DeploymentRef, Platform};
use kraftlint_reading::compose::{ComposeStart, StartEvidence};
use routes::CallsByTarget;
use uses::UsedVariables;

/// The name of the source that holds the values of kraftlint's `--env` option. It is no real file, and only gives them a place.
const ENV_OPTION_SOURCE: &str = "--env";

/// Sets [`Deployment::start_environments`] for each Compose project with nodes.
pub(crate) fn add_start_environments(reader: &Reader<'_>, model: &mut Model) {
    let projects =
        Vec::from_iter(model.deployments.refs().filter(|project| may_get_variables(reader, model, *project)));
    if projects.is_empty() {
        return;
    }
    let calls = CallsByTarget::new(&reader.calls);
    let sourced_files = SourcedFiles::new(reader.files, &reader.sources, &reader.full_of_nuls);

    for project in projects {
        let Some(deployment) = model.deployments.get(project) else { continue };
        let used_variables = UsedVariables::find(&reader.sources, deployment);
        let context = ProjectContext {
            reader,
            sourced_files: &sourced_files,
            model,
            calls: &calls,
            deployment,
            used_variables,
        };
        let environments = context.environments(project_with_starts(model, project));
        if let Some(deployment) = model.deployments.get_mut(project) {
            deployment.start_environments = environments;
        }
    }
}

/// Returns `true` for a Compose project with nodes that has a known start, or for which the user has passed variables or profiles.
fn may_get_variables(reader: &Reader<'_>, model: &Model, project: DeploymentRef) -> bool {
    let is_compose =
        model.deployments.get(project).is_some_and(|project| matches!(project.platform, Platform::Compose));
    if !is_compose || model.nodes_of(project).next().is_none() {
        return false;
    }

    let started = project_with_starts(model, project);
    let has_start = !starts(model, started).is_empty() || !up_commands(model, started).is_empty();
    let options = reader.options.compose;
    has_start || !options.env.is_empty() || !options.profiles.is_empty()
}

/// Returns the project whose starts apply to `project`. That is usually `project` itself.
///
/// In a cluster with one project for each host, only `host1/` may have a `compose.debug.yml`. The projects of the other hosts are then
/// read once more for the stage `debug`. No command starts these copies, so the starts of their first stage apply.
fn project_with_starts(model: &Model, project: DeploymentRef) -> DeploymentRef {
    match model.compose.stages.by_project.get(&project) {
        Some(stage) if starts(model, project).is_empty() => stage.first_project,
        _ => project,
    }
}

fn starts(model: &Model, project: DeploymentRef) -> &[ComposeStart] {
    model.compose.stages.starts.get(&project).map_or(&[], |starts| &starts.all)
}

/// Returns the span of the word `up` in each parsed command that starts `project`.
fn up_commands(model: &Model, project: DeploymentRef) -> Vec<Span> {
    let launch_commands =
        model.compose.launches.get(&project).into_iter().flat_map(|launch| &launch.up_commands);
    let real_starts =
        starts(model, project).iter().filter(|start| start.evidence != StartEvidence::Mentioned);
    distinct(real_starts.filter_map(|start| start.verb_span).chain(launch_commands.copied()))
}

/// Everything that is needed to work out the start environments of one project.
struct ProjectContext<'p, 'r> {
    reader: &'p Reader<'r>,
    sourced_files: &'p SourcedFiles<'p>,
    model: &'p Model,
    calls: &'p CallsByTarget<'p>,
    deployment: &'p Deployment,
    used_variables: UsedVariables,
}

impl<'r> ProjectContext<'_, 'r> {
    /// Returns an environment for each way in which `project` is started. There is always at least one.
    fn environments(&self, project: DeploymentRef) -> Vec<StartEnvironment> {
        let commands = up_commands(self.model, project);
        let mut environments =
            Vec::from_iter(commands.into_iter().filter_map(|up| self.environment_of_command(up)));
        let has_command = !environments.is_empty();

        for start in starts(self.model, project).iter().filter(|start| start.verb_span.is_none()) {
            // A guide often shortens the command of a script, so the script takes precedence.
            let is_only_in_guide = start.evidence == StartEvidence::Described && !has_command;
            // A start that the user has specified, or that sets variables, counts even beside a parsed command.
            let is_explicit = start.evidence == StartEvidence::User || !start.variables.is_empty();
            if is_only_in_guide || is_explicit {
                environments.push(self.environment_of_unparsed_start(start));
            }
        }

        // Without a known command, the project is or was started with a plain `docker compose up`.
        if environments.is_empty() || self.existed_without_command(project) {
            let profiles = self.reader.options.compose.profiles.clone();
            environments.push(
                self.environment_of_unparsed_start(&ComposeStart { profiles, ..ComposeStart::default() }),
            );
        }
        environments
    }

    /// Returns `true` if the earlier revision had `project`, but no command or variables for it.
    fn existed_without_command(&self, project: DeploymentRef) -> bool {
        let Some(earlier) = self.reader.options.earlier else { return false };
        let Some(&earlier_project) = self.model.compose.stages.earlier_projects.get(&project) else {
            return false;
        };
        up_commands(earlier.model, earlier_project).is_empty()
            && starts(earlier.model, earlier_project).iter().all(|start| start.variables.is_empty())
    }

    /// Returns the environment of the parsed command whose verb is at `up`.
    fn environment_of_command(&self, up: Span) -> Option<StartEnvironment> {
        let (routine, call) = self.calls.compose_calls.get(&up)?;
        let mut collector =
            self.new_collector(if call.is_stack() { StartTool::Stack } else { StartTool::Compose });
        collector.add_passed_environment(&call.environment, Applies::Always);
        // `ssh` and `sudo` drop the callers' variables. Even if they are kept, they are uncertain: the routine may also be run directly.
        if !call.environment.exports.is_environment_cleared {
            for passed in self.calls.environments_of_callers(&self.reader.sources, routine) {
                collector.add_passed_environment(passed, Applies::Sometimes);
            }
        }

        let is_service =
            |word: &&String| self.deployment.processes.iter().any(|process| process.name.as_str() == *word);
        let services = call.command.services.iter().filter(is_service).cloned().collect();
        Some(StartEnvironment {
            profiles: call.command.profiles.clone(),
            services,
            ..self.finish_with_env_options(collector)
        })
    }

    /// Returns the environment of a start that has no parsed command, such as one from a guide or from the settings.
    fn environment_of_unparsed_start(&self, start: &ComposeStart) -> StartEnvironment {
        let mut collector =
            self.new_collector(if start.is_stack_deploy { StartTool::Stack } else { StartTool::Compose });
        for (name, value) in &start.variables {
            collector.add_variable(name.as_str(), Some(value), name.span(), Applies::Always);
        }
        collector.end_scope();
        StartEnvironment { profiles: start.profiles.clone(), ..self.finish_with_env_options(collector) }
    }

    fn new_collector(&self, tool: StartTool) -> EnvironmentCollector<'_, 'r> {
        EnvironmentCollector::new(
            self.reader,
            self.sourced_files,
            self.deployment,
            &self.used_variables,
            tool,
        )
    }

    /// Adds the variables of kraftlint's `--env` option. Their values are left out, since they may be stand-ins or apply to only one host.
    fn finish_with_env_options(&self, mut collector: EnvironmentCollector<'_, '_>) -> StartEnvironment {
        if let Some(file) = self.reader.sources.find(ENV_OPTION_SOURCE) {
            for (name, _) in &self.reader.options.compose.env {
                collector.add_variable(name, None, Span::new(file, 0..0), Applies::Sometimes);
            }
        }
        collector.finish()
    }
}

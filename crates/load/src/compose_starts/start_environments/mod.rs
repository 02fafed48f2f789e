//! Works out which variables and profiles each `docker compose up` passes to a project with nodes. The commands that kraftlint prints
//! need to pass them too.

mod collector;
mod routes;
mod uses;

use crate::shared::compose::compose_calls::ComposeCall;
use crate::shared::prelude::*;
use crate::shared::shell::resolved::sourced::SourcedFiles;
use collector::EnvironmentCollector;
use kraftlint_model::compose::start_environment::StartEnvironment;
use kraftlint_model::{DeploymentRef, Platform};
use kraftlint_reading::compose::{ComposeStart, StartEvidence};
use routes::CallsByTarget;
use uses::UsedVariables;

/// A Compose project with nodes, and what is known about all starts.
struct Project<'p, 'r> {
    reader: &'p Reader<'r>,
    files: &'p SourcedFiles<'p>,
    model: &'p Model,
    routes: &'p CallsByTarget<'p>,
    deployment: &'p Deployment,
    uses: UsedVariables,
}

pub(crate) fn add(reader: &Reader<'_>, model: &mut Model) {
    let started =
        Vec::from_iter(model.deployments.refs().filter(|at| may_have_variables(reader, model, *at)));
    if started.is_empty() {
        return;
    }
    let (routes, files) = (
        CallsByTarget::new(&reader.calls),
        SourcedFiles::new(reader.files, &reader.sources, &reader.full_of_nuls),
    );

    for at in started {
        let Some(deployment) = model.deployments.get(at) else { continue };
        let uses = UsedVariables::find(&reader.sources, deployment);
        let project = Project { reader, files: &files, model, routes: &routes, deployment, uses };
        let environments = project.environments(original(model, at));
        let Some(deployment) = model.deployments.get_mut(at) else { continue };
        deployment.start_environments = environments;
    }
}

fn may_have_variables(reader: &Reader<'_>, model: &Model, at: DeploymentRef) -> bool {
    let is_compose =
        model.deployments.get(at).is_some_and(|project| matches!(project.platform, Platform::Compose));
    let options = reader.options.compose;
    let has_start =
        !starts(model, original(model, at)).is_empty() || !commands(model, original(model, at)).is_empty();
    is_compose
        && model.nodes_of(at).next().is_some()
        && (has_start || !options.env.is_empty() || !options.profiles.is_empty())
}

/// The project whose starts count. A host that lacks a stage is read once more for it, and that copy has none.
fn original(model: &Model, at: DeploymentRef) -> DeploymentRef {
    let stage = model.compose.stages.all.get(&at).filter(|_| starts(model, at).is_empty());
    stage.map_or(at, |stage| stage.first)
}

fn starts(model: &Model, at: DeploymentRef) -> &[ComposeStart] {
    model.compose.stages.starts.get(&at).map_or(&[], |starts| &starts.all)
}

/// The word `up` of each parsed command that starts the project.
fn commands(model: &Model, at: DeploymentRef) -> Vec<Span> {
    let of_launch = model.compose.launches.get(&at).into_iter().flat_map(|launch| &launch.own_commands);
    let of_starts = starts(model, at).iter().filter(|start| start.basis != StartEvidence::Mentioned);
    distinct(of_starts.filter_map(|start| start.place).chain(of_launch.copied()))
}

impl Project<'_, '_> {
    /// One for each start of the project `at`.
    fn environments(&self, at: DeploymentRef) -> Vec<StartEnvironment> {
        let mut all =
            Vec::from_iter(commands(self.model, at).into_iter().filter_map(|up| self.of_command(up)));
        let has_command = !all.is_empty();
        for start in starts(self.model, at).iter().filter(|start| start.place.is_none()) {
            // A guide often shortens the command of a script.
            let is_described = start.basis == StartEvidence::Described && !has_command;
            if is_described || start.basis == StartEvidence::User || !start.variables.is_empty() {
                all.push(self.of_unparsed_start(start));
            }
        }
        if all.is_empty() || self.has_first_command(at) {
            let profiles = self.reader.options.compose.profiles.clone();
            all.push(self.of_unparsed_start(&ComposeStart { profiles, ..ComposeStart::default() }));
        }
        all
    }

    /// Did the earlier revision have the project, but no command for it? Then its cluster may run with other variables.
    fn has_first_command(&self, at: DeploymentRef) -> bool {
        let (Some(earlier), Some(was)) =
            (self.reader.options.earlier, self.model.compose.stages.earlier.get(&at))
        else {
            return false;
        };
        commands(earlier.model, *was).is_empty()
            && starts(earlier.model, *was).iter().all(|start| start.variables.is_empty())
    }

    fn of_command(&self, up: Span) -> Option<StartEnvironment> {
        let (routine, call @ ComposeCall { command, handover, .. }) = self.routes.to_compose.get(&up)?;
        let mut collector =
            EnvironmentCollector::new(self.reader, self.files, self.deployment, &self.uses, call.is_stack());
        collector.add_handover(handover, true);
        if !handover.exports.is_cut_off {
            for caller in self.routes.callers(&self.reader.sources, routine) {
                collector.add_handover(caller, false);
            }
        }

        let is_service =
            |word: &&String| self.deployment.processes.iter().any(|one| one.name.as_str() == *word);
        let services = command.services.iter().filter(is_service).cloned().collect();
        Some(StartEnvironment {
            profiles: command.profiles.clone(),
            services,
            ..self.with_options(collector)
        })
    }

    /// For a start from a guide or from the settings.
    fn of_unparsed_start(&self, start: &ComposeStart) -> StartEnvironment {
        let mut collector =
            EnvironmentCollector::new(self.reader, self.files, self.deployment, &self.uses, start.is_stack);
        for (name, value) in &start.variables {
            collector.add_variable(name.as_str(), Some(value), name.span(), true);
        }
        collector.settle();
        StartEnvironment { profiles: start.profiles.clone(), ..self.with_options(collector) }
    }

    /// Adds the names of `--env`. Its values may be stand-ins, or those of one host.
    fn with_options(&self, mut collector: EnvironmentCollector<'_, '_>) -> StartEnvironment {
        if let Some(file) = self.reader.sources.find("--env") {
            for (name, _) in &self.reader.options.compose.env {
                collector.add_variable(name, None, Span::new(file, 0..0), false);
            }
        }
        collector.finish()
    }
}

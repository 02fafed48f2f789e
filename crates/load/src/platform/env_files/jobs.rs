//! Reads a Compose project or a property file with the env files of one host or stage.

use std::sync::Arc;

use super::envsubst;
use super::targets::EnvTarget;
use crate::platform::machines::TemplatedMachines;
use crate::platform::{copies, docker};
use crate::shared::prelude::*;
use kraftlint_model::Platform;
use kraftlint_reading::budget::Budget;
use kraftlint_reading::compose::{self, ComposeProblem, ComposeProject};

/// Reading this many bytes costs one step of the budget.
const BYTES_PER_STEP: usize = 4;

/// The files that are read again for each host or stage.
#[derive(Clone, Copy)]
pub(super) enum EnvTemplateSource<'s> {
    Project {
        project: &'s ComposeProject,
        /// The variables that any env file of the project sets.
        target_variables: &'s HashSet<&'s str>,
    },
    Properties {
        file: FileId,
        /// The scripts that mention the file.
        scripts: &'s [FileId],
    },
}

/// The task of reading `source` for one host or stage.
pub(super) struct TargetJob<'s> {
    pub(super) source: EnvTemplateSource<'s>,
    pub(super) target: EnvTarget,
}

/// Runs the `jobs` until the `budget` runs out. A list of at most [`copies::MAX_FREE_COPIES`] jobs is not charged.
pub(super) fn run_all(
    reader: &mut Reader<'_>,
    jobs: Vec<TargetJob<'_>>,
    budget: &Budget,
) -> TemplatedMachines {
    let is_charged = jobs.len() > copies::MAX_FREE_COPIES;
    let mut machines = TemplatedMachines::default();
    for job in jobs {
        let steps = job.cost_in_steps(&reader.sources);
        let result = job.run(reader);
        if is_charged && !(budget.spend_steps(steps) && budget.spend_bytes(result.estimated_bytes())) {
            break;
        }
        machines.append(result);
    }
    machines
}

impl TargetJob<'_> {
    fn run(self, reader: &mut Reader<'_>) -> TemplatedMachines {
        match self.source {
            EnvTemplateSource::Project { project, target_variables } => {
                read_project_on_host(reader, project, self.target, target_variables)
            }
            EnvTemplateSource::Properties { file, scripts } => {
                let mut machines = TemplatedMachines::default();
                if let Some((node, properties)) = envsubst::render_node(reader, file, self.target, scripts) {
                    machines.nodes.push((node, Some(properties)));
                }
                machines
            }
        }
    }

    fn cost_in_steps(&self, sources: &Sources) -> usize {
        let mut files = match self.source {
            EnvTemplateSource::Project { project, .. } => project.files.clone(),
            EnvTemplateSource::Properties { file, scripts } => [&[file], scripts].concat(),
        };
        files.extend(self.target.env_files.iter().filter_map(|path| sources.find(path)));
        files.iter().map(|file| sources.file(*file).bytes().len() / BYTES_PER_STEP).sum()
    }
}

/// Returns the deployment of `template` on the host of `target`.
fn read_project_on_host(
    reader: &mut Reader<'_>,
    template: &ComposeProject,
    target: EnvTarget,
    target_variables: &HashSet<&str>,
) -> TemplatedMachines {
    let options = reader.options.compose;
    let (mut project, profiles) = compose::read_host_project_with_profiles(
        reader.files,
        &mut reader.sources,
        options,
        &template.folder,
        &template.files,
        &target.env_files,
    );
    // A variable that no host sets is assumed to come from elsewhere, such as the shell.
    project.problems.retain(|problem| match problem {
        ComposeProblem::Unset { name, .. } | ComposeProblem::Required { name, .. } => {
            target_variables.contains(name.as_str())
        }
        _ => true,
    });
    project.start_folder = Some(target.host.folder.clone());
    project.is_fragment = template.is_fragment;

    let mut machines = TemplatedMachines::default();
    machines.select_profiles(&project, profiles);
    let host = Some(Arc::new(target.host));
    machines.deployments.push(Deployment { host, ..docker::deployment(Platform::Compose, project) });
    machines
}

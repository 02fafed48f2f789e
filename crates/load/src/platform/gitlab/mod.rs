//! Reads the jobs of a GitLab pipeline as Compose projects, which consist of the service containers with the job's variables.
//!
//! The job's own script is left out, because where it runs depends on the runner.

mod jobs;
mod pipeline;
mod services;
mod variables;

use super::job::WorkflowFile;
use crate::shared::prelude::*;
use jobs::Job;
use kraftlint_reading::compose::{ComposeProject, ComposeService};
use pipeline::Pipeline;

/// Returns a project for each job that has Kafka among its `services`. Of jobs that start Kafka in the same way, only the first is kept.
pub(super) fn projects(workflow: &WorkflowFile<'_, '_>) -> Vec<ComposeProject> {
    let Some(pipeline) = Pipeline::new(workflow.tree) else { return Vec::new() };

    let mut projects = Vec::new();
    let mut seen_setups = HashSet::default();
    for job in jobs::with_services(&pipeline) {
        let services = services::read(&pipeline, &job);
        if seen_setups.insert(setup_key(&job, &services)) {
            projects.extend(workflow.job_project(job.name, services));
        }
    }
    projects
}

/// Returns a key that is equal for two jobs if they get the same images and broker variables from the same lines.
fn setup_key(job: &Job<'_>, services: &[ComposeService]) -> Vec<(Span, String)> {
    let images = services.iter().filter_map(|service| service.image.as_ref());
    let broker_variables = job.variables.iter().filter(|variable| variables::is_for_broker(variable));
    let values_and_names =
        broker_variables.flat_map(|variable| variable.value.iter().chain([&variable.name]));
    images.chain(values_and_names).map(|text| (text.span(), text.as_str().to_owned())).collect()
}

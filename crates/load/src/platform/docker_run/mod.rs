//! Reads the containers that scripts start with `docker run`.
//!
//! A script that starts Kafka, or a program that connects to it, becomes a Compose project with one service for each container.

mod environment;
mod networks;
mod projects;
mod scripts;
mod services;

pub(super) use services::apply_options;

use std::sync::Arc;

use super::builds::{ImageBuilds, InferFromFolderName, custom_image_names};
use super::docker;
use crate::shared::prelude::*;
use crate::shared::shell::pipelines;
use kraftlint_knowledge::script::DockerRun;
use kraftlint_model::Platform;
use kraftlint_reading::compose::{ComposeProject, ComposeService};

/// A script, and the `docker run` commands in it.
struct ScriptWithRuns<'c> {
    candidate: &'c Candidate,
    file: FileId,
    script: Arc<Script>,
    runs: Vec<DockerRun>,
}

/// Returns a deployment for each script in `candidates` that starts Kafka, or a program that connects to it, in a local container
/// whose name and arguments are known.
pub(crate) fn deployments(
    reader: &mut Reader<'_>,
    model: &Model,
    candidates: &[(Candidate, FileId)],
) -> Vec<Deployment> {
    let mut all_scripts = Vec::new();
    for (candidate, file) in candidates {
        for script in scripts::in_file(reader, candidate, *file) {
            let runs = read_runs(reader, candidate, &script);
            all_scripts.push(ScriptWithRuns { candidate, file: *file, script, runs });
        }
    }

    let all_runs = all_scripts.iter().flat_map(|script| &script.runs);
    let image_names = custom_image_names(all_runs.filter_map(|run| run.image.as_ref()).map(Text::as_str));
    let builds = ImageBuilds::find(reader, model, candidates, &image_names, InferFromFolderName::No);

    let mut deployments = Vec::new();
    for ScriptWithRuns { candidate, file, script, runs } in all_scripts {
        let folder = pipelines::start_folder(&candidate.path);
        let is_kafka_build =
            |image: &str| builds.for_container(image, folder, reader.options_of_file(file)).is_some();
        let Some(mut project) = projects::from_runs(reader, file, folder, runs, &is_kafka_build) else {
            continue;
        };

        networks::apply_commands(&mut project, &script);
        // A `.container` file is a Podman Quadlet unit.
        if candidate.path.ends_with(".container") {
            for service in &mut project.services {
                mark_quadlet_unknowns(reader, &candidate.path, service);
            }
        }
        if candidate.role == Role::Yaml {
            reader.log.note(&candidate.path, true, "commands for Kafka");
            reader.log.comments.extend(reader.yaml(file).comments());
        }
        deployments.push(docker::deployment(Platform::DockerRun, project));
    }
    deployments
}

/// Returns `runs` as a project, if one of them starts Kafka or a program that connects to it. Dockerfiles are not considered.
pub(crate) fn project_from_runs(
    reader: &Reader<'_>,
    file: FileId,
    folder: &str,
    runs: Vec<DockerRun>,
) -> Option<ComposeProject> {
    projects::from_runs(reader, file, folder, runs, &|_| false)
}

/// Returns the `docker run` commands of `script`, with the variables from their env files and from the script's exports.
fn read_runs(reader: &mut Reader<'_>, candidate: &Candidate, script: &Script) -> Vec<DockerRun> {
    let mut runs = script.docker_runs();
    remove_repeated_runs(&mut runs);

    let folder = pipelines::start_folder(&candidate.path);
    for run in &mut runs {
        // An env file is only read for a script that leaves it as it is in the repository.
        if candidate.role == Role::Script
            && run.env_files.iter().all(|file| environment::is_used_unchanged(script, file))
        {
            environment::inline_env_files(reader, folder, run);
        }
        environment::fill_in_exported_values(script, run);
    }
    runs
}

/// Keeps one run of each command for each container name, and only with the command's first image.
///
/// A function or a loop may start the same container again, or one Kafka release after the other.
fn remove_repeated_runs(runs: &mut Vec<DockerRun>) {
    let to_string = |text: &Option<Text>| text.as_ref().map(|text| text.as_str().to_owned());
    let mut first_images = HashMap::default();
    let mut seen_names = HashSet::default();
    runs.retain(|run| {
        let first_image = first_images.entry(run.span).or_insert_with(|| to_string(&run.image));
        *first_image == to_string(&run.image) && seen_names.insert((run.span, to_string(&run.name)))
    });
}

/// Marks what is unknown about the container of the Podman Quadlet unit at `unit_path`.
fn mark_quadlet_unknowns(reader: &Reader<'_>, unit_path: &str, service: &mut ComposeService) {
    // The owner of a volume depends on how Podman maps users. This flag tells the checks that the volumes may have been prepared.
    service.has_pre_start_steps = true;

    // Drop-in files are not read, and may add anything.
    if reader.files.kind(&format!("{unit_path}.d")) == Kind::Directory {
        service.environment_gap =
            Some(InputGap::new(service.name.span(), GapCause::Elsewhere, "its drop-in files were not read"));
        service.ports_incomplete = true;
    }
}

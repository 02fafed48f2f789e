//! Makes the container deployments of a host, gives the containers the rendered files that they mount, and finds edits to those files.

use std::sync::Arc;

use super::containers;
use super::rendered::path_in_model;
use super::rendered_host::{RenderedHost, RenderedServerFile};
use super::setup::HostSetup;
use crate::platform::{docker, docker_run};
use crate::shared::prelude::*;
use kraftlint_knowledge::script::{PossibleEdits, ScriptEdit};
use kraftlint_model::{Host, Platform};
use kraftlint_reading::compose::{ComposeProject, ComposeService};
use kraftlint_reading::jinja::{JinjaValue, TracedText};

/// Adds the host's evaluated container and edit tasks to the sources as one YAML file, which can be read like a task file on disk.
pub(super) fn add_task_file(reader: &mut Reader<'_>, setup: &HostSetup) -> Option<FileId> {
    // The file is attributed to the first task that names an image, or else to the first task.
    let (main_task, _) =
        setup.container_and_edit_tasks.iter().min_by_key(|(_, options)| options.get("image").is_none())?;
    let mut text = TracedText::new("", main_task.place()?);
    for (module_key, options) in &setup.container_and_edit_tasks {
        text.push_str("- ");
        text.push(
            &JinjaValue::map([(module_key.clone(), options.clone())]).to_json(module_key.place()?),
            None,
        );
        text.push_str("\n");
    }
    Some(text.add_as_rendered_file(&mut reader.sources))
}

/// Returns one project with the containers that modules such as `docker_container` and `docker run` commands start.
pub(super) fn docker_run_project(
    reader: &Reader<'_>,
    host: &Host,
    task_file: Option<FileId>,
    rendered: &RenderedHost<'_>,
) -> Option<ComposeProject> {
    let mut runs = task_file.map(|file| containers::docker_runs(&reader.yaml(file))).unwrap_or_default();
    runs.extend(rendered.likely_scripts().flat_map(|rendered| rendered.script.docker_runs()));
    // The project belongs to the file of the first container with environment variables, or else of the first container.
    let main_file = runs.iter().min_by_key(|run| run.env.is_empty())?.span.file;
    docker_run::project_from_runs(reader, main_file, &host.folder, runs)
}

/// Returns the edits that the host's tasks and scripts make to property files.
pub(super) fn property_edits(
    reader: &mut Reader<'_>,
    task_file: Option<FileId>,
    rendered: &RenderedHost<'_>,
) -> Vec<ScriptEdit> {
    let mut edits = task_file.map(|file| containers::property_file_edits(reader, file)).unwrap_or_default();
    edits.extend(rendered.all_scripts().flat_map(Script::edits));
    edits
}

/// Returns a deployment for each Compose project in `rendered`, and one for `docker_project`.
///
/// Removes those projects from `rendered`, and also the property files that they mount, which are not nodes of their own.
pub(super) fn deployments(
    host: &Arc<Host>,
    rendered: &mut RenderedHost<'_>,
    docker_project: Option<ComposeProject>,
    edits: &[ScriptEdit],
) -> Vec<Deployment> {
    let compose_projects = std::mem::take(&mut rendered.compose_projects)
        .into_iter()
        .map(|project| (Platform::Compose, project));
    let mut deployments = Vec::new();
    for (platform, mut project) in
        compose_projects.chain(docker_project.map(|project| (Platform::Ansible, project)))
    {
        project.start_folder = Some(host.folder.clone());
        for service in &mut project.services {
            // Other tasks may create the folders that the service mounts.
            service.has_pre_start_steps = true;
            mount_rendered_files(service, host, rendered, edits);
        }
        let deployment = docker::deployment(platform, project);
        deployments.push(Deployment {
            host: Some(Arc::clone(host)),
            folder: host.folder.clone(),
            ..deployment
        });
    }
    deployments
}

/// Gives a service the contents of the property files and JAAS files in its bind mounts. Anything else on the host is unknown.
///
/// A file that one of the `edits` changes is unknown too. Mounted property files are removed from `rendered`.
fn mount_rendered_files(
    service: &mut ComposeService,
    host: &Host,
    rendered: &mut RenderedHost<'_>,
    edits: &[ScriptEdit],
) {
    let mut file_mounts: Vec<Mount> = Vec::new();
    for mount in &mut service.mounts {
        let MountSource::Bind(written, resolved) = &mut mount.source else { continue };
        // The resolved path is removed from the mount, because it is not a path in the repository.
        let source = match resolved.take() {
            Some(resolved) if !written.as_str().starts_with('/') => resolved,
            _ => path_in_model(host, written.as_str()),
        };

        let is_mounted = |server: &RenderedServerFile<'_>| {
            path::is_below(&path_in_model(host, &server.file.path), &source)
        };
        let jaas_files = rendered.jaas_files.iter().filter(|jaas| is_mounted(jaas)).cloned();
        let property_files = rendered.property_files.extract_if(.., |server| is_mounted(server));
        for RenderedServerFile { file, text } in property_files.chain(jaas_files) {
            // If a folder is mounted, the file keeps its relative path in the container.
            let host_path = path_in_model(host, &file.path);
            let mut target = mount.target.clone();
            target.push_decoded(host_path.get(source.len()..).unwrap_or_default(), target.span());

            let is_edited = PossibleEdits::for_path(&file.path, edits).reason().is_some();
            if !is_edited {
                file_mounts.push(Mount { target, source: MountSource::Content(text), ..mount.clone() });
            }
        }
    }

    // The mount of a single file is replaced by the one that has its contents.
    service
        .mounts
        .retain(|mount| file_mounts.iter().all(|file| file.target.as_str() != mount.target.as_str()));
    service.mounts.append(&mut file_mounts);
}

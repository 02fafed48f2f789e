//! Translates Ansible tasks into the shell commands that do the same, without evaluating any variables.
//!
//! A task with `docker_container` or `podman_container` is read like `docker run`, and one that edits a property file like `sed`.

mod container_task;
mod module_options;

use crate::platform::{docker, docker_run};
use crate::shared::prelude::*;
use kraftlint_knowledge::script::{DockerRun, ScriptEdit};
use kraftlint_model::Platform;
use kraftlint_reading::compose::ComposeProject;
use module_options::ModuleOptions;

pub(super) const CONTAINER_MODULES: [&str; 2] = ["docker_container", "podman_container"];
pub(super) const EDIT_MODULES: [&str; 4] = ["lineinfile", "blockinfile", "replace", "ini_file"];

/// Returns a deployment for each container task in `candidates`, which are files that could not be evaluated with an inventory.
///
/// Each container is a deployment of its own, because only the inventory says which containers share a host.
pub(crate) fn deployments(reader: &mut Reader<'_>, candidates: &[(Candidate, FileId)]) -> Vec<Deployment> {
    let mut deployments = Vec::new();
    for (candidate, file) in candidates {
        if candidate.role != Role::Yaml || !reader.sources.file(*file).as_str().contains("_container:") {
            continue;
        }

        let tree = reader.yaml(*file);
        let folder = path::parent(&candidate.path);
        let projects: Vec<ComposeProject> = docker_runs(&tree)
            .into_iter()
            .filter_map(|run| docker_run::project_from_runs(reader, *file, folder, vec![run]))
            .collect();
        if projects.is_empty() {
            continue;
        }

        reader.log.note(&candidate.path, true, "containers started by Ansible");
        reader.log.comments.extend(tree.comments());
        for mut project in projects {
            // Other tasks may create the folders that the container mounts.
            for service in &mut project.services {
                service.has_pre_start_steps = true;
            }
            deployments.push(docker::deployment(Platform::Ansible, project));
        }
    }
    deployments
}

/// Returns the equivalent `docker run` for each task in `tree` that starts a container.
pub(super) fn docker_runs(tree: &YamlTree) -> Vec<DockerRun> {
    ModuleOptions::find_all(tree, &CONTAINER_MODULES).filter_map(container_task::to_docker_run).collect()
}

/// Returns the edits that the tasks in `file` make. Files that do not mention `.properties` are skipped.
pub(crate) fn property_file_edits(reader: &mut Reader<'_>, file: FileId) -> Vec<ScriptEdit> {
    if !reader.mentions(file, &[".properties"]) || !reader.mentions(file, &EDIT_MODULES) {
        return Vec::new();
    }
    let tree = reader.yaml(file);
    ModuleOptions::find_all(&tree, &EDIT_MODULES).filter_map(to_script_edit).collect()
}

/// Converts the options of a module such as `lineinfile`. Returns `None` if they name no file.
fn to_script_edit(options: ModuleOptions<'_>) -> Option<ScriptEdit> {
    let file = options.text(&["path", "dest"])?;
    let names = ["line", "block", "replace", "option", "regexp", "search_string"];
    let words = names.iter().filter_map(|name| options.text(&[name])).collect();

    let mut patterns = Vec::new();
    if let Some(pattern) = options.text(&["regexp", "search_string"]) {
        // A pattern that a loop fills in, such as `{{ item.regexp }}`, may match any setting. `ScriptEdit` assumes that
        // for a pattern that starts with a hole and has a `=`.
        let suffix = if pattern.known_str().is_some() { "" } else { "=" };
        patterns.push([pattern.as_str(), suffix].concat());
    }
    Some(ScriptEdit { patterns, ..ScriptEdit::new(file, words) })
}

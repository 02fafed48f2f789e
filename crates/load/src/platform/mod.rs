//! Works out what runs where: turns the files of Compose, Kubernetes, Ansible, `docker run` and CI workflows into deployments.

pub(crate) mod ansible;
pub(crate) mod base_images;
mod builds;
pub(crate) mod compose;
mod copies;
mod docker;
mod docker_run;
mod env_files;
mod gitlab;
mod host_paths;
mod job;
pub(crate) mod kubernetes;
pub(crate) mod launch;
mod lone_dockerfiles;
mod machines;
mod swarm;
mod workflows;

use std::collections::BTreeMap;

use crate::shared::prelude::*;
use ansible::AnsibleResults;
use kraftlint_reading::source::role_of;
use kubernetes::Manifests;

/// What the platforms have found, apart from the model.
pub(crate) struct PlatformResults {
    /// The objects of Kubernetes, and their overlays.
    pub(crate) manifests: Manifests,
    /// The files that are not for Compose.
    pub(crate) other_files: Vec<(Candidate, FileId)>,
    /// The files that were filled in for hosts.
    pub(crate) templates: HashSet<FileId>,
    /// The inventories that gave no node.
    pub(crate) unused_inventories: Vec<Span>,
}

/// Reads the deployments in `files`. The model only has those yet, and the nodes of operators and hosts.
pub(crate) fn read(reader: &mut Reader<'_>, files: &[(Candidate, FileId)]) -> (Model, PlatformResults) {
    let mut model = Model::default();
    // Ansible comes first: its templates may have the names of finished files.
    let AnsibleResults { mut machines, used: of_ansible, unused: unused_inventories, variants } =
        ansible::read(reader, files);
    model.variants.inventories = variants;
    let mut templates = machines.templates(&reader.sources);
    let rest = Vec::from_iter(
        files.iter().filter(|(_, file)| !templates.contains(file) && !of_ansible.contains_key(file)).cloned(),
    );
    let commands = launch::list_calls(reader, &rest);
    let mut projects = compose::projects(reader, &rest, commands);
    let of_env_files = env_files::read(reader, &mut projects, &rest);
    templates.extend(of_env_files.nodes.iter().map(|(node, _)| node.anchor.file));
    machines.append(of_env_files);
    let filled = templates.iter().map(|file| (*file, "a template, filled in for each host"));
    BTreeMap::from_iter(of_ansible.into_iter().chain(filled))
        .into_iter()
        .for_each(|(file, what)| note(reader, file, what));
    compose::add(reader, &mut model, projects);
    machines.add_to(reader, &mut model);
    launch::read(reader, &mut model);
    swarm::find_stacks(reader, &mut model);

    let mut used = model.files_of_deployments();
    used.extend(&templates);
    used.extend(&reader.sourced);
    let other_files: Vec<_> = files.iter().filter(|(_, file)| !used.contains(file)).cloned().collect();
    let of_workflows = workflows::deployments(reader, files);
    let of_tasks = ansible::containers::deployments(reader, &other_files);
    for deployment in
        docker_run::deployments(reader, &model, &other_files).into_iter().chain(of_workflows).chain(of_tasks)
    {
        model.deployments.push(deployment);
    }
    let manifests = kubernetes::read(reader, &mut model, &other_files);
    builds::link(reader, &mut model, &other_files);
    host_paths::follow(reader, &mut model);
    (model, PlatformResults { manifests, other_files, templates, unused_inventories })
}

/// Records that a template or a file of Ansible was used, with its comments if one of them may be for kraftlint.
fn note(reader: &mut Reader<'_>, file: FileId, what: &str) {
    let source = reader.sources.file(file);
    let comments = match role_of(source.name()) {
        _ if !source.may_have_directive() => Vec::new(),
        Some(Role::Yaml) => reader.yaml(file).comments().to_vec(),
        _ => script::comment_lines(file, source.as_str()),
    };
    reader.log.note(source.name(), true, what);
    reader.log.comments.extend(comments);
    reader.log.comments.extend(kraftlint_reading::comments::template::find(file, source));
}

/// Adds the images that no deployment builds and no node may run, and returns the number of the first one. `named`: the Dockerfiles that the
/// user has named.
pub(crate) fn add_lone_images(reader: &mut Reader<'_>, model: &mut Model, named: &[String]) -> usize {
    let first = model.deployments.len();
    for deployment in lone_dockerfiles::deployments(reader, model, named) {
        model.deployments.push(deployment);
    }
    first
}

//! Works out what runs where: turns the files of Compose, Kubernetes, Ansible, `docker run` and CI workflows into deployments.

pub(crate) mod ansible;
pub(crate) mod base_images;
mod builds;
pub(crate) mod compose;
mod copies;
mod docker;
mod docker_run;
mod env_files;
mod github;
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
use machines::TemplatedMachines;

/// The results of [`read`] that later phases need, but that are not part of the model.
pub(crate) struct PlatformResults {
    /// The Kubernetes objects and their overlays.
    pub(crate) manifests: Manifests,
    /// The files that are not templates, and that no Compose project or templated host uses.
    pub(crate) other_files: Vec<(Candidate, FileId)>,
    /// The templates that were rendered for hosts.
    pub(crate) templates: HashSet<FileId>,
    /// The Ansible inventories that resulted in no node.
    pub(crate) unused_inventories: Vec<Span>,
}

/// Reads the deployments in `files` into a new model.
///
/// The only nodes in that model are those of Kubernetes operators and templated hosts. Later phases add the others.
pub(crate) fn read(reader: &mut Reader<'_>, files: &[(Candidate, FileId)]) -> (Model, PlatformResults) {
    let mut model = Model::default();

    // Ansible comes first, because a template may be named like an ordinary file, such as `compose.yml`.
    let AnsibleResults { machines, used_files: ansible_files, unused_inventories, variants } =
        ansible::read(reader, files);
    model.variants.inventories = variants;
    let templates = add_compose_projects_and_hosts(reader, &mut model, files, machines, ansible_files);
    launch::record_launches(reader, &mut model);
    swarm::find_stacks(reader, &mut model);

    let mut used_files = model.non_kubernetes_files();
    used_files.extend(&templates);
    used_files.extend(&reader.sourced_env_files);
    let other_files: Vec<_> = files.iter().filter(|(_, file)| !used_files.contains(file)).cloned().collect();

    let from_workflows = workflows::deployments(reader, files);
    let from_ansible_tasks = ansible::containers::deployments(reader, &other_files);
    let from_scripts = docker_run::deployments(reader, &model, &other_files);
    for deployment in from_scripts.into_iter().chain(from_workflows).chain(from_ansible_tasks) {
        model.deployments.push(deployment);
    }
    let manifests = kubernetes::read(reader, &mut model, &other_files);

    builds::link_containers_to_builds(reader, &mut model, &other_files);
    host_paths::redirect_mounts(reader, &mut model);
    (model, PlatformResults { manifests, other_files, templates, unused_inventories })
}

/// Adds the Compose projects, Ansible's `machines` and the hosts that have their own env file. Returns the templates that were rendered.
///
/// `ansible_files` maps each file that Ansible has used to a description of its purpose.
fn add_compose_projects_and_hosts(
    reader: &mut Reader<'_>,
    model: &mut Model,
    files: &[(Candidate, FileId)],
    mut machines: TemplatedMachines,
    ansible_files: HashMap<FileId, &'static str>,
) -> HashSet<FileId> {
    let mut templates = machines.templates(&reader.sources);
    let is_for_ansible = |file: &FileId| templates.contains(file) || ansible_files.contains_key(file);
    let remaining_files = Vec::from_iter(files.iter().filter(|(_, file)| !is_for_ansible(file)).cloned());

    let commands = launch::list_calls(reader, &remaining_files);
    let mut projects = compose::find_projects(reader, &remaining_files, commands);
    let env_file_hosts = env_files::read_per_target(reader, &mut projects, &remaining_files);
    templates.extend(env_file_hosts.nodes.iter().map(|(node, _)| node.anchor.file));
    machines.append(env_file_hosts);

    let template_purposes = templates.iter().map(|file| (*file, "a template, filled in for each host"));
    for (file, purpose) in BTreeMap::from_iter(ansible_files.into_iter().chain(template_purposes)) {
        log_used_file(reader, file, purpose);
    }

    compose::add_deployments(reader, model, projects);
    machines.add_to(reader, model);
    templates
}

/// Logs that a template or an Ansible file was used, and collects the comments in it that may be directives for kraftlint.
fn log_used_file(reader: &mut Reader<'_>, file: FileId, purpose: &str) {
    let source = reader.sources.file(file);
    let comments = match role_of(source.name()) {
        _ if !source.may_have_directive() => Vec::new(),
        Some(Role::Yaml) => reader.yaml(file).comments().to_vec(),
        _ => script::comment_lines(file, source.as_str()),
    };
    reader.log.note(source.name(), true, purpose);
    reader.log.comments.extend(comments);
    reader.log.comments.extend(kraftlint_reading::comments::template::find(file, source));
}

/// Adds a deployment for each Kafka Dockerfile that no deployment builds and no node may run. Returns the index at which they start.
///
/// `named_dockerfiles` are the Dockerfiles that the user has passed explicitly.
pub(crate) fn add_lone_images(
    reader: &mut Reader<'_>,
    model: &mut Model,
    named_dockerfiles: &[String],
) -> usize {
    let first_index = model.deployments.len();
    for deployment in lone_dockerfiles::deployments(reader, model, named_dockerfiles) {
        model.deployments.push(deployment);
    }
    first_index
}

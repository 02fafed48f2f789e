//! Property files beside a Compose project that none of its containers reads.
//!
//! Such a file looks like a node on a further host. It is not one if it is a spare among the mounted files, or if it
//! describes the node of a container a second time.

use super::projects::{Project, Projects};
use super::servers::{Server, Verdict};
use super::{drafts, samples};
use crate::shared::likeness;
use crate::shared::prelude::*;
use model::{doubts, quorum};

/// A file that describes the same node as a container.
struct Twin<'s, 'm> {
    file: &'s Server,
    container: &'m Node,
}

/// The verdicts on those of the `files` that are not further nodes.
pub(super) fn decide<'s>(
    reader: &Reader<'_>,
    model: &'s Model,
    files: &'s [Server],
) -> Vec<(&'s Server, Verdict)> {
    let projects = Projects::of(model, &reader.sources);
    let mut unread = Vec::from_iter(files.iter().filter(|file| !projects.may_read(file)));
    let mut verdicts = samples::beside_containers(model, &unread);
    remove_decided(&mut unread, &verdicts);
    verdicts.extend(with_voters_of_project(&projects, &unread));
    remove_decided(&mut unread, &verdicts);
    verdicts.extend(drafts::decide(reader, model, &unread));
    verdicts
}

fn remove_decided(files: &mut Vec<&Server>, verdicts: &[(&Server, Verdict)]) {
    let decided: HashSet<FileId> = verdicts.iter().map(|(file, _)| file.file).collect();
    files.retain(|file| !decided.contains(&file.file));
}

/// The verdicts on the files that grouping would add to the cluster of a project.
fn with_voters_of_project<'s>(projects: &Projects<'_>, unread: &[&'s Server]) -> Vec<(&'s Server, Verdict)> {
    let unread = Vec::from_iter(unread.iter().filter_map(|file| Some((*file, projects.around(file)?))));

    // One such file shows how the hosts in a folder are laid out, so a slip in another makes no further node.
    let mut with_all_files = HashSet::default();
    for (file, project) in &unread {
        if is_mounted_on_other_host(projects, project, file) {
            with_all_files.insert(path::parent(project.folder));
        }
    }

    let mut verdicts = Vec::new();
    let (mut spares, mut twins) = (Groups::default(), Groups::default());
    for (file, project) in unread {
        if with_all_files.contains(path::parent(project.folder)) && may_be_for_other_host(project, file) {
            verdicts.push((file, spare()));
        } else if is_spare(project, file) {
            spares.add(project.at, file);
        } else if let Some(container) = same_node(projects, project, file) {
            twins.add(likeness::coordinator(container), Twin { file, container });
        }
    }

    // Files with a quorum of their own are another cluster, which grouping keeps apart.
    for files in spares.into_values().filter(|files| !have_all_controllers(files)) {
        verdicts.extend(files.into_iter().map(|file| (file, spare())));
    }
    for twins in twins.into_values() {
        verdicts.extend(decide_twins(&twins));
    }
    verdicts
}

fn spare() -> Verdict {
    Verdict::SetAside { what: "a spare that no container mounts".to_owned(), is_guess: false }
}

/// Each host has the files of all hosts, and mounts its own.
fn is_mounted_on_other_host(projects: &Projects<'_>, project: &Project<'_>, file: &Server) -> bool {
    if !may_be_for_other_host(project, file) {
        return false;
    }
    let Some(container) = projects.with_id_beside(project, &file.node) else { return false };
    container.folder != project.folder && !likeness::have_own_hosts(&file.node, container)
}

fn may_be_for_other_host(project: &Project<'_>, file: &Server) -> bool {
    !file.is_known_to_run() && project.mounts_files_beside(file) && !project.has_all_controllers(&file.node)
}

fn is_spare(project: &Project<'_>, file: &Server) -> bool {
    let Some(voters) = quorum::addresses(&file.node) else { return false };
    if file.is_known_to_run() || project.has_unknown_node {
        return false;
    }
    let containers = Vec::from_iter(voters.iter().filter(|voter| project.has_name(&voter.host)));

    if !project.mounts_files_beside(file) {
        // A machine publishes a port only once, so no other machine could use this list.
        return matches!(*containers, [a, b, ..] if a.port == b.port);
    }
    if containers.len() > 1 || containers.len() == voters.len() {
        return true;
    }
    project.has_all_controllers(&file.node) && !likeness::have_own_hosts(&file.node, project.first)
}

/// The container that is at the same address as the file's node.
fn same_node<'m>(projects: &Projects<'m>, project: &Project<'m>, file: &Server) -> Option<&'m Node> {
    let node = &file.node;
    // Such a project is a whole cluster, so grouping never adds one of its nodes again.
    if project.has_all_controllers(node) {
        return None;
    }
    if let Some(container) = projects.advertising_like(project, node) {
        return Some(container);
    }

    let container = projects.with_id_in(project, node)?;
    (container.roles() == node.roles() && !likeness::have_own_places(node, container)).then_some(container)
}

fn have_all_controllers(files: &[&Server]) -> bool {
    let controllers = files.iter().filter(|file| quorum::is_meant_as_controller(&file.node)).count();
    files.iter().filter_map(|file| quorum::addresses(&file.node)).any(|voters| voters.len() <= controllers)
}

/// Either form may be the one that runs, so a file that says something else than its container is still checked.
fn decide_twins<'s>(twins: &[Twin<'s, '_>]) -> Vec<(&'s Server, Verdict)> {
    let files = Vec::from_iter(twins.iter().map(|twin| twin.file));
    let is_second_cluster = have_all_controllers(&files)
        && twins.iter().any(|twin| twin.file.is_known_to_run() || twin.other_keys().next().is_some());

    let mut verdicts = Vec::new();
    for twin @ Twin { file, container } in twins {
        let may_break_cluster = twin.other_keys().any(|key| doubts::KEYS.contains(&key));
        let verdict = if is_second_cluster || may_break_cluster || file.is_known_to_run() {
            Verdict::Variant { of: container.name.clone(), group: "without containers".to_owned() }
        } else {
            Verdict::SetAside { what: format!("the same node as {container}"), is_guess: false }
        };
        verdicts.push((*file, verdict));
    }
    verdicts
}

impl Twin<'_, '_> {
    /// The keys for which the file has another value than the container. Their paths differ anyway.
    fn other_keys(&self) -> impl Iterator<Item = &str> {
        let node = &self.file.node;
        let keys = node.settings.iter().map(Setting::key).filter(|key| *key != "log.dirs");
        keys.filter(|key| node.lookup(key).known() != self.container.lookup(key).known())
    }
}

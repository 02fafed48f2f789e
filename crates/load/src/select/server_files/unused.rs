//! Finds the property files beside containers that nothing seems to run. Any other file is a node on a further host.

use super::projects::{NearbyProject, NearbyProjects};
use super::servers::ServerFile;
use super::{drafts, samples};
use crate::shared::prelude::*;
use crate::shared::properties::same_node;
use kraftlint_model::uncertainty::doubts;

/// A property file that no container reads, and that may not be a further node.
pub(super) struct UnusedFile<'s, 'm> {
    pub(super) file: &'s ServerFile,
    pub(super) sign: UnusedSign<'m>,
}

/// What speaks against a file being a further node.
#[derive(Clone, Copy)]
pub(super) enum UnusedSign<'m> {
    /// It lies among Kafka's other samples.
    Sample,
    /// Containers mount the files around it.
    AmongMounted,
    /// Its voters are the names of containers.
    ListsContainers,
    /// It repeats this container, whose project has the whole cluster.
    Draft(&'m Node),
    /// It says the same as this container, whose project is one machine of the cluster.
    Twin(&'m Node),
    /// It has the place of this container on such a machine, but other values. Either form may be the one that runs.
    OtherForm(&'m Node),
}

/// A file that describes the same node as a container.
struct Twin<'s, 'm> {
    file: &'s ServerFile,
    container: &'m Node,
}

/// Those of the `files` that have a [`UnusedSign`].
pub(super) fn find_unused<'s: 'm, 'm>(
    reader: &Reader<'_>,
    model: &'m Model,
    projects: &NearbyProjects<'m>,
    files: &[&'s ServerFile],
) -> Vec<UnusedFile<'s, 'm>> {
    let mut unread = Vec::from_iter(files.iter().copied().filter(|file| !projects.may_read(file)));
    let samples = samples::sets_beside_containers(model, &unread).into_iter();
    let mut unused = Vec::from_iter(samples.map(|file| UnusedFile { file, sign: UnusedSign::Sample }));
    remove_found(&mut unread, &unused);
    unused.extend(with_voters_of_project(projects, &unread));
    remove_found(&mut unread, &unused);
    let drafts = drafts::find_drafts(reader, model, &unread).into_iter();
    unused.extend(drafts.map(|(file, container)| UnusedFile { file, sign: UnusedSign::Draft(container) }));
    unused
}

fn remove_found(files: &mut Vec<&ServerFile>, unused: &[UnusedFile<'_, '_>]) {
    let found: HashSet<FileId> = unused.iter().map(|one| one.file.file).collect();
    files.retain(|file| !found.contains(&file.file));
}

/// The unused files among those that grouping would add to the cluster of a project.
fn with_voters_of_project<'s, 'm>(
    projects: &NearbyProjects<'m>,
    unread: &[&'s ServerFile],
) -> Vec<UnusedFile<'s, 'm>> {
    let unread = Vec::from_iter(unread.iter().filter_map(|file| Some((*file, projects.around(file)?))));

    // One such file shows how the hosts in a folder are laid out, so a slip in another makes no further node.
    let mut with_all_files = HashSet::default();
    for (file, project) in &unread {
        if is_mounted_on_other_host(projects, project, file) {
            with_all_files.insert(path::parent(project.folder));
        }
    }

    let mut unused = Vec::new();
    let (mut by_project, mut twins) = (Groups::default(), Groups::default());
    for (file, project) in unread {
        if with_all_files.contains(path::parent(project.folder)) && may_be_for_other_host(project, file) {
            unused.push(UnusedFile { file, sign: UnusedSign::AmongMounted });
        } else if has_id_of_only_voter(projects, project, file) {
            unused.push(UnusedFile { file, sign: UnusedSign::ListsContainers });
        } else if let Some(sign) = sign_of_voters(project, file) {
            by_project.add(project.at, UnusedFile { file, sign });
        } else if let Some(container) = same_node(projects, project, file) {
            twins.add(same_node::coordinator(container), Twin { file, container });
        }
    }

    // Files with a quorum of their own are another cluster, which grouping keeps apart.
    for group in by_project.into_values() {
        if !have_all_controllers(&Vec::from_iter(group.iter().map(|one| one.file))) {
            unused.extend(group);
        }
    }
    for twins in twins.into_values() {
        unused.extend(signs_of_twins(&twins));
    }
    unused
}

/// Whether the file and a container at another address both claim to be the one voter that they list.
fn has_id_of_only_voter(
    projects: &NearbyProjects<'_>,
    project: &NearbyProject<'_>,
    file: &ServerFile,
) -> bool {
    let Some(container) = projects.with_id_in(project, &file.node) else { return false };
    let (Some(own), Some(other)) = (file.node.quorum_addresses(), container.quorum_addresses()) else {
        return false;
    };
    let ([own], [other]) = (own.as_slice(), other.as_slice()) else { return false };
    own == other
        && own.id == container.id()
        && !address::is_loopback(&own.host)
        && !file.is_known_to_run()
        && !drafts::is_for_other_stage(file, container)
        && same_node::hosts(&file.node).next().is_some()
        && same_node::hosts(&file.node).all(|host| !project.has_name(&host))
        && (same_node::hosts(&file.node).all(|host| host != own.host)
            || same_node::have_own_hosts(&file.node, container))
        && projects.advertising_like(project, &file.node).is_none()
}

/// Each host has the files of all hosts, and mounts its own.
fn is_mounted_on_other_host(
    projects: &NearbyProjects<'_>,
    project: &NearbyProject<'_>,
    file: &ServerFile,
) -> bool {
    if !may_be_for_other_host(project, file) {
        return false;
    }
    let Some(container) = projects.with_id_beside(project, &file.node) else { return false };
    container.folder != project.folder && !same_node::have_own_hosts(&file.node, container)
}

fn may_be_for_other_host(project: &NearbyProject<'_>, file: &ServerFile) -> bool {
    !file.is_known_to_run() && project.mounts_files_beside(file) && !project.has_all_controllers(&file.node)
}

/// The sign of a file whose voters seem to be written for the inside of the project.
fn sign_of_voters(project: &NearbyProject<'_>, file: &ServerFile) -> Option<UnusedSign<'static>> {
    let voters = file.node.quorum_addresses()?;
    let has_own_host =
        same_node::hosts(&file.node).next().is_some() && project.called_like(&file.node).is_none();
    let may_be_for_container =
        project.has_unknown_node && (!has_own_host || project.mounts_files_beside(file));
    if file.is_known_to_run() || may_be_for_container {
        return None;
    }
    let containers = Vec::from_iter(voters.iter().filter(|voter| project.has_name(&voter.host)));

    if !project.mounts_files_beside(file) {
        // A machine publishes a port only once, so another machine needs a way into the network of the containers.
        let share_port = distinct(containers.iter().map(|voter| voter.port)).len() < containers.len();
        return (share_port || has_own_host && is_optional(project, file))
            .then_some(UnusedSign::ListsContainers);
    }
    let lists_containers = containers.len() > 1 || containers.len() == voters.len();
    let is_on_same_machine =
        project.has_all_controllers(&file.node) && !same_node::have_own_hosts(&file.node, project.first);
    (lists_containers || is_on_same_machine).then_some(UnusedSign::AmongMounted)
}

/// Whether the project is a whole cluster without the file. Voters at the addresses of machines are meant for nodes outside it.
fn is_optional(project: &NearbyProject<'_>, file: &ServerFile) -> bool {
    let voters = project.first.quorum_addresses().unwrap_or_default();
    project.has_all_controllers(project.first)
        && voters.iter().any(|voter| project.has_name(&voter.host))
        && !file.node.is_needed_by(&project.nodes)
}

/// The container that is at the same address as the file's node.
fn same_node<'m>(
    projects: &NearbyProjects<'m>,
    project: &NearbyProject<'m>,
    file: &ServerFile,
) -> Option<&'m Node> {
    let node = &file.node;
    // Such a project is a whole cluster, so grouping never adds one of its nodes again.
    if project.has_all_controllers(node) {
        return None;
    }
    if let Some(container) = projects.advertising_like(project, node) {
        return Some(container);
    }

    let container = projects.with_id_in(project, node)?;
    (container.roles() == node.roles() && !same_node::have_own_places(node, container)).then_some(container)
}

/// Whether there are as many controllers among the files as one of them lists.
pub(super) fn have_all_controllers(files: &[&ServerFile]) -> bool {
    let controllers = files.iter().filter(|file| file.node.is_meant_as_controller()).count();
    files.iter().filter_map(|file| file.node.quorum_addresses()).any(|voters| voters.len() <= controllers)
}

fn signs_of_twins<'s, 'm>(twins: &[Twin<'s, 'm>]) -> Vec<UnusedFile<'s, 'm>> {
    let files = Vec::from_iter(twins.iter().map(|twin| twin.file));
    let is_second_cluster = have_all_controllers(&files)
        && twins.iter().any(|twin| twin.file.is_known_to_run() || twin.other_keys().next().is_some());

    let mut unused = Vec::new();
    for twin @ &Twin { file, container } in twins {
        let may_break_cluster = twin.other_keys().any(|key| doubts::KEYS.contains(&key));
        let differs = is_second_cluster || may_break_cluster || file.is_known_to_run();
        let sign = if differs { UnusedSign::OtherForm(container) } else { UnusedSign::Twin(container) };
        unused.push(UnusedFile { file, sign });
    }
    unused
}

impl Twin<'_, '_> {
    /// The keys for which the file has another value than the container. Their paths differ anyway.
    fn other_keys(&self) -> impl Iterator<Item = &str> {
        let node = &self.file.node;
        let keys = node.settings.iter().map(Setting::key).filter(|key| *key != "log.dirs");
        keys.filter(|key| node.lookup(key).known() != self.container.lookup(key).known())
    }
}

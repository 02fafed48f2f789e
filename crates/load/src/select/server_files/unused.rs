//! Finds the property files next to containers that nothing seems to run. Any other file is a node on an additional host.

use super::projects::{NearbyProject, NearbyProjects};
use super::servers::{ServerFile, have_all_controllers};
use super::{drafts, samples};
use crate::shared::prelude::*;
use crate::shared::properties::same_node;
use kraftlint_model::uncertainty::doubts;

/// A property file that no container reads, and that does not seem to be an additional node.
pub(super) struct UnusedFile<'s, 'm> {
    pub(super) file: &'s ServerFile,
    pub(super) sign: UnusedSign<'m>,
}

/// The evidence that a property file is not an additional node.
#[derive(Clone, Copy)]
pub(super) enum UnusedSign<'m> {
    /// The file is in a folder with Kafka's other samples.
    Sample,
    /// Containers mount the files around this one.
    AmongMounted,
    /// The file lists containers as its voters.
    ListsContainers,
    /// The file repeats this container, whose deployment has the whole cluster.
    Draft(&'m Node),
    /// The file agrees with this container, whose project is one machine of the cluster.
    Twin(&'m Node),
    /// Like [`Self::Twin`], but the file may be what runs instead of the container: it has other values, or is known to run.
    OtherForm(&'m Node),
}

/// A file that describes the same node as a container.
struct Twin<'s, 'm> {
    file: &'s ServerFile,
    container: &'m Node,
}

impl Twin<'_, '_> {
    /// Returns the keys that the file sets to a different value than the container. `log.dirs` is skipped, as paths differ anyway.
    fn differing_keys(&self) -> impl Iterator<Item = &str> {
        let node = &self.file.node;
        let keys = node.settings.iter().map(Setting::key).filter(|key| *key != "log.dirs");
        keys.filter(|key| node.lookup(key).known() != self.container.lookup(key).known())
    }
}

/// Returns the `files` that no container reads and that show an [`UnusedSign`].
pub(super) fn find_unused<'s: 'm, 'm>(
    reader: &Reader<'_>,
    model: &'m Model,
    projects: &NearbyProjects<'m>,
    files: &[&'s ServerFile],
) -> Vec<UnusedFile<'s, 'm>> {
    let mut remaining = Vec::from_iter(files.iter().copied().filter(|file| !projects.may_read(file)));

    let samples = samples::find_sets_near_containers(model, &remaining).into_iter();
    let mut unused = Vec::from_iter(samples.map(|file| UnusedFile { file, sign: UnusedSign::Sample }));
    remove_unused(&mut remaining, &unused);

    unused.extend(find_unused_sharing_voter(projects, &remaining));
    remove_unused(&mut remaining, &unused);

    let drafts = drafts::find_drafts(reader, model, &remaining).into_iter();
    unused.extend(drafts.map(|(file, container)| UnusedFile { file, sign: UnusedSign::Draft(container) }));
    unused
}

fn remove_unused(files: &mut Vec<&ServerFile>, unused: &[UnusedFile<'_, '_>]) {
    let unused_ids: HashSet<FileId> = unused.iter().map(|unused| unused.file.file).collect();
    files.retain(|file| !unused_ids.contains(&file.file));
}

/// Returns the unused files among those that share a voter with a project, and would therefore be added to its cluster.
fn find_unused_sharing_voter<'s, 'm>(
    projects: &NearbyProjects<'m>,
    files: &[&'s ServerFile],
) -> Vec<UnusedFile<'s, 'm>> {
    let files =
        Vec::from_iter(files.iter().filter_map(|file| Some((*file, projects.project_sharing_voter(file)?))));

    // Each host may hold the files of all hosts, and mount only its own. One such file shows this layout for all sibling hosts,
    // so that a mistake in another file does not turn it into an additional node.
    let mut parents_with_shared_files = HashSet::default();
    for (file, project) in &files {
        if belongs_to_sibling_host(projects, project, file) {
            parents_with_shared_files.insert(path::parent(project.folder));
        }
    }

    let mut unused = Vec::new();
    let (mut by_project, mut twins_by_quorum) = (Groups::default(), Groups::default());
    for (file, project) in files {
        if parents_with_shared_files.contains(path::parent(project.folder))
            && may_be_for_other_host(project, file)
        {
            unused.push(UnusedFile { file, sign: UnusedSign::AmongMounted });
        } else if competes_for_only_voter(projects, project, file) {
            unused.push(UnusedFile { file, sign: UnusedSign::ListsContainers });
        } else if let Some(sign) = sign_from_voters(project, file) {
            by_project.add(project.deployment, UnusedFile { file, sign });
        } else if let Some(container) = find_twin_container(projects, project, file) {
            twins_by_quorum.add(same_node::coordinator_addresses(container), Twin { file, container });
        }
    }

    // Files that include all of their controllers are another cluster, which is checked separately.
    for group in by_project.into_values() {
        if !have_all_controllers(&Vec::from_iter(group.iter().map(|unused| unused.file))) {
            unused.extend(group);
        }
    }
    for twins in twins_by_quorum.into_values() {
        unused.extend(classify_twins(&twins));
    }
    unused
}

/// Returns `true` if the file describes a container in a sibling folder, such as `host1/config/kafka2.properties` for `host2/`.
fn belongs_to_sibling_host(
    projects: &NearbyProjects<'_>,
    project: &NearbyProject<'_>,
    file: &ServerFile,
) -> bool {
    if !may_be_for_other_host(project, file) {
        return false;
    }
    let Some(container) = projects.sibling_container_with_id(project, &file.node) else { return false };
    container.folder != project.folder && !same_node::have_disjoint_hosts(&file.node, container)
}

/// Returns `true` if the file is not known to run, and is among the mounted files of a project that has only a part of the quorum.
fn may_be_for_other_host(project: &NearbyProject<'_>, file: &ServerFile) -> bool {
    !file.is_known_to_run() && project.mounts_files_near(file) && !project.has_all_controllers(&file.node)
}

/// Returns `true` if the file and a container at a different address both claim to be the only voter that they list.
fn competes_for_only_voter(
    projects: &NearbyProjects<'_>,
    project: &NearbyProject<'_>,
    file: &ServerFile,
) -> bool {
    let node = &file.node;
    let Some(container) = projects.container_with_id(project, node) else { return false };
    let (Some(file_voters), Some(container_voters)) = (node.quorum_addresses(), container.quorum_addresses())
    else {
        return false;
    };
    let ([voter], [container_voter]) = (file_voters.as_slice(), container_voters.as_slice()) else {
        return false;
    };

    let both_claim_voter =
        voter == container_voter && voter.id == container.id() && !address::is_loopback(&voter.host);
    if !both_claim_voter || file.is_known_to_run() || file.is_for_other_stage_than(container) {
        return false;
    }

    let file_hosts = || same_node::listener_hosts(node);
    let is_outside_project =
        file_hosts().next().is_some() && file_hosts().all(|host| !project.has_host_name(&host));
    if !is_outside_project {
        return false;
    }

    // A file that listens on the voter's host may describe the container itself, unless the container names only other hosts.
    let is_on_other_host =
        file_hosts().all(|host| host != voter.host) || same_node::have_disjoint_hosts(node, container);
    is_on_other_host && projects.container_advertising(project, node).is_none()
}

/// Returns a sign if the file's voters seem to be written for use inside the project's network.
fn sign_from_voters(project: &NearbyProject<'_>, file: &ServerFile) -> Option<UnusedSign<'static>> {
    let voters = file.node.quorum_addresses()?;
    let has_own_host = same_node::listener_hosts(&file.node).next().is_some()
        && project.container_named_by(&file.node).is_none();
    // A container whose id is unknown may run with this file, unless the file is for another host and apart from the mounted files.
    let may_be_for_container = project.has_unknown_node && (!has_own_host || project.mounts_files_near(file));
    if file.is_known_to_run() || may_be_for_container {
        return None;
    }
    let container_voters = Vec::from_iter(voters.iter().filter(|voter| project.has_host_name(&voter.host)));

    if !project.mounts_files_near(file) {
        // A machine can publish a port only once, so `kafka1:9093` and `kafka2:9093` are not both reachable from another machine.
        let voters_share_port =
            distinct(container_voters.iter().map(|voter| voter.port)).len() < container_voters.len();
        let is_unused = voters_share_port || (has_own_host && is_complete_without(project, file));
        return is_unused.then_some(UnusedSign::ListsContainers);
    }

    // Among the mounted files, a file is unused if its voters are containers, or if it is for the machine that has the whole quorum.
    let lists_containers = container_voters.len() > 1 || container_voters.len() == voters.len();
    let is_on_same_machine = project.has_all_controllers(&file.node)
        && !same_node::have_disjoint_hosts(&file.node, project.first_node);
    (lists_containers || is_on_same_machine).then_some(UnusedSign::AmongMounted)
}

/// Returns `true` if the project is a whole cluster without the file.
///
/// The project must list a container's name as a voter: a list with only the addresses of machines is meant for nodes outside it.
fn is_complete_without(project: &NearbyProject<'_>, file: &ServerFile) -> bool {
    let voters = project.first_node.quorum_addresses().unwrap_or_default();
    project.has_all_controllers(project.first_node)
        && voters.iter().any(|voter| project.has_host_name(&voter.host))
        && !file.node.is_needed_by(&project.nodes)
}

/// Returns the container that advertises the file's address, or that has its id and roles and no separate address.
fn find_twin_container<'m>(
    projects: &NearbyProjects<'m>,
    project: &NearbyProject<'m>,
    file: &ServerFile,
) -> Option<&'m Node> {
    let node = &file.node;
    // A project with all controllers is a whole cluster, so grouping never adds one of its nodes a second time.
    if project.has_all_controllers(node) {
        return None;
    }
    if let Some(container) = projects.container_advertising(project, node) {
        return Some(container);
    }

    let container = projects.container_with_id(project, node)?;
    (container.roles() == node.roles() && !same_node::can_run_side_by_side(node, container))
        .then_some(container)
}

/// Decides for the twins of one cluster whether each only repeats its container, or may run instead of it.
fn classify_twins<'s, 'm>(twins: &[Twin<'s, 'm>]) -> Vec<UnusedFile<'s, 'm>> {
    let files = Vec::from_iter(twins.iter().map(|twin| twin.file));
    let is_second_cluster = have_all_controllers(&files)
        && twins.iter().any(|twin| twin.file.is_known_to_run() || twin.differing_keys().next().is_some());

    let mut unused = Vec::new();
    for twin @ &Twin { file, container } in twins {
        let may_break_cluster = twin.differing_keys().any(|key| doubts::CLUSTER_CRITICAL_KEYS.contains(&key));
        let needs_own_check = is_second_cluster || may_break_cluster || file.is_known_to_run();
        let sign =
            if needs_own_check { UnusedSign::OtherForm(container) } else { UnusedSign::Twin(container) };
        unused.push(UnusedFile { file, sign });
    }
    unused
}

//! Finds the property files that have the address of a container, and are therefore copies of its settings rather than nodes.

use super::container_copies::container_copy_verdict;
use super::contradictions::has_address_of;
use super::projects::NearbyProjects;
use super::references::find_referenced;
use super::servers::{FileVerdict, ServerFile, have_all_controllers};
use crate::shared::prelude::*;
use crate::shared::properties::same_node;
use kraftlint_model::DeploymentRef;

/// How far the number in a file's name may be from that of a container, and still be the number of a host.
/// A number further away is taken for a port, a year or a part of an address.
const MAX_HOST_NUMBER_DISTANCE: u32 = 9;

/// Identifies the cluster of a container.
#[derive(PartialEq, Eq, PartialOrd, Ord)]
enum ClusterKey<'m> {
    /// Each machine has its own project, so the voter list or the ZooKeeper address identifies the cluster.
    Coordinator(Option<&'m str>),
    /// One project has the whole cluster.
    Project(Option<DeploymentRef>),
}

/// Property files, sorted by whether they may be copies of a container.
#[derive(Default)]
struct AddressMatches<'s, 'm> {
    /// The possible copies, each with the container whose address it has.
    copies_by_cluster: Groups<ClusterKey<'m>, (&'s ServerFile, &'m Node)>,
    /// The possible copies that the user has not named, and that are outside the folder of their container's machine.
    outside_machine_folder: HashSet<FileId>,
    /// The voter lists and ZooKeeper addresses of the files that are no copies.
    unmatched_quorums: HashSet<&'s str>,
}

/// Returns the verdicts on the `files` that have a container's address, and contradict it or are outside the folder of its machine.
///
/// A contradicting file is a copy even if the user has named it on the command line, but not if a script or the like refers to it.
pub(super) fn find_copies_at_same_address<'s>(
    reader: &Reader<'_>,
    model: &Model,
    projects: &NearbyProjects<'_>,
    files: &[&'s ServerFile],
) -> Vec<(&'s ServerFile, FileVerdict)> {
    let matches = match_by_address(reader, model, projects, files);

    let mut verdicts = Vec::new();
    for copies in matches.copies_by_cluster.into_values() {
        // Several files with all controllers describe the whole cluster a second time, which a later step handles.
        let files = Vec::from_iter(copies.iter().map(|(file, _)| *file));
        if files.len() > 1 && have_all_controllers(&files) {
            continue;
        }

        for (file, container) in copies {
            // If a file that is no copy has the same quorum, this file is for a real host with the container's name.
            if same_node::coordinator_addresses(&file.node)
                .is_some_and(|quorum| matches.unmatched_quorums.contains(quorum))
            {
                continue;
            }
            let verdict = container_copy_verdict(model, file, container);
            if matches.outside_machine_folder.contains(&file.file) || contradicts_container(&verdict) {
                verdicts.push((file, verdict));
            }
        }
    }

    if !verdicts.is_empty() {
        let referenced = find_referenced(reader, model, verdicts.iter().map(|(file, _)| *file));
        verdicts.retain(|(file, _)| !referenced.contains(&file.file));
    }
    verdicts
}

fn contradicts_container(verdict: &FileVerdict) -> bool {
    matches!(verdict, FileVerdict::ContainerCopy { contradictions, .. } if !contradictions.is_empty())
}

/// Pairs each file with the container whose address it has, unless the file is for another stage or shows a sign of use.
fn match_by_address<'s, 'm>(
    reader: &Reader<'_>,
    model: &Model,
    projects: &NearbyProjects<'m>,
    files: &[&'s ServerFile],
) -> AddressMatches<'s, 'm> {
    let mut matches = AddressMatches::default();
    for &file in files {
        let in_whole_cluster = projects.named_container_in_whole_cluster(file);
        let container = in_whole_cluster.or_else(|| container_of_one_machine(model, projects, file));
        let may_be_copy_of = |container: &&Node| {
            !file.is_for_other_stage_than(container)
                && !projects.may_read(file)
                && !file.has_sign_of_use(reader)
        };
        let Some(container) = container.filter(may_be_copy_of) else {
            matches.unmatched_quorums.extend(same_node::coordinator_addresses(&file.node));
            continue;
        };

        let cluster = if in_whole_cluster.is_some() {
            ClusterKey::Project(container.project())
        } else {
            if !file.is_declared && !path::is_below(&file.path, &container.folder) {
                matches.outside_machine_folder.insert(file.file);
            }
            ClusterKey::Coordinator(same_node::coordinator_addresses(container))
        };
        matches.copies_by_cluster.add(cluster, (file, container));
    }
    matches
}

/// Returns the container with the file's id and address, in a cluster where each machine has its own project.
fn container_of_one_machine<'m>(
    model: &Model,
    projects: &NearbyProjects<'m>,
    file: &ServerFile,
) -> Option<&'m Node> {
    let containers = projects.containers_with_voter_of(file);
    let is_in_partial_project = |container: &Node| {
        projects.project_of(container).is_some_and(|project| !project.has_all_controllers(container))
    };
    // The service may have the same name on all machines, so the id has to match too.
    let container = containers.iter().find(|container| {
        container.id() == file.node.id()
            && is_in_partial_project(container)
            && has_address_of(model, &file.node, container)
    })?;
    if path::is_below(&file.path, &container.folder) {
        return Some(container);
    }

    // Somebody may have copied the settings for an additional host, and forgotten to edit them.
    let may_be_additional_node = container.roles() != file.node.roles()
        || !path::is_below(&container.folder, by_name::application_root(file.folder()))
        || has_number_of_other_host(file, container)
        || containers.iter().any(|other| other.id().is_none())
        || file.node.is_needed_by(&containers);
    if may_be_additional_node { None } else { Some(container) }
}

/// Returns `true` if the file is numbered for a different host than the container, such as `host4.properties` next to `host3/`.
fn has_number_of_other_host(file: &ServerFile, container: &Node) -> bool {
    let mut digits_from_end = path::file_name(&file.path).rsplit(|c: char| !c.is_ascii_digit());
    let Some(file_number) = digits_from_end.find_map(|digits| digits.parse::<u32>().ok()) else {
        return false;
    };

    let container_numbers = [
        container.id().and_then(|id| u32::try_from(id).ok()),
        by_name::number_in_file_name(&container.folder),
    ];
    !container_numbers.contains(&Some(file_number))
        && container_numbers
            .into_iter()
            .flatten()
            .any(|number| number.abs_diff(file_number) <= MAX_HOST_NUMBER_DISTANCE)
}

//! Decides what a property file next to containers is, if nothing seems to run it ([`UnusedFile`]). It may still become a node.
//!
//! [`decide_verdicts`] applies the first matching row of this table. The manual has a summary of it.
//!
//! | the file | is | its findings |
//! |---|---|---|
//! | has placeholders, or is named like an example that the containers do not need | a template | none |
//! | is an excerpt that the containers do not need | a note | only those with other notes |
//! | has the address of a container, and contradicts it | a copy | a warning for each differing critical setting, such as the id |
//! | is among Kafka's other samples | a sample | none |
//! | is unmounted among files that containers mount | unused | none |
//! | describes the container of one machine without Docker, and differs from it | a variant | all |
//! | forms a whole cluster with other such files | a node of that second cluster, in doubt | at most warnings |
//! | repeats one container, at its address | a copy | a warning for each critical setting in which it contradicts the container |
//! | is a backup, test data, part of another project or left out of a `[[cluster]]` | unused | none |
//! | shares a voter with containers, and has an address of its own | a node of their cluster, in doubt | at most warnings |

use super::container_copies::{container_copy_verdict, differing_keys};
use super::contradictions::has_address_of;
use super::projects::NearbyProjects;
use super::same_address::find_copies_at_same_address;
use super::samples;
use super::servers::{FileVerdict, ServerFile, have_all_controllers};
use super::templates::find_templates;
use super::unused::{UnusedFile, UnusedSign, find_unused};
use crate::shared::prelude::*;
use crate::shared::properties::same_node;

/// The variant group of property files that describe a cluster which also runs in containers. It keeps the two forms apart.
pub(super) const GROUP_WITHOUT_CONTAINERS: &str = "without containers";

/// Returns the verdicts on the `files` that match a row of the module's table. The remaining files are nodes on additional hosts.
pub(super) fn decide_verdicts<'s>(
    reader: &Reader<'_>,
    model: &Model,
    files: &'s [ServerFile],
) -> Vec<(&'s ServerFile, FileVerdict)> {
    let projects = NearbyProjects::new(model, &reader.sources);
    let mut verdicts = Vec::new();
    for (file, description) in find_templates(reader, model, &projects, files) {
        verdicts.push((file, FileVerdict::SetAside { description: description.to_owned(), is_guess: true }));
    }
    verdicts.extend(note_verdicts(&projects, files));

    let undecided = files_without_verdict(files, &verdicts);
    verdicts.extend(find_copies_at_same_address(reader, model, &projects, &undecided));

    let undecided = files_without_verdict(files, &verdicts);
    let unused = find_unused(reader, model, &projects, &undecided);
    let in_second_cluster = find_second_clusters(reader, &projects, &unused);

    for UnusedFile { file, sign } in unused {
        let verdict = match sign {
            UnusedSign::Sample => {
                FileVerdict::SetAside { description: samples::UNUSED_DESCRIPTION.to_owned(), is_guess: false }
            }
            UnusedSign::AmongMounted => unmounted_verdict(),
            UnusedSign::OtherForm(container) => FileVerdict::Variant {
                main: container.name.clone(),
                group: GROUP_WITHOUT_CONTAINERS.to_owned(),
            },
            _ if in_second_cluster.contains(&file.file) => FileVerdict::InSecondCluster,
            UnusedSign::Draft(container) => container_copy_verdict(model, file, container),
            UnusedSign::Twin(container) => FileVerdict::SetAside {
                description: format!("the same node as {container}"),
                is_guess: false,
            },
            UnusedSign::ListsContainers => shared_voter_verdict(reader, model, &projects, file),
        };
        verdicts.push((file, verdict));
    }
    verdicts
}

fn files_without_verdict<'s>(
    files: &'s [ServerFile],
    verdicts: &[(&ServerFile, FileVerdict)],
) -> Vec<&'s ServerFile> {
    let decided: HashSet<FileId> = verdicts.iter().map(|(file, _)| file.file).collect();
    files.iter().filter(|file| !decided.contains(&file.file)).collect()
}

fn unmounted_verdict() -> FileVerdict {
    FileVerdict::SetAside {
        description: "an unused file that no container mounts".to_owned(),
        is_guess: false,
    }
}

/// Returns the verdicts on the excerpts that nearby containers do not need. One is set aside; several are compared with each other.
fn note_verdicts<'s>(
    projects: &NearbyProjects<'_>,
    files: &'s [ServerFile],
) -> Vec<(&'s ServerFile, FileVerdict)> {
    let is_needed = |file: &ServerFile| {
        let containers = projects.containers_with_voter_of(file);
        !containers.is_empty() && file.node.is_needed_by(&containers)
    };
    let excerpts =
        files.iter().filter(|file| matches!(file.verdict, FileVerdict::Excerpt) && !projects.may_read(file));
    let notes = Vec::from_iter(excerpts.filter(|file| projects.has_project_near(file) && !is_needed(file)));

    if let [note] = notes[..] {
        let description = "a note with a few settings".to_owned();
        return vec![(note, FileVerdict::SetAside { description, is_guess: false })];
    }
    notes.into_iter().map(|note| (note, FileVerdict::InSecondCluster)).collect()
}

/// Returns the files that together repeat several containers of one cluster, and include all of its controllers.
fn find_second_clusters(
    reader: &Reader<'_>,
    projects: &NearbyProjects<'_>,
    unused: &[UnusedFile<'_, '_>],
) -> HashSet<FileId> {
    let mut by_cluster = Groups::default();
    for &UnusedFile { file, sign } in unused {
        let (container, project) = match sign {
            UnusedSign::Draft(container) => (container, container.project()),
            // Each machine has its own project, so only the voters identify the cluster.
            UnusedSign::Twin(container) => (container, None),
            _ => continue,
        };
        if !is_unrelated_by_path(reader, projects, file, container) {
            by_cluster.add((project, same_node::coordinator_addresses(container)), (file, container));
        }
    }

    let mut in_second_cluster = HashSet::default();
    for copies in by_cluster.into_values() {
        let (files, containers): (Vec<&ServerFile>, Vec<&Node>) = copies.into_iter().unzip();
        let repeats_several = containers.iter().any(|container| Some(container) != containers.first());
        if repeats_several && have_all_controllers(&files) {
            in_second_cluster.extend(files.iter().map(|file| file.file));
        }
    }
    in_second_cluster
}

/// Returns the verdict on a file that lists containers as its voters: it is a copy, unused, or possibly a node of their cluster.
fn shared_voter_verdict(
    reader: &Reader<'_>,
    model: &Model,
    projects: &NearbyProjects<'_>,
    file: &ServerFile,
) -> FileVerdict {
    // Several stages may have the same voters. The file can only be in one, so the most similar is chosen.
    let peers = projects.peers_sharing_voter(file).into_iter();
    let Some(peer) = peers.min_by_key(|peer| differing_keys(&file.node, peer).len()) else {
        return unmounted_verdict();
    };

    if let Some(container) = find_repeated_container(model, projects, file, peer) {
        return container_copy_verdict(model, file, container);
    }
    if is_unrelated_by_path(reader, projects, file, peer) || is_left_out_by_user(reader, file, peer) {
        return unmounted_verdict();
    }
    peer.process.map_or_else(unmounted_verdict, FileVerdict::InClusterOf)
}

/// Returns the container in the folder of `peer`'s project that has the file's address. If the file names no host, the id decides.
fn find_repeated_container<'m>(
    model: &Model,
    projects: &NearbyProjects<'m>,
    file: &ServerFile,
    peer: &Node,
) -> Option<&'m Node> {
    let (node, project) = (&file.node, projects.project_of(peer)?);
    if let Some(container) =
        projects.container_advertising(project, node).or_else(|| project.container_named_by(node))
    {
        return Some(container);
    }

    let container = projects.container_with_id(project, node)?;
    // The file may add a domain to the container's name, as in `kafka1.example.com`.
    if has_address_of(model, node, container) && !file.is_for_other_stage_than(container) {
        return Some(container);
    }

    // With only the id in common, any host, other roles or a name after a voter outside the project make the file another node.
    let is_separate_node = same_node::listener_hosts(node).next().is_some()
        || container.roles() != node.roles()
        || same_node::can_run_side_by_side(node, container)
        || is_named_after_voter(file, |host| !project.has_host_name(host));
    if is_separate_node { None } else { Some(container) }
}

/// Returns `true` if the file's path contains the host of one of its voters for which `is_candidate` holds.
///
/// A controller need not advertise an address, so the name `bus3.properties` may be the only sign that it is the voter at `bus3`.
fn is_named_after_voter(file: &ServerFile, is_candidate: impl Fn(&str) -> bool) -> bool {
    let voters = file.node.quorum_addresses().unwrap_or_default();
    let is_in_path = |host: &str| file.path.split(['/', '.']).any(|part| part.eq_ignore_ascii_case(host));
    voters.iter().any(|voter| is_candidate(&voter.host) && is_in_path(&voter.host))
}

/// Returns `true` if the file's path shows that it is a backup, test data or part of a different project than the container.
fn is_unrelated_by_path(
    reader: &Reader<'_>,
    projects: &NearbyProjects<'_>,
    file: &ServerFile,
    container: &Node,
) -> bool {
    let common = path::common_folder(file.folder(), &container.folder);
    let mut folders_between = path::upwards(file.folder()).take_while(|folder| folder.len() > common.len());
    file.suspicion.is_some()
        || file.path.strip_prefix(common).is_some_and(by_name::is_for_tests)
        || folders_between.any(|folder| projects.has_deployment_in(folder) || has_build_file(reader, folder))
}

fn has_build_file(reader: &Reader<'_>, folder: &str) -> bool {
    by_name::find_in(reader.files, folder, &by_name::BUILD_FILES).is_some()
}

/// Returns `true` if a `[[cluster]]` in the user's settings covers the container, but not the file.
fn is_left_out_by_user(reader: &Reader<'_>, file: &ServerFile, container: &Node) -> bool {
    let covers = |paths: &[String], name: &str| paths.iter().any(|listed| path::is_below(name, listed));
    reader.options.clusters.iter().any(|cluster| {
        container.files.iter().any(|source| covers(&cluster.paths, reader.sources.name(*source)))
            && !covers(&cluster.paths, &file.path)
    })
}

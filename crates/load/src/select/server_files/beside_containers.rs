//! Decides what a property file next to containers is, if nothing seems to run it ([`UnusedFile`]). It may still become a node.
//!
//! [`decide`] applies this table. The manual has a summary of it.
//!
//! | the first row that fits | is | its findings |
//! |---|---|---|
//! | it has placeholders, or is named like an example that the containers do not need | a template | none |
//! | it is an excerpt that the containers do not need | a note | only those with other notes |
//! | it has the address of a container, and contradicts it | a copy | a warning for each of the six checks in which the two differ |
//! | it lies among Kafka's other samples | a sample | none |
//! | it is unmounted among files that containers mount | a spare | none |
//! | it is the other form of one machine's container, and differs from it | a variant | all |
//! | it forms a whole cluster with other such files | a node of that second cluster, in doubt | at most warnings |
//! | it repeats one container, at its address | a copy | a warning for each of the six checks in which it contradicts the container |
//! | it is a backup, test data, part of another project or left out of a `[[cluster]]` | a spare | none |
//! | it shares a voter with containers, and has an address of its own | a node of their cluster, in doubt | at most warnings |

use super::contradictions::{find_contradictions, has_address_of};
use super::projects::NearbyProjects;
use super::servers::{FileVerdict, ServerFile};
use super::templates::find_templates;
use super::unused::{UnusedFile, UnusedSign, find_unused, have_all_controllers};
use super::{drafts, references, samples};
use crate::shared::prelude::*;
use crate::shared::properties::same_node;
use kraftlint_model::uncertainty::doubts;

/// The group in which the files of a cluster that also runs in containers stay among themselves.
pub(super) const WITHOUT_CONTAINERS: &str = "without containers";

/// The verdicts on those of the `files` that may not be further nodes.
pub(super) fn decide<'s>(
    reader: &Reader<'_>,
    model: &Model,
    files: &'s [ServerFile],
) -> Vec<(&'s ServerFile, FileVerdict)> {
    let projects = NearbyProjects::of(model, &reader.sources);
    let mut verdicts = Vec::new();
    for (file, what) in find_templates(reader, model, &projects, files) {
        verdicts.push((file, FileVerdict::SetAside { what: what.to_owned(), is_guess: true }));
    }
    verdicts.extend(notes(&projects, files));
    let others = without_verdict(files, &verdicts);
    verdicts.extend(copies_at_same_address(reader, model, &projects, &others));

    let open = without_verdict(files, &verdicts);
    let unused = find_unused(reader, model, &projects, &open);
    let in_second_cluster = second_clusters(reader, &projects, &unused);

    for UnusedFile { file, sign } in unused {
        let verdict = match sign {
            UnusedSign::Sample => FileVerdict::SetAside { what: samples::UNUSED.to_owned(), is_guess: false },
            UnusedSign::AmongMounted => spare(),
            UnusedSign::OtherForm(container) => {
                FileVerdict::Variant { of: container.name.clone(), group: WITHOUT_CONTAINERS.to_owned() }
            }
            _ if in_second_cluster.contains(&file.file) => FileVerdict::InSecondCluster,
            UnusedSign::Draft(container) => unused_copy(model, file, container),
            UnusedSign::Twin(container) => {
                FileVerdict::SetAside { what: format!("the same node as {container}"), is_guess: false }
            }
            UnusedSign::ListsContainers => {
                with_voters_of_containers(reader, model, &projects, file).unwrap_or_else(spare)
            }
        };
        verdicts.push((file, verdict));
    }
    verdicts
}

/// The excerpts that the containers do not need. They are only compared with each other.
fn notes<'s>(projects: &NearbyProjects<'_>, files: &'s [ServerFile]) -> Vec<(&'s ServerFile, FileVerdict)> {
    let is_needed = |file: &ServerFile| {
        let containers = projects.containers_with_voter_of(file);
        !containers.is_empty() && file.node.is_needed_by(&containers)
    };
    let excerpts =
        files.iter().filter(|file| matches!(file.verdict, FileVerdict::Excerpt) && !projects.may_read(file));
    let notes = Vec::from_iter(excerpts.filter(|file| projects.has_one_near(file) && !is_needed(file)));
    let verdict = || match notes.len() {
        1 => FileVerdict::SetAside { what: "a note with a few settings".to_owned(), is_guess: false },
        _ => FileVerdict::InSecondCluster,
    };
    notes.iter().map(|file| (*file, verdict())).collect()
}

fn without_verdict<'s>(
    files: &'s [ServerFile],
    verdicts: &[(&ServerFile, FileVerdict)],
) -> Vec<&'s ServerFile> {
    let decided: HashSet<FileId> = verdicts.iter().map(|(file, _)| file.file).collect();
    files.iter().filter(|file| !decided.contains(&file.file)).collect()
}

/// The files at the address of a container that contradict it, or lie outside the folder of its machine. Whatever voters they
/// list, and also if the user has named them.
fn copies_at_same_address<'s>(
    reader: &Reader<'_>,
    model: &Model,
    projects: &NearbyProjects<'_>,
    files: &[&'s ServerFile],
) -> Vec<(&'s ServerFile, FileVerdict)> {
    let (mut by_cluster, mut other_quorums) = (Groups::default(), HashSet::default());
    let mut elsewhere = HashSet::default();
    for &file in files {
        let in_whole_project = projects.called_like_near(file);
        let container = in_whole_project.or_else(|| container_of_one_machine(model, projects, file));
        let may_be_copy = |container: &&Node| {
            !drafts::is_for_other_stage(file, container)
                && !projects.may_read(file)
                && !drafts::is_given_a_use(reader, file)
        };
        let Some(container) = container.filter(may_be_copy) else {
            other_quorums.extend(same_node::coordinator(&file.node));
            continue;
        };
        if in_whole_project.is_none() && !file.is_declared && !path::is_below(&file.path, &container.folder) {
            elsewhere.insert(file.file);
        }
        let cluster = (
            in_whole_project.and_then(Node::project),
            same_node::coordinator(container).filter(|_| in_whole_project.is_none()),
        );
        by_cluster.add(cluster, (file, container));
    }

    let mut verdicts = Vec::new();
    for copies in by_cluster.into_values() {
        let files = Vec::from_iter(copies.iter().map(|(file, _)| *file));
        if files.len() > 1 && have_all_controllers(&files) {
            continue;
        }
        // With further files of its own quorum, it is for a real host of that name.
        let has_peers = |file: &ServerFile| {
            same_node::coordinator(&file.node).is_some_and(|own| other_quorums.contains(own))
        };
        let alone = copies.into_iter().filter(|(file, _)| !has_peers(file));
        verdicts.extend(alone.map(|(file, container)| (file, unused_copy(model, file, container))));
    }
    verdicts.retain(|(file, verdict)| {
        elsewhere.contains(&file.file)
            || matches!(verdict, FileVerdict::Copy { contradictions, .. } if !contradictions.is_empty())
    });
    if !verdicts.is_empty() {
        let used = references::find(reader, model, verdicts.iter().map(|(file, _)| *file));
        verdicts.retain(|(file, _)| !used.contains(&file.file));
    }
    verdicts
}

/// The container at the address of a file, if each machine has its own project.
fn container_of_one_machine<'m>(
    model: &Model,
    projects: &NearbyProjects<'m>,
    file: &ServerFile,
) -> Option<&'m Node> {
    let containers = projects.containers_with_voter_of(file);
    let is_one_machine = |container: &Node| {
        projects.project_of(container).is_some_and(|own| !own.has_all_controllers(container))
    };
    // The service may have one name on all machines, so the id has to fit, too.
    let container = containers.iter().find(|container| {
        container.id() == file.node.id()
            && is_one_machine(container)
            && has_address_of(model, &file.node, container)
    })?;
    if path::is_below(&file.path, &container.folder) {
        return Some(container);
    }

    // Somebody may have copied it for a further host, and forgotten to edit it.
    let may_be_further_node = container.roles() != file.node.roles()
        || !path::is_below(&container.folder, by_name::home(file.folder()))
        || has_number_of_other_host(file, container)
        || containers.iter().any(|other| other.id().is_none())
        || file.node.is_needed_by(&containers);
    (!may_be_further_node).then_some(container)
}

/// Whether the file is numbered for another host than that of the container, as `host4.properties` beside `host3/`.
fn has_number_of_other_host(file: &ServerFile, container: &Node) -> bool {
    // A number further away is a port, a year or a part of an address.
    const MOST_HOSTS: u32 = 9;
    let mut from_end = path::file_name(&file.path).rsplit(|sign: char| !sign.is_ascii_digit());
    let Some(number) = from_end.find_map(|digits| digits.parse::<u32>().ok()) else { return false };

    let own = [container.id().and_then(|id| u32::try_from(id).ok()), by_name::number(&container.folder)];
    !own.contains(&Some(number)) && own.into_iter().flatten().any(|own| own.abs_diff(number) <= MOST_HOSTS)
}

fn spare() -> FileVerdict {
    FileVerdict::SetAside { what: "an unused file that no container mounts".to_owned(), is_guess: false }
}

/// The files that repeat several containers of one cluster, and have all of its controllers.
fn second_clusters(
    reader: &Reader<'_>,
    projects: &NearbyProjects<'_>,
    unused: &[UnusedFile<'_, '_>],
) -> HashSet<FileId> {
    let mut by_cluster = Groups::default();
    for &UnusedFile { file, sign } in unused {
        let (container, project) = match sign {
            UnusedSign::Draft(container) => (container, container.project()),
            UnusedSign::Twin(container) => (container, None),
            _ => continue,
        };
        if !is_foreign(reader, projects, file, container) {
            by_cluster.add((project, same_node::coordinator(container)), (file, container));
        }
    }

    let mut found = HashSet::default();
    for copies in by_cluster.into_values() {
        let (files, containers): (Vec<&ServerFile>, Vec<&Node>) = copies.into_iter().unzip();
        let repeats_several = containers.iter().any(|container| Some(container) != containers.first());
        if repeats_several && have_all_controllers(&files) {
            found.extend(files.iter().map(|file| file.file));
        }
    }
    found
}

/// The last three rows of the table. `None` for a spare.
fn with_voters_of_containers(
    reader: &Reader<'_>,
    model: &Model,
    projects: &NearbyProjects<'_>,
    file: &ServerFile,
) -> Option<FileVerdict> {
    // Stages have the same voters, and the file can only be in one of them.
    let peers = projects.sharing_voter(file).into_iter();
    let peer = peers.min_by_key(|peer| differing_keys(&file.node, peer).len())?;

    if let Some(container) = repeated_container(model, projects, file, peer) {
        return Some(unused_copy(model, file, container));
    }
    if is_foreign(reader, projects, file, peer) || is_left_out_by_user(reader, file, peer) {
        return None;
    }
    Some(FileVerdict::InClusterOf(peer.process?))
}

/// Whether the way from a container to the file shows that it is a backup, test data or part of another project.
fn is_foreign(
    reader: &Reader<'_>,
    projects: &NearbyProjects<'_>,
    file: &ServerFile,
    container: &Node,
) -> bool {
    let common = path::common(file.folder(), &container.folder);
    let mut between = path::upwards(file.folder()).take_while(|folder| folder.len() > common.len());
    file.suspicion.is_some()
        || file.path.strip_prefix(common).is_some_and(by_name::is_for_tests)
        || between.any(|folder| projects.has_folder(folder) || has_build_file(reader, folder))
}

fn has_build_file(reader: &Reader<'_>, folder: &str) -> bool {
    by_name::find_in(reader.files, folder, &by_name::BUILD_FILES).is_some()
}

/// Whether a `[[cluster]]` lists the container, but not the file.
fn is_left_out_by_user(reader: &Reader<'_>, file: &ServerFile, container: &Node) -> bool {
    let lists = |paths: &[String], name: &str| paths.iter().any(|listed| path::is_below(name, listed));
    reader.options.clusters.iter().any(|cluster| {
        container.files.iter().any(|own| lists(&cluster.paths, reader.sources.name(*own)))
            && !lists(&cluster.paths, &file.path)
    })
}

/// The container beside `peer` whose address the file has. Without an address, the id decides.
fn repeated_container<'m>(
    model: &Model,
    projects: &NearbyProjects<'m>,
    file: &ServerFile,
    peer: &Node,
) -> Option<&'m Node> {
    let (node, project) = (&file.node, projects.project_of(peer)?);
    let at_address = projects.advertising_like(project, node).or_else(|| project.called_like(node));
    let is_with_domain = |container: &&Node| {
        has_address_of(model, node, container) && !drafts::is_for_other_stage(file, container)
    };
    let with_domain = || projects.with_id_in(project, node).filter(is_with_domain);
    let at_address = at_address.or_else(with_domain);
    if at_address.is_some() || same_node::hosts(node).next().is_some() {
        return at_address;
    }

    let container = projects.with_id_in(project, node)?;
    let is_own_node = container.roles() != node.roles()
        || same_node::have_own_places(node, container)
        || is_named_after_other_voter(file, |host| !project.has_name(host));
    (!is_own_node).then_some(container)
}

/// A controller need not advertise an address, so `bus3.properties` may be the only sign that it is the voter at `bus3`.
fn is_named_after_other_voter(file: &ServerFile, is_other: impl Fn(&str) -> bool) -> bool {
    let voters = file.node.quorum_addresses().unwrap_or_default();
    let is_in_path = |host: &str| file.path.split(['/', '.']).any(|part| part.eq_ignore_ascii_case(host));
    voters.iter().any(|voter| is_other(&voter.host) && is_in_path(&voter.host))
}

fn unused_copy(model: &Model, file: &ServerFile, container: &Node) -> FileVerdict {
    let mut what = format!("an unused copy of the settings of the container `{}`", container.name);
    let keys = differing_keys(&file.node, container);
    if let Some((last, others)) = keys.split_last() {
        let listed = if others.is_empty() { String::new() } else { format!("{} and ", others.join(", ")) };
        what.push_str(&format!(" (it differs in {listed}{last})"));
    }
    FileVerdict::Copy { what, contradictions: find_contradictions(model, file, container) }
}

/// The keys of the founding checks that a file sets to another value than the container has.
fn differing_keys(file: &Node, container: &Node) -> Vec<&'static str> {
    let mut keys = Vec::new();
    for key in doubts::KEYS {
        // An unfinished file lacks many keys, but the size limit has a default that counts.
        let is_compared = file.settings.get(key).is_some() || key == "message.max.bytes";
        if let (Some(own), Some(other)) = (file.lookup(key).known(), container.lookup(key).known())
            && is_compared
            && entries(own) != entries(other)
        {
            keys.push(key);
        }
    }
    keys
}

/// The entries of a list, in any order.
fn entries(value: &str) -> Vec<&str> {
    distinct(value.split(',').map(str::trim))
}

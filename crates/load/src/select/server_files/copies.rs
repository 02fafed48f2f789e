//! Files that are named like copies or backups. A browser also calls the file of the second host `server (1).properties`, so
//! the name only decides if the cluster has no use for the file.

use super::servers::{self, FileVerdict, PathSuspicion, ServerFile, ServerFiles, is_at, missing_voters};
use crate::select::discover::FoundFiles;
use crate::shared::prelude::*;
use crate::shared::properties::owner::{self, PropertyFileOwner};
use crate::shared::properties::same_node;

pub(super) fn decide(servers: &mut ServerFiles) {
    // Until it is shown to run, a copy is no evidence for another one.
    servers.decide(|servers, copy| match &copy.suspicion {
        Some(PathSuspicion::Copy(original)) if is_of_other_cluster(servers, copy, original) => None,
        Some(PathSuspicion::Copy(original) | PathSuspicion::Backup(original)) if !copy.is_known_to_run() => {
            Some(FileVerdict::SetAside { what: by_name(original), is_guess: false })
        }
        _ => None,
    });
    servers.decide(as_own_node);
    servers.decide(as_unedited_copy);
    servers.decide(in_backup_folder);
}

/// Has it other voters than its `original`, and is on another host?
fn is_of_other_cluster(servers: &ServerFiles, copy: &ServerFile, original: &str) -> bool {
    let path = path::child(copy.folder(), original);
    let Some(original) = servers.at(&path) else { return false };
    copy.node.quorum_spans_hosts()
        && !same_node::share_quorum(&copy.node, &original.node)
        && same_node::have_own_hosts(&copy.node, &original.node)
}

fn by_name(original: &str) -> String {
    format!("a copy of {original}, based on its name")
}

/// The copies of other files than those of servers. There, only the name can decide.
pub(super) fn without_nodes(
    reader: &mut Reader<'_>,
    found: &FoundFiles,
    servers: &ServerFiles,
) -> HashSet<FileId> {
    let with_nodes: HashSet<FileId> = servers.all.iter().map(|server| server.file).collect();

    let mut copies = HashSet::default();
    for (Candidate { path, role, .. }, file) in &found.files {
        if matches!(role, Role::Properties | Role::Yaml)
            && !with_nodes.contains(file)
            && let Some(PathSuspicion::Copy(original) | PathSuspicion::Backup(original)) =
                servers::suspect_name(found, path)
            && !servers::is_declared(reader, found, path, *file)
            && !is_collected_meta(reader, path, *file)
        {
            reader.log.note(path, false, by_name(&original));
            copies.insert(*file);
        }
    }
    copies
}

/// `meta (1).properties` says itself which node it is from.
fn is_collected_meta(reader: &mut Reader<'_>, name: &str, file: FileId) -> bool {
    reader.mentions(file, &["cluster.id"])
        && matches!(owner::of(name, &reader.parse(file)), Some(PropertyFileOwner::Directory))
}

/// The files near a copy that may be of its cluster.
#[derive(Default)]
struct Peers<'s> {
    running: Vec<&'s ServerFile>,
    /// There is a file for each voter, if the copies count.
    are_enough: bool,
}

impl<'s> Peers<'s> {
    /// Those in the nearest folder in which each voter has a file.
    fn of(servers: &'s ServerFiles, copy: &ServerFile) -> Peers<'s> {
        let voters = copy.node.quorum_addresses().map_or(0, |voters| voters.len());
        let is_peer = |other: &&ServerFile| {
            (other.runs() || other.is_named_like_copy()) && same_node::share_quorum(&copy.node, &other.node)
        };

        let mut peers = Peers::default();
        for folder in path::folders_above(&copy.path) {
            let mut files = Vec::from_iter(servers.below(folder).filter(is_peer));
            let are_enough = controllers(&files) >= voters;
            files.retain(|file| file.runs());

            // Further up, another cluster may use the same addresses.
            if peers.are_enough && controllers(&files) > voters || files.len() < peers.running.len() {
                break;
            }
            peers = Peers { running: files, are_enough };
            if missing_voters(&copy.node, &peers.running).is_empty() {
                break;
            }
        }
        peers
    }
}

fn controllers(files: &[&ServerFile]) -> usize {
    files.iter().flat_map(|file| file.nodes()).filter(|node| node.is_meant_as_controller()).count()
}

/// Was it copied from the folder of another host, and then left behind?
fn repeats_neighbour(servers: &ServerFiles, copy: &ServerFile) -> bool {
    let mut twins =
        servers.below(path::parent(copy.folder())).filter(|other| other.runs() && other.has_id_of(copy));
    same_node::coordinator(&copy.node).is_some()
        && twins.any(|twin| {
            same_node::share_quorum(&copy.node, &twin.node)
                && !same_node::have_own_places(&copy.node, &twin.node)
        })
}

/// A copy that was given an id or an address of its own.
fn as_own_node(servers: &ServerFiles, copy: &ServerFile) -> Option<FileVerdict> {
    let is_backup = match copy.suspicion {
        _ if copy.runs() || copy.node.id().is_none() => return None,
        Some(PathSuspicion::Copy(_)) => false,
        Some(PathSuspicion::Backup(_)) => true,
        Some(PathSuspicion::Folder(_)) | None => return None,
    };
    let running = Peers::of(servers, copy).running;
    let missing = missing_voters(&running.first()?.node, &running);
    let has_own_place = running.iter().all(|other| same_node::have_own_places(&copy.node, &other.node));

    let has_id_of_voter = missing.iter().any(|voter| copy.is_voter(voter));
    let is_at_voter = has_own_place && missing.iter().any(|voter| is_at(&copy.node, voter));
    // A backup may be from before the id or the address was corrected.
    let is_voter = if is_backup { has_id_of_voter && is_at_voter } else { has_id_of_voter || is_at_voter };
    if is_voter {
        return Some(FileVerdict::Needed {
            why: "is named like a backup, but is the only file for one of the voters",
            is_assumed: false,
        });
    }

    let has_own_id = !running.iter().any(|other| other.has_id_of(copy)) && !repeats_neighbour(servers, copy);
    if !is_backup && has_own_id && (has_own_place || same_node::ports(&copy.node).is_none()) {
        return Some(FileVerdict::Needed {
            why: "is named like a backup, but has its own node id",
            is_assumed: false,
        });
    }
    None
}

/// A copy that still has the id of another node.
fn as_unedited_copy(servers: &ServerFiles, copy: &ServerFile) -> Option<FileVerdict> {
    if copy.runs() || copy.node.id().is_none() || !copy.is_named_like_copy() {
        return None;
    }
    let peers = Peers::of(servers, copy);
    let twin = peers.running.iter().find(|other| other.has_id_of(copy))?;
    let has_folder_per_host = peers.running.iter().any(|other| other.folder() != copy.folder());
    if has_folder_per_host || !same_node::have_same_keys(&copy.node, &twin.node) {
        return None;
    }

    let assume = |why| FileVerdict::Needed { why, is_assumed: true };
    let is_among_nodes = peers.running.iter().any(|other| !other.has_id_of(copy));
    if copy.node.is_meant_as_controller() && copy.node.quorum_list().is_some() {
        let lacks_voter = !missing_voters(&copy.node, &peers.running).is_empty();
        let is_for_voter = lacks_voter && (peers.are_enough || is_among_nodes);
        return is_for_voter
            .then(|| assume("duplicates another node, and is assumed to be a voter that has no other file"));
    }

    let is_further_node = if same_node::coordinator(&copy.node).is_none() {
        // Nobody keeps several backups of a few lines.
        servers.below(copy.folder()).filter(|other| other.is_named_like_copy()).count() > 1
    } else {
        let follows_copy = peers.running.iter().any(|other| other.is_named_like_copy());
        is_among_nodes && (follows_copy || same_node::have_own_places(&copy.node, &twin.node))
    };
    is_further_node.then(|| assume("repeats a node id, and is assumed to be an additional node"))
}

/// A file in `backup/` that repeats a node of a cluster outside of it. The backup of a whole cluster is checked as a cluster.
fn in_backup_folder(servers: &ServerFiles, copy: &ServerFile) -> Option<FileVerdict> {
    let Some(PathSuspicion::Folder(folder)) = &copy.suspicion else { return None };
    if !copy.runs() || copy.is_declared || copy.node.id().is_none() {
        return None;
    }

    let peers =
        servers.below(path::parent(folder)).filter(|other| same_node::share_quorum(&copy.node, &other.node));
    let (inside, mut outside): (Vec<&ServerFile>, Vec<&ServerFile>) =
        peers.partition(|other| path::is_below(&other.path, folder));
    outside.retain(|other| other.runs() && !matches!(other.suspicion, Some(PathSuspicion::Folder(_))));

    // `host2 - Copy` may have been made for the third host.
    let may_be_for_voter =
        !by_name::is_of_backup(path::file_name(folder)) && !missing_voters(&copy.node, &outside).is_empty();
    if may_be_for_voter || missing_voters(&copy.node, &inside).is_empty() {
        return None;
    }

    let twin = outside
        .iter()
        .find(|other| other.has_id_of(copy) && !same_node::have_own_places(&copy.node, &other.node))?;
    let original = twin.path.strip_prefix(path::parent(folder))?.trim_start_matches('/');
    Some(FileVerdict::SetAside { what: format!("a backup of {original}"), is_guess: true })
}

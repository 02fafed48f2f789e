//! Files in one folder that set up the same node in different ways, such as `server-ssl` and `server-sasl`. Only one of
//! them runs at a time, so they do not share an id within a cluster.

use super::servers::{FileVerdict, PathSuspicion, ServerFile, ServerFiles, is_at, missing_voters};
use crate::shared::prelude::*;
use crate::shared::properties::same_node;
use kraftlint_reading::compose;

pub(super) fn decide(servers: &mut ServerFiles) {
    let mut by_id: HashMap<_, Vec<usize>> = HashMap::default();
    for (at, server) in servers.all.iter().enumerate() {
        if server.node.id().is_some() && may_be_variant(server) {
            by_id.entry(place(server)).or_default().push(at);
        }
    }
    by_id.retain(|_, twins| twins.len() > 1);
    for twins in by_id.values_mut() {
        twins.sort_by_cached_key(|at| servers.all.get(*at).map(rank));
    }

    servers.decide(|servers, server| {
        let twins = by_id.get(&place(server))?;
        let is_whole_cluster =
            server.node.quorum_list().is_some() && missing_voters(&server.node, &[server]).is_empty();
        if is_whole_cluster || !may_be_variant(server) {
            return None;
        }

        let twins = twins.iter().filter_map(|at| servers.all.get(*at));
        let main = twins
            .take_while(|_| servers.may_compare())
            .find(|other| same_node::share_quorum(&server.node, &other.node))?;
        if main.file == server.file {
            return None;
        }
        verdict(servers, server, main)
    });
    follow_other_hosts(servers);
}

/// A compose file that is a variant on one host is one on the others too, even if it has a wrong id there.
fn follow_other_hosts(servers: &mut ServerFiles) {
    let key = |server: &ServerFile| {
        (path::parent(server.folder()).to_owned(), path::file_name(&server.path).to_owned())
    };

    let mut known = HashMap::default();
    for (at, server) in servers.all.iter().enumerate() {
        if server.is_compose && matches!(server.verdict, FileVerdict::Variant { .. }) {
            known.insert(key(server), at);
        }
    }
    if known.is_empty() {
        return;
    }

    servers.decide(|servers, server| {
        let other = servers.all.get(*known.get(&key(server))?)?;
        let FileVerdict::Variant { of, group } = &other.verdict else { return None };
        let main = path::child(server.folder(), of);
        let is_alike = may_be_variant(server)
            && same_node::share_quorum(&server.node, &other.node)
            && servers.below(server.folder()).any(|beside| beside.path == main);
        is_alike.then(|| FileVerdict::Variant { of: of.clone(), group: group.clone() })
    });
}

/// What the variants of one node share.
fn place(server: &ServerFile) -> (String, bool, Option<i32>) {
    (server.folder().to_owned(), server.is_compose, server.node.id())
}

/// A copy that is still here was found to be needed, or the user has named it.
fn may_be_variant(server: &ServerFile) -> bool {
    matches!(server.verdict, FileVerdict::Runs)
        && !matches!(server.suspicion, Some(PathSuspicion::Copy(_) | PathSuspicion::Backup(_)))
}

/// The lowest stays with the other nodes: a file that is used, has a plain name, and is numbered like them.
fn rank(server: &ServerFile) -> (bool, usize, bool, bool) {
    let is_default = compose::is_default_file(path::file_name(&server.path));
    (server.users.is_empty(), words(server).len(), by_name::number(&server.path).is_none(), !is_default)
}

fn words(server: &ServerFile) -> Vec<String> {
    by_name::variant(path::file_name(&server.path))
}

fn verdict(servers: &ServerFiles, server: &ServerFile, main: &ServerFile) -> Option<FileVerdict> {
    let run_together =
        server.users.iter().any(|user| main.users.contains(user)) && words(server) == words(main);
    if run_together || server.node.roles() != main.node.roles() {
        return None;
    }
    if !is_variant(servers, server, main) || is_for_missing_voter(servers, server, main) {
        return None;
    }
    if may_be_for_missing_voter(servers, server, main) {
        return Some(FileVerdict::ForMissingVoter);
    }

    let words = words(server);
    let group = if words.is_empty() { path::file_name(&server.path).to_owned() } else { words.join("-") };
    Some(FileVerdict::Variant { of: path::file_name(&main.path).to_owned(), group })
}

/// Is one of the two the file of a voter that has no other?
fn is_for_missing_voter(servers: &ServerFiles, server: &ServerFile, main: &ServerFile) -> bool {
    if !server.node.is_meant_as_controller() {
        return false;
    }
    let beside = Vec::from_iter(servers.below(server.folder()).filter(|other| other.runs()));
    let missing = missing_voters(&server.node, &beside);

    if same_node::have_own_places(&server.node, &main.node)
        && missing.iter().any(|voter| is_at(&server.node, voter) || is_at(&main.node, voter))
    {
        return true;
    }

    let is_plain_copy = words(server) == words(main) || same_node::have_same_keys(&server.node, &main.node);
    !missing.is_empty() && is_plain_copy && beside.iter().any(|other| !other.has_id_of(server))
}

/// Whether nothing but their id makes variants of two property files, while a voter that they list has no file.
fn may_be_for_missing_voter(servers: &ServerFiles, server: &ServerFile, main: &ServerFile) -> bool {
    let is_unused_beside_used = server.users.is_empty() && !main.users.is_empty();
    if server.is_compose || is_unused_beside_used || words(server) != words(main) {
        return false;
    }
    let voters = same_node::named_voters(&main.node);
    if !same_node::named_voters(&server.node).iter().any(|voter| voters.contains(voter)) {
        return false;
    }

    let beside = Vec::from_iter(servers.below(server.folder()).filter(|other| other.runs()));
    same_node::may_be_two_voters(&server.node, &main.node)
        && [server, main].iter().any(|one| !missing_voters(&one.node, &beside).is_empty())
}

fn is_variant(servers: &ServerFiles, server: &ServerFile, main: &ServerFile) -> bool {
    let (node, other) = (&server.node, &main.node);
    if words(server) != words(main) {
        // `server-5-new` is one more machine, however it is tuned.
        let is_renumbered = by_name::number(&server.path) != by_name::number(&main.path);
        if is_renumbered && same_node::have_own_hosts(node, other) && node.quorum_spans_hosts() {
            return false;
        }
        return !same_node::have_own_places(node, other) || !same_node::have_same_keys(node, other);
    }
    let is_numbered = by_name::number(&server.path).is_some() || by_name::names_host(stem(server));
    if is_numbered || same_node::coordinator(node).is_none() {
        return false;
    }
    if server.is_compose {
        // With the same keys, it may be an unedited copy for another host.
        return !same_node::have_own_places(node, other)
            && (!same_node::have_same_keys(node, other) || has_folder_per_host(servers, server));
    }

    // `server-1.properties` and `server-2.properties` were made from `server.properties`.
    if by_name::number(&main.path).is_some_and(|number| number <= 1) {
        return server.users.is_empty() && !same_node::have_own_hosts(node, other);
    }
    if same_node::have_own_places(node, other) {
        return false;
    }
    if server.users.is_empty() && !main.users.is_empty() {
        return true;
    }

    // In ZooKeeper mode, there is no voter list to show that each of them is a whole cluster.
    !same_node::have_own_data(node, other)
        && (same_node::zookeeper(node).is_some() || !same_node::have_same_tuning(node, other))
}

fn has_folder_per_host(servers: &ServerFiles, server: &ServerFile) -> bool {
    let mut others =
        servers.below(path::parent(server.folder())).filter(|other| other.folder() != server.folder());
    others.any(|other| !other.has_id_of(server) && same_node::share_quorum(&server.node, &other.node))
}

fn stem(server: &ServerFile) -> &str {
    let name = path::file_name(&server.path);
    name.rsplit_once('.').map_or(name, |(stem, _)| stem)
}

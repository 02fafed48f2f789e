//! Files in one folder that set up the same node in different ways, such as `server-ssl` and `server-sasl`. Only one of
//! them runs at a time, so they do not share an id within a cluster.

use super::servers::{MOST_COMPARED, Server, Servers, Suspicion, Verdict, is_at, missing_voters};
use crate::shared::prelude::*;
use crate::shared::{file_names, likeness};
use model::quorum;

pub(super) fn decide(servers: &mut Servers) {
    let mut by_id: HashMap<(&str, bool, i32), Vec<usize>> = HashMap::default();
    for (at, server) in servers.all.iter().enumerate() {
        if let Some(id) = server.node.id()
            && may_be_variant(server)
        {
            by_id.entry((server.folder(), server.is_compose, id)).or_default().push(at);
        }
    }

    let mut verdicts = Vec::new();
    for twins in by_id.values().filter(|twins| (2..=MOST_COMPARED).contains(&twins.len())) {
        let mut twins = Vec::from_iter(twins.iter().filter_map(|at| Some((*at, servers.all.get(*at)?))));
        twins.sort_by_cached_key(|(_, server)| rank(server));

        for (at, server) in &twins {
            let first = twins.iter().find(|(_, other)| likeness::share_quorum(&server.node, &other.node));
            if let Some((_, main)) = first.filter(|(first, _)| first != at) {
                verdicts.extend(verdict(servers, server, main).map(|verdict| (*at, verdict)));
            }
        }
    }

    for (at, verdict) in verdicts {
        if let Some(server) = servers.all.get_mut(at) {
            server.verdict = verdict;
        }
    }
}

/// A copy that is still here was found to be needed, or the user has named it.
fn may_be_variant(server: &Server) -> bool {
    matches!(server.verdict, Verdict::Runs)
        && !matches!(server.suspicion, Some(Suspicion::Copy(_) | Suspicion::Backup(_)))
}

/// The lowest stays with the other nodes: a file that is used, has a plain name, and is numbered like them.
fn rank(server: &Server) -> (bool, usize, bool) {
    (server.users.is_empty(), words(server).len(), file_names::number(&server.path).is_none())
}

fn words(server: &Server) -> Vec<String> {
    file_names::variant(path::file_name(&server.path))
}

fn verdict(servers: &Servers, server: &Server, main: &Server) -> Option<Verdict> {
    let is_whole_cluster =
        quorum::list(&server.node).is_some() && missing_voters(&server.node, &[server]).is_empty();
    let run_together =
        server.users.iter().any(|user| main.users.contains(user)) && words(server) == words(main);
    if is_whole_cluster || run_together || server.node.roles() != main.node.roles() {
        return None;
    }
    if is_for_missing_voter(servers, server, main) || !is_variant(server, main) {
        return None;
    }

    let words = words(server);
    let group = if words.is_empty() { path::file_name(&server.path).to_owned() } else { words.join("-") };
    Some(Verdict::Variant { of: path::file_name(&main.path).to_owned(), group })
}

/// Is one of the two the file of a voter that has no other?
fn is_for_missing_voter(servers: &Servers, server: &Server, main: &Server) -> bool {
    if !quorum::is_meant_as_controller(&server.node) {
        return false;
    }
    let beside = Vec::from_iter(servers.below(server.folder()).filter(|other| other.runs()));
    let missing = missing_voters(&server.node, &beside);

    if likeness::have_own_places(&server.node, &main.node)
        && missing.iter().any(|voter| is_at(&server.node, voter) || is_at(&main.node, voter))
    {
        return true;
    }

    let is_plain_copy = words(server) == words(main) || likeness::have_same_keys(&server.node, &main.node);
    !missing.is_empty() && is_plain_copy && beside.iter().any(|other| !other.has_id_of(server))
}

fn is_variant(server: &Server, main: &Server) -> bool {
    let (node, other) = (&server.node, &main.node);
    if words(server) != words(main) {
        return !likeness::have_own_places(node, other) || !likeness::have_same_keys(node, other);
    }
    let is_numbered = file_names::number(&server.path).is_some() || model::names_host(stem(server));
    if is_numbered || server.is_compose || likeness::coordinator(node).is_none() {
        return false;
    }

    // `server-1.properties` and `server-2.properties` were made from `server.properties`.
    if file_names::number(&main.path).is_some_and(|number| number <= 1) {
        return server.users.is_empty() && !likeness::have_own_hosts(node, other);
    }
    if likeness::have_own_places(node, other) {
        return false;
    }
    if server.users.is_empty() && !main.users.is_empty() {
        return true;
    }

    // In ZooKeeper mode, there is no voter list to show that each of them is a whole cluster.
    !likeness::have_own_data(node, other)
        && (likeness::zookeeper(node).is_some() || !likeness::have_same_tuning(node, other))
}

fn stem(server: &Server) -> &str {
    let name = path::file_name(&server.path);
    name.rsplit_once('.').map_or(name, |(stem, _)| stem)
}

//! Files in one folder that set up the same node in different ways, such as `server-ssl` and `server-sasl`. Only one of
//! them runs at a time, so they do not share an id within a cluster.

use super::servers::{Server, Servers, Suspicion, Verdict, is_at, missing_voters};
use crate::shared::likeness;
use crate::shared::prelude::*;
use model::quorum;

pub(super) fn decide(servers: &mut Servers) {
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
            quorum::list(&server.node).is_some() && missing_voters(&server.node, &[server]).is_empty();
        if is_whole_cluster || !may_be_variant(server) {
            return None;
        }

        let twins = twins.iter().filter_map(|at| servers.all.get(*at));
        let main = twins
            .take_while(|_| servers.may_compare())
            .find(|other| likeness::share_quorum(&server.node, &other.node))?;
        if main.file == server.file {
            return None;
        }
        verdict(servers, server, main)
    });
}

/// What the variants of one node share.
fn place(server: &Server) -> (String, bool, Option<i32>) {
    (server.folder().to_owned(), server.is_compose, server.node.id())
}

/// A copy that is still here was found to be needed, or the user has named it.
fn may_be_variant(server: &Server) -> bool {
    matches!(server.verdict, Verdict::Runs)
        && !matches!(server.suspicion, Some(Suspicion::Copy(_) | Suspicion::Backup(_)))
}

/// The lowest stays with the other nodes: a file that is used, has a plain name, and is numbered like them.
fn rank(server: &Server) -> (bool, usize, bool) {
    (server.users.is_empty(), words(server).len(), by_name::number(&server.path).is_none())
}

fn words(server: &Server) -> Vec<String> {
    by_name::variant(path::file_name(&server.path))
}

fn verdict(servers: &Servers, server: &Server, main: &Server) -> Option<Verdict> {
    let run_together =
        server.users.iter().any(|user| main.users.contains(user)) && words(server) == words(main);
    if run_together || server.node.roles() != main.node.roles() {
        return None;
    }
    if !is_variant(server, main) || is_for_missing_voter(servers, server, main) {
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
    let is_numbered = by_name::number(&server.path).is_some() || by_name::names_host(stem(server));
    if is_numbered || server.is_compose || likeness::coordinator(node).is_none() {
        return false;
    }

    // `server-1.properties` and `server-2.properties` were made from `server.properties`.
    if by_name::number(&main.path).is_some_and(|number| number <= 1) {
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

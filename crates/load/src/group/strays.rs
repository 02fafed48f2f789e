//! Finds the cluster of nodes that a fault has cut off from it.
//!
//! Voters and ids are what joins nodes, so a wrong voter or a repeated id would put its node in a cluster of its own, where no rule
//! could compare it with the others. Such a *stray* joins the nodes beside it that name nearly the same quorum.

use std::collections::BTreeMap;

use crate::shared::likeness::{have_own_data, have_own_ports, have_same_tuning};
use crate::shared::prelude::*;
use model::quorum::{self, Address};
use model::{Cluster, Naming, Stack};

/// More clusters than this in one place are a collection of examples. An incomplete one is still reported as such.
const MAX_COMPARED: usize = 16;

/// Moves the nodes of incomplete clusters to the cluster that they were meant for.
pub(crate) fn bring_home(clusters: &mut Vec<Cluster>, model: &Model, sources: &Sources) {
    if clusters.len() < 2 || !clusters.iter().any(|cluster| may_be_stray(model, cluster)) {
        return;
    }
    let by_name = |node: &Node| Some(Naming::of_file(node, sources).stem);
    let by_folder = |node: &Node| node.process.is_none().then(|| node.folder.clone());
    for place in [&by_name as &dyn Fn(&Node) -> Option<String>, &by_folder, &series] {
        // For each place, the clusters there, each with its first node there.
        let mut places: BTreeMap<String, BTreeMap<usize, &Node>> = BTreeMap::new();
        for (at, cluster) in clusters.iter().enumerate() {
            for node in
                nodes(model, cluster).filter(|node| quorum::needs_controllers(node) && node.id().is_some())
            {
                if let Some(place) = place(node) {
                    places.entry(place).or_default().entry(at).or_insert(node);
                }
            }
        }
        for near in places.values().filter(|near| (2..=MAX_COMPARED).contains(&near.len())) {
            for stray in near.keys() {
                let Some(home) = home(clusters, *stray, near, model) else { continue };
                let Ok([stray, home]) = clusters.get_disjoint_mut([*stray, home]) else { continue };
                let moved = nodes(model, stray).map(|n| {
                    format!("{} is beside them, and names the same or nearly the same quorum", n.name)
                });
                home.evidence.extend(moved);
                home.nodes.append(&mut stray.nodes);
                home.nodes.order();
            }
        }
        clusters.retain(|cluster| !cluster.nodes.is_empty());
    }
}

/// What `stream1/server` and `stream2/server` have in common, if their folders are named after their hosts.
fn series(node: &Node) -> Option<String> {
    let name = path::file_name(&node.folder);
    let is_advertised =
        node.advertised().is_some_and(|(_, all)| all.iter().any(|one| one.host() == Some(name)));
    let is_listed = node.voters().is_some_and(|(_, all)| all.iter().any(|one| one.host() == Some(name)));
    (is_advertised || is_listed)
        .then(|| path::child(path::parent(&node.folder), &reading::by_name::series(name)))
}

/// A copy of the only controller is complete by itself, and may have taken some of the brokers in its folder.
fn may_be_stray(model: &Model, cluster: &Cluster) -> bool {
    let mut controllers = nodes(model, cluster).filter(|node| node.is_controller());
    let may_be_copy =
        controllers.next().is_some_and(|only| !only.is_broker()) && controllers.next().is_none();
    !cluster.nodes.is_empty() && (!stands_alone(model, cluster) || may_be_copy)
}

/// A voter with the address of a broker makes that broker look complete.
fn stands_alone(model: &Model, cluster: &Cluster) -> bool {
    let is_voter = |node: &Node| {
        quorum::may_be_controller(node)
            || node.voters().zip(node.id()).is_none_or(|((_, voters), id)| voters.get(id).is_some())
    };
    cluster.complete && nodes(model, cluster).any(is_voter)
}

fn nodes<'m>(model: &'m Model, cluster: &Cluster) -> impl Iterator<Item = &'m Node> {
    cluster.nodes.iter().filter_map(|n| model.node(*n))
}

/// The cluster among those `near` that fits the one `at` best. `None` if two complete ones fit equally well.
fn home(clusters: &[Cluster], at: usize, near: &BTreeMap<usize, &Node>, model: &Model) -> Option<usize> {
    let stray = clusters.get(at).filter(|c| may_be_stray(model, c))?;
    let node = *near.get(&at)?;
    let ids: HashMap<i32, &Node> = nodes(model, stray).filter_map(|n| Some((n.id()?, n))).collect();
    let is_variant =
        |other: &Node| other.id().and_then(|id| ids.get(&id)).is_some_and(|own| !are_two(own, other));
    let rank = |(other, peer): (&usize, &&Node)| {
        let cluster = clusters.get(*other).filter(|c| *other != at && !c.nodes.is_empty())?;
        let completes_it = !cluster.complete && are_all_voters(model, stray, cluster)
            || was_left_unedited(model, stray, cluster)
            || was_left_unedited(model, cluster, stray);
        let likeness = likeness(node, peer).or(completes_it.then_some(Likeness::Near))?;
        let has_other_id =
            node.written_cluster_id().zip(peer.written_cluster_id()).is_some_and(|(a, b)| a != b);
        let is_copy = || {
            let is_beside = node.process.is_none() && node.folder == peer.folder;
            likeness == Likeness::Same
                && cluster.nodes.len() > 1
                && (stray.nodes.len() == 1 || is_beside)
                && are_siblings(node, peer)
        };
        // Without the controllers, nothing shows that another quorum is a wrong one.
        let fits = (cluster.complete || completes_it || likeness == Likeness::Same)
            && (!stands_alone(model, stray) || is_copy())
            && !has_other_id
            && model.together(node, peer)
            && !nodes(model, cluster).any(is_variant);
        let needs_brokers = nodes(model, cluster).any(|n| n.is_controller() && !n.is_broker());
        fits.then_some(((cluster.complete, likeness, needs_brokers), *other))
    };
    let mut ranked: Vec<_> = near.iter().filter_map(rank).collect();
    ranked.order();
    let (best @ (is_complete, ..), home) = ranked.pop()?;
    (!is_complete || ranked.last().is_none_or(|(second, _)| *second != best)).then_some(home)
}

/// Do both list the same ids, and have exactly one controller for each between them?
fn are_all_voters(model: &Model, stray: &Cluster, home: &Cluster) -> bool {
    let controllers =
        || nodes(model, stray).chain(nodes(model, home)).filter(|node| quorum::is_meant_as_controller(node));
    let mut ids = Vec::from_iter(controllers().filter_map(Node::id));
    ids.order();
    ids.len() > 1 && controllers().all(|node| node.voter_ids().as_ref() == Some(&ids))
}

/// Is `single` one node that still has the list of Kafka's sample file, or none, but is meant for the cluster beside it?
fn was_left_unedited(model: &Model, single: &Cluster, home: &Cluster) -> bool {
    let ([only], [first, _, ..]) = (single.nodes.as_slice(), home.nodes.as_slice()) else { return false };
    let Some((node, peer)) = model.node(*only).zip(model.node(*first)) else { return false };
    let has_sample = matches!(quorum::addresses(node).as_deref(), Some([entry]) if entry.host == "localhost");
    let has_none =
        quorum::list(node).is_none() && node.is_complete() && node.is_broker() && !node.is_controller();
    if !(has_sample || has_none)
        || !quorum::spans_hosts(peer)
        || nodes(model, home).any(|other| other.id() == node.id())
    {
        return false;
    }

    let is_one_project = node.process.zip(peer.process).is_some_and(|(a, b)| a.deployment == b.deployment);
    let is_one_series = series(node).is_some_and(|own| Some(own) == series(peer));
    if !is_one_project && !is_one_series && !Naming::of(&node.name).is_numbered() {
        return false;
    }
    if node.is_controller() {
        return !home.complete && peer.voter_ids().zip(node.id()).is_some_and(|(ids, id)| ids.contains(&id));
    }
    home.complete && (node.stack == Stack::Container || node.says_where_it_is())
}

fn are_siblings(a: &Node, b: &Node) -> bool {
    Naming::of(&a.name).is_sibling_of(&Naming::of(&b.name))
}

/// Are two nodes with one id meant to run side by side? Otherwise they are one node in two configurations.
fn are_two(a: &Node, b: &Node) -> bool {
    let is_one_project = a.process.zip(b.process).is_some_and(|(a, b)| a.deployment == b.deployment);
    // Files that are variants by their names were set apart before.
    let are_brokers_beside = a.process.is_none() && a.folder == b.folder && !a.is_controller();

    if are_siblings(a, b) {
        return true;
    }
    if have_own_ports(a, b) {
        return a.roles() == b.roles() && (have_own_data(a, b) || is_one_project);
    }
    are_brokers_beside && have_same_tuning(a, b)
}

/// How much the quorums that two nodes name have in common.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
enum Likeness {
    /// They differ only in ids, only in ports, or in the host of their only entry.
    Near,
    /// They have an entry in common.
    Overlapping,
    Same,
}

fn likeness(stray: &Node, peer: &Node) -> Option<Likeness> {
    let (own, theirs) = (quorum::addresses(stray)?, quorum::addresses(peer)?);
    if own == theirs {
        return Some(Likeness::Same);
    }
    if own.iter().any(|entry| theirs.binary_search(entry).is_ok()) {
        return Some(Likeness::Overlapping);
    }
    let all = |same: fn(&Address<'_>, &Address<'_>) -> bool| {
        own.len() == theirs.len() && own.iter().zip(&theirs).all(|(a, b)| same(a, b))
    };
    let is_near = match (own.as_slice(), theirs.as_slice()) {
        ([a], [b]) if a.host != b.host => {
            let (name, other) = (Naming::of(&stray.name), Naming::of(&peer.name));
            // Kafka's own sample files have localhost, and often stay beside the one that was edited.
            let is_sample =
                |entry: &Address<'_>, name: &Naming| entry.host == "localhost" && !name.is_numbered();
            (a.id, a.port) == (b.id, b.port)
                && name.is_sibling_of(&other)
                && !is_sample(a, &name)
                && !is_sample(b, &other)
        }
        _ => all(|a, b| a.host == b.host) && (all(|a, b| a.id == b.id) || all(|a, b| a.port == b.port)),
    };
    is_near.then_some(Likeness::Near)
}

//! Finds the cluster of nodes that a fault has cut off from it.
//!
//! Voters and ids are what joins nodes, so a wrong voter or a repeated id would put its node in a cluster of its own, where no rule
//! could compare it with the others. Such a *stray* joins the nodes beside it that name nearly the same quorum. If its property file only
//! shares the address of a voter with them, the join is a guess.

use std::cmp::Reverse;
use std::collections::BTreeMap;

use crate::shared::prelude::*;
use crate::shared::properties::same_node::{
    self, have_different_log_dirs, have_disjoint_ports, have_same_tuning,
};
use kraftlint_model::kafka::quorum::ControllerAddress;
use kraftlint_model::{Cluster, NetworkStack, NodeNameParts};

/// More clusters than this in one place are a collection of examples. An incomplete one is still reported as such.
const MAX_COMPARED: usize = 16;

/// For each place, the positions of the clusters that have nodes there, each with the first of these nodes.
type Places<'m, K> = BTreeMap<K, BTreeMap<usize, &'m Node>>;

/// Moves strays to the cluster that they were meant for. Returns the nodes of each stray for which that is a guess.
pub(crate) fn join_strays(
    clusters: &mut Vec<Cluster>,
    model: &Model,
    sources: &Sources,
) -> Vec<Vec<NodeRef>> {
    if clusters.len() < 2 {
        return Vec::new();
    }
    if clusters.iter().any(|cluster| may_be_stray(model, cluster)) {
        let by_name = |node: &Node| Some(NodeNameParts::of_file(node, sources).stem);
        let by_folder = |node: &Node| node.process.is_none().then(|| node.folder.clone());
        for place in [&by_name as &dyn Fn(&Node) -> Option<String>, &by_folder, &series] {
            move_to_like_quorum(clusters, model, place);
        }
    }
    move_to_same_voter(clusters, model, sources)
}

/// Moves each stray to the cluster in the same `place` that names the same or nearly the same quorum.
fn move_to_like_quorum(clusters: &mut Vec<Cluster>, model: &Model, place: &dyn Fn(&Node) -> Option<String>) {
    let places = places(clusters, model, place);
    for near in places.values().filter(|near| (2..=MAX_COMPARED).contains(&near.len())) {
        for stray in near.keys() {
            if let Some(home) = best_home(clusters, *stray, near, model) {
                move_nodes(
                    clusters,
                    [*stray, home],
                    model,
                    "is next to the other nodes and lists the same or nearly the same voters",
                );
            }
        }
    }
    clusters.retain(|cluster| !cluster.nodes.is_empty());
}

/// Joins the property files of one folder and stage that list a voter at the same address, unless they are variants.
fn move_to_same_voter(clusters: &mut Vec<Cluster>, model: &Model, sources: &Sources) -> Vec<Vec<NodeRef>> {
    let places = places(clusters, model, |node| {
        let is_file = node.process.is_none() && node.host.is_none();
        let voters = if is_file { same_node::unambiguous_voters(node) } else { Vec::new() };
        let variant = || by_name::variant_words(path::file_name(sources.name(node.anchor.file)));
        voters.into_iter().map(move |voter| (&node.folder, variant(), voter))
    });

    let mut guessed = Vec::new();
    for near in places.values() {
        let size = |at: usize| clusters.get(at).map_or(0, |cluster| cluster.nodes.len());
        let Some((&home, peer)) = near.iter().min_by_key(|(at, _)| Reverse(size(**at))) else { continue };
        for (&stray, node) in near.iter().filter(|(at, _)| **at != home) {
            let Some((own, other)) = clusters.get(stray).zip(clusters.get(home)) else { continue };
            if belongs_to(model, own, other, [node, peer]) {
                guessed.push(own.nodes.clone());
                move_nodes(
                    clusters,
                    [stray, home],
                    model,
                    "is next to the other nodes and lists the same voter, so it is assumed to belong here",
                );
            }
        }
    }
    clusters.retain(|cluster| !cluster.nodes.is_empty());
    guessed
}

fn places<'m, K: Ord, I: IntoIterator<Item = K>>(
    clusters: &[Cluster],
    model: &'m Model,
    of: impl Fn(&'m Node) -> I,
) -> Places<'m, K> {
    let mut places = Places::new();
    for (at, cluster) in clusters.iter().enumerate() {
        for node in nodes(model, cluster).filter(|node| node.needs_controllers() && node.id().is_some()) {
            for place in of(node) {
                places.entry(place).or_default().entry(at).or_insert(node);
            }
        }
    }
    places
}

/// Empties the first of two clusters into the second. `why` follows the name of each node in the evidence.
fn move_nodes(clusters: &mut [Cluster], positions: [usize; 2], model: &Model, why: &str) {
    let Ok([stray, home]) = clusters.get_disjoint_mut(positions) else { return };
    home.evidence.extend(nodes(model, stray).map(|node| format!("{} {why}", node.name)));
    home.nodes.append(&mut stray.nodes);
    home.nodes.order();
}

/// Whether `stray` is meant for `home`, given a node of each that lists the same voter.
fn belongs_to(model: &Model, stray: &Cluster, home: &Cluster, [node, peer]: [&Node; 2]) -> bool {
    // Two whole clusters stay apart, even if one of their files has the list of the other.
    let is_whole = |cluster: &Cluster| cluster.is_complete && cluster.nodes.len() > 1;
    if stray.nodes.is_empty() || is_whole(stray) && is_whole(home) {
        return false;
    }

    let peer = nodes(model, home).find(|other| other.id() == node.id()).unwrap_or(peer);
    let (ours, theirs) = (path::file_name(&node.name), path::file_name(&peer.name));
    if by_name::is_backup_name(ours)
        || by_name::is_backup_name(theirs)
        || by_name::are_alternatives(ours, theirs)
    {
        return false;
    }

    let lacks_voter = !stray.is_complete || !home.is_complete;
    if !lacks_voter && node.id() == peer.id() && are_alternatives_of_one_node(node, peer) {
        return false;
    }
    same_node::have_disjoint_hosts(node, peer)
        || have_own_numbers(node, peer)
        || lacks_voter && (node.id() != peer.id() || same_node::may_be_two_voters(node, peer))
}

/// Whether two files with one id and a whole quorum each are two ways to run one node. That is so if they advertise the same host, or
/// have names such as `server-aws` and `server-gcp`, which neither count nodes nor name their hosts.
fn are_alternatives_of_one_node(a: &Node, b: &Node) -> bool {
    let (ours, theirs) = (path::file_name(&a.name), path::file_name(&b.name));
    // `broker1` and `broker2` may be unedited copies, while `kafka-37` and `kafka-40` are releases.
    let are_first_nodes =
        are_siblings(a, b) && [ours, theirs].iter().all(|name| by_name::number_in_file_name(name) < Some(10));
    if are_first_nodes || asks_for_replicas(a) && asks_for_replicas(b) {
        return false;
    }

    let hosts = HashSet::from_iter(same_node::advertised_addresses(a).map(|(host, _)| host));
    let mut shared = same_node::advertised_addresses(b).filter(|(host, _)| hosts.contains(host));
    if shared.any(|(host, _)| !address::is_loopback(&host)) && !same_node::have_disjoint_ports(a, b) {
        return true;
    }

    let is_copy = |name: &str| by_name::original_of_copy(name).is_some();
    let are_counted =
        by_name::differ_in_number(ours, theirs) || are_siblings(a, b) || ours.len().max(theirs.len()) == 1;
    !(are_counted || is_copy(ours) || is_copy(theirs) || names_its_host(a) && names_its_host(b))
}

/// Whether a node sets a replication factor above 1, and so expects other brokers.
fn asks_for_replicas(node: &Node) -> bool {
    let factors = node.settings.iter().filter(|setting| setting.key().ends_with(".replication.factor"));
    factors.filter_map(|setting| setting.value.as_str().trim().parse::<i32>().ok()).any(|factor| factor > 1)
}

/// Whether a node's file is named after one of its hosts, as `oak.properties` is for `oak.example.com`.
fn names_its_host(node: &Node) -> bool {
    let name = path::file_name(&node.name);
    same_node::listener_hosts(node).any(|host| {
        let first_label = host.split('.').next().unwrap_or_default();
        name.contains(&*host)
            || name.split(['-', '_', '.']).any(|word| word == first_label)
            || name == first_label
    })
}

/// Whether the names of two nodes are numbered like `broker1` and `broker2`.
fn have_own_numbers(a: &Node, b: &Node) -> bool {
    let (ours, theirs) = (path::file_name(&a.name), path::file_name(&b.name));
    if NodeNameParts::of_path(ours).is_numbered()
        && NodeNameParts::of_path(ours).is_sibling_of(&NodeNameParts::of_path(theirs))
    {
        return true;
    }

    // Other words may name hosts, as `hadoop102` does, or several tries at one node, as `run1` and `test2` do.
    let numbers = by_name::host_number(ours).zip(by_name::host_number(theirs));
    numbers.is_some_and(|(own, other)| own != other)
        && by_name::differ_in_number(ours, theirs)
        && by_name::variant_words(ours).is_empty()
        && !same_node::have_same_host(a, b)
}

/// Returns what `stream1/server` and `stream2/server` have in common, if their folders are named after their hosts.
fn series(node: &Node) -> Option<String> {
    let name = path::file_name(&node.folder);
    let is_advertised =
        node.advertised().is_some_and(|(_, all)| all.iter().any(|one| one.host() == Some(name)));
    let is_listed = node.voters().is_some_and(|(_, all)| all.iter().any(|one| one.host() == Some(name)));
    (is_advertised || is_listed)
        .then(|| path::child(path::parent(&node.folder), &by_name::without_digits(name)))
}

/// Whether the cluster is incomplete, or only looks complete. A copy of the only controller is complete by itself, and may have taken
/// some of the brokers in its folder.
fn may_be_stray(model: &Model, cluster: &Cluster) -> bool {
    let mut controllers = nodes(model, cluster).filter(|node| node.is_controller());
    let may_be_copy =
        controllers.next().is_some_and(|only| !only.is_broker()) && controllers.next().is_none();
    !cluster.nodes.is_empty() && (!stands_alone(model, cluster) || may_be_copy)
}

/// Whether the cluster is complete and has a node that may be a voter. A voter entry with the address of a broker makes that
/// broker look complete.
fn stands_alone(model: &Model, cluster: &Cluster) -> bool {
    let is_voter = |node: &Node| {
        node.may_be_controller()
            || node.voters().zip(node.id()).is_none_or(|((_, voters), id)| voters.get(id).is_some())
    };
    cluster.is_complete && nodes(model, cluster).any(is_voter)
}

fn nodes<'m>(model: &'m Model, cluster: &Cluster) -> impl Iterator<Item = &'m Node> {
    cluster.nodes.iter().filter_map(|at| model.node(*at))
}

/// Returns the cluster among those `near` that best fits the stray at position `at`, or `None` if two complete ones fit equally well.
fn best_home(clusters: &[Cluster], at: usize, near: &BTreeMap<usize, &Node>, model: &Model) -> Option<usize> {
    let cluster = clusters.get(at).filter(|cluster| may_be_stray(model, cluster))?;
    let stray = Stray {
        model,
        cluster,
        node: near.get(&at)?,
        by_id: nodes(model, cluster).filter_map(|node| Some((node.id()?, node))).collect(),
    };

    let mut ranked = Vec::new();
    for (&position, peer) in near {
        if position != at
            && let Some(home) = clusters.get(position)
            && !home.nodes.is_empty()
            && let Some(rank) = stray.rank(home, peer)
        {
            ranked.push((rank, position));
        }
    }
    ranked.order();
    let (best, home) = ranked.pop()?;
    let is_tie = ranked.last().is_some_and(|(second, _)| *second == best);
    if best.is_complete && is_tie { None } else { Some(home) }
}

/// How well a cluster fits a stray. The fields are in the order of their importance, and greater is better.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
struct Rank {
    is_complete: bool,
    likeness: Likeness,
    /// Whether the cluster has a controller that is not a broker.
    needs_brokers: bool,
}

/// A cluster that may have been cut off from another one.
struct Stray<'a> {
    model: &'a Model,
    cluster: &'a Cluster,
    /// The first node of the cluster in the place that is being searched.
    node: &'a Node,
    by_id: HashMap<i32, &'a Node>,
}

impl Stray<'_> {
    /// Returns how well the stray fits `home`, or `None` if it does not. `peer` is the first node of `home` in the same place.
    fn rank(&self, home: &Cluster, peer: &Node) -> Option<Rank> {
        let Stray { model, cluster, node, .. } = *self;
        let completes_home = (!home.is_complete && are_all_voters(model, cluster, home))
            || was_left_unedited(model, cluster, home)
            || was_left_unedited(model, home, cluster);
        let likeness = likeness(node, peer).or(completes_home.then_some(Likeness::Near))?;

        // Without the controllers, nothing shows that another quorum is a wrong one.
        if !home.is_complete && !completes_home && likeness != Likeness::Same {
            return None;
        }
        if stands_alone(model, cluster) && !(likeness == Likeness::Same && self.may_be_copy_of(peer, home)) {
            return None;
        }
        let has_other_cluster_id =
            node.written_cluster_id().zip(peer.written_cluster_id()).is_some_and(|(own, other)| own != other);
        if has_other_cluster_id
            || !model.run_together(node, peer)
            || nodes(model, home).any(|other| self.has_variant_of(other))
        {
            return None;
        }
        let needs_brokers = nodes(model, home).any(|other| other.is_controller() && !other.is_broker());
        Some(Rank { is_complete: home.is_complete, likeness, needs_brokers })
    }

    /// Whether the stray's node may be a copy of `peer`, which is one of several nodes in `home`.
    fn may_be_copy_of(&self, peer: &Node, home: &Cluster) -> bool {
        let is_in_same_folder = self.node.process.is_none() && self.node.folder == peer.folder;
        home.nodes.len() > 1
            && (self.cluster.nodes.len() == 1 || is_in_same_folder)
            && are_siblings(self.node, peer)
    }

    /// Whether one of the stray's nodes is `other` in a different configuration.
    fn has_variant_of(&self, other: &Node) -> bool {
        other.id().and_then(|id| self.by_id.get(&id)).is_some_and(|own| !are_two(own, other))
    }
}

/// Whether the controllers of both clusters list the same voter ids, and there is exactly one controller for each id.
fn are_all_voters(model: &Model, stray: &Cluster, home: &Cluster) -> bool {
    let controllers =
        || nodes(model, stray).chain(nodes(model, home)).filter(|node| node.is_meant_as_controller());
    let mut ids = Vec::from_iter(controllers().filter_map(Node::id));
    ids.order();
    ids.len() > 1 && controllers().all(|node| node.voter_ids().as_ref() == Some(&ids))
}

/// Whether `single` is one node that is meant for `home`, but still has the voter list of Kafka's sample file, or none.
fn was_left_unedited(model: &Model, single: &Cluster, home: &Cluster) -> bool {
    let ([only], [first, _, ..]) = (single.nodes.as_slice(), home.nodes.as_slice()) else { return false };
    let Some((node, peer)) = model.node(*only).zip(model.node(*first)) else { return false };
    let has_sample = matches!(node.quorum_addresses().as_deref(), Some([entry]) if entry.host == "localhost");
    let has_none =
        node.quorum_list().is_none() && node.is_complete() && node.is_broker() && !node.is_controller();
    if !(has_sample || has_none)
        || !peer.quorum_spans_hosts()
        || nodes(model, home).any(|other| other.id() == node.id())
    {
        return false;
    }

    let is_one_project = node.process.zip(peer.process).is_some_and(|(a, b)| a.deployment == b.deployment);
    let is_one_series = series(node).is_some_and(|own| Some(own) == series(peer));
    if !is_one_project && !is_one_series && !NodeNameParts::of_path(&node.name).is_numbered() {
        return false;
    }
    if node.is_controller() {
        return !home.is_complete
            && peer.voter_ids().zip(node.id()).is_some_and(|(ids, id)| ids.contains(&id));
    }
    home.is_complete && (node.stack == NetworkStack::Container || node.advertises_reachable_address())
}

fn are_siblings(a: &Node, b: &Node) -> bool {
    NodeNameParts::of_path(&a.name).is_sibling_of(&NodeNameParts::of_path(&b.name))
}

/// Whether two nodes with one id are meant to run side by side. Otherwise they are one node in two configurations.
fn are_two(a: &Node, b: &Node) -> bool {
    let is_one_project = a.process.zip(b.process).is_some_and(|(a, b)| a.deployment == b.deployment);
    // Files that are variants by their names were set apart before.
    let are_brokers_beside = a.process.is_none() && a.folder == b.folder && !a.is_controller();

    if are_siblings(a, b) {
        return true;
    }
    if have_disjoint_ports(a, b) {
        return a.roles() == b.roles() && (have_different_log_dirs(a, b) || is_one_project);
    }
    are_brokers_beside && have_same_tuning(a, b)
}

/// How much the quorums that two nodes name have in common.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
enum Likeness {
    /// The lists differ only in ids, only in ports, or in the host of their only entry.
    Near,
    /// The lists have an entry in common.
    Overlapping,
    Same,
}

fn likeness(stray: &Node, peer: &Node) -> Option<Likeness> {
    let (own, theirs) = (stray.quorum_addresses()?, peer.quorum_addresses()?);
    if own == theirs {
        return Some(Likeness::Same);
    }
    if own.iter().any(|entry| theirs.binary_search(entry).is_ok()) {
        return Some(Likeness::Overlapping);
    }
    let all = |same: fn(&ControllerAddress<'_>, &ControllerAddress<'_>) -> bool| {
        own.len() == theirs.len() && own.iter().zip(&theirs).all(|(a, b)| same(a, b))
    };
    let is_near = match (own.as_slice(), theirs.as_slice()) {
        ([a], [b]) if a.host != b.host => {
            let (name, other) = (NodeNameParts::of_path(&stray.name), NodeNameParts::of_path(&peer.name));
            // Kafka's own sample files have localhost, and often stay beside the one that was edited.
            let is_sample = |entry: &ControllerAddress<'_>, name: &NodeNameParts| {
                entry.host == "localhost" && !name.is_numbered()
            };
            (a.id, a.port) == (b.id, b.port)
                && name.is_sibling_of(&other)
                && !is_sample(a, &name)
                && !is_sample(b, &other)
        }
        _ => all(|a, b| a.host == b.host) && (all(|a, b| a.id == b.id) || all(|a, b| a.port == b.port)),
    };
    is_near.then_some(Likeness::Near)
}

//! Chooses the *home* of a stray, a cluster that a wrong voter or a repeated id has cut off: the nearby cluster whose quorum is most alike.

use std::collections::BTreeMap;

use super::signs::{are_siblings, host_folder_pattern, may_be_stray, member_nodes, stands_alone};
use crate::shared::prelude::*;
use crate::shared::properties::same_node::{have_different_log_dirs, have_disjoint_ports, have_same_tuning};
use kraftlint_model::kafka::quorum::ControllerAddress;
use kraftlint_model::{Cluster, NetworkStack, NodeNameParts};

/// Returns the position of the cluster that best fits the stray at `stray_position`, or `None` if none fits or two complete ones tie.
///
/// `nearby` maps the position of each cluster in the same place, such as a folder, to its first node there.
pub(super) fn best_home(
    clusters: &[Cluster],
    stray_position: usize,
    nearby: &BTreeMap<usize, &Node>,
    model: &Model,
) -> Option<usize> {
    let cluster = clusters.get(stray_position).filter(|cluster| may_be_stray(model, cluster))?;
    let stray = Stray {
        model,
        cluster,
        node: nearby.get(&stray_position)?,
        by_id: member_nodes(model, cluster).filter_map(|node| Some((node.id()?, node))).collect(),
    };

    let mut ranked = Vec::new();
    for (&position, peer) in nearby {
        if position != stray_position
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
        // A cluster that works by itself only moves if it looks like an unedited copy of a node in `home`.
        if stands_alone(model, cluster) && !(likeness == Likeness::Same && self.may_be_copy_of(peer, home)) {
            return None;
        }
        let has_other_cluster_id =
            node.written_cluster_id().zip(peer.written_cluster_id()).is_some_and(|(own, other)| own != other);
        if has_other_cluster_id
            || !model.run_together(node, peer)
            || member_nodes(model, home).any(|other| self.has_variant_of(other))
        {
            return None;
        }
        let needs_brokers =
            member_nodes(model, home).any(|other| other.is_controller() && !other.is_broker());
        Some(Rank { is_complete: home.is_complete, likeness, needs_brokers })
    }

    /// Returns `true` if the stray's node may be a copy of `peer`, which is one of several nodes in `home`.
    fn may_be_copy_of(&self, peer: &Node, home: &Cluster) -> bool {
        let is_in_same_folder = self.node.process.is_none() && self.node.folder == peer.folder;
        home.nodes.len() > 1
            && (self.cluster.nodes.len() == 1 || is_in_same_folder)
            && are_siblings(self.node, peer)
    }

    /// Returns `true` if one of the stray's nodes is `other` in a different configuration.
    fn has_variant_of(&self, other: &Node) -> bool {
        other.id().and_then(|id| self.by_id.get(&id)).is_some_and(|own| !are_distinct_nodes(own, other))
    }
}

/// Returns `true` if the controllers of both clusters list the same voter ids, and there is exactly one controller for each id.
fn are_all_voters(model: &Model, stray: &Cluster, home: &Cluster) -> bool {
    let controllers = || {
        member_nodes(model, stray)
            .chain(member_nodes(model, home))
            .filter(|node| node.is_meant_as_controller())
    };
    let mut ids = Vec::from_iter(controllers().filter_map(Node::id));
    ids.order();
    ids.len() > 1 && controllers().all(|node| node.voter_ids().as_ref() == Some(&ids))
}

/// Returns `true` if `single` is one node that is meant for `home`, but still has the voter list of Kafka's sample file, or none.
///
/// `home` must have several nodes, a quorum that spans hosts, and no node with the same id. The node must also share a project or a
/// folder pattern with the first node of `home`, or have a numbered name.
fn was_left_unedited(model: &Model, single: &Cluster, home: &Cluster) -> bool {
    let ([only], [first, _, ..]) = (single.nodes.as_slice(), home.nodes.as_slice()) else { return false };
    let Some((node, peer)) = model.node(*only).zip(model.node(*first)) else { return false };
    if !has_sample_list_or_none(node) || !peer.quorum_spans_hosts() {
        return false;
    }
    if member_nodes(model, home).any(|other| other.id() == node.id()) {
        return false;
    }

    let is_same_project = node.process.zip(peer.process).is_some_and(|(a, b)| a.deployment == b.deployment);
    let has_same_folder_pattern =
        host_folder_pattern(node).is_some_and(|own| Some(own) == host_folder_pattern(peer));
    if !is_same_project && !has_same_folder_pattern && !NodeNameParts::of_path(&node.name).is_numbered() {
        return false;
    }

    // A controller must be a voter that `home` lacks. A broker needs a complete cluster, whose hosts must be able to reach it.
    if node.is_controller() {
        return !home.is_complete
            && peer.voter_ids().zip(node.id()).is_some_and(|(ids, id)| ids.contains(&id));
    }
    home.is_complete && (node.stack == NetworkStack::Container || node.advertises_reachable_address())
}

/// Returns `true` if the node only lists a controller on `localhost`, or is a fully known broker-only node that lists none.
fn has_sample_list_or_none(node: &Node) -> bool {
    let has_sample_list =
        matches!(node.quorum_addresses().as_deref(), Some([entry]) if entry.host == "localhost");
    let has_no_list =
        node.quorum_list().is_none() && node.is_complete() && node.is_broker() && !node.is_controller();
    has_sample_list || has_no_list
}

/// Returns `true` if two nodes with one id are meant to run side by side. Otherwise they are one node in two configurations.
fn are_distinct_nodes(a: &Node, b: &Node) -> bool {
    let is_same_project = a.process.zip(b.process).is_some_and(|(a, b)| a.deployment == b.deployment);
    // Brokers in one folder are not checked for the names of variants, which `separate_sets` has already set apart.
    let are_brokers_beside = a.process.is_none() && a.folder == b.folder && !a.is_controller();

    if are_siblings(a, b) {
        return true;
    }
    if have_disjoint_ports(a, b) {
        return a.roles() == b.roles() && (have_different_log_dirs(a, b) || is_same_project);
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

/// Compares the voters or bootstrap servers of two nodes. Returns `None` if the lists are unrelated, or if one is unknown.
fn likeness(stray: &Node, peer: &Node) -> Option<Likeness> {
    let (own, theirs) = (stray.quorum_addresses()?, peer.quorum_addresses()?);
    if own == theirs {
        return Some(Likeness::Same);
    }
    if own.iter().any(|entry| theirs.binary_search(entry).is_ok()) {
        return Some(Likeness::Overlapping);
    }

    let is_near = match (own.as_slice(), theirs.as_slice()) {
        ([a], [b]) if a.host != b.host => are_siblings_with_one_voter((stray, a), (peer, b)),
        _ => differ_only_in_ids_or_ports(&own, &theirs),
    };
    is_near.then_some(Likeness::Near)
}

/// Returns `true` if two nodes with names such as `kafka1` and `kafka2` list their only voter with the same id and port, as in
/// `1@kafka1:9093` and `1@kafka2:9093`. Each argument is a node with that voter.
fn are_siblings_with_one_voter(
    (stray, a): (&Node, &ControllerAddress<'_>),
    (peer, b): (&Node, &ControllerAddress<'_>),
) -> bool {
    let (stray_name, peer_name) = (NodeNameParts::of_path(&stray.name), NodeNameParts::of_path(&peer.name));
    // Kafka's own sample files have localhost, and often stay beside the one that was edited.
    let is_sample = |entry: &ControllerAddress<'_>, name: &NodeNameParts| {
        entry.host == "localhost" && !name.is_numbered()
    };

    (a.id, a.port) == (b.id, b.port)
        && stray_name.is_sibling_of(&peer_name)
        && !is_sample(a, &stray_name)
        && !is_sample(b, &peer_name)
}

/// Returns `true` if two lists have the same hosts in the same order, and also the same ids or the same ports.
fn differ_only_in_ids_or_ports(own: &[ControllerAddress<'_>], theirs: &[ControllerAddress<'_>]) -> bool {
    let pairs = || own.iter().zip(theirs);
    let have_same_hosts = own.len() == theirs.len() && pairs().all(|(a, b)| a.host == b.host);
    have_same_hosts && (pairs().all(|(a, b)| a.id == b.id) || pairs().all(|(a, b)| a.port == b.port))
}

//! Chooses the *home* of a stray, a cluster that a wrong voter or a repeated id has cut off: the nearby cluster whose quorum is most alike.

use std::collections::BTreeMap;

use super::signs::{are_siblings, host_folder_pattern, may_be_stray, nodes, stands_alone};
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
        by_id: nodes(model, cluster).filter_map(|node| Some((node.id()?, node))).collect(),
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
            || nodes(model, home).any(|other| self.has_variant_of(other))
        {
            return None;
        }
        let needs_brokers = nodes(model, home).any(|other| other.is_controller() && !other.is_broker());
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
    let controllers =
        || nodes(model, stray).chain(nodes(model, home)).filter(|node| node.is_meant_as_controller());
    let mut ids = Vec::from_iter(controllers().filter_map(Node::id));
    ids.order();
    ids.len() > 1 && controllers().all(|node| node.voter_ids().as_ref() == Some(&ids))
}

/// Returns `true` if `single` is one node that is meant for `home`, but still has the voter list of Kafka's sample file, or none.
fn was_left_unedited(model: &Model, single: &Cluster, home: &Cluster) -> bool {
    let ([only], [first, _, ..]) = (single.nodes.as_slice(), home.nodes.as_slice()) else { return false };
    let Some((node, peer)) = model.node(*only).zip(model.node(*first)) else { return false };
    let has_sample_list =
        matches!(node.quorum_addresses().as_deref(), Some([entry]) if entry.host == "localhost");
    let has_no_list =
        node.quorum_list().is_none() && node.is_complete() && node.is_broker() && !node.is_controller();
    if !(has_sample_list || has_no_list)
        || !peer.quorum_spans_hosts()
        || nodes(model, home).any(|other| other.id() == node.id())
    {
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
    let all_pairs = |same: fn(&ControllerAddress<'_>, &ControllerAddress<'_>) -> bool| {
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
        _ => {
            all_pairs(|a, b| a.host == b.host)
                && (all_pairs(|a, b| a.id == b.id) || all_pairs(|a, b| a.port == b.port))
        }
    };
    is_near.then_some(Likeness::Near)
}

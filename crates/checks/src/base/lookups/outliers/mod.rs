//! Decides which node of a cluster has the wrong value when two values do not fit, and what the value should be.
//!
//! A rule only sees the conflict. This module compares each node with its peers and with the list of controllers, and
//! returns an [`Outlier`] for a value that the rest of the cluster contradicts. Findings are then blamed on that
//! value.
//!
//! Only ids, voters, bootstrap servers and listeners are compared. Peers never decide directories, retention,
//! replication, size limits, security protocols or secrets, because following the majority there may lose data.

mod bootstrap;
pub(crate) mod cluster_id;
pub(crate) mod difference;
mod host_names;
mod hosts;
mod ids;
pub(crate) mod majority;
mod name_sets;
mod names;
pub(crate) mod outlier;
mod peers;
mod port_series;
mod ports;
mod quorum_list;
pub(crate) mod reference;
pub(crate) mod saved;
mod seats;
mod voters;

use crate::base::diagnostic::rule_properties::OutlierMistake;
use crate::base::lookups::voter_lists;
use crate::base::prelude::*;
use outlier::Outlier;
use peers::{ComparableNodes, EarlierIds};
use quorum_list::QuorumList;
use seats::VoterSeats;

/// Returns the outliers of a cluster. A conflict has no outlier if the files do not show which value is wrong.
pub(crate) fn find_outliers<'m>(
    cx: &Context<'m>,
    cluster: &'m Cluster,
    earlier_ids: &EarlierIds,
) -> Vec<Outlier<'m>> {
    outliers_among(&ComparableNodes::new(cx, cluster, earlier_ids))
}

fn outliers_among<'m>(peers: &ComparableNodes<'_, 'm>) -> Vec<Outlier<'m>> {
    let lists = voter_lists::nodes_with_voters(peers.iter());
    let seats = VoterSeats::assign(peers, QuorumList::agreed(peers, &lists));

    let hosts = hosts::find(peers, &seats);
    let ports = ports::find(peers, &seats, &hosts);
    let mut outliers = ids::find(peers, &seats);
    outliers.extend(voters::find(peers, &lists));
    outliers.extend(bootstrap::find(peers));
    outliers.extend(names::find(peers, &seats));
    outliers.extend(hosts.into_iter().chain(ports));

    saved::drop_refuted(peers, &mut outliers);
    merge_by_cause(peers, outliers)
}

/// Returns the nodes that should have a different id, each with that id.
pub(crate) fn intended_ids(cx: &OneCluster<'_>) -> HashMap<NodeRef, String> {
    find_outliers(cx, cx.cluster, &EarlierIds::default())
        .into_iter()
        .filter(|outlier| outlier.has_mistake(OutlierMistake::Id))
        .filter_map(|outlier| Some((outlier.node.node_ref, outlier.changes.into_iter().next()?.intended)))
        .collect()
}

/// Merges the outliers of a node that are in the same setting.
///
/// If a node's file was copied from another node, its wrong id and the addresses that it kept also have one cause, and
/// are merged too.
fn merge_by_cause<'m>(peers: &ComparableNodes<'_, 'm>, outliers: Vec<Outlier<'m>>) -> Vec<Outlier<'m>> {
    let with_wrong_id: HashSet<NodeRef> = outliers
        .iter()
        .filter(|outlier| outlier.has_mistake(OutlierMistake::Id))
        .map(|outlier| outlier.node.node_ref)
        .collect();
    let rightful_owners: HashMap<i32, &Node> = peers
        .iter()
        .filter(|node| !with_wrong_id.contains(&node.node_ref))
        .filter_map(|node| Some((node.id()?, node)))
        .collect();

    let mut merged: Vec<Outlier<'m>> = Vec::new();
    let mut positions = HashMap::default();
    for mut outlier in outliers {
        let (node, mut key) = (outlier.node, outlier.key());
        if outlier.has_mistake(OutlierMistake::Id) {
            // The id may also be written as `broker.id`.
            key = "node.id";
        } else if with_wrong_id.contains(&node.node_ref)
            && outlier.changes.iter().all(|change| is_address(change.mistake))
            && let Some(original) = node.id().and_then(|id| rightful_owners.get(&id))
            && original.lookup(key).known().is_some_and(|value| node.lookup(key).known() == Some(value))
        {
            // The node has both the id and this value of `original`, so its file is a copy.
            key = "node.id";
            outlier.reasons = vec![format!("It still has the address of {original}")];
        }

        let position = *positions.entry((node.node_ref, key)).or_insert(merged.len());
        match merged.get_mut(position) {
            Some(first) => first.merge(outlier),
            None => merged.push(outlier),
        }
    }
    merged
}

/// Returns `true` for the values that differ between the nodes, so that a copied file has them wrong.
fn is_address(mistake: OutlierMistake) -> bool {
    use OutlierMistake::{AdvertisedHost, AdvertisedPort, ListenerHost, ListenerPort};
    matches!(mistake, ListenerHost | AdvertisedHost | ListenerPort | AdvertisedPort)
}

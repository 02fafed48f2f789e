//! What a node was meant to have, going by its peers and by the list of controllers.
//!
//! A rule sees that two values do not fit. Which of them is wrong is a question about the cluster, and only this
//! module answers it. It knows ids, voters, bootstrap servers and listeners. Peers never decide directories,
//! retention, replication, size limits, security protocols or secrets: there, the majority may lose data.

mod bootstrap;
pub(crate) mod cluster_id;
pub(crate) mod difference;
mod hosts;
mod ids;
pub(crate) mod majority;
mod name_sets;
mod names;
pub(crate) mod outlier;
mod ports;
mod quorum_list;
pub(crate) mod reference;
pub(crate) mod saved;
mod seats;
mod voters;

use crate::base::diagnostic::rule_properties::OutlierMistake;
use crate::base::lookups::voter_lists;
use crate::base::prelude::*;
use outlier::{ComparableNodes, EarlierIds, Outlier};
use quorum_list::QuorumList;
use seats::VoterSeats;

/// The outliers of a cluster. If the files cannot tell which value is wrong, there is none for it.
pub(crate) fn find<'m>(cx: &Context<'m>, cluster: &'m Cluster, earlier_ids: &EarlierIds) -> Vec<Outlier<'m>> {
    outliers_among(&ComparableNodes::new(cx, cluster, earlier_ids))
}

fn outliers_among<'m>(peers: &ComparableNodes<'_, 'm>) -> Vec<Outlier<'m>> {
    let lists = voter_lists::listed(peers.iter());
    let seats = VoterSeats::assign(peers, QuorumList::agreed(peers, &lists));

    let hosts = hosts::find(peers, &seats);
    let ports = ports::find(peers, &seats, &hosts);
    let mut all = ids::find(peers, &seats);
    all.extend(voters::find(peers, &lists));
    all.extend(bootstrap::find(peers));
    all.extend(names::find(peers, &seats));
    all.extend(hosts.into_iter().chain(ports));

    saved::drop_refuted(peers, &mut all);
    unite(peers, all)
}

/// The nodes that were meant to have another id, each with that id.
pub(crate) fn meant_ids(cx: &OneCluster<'_>) -> HashMap<NodeRef, String> {
    let renumbered = find(cx, cx.cluster, &EarlierIds::default())
        .into_iter()
        .filter(|outlier| outlier.is(OutlierMistake::Id));
    renumbered
        .filter_map(|outlier| Some((outlier.node.node_ref, outlier.changes.into_iter().next()?.meant)))
        .collect()
}

/// What is wrong in one line is one slip, and so is all that a node has kept of a copied file.
fn unite<'m>(peers: &ComparableNodes<'_, 'm>, all: Vec<Outlier<'m>>) -> Vec<Outlier<'m>> {
    let renumbered =
        HashSet::from_iter(all.iter().filter(|one| one.is(OutlierMistake::Id)).map(|one| one.node.node_ref));
    let keepers = peers.iter().filter(|node| !renumbered.contains(&node.node_ref));
    let keepers = HashMap::from_iter(keepers.filter_map(|node| Some((node.id()?, node))));

    let mut united: Vec<Outlier<'m>> = Vec::new();
    let mut positions = HashMap::default();
    for mut outlier in all {
        let (node, mut key) = (outlier.node, outlier.key());
        if outlier.is(OutlierMistake::Id) {
            key = "node.id";
        } else if renumbered.contains(&node.node_ref)
            && let Some(original) = node.id().and_then(|id| keepers.get(&id))
            && original.lookup(key).known() == node.lookup(key).known()
        {
            key = "node.id";
            outlier.reasons = vec![format!("It still has the address of {original}")];
        }

        let position = *positions.entry((node.node_ref, key)).or_insert(united.len());
        match united.get_mut(position) {
            Some(first) => first.add(outlier),
            None => united.push(outlier),
        }
    }
    united
}

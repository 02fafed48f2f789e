//! A disk or a saved state outvotes the files.

use super::outlier::{ComparableNodes, IntendedPart, Outlier};
use crate::base::diagnostic::rule_properties::OutlierMistake;
use crate::base::prelude::*;
use kraftlint_model::snapshots::cluster_state::normalised_listeners;
use kraftlint_reading::state::ClusterState;

/// The id that all formatted directories of the node have.
pub(crate) fn id_on_disk(node: &Node) -> Option<i32> {
    let first = ids_on_disks(node).next()??;
    ids_on_disks(node).all(|id| id == Some(first)).then_some(first)
}

fn ids_on_disks(node: &Node) -> impl Iterator<Item = Option<i32>> {
    let stored =
        node.meta_properties.iter().filter_map(|meta| meta.node_id.as_ref().or(meta.broker_id.as_ref()));
    stored.map(Text::number)
}

/// Drops the outliers that would take a node away from what it has run with.
pub(super) fn drop_refuted(peers: &ComparableNodes<'_, '_>, all: &mut Vec<Outlier<'_>>) {
    let running = peers.cluster.state.as_deref().map(|state| Running::new(peers, state));
    all.retain(|outlier| {
        let is_refuted = |change: &IntendedPart<'_>| {
            leaves_disk(outlier.node, change)
                || running.as_ref().is_some_and(|running| running.refutes(outlier.node, change))
        };
        !outlier.changes.iter().any(is_refuted)
    });
}

fn leaves_disk(node: &Node, change: &IntendedPart<'_>) -> bool {
    change.mistake == OutlierMistake::Id && ids_on_disks(node).any(|id| id != change.meant.parse().ok())
}

struct Running<'m> {
    state: &'m ClusterState,
    /// The ids with which nodes run, going by an address that only they have.
    ids: HashMap<NodeRef, i32>,
}

impl<'m> Running<'m> {
    fn new(peers: &ComparableNodes<'_, '_>, state: &'m ClusterState) -> Running<'m> {
        let mut by_address: HashMap<String, Vec<NodeRef>> = HashMap::default();
        for node in peers.iter() {
            if let Some(address) = node.normalised_listeners() {
                by_address.entry(address).or_default().push(node.node_ref);
            }
        }

        let mut ids = HashMap::default();
        for (id, broker) in &state.brokers {
            let Some(address) = broker.advertised_listeners().and_then(normalised_listeners) else {
                continue;
            };
            if let Some([only]) = by_address.get(&address).map(Vec::as_slice) {
                ids.insert(*only, *id);
            }
        }
        Running { state, ids }
    }

    fn refutes(&self, node: &Node, change: &IntendedPart<'_>) -> bool {
        let real_id = self.ids.get(&node.node_ref).copied();
        if change.mistake == OutlierMistake::Id {
            return match real_id {
                Some(id) => change.meant.parse() != Ok(id),
                None => node.is_controller() && change.meant.parse().is_ok_and(|id| self.lacks_voter(id)),
            };
        }

        let saved = real_id
            .and_then(|id| self.state.brokers.get(&id)?.static_settings.get(change.key)?.text.as_deref());
        let runs_with_it = saved.is_some() && saved == node.lookup(change.key).known();
        runs_with_it || change.mistake == OutlierMistake::Voters && self.has_voters_of(node, change)
    }

    fn lacks_voter(&self, id: i32) -> bool {
        self.state.quorum.as_ref().is_some_and(|quorum| !quorum.voters.contains_key(&id))
    }

    /// Does the quorum run with what the change would replace?
    fn has_voters_of(&self, node: &Node, change: &IntendedPart<'_>) -> bool {
        let Some((quorum, (setting, voters))) = self.state.quorum.as_ref().zip(node.voters()) else {
            return false;
        };
        let Some(written) = change.written else { return false };
        if written.bounds() == setting.value.slice().trim().bounds() {
            return node.voter_ids().is_some_and(|ids| ids.iter().eq(quorum.voters.keys()));
        }

        let Some(own) = voters.iter().find(|voter| voter.entry.bounds().contains(&written.bounds().start))
        else {
            return false;
        };
        let address = Some(format!("{}:{}", own.address.host, own.address.port));
        let running = own.id.and_then(|id| quorum.voters.get(&id));
        running.is_some_and(|voter| voter.addresses.iter().any(|one| one.text == address))
    }
}

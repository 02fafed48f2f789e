//! A node of Strimzi keeps its id for life: `strimzi.io/next-node-ids` only counts for new ones.

use super::resource::OperatorResource;
use crate::shared::prelude::*;
use kraftlint_model::{Operator, OperatorMember};

/// The nodes that run, by the name of their cluster. There are none without an earlier revision.
pub(super) struct RunningNodes<'m>(HashMap<&'m str, Vec<(&'m Node, &'m OperatorMember)>>);

/// The ids of the nodes of one cluster that run, by pool. An id is `None` if it is unknown.
#[derive(Default)]
pub(super) struct KeptIds<'m> {
    of_pools: HashMap<&'m str, Vec<Option<u32>>>,
    taken: HashSet<u32>,
}

impl<'m> RunningNodes<'m> {
    pub(super) fn new(earlier: Option<&'m Model>) -> RunningNodes<'m> {
        let mut clusters: HashMap<_, Vec<_>> = HashMap::default();
        for node in earlier.into_iter().flat_map(|model| &model.nodes) {
            if let Some(member) = node.member.as_deref().filter(|own| own.operator == Operator::Strimzi) {
                clusters.entry(member.cluster.as_str()).or_default().push((node, member));
            }
        }

        // Alternatives may have the same name, and it is unknown which one runs.
        clusters.retain(|_, nodes| nodes.iter().filter(|(node, own)| own.first == node.at).count() == 1);
        RunningNodes(clusters)
    }

    pub(super) fn ids(&self, cluster: &OperatorResource<'_>) -> KeptIds<'m> {
        let mut kept = KeptIds::default();
        for (node, member) in self.0.get(cluster.title().as_str()).into_iter().flatten() {
            let id = node.id().and_then(|id| u32::try_from(id).ok());
            kept.of_pools.entry(&member.pool).or_default().push(id);
            kept.taken.extend(id);
        }
        kept
    }
}

impl KeptIds<'_> {
    /// The ids of a pool's nodes, in order. `wanted` has those that it would get in a new cluster.
    pub(super) fn of_pool(&self, pool: &str, wanted: Option<Vec<u32>>) -> Vec<Option<u32>> {
        let mut ids = self.of_pools.get(pool).cloned().unwrap_or_default();
        if !ids.contains(&None) {
            ids.extend(wanted.into_iter().flatten().filter(|id| !self.taken.contains(id)).map(Some));
        }
        ids
    }

    /// The positions of the nodes that leave a pool of this new `size` because their ids are `chosen`.
    pub(super) fn leaving(&self, pool: &str, size: Option<u32>, chosen: Vec<u32>) -> Vec<u32> {
        let Some((ids, size)) = self.of_pools.get(pool).zip(size) else { return Vec::new() };
        let position = |id| u32::try_from(ids.iter().position(|own| *own == Some(id))?).ok();
        chosen.into_iter().filter_map(position).take(ids.len().saturating_sub(size as usize)).collect()
    }
}

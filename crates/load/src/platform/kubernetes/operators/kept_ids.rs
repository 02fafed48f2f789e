//! Carries the ids of Strimzi's nodes over from the earlier revision of a change, which is assumed to be running.
//!
//! A node keeps its id for life, so `strimzi.io/next-node-ids` only applies to new nodes.

use super::resource::OperatorResource;
use crate::shared::prelude::*;
use kraftlint_model::{Operator, OperatorMember};

/// The Strimzi nodes of the earlier revision. There are none if no revisions are compared.
pub(super) struct RunningNodes<'m> {
    by_cluster: HashMap<&'m str, Vec<(&'m Node, &'m OperatorMember)>>,
}

impl<'m> RunningNodes<'m> {
    pub(super) fn new(earlier: Option<&'m Model>) -> RunningNodes<'m> {
        let mut by_cluster: HashMap<_, Vec<_>> = HashMap::default();
        for node in earlier.into_iter().flat_map(|model| &model.nodes) {
            if let Some(member) = node.operator_member.as_deref()
                && member.operator == Operator::Strimzi
            {
                by_cluster.entry(member.cluster.as_str()).or_default().push((node, member));
            }
        }

        // A name with several first nodes belongs to alternative clusters, and it is unknown which of them runs.
        by_cluster.retain(|_, nodes| {
            nodes.iter().filter(|(node, member)| member.first_node == node.node_ref).count() == 1
        });
        RunningNodes { by_cluster }
    }

    /// Returns the ids of the running nodes of `cluster`.
    pub(super) fn ids_of(&self, cluster: &OperatorResource<'_>) -> KeptIds<'m> {
        let mut kept = KeptIds::default();
        for (node, member) in self.by_cluster.get(cluster.qualified_name().as_str()).into_iter().flatten() {
            let id = node.id().and_then(|id| u32::try_from(id).ok());
            kept.by_pool.entry(&member.pool).or_default().push(id);
            kept.in_use.extend(id);
        }
        kept
    }
}

/// The ids of the running nodes of one cluster.
#[derive(Default)]
pub(super) struct KeptIds<'m> {
    /// The ids in each pool, in the order of its nodes. An id is `None` if it is unknown.
    by_pool: HashMap<&'m str, Vec<Option<u32>>>,
    in_use: HashSet<u32>,
}

impl KeptIds<'_> {
    /// Returns the ids of the running nodes of `pool`, followed by the ids that are available for new nodes.
    ///
    /// `initial_ids` are those that the pool would get in a new cluster. None of them is added if a running node has an unknown id.
    pub(super) fn ids_of_pool(&self, pool: &str, initial_ids: Option<Vec<u32>>) -> Vec<Option<u32>> {
        let mut ids = self.by_pool.get(pool).cloned().unwrap_or_default();
        let are_running_ids_known = ids.iter().all(Option::is_some);
        if are_running_ids_known {
            ids.extend(initial_ids.into_iter().flatten().filter(|id| !self.in_use.contains(id)).map(Some));
        }
        ids
    }

    /// Returns the ordinals of the running nodes that are removed because of `ids_to_remove` when `pool` shrinks to `new_size`.
    pub(super) fn removed_ordinals(
        &self,
        pool: &str,
        new_size: Option<u32>,
        ids_to_remove: Vec<u32>,
    ) -> Vec<u32> {
        let (Some(ids), Some(new_size)) = (self.by_pool.get(pool), new_size) else { return Vec::new() };
        let surplus = ids.len().saturating_sub(new_size as usize);
        let ordinal_of = |id| u32::try_from(ids.iter().position(|running| *running == Some(id))?).ok();
        ids_to_remove.into_iter().filter_map(ordinal_of).take(surplus).collect()
    }
}

//! A cluster of Strimzi and its node pools in two revisions.

use super::differences::ObjectChange;
use crate::base::changes::view::NodePair;
use crate::base::prelude::*;
use crate::rules::changes::advice::tools_before;
use kraftlint_model::{NodePool, StrimziCluster};

pub(super) struct ComparedPools<'m> {
    /// The first node of the cluster.
    pub(super) node: &'m Node,
    pub(super) old_cluster: &'m StrimziCluster,
    pub(super) cluster: &'m StrimziCluster,
    /// The pools that stay: the earlier one and the later one.
    pub(super) kept: Vec<(&'m NodePool, &'m NodePool)>,
    pub(super) removed: Vec<&'m NodePool>,
    pub(super) added: Vec<&'m NodePool>,
    /// Claims have data of the earlier cluster.
    pub(super) has_data: bool,
    /// Those of the earlier cluster.
    pub(super) tools: KafkaTools,
}

/// The Strimzi clusters that exist in both revisions. A cluster has no pools here if it is replaced, or if
/// its pools are unknown in either revision.
pub(super) fn of<'m>(cx: &OneChange<'m>) -> impl Iterator<Item = ComparedPools<'m>> {
    let (before, after) = (&cx.before.model, cx.model);
    let mut seen = HashSet::default();
    cx.pairs().filter_map(move |NodePair { old: old_node, new: node }| {
        let (old_cluster, cluster) = (before.strimzi_cluster(old_node)?, after.strimzi_cluster(node)?);
        let node = after.node(cluster.node)?;
        if !seen.insert(node.node_ref) {
            return None;
        }

        let (old, new) = match (old_cluster.known_pools(), cluster.known_pools()) {
            (Some(old), Some(new)) if replacement(old_cluster, cluster).is_none() => (old, new),
            _ => (Vec::new(), Vec::new()),
        };
        let by_name = |pools: &[&'m NodePool]| -> HashMap<&'m str, &'m NodePool> {
            pools.iter().map(|pool| (pool.name.as_str(), *pool)).collect()
        };
        let (had, has) = (by_name(&old), by_name(&new));

        Some(ComparedPools {
            node,
            old_cluster,
            cluster,
            kept: new.iter().filter_map(|pool| Some((*had.get(pool.name.as_str())?, *pool))).collect(),
            removed: old.into_iter().filter(|pool| !has.contains_key(pool.name.as_str())).collect(),
            added: new.into_iter().filter(|pool| !had.contains_key(pool.name.as_str())).collect(),
            has_data: cx.earlier().any(|old| cx.has_data(old)),
            tools: tools_before(cx, old_node),
        })
    })
}

/// The new name or namespace that makes it another cluster.
pub(super) fn replacement<'m>(old: &StrimziCluster, new: &'m StrimziCluster) -> Option<ObjectChange<'m>> {
    let (old, new) = (&old.object, &new.object);
    ObjectChange::of("name", "", &old.name, &new.name)
        .or_else(|| ObjectChange::of("namespace", "", old.namespace.as_ref()?, new.namespace.as_ref()?))
}

impl ComparedPools<'_> {
    /// How to move all partitions off some `brokers`.
    pub(super) fn empty_brokers(&self, brokers: &str) -> Advice {
        let rebalance = format!("Empty {brokers} with a KafkaRebalance in the mode remove-brokers.");
        self.or_reassign(rebalance, "without them")
    }

    /// A KafkaRebalance needs Cruise Control, so the help also has the way without it.
    pub(super) fn or_reassign(&self, rebalance: String, plan: &str) -> Advice {
        let reassign = AdminTask::Reassign { plan: plan.to_owned() };
        Advice::from(rebalance).then(self.tools.run_after("If you have no Cruise Control,", reassign))
    }

    /// How many controllers the earlier cluster has, if that is certain.
    pub(super) fn old_controllers(&self) -> Option<u32> {
        controllers(self.kept.iter().map(|(old, _)| *old).chain(self.removed.iter().copied()))
    }
}

/// How many controllers these pools have, if that is certain.
pub(super) fn controllers<'m>(mut pools: impl Iterator<Item = &'m NodePool>) -> Option<u32> {
    pools.try_fold(0, |sum: u32, pool| sum.checked_add(pool.nodes_with("controller")?))
}

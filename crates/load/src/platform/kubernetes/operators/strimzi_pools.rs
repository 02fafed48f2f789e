//! Assigns the node pools of Strimzi to their clusters, although several clusters or pools may have the same name.

use std::cmp::Reverse;
use std::sync::Arc;

use super::resource::{OperatorResource, ResourcesByName};
use super::strimzi::StrimziObject;
use crate::shared::prelude::*;
use kraftlint_model::NodePool;

/// A node pool, with the resource that defines it.
#[derive(Clone)]
pub(super) struct ClusterPool<'r, 'm> {
    pub(super) resource: &'r OperatorResource<'m>,
    pub(super) pool: Arc<NodePool>,
}

/// The pools of one cluster.
#[derive(Default, Clone)]
pub(super) struct ClusterPools<'r, 'm> {
    pub(super) all: Vec<ClusterPool<'r, 'm>>,
    /// Whether a pool may belong to another cluster, has an unknown name, or was chosen among several with the same name.
    pub(super) is_ambiguous: bool,
}

/// Returns the pools of each of the `clusters`, in the same order. A pool goes to the nearest clusters that its label names.
pub(super) fn assign_pools<'r, 'm>(
    resources: &'r [OperatorResource<'m>],
    clusters: &ResourcesByName<'r, 'm>,
) -> Vec<ClusterPools<'r, 'm>> {
    let mut pools_by_cluster = vec![ClusterPools::default(); clusters.all.len()];
    for resource in resources.iter().filter(|resource| resource.object.is_kind("KafkaNodePool")) {
        let Some(pool) = StrimziObject::new(resource.group, resource.object).read_pool().map(Arc::new) else {
            continue;
        };
        let namesakes =
            clusters.nearest(resource, resource.cluster_label().as_str(), resource.namespace.as_ref());
        let owners = possible_owners(&pool, namesakes, clusters);
        for owner in &owners {
            let Some(pools) = pools_by_cluster.get_mut(*owner) else { continue };
            pools.all.push(ClusterPool { resource, pool: Arc::clone(&pool) });
            pools.is_ambiguous |= owners.len() > 1;
        }
    }

    for (pools, cluster) in pools_by_cluster.iter_mut().zip(&clusters.all) {
        keep_nearest_of_each_name(pools, cluster);
        pools.is_ambiguous |= pools.all.iter().any(|entry| entry.pool.object.name.known_str().is_none());
    }
    pools_by_cluster
}

/// Sorts `pools` by name, and of several with the same name keeps the one nearest to `cluster`.
///
/// The pools are marked as ambiguous if any is dropped.
fn keep_nearest_of_each_name(pools: &mut ClusterPools<'_, '_>, cluster: &OperatorResource<'_>) {
    let original_count = pools.all.len();
    pools.all.order_by_key(|entry| {
        let resource = entry.resource;
        let is_in_other_file = resource.object.file() != cluster.object.file();
        let shared_path_length = path::common_folder(resource.group.folder, cluster.group.folder).len();
        // The nearest is in the same file, or else shares the longest path with the cluster, or else has the shortest path.
        (resource.name.as_str(), is_in_other_file, Reverse(shared_path_length), resource.group.folder.len())
    });
    pools.all.dedup_by_key(|entry| entry.resource.name.as_str());
    pools.is_ambiguous |= pools.all.len() < original_count;
}

/// Returns those of the `namesakes`, which are indices of `clusters`, that can use `pool`.
///
/// If none can, returns all of them, so that the pool is reported for each.
fn possible_owners(pool: &NodePool, namesakes: Vec<usize>, clusters: &ResourcesByName<'_, '_>) -> Vec<usize> {
    let mut owners = namesakes.clone();
    owners.retain(|index| clusters.all.get(*index).is_some_and(|cluster| can_use_pool(cluster, pool)));
    if owners.is_empty() { namesakes } else { owners }
}

fn can_use_pool(cluster: &OperatorResource<'_>, pool: &NodePool) -> bool {
    if !cluster.spec.has("zookeeper") {
        return true;
    }

    // A cluster with ZooKeeper must enable pools, and only has controllers while it migrates to KRaft.
    let is_enabled = |annotation: &str| !matches!(cluster.annotation(annotation).as_str(), "" | "disabled");
    let has_controllers = pool.roles.iter().any(|role| role.as_str() == "controller");
    is_enabled("strimzi.io/node-pools") && (!has_controllers || is_enabled("strimzi.io/kraft"))
}

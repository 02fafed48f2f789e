//! The node pools of each cluster of Strimzi, and the ids of their nodes.
//!
//! Source: `NodeIdAssignor.java` of strimzi-kafka-operator.

use std::cmp::Reverse;
use std::sync::Arc;

use super::members::MAX_PODS;
use super::resource::{OperatorResource, ResourcesByName};
use super::strimzi::StrimziObject;
use crate::shared::prelude::*;
use crate::shared::yaml::value::YamlValue;
use kraftlint_knowledge::strimzi::CLUSTER_LABEL;
use kraftlint_model::NodePool;

/// The pools of one cluster, each with its resource.
#[derive(Default, Clone)]
pub(super) struct ClusterPools<'r, 'm> {
    pub(super) all: Vec<(&'r OperatorResource<'m>, Arc<NodePool>)>,
    /// One of them may belong to another cluster, or another pool may be meant.
    pub(super) is_open: bool,
}

/// For each cluster, the pools that have it as the nearest one with the name in their label.
pub(super) fn assign<'r, 'm>(
    resources: &'r [OperatorResource<'m>],
    clusters: &ResourcesByName<'r, 'm>,
) -> Vec<ClusterPools<'r, 'm>> {
    let mut owned = vec![ClusterPools::default(); clusters.all.len()];
    for found in resources.iter().filter(|one| one.object.is("KafkaNodePool")) {
        let Some(pool) = StrimziObject::new(found.group, found.object).pool().map(Arc::new) else { continue };
        let owners =
            able_to_use(&pool, clusters.nearest(found, label(found), found.namespace.as_ref()), clusters);
        for at in &owners {
            let Some(own) = owned.get_mut(*at) else { continue };
            own.all.push((found, Arc::clone(&pool)));
            own.is_open |= owners.len() > 1;
        }
    }
    for (own, cluster) in owned.iter_mut().zip(&clusters.all) {
        // Of several with one name, the nearest counts.
        let count = own.all.len();
        own.all.order_by_key(|(one, _)| {
            let shared = path::common(one.group.folder, cluster.group.folder).len();
            (
                one.name.as_str(),
                one.object.file() != cluster.object.file(),
                Reverse(shared),
                one.group.folder.len(),
            )
        });
        own.all.dedup_by_key(|(one, _)| one.name.as_str());
        own.is_open |=
            own.all.len() < count || own.all.iter().any(|(_, pool)| pool.object.name.known().is_none());
    }
    owned
}

/// Of several clusters with one name, those that can use the pool. If none can, the pool is a fault of each.
fn able_to_use(pool: &NodePool, namesakes: Vec<usize>, clusters: &ResourcesByName<'_, '_>) -> Vec<usize> {
    let has_controllers = pool.roles.iter().any(|role| role.as_str() == "controller");
    let mut able = namesakes.clone();
    able.retain(|at| clusters.all.get(*at).is_some_and(|cluster| can_use(cluster, has_controllers)));
    if able.is_empty() { namesakes } else { able }
}

/// With ZooKeeper, a cluster only uses pools if it says so, and only has controllers while it migrates.
fn can_use(cluster: &OperatorResource<'_>, has_controllers: bool) -> bool {
    let is_on = |name: &str| !matches!(cluster.annotation(name).as_str(), "" | "disabled");
    !cluster.spec.has("zookeeper")
        || is_on("strimzi.io/node-pools") && (!has_controllers || is_on("strimzi.io/kraft"))
}

/// The name of the cluster that a resource belongs to.
pub(super) fn label<'m>(resource: &OperatorResource<'m>) -> &'m str {
    resource.object.root.at("metadata.labels").get(CLUSTER_LABEL).as_str()
}

/// How many pods a pool has, if that is certain.
pub(super) fn size(pool: &NodePool) -> Option<u32> {
    pool.replicas.as_ref()?.number().filter(|size| !pool.has_open_size && *size <= MAX_PODS)
}

/// The ids of the nodes of each pool, if the files decide them.
///
/// A new node gets the next free id of its pool's annotation, or else the lowest free one. So the order in which the pools were created
/// and scaled decides, unless no other pool can take these ids.
pub(super) fn ids(pools: &ClusterPools<'_, '_>) -> Vec<Option<Vec<u32>>> {
    let wish = |(found, pool): &(&OperatorResource<'_>, Arc<NodePool>)| {
        let size = size(pool)? as usize;
        let status =
            found.object.root.items("status.nodeIds").iter().filter_map(|id| id.as_str().parse().ok());
        let ids = match (Vec::from_iter(status), found.annotation("strimzi.io/next-node-ids")) {
            (ids, _) if ids.len() == size => ids,
            (_, YamlValue::Missing) => (0..).take(size).collect(),
            (_, ranges) => listed(ranges.as_str())?.take(size).collect(),
        };
        (ids.len() == size).then_some(ids)
    };
    let wishes: Vec<Option<Vec<u32>>> = pools.all.iter().map(wish).collect();
    let mut count: HashMap<u32, usize> = HashMap::default();
    wishes.iter().flatten().flatten().for_each(|id| *count.entry(*id).or_default() += 1);
    let is_certain = !pools.is_open && wishes.iter().all(Option::is_some);
    let is_free = |ids: &Vec<u32>| is_certain && ids.iter().all(|id| count.get(id) == Some(&1));
    wishes.into_iter().map(|ids| ids.filter(is_free)).collect()
}

/// The ids that a pool gives up first when it shrinks.
pub(super) fn to_remove(pool: &OperatorResource<'_>) -> Vec<u32> {
    const MOST: usize = 10_000;
    let ids = listed(pool.annotation("strimzi.io/remove-node-ids").as_str());
    ids.into_iter().flatten().take(MOST).collect()
}

/// The ids in `[0, 10-20]`. A range may also count down.
fn listed(ranges: &str) -> Option<impl Iterator<Item = u32>> {
    let range = |item: &str| {
        let (first, last) = item.split_once('-').unwrap_or((item, item));
        let (first, last): (u32, u32) = (first.trim().parse().ok()?, last.trim().parse().ok()?);
        Some(
            (0..=first.abs_diff(last))
                .map(move |step| if first < last { first + step } else { first - step }),
        )
    };
    let items = ranges.trim().strip_prefix('[')?.strip_suffix(']')?.split(',');
    Some(items.map(range).collect::<Option<Vec<_>>>()?.into_iter().flatten())
}

//! Which node pools belong to which cluster of Strimzi. Several environments often use the same names.

use super::strimzi::{Pool, StrimziCluster};
use crate::table::{DeploymentRef, NodeRef};
use crate::tables::Model;
use reading::hash::{HashMap, HashSet};
use reading::source::path;

/// The places of the pools of each cluster, by its node. `None` if a pool may also belong to another cluster.
pub(super) type Owned = HashMap<NodeRef, Option<Vec<(DeploymentRef, usize)>>>;

/// A pool belongs to the nearest cluster that has the name in its label.
pub(super) fn assign(model: &Model) -> Owned {
    let around = |folder| path::upwards(folder).filter(|folder| !folder.is_empty()).chain([""]);
    let mut below: HashMap<(&str, &str), Vec<&StrimziCluster>> = HashMap::default();
    for cluster in model.strimzi().flat_map(|strimzi| &strimzi.clusters) {
        for folder in around(&cluster.folder) {
            below.entry((cluster.name.as_str(), folder)).or_default().push(cluster);
        }
    }
    let mut owned = Owned::default();
    for (at, deployment) in model.deployments.entries() {
        let pools = deployment.resources().into_iter().flat_map(|resources| &resources.strimzi.pools);
        for (place, pool) in pools.enumerate() {
            let nearest = around(&pool.folder).find_map(|folder| below.get(&(pool.cluster.as_str(), folder)));
            let owners = nearest.into_iter().flatten().filter(|one| !one.object.is_apart_from(&pool.object));
            match Vec::from_iter(owners).as_slice() {
                [only] => {
                    if let Some(own) = owned.entry(only.node).or_insert(Some(Vec::new())) {
                        own.push((at, place));
                    }
                }
                several => owned.extend(several.iter().map(|cluster| (cluster.node, None))),
            }
        }
    }
    owned
}

impl Model {
    /// The pools of a cluster; `None` if the files have none, or leave open which they are.
    pub fn pools_of<'m>(&'m self, cluster: &'m StrimziCluster) -> Option<Vec<&'m Pool>> {
        if let Some(pool) = &cluster.implied_pool {
            return Some(vec![pool]);
        }
        let places = self.index().pools.get(&cluster.node)?.as_ref()?.iter();
        let pools: Vec<&Pool> = places
            .filter_map(|(at, place)| self.deployments.get(*at)?.resources()?.strimzi.pools.get(*place))
            .collect();
        let names: HashSet<&str> = pools.iter().filter_map(|pool| pool.object.name.known()).collect();
        (names.len() == pools.len()).then_some(pools)
    }
}

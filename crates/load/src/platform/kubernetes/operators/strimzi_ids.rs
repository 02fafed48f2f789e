//! Works out how many nodes each pool of a Strimzi cluster has, and which ids Strimzi gives them.
//!
//! Source: `NodeIdAssignor.java` of strimzi-kafka-operator.

use super::members::MAX_PODS;
use super::resource::OperatorResource;
use super::strimzi_pools::{ClusterPool, ClusterPools};
use crate::shared::prelude::*;
use crate::shared::yaml::value::YamlValue;
use kraftlint_model::NodePool;

/// The most ids that are read from `strimzi.io/remove-node-ids`, whose ranges can be huge.
const MAX_IDS_TO_REMOVE: usize = 10_000;

/// Returns the node ids of each of the `pools` in a new cluster, or `None` for a pool whose ids the files do not decide.
///
/// A new node gets the next free id in its pool's annotation, or else the lowest free id. The ids therefore depend on the order
/// in which the pools were created and scaled, unless no other pool competes for them.
pub(super) fn initial_ids(pools: &ClusterPools<'_, '_>) -> Vec<Option<Vec<u32>>> {
    let preferences: Vec<Option<Vec<u32>>> = pools.all.iter().map(preferred_ids).collect();
    // A pool with unknown ids may compete for any id of the others.
    if pools.is_ambiguous || preferences.contains(&None) {
        return vec![None; preferences.len()];
    }

    let mut claims: HashMap<u32, usize> = HashMap::default();
    for id in preferences.iter().flatten().flatten() {
        *claims.entry(*id).or_default() += 1;
    }
    let is_uncontested = |ids: &Vec<u32>| ids.iter().all(|id| claims.get(id) == Some(&1));
    preferences.into_iter().map(|ids| ids.filter(is_uncontested)).collect()
}

/// Returns the ids that a pool would get if it were the only one, or `None` if not all of them are known.
fn preferred_ids(ClusterPool { resource, pool }: &ClusterPool<'_, '_>) -> Option<Vec<u32>> {
    let size = pool_size(pool)? as usize;

    // A resource that was exported from a running cluster has the actual ids.
    let status_ids = resource.object.root.items("status.nodeIds");
    let actual_ids: Vec<u32> = status_ids.iter().filter_map(|id| id.as_str().parse().ok()).collect();
    if actual_ids.len() == size {
        return Some(actual_ids);
    }

    let ids: Vec<u32> = match resource.annotation("strimzi.io/next-node-ids") {
        YamlValue::Missing => (0..).take(size).collect(),
        ranges => parse_id_ranges(ranges.as_str())?.take(size).collect(),
    };
    (ids.len() == size).then_some(ids)
}

/// Returns the number of pods in `pool`, if it is certain and at most [`MAX_PODS`].
pub(super) fn pool_size(pool: &NodePool) -> Option<u32> {
    pool.replicas.as_ref()?.number().filter(|size| !pool.has_unknown_size && *size <= MAX_PODS)
}

/// Returns the ids that a pool gives up first when it shrinks.
pub(super) fn ids_to_remove(pool: &OperatorResource<'_>) -> Vec<u32> {
    let ids = parse_id_ranges(pool.annotation("strimzi.io/remove-node-ids").as_str());
    ids.into_iter().flatten().take(MAX_IDS_TO_REMOVE).collect()
}

/// Returns the ids in a list such as `[0, 10-20]`, or `None` if any part of it is malformed.
fn parse_id_ranges(list: &str) -> Option<impl Iterator<Item = u32>> {
    let mut ranges = Vec::new();
    for item in list.trim().strip_prefix('[')?.strip_suffix(']')?.split(',') {
        let (first, last) = item.split_once('-').unwrap_or((item, item));
        ranges.push(ids_between(first.trim().parse().ok()?, last.trim().parse().ok()?));
    }
    Some(ranges.into_iter().flatten())
}

/// Counts up or down from `first` to `last`, inclusive.
fn ids_between(first: u32, last: u32) -> impl Iterator<Item = u32> {
    (0..=first.abs_diff(last)).map(move |step| if first < last { first + step } else { first - step })
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn parses_id_ranges() {
        let parse = |list| parse_id_ranges(list).map(Vec::from_iter);
        assert_eq!(parse("[0, 10-12, 5-4]"), Some(vec![0, 10, 11, 12, 5, 4]));
        assert_eq!(parse("[0, x]"), None);
        assert_eq!(parse("0-2"), None);
    }
}

//! The size limits of brokers and topics.

use crate::rules::prelude::*;
use model::Topic;

/// A limit in bytes, and what set it.
#[derive(Clone, Copy)]
pub(super) struct Limit<'m> {
    pub(super) bytes: i64,
    /// The setting, when it is written.
    pub(super) setting: Option<&'m Setting>,
}

/// A broker's value of a key, set or by default.
pub(super) fn limit<'m>(node: &'m Node, key: &str) -> Option<Limit<'m>> {
    let lookup = node.lookup(key);
    Some(Limit { bytes: number(lookup.known()?)?, setting: lookup.set() })
}

pub(super) fn number(text: &str) -> Option<i64> {
    text.trim().parse().ok()
}

/// The brokers of a cluster, including ZooKeeper-mode ones.
pub(crate) fn brokers<'m>(cx: &Context<'m>, cluster: &'m Cluster) -> Vec<&'m Node> {
    cx.nodes(cluster).filter(|n| n.roles().is_some_and(|r| r.broker || !r.controller)).collect()
}

/// `max.message.bytes` of the topics that commands create.
pub(super) fn topic_limits<'m>(cx: &Context<'m>, cluster: &'m Cluster) -> Vec<(&'m Topic, i64, &'m Text)> {
    let topics = cluster.topics.iter().filter_map(|t| cx.model.topics.get(*t));
    topics
        .filter_map(|t| {
            let (_, value) = t.configs.iter().rev().find(|(k, _)| k.as_str() == "max.message.bytes")?;
            Some((t, number(value.known()?)?, value))
        })
        .collect()
}

/// The smallest limit among brokers.
pub(super) fn smallest<'m>(brokers: &[&'m Node], key: &str) -> Option<(&'m Node, Limit<'m>)> {
    let limits = brokers.iter().filter_map(|n| Some((*n, limit(n, key)?)));
    limits.min_by_key(|(_, l)| l.bytes)
}

//! The last step of a plan that raises a limit on the size of messages: deploying the producers.

use std::collections::BTreeMap;

use super::RolloutInstructions;
use crate::base::context::revision::Revision;
use crate::base::lookups::client_limits::{DEFAULT_MAX_REQUEST_SIZE, MAX_REQUEST_SIZE};
use crate::base::lookups::size_limits::{MESSAGE_MAX_BYTES, TopicLimit, byte_limit, parse_byte_count};
use crate::base::prelude::*;
use kraftlint_model::diff::change::ClusterChange;

impl RolloutInstructions<'_> {
    /// Returns the step that deploys the producers, if `change` lets a broker or a topic accept larger messages.
    ///
    /// If no producer in the files gets a higher limit, the step is only worth printing in a plan that `has_steps`.
    pub fn deploy_producers_step(&self, change: &ClusterChange<'_>, has_steps: bool) -> Option<String> {
        let (old_cluster, cluster) = (change.before?, change.after?);
        if !raises_broker_limit(change) && !self.raises_topic_limit(change, old_cluster, cluster) {
            return None;
        }

        let earlier = producer_limits(self.before, old_cluster);
        let mut raised = producer_limits(self.after, cluster);
        raised.retain(|name, bytes| *bytes > earlier.get(name).copied().unwrap_or(DEFAULT_MAX_REQUEST_SIZE));
        let producers = match Vec::from_iter(raised.into_keys()).as_slice() {
            [] if !has_steps => return None,
            [] => "any producer that sends larger messages".to_owned(),
            [only] => format!("the producer {only}"),
            names => format!("the producers {}", join_names(names)),
        };
        Some(format!("Only now, when all brokers and topics have the higher limit, deploy {producers}."))
    }

    /// Returns `true` if a topic that both revisions have accepts larger messages after the change.
    fn raises_topic_limit(
        &self,
        change: &ClusterChange<'_>,
        old_cluster: ClusterRef,
        cluster: ClusterRef,
    ) -> bool {
        let mut old_brokers =
            change.nodes.iter().filter_map(|node| node.before).filter(|old| old.serves_clients());
        let default = old_brokers.find_map(broker_limit);
        let earlier = topic_limits(self.before, old_cluster);
        topic_limits(self.after, cluster).into_iter().any(|(name, limit)| {
            let Some(old_limit) = earlier.get(name) else { return false };
            old_limit.or(default).zip(limit.or(default)).is_some_and(|(old, new)| new > old)
        })
    }
}

fn broker_limit(node: &Node) -> Option<i64> {
    Some(byte_limit(node, MESSAGE_MAX_BYTES)?.bytes)
}

fn raises_broker_limit(change: &ClusterChange<'_>) -> bool {
    let pairs = change.nodes.iter().filter_map(|node| node.before.zip(node.after));
    let mut limits = pairs
        .filter(|(_, new)| new.serves_clients())
        .filter_map(|(old, new)| broker_limit(old).zip(broker_limit(new)));
    limits.any(|(old, new)| new > old)
}

/// Returns the names of the cluster's topics, each with its own limit if it sets one.
fn topic_limits(revision: &Revision, cluster: ClusterRef) -> HashMap<&str, Option<i64>> {
    let indices = revision.clusters.get(cluster).into_iter().flat_map(|cluster| &cluster.topics);
    let topics = indices.filter_map(|index| revision.model.topics.get(*index));
    topics
        .map(|topic| (topic.name.as_str(), TopicLimit::from_topic(topic).map(|limit| limit.bytes)))
        .collect()
}

/// Returns the names of the cluster's producers that set a limit, each with that limit.
fn producer_limits(revision: &Revision, cluster: ClusterRef) -> BTreeMap<&str, i64> {
    let in_code = revision.model.size_limits.producers.get(&cluster).into_iter().flatten();
    let mut limits = BTreeMap::from_iter(in_code.map(|producer| (producer.name.as_str(), producer.bytes)));

    let indices = revision.clusters.get(cluster).into_iter().flat_map(|cluster| &cluster.clients);
    for client in indices.filter_map(|index| revision.model.clients.get(*index)) {
        let values =
            client.producer_settings().filter_map(|all| all.get(MAX_REQUEST_SIZE)?.value.known_str());
        limits.extend(values.filter_map(parse_byte_count).max().map(|bytes| (client.name.as_str(), bytes)));
    }
    limits
}

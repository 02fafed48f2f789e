//! Which real topics stop while some brokers are down.

use std::collections::BTreeMap;

use crate::base::changes::transition::ClusterTransition;
use crate::base::prelude::*;
use crate::rules::changes::values::EffectiveNumber;
use kraftlint_reading::state::{ClusterState, PartitionState};

const MINIMUM: &str = "min.insync.replicas";

/// The partitions that each broker keeps in sync.
#[derive(Debug, Default)]
pub struct InSyncPartitions<'m>(BTreeMap<i32, Vec<Replica<'m>>>);

/// A partition on one of its brokers.
#[derive(Debug, Clone, Copy)]
pub(crate) struct Replica<'m> {
    pub(crate) topic: &'m str,
    pub(crate) partition: &'m PartitionState,
    /// How many replicas a write with `acks=all` needs.
    pub(crate) needed: usize,
}

/// The topics that stop, each with a partition that shows why.
#[derive(Debug, Default)]
pub struct StoppedTopics<'m> {
    pub(crate) offline: BTreeMap<&'m str, Replica<'m>>,
    pub(crate) below_minimum: BTreeMap<&'m str, Replica<'m>>,
}

impl<'m> ClusterTransition<'m> {
    /// There are none without a state.
    pub fn partitions(self) -> InSyncPartitions<'m> {
        let mut all = InSyncPartitions::default();
        let Some(state) = self.state else { return all };
        let raised = self.raised_minimum(state);

        for (name, topic) in &state.topics {
            let mut minimum = topic.min_in_sync().map_or(1, |minimum| minimum.value);
            let inherits =
                topic.overrides.or(topic.in_effect).is_some_and(|settings| settings.min_in_sync.is_none());
            if inherits {
                minimum = minimum.max(raised);
            }

            for partition in &topic.partitions {
                // From 3.7 on, all replicas are enough. Before that, such a topic takes no writes anyway.
                let needed = usize::try_from(minimum).unwrap_or(1).min(partition.replicas.len());
                for id in &partition.in_sync {
                    all.0.entry(*id).or_default().push(Replica { topic: name, partition, needed });
                }
            }
        }
        all
    }

    /// The minimum of a broker that has already restarted, if the change raises it.
    fn raised_minimum(self, state: &ClusterState) -> i64 {
        let mut highest = 1;
        for (old, new) in self.nodes.iter().filter_map(|node| node.before.zip(node.after)) {
            let Some((was, is)) = EffectiveNumber::of(old, MINIMUM).zip(EffectiveNumber::of(new, MINIMUM))
            else {
                continue;
            };
            if is.value > was.value
                && new.serves_clients()
                && state.dynamic_value(old.id(), MINIMUM).is_none()
            {
                highest = highest.max(is.value);
            }
        }
        highest
    }
}

impl<'m> InSyncPartitions<'m> {
    /// What stops while the brokers with these ids are `down`. What has stopped already is left out.
    pub fn without(&self, down: &[i32]) -> StoppedTopics<'m> {
        let mut stopped = StoppedTopics::default();
        for replica in down.iter().filter_map(|id| self.0.get(id)).flatten() {
            let in_sync = &replica.partition.in_sync;
            let left = in_sync.iter().filter(|id| !down.contains(id)).count();
            if left == 0 {
                stopped.offline.entry(replica.topic).or_insert(*replica);
            } else if left < replica.needed && in_sync.len() >= replica.needed {
                stopped.below_minimum.entry(replica.topic).or_insert(*replica);
            }
        }
        stopped.below_minimum.retain(|topic, _| !stopped.offline.contains_key(topic));
        stopped
    }

    pub(crate) fn brokers(&self) -> impl Iterator<Item = i32> {
        self.0.keys().copied()
    }
}

impl StoppedTopics<'_> {
    /// The topics that have a partition without a leader.
    pub fn offline(&self) -> Vec<&str> {
        self.offline.keys().copied().collect()
    }

    /// The others that refuse writes with `acks=all`.
    pub fn below_minimum(&self) -> Vec<&str> {
        self.below_minimum.keys().copied().collect()
    }

    /// `partitions of audit are offline`; `None` if nothing stops.
    pub fn describe(&self) -> Option<String> {
        let mut parts = Vec::new();
        if !self.offline.is_empty() {
            parts.push(format!("partitions of {} are offline", join_names(&self.offline())));
        }
        if !self.below_minimum.is_empty() {
            parts.push(format!("writes to {} fail with acks=all", join_names(&self.below_minimum())));
        }
        (!parts.is_empty()).then(|| parts.join(", and "))
    }
}

//! The facts that the saved output of Kafka's tools gives about a cluster: its quorum, brokers, topics and partitions.

use std::collections::{BTreeMap, BTreeSet};

use super::flaw::StateFlaw;
use crate::source::Span;

/// The state of one cluster, combined from all files with saved output.
#[derive(Debug, Default)]
pub struct ClusterState {
    /// The id of the cluster.
    pub cluster_id: Option<StateValue>,
    /// The voters and observers of the metadata quorum.
    pub quorum: Option<QuorumState>,
    /// The finalized level of each feature, such as `metadata.version`.
    pub features: BTreeMap<String, StateValue>,
    /// The nodes whose settings were saved, by id. A node that was stopped is missing.
    pub brokers: BTreeMap<i32, BrokerState>,
    /// The cluster-wide dynamic settings, which apply to all brokers.
    pub dynamic_defaults: BTreeMap<String, StateValue>,
    /// Whether the output has the section with the cluster-wide dynamic settings, so that all of them are known.
    pub has_all_defaults: bool,
    /// The topics by name.
    pub topics: BTreeMap<String, TopicState>,
    /// Whether `kafka-topics` has described topics, and nothing indicates that a topic or a partition is missing.
    pub has_all_partitions: bool,
    /// The values of `message.max.bytes` on the running brokers, from the saved output or else from their files.
    /// A topic that shows one of these values probably has no limit of its own.
    pub inherited_limits: BTreeSet<i64>,
    /// The problems that make a file, or a part of it, unusable.
    pub flaws: Vec<StateFlaw>,
}

impl ClusterState {
    /// Returns `true` if the output gave no facts about the cluster.
    pub fn is_empty(&self) -> bool {
        self.cluster_id.is_none()
            && self.quorum.is_none()
            && self.features.is_empty()
            && self.brokers.is_empty()
            && self.topics.is_empty()
            && !self.has_all_defaults
    }

    /// Returns the dynamic value of `key` that overrides the file of the broker with this `id`: its own value, or else the cluster's.
    pub fn dynamic_value(&self, id: Option<i32>, key: &str) -> Option<&StateValue> {
        let broker_value = id.and_then(|id| self.brokers.get(&id)?.dynamic_settings.get(key));
        broker_value.or(self.dynamic_defaults.get(key))
    }

    /// Returns `true` if the output would show a dynamic value of `key` for the broker with this `id`, if one were set.
    pub fn would_show_dynamic_value(&self, id: Option<i32>, key: &str) -> bool {
        let broker = id.and_then(|id| self.brokers.get(&id));
        broker.is_some_and(|broker| self.has_all_defaults || broker.listed_keys.contains_key(key))
    }

    /// Yields every partition with the name of its topic.
    pub fn partitions(&self) -> impl Iterator<Item = (&str, &PartitionState)> {
        self.topics
            .iter()
            .flat_map(|(name, topic)| topic.partitions.iter().map(|partition| (name.as_str(), partition)))
    }

    /// Returns the ids of the nodes that were running, each with the location of the evidence: saved settings, or an in-sync replica.
    pub fn running_nodes(&self) -> BTreeMap<i32, Span> {
        let mut ids = BTreeMap::from_iter(self.brokers.iter().map(|(id, broker)| (*id, broker.span)));
        for (_, partition) in self.partitions() {
            for id in &partition.in_sync {
                ids.entry(*id).or_insert(partition.in_sync_span);
            }
        }
        ids
    }

    /// Returns the [running nodes](Self::running_nodes), and also the quorum's voters and observers, which may have stopped.
    pub fn all_nodes(&self) -> BTreeMap<i32, Span> {
        let mut ids = BTreeMap::new();
        if let Some(quorum) = &self.quorum {
            ids.extend(&quorum.observers);
            ids.extend(quorum.voters.iter().map(|(id, voter)| (*id, voter.span)));
        }
        ids.extend(self.running_nodes());
        ids
    }

    /// Returns the topic `name`, and adds it with the location `span` if it is new.
    pub(super) fn topic_or_insert(&mut self, name: &str, span: Span) -> &mut TopicState {
        let empty_topic = TopicState {
            span,
            in_effect: None,
            overrides: None,
            partition_count: None,
            partitions: Vec::new(),
        };
        self.topics.entry(name.to_owned()).or_insert(empty_topic)
    }
}

/// A value in the saved output.
#[derive(Debug, Clone)]
pub struct StateValue {
    /// The text, or `None` if Kafka hides it, as it does for secrets and for keys that it does not define.
    pub text: Option<String>,
    /// The location of the value.
    pub span: Span,
}

impl StateValue {
    /// Returns the text, unless Kafka hides it.
    pub fn known(&self) -> Option<&str> {
        self.text.as_deref()
    }

    /// Returns the value as a number, if it is one.
    pub fn number(&self) -> Option<StateNumber> {
        Some(StateNumber { value: self.known()?.parse().ok()?, span: self.span })
    }
}

/// A number in the saved output.
#[derive(Debug, Clone, Copy)]
pub struct StateNumber {
    /// The parsed number.
    pub value: i64,
    /// The location of the number.
    pub span: Span,
}

/// The status of the quorum, from `kafka-metadata-quorum describe --status`.
#[derive(Debug)]
pub struct QuorumState {
    /// The id of the active controller.
    pub leader: Option<i32>,
    /// The voters by id.
    pub voters: BTreeMap<i32, VoterState>,
    /// The location of each observer's id. Observers are the brokers, and the controllers that do not vote.
    /// A node that has stopped is still listed for a while.
    pub observers: BTreeMap<i32, Span>,
    /// The location of the label `CurrentVoters`.
    pub span: Span,
}

/// A controller that votes.
#[derive(Debug)]
pub struct VoterState {
    /// The location of the voter's id.
    pub span: Span,
    /// Each `host:port` that the leader has for the voter. Only Kafka 3.9 and later print them.
    pub addresses: Vec<StateValue>,
}

/// The settings of one node, from `kafka-configs --describe`.
#[derive(Debug)]
pub struct BrokerState {
    /// The location of the node's id in the heading.
    pub span: Span,
    /// The settings that the node's file had at startup, with their keys spelled as in that file.
    pub static_settings: BTreeMap<String, StateValue>,
    /// The dynamic settings that apply only to this node.
    pub dynamic_settings: BTreeMap<String, StateValue>,
    /// The key of each entry in the output, with the location of the text after its `=`.
    pub listed_keys: BTreeMap<String, Span>,
    /// Whether the output was made with `--all`, which also lists the settings that are not dynamic.
    pub lists_all_settings: bool,
}

impl BrokerState {
    /// Returns `advertised.listeners` from the node's file, or `listeners` if the file does not set that.
    pub fn advertised_listeners(&self) -> Option<&str> {
        self.static_settings.get("advertised.listeners").or(self.static_settings.get("listeners"))?.known()
    }
}

/// The settings and partitions of one topic.
#[derive(Debug)]
pub struct TopicState {
    /// The location of the topic's name.
    pub span: Span,
    /// The settings from `kafka-topics`: the topic's overrides, and the values of one broker that differ from Kafka's defaults.
    pub in_effect: Option<TopicSettings>,
    /// The settings from `kafka-configs`, which are only those set on the topic itself.
    pub overrides: Option<TopicSettings>,
    /// The number of partitions that `kafka-topics` reports.
    pub partition_count: Option<StateNumber>,
    /// The partitions that the output lists.
    pub partitions: Vec<PartitionState>,
}

impl TopicState {
    /// Returns the topic's `min.insync.replicas`, if the output shows it. The output omits Kafka's default.
    pub fn min_in_sync(&self) -> Option<StateNumber> {
        self.overrides.iter().chain(&self.in_effect).find_map(|settings| settings.min_in_sync)
    }

    /// Returns the first partition with the fewest replicas.
    pub fn least_replicated_partition(&self) -> Option<&PartitionState> {
        self.partitions.iter().min_by_key(|partition| partition.replicas.len())
    }
}

/// The settings of a topic that rules need.
#[derive(Debug, Default, Clone, Copy)]
pub struct TopicSettings {
    /// The value of `max.message.bytes`.
    pub max_bytes: Option<StateNumber>,
    /// The value of `min.insync.replicas`.
    pub min_in_sync: Option<StateNumber>,
}

impl TopicSettings {
    /// Returns the field for the topic setting `key`, or `None` if that setting is not kept.
    pub(super) fn field_mut(&mut self, key: &str) -> Option<&mut Option<StateNumber>> {
        match key {
            "max.message.bytes" => Some(&mut self.max_bytes),
            "min.insync.replicas" => Some(&mut self.min_in_sync),
            _ => None,
        }
    }
}

/// One partition of a topic.
#[derive(Debug)]
pub struct PartitionState {
    /// The number of the partition within its topic.
    pub number: u32,
    /// The ids of the brokers that are assigned a replica.
    pub replicas: Vec<i32>,
    /// The ids of the brokers whose replicas are in sync. The list is empty if the partition has no leader.
    pub in_sync: Vec<i32>,
    /// The location of the list after `Replicas:`.
    pub replicas_span: Span,
    /// The location of the list after `Isr:`.
    pub in_sync_span: Span,
}

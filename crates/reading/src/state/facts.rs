//! What the outputs of one cluster say.

use std::collections::{BTreeMap, BTreeSet};

use super::flaw::StateFlaw;
use crate::source::Span;

/// The state of one cluster.
#[derive(Debug, Default)]
pub struct ClusterState {
    /// The id of the cluster.
    pub cluster_id: Option<StateValue>,
    /// Who votes, and who only follows.
    pub quorum: Option<QuorumState>,
    /// The finalized level of each feature, such as `metadata.version`.
    pub features: BTreeMap<String, StateValue>,
    /// The nodes whose settings were saved, by id. A stopped one is missing.
    pub brokers: BTreeMap<i32, BrokerState>,
    /// The dynamic settings for all brokers.
    pub defaults: BTreeMap<String, StateValue>,
    /// The output has its own section for those, so there are no others.
    pub has_all_defaults: bool,
    /// The topics by name.
    pub topics: BTreeMap<String, TopicState>,
    /// There are topics, and nothing shows that one of them or a partition is missing.
    pub has_all_partitions: bool,
    /// The values of `message.max.bytes` on the brokers that run, from the outputs or else from their files.
    /// A topic that shows one of these probably has no limit of its own.
    pub inherited_limits: BTreeSet<i64>,
    /// What could not be used.
    pub flaws: Vec<StateFlaw>,
}

/// A value in an output.
#[derive(Debug, Clone)]
pub struct StateValue {
    /// `None` for a secret, and for a key that Kafka does not define.
    pub text: Option<String>,
    /// Its place.
    pub span: Span,
}

/// A number in an output.
#[derive(Debug, Clone, Copy)]
pub struct StateNumber {
    /// The number.
    pub value: i64,
    /// Its place.
    pub span: Span,
}

/// The answer of `kafka-metadata-quorum`.
#[derive(Debug)]
pub struct QuorumState {
    /// The id of the active controller.
    pub leader: Option<i32>,
    /// The voters by id.
    pub voters: BTreeMap<i32, VoterState>,
    /// The brokers, and the controllers that do not vote. One that has stopped stays here for a while.
    pub observers: BTreeMap<i32, Span>,
    /// The place that introduces the voters.
    pub span: Span,
}

/// A controller that votes.
#[derive(Debug)]
pub struct VoterState {
    /// The place of its id.
    pub span: Span,
    /// Each `host:port` that the leader has for it. The tools print them from 3.9 on.
    pub addresses: Vec<StateValue>,
}

/// The settings of one node.
#[derive(Debug)]
pub struct BrokerState {
    /// The place of its id.
    pub span: Span,
    /// What its file had when it started, spelled as it was there.
    pub from_file: BTreeMap<String, StateValue>,
    /// The dynamic settings for it alone.
    pub dynamic: BTreeMap<String, StateValue>,
    /// The keys in the output, each with the place of all that follows it.
    pub listed: BTreeMap<String, Span>,
    /// The output was made with `--all`.
    pub lists_all: bool,
}

/// One topic.
#[derive(Debug)]
pub struct TopicState {
    /// The place of its name.
    pub span: Span,
    /// What `kafka-topics` shows: its own values, and those of one broker that are not Kafka's defaults.
    pub in_effect: Option<TopicSettings>,
    /// What `kafka-configs` shows: only its own values.
    pub own: Option<TopicSettings>,
    /// How many partitions it has.
    pub count: Option<StateNumber>,
    /// Those that are in the output.
    pub partitions: Vec<PartitionState>,
}

/// The settings of a topic that rules ask for.
#[derive(Debug, Default, Clone, Copy)]
pub struct TopicSettings {
    /// `max.message.bytes`.
    pub max_bytes: Option<StateNumber>,
    /// `min.insync.replicas`.
    pub min_in_sync: Option<StateNumber>,
}

/// One partition of a topic.
#[derive(Debug)]
pub struct PartitionState {
    /// Its number.
    pub number: u32,
    /// The ids of the brokers that should have it.
    pub replicas: Vec<i32>,
    /// Those that are in sync. Empty if it has no leader.
    pub in_sync: Vec<i32>,
    /// The place of the replicas.
    pub replicas_span: Span,
    /// The place of those in sync.
    pub in_sync_span: Span,
}

impl ClusterState {
    /// Is nothing known?
    pub fn is_empty(&self) -> bool {
        self.cluster_id.is_none()
            && self.quorum.is_none()
            && self.features.is_empty()
            && self.brokers.is_empty()
            && self.topics.is_empty()
            && !self.has_all_defaults
    }

    /// The dynamic value that wins over the file of the broker with this id.
    pub fn dynamic(&self, id: Option<i32>, key: &str) -> Option<&StateValue> {
        let own = id.and_then(|id| self.brokers.get(&id)?.dynamic.get(key));
        own.or(self.defaults.get(key))
    }

    /// Would the output show such a value, if there were one?
    pub fn shows_dynamic(&self, id: Option<i32>, key: &str) -> bool {
        let broker = id.and_then(|id| self.brokers.get(&id));
        broker.is_some_and(|broker| self.has_all_defaults || broker.listed.contains_key(key))
    }

    /// Every partition, with the name of its topic.
    pub fn partitions(&self) -> impl Iterator<Item = (&str, &PartitionState)> {
        self.topics.iter().flat_map(|(name, topic)| topic.partitions.iter().map(|one| (name.as_str(), one)))
    }

    /// The ids of the nodes that were running, each with a place that shows it.
    pub fn running(&self) -> BTreeMap<i32, Span> {
        let mut ids = BTreeMap::from_iter(self.brokers.iter().map(|(id, broker)| (*id, broker.span)));
        for (_, partition) in self.partitions() {
            for id in &partition.in_sync {
                ids.entry(*id).or_insert(partition.in_sync_span);
            }
        }
        ids
    }

    /// The same with all that the quorum knows, which may have stopped.
    pub fn members(&self) -> BTreeMap<i32, Span> {
        let mut ids = BTreeMap::new();
        if let Some(quorum) = &self.quorum {
            ids.extend(&quorum.observers);
            ids.extend(quorum.voters.iter().map(|(id, voter)| (*id, voter.span)));
        }
        ids.extend(self.running());
        ids
    }

    pub(super) fn topic(&mut self, name: &str, span: Span) -> &mut TopicState {
        let new = TopicState { span, in_effect: None, own: None, count: None, partitions: Vec::new() };
        self.topics.entry(name.to_owned()).or_insert(new)
    }
}

impl StateValue {
    /// Its text, unless it is hidden.
    pub fn known(&self) -> Option<&str> {
        self.text.as_deref()
    }

    /// The value as a number.
    pub fn number(&self) -> Option<StateNumber> {
        Some(StateNumber { value: self.known()?.parse().ok()?, span: self.span })
    }
}

impl BrokerState {
    /// The listeners under which others know it.
    pub fn advertised(&self) -> Option<&str> {
        self.from_file.get("advertised.listeners").or(self.from_file.get("listeners"))?.known()
    }
}

impl TopicState {
    /// Its `min.insync.replicas`, unless that is Kafka's default.
    pub fn min_in_sync(&self) -> Option<StateNumber> {
        self.own.iter().chain(&self.in_effect).find_map(|settings| settings.min_in_sync)
    }

    /// The first partition with the fewest replicas.
    pub fn weakest(&self) -> Option<&PartitionState> {
        self.partitions.iter().min_by_key(|partition| partition.replicas.len())
    }
}

impl TopicSettings {
    pub(super) fn field(&mut self, key: &str) -> Option<&mut Option<StateNumber>> {
        match key {
            "max.message.bytes" => Some(&mut self.max_bytes),
            "min.insync.replicas" => Some(&mut self.min_in_sync),
            _ => None,
        }
    }
}

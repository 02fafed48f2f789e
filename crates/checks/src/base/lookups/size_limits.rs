//! Looks up the message size limits of brokers and topics.

use crate::base::prelude::*;
use kraftlint_model::Topic;

/// The broker setting that limits the size of a record batch.
pub(crate) const MESSAGE_MAX_BYTES: &str = "message.max.bytes";

/// The topic setting that overrides [`MESSAGE_MAX_BYTES`].
pub(crate) const MAX_MESSAGE_BYTES: &str = "max.message.bytes";

/// Kafka's default for `message.max.bytes` and `max.message.bytes`.
pub(crate) const DEFAULT_MESSAGE_MAX_BYTES: i64 = 1_048_588;

/// Kafka's default for `socket.request.max.bytes`.
pub(crate) const DEFAULT_SOCKET_REQUEST_MAX_BYTES: i64 = 104_857_600;

/// A limit in bytes, and what set it.
#[derive(Clone, Copy)]
pub(crate) struct ByteLimit<'m> {
    pub(crate) bytes: i64,
    /// `None` if this is Kafka's default.
    pub(crate) setting: Option<&'m Setting>,
}

/// Returns the limit that `node` has for `key`, whether set or by default. Returns `None` if it is unknown or not a
/// number.
pub(crate) fn byte_limit<'m>(node: &'m Node, key: &str) -> Option<ByteLimit<'m>> {
    let lookup = match node.lookup(key) {
        // Assume that an unknown image keeps Kafka's default. A later pass tells the user about this assumption.
        SettingLookup::Unknown(None) if node.unknown_image_span.is_some() => {
            SettingLookup::default_of(ConfigScope::Server, key, node.versions)
        }
        lookup => lookup,
    };
    Some(ByteLimit { bytes: parse_byte_count(lookup.known()?)?, setting: lookup.set() })
}

/// Parses a size as Kafka does: a plain number, without a unit.
pub(crate) fn parse_byte_count(text: &str) -> Option<i64> {
    text.trim().parse().ok()
}

/// Returns the nodes that are known to be brokers, including those in ZooKeeper mode, which have no roles.
pub(crate) fn known_brokers<'m>(cx: &Context<'m>, cluster: &'m Cluster) -> Vec<&'m Node> {
    cx.nodes(cluster)
        .filter(|node| node.roles().is_some_and(|roles| roles.broker || !roles.controller))
        .collect()
}

/// Returns the brokers of a cluster, and also the nodes whose roles are unknown or invalid, unless all their
/// listeners are controller listeners.
pub(crate) fn possible_brokers<'m>(cx: &Context<'m>, cluster: &'m Cluster) -> Vec<&'m Node> {
    let may_be_broker = |node: &&Node| match node.roles() {
        Some(roles) if roles.broker || roles.controller => roles.broker,
        _ => node.broker_listeners().is_none_or(|listeners| !listeners.is_empty()),
    };
    cx.nodes(cluster).filter(may_be_broker).collect()
}

/// A limit, and the broker that has it.
#[derive(Clone, Copy)]
pub(crate) struct BrokerLimit<'m> {
    pub(crate) node: &'m Node,
    pub(crate) bytes: i64,
    /// `None` if this is Kafka's default.
    pub(crate) setting: Option<&'m Setting>,
}

impl<'m> BrokerLimit<'m> {
    /// Returns the setting, unless the limit is a default of Kafka or of the image.
    pub(crate) fn set_by_user(&self) -> Option<&'m Setting> {
        self.setting.filter(|setting| setting.origin != SettingOrigin::Image)
    }
}

/// Returns the value of `key` on each broker for which it is known.
pub(crate) fn broker_limits<'m>(brokers: &[&'m Node], key: &str) -> Vec<BrokerLimit<'m>> {
    let mut limits = Vec::new();
    for node in brokers {
        if let Some(ByteLimit { bytes, setting }) = byte_limit(node, key) {
            limits.push(BrokerLimit { node, bytes, setting });
        }
    }
    limits
}

/// Returns `true` if a message of this size fits into a request and a log segment of the broker. Unknown limits are
/// ignored.
pub(crate) fn has_room_for(broker: &Node, bytes: i64) -> bool {
    let limits = [byte_limit(broker, "socket.request.max.bytes"), byte_limit(broker, "log.segment.bytes")];
    limits.iter().flatten().all(|limit| bytes <= limit.bytes)
}

/// The `max.message.bytes` of a topic.
#[derive(Clone, Copy)]
pub(crate) struct TopicLimit<'m> {
    pub(crate) topic: &'m Topic,
    pub(crate) bytes: i64,
    pub(crate) value: &'m Text,
}

impl<'m> TopicLimit<'m> {
    /// Returns the limit that `topic` sets last, or `None` if it sets none or the value is not a known number.
    pub(crate) fn from_topic(topic: &'m Topic) -> Option<Self> {
        let (_, value) = topic.configs.iter().rfind(|(key, _)| key.as_str() == MAX_MESSAGE_BYTES)?;
        Some(TopicLimit { topic, bytes: parse_byte_count(value.known_str()?)?, value })
    }
}

/// Returns the limits of the cluster's topics that set `max.message.bytes`.
pub(crate) fn topic_limits<'m>(cx: &Context<'m>, cluster: &'m Cluster) -> Vec<TopicLimit<'m>> {
    let topics = cluster.topics.iter().filter_map(|index| cx.model.topics.get(*index));
    topics.filter_map(TopicLimit::from_topic).collect()
}

/// Returns the first broker with the smallest known value of `key`, and that value.
pub(crate) fn smallest_limit<'m>(brokers: &[&'m Node], key: &str) -> Option<(&'m Node, ByteLimit<'m>)> {
    let limits = brokers.iter().filter_map(|node| Some((*node, byte_limit(node, key)?)));
    limits.min_by_key(|(_, limit)| limit.bytes)
}

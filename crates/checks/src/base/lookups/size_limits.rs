//! The size limits of brokers and topics.

use crate::base::prelude::*;
use kraftlint_model::Topic;

/// The key of a broker for the largest message.
pub(crate) const MESSAGE_MAX_BYTES: &str = "message.max.bytes";

/// The key of a topic that overrides it.
pub(crate) const MAX_MESSAGE_BYTES: &str = "max.message.bytes";

/// Kafka's default for both.
pub(crate) const DEFAULT_LIMIT: i64 = 1_048_588;
/// The default of `socket.request.max.bytes`.
pub(crate) const DEFAULT_SOCKET_REQUEST: i64 = 104_857_600;

/// A limit in bytes, and what set it.
#[derive(Clone, Copy)]
pub(crate) struct ByteLimit<'m> {
    pub(crate) bytes: i64,
    /// The setting, when it is written.
    pub(crate) setting: Option<&'m Setting>,
}

/// A broker's value of a key, set or by default.
pub(crate) fn limit<'m>(node: &'m Node, key: &str) -> Option<ByteLimit<'m>> {
    let lookup = match node.lookup(key) {
        // Assume that the image keeps Kafka's default. The engine names that guess.
        SettingLookup::Unknown(None) if node.unknown_image_span.is_some() => {
            SettingLookup::default_of(ConfigScope::Server, key, node.versions)
        }
        lookup => lookup,
    };
    Some(ByteLimit { bytes: number(lookup.known()?)?, setting: lookup.set() })
}

pub(crate) fn number(text: &str) -> Option<i64> {
    text.trim().parse().ok()
}

/// The brokers of a cluster, including ZooKeeper-mode ones.
pub(crate) fn brokers<'m>(cx: &Context<'m>, cluster: &'m Cluster) -> Vec<&'m Node> {
    cx.nodes(cluster).filter(|n| n.roles().is_some_and(|r| r.broker || !r.controller)).collect()
}

/// The same with the nodes whose roles are unknown or not valid, unless they only listen as controllers.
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
    pub(crate) fn set_by_user(&self) -> Option<&'m Setting> {
        self.setting.filter(|setting| setting.origin != SettingOrigin::Image)
    }
}

/// The value of `key` on each broker for which it is known.
pub(crate) fn broker_limits<'m>(brokers: &[&'m Node], key: &str) -> Vec<BrokerLimit<'m>> {
    let mut limits = Vec::new();
    for node in brokers {
        if let Some(ByteLimit { bytes, setting }) = limit(node, key) {
            limits.push(BrokerLimit { node, bytes, setting });
        }
    }
    limits
}

/// Does a message of this size fit into a request and into a log segment of the broker?
pub(crate) fn has_room_for(broker: &Node, bytes: i64) -> bool {
    let limits = [limit(broker, "socket.request.max.bytes"), limit(broker, "log.segment.bytes")];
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
    fn of(topic: &'m Topic) -> Option<Self> {
        let (_, value) = topic.configs.iter().rfind(|(key, _)| key.as_str() == MAX_MESSAGE_BYTES)?;
        Some(TopicLimit { topic, bytes: number(value.known_str()?)?, value })
    }
}

/// The limits of the topics that set their own.
pub(crate) fn topic_limits<'m>(cx: &Context<'m>, cluster: &'m Cluster) -> Vec<TopicLimit<'m>> {
    let topics = cluster.topics.iter().filter_map(|at| cx.model.topics.get(*at));
    topics.filter_map(TopicLimit::of).collect()
}

/// The smallest limit among brokers.
pub(crate) fn smallest<'m>(brokers: &[&'m Node], key: &str) -> Option<(&'m Node, ByteLimit<'m>)> {
    let limits = brokers.iter().filter_map(|n| Some((*n, limit(n, key)?)));
    limits.min_by_key(|(_, l)| l.bytes)
}

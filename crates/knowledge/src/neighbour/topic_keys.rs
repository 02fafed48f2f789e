//! The keys and variables in which programs name the topics that they write to.

use kraftlint_reading::text::Text;

/// Parts of keys for topics that a program reads, or keeps for itself.
const NOT_FOR_RECORDS: &[&str] = &[
    "consume",
    "consumer",
    "in",
    "inbound",
    "incoming",
    "input",
    "listen",
    "listener",
    "read",
    "source",
    "subscribe",
    "from",
    "dead",
    "dlq",
    "dlt",
    "error",
    "errors",
    "retry",
    "history",
    "kafkastore",
    "metrics",
    "storage",
    "create",
    "mqtt",
    "sns",
];

/// What a key says about a topic.
#[derive(Debug, PartialEq, Eq)]
pub enum TopicKey<'k> {
    /// Kafka's Java producer writes to the topic in the value.
    Output,
    /// It writes to the topic with the name of this channel, unless the channel has a `topic`.
    Channel(&'k str),
    /// The program uses the topic in the value, and nothing says that it only reads there.
    Used,
}

impl TopicKey<'_> {
    /// `None` if the key names no such topic.
    pub fn of(key: &str) -> Option<TopicKey<'_>> {
        if let Some(rest) = key.strip_prefix("mp.messaging.outgoing.")
            && let Some(channel) = rest.strip_suffix(".connector")
        {
            return Some(TopicKey::Channel(channel));
        }

        let key = key.replace("Topic", ".topic").to_ascii_lowercase();
        let words = Vec::from_iter(key.split(['.', '-', '_']).filter(|word| !word.is_empty()));
        match words.as_slice() {
            ["spring", "kafka", "template", "default", "topic"]
            | ["spring", "kafka", "template", "defaulttopic"]
            | ["spring", "cloud", "stream", "bindings", .., "out", _, "destination"]
            | ["spring", "cloud", "stream", "bindings", .., "out" | "output", "destination"]
            | ["mp", "messaging", "outgoing", .., "topic"]
            | ["output", "kafka", _, "topic", "id"] => Some(TopicKey::Output),
            _ if words.iter().any(|word| NOT_FOR_RECORDS.contains(word)) => None,
            [.., "topic"] | [.., "topic", "name" | "out" | "output"] => Some(TopicKey::Used),
            _ => None,
        }
    }
}

/// Does Kafka allow this as the name of a topic?
pub fn is_topic_name(text: &str) -> bool {
    !text.is_empty() && text.bytes().all(|byte| byte.is_ascii_alphanumeric() || b"._-".contains(&byte))
}

/// The one topic of a source connector. A transform may send its records elsewhere.
pub fn topic_of_connector(settings: &[(Text, Text)]) -> Option<Text> {
    if settings.iter().any(|(key, _)| key.as_str() == "transforms") {
        return None;
    }
    let (_, topic) = settings.iter().find(|(key, _)| matches!(key.as_str(), "topic" | "kafka.topic"))?;
    is_topic_name(topic.as_str()).then(|| topic.clone())
}

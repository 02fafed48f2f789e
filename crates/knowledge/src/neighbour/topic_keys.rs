//! The keys and variables in which programs name the topics that they write to.

use kraftlint_reading::text::Text;

/// Words in the key of a topic that a program only reads, or uses internally.
const NOT_OUTPUT_WORDS: &[&str] = &[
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
    /// The program writes to the topic that is named after this MicroProfile channel, unless the channel has a `topic` setting.
    Channel(&'k str),
    /// The program uses the topic in the value, and nothing suggests that it only reads from it.
    Used,
}

impl TopicKey<'_> {
    /// Classifies a key or variable. Returns `None` if it does not name a topic that the program may write to.
    pub fn of(key: &str) -> Option<TopicKey<'_>> {
        if let Some(rest) = key.strip_prefix("mp.messaging.outgoing.")
            && let Some(channel) = rest.strip_suffix(".connector")
        {
            return Some(TopicKey::Channel(channel));
        }

        // This splits a camel-case name such as `outputTopic` into words.
        let key = key.replace("Topic", ".topic").to_ascii_lowercase();
        let words = Vec::from_iter(key.split(['.', '-', '_']).filter(|word| !word.is_empty()));
        match words.as_slice() {
            // Spring Kafka, Spring Cloud Stream, MicroProfile and Logstash.
            ["spring", "kafka", "template", "default", "topic"]
            | ["spring", "kafka", "template", "defaulttopic"]
            | ["spring", "cloud", "stream", "bindings", .., "out", _, "destination"]
            | ["spring", "cloud", "stream", "bindings", .., "out" | "output", "destination"]
            | ["mp", "messaging", "outgoing", .., "topic"]
            | ["output", "kafka", _, "topic", "id"] => Some(TopicKey::Output),
            _ if words.iter().any(|word| NOT_OUTPUT_WORDS.contains(word)) => None,
            [.., "topic"] | [.., "topic", "name" | "out" | "output"] => Some(TopicKey::Used),
            _ => None,
        }
    }
}

/// Returns `true` if `text` is not empty, and only has characters that Kafka allows in a topic name.
pub fn is_topic_name(text: &str) -> bool {
    !text.is_empty() && text.bytes().all(|byte| byte.is_ascii_alphanumeric() || b"._-".contains(&byte))
}

/// Returns the topic that a source connector writes to, or `None` if it has transforms, which may send the records elsewhere.
pub fn topic_of_connector(settings: &[(Text, Text)]) -> Option<Text> {
    if settings.iter().any(|(key, _)| key.as_str() == "transforms") {
        return None;
    }
    let (_, topic) = settings.iter().find(|(key, _)| matches!(key.as_str(), "topic" | "kafka.topic"))?;
    is_topic_name(topic.as_str()).then(|| topic.clone())
}

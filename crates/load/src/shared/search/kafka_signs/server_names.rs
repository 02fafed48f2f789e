//! Recognises the names that suggest a Kafka server: those of charts, images, custom resources and variables.

use crate::shared::files::reader::contains_any_word;
use kraftlint_knowledge::image::variable::prefixes;
use kraftlint_knowledge::kafka::mention;

/// The kinds of custom resources from which operators create nodes: Strimzi, Confluent for Kubernetes, KubeDB, Koperator and Stackable.
pub(crate) const OPERATOR_KINDS: [&str; 4] = ["Kafka", "KafkaNodePool", "KRaftController", "KafkaCluster"];

/// Returns `true` if `text` contains "kafka" or "kraft", ignoring case.
pub(crate) fn mentions_kafka_or_kraft(text: &str) -> bool {
    mention::contains_kafka(text) || text.to_ascii_lowercase().contains("kraft")
}

/// A quick test that only returns `false` if no word in `text` passes [`is_server_chart_or_image`] or is one of the [`OPERATOR_KINDS`].
pub(crate) fn may_name_server(text: &[u8]) -> bool {
    contains_any_word(&text.to_ascii_lowercase(), &["kafka", "kraft", "cp-"])
}

/// Returns `true` for a chart or an image of Kafka itself, such as `bitnami/kafka` or `kafka-32.4.3.tgz`, but not `kafka-ui`.
pub(crate) fn is_server_chart_or_image(reference: &str) -> bool {
    /// The words that the name may consist of, apart from numbers.
    const SERVER_WORDS: [&str; 15] = [
        "kafka",
        "kraft",
        "apache",
        "bitnami",
        "confluent",
        "cp",
        "strimzi",
        "broker",
        "server",
        "cluster",
        "ha",
        "helm",
        "chart",
        "native",
        "tgz",
    ];

    let name_with_tag = reference.trim_end_matches('/').rsplit('/').next().unwrap_or_default();
    let name = name_with_tag.split([':', '@']).next().unwrap_or_default().to_ascii_lowercase();
    // These two from Confluent do not have Kafka in their names.
    if matches!(name.as_str(), "cp-helm-charts" | "cp-server") {
        return true;
    }

    let is_allowed =
        |word: &str| SERVER_WORDS.contains(&word) || word.bytes().all(|byte| byte.is_ascii_digit());
    mentions_kafka_or_kraft(&name) && name.split(['-', '_', '.']).all(is_allowed)
}

/// Returns `true` if `text` names a variable for a node id, such as `KAFKA_NODE_ID`.
pub(crate) fn has_id_variable(text: &[u8]) -> bool {
    contains_any_word(text, &["_NODE_ID", "_BROKER_ID"])
}

/// Returns `true` if `text` may be a Compose file that defines a node. This quick test rules out most YAML files.
pub(crate) fn may_be_compose_with_node(text: &[u8]) -> bool {
    has_id_variable(text) && contains_any_word(text, &["services"]) && contains_any_word(text, prefixes())
}

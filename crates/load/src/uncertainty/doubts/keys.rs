//! Finds the [`CLUSTER_CRITICAL_KEYS`] in a text, written as a property or as a variable.

use std::ops::Range;

use kraftlint_model::uncertainty::doubts::CLUSTER_CRITICAL_KEYS;
use memchr::memmem;

/// The prefixes that mark a variable or a path as Kafka's, in normalised form: `KAFKA_CFG_` is `kafka.cfg.`.
const PREFIXES: [&str; 4] = ["kafka.", "kafka.cfg.", "kafka.kraft.", "config."];

/// A file without any of these substrings is not searched for keys.
pub(super) const SIGNS: [&str; 6] =
    ["KAFKA_", "afka_", ".properties", "controller.", "inter.broker.", "CLUSTER_ID"];

/// The length up to which a key without a prefix, such as `cluster_id` or `NODE_ID`, may belong to another program.
const MAX_AMBIGUOUS_KEY_LENGTH: usize = "cluster.id".len();

/// Returns each key that occurs in `text`, with the range of its first occurrence.
pub(super) fn named_in(text: &str) -> Vec<(&'static str, Range<usize>)> {
    let normalised = text.to_ascii_lowercase().replace('_', ".");
    let mut keys = Vec::new();
    for key in CLUSTER_CRITICAL_KEYS {
        let mut places = memmem::find_iter(normalised.as_bytes(), key).map(|start| start..start + key.len());
        if let Some(place) = places.find(|place| is_key(text, &normalised, place)) {
            keys.push((key, place));
        }
    }
    keys
}

/// Returns `true` if the match at `place` is Kafka's key, and not a similar name. `normalised` is `text` in lower case, with `.` for `_`.
fn is_key(text: &str, normalised: &str, place: &Range<usize>) -> bool {
    let (Some(before), Some(after)) = (normalised.get(..place.start), normalised.get(place.end..)) else {
        return false;
    };
    // The name goes on, as in `node.id.file`.
    if after.strip_prefix('.').unwrap_or(after).starts_with(char::is_alphanumeric) {
        return false;
    }
    // `$KAFKA_NODE_ID` and `{{ kafka_node_id }}` only read a value.
    let before_name = before.trim_end_matches(|c: char| c.is_ascii_alphanumeric() || c == '.');
    if ["$", "${", "{{", "{{ "].iter().any(|sign| before_name.ends_with(sign)) {
        return false;
    }
    if PREFIXES.iter().any(|prefix| before.ends_with(prefix)) {
        return true;
    }
    // The key is the end of another name, as in `advertised.listeners`.
    if before.strip_suffix('.').unwrap_or(before).ends_with(char::is_alphanumeric) {
        return false;
    }

    // Other programs have listeners and ids too, as in `listeners = [80]` and `node_id = 2`. Only the longer keys are unambiguous.
    match text.get(place.clone()).unwrap_or_default() {
        // These need an assignment, or a regular expression such as `listeners.*`.
        "listeners" | "cluster.id" | "CLUSTER_ID" => after.starts_with('=') || after.starts_with(".*"),
        "node.id" | "broker.id" => true,
        written => written.len() > MAX_AMBIGUOUS_KEY_LENGTH,
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn tells_keys_from_similar_names() {
        for (text, key) in [
            ("s/^node.id=.*/node.id=2/", Some("node.id")),
            ("KAFKA_CFG_NODE_ID=2", Some("node.id")),
            ("{\"name\":\"KAFKA_LISTENERS\"}", Some("listeners")),
            ("inter_broker_listener_name: A", Some("inter.broker.listener.name")),
            ("advertised.listeners=A://b:1", None),
            ("KAFKA_ADVERTISED_LISTENERS=A://b:1", None),
            ("-t ${KAFKA_CLUSTER_ID}", None),
            ("node_id = 2", None),
            ("aws_eks_cluster.id", None),
            ("listeners = [80]", None),
        ] {
            assert_eq!(named_in(text).first().map(|(key, _)| *key), key, "{text}");
        }
    }
}

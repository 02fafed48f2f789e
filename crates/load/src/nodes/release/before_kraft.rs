//! Handles Kafka releases before 2.8, which have no KRaft mode. They ignore its keys, and start with ZooKeeper.

use crate::shared::prelude::*;
use kraftlint_knowledge::kafka::version::NamedReleases;
use kraftlint_model::ReleaseEvidence;

const KRAFT_KEY_PREFIXES: [&str; 5] =
    ["process.roles", "node.id", "controller.listener.names", "controller.quorum.", "metadata.log."];

/// The releases before Kafka 3.0 that have a preview of KRaft mode: Kafka 2.8 and Confluent 6.2.
const PREVIEW_RELEASES: [&str; 2] = ["2.8", "6.2"];

/// Removes the KRaft keys from a broker with `zookeeper.connect`, if `evidence` names a release that ignores them.
///
/// Without ZooKeeper, the keys stay: the node needs a newer release (KL605), which reads them.
pub(super) fn drop_ignored_keys(node: &mut Node, evidence: &ReleaseEvidence) {
    if !evidence.named.is_before_catalog || !names_release_without_kraft(&evidence.text) {
        return;
    }
    if node.settings.get("zookeeper.connect").is_none() {
        return;
    }

    let mut kept = KafkaSettings::default();
    for setting in node.settings.iter() {
        if !starts_with_any(setting.key(), &KRAFT_KEY_PREFIXES) {
            kept.set(setting.clone());
        }
    }
    node.replace_settings(kept);
}

/// Returns `true` if `text`, such as an image tag, has the number of a release before Kafka 3.0, and none with a preview of KRaft mode.
fn names_release_without_kraft(text: &str) -> bool {
    let numbers = Vec::from_iter(text.split(|c: char| !c.is_ascii_digit() && c != '.'));
    numbers.iter().any(|number| is_before_kafka_3(number))
        && !numbers.iter().any(|number| starts_with_any(number, &PREVIEW_RELEASES))
}

/// Returns `true` if `number`, read as a version of either Kafka or Confluent Platform, is older than Kafka 3.0.
fn is_before_kafka_3(number: &str) -> bool {
    let readings = [NamedReleases::parse(number), NamedReleases::parse_confluent(number)];
    readings.into_iter().flatten().any(|releases| releases.is_before_catalog)
}

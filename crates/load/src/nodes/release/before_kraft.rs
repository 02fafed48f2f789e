//! Releases before 2.8 have no KRaft mode. They ignore its keys, and start with ZooKeeper.

use crate::shared::prelude::*;
use kraftlint_knowledge::kafka::version::NamedReleases;
use kraftlint_model::ReleaseEvidence;

/// How the keys of KRaft mode begin.
const OF_KRAFT: [&str; 5] =
    ["process.roles", "node.id", "controller.listener.names", "controller.quorum.", "metadata.log."];

/// Removes the keys of KRaft mode from a broker that has ZooKeeper and runs the release in `evidence`, if that ignores them.
///
/// Without ZooKeeper, the keys stay: the node needs a newer release (KL605), which reads them.
pub(super) fn drop_ignored_keys(node: &mut Node, evidence: &ReleaseEvidence) {
    if !evidence.named.early || !names_release_without_kraft(&evidence.words) {
        return;
    }
    if node.settings.get("zookeeper.connect").is_none() {
        return;
    }

    let mut read = KafkaSettings::default();
    for setting in node.settings.iter() {
        if !starts_with_any(setting.key(), &OF_KRAFT) {
            read.set(setting.clone());
        }
    }
    node.replace_settings(read);
}

/// Of the releases before 3.0, Kafka 2.8 and Confluent 6.2 have a preview of KRaft mode.
fn names_release_without_kraft(words: &str) -> bool {
    let numbers = Vec::from_iter(words.split(|c: char| !c.is_ascii_digit() && c != '.'));
    let is_early = |number: &&str| {
        [NamedReleases::parse(number), NamedReleases::parse_confluent(number)]
            .into_iter()
            .flatten()
            .any(|named| named.early)
    };
    let has_preview = |number: &&str| number.starts_with("2.8") || number.starts_with("6.2");
    numbers.iter().any(is_early) && !numbers.iter().any(has_preview)
}

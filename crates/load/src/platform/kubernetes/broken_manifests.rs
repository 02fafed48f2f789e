//! Finds the manifests that do not parse, but whose text shows that they do not concern a Kafka node.

use super::objects::KubernetesObjects;
use crate::shared::prelude::*;
use crate::shared::search::kafka_signs;

/// Returns the manifests that have a syntax error and show no sign of a Kafka node.
pub(super) fn without_nodes(sources: &Sources, objects: &KubernetesObjects) -> HashSet<FileId> {
    let mut files: HashSet<FileId> = objects.syntax_errors.iter().map(|error| error.span.file).collect();
    files.retain(|file| !may_concern_nodes(sources.file(*file).bytes()));
    files
}

/// Returns `true` if a line of `manifest` suggests a Kafka node.
fn may_concern_nodes(manifest: &[u8]) -> bool {
    const NODE_KEYWORDS: [&str; 5] =
        ["kafka.strimzi.io/", "platform.confluent.io/", "process.roles", "PROCESS_ROLES", "_LISTENERS"];
    let names_kafka = |(key, value): (&str, &str)| {
        (key.ends_with("image") || key == "app") && kafka_signs::is_server_chart_or_image(value)
    };
    kafka_signs::lines(manifest)
        .any(|line| contains_any(line.text, &NODE_KEYWORDS) || line.key_and_value().is_some_and(names_kafka))
}

//! KL613: settings that do not work because of a bug in this release.

pub(crate) mod coordinator_buffers;

use crate::base::prelude::*;

const KEY: &str = "offsets.topic.compression.codec";

pub(crate) fn check(cx: &OneNode<'_>, out: &mut Sink) {
    out.extend(compressed_offsets(cx.node));
    out.extend(native_login(cx.node));
}

/// KAFKA-19760. `CoordinatorRuntime` is correct in 4.0.2, 4.1.1 and all later releases.
fn compressed_offsets(node: &Node) -> Option<Finding> {
    let setting = node.settings.get(KEY)?;
    if !node.is_broker() {
        return None;
    }

    let codec: u8 = setting.value.number().filter(|codec| *codec > 0)?;
    let affected =
        ["4.0.0", "4.0.1", "4.1.0"].map(VersionSet::parse).into_iter().fold(VersionSet::NONE, VersionSet::or);
    let hit = node.versions.and(affected);
    if hit.is_empty() || !node.is_release_stated() {
        return None;
    }

    let message =
        format!("{node} compresses offsets ({KEY}={codec}), which fails in Kafka {}", hit.describe());
    let finding = Finding::at(Code::KL613, setting.place(), message)
        .label("affected by bug KAFKA-19760")
        .severity(if node.versions.is_subset_of(affected) { Severity::Warning } else { Severity::Info })
        .help(
            "Remove the setting, or upgrade to 4.0.2, 4.1.1 or later. In the current release, the broker \
             builds compressed batches that are too large, so offset commits fail with \
             RecordTooLargeException.",
        )
        .key(KEY);
    Some(finding)
}

/// KAFKA-19584, which was still open when 4.2.0 was the newest release (apache/kafka#22023).
fn native_login(node: &Node) -> Option<Finding> {
    if node.image.family() != Family::ApacheNative
        || !node.versions.is_subset_of(VersionSet::between((4, 0, 0), (4, 2, 1)))
    {
        return None;
    }
    let (setting, listeners) = node.listeners()?;
    let listener = listeners
        .iter()
        .find(|l| node.protocol_of(l.name).is_some_and(|protocol| protocol.starts_with("SASL")))?;
    let message = format!(
        "the {} listener of {node} uses SASL, which does not work in apache/kafka-native",
        listener.name
    );
    let finding = Finding::at(Code::KL613, listener.entry, message)
        .label("affected by bug KAFKA-19584")
        .help("Use apache/kafka with the same settings. SASL authentication fails in the native image.")
        .key(setting.key());
    Some(finding)
}

//! KL305: several log directories on a broker whose metadata version does not support them.

use crate::base::prelude::*;
use kraftlint_knowledge::version_number;

const PROTOCOL: &str = "inter.broker.protocol.version";

pub(crate) fn check(cx: &OneNode<'_>, out: &mut Sink) {
    out.extend(several(cx.node));
}

fn several(node: &Node) -> Option<Finding> {
    if !node.is_broker() {
        return None;
    }

    let setting = node.settings.get("log.dirs").or_else(|| node.settings.get("log.dir"))?;
    let count = list::non_empty_elements(setting.value.slice()).count();
    if count < 2 {
        return None;
    }

    let finding = |message: String| {
        Finding::at(Code::KL305, setting.place(), message).label("several directories").key(setting.key())
    };
    if let Some((level, key)) = old_level(node) {
        let text = level.as_str().trim();
        let message =
            format!("{node} has {count} log directories, but metadata version {text} supports only one");
        let old = finding(message).related_text(level, "supports one directory").help(format!(
            "kafka-storage refuses to format them (3.7.1 to 3.8.1), or the broker reports an error on \
             every startup, and does not handle a failed disk. Remove {key}, or use a single directory."
        ));
        // `KafkaConfig.validateWithMetadataVersion`, which the tool has called since 3.7.1 and no longer calls since 3.9. For a
        // version on the command line, KL505 reports it.
        let refusing = VersionSet::between((3, 7, 1), (3, 9, 0));
        let is_later = node.versions.is_subset_of(VersionSet::since((3, 9, 0)));
        return match key {
            PROTOCOL if !is_later => refusal(node, refusing, RefusedBy::Format, old),
            _ => is_later.then(|| old.severity(Severity::Warning)),
        };
    }

    let message =
        format!("{node} has {count} log directories, which KRaft mode does not support before Kafka 3.7");
    let help = "If one disk fails, the controller does not learn that its partitions are gone, and they stay without a leader. Upgrade to 3.7 \
                or later, or use a single directory.";
    node.versions.is_subset_of(VersionSet::before((3, 7, 0))).then(|| finding(message).help(help))
}

/// What makes the directories be formatted with a metadata version before 3.7-IV2 (KIP-858), and what to remove.
fn old_level(node: &Node) -> Option<(&Text, &'static str)> {
    if let Some(level) = node.format_calls.iter().find_map(|f| f.release_version.as_ref()) {
        return is_old(level).then_some((level, "--release-version"));
    }
    // Up to 3.9, the tool uses this setting by default. Later releases ignore it.
    let level = &node.settings.get(PROTOCOL)?.value;
    let reads = node.versions.intersects(VersionSet::before((4, 0, 0)));
    (reads && is_old(level)).then_some((level, PROTOCOL))
}

/// Is this a metadata version before 3.7-IV2, such as `3.6` or `3.7-IV1`?
fn is_old(level: &Text) -> bool {
    let Some(text) = level.known_str().map(str::trim) else { return false };
    let (release, step) = text.split_once("-IV").unwrap_or((text, ""));
    match version_number::major_minor(release) {
        Some((3, 7)) => matches!(step, "0" | "1"),
        Some((3, minor)) => minor < 7,
        _ => false,
    }
}

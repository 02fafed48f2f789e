//! KL731: SCRAM in a release that cannot store its users without ZooKeeper.
//!
//! Source: KIP-900; `kafka-storage format --add-scram` and `ScramImage` exist since 3.5.

use crate::base::platform::bitnami_logins::source_of_mechanisms;
use crate::base::prelude::*;

const HELP: &str = "Before Kafka 3.5, KRaft mode cannot store SCRAM users, so SCRAM authentication always fails. Upgrade \
     Kafka, or use PLAIN with TLS.";

pub(crate) fn check(cx: &OneNode<'_>, out: &mut Sink) {
    let node = cx.node;
    if !node.versions.is_subset_of(VersionSet::before((3, 5, 0))) {
        return;
    }
    let has_own_users = node.settings.iter().any(|s| s.key().ends_with("sasl.server.callback.handler.class"));
    let between = ["sasl.mechanism.inter.broker.protocol", "sasl.mechanism.controller.protocol"];
    let uses = |key: &str| {
        node.settings.get(key).filter(|s| s.value.as_str().trim().to_uppercase().starts_with("SCRAM-"))
    };
    if !node.is_kraft() || has_own_users {
        return;
    }
    let Some(setting) = between.into_iter().find_map(uses) else {
        return out.extend(for_clients(node).or_else(|| in_format(cx)));
    };
    let mechanism = setting.value.as_str().trim();
    let message = format!(
        "{} authenticates with {mechanism}, which needs Kafka 3.5 or later without ZooKeeper",
        node.title()
    );
    let finding = Finding::at(Code::KL731, setting.place(), message)
        .label("no users can be stored")
        .help(HELP)
        .key(setting.key());
    out.extend(
        refusal(node, VersionSet::before((3, 5, 0)), RefusedBy::Broker, finding)
            .map(|f| f.effect(Effect::CannotJoin, None)),
    );
}

/// Clients have no other mechanism than SCRAM.
fn for_clients(node: &Node) -> Option<Finding> {
    let setting = node.settings.get("sasl.enabled.mechanisms")?;
    let mut mechanisms = list::non_empty_elements(setting.value.slice()).peekable();
    let is_all =
        mechanisms.peek().is_some() && mechanisms.all(|mechanism| mechanism.as_str().starts_with("SCRAM-"));
    let has_own = node.settings.iter().any(|s| s.key().ends_with(".sasl.enabled.mechanisms"));
    let is_sasl = |name: &str| node.protocol_of(name).is_some_and(|protocol| protocol.starts_with("SASL_"));
    if !is_all || has_own || !node.broker_listeners()?.iter().any(|listener| is_sasl(listener.name)) {
        return None;
    }
    let message =
        format!("{} only accepts SCRAM, which needs Kafka 3.5 or later without ZooKeeper", node.title());
    let finding =
        Finding::at(Code::KL731, setting.place(), message).label("no users can be stored").help(HELP);
    Some(finding.key(setting.key()).effect(Effect::Misbehaves, None))
}

/// The image creates SCRAM users even if nobody logs in as one. Its earlier revisions do not.
fn in_format(cx: &OneNode<'_>) -> Option<Finding> {
    let setting = cx.node.settings.get("sasl.enabled.mechanisms")?;
    if !setting.value.as_str().contains("SCRAM-") {
        return None;
    }
    let source = source_of_mechanisms(cx, cx.node)?;

    let message = "the image is set to create SCRAM users, which needs Kafka 3.5 or later without ZooKeeper";
    let finding = Finding::at(Code::KL731, cx.image_of(cx.node)?.slice(), message)
        .severity(Severity::Warning)
        .effect(Effect::RefusesStart, Some(RefusedBy::Format))
        .label(format!("Kafka {}", cx.node.versions.describe()))
        .help(format!("This release has no --add-scram, so formatting the storage fails. Upgrade Kafka, or set {source} to PLAIN."));
    Some(finding.key("image"))
}

//! Commands for the safe way, as the image and the release of a node have them.

use crate::rules::prelude::*;

/// `kafka-configs.sh`, or `kafka-configs` in Confluent's images.
pub(super) fn tool(node: &Node, name: &str) -> String {
    let is_bare =
        matches!(node.image.family, Family::Confluent | Family::ConfluentServer | Family::ConfluentLocal);
    format!("kafka-{name}{}", if is_bare { "" } else { ".sh" })
}

/// The same, with the option that leads it to the cluster.
pub(super) fn admin(node: &Node, name: &str) -> String {
    format!("{} --bootstrap-server {}", tool(node, name), server(node))
}

/// An address of this broker.
pub(super) fn server(node: &Node) -> String {
    let listeners = node.advertised_listeners();
    let reachable = listeners.iter().find_map(|own| {
        let host = own.listener.host().filter(|host| !host.is_empty() && !address::is_wildcard(host))?;
        Some(format!("{host}:{}", own.listener.port()?))
    });
    reachable.unwrap_or_else(|| "BROKER:PORT".to_owned())
}

/// The step that moves partitions. `plan` says where to.
pub(super) fn reassign(node: &Node, plan: &str) -> String {
    let command = admin(node, "reassign-partitions");
    format!(
        "Write a plan.json {plan}, run `{command} --reassignment-json-file plan.json --execute`, and wait until `--verify` says that it is complete."
    )
}

/// The steps with which a static quorum becomes dynamic.
pub(super) fn to_dynamic(node: &Node) -> Vec<String> {
    let upgrade = "Upgrade to Kafka 4.1 or later, with the voters as they were.".to_owned();
    let features = admin(node, "features");
    let steps = [
        format!("While the old voter list is in use, run `{features} upgrade --feature kraft.version=1`. It needs a metadata.version of 3.9 or later."),
        "Replace controller.quorum.voters with controller.quorum.bootstrap.servers, and restart one node at a time.".to_owned(),
    ];
    (!node.versions.within(VersionSet::since((4, 1, 0))))
        .then_some(upgrade)
        .into_iter()
        .chain(steps)
        .collect()
}

/// `1. Stop it. 2. Copy it.`
pub(super) fn numbered<S: AsRef<str>>(steps: impl IntoIterator<Item = S>) -> String {
    Vec::from_iter(steps.into_iter().zip(1..).map(|(step, number)| format!("{number}. {}", step.as_ref())))
        .join(" ")
}

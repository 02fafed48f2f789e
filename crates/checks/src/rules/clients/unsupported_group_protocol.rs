//! KL824: a consumer with the newer protocol for groups, which the brokers do not speak.
//!
//! Source: KIP-848, `GroupCoordinatorConfig`: on by default since 4.0, a preview before. Seen with real clusters (`oracle/kafka/boot`).

use crate::base::lookups::size_limits::brokers;
use crate::base::prelude::*;

const PROTOCOLS: &str = "group.coordinator.rebalance.protocols";

pub(crate) fn check(cx: &OneCluster<'_>, out: &mut Sink) {
    let brokers = brokers(cx, cx.cluster);
    let Some((node, why)) = brokers.iter().find_map(|node| Some((node, refuses(node)?))) else { return };
    let clients = cx.clients();
    for client in clients {
        let set = client.settings_as(ClientKind::Consumer).filter_map(|s| s.get("group.protocol"));
        let newer =
            set.filter(|s| s.value.known_str().is_some_and(|p| p.trim().eq_ignore_ascii_case("consumer")));
        out.extend(newer.map(|setting| {
            let message = format!(
                "{} joins its group with the newer protocol, but {} {why}",
                mention(&client.name),
                node.title()
            );
            Finding::at(Code::KL824, setting.place(), message)
                .label("needs brokers with Kafka 4.0 or later")
                .severity(Severity::Error)
                .help(
                    "The consumer stops with UnsupportedVersionException. Remove group.protocol, or upgrade the brokers.",
                )
                .node(node)
                .keys([setting.key(), PROTOCOLS])
        }));
    }
}

/// Why a broker certainly does not speak it.
fn refuses(node: &Node) -> Option<&'static str> {
    if let Some(protocols) = node.settings.get(PROTOCOLS) {
        let is_missing = !protocols.value.known_str()?.to_lowercase().contains("consumer");
        return is_missing.then_some("does not list it in group.coordinator.rebalance.protocols");
    }
    let is_old = !node.versions.is_empty() && node.versions.is_subset_of(VersionSet::before((4, 0, 0)));
    let has_preview = node.settings.get("group.coordinator.new.enable").is_some();
    (is_old && node.is_complete() && !has_preview).then_some("is older than Kafka 4.0")
}

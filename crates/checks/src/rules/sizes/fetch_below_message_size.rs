//! KL402: fetch sizes below the largest message. Fetching still works, with one batch per fetch (KIP-74).

use crate::base::advice::assignments::SettingAssignments;
use crate::base::lookups::client_limits::{clients, written};
use crate::base::lookups::size_limits::{brokers, limit, smallest, topic_limits};
use crate::base::prelude::*;

const WHY: &str = "Nothing fails, but each fetch returns only one large batch at a time, which is slow.";

const FETCH_SIZES: [&str; 3] =
    ["replica.fetch.max.bytes", "replica.fetch.response.max.bytes", "fetch.max.bytes"];

pub(crate) fn check(cx: &OneCluster<'_>, out: &mut Sink) {
    let cluster = cx.cluster;
    let brokers = brokers(cx, cluster);
    for node in &brokers {
        let Some(message) = limit(node, "message.max.bytes") else { continue };
        let mut by_default = false;
        for key in FETCH_SIZES {
            let Some(fetch) = limit(node, key) else { continue };
            // Kafka's own defaults differ by twelve bytes, so report only values that are written.
            let (Some(setting), true) = (fetch.setting.or(message.setting), fetch.bytes < message.bytes)
            else {
                continue;
            };
            // A single broker does not replicate. Report a written value anyway.
            let alone = key.starts_with("replica.") && brokers.len() < 2 && cluster.is_complete;
            if alone && fetch.setting.is_none() {
                continue;
            }
            // Report a raised message limit once, however many defaults it exceeds.
            if fetch.setting.is_none() && std::mem::replace(&mut by_default, true) {
                continue;
            }
            let mut finding = Finding::at(
                Code::KL402,
                setting.value.slice().trim(),
                format!(
                    "{node} accepts messages of up to {}, but {key} is only {}",
                    size(message.bytes),
                    size(fetch.bytes)
                ),
            )
            .label(if fetch.setting.is_some() {
                "smaller than the largest message"
            } else {
                "larger than the fetch size"
            })
            .help(WHY)
            .advise(raise_fetch_sizes(node, message.bytes))
            .node(node)
            .key(setting.key());
            if let (Some(_), Some(other)) = (fetch.setting, message.setting) {
                finding = finding.related_value(other.value.slice().trim(), "the message size limit");
            }
            out.push(finding);
        }
    }
    let broker = smallest(&brokers, "message.max.bytes").map(|(_, l)| (l.bytes, l.setting.map(|s| &s.value)));
    let topic = topic_limits(cx, cluster)
        .into_iter()
        .map(|limit| (limit.bytes, Some(limit.value)))
        .max_by_key(|t| t.0);
    let Some((largest, value)) = topic.into_iter().chain(broker).max_by_key(|t| t.0) else { return };
    for consumer in clients(cx, cluster, ClientKind::Consumer) {
        for key in ["max.partition.fetch.bytes", "fetch.max.bytes"] {
            let Some((bytes, setting)) = written(&consumer, key) else { continue };
            if bytes >= largest {
                continue;
            }
            let finding = Finding::at(
                Code::KL402,
                setting.value.slice().trim(),
                format!(
                    "messages can be as large as {}, but the {key} of {} is only {}",
                    size(largest),
                    mention(consumer.name),
                    size(bytes)
                ),
            )
            .label("smaller than the largest message")
            .help(format!("{WHY} Set {} to {largest}.", setting.name))
            .key(key)
            .related_if(value, "the message size limit");
            out.push(finding);
        }
    }
}

/// Raises all that are below `largest` at once, or the next one would be reported.
fn raise_fetch_sizes(node: &Node, largest: i64) -> Advice {
    let is_small = |key: &&str| limit(node, key).is_some_and(|fetch| fetch.bytes < largest);
    let small = Vec::from_iter(FETCH_SIZES.into_iter().filter(is_small));
    SettingAssignments::numbers(node, &small, largest).advice()
}

//! KL406: a producer's batch that is larger than its request, its buffer or the brokers' limit.

use crate::base::lookups::client_limits::{DEFAULT_BUFFER, DEFAULT_REQUEST, clients, written};
use crate::base::lookups::size_limits::{brokers, smallest, topic_limits};
use crate::base::prelude::*;

/// Kafka's own default (`ProducerConfig`), the same in every release.
const BATCH: i64 = 16_384;

pub(crate) fn check(cx: &OneCluster<'_>, out: &mut Sink) {
    let cluster = cx.cluster;
    let brokers = brokers(cx, cluster);
    for producer in clients(cx, cluster, ClientKind::Producer) {
        let batch = written(&producer, "batch.size");
        let bytes = batch.map_or(BATCH, |b| b.0);
        for (key, default) in [("max.request.size", DEFAULT_REQUEST), ("buffer.memory", DEFAULT_BUFFER)] {
            let cap = written(&producer, key);
            let limit = cap.map_or(default, |c| c.0);
            if bytes <= limit {
                continue;
            }

            let Some((_, setting)) = batch.or(cap) else { continue };
            let mut f = finding(setting, &mention(producer.name), bytes, limit, key);
            // Only the default batch size exceeds the limit.
            if batch.is_none() {
                f = f.severity(Severity::Info);
            }
            if let (Some(_), Some((_, other))) = (batch, cap) {
                f = f.related_value(other.value.slice().trim(), "the lower limit");
            }
            out.push(f);
        }

        let topics = topic_limits(cx, cluster);
        let (Some((_, setting)), Some((node, l))) = (batch, smallest(&brokers, "message.max.bytes")) else {
            continue;
        };
        let limit = topics.iter().map(|topic| topic.bytes).chain([l.bytes]).max().unwrap_or(l.bytes);
        if bytes > limit {
            let f = finding(setting, &mention(producer.name), bytes, limit, "message.max.bytes")
                .node(node)
                .related_if(l.setting.map(|s| s.value.slice().trim()), format!("the limit of {node}"));
            out.push(f);
        }
    }
}

fn finding(setting: &Setting, producer: &str, bytes: i64, limit: i64, key: &str) -> Finding {
    Finding::at(
        Code::KL406,
        setting.value.slice().trim(),
        format!("{producer} builds batches of up to {}, but {key} is only {}", size(bytes), size(limit)),
    )
    .label("a full batch is too large to send")
    .help(
        "Keep batch.size below max.request.size, buffer.memory and the brokers' message.max.bytes. A batch that exceeds one \
         of them cannot be sent: newer producers split it, and older ones drop its records (Expiring … record(s)).",
    )
    .key("batch.size")
    .key(key)
}

//! KL403: message limits above the limit of a request or of a log segment.

use super::comparison::SizeComparison;
use crate::base::lookups::size_limits::{
    ByteLimit, TopicLimit, brokers, limit, number, smallest, topic_limits,
};
use crate::base::prelude::*;

pub(crate) fn check(cx: &OneCluster<'_>, out: &mut Sink) {
    let cluster = cx.cluster;
    let brokers = brokers(cx, cluster);
    for node in &brokers {
        let message = limit(node, "message.max.bytes");
        let (socket, segment) = (limit(node, "socket.request.max.bytes"), limit(node, "log.segment.bytes"));
        for (cap, what) in [(socket, SOCKET), (segment, SEGMENT)] {
            let (Some(message), Some(cap)) = (message, cap) else { continue };
            if message.bytes <= cap.bytes {
                continue;
            }
            // The defaults fit, so one of the two is written.
            let Some(setting) = message.setting.or(cap.setting) else { continue };
            let mut f = finding(
                node,
                setting.value.slice().trim(),
                setting.key(),
                "message.max.bytes",
                message.bytes,
                cap,
                what,
            );
            // With the default message limit, only unusually large messages fail.
            // That limit is just 12 bytes above 1 MiB.
            if message.setting.is_none() {
                f.lower(if cap.bytes >= 1 << 20 { Severity::Info } else { Severity::Warning }, "");
            }
            out.push(f);
        }
    }
    // Topics and producers use every broker, so the smallest limit decides.
    let (socket, segment) =
        (smallest(&brokers, "socket.request.max.bytes"), smallest(&brokers, "log.segment.bytes"));
    for TopicLimit { topic, bytes, value } in topic_limits(cx, cluster) {
        let own = topic.configs.iter().rev().find(|(k, _)| k.as_str() == "segment.bytes").map(|(_, v)| v);
        let segment = match (own, segment) {
            (Some(v), Some((node, _))) => {
                v.known_str().and_then(number).map(|bytes| (node, ByteLimit { bytes, setting: None }))
            }
            (_, segment) => segment,
        };
        for (cap, what) in [(socket, SOCKET), (segment, SEGMENT)] {
            let Some((node, cap)) = cap.filter(|(_, cap)| bytes > cap.bytes) else { continue };
            let name = format!("max.message.bytes of topic {}", topic.name);
            let f = finding(node, value.slice(), "max.message.bytes", &name, bytes, cap, what);
            let is_own = what.key == SEGMENT.key && own.is_some();
            out.push(if is_own { f.severity(Severity::Error) } else { f });
        }
    }
}

/// The check of the message sizes has compared the producers.
pub(super) fn of_producer(compared: &SizeComparison<'_>) -> Option<Finding> {
    let (producer, (node, cap)) = (compared.producer, compared.socket?);
    // librdkafka has its own name for it.
    let key = if producer.key == "message.max.bytes" { producer.key } else { "max.request.size" };
    let message = format!(
        "{}, but {} on {node} is only {}{}",
        producer.may_send(),
        SOCKET.key,
        size(cap.bytes),
        compared.condition(cap.bytes)
    );
    let finding = with_message(node, producer.value?, key, message, cap, SOCKET);
    Some(if compared.may_shrink_to(cap.bytes) { finding.severity(Severity::Info) } else { finding })
}

struct Cap {
    key: &'static str,
    help: &'static str,
}

const SOCKET: &Cap = &Cap {
    key: "socket.request.max.bytes",
    help: "The broker closes the connection when a request is too large (InvalidReceiveException), and the producer only sees a timeout. \
           Lower the message size limit, or raise socket.request.max.bytes on every broker.",
};
const SEGMENT: &Cap = &Cap {
    key: "log.segment.bytes",
    help: "The broker rejects a batch that is larger than a log segment (RecordBatchTooLargeException). Lower the message size limit, or \
           raise the segment size: log.segment.bytes, or segment.bytes if the topic sets its own.",
};

fn finding(
    node: &Node,
    at: Slice<'_>,
    key: &str,
    name: &str,
    bytes: i64,
    cap: ByteLimit<'_>,
    what: &Cap,
) -> Finding {
    let message =
        format!("{name} is {}, but {} on {node} is only {}", size(bytes), what.key, size(cap.bytes));
    with_message(node, at, key, message, cap, what)
}

fn with_message(
    node: &Node,
    at: Slice<'_>,
    key: &str,
    message: String,
    cap: ByteLimit<'_>,
    what: &Cap,
) -> Finding {
    let finding = Finding::at(Code::KL403, at, &message)
        .summary(message.replace(HOLE, "…"))
        .label(format!("{} allows only {} bytes", what.key, cap.bytes))
        .help(what.help)
        .node(node)
        .key(key)
        .key(what.key);
    let Some(lower) = cap.setting.filter(|s| s.origin != SettingOrigin::Image) else {
        // This limit is a default, and nearly every message is far below it.
        return finding.severity(Severity::Info);
    };
    let finding = finding.related_value(lower.value.slice().trim(), "the lower limit");
    // Only messages near the limit fail at the socket.
    if what.key == SOCKET.key { finding.severity(Severity::Warning) } else { finding }
}

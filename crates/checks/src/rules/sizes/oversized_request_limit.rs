//! KL411: a request limit so high that a TLS client at a plaintext port makes the broker reserve hundreds of megabytes.

use crate::base::advice::assignments::SettingAssignments;
use crate::base::advice::key_spelling::spelled;
use crate::base::lookups::channels;
use crate::base::lookups::size_limits::{DEFAULT_SOCKET_REQUEST, limit};
use crate::base::prelude::*;

const KEY: &str = "socket.request.max.bytes";

/// The first four bytes of a TLS handshake, read as the size of a request.
const TLS_HELLO: i64 = 0x1603_0101;

pub(crate) fn check(cx: &OneNode<'_>, out: &mut Sink) {
    out.extend(oversized(cx.node));
}

fn oversized(node: &Node) -> Option<Finding> {
    let found = limit(node, KEY)?;
    if found.bytes < TLS_HELLO {
        return None;
    }

    let setting = found.setting?;
    let (_, listeners) = node.listeners()?;
    // With SASL, the first request has a limit of its own (`sasl.server.max.receive.size`).
    let plain =
        listeners.iter().find(|l| channels::protocol(node, l.name).as_deref() == Some("PLAINTEXT"))?;

    let advice =
        if limit(node, "message.max.bytes").is_some_and(|message| message.bytes < DEFAULT_SOCKET_REQUEST) {
            SettingAssignments::one(node, KEY, DEFAULT_SOCKET_REQUEST).advice()
        } else {
            format!("Set {KEY} below that size, and keep {} below {KEY}.", spelled(node, "message.max.bytes"))
                .into()
        };

    let message = format!("{KEY} is {}, so a TLS client can exhaust the memory of {node}", size(found.bytes));
    let finding = Finding::at(Code::KL411, setting.place(), message)
        .label("the default is 104857600")
        .related_value(plain.entry, "a listener without TLS")
        .help(
            "When a TLS client connects to a plaintext listener, Kafka reads the handshake as a request of 352 MiB \
             (369295617 bytes), and allocates that much memory for each connection.",
        )
        .advise(advice)
        .key(KEY);
    Some(finding)
}

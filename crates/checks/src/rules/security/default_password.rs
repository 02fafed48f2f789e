//! KL709: passwords that everybody knows, from an image or an example.

use crate::base::lookups::calls::{CalledRole, NodeCall};
use crate::base::prelude::*;

/// From the documentation of Kafka and its images, and common placeholders.
const KNOWN: [&str; 14] = [
    "admin",
    "admin-secret",
    "alice-secret",
    "bitnami",
    "broker-secret",
    "change-me",
    "changeit",
    "changeme",
    "kafka",
    "kafka-secret",
    "password",
    "secret",
    "test",
    "your-password",
];

pub(crate) fn check(cx: &OneNode<'_>, out: &mut Sink) {
    let node = cx.node;
    if node.is_plaintext() {
        return;
    }
    for side in [CalledRole::Controllers, CalledRole::Brokers] {
        let Some(call) = NodeCall::of(side, node) else { continue };
        let Some(login) =
            call.mechanism().and_then(|(mechanism, _)| node.outgoing_credentials(&call.listener, mechanism))
        else {
            continue;
        };
        if !login.password.as_deref().is_some_and(|p| KNOWN.contains(&p.to_ascii_lowercase().as_str())) {
            continue;
        }
        let message = format!(
            "{} authenticates to other nodes as {} with a well-known password",
            node.title(),
            login.user
        );
        let label =
            if is_images(node) { "the image's default, or one from an example" } else { "from an example" };
        let finding = Finding::at(Code::KL709, login.place, message)
            .label(label)
            .severity(if cx.settings_of(node).production { Severity::Warning } else { Severity::Info })
            .help(
                "Anyone who can reach the listener can authenticate with a broker's permissions. Choose a \
                 password of your own, and set it on all nodes.",
            )
            .key(login.key.unwrap_or("sasl.jaas.config"));
        out.push(finding);
        return;
    }
}

fn is_images(node: &Node) -> bool {
    node.image.family() == Family::Bitnami
}

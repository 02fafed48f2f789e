//! KL260: published ports of a container on the network of its host, where they have no effect.
//!
//! Source: moby `daemon/daemon_unix.go`, which drops them with a warning.

use crate::base::prelude::*;
use kraftlint_model::Networking;

pub(crate) fn check(cx: &OneNode<'_>, out: &mut Sink) {
    let node: &Node = cx.node;
    let Some(process) = cx.process_of(node) else { return };
    let Networking::Host(mode) = process.networking() else { return };
    let Some((_, listeners)) = node.listeners().filter(|(_, all)| !all.may_have_more) else { return };
    let is_other = |port: u16| !listeners.iter().any(|l| l.port() == Some(port));
    let moved = process
        .instance
        .ports
        .iter()
        .find(|p| p.published.is_some_and(|r| r.start != p.target.start && is_other(r.start)));
    let Some(port) = moved.or_else(|| process.instance.ports.first()) else { return };
    let message = format!("the published ports of {node} are ignored, because it uses the host network");
    let finding = Finding::at(Code::KL260, port.text.slice(), message)
        .related_text(mode, "no port is mapped here")
        .key("ports");
    out.push(match moved.and_then(|p| p.published) {
        Some(published) => finding
            .label(format!("nothing listens at port {}", published.start))
            .help(format!("Kafka opens its listeners on the host itself. Clients have to use port {}.", port.target.start)),
        None => finding
            .label("ignored")
            .severity(Severity::Info)
            .help("Kafka opens its listeners on the host itself, so it can be reached without them. Remove `ports`."),
    });
}

//! KL208: JMX or a Java agent on the port of a listener.

use crate::base::lookups::jvm;
use crate::base::prelude::*;

pub(crate) fn check(cx: &OneNode<'_>, out: &mut Sink) {
    let node = cx.node;
    let Some((setting, listeners)) = node.listeners() else { return };
    for (place, port, what, key) in jvm::ports(node) {
        let Some(listener) = listeners.iter().find(|l| l.port() == Some(port)) else { continue };
        let message = format!(
            "{what} of {} uses port {port}, which is the port of its listener {}",
            node.title(),
            listener.name
        );
        let finding = Finding::at(Code::KL208, place, message)
            .label("taken by a listener")
            .related_value(listener.entry, "the listener")
            .help(format!("Only one of them can open the port, so Kafka stops with \"Address already in use\". Choose a free port for {what}."))
            .key(key)
            .key(setting.key());
        out.push(finding);
        return;
    }
}

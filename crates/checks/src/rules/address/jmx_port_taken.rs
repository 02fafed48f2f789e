//! KL208: JMX, a Java agent or the REST proxy of an image on the port of a listener.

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
            .help(format!(
                "Only one of them can open the port, so Kafka fails with \"Address already in use\". Choose \
                 a free port for {what}."
            ))
            .takes_port(node, Some(port))
            .key(key)
            .key(setting.key());
        out.push(finding);
        return;
    }
    out.extend(rest_proxy(cx));
}

/// confluent-local starts the proxy after Kafka (`configureDefaults` and `launch` in confluentinc/kafka-images).
fn rest_proxy(cx: &OneNode<'_>) -> Option<Finding> {
    const VARIABLE: &str = "KAFKA_REST_LISTENERS";
    const DEFAULT_PORT: u16 = 8082;
    let node = cx.node;
    let is_vendors =
        node.entrypoint.as_ref().is_some_and(|entry| entry.has_all_variables && entry.is_unmodified);
    if node.image.family() != Family::ConfluentLocal || !is_vendors {
        return None;
    }

    let url = node.variable(VARIABLE).map(|(_, url)| url).filter(|url| !url.as_str().is_empty());
    let port = match url {
        Some(url) => url.as_str().rsplit_once(':')?.1.trim().parse().ok()?,
        None => DEFAULT_PORT,
    };
    let (setting, listeners) = node.listeners()?;
    let listener = listeners.iter().find(|listener| listener.port() == Some(port))?;

    let message = format!(
        "the listener {} of {} takes port {port} from the REST proxy of its image",
        listener.name,
        node.title()
    );
    let finding = Finding::at(Code::KL208, listener.entry, message)
        .severity(Severity::Warning)
        .effect(Effect::Misbehaves, None)
        .label("uses Kafka's protocol, not HTTP")
        .related_if(url, "the address of the proxy")
        .help(format!(
            "The proxy cannot open its port, and HTTP requests go to Kafka. The proxy needs no listener, so remove {} \
             from the listeners and the advertised listeners, or give it another port in both.",
            listener.name
        ))
        .key(setting.key());
    Some(finding)
}

//! KL602, KL612, KL801: variables that confluentinc/confluent-local reads in another way than Confluent's other images.
//!
//! Source: `local/include/etc/confluent/docker` in confluentinc/kafka-images; `ub.go` in confluentinc/common-docker.

use super::node_settings::{is_blank, is_partly_known};
use crate::base::prelude::*;

pub(crate) fn check(cx: &OneNode<'_>, out: &mut Sink) {
    let node = cx.node;
    let is_vendors = node.entrypoint.as_ref().is_some_and(|e| e.has_all_variables && e.is_unmodified);
    if node.image.family() == Family::ConfluentLocal && is_vendors {
        out.extend([jmx_port(cx, node), two_options(node), rest_proxy(cx, node)].into_iter().flatten());
    }
}

/// The start script does not set up JMX.
fn jmx_port(cx: &OneNode<'_>, node: &Node) -> Option<Finding> {
    let (name, port) = node.variable("KAFKA_JMX_PORT")?;
    if node.variable("JMX_PORT").is_some() {
        return None;
    }

    let message = format!("{name} has no effect: confluent-local reads JMX_PORT");
    let port = port.as_str().trim();
    let is_used = cx.model.deployment_of(node.process)?.processes.iter().any(|process| {
        let others = process.environment.iter().filter(|v| !v.name.as_str().starts_with("KAFKA_JMX"));
        let texts = others.filter_map(|v| v.value.as_ref()).chain(process.actions().operands());
        texts.chain(process.instance.ports.iter().map(|p| &p.text)).any(|text| text.as_str().contains(port))
    });

    let finding = Finding::at(Code::KL602, name.slice(), message)
        .severity(if is_used { Severity::Warning } else { Severity::Info })
        .label("only read by Confluent's other images")
        .help("Rename the variable to JMX_PORT. Otherwise, Kafka does not open a JMX port.")
        .key(name.as_str());
    Some(finding)
}

/// Up to 8.0, the script that waits for Kafka passes the whole value to Java as one option.
fn two_options(node: &Node) -> Option<Finding> {
    let (name, value) = node.variable("KAFKA_OPTS")?;
    let several = value.known_str()?.split_whitespace().filter(|word| word.starts_with('-')).count() > 1;
    if !several || !node.versions.is_subset_of(VersionSet::before((4, 1, 0))) {
        return None;
    }
    let message = format!("confluent-local treats all options in {name} of {node} as a single option");
    let finding = Finding::at(Code::KL612, value.slice(), message)
        .label("several options")
        .severity(Severity::Warning)
        .help(
            "The script that waits for Kafka fails, for example with \"Invalid maximum heap size\". \
                 Set the heap size in KAFKA_HEAP_OPTS, and other options in JAVA_TOOL_OPTIONS.",
        )
        .key(name.as_str());
    Some(finding)
}

/// The REST proxy in the same container asks localhost:29092, unless it is told otherwise.
fn rest_proxy(cx: &OneNode<'_>, node: &Node) -> Option<Finding> {
    const NAME: &str = "KAFKA_REST_BOOTSTRAP_SERVERS";
    let (name, value) = node.variable("KAFKA_LISTENERS").filter(|(_, value)| !is_blank(value))?;
    let (_, listeners) = node.listeners()?;
    let is_known = !is_partly_known(value) && !listeners.may_have_more;
    let answers = listeners.iter().any(|l| {
        let host = l.host.known_str().unwrap_or("");
        l.port() == Some(29092) && (address::is_wildcard(host) || address::is_loopback(host))
    });
    // Otherwise, nobody seems to use the proxy.
    let is_used = cx.process_of(node).is_some_and(|s| s.instance.ports.iter().any(|p| p.target.covers(8082)));
    if !is_known || !is_used || answers || node.variable(NAME).is_some() {
        return None;
    }
    let message =
        format!("the REST proxy in {node} connects to localhost:29092, where Kafka no longer listens");
    let finding = Finding::at(Code::KL801, name.slice(), message)
            .label("replaces the image's own listeners")
            .help(format!(
                "confluent-local also starts a REST proxy. Set {NAME} to the address of one of these listeners, or keep a listener at port 29092."
            ))
            .severity(Severity::Warning)
            .key(NAME);
    Some(finding)
}

//! KL861: a JAAS file without the section that the one who reads it looks for.
//!
//! Source: `JaasContext` (3.0 … 4.4). A client looks for `KafkaClient`; a broker for `KafkaServer`, or `internal.KafkaServer` for one listener.

use crate::base::prelude::*;
use kraftlint_knowledge::kafka::jaas;
use kraftlint_knowledge::neighbour::login::{LoginKeys, LoginPart};

pub(crate) fn check(cx: &WholeRun<'_>, out: &mut Sink) {
    out.extend(cx.model.neighbours.iter().filter_map(of_program));
    for node in cx.model.nodes.iter().filter(|node| node.is_complete()) {
        out.extend(of_node(node).map(|finding| cx.about(node, finding)));
    }
}

fn of_program(neighbour: &Neighbour) -> Option<Finding> {
    let file = neighbour.jaas_file.as_ref()?;
    // With a login of its own, the program does not need the file.
    let needs_it = neighbour.connections().any(|link| {
        let LoginKeys::Kafka(prefixes) = &link.facts.login else { return false };
        let has_own = prefixes.iter().any(|p| {
            neighbour.non_blank_setting(&format!("{}{p}sasl.jaas.config", link.key_prefix)).is_some()
        });
        let protocol = neighbour.credentials_of(&link).protocol;
        !has_own
            && matches!(protocol, LoginPart::Set(by) if by.value.to_ascii_uppercase().starts_with("SASL"))
    });
    let (names, at) = names(file)?;
    (needs_it && !names.iter().any(|name| name == "KafkaClient")).then(|| {
        finding(file, at, &names, &neighbour.title(), "KafkaClient").severity(Severity::Error).help(
            "A Kafka client only reads the section KafkaClient. Rename the section, or add one with the \
                 client's user name and password.",
        )
    })
}

fn of_node(node: &Node) -> Option<Finding> {
    let jaas = node.jaas.as_deref()?;
    let file = jaas.text();
    let (names, at) = names(file)?;
    let opened = node.listeners().map(|(_, listeners)| listeners).unwrap_or_default();
    let needs_it = opened.names().any(|name| {
        let own = format!("listener.name.{}.", name.to_lowercase());
        let is_set = |s: &Setting| s.key().starts_with(&own) && s.key().ends_with("sasl.jaas.config");
        node.protocol_of(name).is_some_and(|p| p.starts_with("SASL"))
            && !node.settings.iter().any(is_set)
            && jaas.section(name).is_none()
    });
    needs_it.then(|| {
        finding(file, at, &names, &node.title(), "KafkaServer")
            .effect(Effect::RefusesStart, Some(RefusedBy::Broker))
            .help(
                "Kafka cannot open the listener, so it fails to start. Rename the section to KafkaServer, \
                 or add one with that name.",
            )
    })
}

/// The names of the sections, and the place of the first one.
fn names(file: &Text) -> Option<(Vec<String>, std::ops::Range<usize>)> {
    let sections = jaas::parse_sections(file.known_str()?)?;
    let first = sections.first()?;
    let at = first.offset..first.offset + first.name.len();
    Some((sections.into_iter().map(|s| s.name).collect(), at))
}

fn finding(file: &Text, at: std::ops::Range<usize>, names: &[String], who: &str, wanted: &str) -> Finding {
    let message = format!(
        "{who} looks for the section {wanted} in its JAAS file, which only has {}",
        join_names(names)
    );
    Finding::at(Code::KL861, file.slice().range(at), message)
        .label(format!("not {wanted}"))
        .key("java.security.auth.login.config")
}

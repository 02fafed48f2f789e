//! KL804 in programs beside the brokers: a bootstrap server without a port, or a list where only one address is allowed.

use crate::base::prelude::*;
use kraftlint_knowledge::kafka::placeholder;
use kraftlint_knowledge::neighbour::library::ClientLibrary;
use kraftlint_knowledge::neighbour::{SchemeHandling, variables};

pub(crate) fn check(cx: &WholeRun<'_>, out: &mut Sink) {
    let refuses = |n: &&Neighbour| n.program.scheme == SchemeHandling::Invalid && !n.program.has_default_port;
    for neighbour in cx.model.neighbours.iter().filter(refuses) {
        for link in neighbour
            .connections()
            .filter(|link| matches!(link.servers.origin, SettingOrigin::File | SettingOrigin::Override))
        {
            out.extend(several(neighbour, link.servers));
            out.extend(bare(
                &neighbour.to_string(),
                neighbour.program.name,
                &link.servers.name,
                &link.servers.value,
            ));
        }
    }
    for client in &cx.model.clients {
        let Some(at) = client.process else { continue };
        let neighbour = cx.model.neighbour_of(at);
        let refuses = |l: &ClientLibrary| {
            l.scheme == SchemeHandling::Invalid || matches!(l.name, "kafka-clients" | "Spring Boot")
        };
        let program = match neighbour {
            Some(neighbour) if neighbour.program.scheme == SchemeHandling::Skipped => neighbour.program.name,
            Some(_) => continue,
            None => {
                let Some(found) = client.application.libraries.iter().find(|l| refuses(l.facts)) else {
                    continue;
                };
                found.facts.name
            }
        };
        for (key, value) in
            client.bootstrap.iter().filter(|(key, _)| !variables::has_default_port(key.as_str()))
        {
            out.extend(bare(&mention(&client.name), program, key, value));
        }
    }
}

fn several(neighbour: &Neighbour, servers: &Setting) -> Option<Finding> {
    let option = servers.name.as_str();
    (neighbour.program.takes_one_address && servers.value.as_str().contains(',')).then(|| {
        let message = format!("{} takes only one address in {option}", neighbour.title());
        Finding::at(Code::KL804, servers.place(), message)
            .label("several addresses")
            .help(format!("It fails with `too many colons in address`. Write {option} once for each broker."))
            .key(option)
    })
}

/// The first address in a list that has no port.
fn bare(name: &str, program: &str, key: &Text, value: &Text) -> Option<Finding> {
    let is_host = |c: char| c.is_ascii_alphanumeric() || matches!(c, '.' | '-' | '_');
    let mut entries = list::non_empty_elements(value.slice());
    let entry = entries.find(|entry| {
        entry.known_str().is_some_and(|e| e.chars().all(is_host) && !placeholder::has_placeholder(e))
    })?;
    let host = entry.as_str();
    Some(
        Finding::at(Code::KL804, entry, format!("{name} has a bootstrap server without a port: {host}"))
            .label("no port")
            .help(format!("{program} rejects such an address. Write host and port, such as `{host}:9092`."))
            .key(key.as_str()),
    )
}

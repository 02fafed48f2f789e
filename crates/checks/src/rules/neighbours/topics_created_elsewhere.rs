//! KL831: a Spring application whose producers and consumers know the brokers, but not the admin client that creates its topics.
//!
//! Source: Spring Boot's `PropertiesKafkaConnectionDetails` and `KafkaAutoConfiguration.kafkaAdmin`.

use crate::base::prelude::*;
use kraftlint_knowledge::neighbour::SPRING;
use kraftlint_knowledge::neighbour::variables::relaxed_name;

pub(crate) fn check(cx: &WholeRun<'_>, out: &mut Sink) {
    let springs = || cx.model.neighbours.iter().filter(|neighbour| neighbour.program.name == SPRING);

    // Other profiles of the application, and the variables of containers, may have the address for all.
    let mut with_address = HashSet::default();
    for spring in springs().filter(|spring| has_address_for_admin(spring)) {
        if spring.process.is_some() {
            return;
        }
        with_address.insert(&spring.folder);
    }

    // Of a service, only the variables are known.
    let files = springs().filter(|spring| spring.process.is_none());
    out.extend(files.filter(|spring| !with_address.contains(&spring.folder)).filter_map(finding));
}

fn has_address_for_admin(spring: &Neighbour) -> bool {
    ["", "admin.properties.", "properties."].iter().any(|part| servers(spring, part).is_some())
}

/// The brokers' addresses in a part of the settings.
fn servers<'n>(neighbour: &'n Neighbour, part: &str) -> Option<&'n Setting> {
    let wanted = relaxed_name(&format!("spring.kafka.{part}bootstrap.servers"));
    neighbour.settings.iter().find(|s| relaxed_name(s.key()) == wanted)
}

fn finding(neighbour: &Neighbour) -> Option<Finding> {
    let known = servers(neighbour, "producer.").or_else(|| servers(neighbour, "consumer."))?;
    let is_local = known.value.known_str().is_none_or(|value| {
        let host = address::host_of(value.split(',').next().unwrap_or_default().trim());
        value.contains("${") || address::is_loopback(host)
    });
    if is_local {
        return None;
    }
    let message = format!("{} creates its topics at localhost:9092", neighbour.title());
    let finding = Finding::at(Code::KL831, known.name.slice(), message)
        .label("only for this client")
        .help(
            "The admin client does not know this address and uses the default. Set \
                 spring.kafka.bootstrap-servers, which applies to all clients.",
        )
        .severity(if neighbour.code.replication_factors.is_some() {
            Severity::Warning
        } else {
            Severity::Info
        })
        .key(known.key());
    Some(finding)
}

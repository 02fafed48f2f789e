//! KL816: a program that speaks a protocol which Kafka 4 no longer answers.

pub(crate) mod scram;

use crate::base::lookups::cluster_programs::beside;
use crate::base::prelude::*;
use kraftlint_knowledge::neighbour::release::is_since;
use kraftlint_knowledge::neighbour::{self, ProtocolVersionKey};
use kraftlint_knowledge::version_number::leading_numbers;

pub(crate) fn check(cx: &OneCluster<'_>, out: &mut Sink) {
    let kafka_4 = VersionSet::since((4, 0, 0));
    let mut brokers = cx.members().filter(|node| node.is_broker()).peekable();
    if brokers.peek().is_none() || !brokers.all(|node| node.versions.is_subset_of(kafka_4)) {
        return;
    }
    for neighbour in beside(cx) {
        if let Some(finding) = old_release(cx, neighbour) {
            out.push(finding);
        } else if let Some(version) = &neighbour.program.protocol_version {
            out.append(&mut protocol(neighbour, version));
        }
    }
}

const EFFECT: &str = "Since Kafka 4.0, brokers close the connection when they receive such old requests.";

fn protocol(neighbour: &Neighbour, protocol: &ProtocolVersionKey) -> Vec<Finding> {
    let mut found = Vec::new();
    let links: Vec<_> = neighbour.connections().collect();
    for link in &links {
        let set: Vec<&Setting> = protocol
            .keys
            .iter()
            .flat_map(|key| match key.contains('*') {
                true => neighbour.settings_matching(key).collect::<Vec<_>>(),
                false => {
                    neighbour.non_blank_setting(&format!("{}{key}", link.key_prefix)).into_iter().collect()
                }
            })
            .collect();
        // With keys for one connection, the first one wins; a pattern has one key for each profile.
        let is_pattern = protocol.keys.iter().any(|key| key.contains('*'));
        for setting in set.iter().take(if is_pattern { set.len() } else { 1 }) {
            let Some(version) = setting.value.known_str().map(str::trim) else { continue };
            if is_since(&leading_numbers(version), protocol.lowest_supported) == Some(false) {
                found.push(
                    finding(neighbour, protocol, version, setting)
                        .label("Kafka 4 does not support this version"),
                );
            }
        }
        if let ([], Some((default, releases))) = (set.as_slice(), protocol.default)
            && releases.contains(&neighbour.release) == Some(true)
            && !neighbour.has_unread_files
        {
            found.push(
                finding(neighbour, protocol, default, link.servers)
                    .label("without a version for these brokers"),
            );
        }
    }
    found
}

fn finding(neighbour: &Neighbour, protocol: &ProtocolVersionKey, version: &str, at: &Setting) -> Finding {
    let message = format!(
        "{} uses the protocol version of Kafka {version}, which brokers no longer support since 4.0",
        neighbour.title()
    );
    Finding::at(Code::KL816, at.place(), message)
        .severity(Severity::Error)
        .help(format!("{EFFECT} Set a newer version: `{}`.", protocol.example))
        .key(at.name.as_str())
}

/// Its image has a client library that is too old.
fn old_release(cx: &Context<'_>, neighbour: &Neighbour) -> Option<Finding> {
    let lowest = neighbour.program.first_release_for_kafka_4;
    if lowest.is_empty() || is_since(&neighbour.release, lowest) != Some(false) {
        return None;
    }
    let first = neighbour.program.connections.first()?;
    neighbour.connections().find(|link| std::ptr::eq(link.facts, first))?;
    let image = cx.model.process(neighbour.process?)?.image.as_ref()?;
    neighbour::of_image(image.as_str())?;
    let numbers: Vec<String> = lowest.iter().map(u32::to_string).collect();
    let message = format!("{} is too old for Kafka 4 brokers", neighbour.title());
    let finding = Finding::at(Code::KL816, image.slice(), message)
        .label("its Kafka client is too old")
        .severity(Severity::Warning)
        .help(format!("{EFFECT} Use release {} or later.", numbers.join(".")))
        .key("image");
    Some(finding)
}

//! KL816, KL817, KL801: what the library of an application does not do, according to the files beside its source code.

use crate::base::prelude::*;
use kraftlint_knowledge::neighbour::library::SPRING_BOOT;
use kraftlint_knowledge::neighbour::release::is_since;
use kraftlint_knowledge::version_number::leading_numbers;
use kraftlint_model::UsedLibrary;

pub(crate) fn check(cx: &OneCluster<'_>, out: &mut Sink) {
    let mut brokers = cx.members().filter(|node| node.is_broker()).peekable();
    let kafka_4 = VersionSet::since((4, 0, 0));
    let is_kafka_4 = brokers.peek().is_some() && brokers.all(|node| node.versions.is_subset_of(kafka_4));
    let is_4_0_0 = is_kafka_4
        && cx.members().filter(|n| n.is_broker()).all(|node| node.versions.is_subset_of(first_of_4()));
    let mut told = HashSet::default();
    for client in cx.clients() {
        if is_kafka_4 {
            out.extend(old_protocol(client).filter(|finding| told.insert(finding.primary.span)));
        }
        for used in &client.application.libraries {
            // An application is a client both as its container and as its file.
            if is_kafka_4 && (client.process.is_some() || !client.application.builds_image) {
                out.extend(too_old(client, used));
            }
            if is_4_0_0 {
                out.extend(without_groups(client, used));
            }
            out.extend(scheme(client, used));
            // Another file of the application may have the right key, or its code may take the value.
            let is_used = || {
                let mut beside =
                    cx.model.neighbours.iter().filter(|n| n.process.is_some() || n.folder == client.folder);
                beside.any(|n| n.non_blank_setting("spring.kafka.bootstrap-servers").is_some())
                    || cx.model.is_in_doubt(
                        client,
                        DoubtAspect::Settings,
                        "spring.kafka.properties.bootstrap.servers",
                    )
            };
            if let Some(finding) = not_read(client, used)
                && (client.application.builds_image || !is_used())
            {
                out.push(finding);
            }
        }
    }
}

fn too_old(client: &Client, used: &UsedLibrary) -> Option<Finding> {
    let lowest = used.facts.first_release_for_kafka_4;
    let (name, release) = (used.facts.name, used.version_or_name.as_str().trim_end_matches('.'));
    let is_old = used.has_known_version && is_since(&leading_numbers(release), lowest) == Some(false);
    let numbers: Vec<String> = lowest.iter().map(u32::to_string).collect();
    let message =
        format!("{} uses {name} {release}, which is too old for Kafka 4 brokers", mention(&client.name));
    is_old.then(|| {
        Finding::at(Code::KL816, used.version_or_name.slice(), message)
            .label("its requests are too old")
            .severity(Severity::Warning)
            .related(client.anchor, "the container that is built with it")
            .help(format!(
                "Since Kafka 4.0, brokers close the connection when they receive such old requests. Use \
                 release {} or later.",
                numbers.join(".")
            ))
            .key(name)
    })
}

/// Code that tells kafka-python or sarama to speak as Kafka before 0.11 did, whose requests Kafka 4 has dropped (KIP-896).
fn old_protocol(client: &Client) -> Option<Finding> {
    let place = client.application.old_protocol?;
    let message =
        format!("{} uses a protocol version that is too old for Kafka 4 brokers", mention(&client.name));
    let finding = Finding::new(Code::KL816, place, message)
        .label("older than Kafka 0.11")
        .severity(Severity::Warning)
        .help(
            "Since Kafka 4.0, brokers close the connection when they receive such old requests. Set \
                 version 2.1 or later here.",
        )
        .key("version");
    Some(finding)
}

/// Kafka 4.0.0.
fn first_of_4() -> VersionSet {
    VersionSet::between((4, 0, 0), (4, 0, 1))
}

/// Consumer groups that only Kafka 4.0.0 does not let in.
fn without_groups(client: &Client, used: &UsedLibrary) -> Option<Finding> {
    let lowest = used.facts.first_release_for_groups_in_4_0_0;
    let (name, release) = (used.facts.name, used.version_or_name.as_str());
    let is_old = used.has_known_version && is_since(&leading_numbers(release), lowest) == Some(false);
    let numbers: Vec<String> = lowest.iter().map(u32::to_string).collect();
    (is_old && !lowest.is_empty()).then(|| {
        let message = format!("consumer groups of {} do not work: Kafka 4.0.0 does not answer {name} {release}", mention(&client.name));
        Finding::at(Code::KL816, used.version_or_name.slice(), message)
            .label("joins groups with a request that is too old")
            .severity(Severity::Warning)
            .related(client.anchor, "the container that is built with it")
            .help(format!(
                "Only Kafka 4.0.0 lacks version 1 of JoinGroup. Run 4.0.1 or later, or use {name} {} or later.",
                numbers.join(".")
            ))
            .key(name)
    })
}

/// Most libraries do not skip a scheme.
fn scheme(client: &Client, used: &UsedLibrary) -> Option<Finding> {
    let (key, scheme) = used.refused_scheme.as_ref()?;
    let (name, key, place, scheme) = (used.facts.name, key.as_str(), scheme.span(), scheme.as_str());
    let message =
        format!("{} uses {name}, which does not accept the scheme {scheme} in {key}", mention(&client.name));
    let finding = Finding::new(Code::KL817, place, message)
        .label("only Kafka's own clients accept a scheme")
        .severity(Severity::Warning)
        .related_text(&used.version_or_name, "the library")
        .help(
            "The client treats the scheme as part of the address, so it never connects. Write only host \
                 and port, such as `kafka:9092`, unless your code removes the scheme.",
        )
        .key(key);
    Some(finding)
}

/// From Spring Boot 3.1 on, the servers have a setting of their own, whose default wins over `spring.kafka.properties`.
fn not_read(client: &Client, used: &UsedLibrary) -> Option<Finding> {
    const IGNORED: [(&str, &str); 2] = [
        ("SPRING_KAFKA_PROPERTIES_BOOTSTRAP_SERVERS", "SPRING_KAFKA_BOOTSTRAP_SERVERS"),
        ("spring.kafka.properties.bootstrap.servers", "spring.kafka.bootstrap-servers"),
    ];
    let is_new = used.facts.name == SPRING_BOOT
        && used.has_known_version
        && is_since(&leading_numbers(used.version_or_name.as_str()), &[3, 1]) == Some(true);
    if !is_new {
        return None;
    }

    let (key, (ignored, right)) = client
        .bootstrap
        .iter()
        .find_map(|(key, _)| Some((key, IGNORED.iter().find(|(name, _)| key.as_str() == *name)?)))?;
    // Outside a container, the default may be right.
    let is_default = client
        .bootstrap
        .iter()
        .any(|(_, value)| contains_any(value.as_str(), &["localhost:9092", "127.0.0.1:9092", "${"]));
    if client.bootstrap.len() != 1 || is_default && !client.application.builds_image {
        return None;
    }

    let message = format!(
        "{} looks for Kafka at `localhost:9092`, because Spring Boot {} does not read {ignored}",
        mention(&client.name),
        used.version_or_name
    );
    let finding = Finding::at(Code::KL801, key.slice(), message)
        .label("has no effect from Spring Boot 3.1 on")
        .related_text(&used.version_or_name, "the release")
        .help(format!("The application falls back to that default address. Use {right} instead."))
        .key(*ignored);
    Some(finding)
}

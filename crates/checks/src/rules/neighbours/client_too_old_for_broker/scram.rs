//! KL816: librdkafka before 2.6.1 sends its nonce twice in a login with SCRAM, which Kafka 4 refuses.
//!
//! Sources: confluentinc/librdkafka#4895; edenhill/kcat#462; the recorded cluster `kcat-scram`.

use crate::base::prelude::*;
use kraftlint_knowledge::neighbour::release::is_since;
use kraftlint_knowledge::version_number::leading_numbers;

pub(crate) fn check(cx: &OneCluster<'_>, out: &mut Sink) {
    let mut told = HashSet::default();
    let found = cx.connections().iter().filter_map(|connection| judge(cx, connection));
    out.extend(found.filter(|finding| told.insert(finding.primary.span)));
}

fn judge(cx: &OneCluster<'_>, connection: &ClientConnection<'_>) -> Option<Finding> {
    let answer = connection
        .answering_broker()
        .filter(|answer| answer.node.versions.is_subset_of(VersionSet::since((4, 0, 0))))?;
    answer.node.protocol_of(answer.listener.name).filter(|protocol| protocol.starts_with("SASL_"))?;
    let own = connection.credentials(cx.model, cx.cluster);
    let mechanism = own.mechanism.known().filter(|mechanism| mechanism.starts_with("SCRAM-"))?;
    let (name, release, advice) = of_application(connection).or_else(|| of_kcat(cx, connection))?;
    let message = format!(
        "{} cannot authenticate to Kafka 4 with {mechanism}, because its {name} is too old",
        caller_of(connection)
    );
    let place = own.mechanism.setting().map_or(connection.address, |setting| setting.place());
    let finding = Finding::at(Code::KL816, release.slice(), message)
        .label("has a librdkafka before 2.6.1")
        .related_value(place, "authenticates with SCRAM")
        .help(format!("The broker answers `invalid credentials`, even if the password is right. {advice}"));
    Some(finding.severity(Severity::Warning).key(name))
}

/// What is too old, the place of its release, and the advice.
type Old<'m> = (&'static str, &'m Text, &'static str);

fn of_application<'m>(connection: &ClientConnection<'m>) -> Option<Old<'m>> {
    let client = connection.client.filter(|client| client.process.is_some())?;
    let all = || client.application.libraries.iter();
    let used = all().find(|used| used.has_known_version)?;
    // If the application has another client too, it may use this library only for Schema Registry.
    if !all().all(|used| used.facts.is_librdkafka) {
        return None;
    }

    let is = |release: &[u32]| is_since(&leading_numbers(used.version_or_name.as_str()), release);
    // Even older ones have a finding already.
    let is_old = is(&[2, 6, 1]) == Some(false) && is(used.facts.first_release_for_kafka_4) == Some(true);
    is_old.then_some((used.facts.name, &used.version_or_name, "Use release 2.6.1 or later."))
}

/// The last image of its author has librdkafka 1.8.2.
fn of_kcat<'m>(cx: &OneCluster<'m>, connection: &ClientConnection<'_>) -> Option<Old<'m>> {
    let process = cx.model.process(connection.tool?.process()?).filter(|process| process.build.is_none())?;
    let image = process.image.as_ref()?;
    let reference = ImageReference::parse(image.as_str());
    let is_old = reference.namespace == "edenhill"
        && is_since(&leading_numbers(reference.tag?), &[1, 7, 2]) == Some(false);
    is_old.then_some((
        "kcat",
        image,
        "Use a kcat with librdkafka 2.6.1 or later, or one of Kafka's own tools.",
    ))
}

//! KL808: a login module that does not serve the SASL mechanism.
//!
//! `SaslClientAuthenticator.createSaslClient`: the module of a mechanism registers its client when the JVM loads the class. That of PLAIN is
//! part of the JVM, so PLAIN works with any module that has a user and a password.

use crate::base::prelude::*;
use kraftlint_knowledge::kafka::jaas;
use kraftlint_knowledge::neighbour::login::{ConnectionCredentials, LoginKeys, LoginPart, OwnLoginKeys};
use kraftlint_model::NeighbourConnection;

/// The modules of Kafka, and the mechanism to write with each.
const MODULES: [(&str, &str); 3] = [
    ("org.apache.kafka.common.security.plain.PlainLoginModule", "PLAIN"),
    ("org.apache.kafka.common.security.scram.ScramLoginModule", "SCRAM-SHA-512"),
    ("org.apache.kafka.common.security.oauthbearer.OAuthBearerLoginModule", "OAUTHBEARER"),
];

pub(crate) fn check(cx: &WholeRun<'_>, out: &mut Sink) {
    let mut seen: HashSet<Span> = HashSet::default();
    let clients = cx.model.clients.iter().filter_map(of_client);
    let neighbours = cx.model.neighbours.iter().flat_map(of_neighbour);
    out.extend(
        clients.chain(neighbours).filter(|(place, _)| seen.insert(*place)).map(|(_, finding)| finding),
    );
}

/// A client that a property file configures. Without a mechanism, KL804 reports what Kerberos lacks.
fn of_client(client: &Client) -> Option<(Span, Finding)> {
    client.kind.scope()?;
    let get = |key: &str| client.settings.get(key);
    let speaks_sasl =
        get("security.protocol")?.value.as_str().trim().to_ascii_uppercase().starts_with("SASL");
    if !speaks_sasl {
        return None;
    }

    let mechanism = get("sasl.mechanism")?;
    let name = mechanism.value.known_str().filter(|name| !name.contains("${"))?.trim();
    judge(&mention(&client.name), Some(mechanism), name, get("sasl.jaas.config")?)
}

fn of_neighbour(neighbour: &Neighbour) -> Vec<(Span, Finding)> {
    let found = neighbour.connections().filter_map(|link| {
        let uses = neighbour.credentials_of(&link);
        let prefixes = match &link.facts.login {
            LoginKeys::Kafka(prefixes) => prefixes,
            LoginKeys::Own(own) => return without_mechanism(neighbour, &link, own, &uses),
            LoginKeys::Opaque(_) => return None,
        };
        uses.protocol.known().filter(|protocol| protocol.to_ascii_uppercase().starts_with("SASL"))?;
        let jaas = jaas_config(&neighbour.settings, link.key_prefix, prefixes)?;
        let mechanism = if let LoginPart::Set(by) = &uses.mechanism { Some(by.setting) } else { None };
        judge(&neighbour.title(), mechanism, uses.mechanism.known()?, jaas)
    });
    found.collect()
}

/// A program with librdkafka inside has a user, but leaves the mechanism to the library.
fn without_mechanism(
    neighbour: &Neighbour,
    link: &NeighbourConnection<'_>,
    own: &OwnLoginKeys,
    uses: &ConnectionCredentials<'_>,
) -> Option<(Span, Finding)> {
    if !matches!(uses.mechanism, LoginPart::Default("GSSAPI")) {
        return None;
    }
    let user = neighbour.non_blank_setting(&format!("{}{}", link.key_prefix, own.user))?;
    let key = format!("{}{}", link.key_prefix, own.mechanism);
    let message = format!("{} ignores its user and password, because {key} is not set", neighbour.title());
    let finding = Finding::at(Code::KL808, user.name.slice(), message)
        .label("the default is GSSAPI, which is Kerberos")
        .help(format!(
            "It looks for a Kerberos ticket instead, and cannot authenticate. Set {key} to PLAIN, \
             SCRAM-SHA-256 or SCRAM-SHA-512."
        ))
        .key(key);
    Some((user.name.span(), finding))
}

fn jaas_config<'s>(settings: &'s KafkaSettings, base: &str, prefixes: &[&str]) -> Option<&'s Setting> {
    prefixes.iter().rev().find_map(|prefix| settings.get(&format!("{base}{prefix}sasl.jaas.config")))
}

fn judge(name: &str, setting: Option<&Setting>, mechanism: &str, jaas: &Setting) -> Option<(Span, Finding)> {
    let module = jaas::parse(jaas.value.known_str()?).ok()?.module;
    let (_, right) = MODULES.into_iter().find(|(class, _)| *class == module)?;
    let serves = |of: &str| of == mechanism || of.starts_with("SCRAM-") && mechanism.starts_with("SCRAM-");
    if mechanism == "PLAIN" || serves(right) {
        return None;
    }
    let simple = module.rsplit('.').next().unwrap_or_default();
    let how = if setting.is_some() { "" } else { ", the default" };
    let message =
        format!("{name} authenticates with {mechanism}{how}, but {simple} is not for this mechanism");
    let other = MODULES
        .into_iter()
        .find(|(_, of)| *of == mechanism || of.starts_with("SCRAM-") && mechanism.starts_with("SCRAM-"));
    let advice = match (setting, other) {
        (Some(_), Some((class, _))) => format!("Use {class}, or set sasl.mechanism to {right}."),
        _ => format!("Set sasl.mechanism to {right}."),
    };
    let place = jaas.value.slice().trim();
    let finding = Finding::at(Code::KL808, place, message)
        .label("the module of another mechanism")
        .severity(Severity::Error)
        .help(format!(
            "Authentication fails on every connection, even if the user name and password are correct. \
             {advice}"
        ))
        .key(jaas.key())
        .related_if(setting, "the mechanism");
    Some((place.span(), finding))
}

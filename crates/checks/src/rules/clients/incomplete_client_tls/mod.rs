//! KL809: a client with TLS that has no certificate to show, or cannot read its trust store.
//!
//! Seen with real clients of 3.9.2 (`oracle/kafka/boot`).

pub(crate) mod store_passwords;
pub(crate) mod store_with_scheme;

use crate::base::prelude::*;
use kraftlint_knowledge::kafka::trust_store;
use kraftlint_knowledge::neighbour::PropertiesParser;
use kraftlint_knowledge::neighbour::login::LoginKeys;
use kraftlint_model::ToolInvocation;

pub(crate) fn check(cx: &OneCluster<'_>, out: &mut Sink) {
    let mut seen = HashSet::default();
    for connection in cx.connections() {
        let Some(client) = &Java::of(cx, connection) else { continue };
        let answer = connection.answering_broker();
        let protocol = client.get("security.protocol");
        let Some(protocol) = protocol.filter(|p| p.value.as_str().trim().to_uppercase().ends_with("SSL"))
        else {
            continue;
        };
        let found = answer
            .and_then(|answer| no_certificate(client, protocol, answer.node, answer.listener.name))
            .or_else(|| unread_trust_store(client))
            .or_else(|| half_a_store(client));
        if let Some(finding) = found.filter(|f| seen.insert(f.primary.span)) {
            // A tool may be there to test that it is refused.
            let finding =
                if connection.tool.is_some() { finding.severity(Severity::Warning) } else { finding };
            out.push(answer.iter().fold(finding, |finding, answer| finding.node(answer.node)));
        }
    }
}

/// One of Kafka's own clients, all of whose settings are known.
struct Java<'m> {
    name: String,
    settings: &'m KafkaSettings,
    /// The program around it, and what the keys begin with there; a later one wins.
    inside: Option<(&'m Neighbour, &'static [&'static str])>,
}

impl<'m> Java<'m> {
    fn of(cx: &OneCluster<'m>, connection: &ClientConnection<'m>) -> Option<Java<'m>> {
        let client =
            connection.client.filter(|client| client.kind.scope().is_some() && client.settings_gap.is_none());
        if let Some(settings) =
            connection.tool.and_then(ToolInvocation::file_settings).or(client.map(|client| &client.settings))
        {
            return Some(Java { name: caller_of(connection), settings, inside: None });
        }
        let (neighbour, link) = connection.program_connections(cx.model).next()?;
        let LoginKeys::Kafka(prefixes) = link.facts.login else { return None };
        let is_known = neighbour.is_complete
            && neighbour.is_started_by_image
            && neighbour.program.parser == PropertiesParser::Java
            && link.key_prefix.is_empty();
        // A variable without a value gets it from the shell.
        let has_all = cx.model.process(neighbour.process?)?.environment.iter().all(|v| v.value.is_some());
        (is_known && has_all).then(|| Java {
            name: caller_of(connection),
            settings: &neighbour.settings,
            inside: Some((neighbour, prefixes)),
        })
    }

    fn get(&self, key: &str) -> Option<&'m Setting> {
        match self.inside {
            Some((_, prefixes)) => {
                prefixes.iter().rev().find_map(|prefix| self.settings.get(&format!("{prefix}{key}")))
            }
            None => self.settings.get(key),
        }
    }

    /// The key as the user has to write it.
    fn written(&self, key: &str) -> String {
        self.inside.map_or(key.to_owned(), |(neighbour, prefixes)| {
            neighbour.program.variable_for_key(&format!("{}{key}", prefixes.first().unwrap_or(&"")))
        })
    }
}

/// A store without its password, or a password without its store. KL804 finds that in the file of a client.
fn half_a_store(client: &Java<'_>) -> Option<Finding> {
    const PAIRS: [(&str, &str); 3] = [
        ("ssl.keystore.location", "ssl.keystore.password"),
        ("ssl.keystore.password", "ssl.keystore.location"),
        ("ssl.truststore.password", "ssl.truststore.location"),
    ];
    let may_be_pem = client
        .get("ssl.keystore.type")
        .is_some_and(|kind| kind.value.known_str().is_none_or(|kind| kind.trim() == "PEM"));
    if client.inside.is_none() || may_be_pem || client.get("ssl.engine.factory.class").is_some() {
        return None;
    }
    let (set, lacking) = PAIRS.into_iter().find_map(|(key, other)| {
        Some((
            client
                .get(key)
                .filter(|set| !set.value.as_str().trim().is_empty() && client.get(other).is_none())?,
            client.written(other),
        ))
    })?;
    let message = format!("{} has {}, but not {lacking}", client.name, set.name);
    let finding = Finding::at(Code::KL809, set.name.slice(), message)
        .label("not enough on its own")
        .severity(Severity::Warning)
        .help(format!("Kafka's client refuses to start with only one of them. Set {lacking}."))
        .key(set.name.as_str());
    Some(finding)
}

fn no_certificate(client: &Java<'_>, protocol: &Setting, node: &Node, listener: &str) -> Option<Finding> {
    let required = node.requires_certificate(listener)?;
    let keys = ["ssl.keystore.location", "ssl.keystore.key", "ssl.engine.factory.class"];
    if node.protocol_of(listener) != Some("SSL") || keys.iter().any(|key| client.get(key).is_some()) {
        return None;
    }
    let message = format!(
        "{} has no client certificate, but the listener {listener} of {} requires one",
        client.name,
        node.title()
    );
    let finding = Finding::at(Code::KL809, protocol.place(), message)
        .severity(Severity::Error)
        .label(format!("{} is not set for this client", client.written("ssl.keystore.location")))
        .related_value(required.place(), "requires a certificate")
        .help(
            "The TLS handshake fails (bad_certificate). Give the client a key store with a certificate that the brokers trust \
             (ssl.keystore.location), or let it use another listener.",
        );
    Some(finding.keys(["ssl.keystore.location", required.key()]))
}

fn unread_trust_store(client: &Java<'_>) -> Option<Finding> {
    let location = client.get("ssl.truststore.location")?;
    let kind = client.get("ssl.truststore.type").map(|kind| kind.value.slice());
    if client.get("ssl.truststore.password").is_some()
        || kind.is_some_and(|kind| kind.has_hole())
        || !trust_store::needs_password(location.value.known_str()?, kind.map(|kind| kind.as_str()))
    {
        return None;
    }
    let message = format!(
        "{} needs {}, or it trusts no certificate",
        client.name,
        client.written("ssl.truststore.password")
    );
    // Its certificates may not be encrypted.
    let finding = Finding::at(Code::KL809, location.place(), message).severity(Severity::Warning);
    let finding = finding.label("a PKCS12 store").help(
        "Java opens a PKCS12 store without its password, but finds no certificates in it, so every TLS handshake fails: \
         the trustAnchors parameter must be non-empty. Set ssl.truststore.password.",
    );
    Some(finding.key(location.key()))
}

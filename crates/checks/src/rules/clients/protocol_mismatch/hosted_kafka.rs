//! KL803: a client of a hosted Kafka that has no TLS, or another login than the service has at this port.
//!
//! Sources: see the rule's page.

use crate::base::prelude::*;
use kraftlint_knowledge::kafka::hosted::{self, HostedServicePorts};
use kraftlint_knowledge::neighbour::login::{ConnectionCredentials, LoginPart};

pub(crate) fn check(cx: &OneCluster<'_>, out: &mut Sink) {
    // A list of servers leads to the same service several times.
    let mut seen = HashSet::default();
    for connection in cx.connections().iter().filter(|c| c.answering_broker().is_none()) {
        if let Some(found) = finding(cx, connection)
            && seen.insert((connection.caller, connection.key))
        {
            out.push(found);
        }
    }
}

fn finding(cx: &OneCluster<'_>, connection: &ClientConnection<'_>) -> Option<Finding> {
    let service = hosted::service_at(connection.address.as_str())?;
    let own = connection.credentials(cx.model, cx.cluster);
    let finding = match own.protocol.known()?.to_uppercase().as_str() {
        speaks @ ("PLAINTEXT" | "SASL_PLAINTEXT") => without_tls(connection, service, &own, speaks),
        "SSL" => without_login(connection, service, &own),
        "SASL_SSL" => other_mechanism(connection, service, &own),
        _ => None,
    };
    Some(finding?.key(connection.key).severity(Severity::Warning))
}

/// Can a default be trusted? Outside of containers, a secret with the login often comes from elsewhere.
fn trusts_defaults(connection: &ClientConnection<'_>, own: &ConnectionCredentials<'_>) -> bool {
    !own.is_guessed && connection.client.is_some_and(|client| client.process.is_some())
}

fn without_tls(
    connection: &ClientConnection<'_>,
    service: &HostedServicePorts,
    own: &ConnectionCredentials<'_>,
    speaks: &str,
) -> Option<Finding> {
    let name = caller_of(connection);
    let message =
        format!("{name} uses {speaks} to connect to {}, which only accepts TLS on this port", service.name);
    let finding = match &own.protocol {
        LoginPart::Set(by) => Finding::at(Code::KL803, by.setting.place(), message)
            .label("sets the client's protocol")
            .related_value(connection.address, "needs TLS"),
        _ if !trusts_defaults(connection, own) => return None,
        _ => {
            Finding::at(Code::KL803, connection.address, message).label("TLS is not enabled for this address")
        }
    };
    Some(finding.help(format!(
        "The provider closes every connection. Enable TLS for {name}: in most clients, set \
         security.protocol to SASL_SSL, or to SSL if the provider does not use SASL."
    )))
}

fn without_login(
    connection: &ClientConnection<'_>,
    service: &HostedServicePorts,
    own: &ConnectionCredentials<'_>,
) -> Option<Finding> {
    let LoginPart::Set(by) = &own.protocol else { return None };
    let usual = service.mechanisms.first()?;
    if service.takes_certificates || !trusts_defaults(connection, own) {
        return None;
    }

    let name = caller_of(connection);
    let message =
        format!("{name} does not authenticate to {}, which requires SASL on this port", service.name);
    let finding = Finding::at(Code::KL803, by.setting.place(), message)
        .label("TLS without SASL")
        .related_value(connection.address, "requires authentication");
    let or_else = service
        .describe_other_ports(|other| other.takes_certificates)
        .map_or_else(String::new, |ports| format!(", or authenticate with a client certificate on {ports}"));
    Some(finding.help(format!(
        "The provider closes every connection. Set the protocol of {name} to SASL_SSL and its mechanism to \
         {usual}{or_else}."
    )))
}

fn other_mechanism(
    connection: &ClientConnection<'_>,
    service: &HostedServicePorts,
    own: &ConnectionCredentials<'_>,
) -> Option<Finding> {
    // Programs have names of their own for the others.
    const COMMON: [&str; 3] = ["PLAIN", "SCRAM-SHA-256", "SCRAM-SHA-512"];
    let uses = own.mechanism.known()?.to_uppercase();
    if !COMMON.contains(&uses.as_str()) || service.mechanisms.contains(&uses.as_str()) {
        return None;
    }
    let has = match service.mechanisms {
        [] => "does not support SASL".to_owned(),
        all => format!("only accepts {}", join_names(all)),
    };
    let advice = match service.describe_other_ports(|other| other.mechanisms.contains(&"SCRAM-SHA-512")) {
        Some(ports) => {
            format!("To authenticate with a user name and password, use SCRAM-SHA-512 and {ports}.")
        }
        None => format!("Set the mechanism to {}.", service.mechanisms.join(" or ")),
    };
    let message = format!(
        "{} authenticates to {} with {uses}, but this port {has}",
        caller_of(connection),
        service.name
    );
    let finding = match &own.mechanism {
        LoginPart::Set(by) => Finding::at(Code::KL803, by.setting.place(), message)
            .label("sets the client's SASL mechanism")
            .related_value(connection.address, "its address"),
        _ if !trusts_defaults(connection, own) => return None,
        _ => Finding::at(Code::KL803, connection.address, message)
            .label(format!("no mechanism is set: the default is {uses}")),
    };
    Some(finding.help(format!("Authentication always fails. {advice}")))
}

//! The TLS and SASL settings that the chart generates for its listeners.

use super::layered_properties::LayeredProperties;
use super::listeners::{ChartListener, ChartListenerPurpose};
use super::texts::{generated_text, uppercase};
use super::values::BitnamiValues;
use crate::shared::prelude::*;
use kraftlint_reading::text::HOLE;

/// Adds the key stores and the client authentication, if a listener uses TLS.
pub(super) fn add_tls_settings(
    values: &BitnamiValues<'_>,
    listeners: &[ChartListener],
    properties: &mut LayeredProperties,
) {
    let Some(first_with_tls) = listeners.iter().find(|listener| listener.has_tls()) else { return };
    let span = first_with_tls.protocol.span();

    for store in ["keystore", "truststore"] {
        let location = format!("/opt/bitnami/kafka/config/certs/kafka.{store}.jks");
        properties.set(&format!("ssl.{store}.type"), &generated_text("JKS", span));
        properties.set(&format!("ssl.{store}.location"), &generated_text(&location, span));
    }
    for (setting, path) in [
        ("ssl.client.auth", "tls.sslClientAuth"),
        ("ssl.endpoint.identification.algorithm", "tls.endpointIdentificationAlgorithm"),
    ] {
        // Chart versions 22 and 23 do not have these keys, so the values stay unknown there.
        let value = if values.has_roles() { values.text(path) } else { Text::hole(span) };
        properties.set(setting, &value);
    }

    // The chart ignores a listener's `sslClientAuth` unless some listener uses SASL, except for the controllers' before version 32.
    let has_sasl = listeners.iter().any(ChartListener::has_sasl);
    for listener in listeners.iter().filter(|listener| listener.has_tls()) {
        let is_applied =
            has_sasl || (listener.purpose == ChartListenerPurpose::Controller && !values.has_kafka_4());
        if is_applied && let Some(client_auth) = &listener.client_auth {
            let key = format!("listener.name.{}.ssl.client.auth", listener.name.as_str().to_lowercase());
            properties.set(&key, client_auth);
        }
    }
}

/// Adds the mechanisms and the JAAS configuration of each listener that uses SASL.
pub(super) fn add_sasl_settings(
    values: &BitnamiValues<'_>,
    listeners: &[ChartListener],
    properties: &mut LayeredProperties,
) {
    let enabled_mechanisms =
        uppercase(&values.renamed_text("auth.sasl.mechanisms", "sasl.enabledMechanisms"));
    for listener in listeners.iter().filter(|listener| listener.has_sasl()) {
        let prefix = format!("listener.name.{}", listener.name.as_str().to_lowercase());
        let mut listener_mechanisms = enabled_mechanisms.clone();
        properties.set("sasl.enabled.mechanisms", &enabled_mechanisms);

        if listener.purpose == ChartListenerPurpose::Interbroker {
            let mechanism =
                values.renamed_text("auth.sasl.interBrokerMechanism", "sasl.interBrokerMechanism");
            properties.set("sasl.mechanism.inter.broker.protocol", &uppercase(&mechanism));
        } else if listener.purpose == ChartListenerPurpose::Controller && values.has_roles() {
            let mechanism = uppercase(&values.text("sasl.controllerMechanism"));
            properties.set("sasl.mechanism.controller.protocol", &mechanism);
            // Before chart version 32, the controller listener accepts only this mechanism.
            if !values.has_kafka_4() {
                properties.set(&format!("{prefix}.sasl.enabled.mechanisms"), &mechanism);
                listener_mechanisms = mechanism;
            }
        }

        for mechanism in listener_mechanisms.as_str().split(',') {
            let key = format!("{prefix}.{}.sasl.jaas.config", mechanism.to_lowercase());
            properties
                .set(&key, &attach_span(&jaas_config(values, listener, mechanism), listener.protocol.span()));
            // For OAuth, the chart also sets callback handlers and URLs, which are not modelled.
            if mechanism == "OAUTHBEARER" {
                properties.add_unknown(enabled_mechanisms.span());
            }
        }
    }
}

/// Returns a JAAS configuration as a text that points to `span`.
///
/// The quoted values get an empty span, because the output masks whatever a password's span covers.
fn attach_span(jaas_config: &str, span: Span) -> Text {
    let empty_span = Span { end: span.start, ..span };
    let alternating_spans = [span, empty_span].into_iter().cycle();
    let mut text = Text::empty_at(span);
    for (part, part_span) in jaas_config.split_inclusive('"').zip(alternating_spans) {
        text.push(generated_text(part, part_span).slice());
    }
    text
}

/// Returns the JAAS configuration of a listener for one mechanism. It is a hole except for PLAIN and SCRAM from chart version 24 on.
fn jaas_config(values: &BitnamiValues<'_>, listener: &ChartListener, mechanism: &str) -> String {
    let module = match mechanism {
        "PLAIN" if values.has_roles() => "plain.PlainLoginModule",
        "SCRAM-SHA-256" | "SCRAM-SHA-512" if values.has_roles() => "scram.ScramLoginModule",
        _ => return HOLE.to_string(),
    };
    let is_plain = mechanism == "PLAIN";
    let mut parts = vec![format!("org.apache.kafka.common.security.{module} required")];

    // On these listeners, the nodes also authenticate with each other.
    let node_credentials = match listener.purpose {
        ChartListenerPurpose::Interbroker => Some("sasl.interbroker"),
        ChartListenerPurpose::Controller => Some("sasl.controller"),
        _ => None,
    };
    if let Some(section) = node_credentials {
        let user = values.text(&format!("{section}.user"));
        let password = passwords_or_hole(values, &format!("{section}.password"));
        parts.push(format!("username=\"{user}\" password=\"{password}\""));
        if is_plain {
            parts.push(format!("user_{user}=\"{password}\""));
        }
    }

    // Before chart version 32, the controller listener does not list the client users.
    let accepts_client_users = listener.purpose != ChartListenerPurpose::Controller || values.has_kafka_4();
    if is_plain && accepts_client_users {
        add_client_users(values, &mut parts);
    }
    parts.join(" ") + ";"
}

/// Appends the JAAS option `user_NAME="PASSWORD"` for each of `sasl.client.users`, or for the chart's default user `user1`.
fn add_client_users(values: &BitnamiValues<'_>, options: &mut Vec<String>) {
    let users = values.written("sasl.client.users");
    let default_user = users.place().is_none().then_some("user1");
    let password_list = passwords_or_hole(values, "sasl.client.passwords");
    let mut passwords = password_list.split(',');
    let hole = HOLE.to_string();
    for user in users.list().iter().map(|user| user.as_str()).chain(default_user) {
        options.push(format!("user_{user}=\"{}\"", passwords.next().unwrap_or(&hole)));
    }
}

fn passwords_or_hole(values: &BitnamiValues<'_>, path: &str) -> String {
    values.passwords(path).map_or_else(|| HOLE.to_string(), |passwords| passwords.as_str().to_owned())
}

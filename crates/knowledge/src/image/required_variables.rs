//! Variables that an image's entrypoint requires.

use crate::kafka::version::{VersionNumbers, VersionSet};

/// When a variable is required.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum RequiredWhen {
    Always,
    /// `process.roles` is not exactly `controller`.
    NotController,
    /// `process.roles` is set.
    Roles,
    /// `process.roles` contains `controller`.
    Controller,
    /// KAFKA_ADVERTISED_LISTENERS contains `SSL://`.
    Ssl,
    /// KAFKA_ADVERTISED_LISTENERS contains `SSL://`, and KAFKA_SSL_CLIENT_AUTH requests client certificates.
    SslClients,
    /// KAFKA_ADVERTISED_LISTENERS contains `SASL_…://`.
    Sasl,
    /// KAFKA_LISTENER_SECURITY_PROTOCOL_MAP gives TLS to the listener CONTROLLER.
    ControllerSsl,
}

/// A variable without which the entrypoint stops.
#[derive(Debug, Clone, Copy)]
pub struct RequiredVariable {
    /// The first release that requires the variable.
    pub from: VersionNumbers,
    /// The first release that no longer requires the variable.
    pub until: VersionNumbers,
    pub when: RequiredWhen,
    pub variable: &'static str,
    /// Other variables that are accepted instead.
    // RENAME alternatives
    pub others: &'static [&'static str],
    /// The Kafka key that the variable sets.
    pub key: &'static str,
}

impl RequiredVariable {
    /// The releases whose image requires the variable.
    pub fn versions(&self) -> VersionSet {
        VersionSet::between(self.from, self.until)
    }
}

/// A lower bound for all releases.
// RENAME FIRST_RELEASE
pub(super) const FIRST: VersionNumbers = (0, 0, 0);

/// An upper bound for all releases.
// RENAME NO_LAST_RELEASE
pub(super) const EVER: VersionNumbers = (99, 0, 0);

/// What `configure` of apache/kafka and of Confluent's images requires for TLS and SASL.
pub(super) const SECRETS: [RequiredVariable; 6] = [
    secret(RequiredWhen::Ssl, "KAFKA_SSL_KEYSTORE_FILENAME", "ssl.keystore.location"),
    secret(RequiredWhen::Ssl, "KAFKA_SSL_KEY_CREDENTIALS", "ssl.key.password"),
    secret(RequiredWhen::Ssl, "KAFKA_SSL_KEYSTORE_CREDENTIALS", "ssl.keystore.password"),
    secret(RequiredWhen::SslClients, "KAFKA_SSL_TRUSTSTORE_FILENAME", "ssl.truststore.location"),
    secret(RequiredWhen::SslClients, "KAFKA_SSL_TRUSTSTORE_CREDENTIALS", "ssl.truststore.password"),
    secret(RequiredWhen::Sasl, "KAFKA_OPTS", "sasl.jaas.config"),
];

/// What cp-server requires from 8.0 on, also without TLS for clients.
pub(super) const CONTROLLER_SECRETS: [RequiredVariable; 3] = [
    RequiredVariable { from: (4, 0, 0), when: RequiredWhen::ControllerSsl, ..SECRETS[0] },
    RequiredVariable { from: (4, 0, 0), when: RequiredWhen::ControllerSsl, ..SECRETS[1] },
    RequiredVariable { from: (4, 0, 0), when: RequiredWhen::ControllerSsl, ..SECRETS[2] },
];

const fn secret(when: RequiredWhen, variable: &'static str, key: &'static str) -> RequiredVariable {
    RequiredVariable { from: FIRST, until: EVER, when, variable, others: &[], key }
}

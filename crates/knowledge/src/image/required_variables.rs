//! Variables that an image's entrypoint requires.

use super::confluent_releases::CP_8_0;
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
    pub alternatives: &'static [&'static str],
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
pub(super) const FIRST_RELEASE: VersionNumbers = (0, 0, 0);

/// An upper bound for all releases.
pub(super) const NO_LAST_RELEASE: VersionNumbers = (99, 0, 0);

const KEYSTORE_FILE: RequiredVariable =
    in_all_releases(RequiredWhen::Ssl, "KAFKA_SSL_KEYSTORE_FILENAME", "ssl.keystore.location");
const KEY_PASSWORD: RequiredVariable =
    in_all_releases(RequiredWhen::Ssl, "KAFKA_SSL_KEY_CREDENTIALS", "ssl.key.password");
const KEYSTORE_PASSWORD: RequiredVariable =
    in_all_releases(RequiredWhen::Ssl, "KAFKA_SSL_KEYSTORE_CREDENTIALS", "ssl.keystore.password");

/// What `configure` of apache/kafka and of Confluent's images requires for TLS and SASL.
pub(super) const SECRETS: [RequiredVariable; 6] = [
    KEYSTORE_FILE,
    KEY_PASSWORD,
    KEYSTORE_PASSWORD,
    in_all_releases(RequiredWhen::SslClients, "KAFKA_SSL_TRUSTSTORE_FILENAME", "ssl.truststore.location"),
    in_all_releases(RequiredWhen::SslClients, "KAFKA_SSL_TRUSTSTORE_CREDENTIALS", "ssl.truststore.password"),
    in_all_releases(RequiredWhen::Sasl, "KAFKA_OPTS", "sasl.jaas.config"),
];

/// The key store variables, which cp-server also requires if only the controller listener has TLS.
pub(super) const CONTROLLER_SECRETS: [RequiredVariable; 3] = [
    RequiredVariable { from: CP_8_0, when: RequiredWhen::ControllerSsl, ..KEYSTORE_FILE },
    RequiredVariable { from: CP_8_0, when: RequiredWhen::ControllerSsl, ..KEY_PASSWORD },
    RequiredVariable { from: CP_8_0, when: RequiredWhen::ControllerSsl, ..KEYSTORE_PASSWORD },
];

const fn in_all_releases(when: RequiredWhen, variable: &'static str, key: &'static str) -> RequiredVariable {
    RequiredVariable { from: FIRST_RELEASE, until: NO_LAST_RELEASE, when, variable, alternatives: &[], key }
}

//! The security protocol and credentials with which a known program connects to the brokers.

use super::neighbour::{Neighbour, NeighbourConnection};
use kraftlint_knowledge::neighbour::login::{ConnectionCredentials, LoginKeys, LoginPart};
use kraftlint_knowledge::neighbour::{self, PropertiesParser};
use kraftlint_reading::words::starts_with_any;

impl Neighbour {
    /// Returns the protocol and credentials with which the program itself connects to the brokers in the setting called `name`, which is
    /// a variable, an option or a key, as written. Its components, such as a Connect worker's connectors, may use that setting with others.
    pub fn own_credentials_for_setting(&self, name: &str) -> Option<ConnectionCredentials<'_>> {
        let connection = self.connections().find(|connection| {
            connection.servers.name.as_str() == name && connection.facts.component.is_none()
        })?;
        Some(self.credentials_of(&connection))
    }

    /// Whether the first connection that uses the setting called `name` has credentials, but lacks the setting that enables them. KL815 reports that.
    pub fn has_unused_credentials(&self, name: &str) -> bool {
        let Some(connection) = self.connections().find(|connection| connection.servers.name.as_str() == name)
        else {
            return false;
        };
        self.has_credentials(&connection)
            && matches!(self.credentials_of(&connection).protocol, LoginPart::Default(_))
    }

    /// Whether any credentials are set for a connection, enabled or not.
    fn has_credentials(&self, connection: &NeighbourConnection<'_>) -> bool {
        if let LoginKeys::Own(keys) = &connection.facts.login {
            // Burrow defines its credentials at the top level of its file.
            return !keys.login_settings(connection.key_prefix, &self.settings).is_empty()
                || self.settings_matching("sasl.*.username").next().is_some();
        }

        // The producers and consumers of a Connect worker have their own credentials.
        let is_for_worker_client = |key: &str| {
            neighbour::connect::is_worker(self.program) && starts_with_any(key, &["producer.", "consumer."])
        };
        let mut keys =
            self.settings.iter().filter_map(|setting| setting.key().strip_prefix(connection.key_prefix));
        keys.any(|key| key.contains("sasl") && !is_for_worker_client(key))
    }

    /// The protocol and credentials that the program uses for one connection.
    pub fn credentials_of<'n>(&'n self, connection: &NeighbourConnection<'n>) -> ConnectionCredentials<'n> {
        let common =
            connection.facts.login.credentials(connection.key_prefix, &self.settings, self.is_complete);
        // An application may have one address for all of its clients, but separate credentials for each.
        let is_shared = self.program.parser == PropertiesParser::Framework
            && !is_for_one_client_kind(connection.servers.key());
        let is_overridden = |part: &str| {
            is_shared
                && self.settings.iter().any(|s| s.key().contains(part) && is_for_one_client_kind(s.key()))
        };
        if self.may_authenticate_otherwise || is_overridden("security.protocol") {
            return ConnectionCredentials::UNKNOWN;
        }
        if is_overridden(".sasl.") {
            return ConnectionCredentials { protocol: common.protocol, ..ConnectionCredentials::UNKNOWN };
        }
        common
    }

    /// Whether anything may set the security protocol of any of the program's connections.
    pub fn may_set_protocol(&self) -> bool {
        self.may_authenticate_otherwise
            || self.settings.iter().any(|s| s.key().ends_with("security.protocol"))
    }
}

/// Whether a framework's `key` only applies to its consumers, its producers or its streams.
fn is_for_one_client_kind(key: &str) -> bool {
    [".consumer", ".producer", ".streams.", ".incoming.", ".outgoing."].iter().any(|part| key.contains(part))
}

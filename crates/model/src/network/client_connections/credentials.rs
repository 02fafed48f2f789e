//! Finds the security protocol and credentials with which a client or tool connects to a bootstrap server.

use super::ClientConnection;
use crate::{Client, Cluster, Model, Neighbour, NeighbourConnection};
use kraftlint_knowledge::kafka::address;
use kraftlint_knowledge::neighbour::SchemeHandling;
use kraftlint_knowledge::neighbour::login::{ConnectionCredentials, LoginKeys};

/// Kafka's standard security keys, such as `security.protocol`, without a prefix.
const UNPREFIXED_KEYS: LoginKeys = LoginKeys::Kafka(&[""]);

impl<'m> ClientConnection<'m> {
    /// The security protocol, SASL mechanism and user that the connection uses.
    ///
    /// They come from the first of these that applies: the settings of a tool, those of one of Kafka's own clients, those of a known
    /// program, or the authentication settings of an application. The first and the last are marked as guessed.
    pub fn credentials(&self, model: &'m Model, cluster: &'m Cluster) -> ConnectionCredentials<'m> {
        if self.call().is_some_and(|call| call.has_no_settings) {
            return ConnectionCredentials { is_guessed: true, ..ConnectionCredentials::NONE };
        }
        if let Some(settings) = self.tool.and_then(|tool| tool.settings.as_ref()) {
            return ConnectionCredentials {
                is_guessed: true,
                ..UNPREFIXED_KEYS.credentials("", settings, true)
            };
        }
        let Some(client) = self.client else { return ConnectionCredentials::UNKNOWN };
        if client.kind.scope().is_some() {
            return UNPREFIXED_KEYS.credentials("", &client.settings, client.settings_gap.is_none());
        }

        let program = candidate_programs(model, cluster).find(|program| runs_program(client, program));
        if let Some(credentials) = program.and_then(|program| self.credentials_of_program(program)) {
            return credentials;
        }
        if let Some(credentials) = self.credentials_in_file(model, cluster) {
            return credentials;
        }
        let has_all_settings =
            client.has_all_security_settings && !program.is_some_and(Neighbour::may_set_protocol);
        let guessed = UNPREFIXED_KEYS.credentials("", &client.auth_settings, has_all_settings);
        ConnectionCredentials { is_guessed: true, ..guessed }
    }

    /// The credentials that a known program uses for this connection. They are unknown if KL815 or KL817 reports a problem with them.
    fn credentials_of_program(&self, program: &'m Neighbour) -> Option<ConnectionCredentials<'m>> {
        if program.has_unused_credentials(self.key) || self.is_dropped_by(program) {
            return Some(ConnectionCredentials::UNKNOWN);
        }
        program.own_credentials_for_setting(self.key)
    }

    /// Whether the program ignores this address, because its scheme is not the program's protocol. KL817 reports that.
    fn is_dropped_by(&self, program: &Neighbour) -> bool {
        if program.program.scheme != SchemeHandling::MustMatch {
            return false;
        }

        let Some((scheme, _)) = address::split_scheme(self.address.as_str()) else { return false };
        let Some(credentials) = program.own_credentials_for_setting(self.key) else { return false };
        credentials.protocol.known().is_some_and(|protocol| !protocol.eq_ignore_ascii_case(scheme))
    }

    /// The credentials for an address in a configuration file that a known program reads, such as MirrorMaker's.
    fn credentials_in_file(
        &self,
        model: &'m Model,
        cluster: &'m Cluster,
    ) -> Option<ConnectionCredentials<'m>> {
        let address_span = self.address.span();
        let has_address = |link: &NeighbourConnection<'_>| {
            link.servers.value.span().contains(address_span) && link.facts.component.is_none()
        };
        for program in candidate_programs(model, cluster) {
            let Some(link) = program.connections().find(has_address) else { continue };
            if program.has_unused_credentials(link.servers.name.as_str()) {
                return Some(ConnectionCredentials::UNKNOWN);
            }
            return Some(program.credentials_of(&link));
        }
        None
    }
}

/// The known programs that a cluster's clients may be: its own, followed by all if it has no nodes or other clusters' clients use it.
fn candidate_programs<'m>(model: &'m Model, cluster: &'m Cluster) -> impl Iterator<Item = &'m Neighbour> {
    let in_cluster = cluster.neighbours.iter().filter_map(|at| model.neighbours.get(*at));
    let may_be_any = !cluster.foreign_bootstraps.is_empty() || cluster.nodes.is_empty();
    let others = if may_be_any { model.neighbours.as_slice() } else { &[] };
    in_cluster.chain(others)
}

/// Returns `true` if `client` is `program`: both are the same process or, outside containers, have the same name.
fn runs_program(client: &Client, program: &Neighbour) -> bool {
    if client.process.is_some() { program.process == client.process } else { program.name == client.name }
}

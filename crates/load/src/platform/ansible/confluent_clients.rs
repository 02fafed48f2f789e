//! Reads the Kafka clients in an inventory for cp-ansible: Kafka Connect, the REST Proxy and Replicator.
//!
//! cp-ansible sets no size limits for these clients, so only the user's custom properties are read.
//!
//! Source: the role `variables` of cp-ansible 8.3.

use std::sync::Arc;

use super::run::{PlaybookRun, TaskContext};
use crate::shared::prelude::*;
use crate::shared::programs::program::{self, EmbeddedClientSettings, ProgramEntry};
use crate::shared::properties::standalone;
use kraftlint_knowledge::neighbour::{self, KnownProgram, connect};
use kraftlint_model::{ClientKind, Host};
use kraftlint_reading::jinja::{JinjaEvaluator, JinjaValue};

/// The inventory groups whose hosts run a client, each with that client.
const COMPONENTS: [(&str, Component); 4] = [
    ("kafka_connect", Component::Program(&connect::CONNECT)),
    ("kafka_rest", Component::Program(neighbour::REST_PROXY)),
    ("kafka_connect_replicator", Component::Replicator(ClientKind::Producer)),
    ("kafka_connect_replicator", Component::Replicator(ClientKind::Consumer)),
];

/// Returns the clients of an inventory, of which `broker` is any broker. Hosts of a group with the same settings share one client.
pub(super) fn read(run: &PlaybookRun<'_, '_, '_>, hosts: &[Arc<Host>], broker: &Node) -> Vec<Client> {
    let mut clients = Vec::new();
    for (group_name, component) in COMPONENTS {
        let Some(group) = run.state.inventory.group(group_name) else { continue };
        let place = group.name.place();
        let prefix = component.variable_prefix(group_name);
        let mut seen_settings = HashSet::default();

        for &host_index in &group.hosts {
            let Some(host) = hosts.get(host_index) else { continue };
            let settings = run.evaluate(host_index, &TaskContext::default(), |evaluator| {
                component.evaluate_settings(evaluator, &prefix, place)
            });
            if !run.spend(settings.size()) {
                continue;
            }
            let is_new = seen_settings.insert(settings.to_json(place).as_str().to_owned());
            if !is_new {
                continue;
            }

            let client_settings = component.client_settings(&settings, place);
            // A client without bootstrap servers uses this inventory's brokers, and is matched with them by their folder.
            let folder = if client_settings.bootstrap.is_empty() { &broker.folder } else { &host.folder };
            let full_name = path::child(&host.folder, &prefix);
            let name = run.repository.reader.names.below_root(&full_name);
            clients.push(Client {
                anchor: place,
                settings_gap: gap_if_unknown(&settings, place),
                ..standalone::build_program_client(place.file, name, folder, client_settings)
            });
        }
    }
    clients
}

fn gap_if_unknown(settings: &JinjaValue, place: Span) -> Option<InputGap> {
    match settings {
        JinjaValue::Map(_) => None,
        _ => {
            Some(InputGap::new(place, GapCause::Placeholder, "its settings are only known when Ansible runs"))
        }
    }
}

/// A component of Confluent Platform that connects to Kafka.
#[derive(Clone, Copy)]
enum Component {
    /// A program that uses the brokers of the inventory, unless `ccloud_kafka_enabled` is set.
    Program(&'static KnownProgram),
    /// The producer or the consumer of Replicator. Each has its own bootstrap servers.
    Replicator(ClientKind),
}

impl Component {
    /// Returns the prefix of the component's variables, such as `kafka_connect_replicator_producer`.
    fn variable_prefix(self, group_name: &str) -> String {
        match self {
            Component::Program(_) => group_name.to_owned(),
            Component::Replicator(kind) => format!("{group_name}_{}", kind.name()),
        }
    }

    /// Returns a dictionary with the bootstrap servers that variables set, merged with `<prefix>_custom_properties`.
    fn evaluate_settings(self, evaluator: &mut JinjaEvaluator<'_>, prefix: &str, place: Span) -> JinjaValue {
        let servers = match self {
            Component::Program(_) => {
                "{'bootstrap.servers': ccloud_kafka_bootstrap_servers} \
                 if ccloud_kafka_enabled | default(false) | bool else {}"
            }
            Component::Replicator(_) => {
                &format!("{{'bootstrap.servers': {prefix}_bootstrap_servers | default('localhost:9092')}}")
            }
        };
        let expression = format!("({servers}) | combine({prefix}_custom_properties | default({{}}))");
        evaluator.evaluate_expression(&Text::decoded(expression, place))
    }

    /// Divides the dictionary `settings` into the bootstrap servers and the settings of each client inside the component.
    fn client_settings(self, settings: &JinjaValue, place: Span) -> EmbeddedClientSettings {
        let text = |value: &JinjaValue| value.to_traced_text(place).to_text();
        let mut entries = Vec::from_iter(
            settings.entries().map(|(key, value)| ProgramEntry { key: text(key), value: text(value) }),
        );
        let bootstrap = program::bootstrap_entries(
            entries.iter().filter(|entry| entry.key.as_str() == "bootstrap.servers"),
        );

        // cp-ansible adds security settings of its own, so those of the user cannot be checked in isolation.
        entries.retain(|entry| !is_security_key(entry.key.as_str()));
        let settings_by_kind = match self {
            Component::Program(known_program) => program::client_settings_by_kind(known_program, &entries),
            Component::Replicator(kind) => {
                let ignores_case = false;
                let settings = entries
                    .into_iter()
                    .map(|entry| program::file_setting(entry.key, entry.value, ignores_case));
                vec![(kind, settings.collect())]
            }
        };
        EmbeddedClientSettings { bootstrap, settings_by_kind }
    }
}

fn is_security_key(key: &str) -> bool {
    program::is_authentication_setting(key) || key.contains("ssl.")
}

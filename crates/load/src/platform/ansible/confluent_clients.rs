//! The clients in an inventory for cp-ansible. It sets none of their sizes, so only the user's count.
//!
//! Source: the role `variables` of 8.3.

use std::sync::Arc;

use super::run::{PlaybookRun, TaskContext};
use crate::shared::prelude::*;
use crate::shared::programs::program::{self, EmbeddedClientSettings, ProgramEntry};
use crate::shared::properties::standalone;
use kraftlint_knowledge::neighbour::{self, KnownProgram, connect};
use kraftlint_model::{ClientKind, Host};
use kraftlint_reading::jinja::{JinjaEvaluator, JinjaValue};

#[derive(Clone, Copy)]
enum Component {
    /// It uses the brokers of the inventory.
    Program(&'static KnownProgram),
    /// Each side of Replicator names its own.
    Replicator(ClientKind),
}

/// Each with the group of its hosts.
const COMPONENTS: [(&str, Component); 4] = [
    ("kafka_connect", Component::Program(&connect::CONNECT)),
    ("kafka_rest", Component::Program(neighbour::REST_PROXY)),
    ("kafka_connect_replicator", Component::Replicator(ClientKind::Producer)),
    ("kafka_connect_replicator", Component::Replicator(ClientKind::Consumer)),
];

/// One client stands for all hosts of a group that have the same settings.
pub(super) fn read(run: &PlaybookRun<'_, '_, '_>, hosts: &[Arc<Host>], broker: &Node) -> Vec<Client> {
    let mut clients = Vec::new();
    for (name, component) in COMPONENTS {
        let Some(group) = run.world.inventory.group(name) else { continue };
        let (place, prefix) = (group.name.place(), component.prefix(name));
        let mut seen = HashSet::default();

        for number in &group.hosts {
            let Some(host) = hosts.get(*number) else { continue };
            let custom = run.evaluate(*number, &TaskContext::default(), |evaluator| {
                component.settings(evaluator, &prefix, place)
            });
            if !run.spend(custom.size()) || !seen.insert(custom.json(place).as_str().to_owned()) {
                continue;
            }

            let inside = component.clients(&custom, place);
            let folder = if inside.bootstrap.is_empty() { &broker.folder } else { &host.folder };
            let name = path::child(&host.folder, &prefix);
            let name = run.repository.reader.names.below_root(&name);
            let is_known = matches!(custom, JinjaValue::Map(_));
            clients.push(Client {
                anchor: place,
                incomplete: (!is_known).then(|| {
                    InputGap::new(
                        place,
                        GapCause::Placeholder,
                        "its settings are only known when Ansible runs",
                    )
                }),
                ..standalone::program(place.file, name, folder, inside)
            });
        }
    }
    clients
}

impl Component {
    /// How the names of its variables start.
    fn prefix(self, group: &str) -> String {
        match self {
            Component::Program(_) => group.to_owned(),
            Component::Replicator(side) => format!("{group}_{}", side.name()),
        }
    }

    fn settings(self, evaluator: &mut JinjaEvaluator<'_>, prefix: &str, place: Span) -> JinjaValue {
        let servers = match self {
            Component::Program(_) => {
                "{'bootstrap.servers': ccloud_kafka_bootstrap_servers} \
                 if ccloud_kafka_enabled | default(false) | bool else {}"
            }
            Component::Replicator(_) => {
                &format!("{{'bootstrap.servers': {prefix}_bootstrap_servers | default('localhost:9092')}}")
            }
        };
        let all = format!("({servers}) | combine({prefix}_custom_properties | default({{}}))");
        evaluator.expression(&Text::decoded(all, place))
    }

    fn clients(self, settings: &JinjaValue, place: Span) -> EmbeddedClientSettings {
        let text = |value: &JinjaValue| value.text(place).to_text();
        let entries = Vec::from_iter(
            settings.entries().map(|(key, value)| ProgramEntry { key: text(key), value: text(value) }),
        );
        let bootstrap =
            program::bootstrap(entries.iter().filter(|entry| entry.key.as_str() == "bootstrap.servers"));

        // cp-ansible adds the rest of a login, so the user's part of it cannot be judged.
        let is_for_login = |key: &str| program::is_for_login(key) || key.contains("ssl.");
        let entries = Vec::from_iter(entries.into_iter().filter(|entry| !is_for_login(entry.key.as_str())));
        let parts = match self {
            Component::Program(known) => program::parts(known, &entries),
            Component::Replicator(side) => {
                let settings =
                    entries.into_iter().map(|entry| program::in_file(entry.key, entry.value, false));
                vec![(side, settings.collect())]
            }
        };
        EmbeddedClientSettings { bootstrap, parts }
    }
}

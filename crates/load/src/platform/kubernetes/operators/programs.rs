//! The clients that operators run: Connect with its connectors, MirrorMaker, and Strimzi's bridge.
//!
//! Source for MirrorMaker 2: its producers and consumers in the guide of Streams for Apache Kafka.

use std::sync::Arc;

use super::resource::{self, OperatorResource, ResourcesByName};
use crate::shared::prelude::*;
use crate::shared::programs::program::by_kind;
use crate::shared::search::variable_references::without_references;
use crate::shared::yaml::value::{MISSING, YamlValue};
use kraftlint_knowledge::kafka::catalog::ConfigScope;
use kraftlint_knowledge::neighbour::clients::ClientSetting;
use kraftlint_knowledge::neighbour::topic_keys::topic_of_connector;
use kraftlint_knowledge::strimzi::CLUSTER_LABEL;
use kraftlint_model::{ClientKind, Instance, Networking, ProcessPhase, Workload};
use kraftlint_reading::jinja;

const PRODUCER: &[ConfigScope] = &[ConfigScope::Producer];
const CONSUMER: &[ConfigScope] = &[ConfigScope::Consumer];

/// Adds the clients among the `resources`.
pub(super) fn add(resources: &[OperatorResource<'_>], model: &mut Model) {
    let (of_strimzi, of_confluent) =
        (ResourcesByName::new(resources, "KafkaConnect"), ResourcesByName::new(resources, "Connect"));
    let mut names = HashSet::default();
    for found in resources {
        let spec = found.spec;
        let sides = match found.object.kind.as_str() {
            "KafkaConnect" | "Connect" => vec![worker(spec)],
            "KafkaConnector" => {
                let name = found.object.root.at("metadata.labels").get(CLUSTER_LABEL).as_str();
                Vec::from_iter(connector(found, spec.get("config"), &of_strimzi, name))
            }
            "Connector" => {
                // Without a reference, it is for the only Connect of its namespace.
                let name = match (spec.str("connectClusterRef.name"), of_confluent.all.as_slice()) {
                    ("", [only]) => only.name.as_str(),
                    (name, _) => name,
                };
                Vec::from_iter(connector(found, spec.get("configs"), &of_confluent, name))
            }
            "KafkaMirrorMaker2" => spec.items("mirrors").iter().flat_map(|one| mirror(spec, one)).collect(),
            "KafkaMirrorMaker" => vec![
                Side::to(spec.get("producer")).with(spec.at("producer.config"), "", PRODUCER),
                Side::reading(spec.get("consumer")).with(spec.at("consumer.config"), "", CONSUMER),
            ],
            "KafkaBridge" => {
                let side = Side::to(spec).with(spec.at("producer.config"), "", PRODUCER);
                vec![side.with(spec.at("consumer.config"), "", CONSUMER)]
            }
            _ => continue,
        };

        for side in sides {
            let mut name = found.title() + if side.only_reads { "/source" } else { "" };
            if names.contains(&name) {
                name = format!("{name}#{}", names.len() + 1);
            }
            names.insert(name.clone());
            add_client(found, name, side, model);
        }
    }
}

/// The part of a program that connects to one cluster.
struct Side {
    /// The key with the brokers' addresses, and its value.
    servers: Option<(Text, Text)>,
    /// Later ones override earlier ones.
    settings: Vec<(ClientSetting, Setting)>,
    /// The only topic that it writes to.
    topic: Option<Text>,
    only_reads: bool,
    /// Without an address, Confluent's operator looks for the cluster in the same namespace.
    discovers: bool,
}

impl Side {
    /// `part` is the mapping that names the brokers.
    fn to(part: &YamlValue) -> Side {
        let mut entries = resource::settings(part).into_iter();
        let servers =
            entries.find(|(key, _)| matches!(key.as_str(), "bootstrapServers" | "bootstrapEndpoint"));
        Side { servers, settings: Vec::new(), topic: None, only_reads: false, discovers: false }
    }

    fn reading(part: &YamlValue) -> Side {
        Side { only_reads: true, ..Side::to(part) }
    }

    /// Adds the entries of a mapping whose keys are Kafka's, behind a `prefix`.
    fn with(self, config: &YamlValue, prefix: &str, kinds: &'static [ConfigScope]) -> Side {
        self.with_entries(&resource::settings(config), prefix, kinds)
    }

    fn with_entries(mut self, entries: &[(Text, Text)], prefix: &str, kinds: &'static [ConfigScope]) -> Side {
        for (name, value) in entries {
            let Some(key) = name.as_str().strip_prefix(prefix) else { continue };
            if key == "bootstrap.servers" && kinds == PRODUCER {
                self.servers = Some((name.clone(), value.clone()));
            }
            // To override a setting of the worker is not to set it twice.
            self.settings.retain(|(earlier, _)| earlier.key != key || earlier.kinds != kinds);
            let setting = Setting::new(name.clone(), filled_in(value), SettingOrigin::File);
            self.settings.push((ClientSetting { key: key.to_owned(), kinds, rank: 0 }, setting));
        }
        self
    }
}

/// A configuration provider or a tool for deployment replaces `${…}`.
fn filled_in(value: &Text) -> Text {
    without_references(&jinja::with_holes(value), "${", "}")
}

/// A Connect worker of either operator.
fn worker(spec: &YamlValue) -> Side {
    let entries = [resource::settings(spec.get("config")), resource::overrides(spec)].concat();
    let side = match spec.has("bootstrapServers") {
        true => Side::to(spec),
        false => Side {
            discovers: !spec.has("dependencies.kafka.discovery"),
            ..Side::to(spec.at("dependencies.kafka"))
        },
    };
    side.with_entries(&entries, "producer.", PRODUCER).with_entries(&entries, "consumer.", CONSUMER)
}

/// A connector is a client of its own if it overrides settings of its worker, which has this `name`.
fn connector<'r, 'm>(
    found: &'r OperatorResource<'m>,
    config: &YamlValue,
    workers: &ResourcesByName<'r, 'm>,
    name: &'r str,
) -> Option<Side> {
    config.entries().iter().find(|(key, _)| key.as_str().contains(".override."))?;
    let namespace = found.spec.at("connectClusterRef.namespace").scalar().or(found.namespace.as_ref());
    let side = match *workers.nearest(found, name, namespace) {
        [only] => worker(workers.all.get(only)?.spec),
        _ => Side::to(&MISSING),
    };
    let side = Side { topic: topic_of_connector(&resource::settings(config)), ..side };
    Some(side.with(config, "producer.override.", PRODUCER).with(config, "consumer.override.", CONSUMER))
}

/// The target and the source of an entry of `mirrors`. Older resources name them by their aliases.
fn mirror(spec: &YamlValue, mirror: &YamlValue) -> [Side; 2] {
    let aliased = |key: &str| {
        spec.items("clusters")
            .iter()
            .find(|cluster| cluster.str("alias") == mirror.str(key))
            .unwrap_or(&MISSING)
    };
    let target = if spec.has("target") { spec.get("target") } else { aliased("targetCluster") };
    let source = if mirror.has("source") { mirror.get("source") } else { aliased("sourceCluster") };

    let config = mirror.at("sourceConnector.config");
    [
        Side::to(target).with(target.get("config"), "producer.", PRODUCER).with(
            config,
            "producer.override.",
            PRODUCER,
        ),
        Side::reading(source).with(config, "consumer.", CONSUMER).with(config, "source.consumer.", CONSUMER),
    ]
}

fn add_client(found: &OperatorResource<'_>, name: String, side: Side, model: &mut Model) {
    let Some(deployment) = model.deployments.get_mut(found.at) else { return };
    let at = ProcessRef { deployment: found.at, process: deployment.processes.len() };
    let process = process(found);

    let bootstrap = match side.servers {
        Some((key, servers)) => vec![(key, filled_in(&servers))],
        None if side.discovers => Vec::new(),
        None => vec![(Text::decoded("bootstrapServers", found.name.span()), Text::hole(found.name.span()))],
    };
    let mut client = Client::of_process(name, at, (deployment, &process), bootstrap);
    client.parts = by_kind(side.settings);
    client.output.topics.extend(side.topic);
    if side.only_reads {
        client.kind = ClientKind::Consumer;
    }
    if !found.is_final() {
        client.incomplete = Some(InputGap::new(
            found.name.span(),
            GapCause::Elsewhere,
            "a template or a patch may change it",
        ));
    }
    model.clients.push(client);

    deployment.files.extend(deployment.files.is_empty().then_some(process.file));
    deployment.processes.push(process);
}

fn process(found: &OperatorResource<'_>) -> Process {
    let workload = Workload::new(found.name.clone(), None);
    let instance =
        Instance { networking: Networking::Flat, ports_incomplete: true, ..Instance::of(workload) };
    let plain =
        Process::named(found.name.clone(), found.object.file(), Arc::new(instance), ProcessPhase::Main);
    Process { is_operated: true, ..plain }
}

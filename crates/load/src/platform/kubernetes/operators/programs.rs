//! The clients that operators run: Connect with its connectors, MirrorMaker, and Strimzi's bridge.
//!
//! Source for MirrorMaker 2: the description of its producers and consumers in the guide of Streams for Apache Kafka.

use std::sync::Arc;

use super::resource::{OperatorResource, ResourcesByName, config_overrides, settings_in};
use crate::shared::prelude::*;
use crate::shared::programs::program::group_by_client_kind;
use crate::shared::search::variable_references::replace_references_with_holes;
use crate::shared::yaml::value::{MISSING, YamlValue};
use kraftlint_knowledge::kafka::catalog::ConfigScope;
use kraftlint_knowledge::neighbour::clients::ClientSetting;
use kraftlint_knowledge::neighbour::topic_keys::topic_of_connector;
use kraftlint_model::{ClientKind, Instance, Networking, ProcessPhase, Workload};
use kraftlint_reading::jinja;

const PRODUCER: &[ConfigScope] = &[ConfigScope::Producer];
const CONSUMER: &[ConfigScope] = &[ConfigScope::Consumer];

/// Adds a client for each connection to a Kafka cluster that the programs among `resources` make.
pub(super) fn add_clients(resources: &[OperatorResource<'_>], model: &mut Model) {
    let strimzi_workers = ResourcesByName::new(resources, "KafkaConnect");
    let confluent_workers = ResourcesByName::new(resources, "Connect");
    let mut used_names = HashSet::default();
    for resource in resources {
        for connection in connections(resource, &strimzi_workers, &confluent_workers) {
            let mut name =
                resource.qualified_name() + if connection.is_mirror_source { "/source" } else { "" };
            // One resource may make several connections, as a `KafkaMirrorMaker2` with two `mirrors` does.
            if used_names.contains(&name) {
                name = format!("{name}#{}", used_names.len() + 1);
            }
            used_names.insert(name.clone());
            add_client_and_process(resource, name, connection, model);
        }
    }
}

/// The part of a program that connects to one cluster.
struct Connection {
    /// The key with the brokers' addresses, and its value.
    bootstrap_servers: Option<(Text, Text)>,
    settings: Vec<(ClientSetting, Setting)>,
    /// The only topic that a connector writes to.
    output_topic: Option<Text>,
    /// Whether this is the side of a MirrorMaker that only consumes.
    is_mirror_source: bool,
    /// Whether Confluent's operator uses the cluster in the program's own namespace if there are no bootstrap servers.
    discovers_cluster: bool,
}

impl Connection {
    /// Returns a connection, without settings, to the brokers that `section` names.
    fn new(section: &YamlValue) -> Connection {
        let bootstrap_servers = settings_in(section)
            .into_iter()
            .find(|(key, _)| matches!(key.as_str(), "bootstrapServers" | "bootstrapEndpoint"));
        Connection {
            bootstrap_servers,
            settings: Vec::new(),
            output_topic: None,
            is_mirror_source: false,
            discovers_cluster: false,
        }
    }

    fn mirror_source(section: &YamlValue) -> Connection {
        Connection { is_mirror_source: true, ..Connection::new(section) }
    }

    /// Like [`Self::with_settings`], for the entries of the mapping `config`.
    fn with_config(self, config: &YamlValue, prefix: &str, scopes: &'static [ConfigScope]) -> Connection {
        self.with_settings(&settings_in(config), prefix, scopes)
    }

    /// Adds the `entries` whose keys start with `prefix`, such as `producer.`, as settings for the clients in `scopes`.
    /// An empty prefix accepts all entries.
    ///
    /// A producer's `bootstrap.servers` also replaces the address of the whole connection.
    fn with_settings(
        mut self,
        entries: &[(Text, Text)],
        prefix: &str,
        scopes: &'static [ConfigScope],
    ) -> Connection {
        for (prefixed_key, value) in entries {
            let Some(key) = prefixed_key.as_str().strip_prefix(prefix) else { continue };
            if key == "bootstrap.servers" && scopes == PRODUCER {
                self.bootstrap_servers = Some((prefixed_key.clone(), value.clone()));
            }

            // Drop an overridden setting of the worker, so that the key does not appear to be set twice.
            self.settings.retain(|(earlier, _)| earlier.key != key || earlier.kinds != scopes);
            let setting =
                Setting::new(prefixed_key.clone(), placeholders_to_holes(value), SettingOrigin::File);
            self.settings.push((ClientSetting { key: key.to_owned(), kinds: scopes, rank: 0 }, setting));
        }
        self
    }
}

/// Replaces template tags and `${…}` with holes, since a deployment tool or a configuration provider fills them in.
fn placeholders_to_holes(value: &Text) -> Text {
    replace_references_with_holes(&jinja::replace_tags_with_holes(value), "${", "}")
}

/// Returns the connections of the program that `resource` describes, or none if it is not a client.
fn connections<'r, 'm>(
    resource: &'r OperatorResource<'m>,
    strimzi_workers: &ResourcesByName<'r, 'm>,
    confluent_workers: &ResourcesByName<'r, 'm>,
) -> Vec<Connection> {
    let spec = resource.spec;
    match resource.object.kind.as_str() {
        "KafkaConnect" | "Connect" => vec![worker_connection(spec)],
        "KafkaConnector" => {
            let worker_name = resource.cluster_label().as_str();
            Vec::from_iter(connector_connection(resource, spec.get("config"), strimzi_workers, worker_name))
        }
        "Connector" => {
            // A connector without a reference belongs to the only `Connect` resource.
            let worker_name = match (spec.str("connectClusterRef.name"), confluent_workers.all.as_slice()) {
                ("", [only]) => only.name.as_str(),
                (name, _) => name,
            };
            Vec::from_iter(connector_connection(
                resource,
                spec.get("configs"),
                confluent_workers,
                worker_name,
            ))
        }
        "KafkaMirrorMaker2" => {
            spec.items("mirrors").iter().flat_map(|mirror| mirror_connections(spec, mirror)).collect()
        }
        "KafkaMirrorMaker" => {
            let to_target = Connection::new(spec.get("producer")).with_config(
                spec.lookup("producer.config"),
                "",
                PRODUCER,
            );
            let to_source = Connection::mirror_source(spec.get("consumer"));
            vec![to_target, to_source.with_config(spec.lookup("consumer.config"), "", CONSUMER)]
        }
        "KafkaBridge" => {
            let bridge = Connection::new(spec).with_config(spec.lookup("producer.config"), "", PRODUCER);
            vec![bridge.with_config(spec.lookup("consumer.config"), "", CONSUMER)]
        }
        _ => Vec::new(),
    }
}

/// Returns the connection of a Connect worker of either operator.
fn worker_connection(spec: &YamlValue) -> Connection {
    let entries = [settings_in(spec.get("config")), config_overrides(spec)].concat();
    // Strimzi has `bootstrapServers`, whereas Confluent's operator has `dependencies.kafka`.
    let connection = if spec.has("bootstrapServers") {
        Connection::new(spec)
    } else {
        Connection {
            discovers_cluster: !spec.has("dependencies.kafka.discovery"),
            ..Connection::new(spec.lookup("dependencies.kafka"))
        }
    };
    connection.with_settings(&entries, "producer.", PRODUCER).with_settings(&entries, "consumer.", CONSUMER)
}

/// Returns a separate connection for a connector whose `config` overrides client settings of its worker.
fn connector_connection<'r, 'm>(
    connector: &'r OperatorResource<'m>,
    config: &YamlValue,
    workers: &ResourcesByName<'r, 'm>,
    worker_name: &'r str,
) -> Option<Connection> {
    if !config.entries().iter().any(|(key, _)| key.as_str().contains(".override.")) {
        return None;
    }

    let namespace =
        connector.spec.lookup("connectClusterRef.namespace").scalar().or(connector.namespace.as_ref());
    let inherited = match workers.resolve(connector, worker_name, namespace) {
        Some(index) => worker_connection(workers.all.get(index)?.spec),
        None => Connection::new(&MISSING),
    };
    let connection = Connection { output_topic: topic_of_connector(&settings_in(config)), ..inherited }
        .with_config(config, "producer.override.", PRODUCER)
        .with_config(config, "consumer.override.", CONSUMER);
    Some(connection)
}

/// Returns the connections to the target and to the source of an entry of `mirrors`.
fn mirror_connections(spec: &YamlValue, mirror: &YamlValue) -> [Connection; 2] {
    // Older resources list both clusters in `clusters`, and refer to them by their aliases.
    let cluster_named_by = |key: &str| {
        spec.items("clusters")
            .iter()
            .find(|cluster| cluster.str("alias") == mirror.str(key))
            .unwrap_or(&MISSING)
    };
    let target = if spec.has("target") { spec.get("target") } else { cluster_named_by("targetCluster") };
    let source = if mirror.has("source") { mirror.get("source") } else { cluster_named_by("sourceCluster") };

    let config = mirror.lookup("sourceConnector.config");
    let to_target = Connection::new(target)
        .with_config(target.get("config"), "producer.", PRODUCER)
        .with_config(config, "producer.override.", PRODUCER);
    let to_source = Connection::mirror_source(source).with_config(config, "consumer.", CONSUMER).with_config(
        config,
        "source.consumer.",
        CONSUMER,
    );
    [to_target, to_source]
}

/// Adds the client for one connection of `resource` to the model, and its process to the resource's deployment.
///
/// A deployment without files also gets the file of `resource`.
fn add_client_and_process(
    resource: &OperatorResource<'_>,
    name: String,
    connection: Connection,
    model: &mut Model,
) {
    let Some(deployment) = model.deployments.get_mut(resource.deployment) else { return };
    let process_ref = ProcessRef { deployment: resource.deployment, process: deployment.processes.len() };
    let process = build_process(resource);
    let anchor = resource.name.span();

    let bootstrap = match connection.bootstrap_servers {
        Some((key, servers)) => vec![(key, placeholders_to_holes(&servers))],
        None if connection.discovers_cluster => Vec::new(),
        // The resource names no brokers, so their address is unknown.
        None => vec![(Text::decoded("bootstrapServers", anchor), Text::hole(anchor))],
    };
    let mut client = Client::of_process(name, process_ref, (deployment, &process), bootstrap);
    client.embedded_clients = group_by_client_kind(connection.settings);
    client.output.topics.extend(connection.output_topic);
    if connection.is_mirror_source {
        client.kind = ClientKind::Consumer;
    }
    if !resource.is_final() {
        client.settings_gap =
            Some(InputGap::new(anchor, GapCause::Elsewhere, "a template or a patch may change it"));
    }
    model.clients.push(client);

    if deployment.files.is_empty() {
        deployment.files.push(process.file);
    }
    deployment.processes.push(process);
}

fn build_process(resource: &OperatorResource<'_>) -> Process {
    let workload = Workload::new(resource.name.clone(), None);
    let instance = Instance {
        networking: Networking::Flat,
        may_have_more_ports: true,
        ..Instance::from_workload(workload)
    };
    let process =
        Process::named(resource.name.clone(), resource.object.file(), Arc::new(instance), ProcessPhase::Main);
    Process { is_created_by_operator: true, ..process }
}

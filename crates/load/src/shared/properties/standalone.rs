//! Builds nodes, clients and formatted directories from property files outside containers.
//!
//! A server file may be a template or only a part of the configuration, in which case its node gets a gap. A node from a rendered
//! template is then placed on its host.

use std::sync::Arc;

use crate::shared::files::reader::Reader;
use crate::shared::programs::program::EmbeddedClientSettings;
use kraftlint_knowledge::kafka::cluster_id::{IdSource, IdValue, NodeClusterId};
use kraftlint_knowledge::kafka::setting::{KafkaSettings, Setting, SettingOrigin};
use kraftlint_knowledge::kafka::version::VersionSet;
use kraftlint_knowledge::kafka::{placeholder, provider};
use kraftlint_model::{Client, ClientKind, Host, MetaProperties, NetworkStack, Node};
use kraftlint_reading::gap::{GapCause, InputGap};
use kraftlint_reading::properties::Properties;
use kraftlint_reading::source::{FileId, Span, path};
use kraftlint_reading::text::Text;

/// Converts `properties` to settings, passing each value through `map_value`.
pub(crate) fn to_settings(properties: &Properties, map_value: impl Fn(&Text) -> Text) -> KafkaSettings {
    properties
        .properties
        .iter()
        .map(|property| Setting::new(property.key.clone(), map_value(&property.value), SettingOrigin::File))
        .collect()
}

/// Returns the reason why a node may have more settings than its file: the file is a template, or only a part of the configuration.
fn missing_settings_gap(properties: &Properties, template_value: Option<Span>) -> Option<InputGap> {
    // A complete server configuration has at least one of these keys.
    const ESSENTIAL_KEYS: [&str; 7] = [
        "process.roles",
        "listeners",
        "advertised.listeners",
        "controller.quorum.voters",
        "controller.quorum.bootstrap.servers",
        "controller.listener.names",
        "zookeeper.connect",
    ];
    if let Some(span) = template_value {
        return Some(InputGap::unfilled_template(span));
    }
    let first = properties.properties.first()?;
    if properties.properties.iter().any(|property| ESSENTIAL_KEYS.contains(&property.key.as_str())) {
        return None;
    }
    Some(InputGap::new(
        first.key.span(),
        GapCause::PartialFile,
        "its file sets no roles, listeners or controllers",
    ))
}

/// Returns the first value with a placeholder, if the file is a template that another program fills in before Kafka reads it.
///
/// If the file seems to be used verbatim, a single `${x}` does not make it a template: people write that because they expect Kafka to
/// replace it. A second placeholder, or a first one with `{{`, still does.
fn first_template_value(properties: &Properties, is_used_verbatim: bool) -> Option<Span> {
    // Kafka resolves `${provider:path:key}` itself, and a config provider may have any name.
    let has_providers = properties.properties.iter().any(|p| p.key.as_str() == "config.providers");
    let is_provided = |value: &Text| has_providers && provider::references(value.slice()).next().is_some();
    // A password may look like a placeholder by chance.
    let is_secret = |key: &str| ["password", "secret", "jaas"].iter().any(|word| key.contains(word));
    let values = properties.properties.iter().filter(|p| !is_secret(p.key.as_str())).map(|p| &p.value);

    let mut with_placeholder =
        values.filter(|value| placeholder::has_placeholder(value.as_str()) && !is_provided(value));
    let first = with_placeholder.next()?;
    let is_template = !is_used_verbatim || first.as_str().contains("{{") || with_placeholder.next().is_some();
    is_template.then(|| first.span())
}

/// Returns the location for findings about missing settings: `process.roles`, or else `node.id`, or else the first key.
fn anchor(file: FileId, properties: &Properties) -> Span {
    let find = |key: &str| properties.properties.iter().find(|property| property.key.as_str() == key);
    let property =
        find("process.roles").or_else(|| find("node.id")).or_else(|| properties.properties.first());
    property.map_or(Span { file, start: 0, end: 0 }, |property| property.key.span())
}

/// Builds the node that a server file configures.
///
/// `is_used_verbatim` means that nothing is known to fill in placeholders in the file, such as a script or a build.
pub(crate) fn build_node(
    file: FileId,
    name: &str,
    folder: &str,
    properties: &Properties,
    versions: VersionSet,
    is_used_verbatim: bool,
) -> Node {
    let template_value = first_template_value(properties, is_used_verbatim);
    Node {
        files: vec![file],
        settings: to_settings(
            properties,
            if template_value.is_some() { placeholder::replace_with_holes } else { Text::clone },
        ),
        settings_gap: missing_settings_gap(properties, template_value),
        ..Node::new(name, anchor(file, properties), folder, versions)
    }
}

/// Places a node from a rendered template on `host`, and names it after the host. `name_on_host` tells several nodes there apart.
pub(crate) fn place_on_host(
    reader: &Reader<'_>,
    node: Node,
    host: &Arc<Host>,
    name_on_host: Option<&str>,
) -> Node {
    let (names, template) = (reader.names, reader.sources.template_of(node.anchor.file));
    let name = name_on_host.map_or_else(|| host.folder.clone(), |name| path::child(&host.folder, name));
    Node {
        name: names.below_root(&name).to_owned(),
        template: Some(names.name_for_file(reader.sources.name(template))),
        files: vec![template],
        folder: host.folder.clone(),
        stack: NetworkStack::Host(names.below_root(&host.machine).to_owned()),
        host: Some(Arc::clone(host)),
        ..node
    }
}

/// Builds the client that a property file configures.
pub(crate) fn build_client(
    file: FileId,
    name: &str,
    folder: &str,
    kind: ClientKind,
    properties: &Properties,
) -> Client {
    let settings = to_settings(properties, Text::clone);
    let servers = settings.get("bootstrap.servers");
    let bootstrap =
        servers.map(|setting| vec![(setting.name.clone(), setting.value.clone())]).unwrap_or_default();
    Client {
        kind,
        anchor: anchor(file, properties),
        settings,
        ..build_program_client(
            file,
            name,
            folder,
            EmbeddedClientSettings { bootstrap, settings_by_kind: Vec::new() },
        )
    }
}

/// Builds the client for a program whose file has broker addresses and other settings for its embedded clients.
pub(crate) fn build_program_client(
    file: FileId,
    name: &str,
    folder: &str,
    embedded: EmbeddedClientSettings,
) -> Client {
    let EmbeddedClientSettings { bootstrap, settings_by_kind } = embedded;
    let first = bootstrap.first().map(|(key, _)| key.span());
    Client {
        name: name.to_owned(),
        kind: ClientKind::Service,
        files: vec![file],
        folder: folder.to_owned(),
        anchor: first.unwrap_or(Span { file, start: 0, end: 0 }),
        bootstrap,
        uses_default_bootstrap: false,
        settings: KafkaSettings::default(),
        embedded_clients: settings_by_kind,
        auth_settings: KafkaSettings::default(),
        has_all_security_settings: false,
        settings_gap: None,
        process: None,
        versions: VersionSet::all(),
        profile: None,
        application: Default::default(),
        output: Default::default(),
    }
}

/// Reads the `meta.properties` of a formatted directory.
pub(crate) fn read_meta_properties(file: FileId, folder: &str, properties: &Properties) -> MetaProperties {
    let get = |key: &str| -> Option<Text> {
        properties.properties.iter().rev().find(|p| p.key.as_str() == key).map(|p| p.value.clone())
    };
    MetaProperties {
        file,
        cluster_id: get("cluster.id"),
        node_id: get("node.id"),
        broker_id: get("broker.id"),
        version: get("version"),
        directory_id: get("directory.id"),
        folder: folder.to_owned(),
    }
}

/// Adds a formatted directory to `node`, together with its `meta.properties` file and its cluster id.
pub(crate) fn add_meta(node: &mut Node, meta: MetaProperties) {
    let to_cluster_id = |id: &Text| NodeClusterId {
        value: IdValue::Known(id.clone()),
        source: IdSource::Meta,
        span: id.span(),
    };
    node.files.push(meta.file);
    node.cluster_ids.extend(meta.cluster_id.as_ref().map(to_cluster_id));
    node.meta_properties.push(meta);
}

//! What property files outside containers configure: nodes, clients, formatted directories. [`super::owner`]
//! determines which program a file is for.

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

/// The settings of a file, each with the `value` that its text stands for.
pub(crate) fn settings(properties: &Properties, value: impl Fn(&Text) -> Text) -> KafkaSettings {
    properties
        .properties
        .iter()
        .map(|p| Setting::new(p.key.clone(), value(&p.value), SettingOrigin::File))
        .collect()
}

/// Why there may be more settings than in the file. A server needs its listeners or its quorum: a file without
/// any of these is only part of its configuration.
fn incomplete(properties: &Properties, to_fill: Option<Span>) -> Option<InputGap> {
    const NEEDED: [&str; 7] = [
        "process.roles",
        "listeners",
        "advertised.listeners",
        "controller.quorum.voters",
        "controller.quorum.bootstrap.servers",
        "controller.listener.names",
        "zookeeper.connect",
    ];
    if let Some(span) = to_fill {
        return Some(InputGap::unfilled_template(span));
    }
    let first = properties.properties.first()?;
    let is_part = !properties.properties.iter().any(|p| NEEDED.contains(&p.key.as_str()));
    is_part.then(|| {
        InputGap::new(
            first.key.span(),
            GapCause::PartialFile,
            "its file sets no roles, listeners or controllers",
        )
    })
}

/// The first part that another program replaces before Kafka reads the file. If there are only property files
/// (`is_alone`), a single `${x}` does not make it a template: people write that because they expect Kafka to
/// replace it.
fn to_fill(properties: &Properties, is_alone: bool) -> Option<Span> {
    // Kafka's providers may have any name.
    let has_providers = properties.properties.iter().any(|p| p.key.as_str() == "config.providers");
    let is_provided = |value: &Text| has_providers && provider::references(value.slice()).next().is_some();
    // A password can have any form.
    let is_secret = |key: &str| ["password", "secret", "jaas"].iter().any(|word| key.contains(word));
    let values = properties.properties.iter().filter(|p| !is_secret(p.key.as_str())).map(|p| &p.value);
    let mut places = values.filter(|value| placeholder::is_in(value.as_str()) && !is_provided(value));
    let first = places.next()?;
    (!is_alone || first.as_str().contains("{{") || places.next().is_some()).then(|| first.span())
}

/// The place of the first setting, for findings about missing settings.
fn anchor(file: FileId, properties: &Properties) -> Span {
    let first = |key: &str| properties.properties.iter().find(|p| p.key.as_str() == key);
    let at = first("process.roles").or_else(|| first("node.id")).or_else(|| properties.properties.first());
    at.map_or(Span { file, start: 0, end: 0 }, |p| p.key.span())
}

/// The node that a server file configures.
pub(crate) fn node(
    file: FileId,
    name: &str,
    folder: &str,
    properties: &Properties,
    versions: VersionSet,
    is_alone: bool,
) -> Node {
    let to_fill = to_fill(properties, is_alone);
    Node {
        files: vec![file],
        settings: settings(properties, if to_fill.is_some() { placeholder::unknown } else { Text::clone }),
        incomplete: incomplete(properties, to_fill),
        ..Node::new(name, anchor(file, properties), folder, versions)
    }
}

/// The node of a template as one on `host`, after which it is named. `own` is its name among several there.
pub(crate) fn on_host(reader: &Reader<'_>, node: Node, host: &Arc<Host>, own: Option<&str>) -> Node {
    let (names, template) = (reader.names, reader.sources.template_of(node.anchor.file));
    let name = own.map_or_else(|| host.folder.clone(), |own| path::child(&host.folder, own));
    Node {
        name: names.below_root(&name).to_owned(),
        template: Some(names.of_file(reader.sources.name(template))),
        files: vec![template],
        folder: host.folder.clone(),
        stack: NetworkStack::Host(names.below_root(&host.machine).to_owned()),
        host: Some(Arc::clone(host)),
        ..node
    }
}

/// The client that a file configures.
pub(crate) fn client(
    file: FileId,
    name: &str,
    folder: &str,
    kind: ClientKind,
    properties: &Properties,
) -> Client {
    let settings = settings(properties, Text::clone);
    let servers = settings.get("bootstrap.servers");
    let bootstrap = servers.map(|s| vec![(s.name.clone(), s.value.clone())]).unwrap_or_default();
    Client {
        kind,
        anchor: anchor(file, properties),
        settings,
        ..program(file, name, folder, EmbeddedClientSettings { bootstrap, parts: Vec::new() })
    }
}

/// A program whose file has the brokers' addresses and other settings for its clients.
pub(crate) fn program(file: FileId, name: &str, folder: &str, inside: EmbeddedClientSettings) -> Client {
    let EmbeddedClientSettings { bootstrap, parts } = inside;
    let first = bootstrap.first().map(|(key, _)| key.span());
    Client {
        name: name.to_owned(),
        kind: ClientKind::Service,
        files: vec![file],
        folder: folder.to_owned(),
        anchor: first.unwrap_or(Span { file, start: 0, end: 0 }),
        bootstrap,
        asks_default: false,
        settings: KafkaSettings::default(),
        parts,
        login: KafkaSettings::default(),
        is_whole: false,
        incomplete: None,
        process: None,
        versions: VersionSet::all(),
        profile: None,
        application: Default::default(),
        output: Default::default(),
    }
}

/// The formatted directory that a `meta.properties` describes.
pub(crate) fn meta(file: FileId, folder: &str, properties: &Properties) -> MetaProperties {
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

/// Gives a node a formatted directory, with its cluster id.
pub(crate) fn add_meta(node: &mut Node, meta: MetaProperties) {
    let id = |id: &Text| NodeClusterId {
        value: IdValue::Known(id.clone()),
        source: IdSource::Meta,
        span: id.span(),
    };
    node.files.push(meta.file);
    node.cluster_ids.extend(meta.cluster_id.as_ref().map(id));
    node.metas.push(meta);
}

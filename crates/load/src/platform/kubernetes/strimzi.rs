//! Clusters that the operator Strimzi runs: the resource `Kafka`, and its node pools, topics and users, in Kubernetes manifests.

use super::{kustomize, strimzi_connect};
use crate::shared::reader::Reader;
use crate::shared::standalone;
use crate::shared::yaml_fields::{at, items, objects};
use knowledge::kafka::setting::{Origin, Setting};
use knowledge::kafka::version::VersionSet;
use knowledge::kubernetes::is_dropped;
use model::{Managed, Model, Operated, OperatedListener, Pool, Stack, gap};
use reading::jinja;
use reading::properties::Properties;
use reading::source::{Candidate, FileId, Role, path};
use reading::text::Text;
use reading::yaml::{NodeId, Tree};

pub(crate) fn find(reader: &mut Reader<'_>, model: &mut Model, candidates: &[(Candidate, FileId)]) {
    for (candidate, file) in candidates.iter().filter(|(c, _)| c.role == Role::Yaml) {
        if !reader.mentions(*file, &["kafka.strimzi.io/"]) {
            continue;
        }
        let tree = reader.yaml(*file);
        let folder = path::parent(reader.sources.name(*file)).to_owned();
        for root in objects(&tree) {
            let str = |keys: &[&str]| at(&tree, root, keys).and_then(|node| tree.str(node)).unwrap_or("");
            if !str(&["apiVersion"]).starts_with("kafka.strimzi.io/") {
                continue;
            }
            match str(&["kind"]) {
                "KafkaNodePool" => model.pools.extend(pool(&tree, root, &folder)),
                "KafkaTopic" | "KafkaUser" => model.managed.extend(managed(&tree, root, &folder)),
                _ if tree.has_braces() && str(&["kind"]) != "Kafka" => {}
                "KafkaConnect" => model.operated_workers.extend(strimzi_connect::worker(&tree, root)),
                "KafkaConnector" => model.operated_connectors.extend(strimzi_connect::connector(&tree, root)),
                "KafkaMirrorMaker2" => model.operated_mirrors.push(strimzi_connect::mirror(&tree, root)),
                "Kafka" => {
                    let shown = path::parent(&reader.names.of_file(reader.sources.name(*file))).to_owned();
                    let found = cluster(reader, model, &tree, root, (&folder, &shown));
                    if found.is_some() {
                        reader.log.note(&candidate.path, true, "a cluster of Strimzi");
                    }
                    model.operated.extend(found);
                }
                _ => {}
            }
        }
        reader.log.comments.extend(tree.comments());
    }
    if !model.operated.is_empty() {
        let overlays = kustomize::overlays(reader, candidates);
        for operated in &mut model.operated {
            operated.is_final &= overlays.get(&operated.folder).is_none_or(|own| own.patches.is_empty());
        }
    }
}

fn pool(tree: &Tree, root: NodeId, folder: &str) -> Option<Pool> {
    let text = |keys: &[&str]| tree.text(at(tree, root, keys)?);
    let roles = at(tree, root, &["spec", "roles"])?;
    Some(Pool {
        name: text(&["metadata", "name"])?,
        cluster: text(&["metadata", "labels", "strimzi.io/cluster"])?,
        folder: folder.to_owned(),
        replicas: text(&["spec", "replicas"]),
        roles: tree.items(roles).iter().filter_map(|role| tree.text(*role)).collect(),
        ephemeral: text(&["spec", "storage", "type"]).filter(|kind| kind.as_str() == "ephemeral"),
        second_disk: items(tree, at(tree, root, &["spec", "storage", "volumes"]))
            .get(1)
            .and_then(|disk| tree.text(at(tree, *disk, &["id"])?)),
    })
}

fn managed(tree: &Tree, root: NodeId, folder: &str) -> Option<Managed> {
    let text = |keys: &[&str]| tree.text(at(tree, root, keys)?);
    let has_acls =
        at(tree, root, &["spec", "authorization", "acls"]).is_some_and(|acls| !tree.items(acls).is_empty());
    Some(Managed {
        name: text(&["spec", "topicName"]).or_else(|| text(&["metadata", "name"]))?,
        namespace: text(&["metadata", "namespace"]).map(|name| name.as_str().to_owned()),
        cluster: text(&["metadata", "labels", "strimzi.io/cluster"])?,
        folder: folder.to_owned(),
        replicas: text(&["spec", "replicas"]),
        acls: text(&["spec", "authorization", "type"]).filter(|_| has_acls),
    })
}

fn cluster(
    reader: &Reader<'_>,
    model: &mut Model,
    tree: &Tree,
    root: NodeId,
    (folder, shown): (&str, &str),
) -> Option<Operated> {
    let text = |keys: &[&str]| tree.text(at(tree, root, keys)?);
    let name = text(&["metadata", "name"])?;
    let config = at(tree, root, &["spec", "kafka", "config"]);
    let entries = config.map(|config| tree.entries(config)).unwrap_or_default();
    let mut config: Vec<(Text, Text)> =
        entries.iter().filter_map(|e| Some((tree.text(e.key)?, tree.text(e.value)?))).collect();
    // Helm fills these in.
    config.iter_mut().for_each(|(_, value)| *value = jinja::with_holes(value));
    let release = text(&["spec", "kafka", "version"]).map(|version| VersionSet::parse(version.as_str()));
    let release = release.filter(|versions| !versions.is_empty()).unwrap_or_else(VersionSet::all);
    let versions = reader.options.kafka_version.unwrap_or(release);
    let shown = path::join(shown, name.as_str());
    let mut node = standalone::node(tree.file(), &shown, folder, &Properties::default(), versions, false);
    for (key, value) in config.iter().filter(|(key, _)| !is_dropped(key.as_str(), versions)) {
        node.settings.set(Setting {
            name: key.clone(),
            mapped: None,
            value: value.clone(),
            origin: Origin::File,
            overrides: Vec::new(),
        });
    }
    node.anchor = name.span();
    node.stack = Stack::Unknown;
    node.incomplete = Some(gap(name.span(), "Strimzi adds ids, voters and listeners"));
    let annotation = |name: &str| text(&["metadata", "annotations", name]).is_some();
    let authorization = at(tree, root, &["spec", "kafka", "authorization"]);
    let super_users = items(tree, authorization.and_then(|part| at(tree, part, &["superUsers"])));
    Some(Operated {
        node: model.add(node),
        namespace: text(&["metadata", "namespace"]).map(|name| name.as_str().to_owned()),
        folder: folder.to_owned(),
        config,
        is_final: !tree.has_braces(),
        is_annotated: annotation("strimzi.io/kraft") && annotation("strimzi.io/node-pools"),
        has_zookeeper: at(tree, root, &["spec", "zookeeper"]).is_some(),
        listeners: listeners(tree, root),
        mode: text(&["metadata", "annotations", "strimzi.io/kraft"]),
        authorization: authorization.map(|part| {
            at(tree, part, &["type"])
                .and_then(|kind| tree.text(kind))
                .unwrap_or_else(|| Text::hole(name.span()))
        }),
        super_users: super_users.into_iter().filter_map(|user| tree.text(user)).collect(),
        name,
    })
}

fn listeners(tree: &Tree, root: NodeId) -> Option<Vec<OperatedListener>> {
    let listener = |item: &NodeId| {
        let text = |keys: &[&str]| tree.text(at(tree, *item, keys)?);
        let port = text(&["port"])?;
        let configuration = at(tree, *item, &["configuration"]);
        let below = |key: &str| at(tree, configuration?, &[key]);
        let parts = configuration.into_iter().chain(below("bootstrap")).chain(items(tree, below("brokers")));
        let entries = parts.flat_map(|part| tree.entries(part).to_vec());
        Some(OperatedListener {
            name: text(&["name"]),
            kind: text(&["type"])?,
            options: entries.filter_map(|entry| tree.text(entry.key)).collect(),
            number: port.as_str().parse().ok()?,
            port,
            has_tls: text(&["tls"])?.as_str().parse().ok()?,
            authentication: text(&["authentication", "type"]),
        })
    };
    let all = tree.items(at(tree, root, &["spec", "kafka", "listeners"])?);
    all.iter().map(listener).collect::<Option<Vec<_>>>().filter(|all| !all.is_empty())
}

//! Manifests that do not parse, resources for operators, and overlays.

use super::helm::Charts;
use super::signs::{self, names_server, says_kafka};
use crate::platform::kubernetes::kustomize;
use crate::shared::reader::Reader;
use crate::shared::yaml_fields::{at, items, objects, syntax_error};
use model::{Form, Model, Unread};
use reading::hash::HashSet;
use reading::source::{Candidate, File, FileId, Role, Span, path};
use reading::yaml::{NodeId, Tree};

/// The resources from which operators make nodes: Strimzi, Confluent for Kubernetes, KubeDB, Koperator and Stackable.
pub(super) const KINDS: [&str; 4] = ["Kafka", "KafkaNodePool", "KRaftController", "KafkaCluster"];

pub(super) fn find(
    reader: &Reader<'_>,
    model: &Model,
    candidates: &[(Candidate, FileId)],
    charts: &Charts<'_>,
) -> Vec<Unread> {
    let clusters: HashSet<&str> = model.operated.iter().map(|cluster| cluster.name.as_str()).collect();
    let pools = model
        .pools
        .iter()
        .filter(|pool| clusters.contains(pool.cluster.as_str()))
        .map(|pool| pool.name.span());
    let read: HashSet<Span> = model.operated.iter().map(|cluster| cluster.name.span()).chain(pools).collect();
    let is_manifest = |(candidate, file): &&(Candidate, FileId)| {
        let lines = || signs::lines(reader.sources.file(*file).bytes());
        candidate.role == Role::Yaml
            && reader.mentions(*file, &["apiVersion"])
            && reader.mentions(*file, &["kafka", "Kafka", "KAFKA", "kraft", "KRaft"])
            && lines().any(|line| line.pair().is_some_and(|(key, _)| key.ends_with("apiVersion")))
            && lines().any(|line| says_kafka(line.text))
    };
    let unread = |(candidate, file): &(Candidate, FileId)| {
        let (tree, source) = (reader.yaml(*file), reader.sources.file(*file));
        let is_for_helm = tree.has_braces() && charts.have(&candidate.path);
        match syntax_error(&tree) {
            Some((span, why, inside)) if !is_for_helm && !is_template(source, span) => {
                Some(Unread { span, form: Form::BrokenManifest(why, inside) })
            }
            _ => objects(&tree).find_map(|object| resource(&tree, object, &read)),
        }
    };
    candidates.iter().filter(is_manifest).filter_map(unread).collect()
}

/// Does another program make YAML of it first? Then its signs begin a line, or are on the line with the `fault`.
fn is_template(file: &File, fault: Span) -> bool {
    const SIGNS: [&str; 6] = ["{{", "{%", "{#", "<%", "%{", "${"];
    let faulty = file.bytes().split(|byte| *byte == b'\n').nth(file.line_of(fault.start)).unwrap_or_default();
    signs::lines(file.bytes())
        .any(|line| SIGNS.iter().any(|sign| *sign != "${" && line.text.starts_with(sign)))
        || signs::lines(faulty).any(|line| {
            let is_placeholder = |text: &str| {
                text.len() > 1 && ['@', '%'].iter().any(|c| text.starts_with(*c) && text.ends_with(*c))
            };
            line.text.starts_with('$')
                || SIGNS.iter().any(|sign| line.text.contains(sign))
                || line.pair().is_some_and(|(_, value)| is_placeholder(value))
        })
}

/// The object, if an operator makes nodes of it and its name is not among those that were `read`.
fn resource(tree: &Tree, object: NodeId, read: &HashSet<Span>) -> Option<Unread> {
    let kind = tree.text(at(tree, object, &["kind"])?).filter(|kind| KINDS.contains(&kind.as_str()))?;
    let name = at(tree, object, &["metadata", "name"]).and_then(|name| tree.text(name));
    let form = Form::Resource(kind.as_str().to_owned());
    name.is_none_or(|name| !read.contains(&name.span())).then(|| Unread { span: kind.span(), form })
}

/// The kustomizations that may change a node or one of the `others`, and those that fetch Kafka from elsewhere.
pub(super) fn overlays(
    reader: &Reader<'_>,
    model: &Model,
    candidates: &[(Candidate, FileId)],
    others: &[Unread],
) -> Vec<Unread> {
    let overlays = kustomize::overlays(reader, candidates);
    let nodes = model.nodes.iter().filter(|node| model.is_pod(node) || model.operated_of(node).is_some());
    let others =
        others.iter().filter(|one| matches!(one.form, Form::Resource(_) | Form::Pod | Form::Release));
    let named = nodes.map(|node| node.anchor).chain(model.pools.iter().map(|pool| pool.name.span()));
    let mut places = Vec::new();
    for name in named.chain(others.map(|one| one.span)) {
        let patches = overlays
            .get(path::parent(reader.sources.name(name.file)))
            .into_iter()
            .flat_map(|all| &all.patches);
        let name = reader.sources.text(name).trim_matches(['"', '\'']).to_lowercase();
        places.extend(patches.filter(|patch| patch.may_change_node(&name)).filter_map(|patch| patch.place));
    }
    for (_, file) in candidates.iter().filter(|(c, _)| path::file_name(&c.path).starts_with("kustomization."))
    {
        places.extend(remote(&reader.yaml(*file)));
    }
    places.into_iter().map(|span| Unread { span, form: Form::Overlay }).collect()
}

/// The key of a list with Kafka as a chart or as a remote base. The address itself may have a token.
fn remote(tree: &Tree) -> Option<Span> {
    let root = *tree.documents().first()?;
    let is_kafka = |item: NodeId| match tree.str(item) {
        Some(base) => {
            (base.contains("://") || base.starts_with("github.com/"))
                && base.split('?').take(1).any(names_server)
        }
        None => at(tree, item, &["name"]).and_then(|name| tree.str(name)).is_some_and(names_server),
    };
    let mut lists = ["helmCharts", "resources", "bases"].into_iter().filter_map(|key| tree.get(root, key));
    lists.find(|list| items(tree, Some(list.value)).into_iter().any(is_kafka)).map(|list| tree.span(list.key))
}

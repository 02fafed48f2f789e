//! Manifests that do not parse, resources for operators, and overlays.

use crate::platform::kubernetes::Manifests;
use crate::platform::kubernetes::charts::ChartFolders;
use crate::platform::kubernetes::objects::{
    KubernetesObject, KubernetesObjects, ManifestSyntaxError, is_kustomization,
};
use crate::shared::prelude::*;
use crate::shared::search::kafka_signs::{self, names_server, says_kafka};
use crate::shared::yaml::value::YamlValue;
use kraftlint_model::{UnreadDeployment, UnreadKind};
use kraftlint_reading::source::File;

pub(super) fn find(
    reader: &Reader<'_>,
    model: &Model,
    objects: &KubernetesObjects,
    charts: &ChartFolders,
) -> Vec<UnreadDeployment> {
    let clusters = || model.strimzi().flat_map(|strimzi| &strimzi.clusters).map(|cluster| &cluster.name);
    let names: HashSet<&str> = clusters().map(|name| name.as_str()).collect();
    let pools = model
        .strimzi()
        .flat_map(|strimzi| &strimzi.pools)
        .filter(|pool| names.contains(pool.cluster.as_str()));
    let read: HashSet<Span> =
        pools.map(|pool| pool.name.span()).chain(model.nodes.iter().map(|node| node.anchor)).collect();
    let broken = |ManifestSyntaxError { span, message, inside }: &ManifestSyntaxError| {
        let source = reader.sources.file(span.file);
        let lines = || kafka_signs::lines(source.bytes());
        let is_for_helm = charts.have(source.name()) && lines().any(|line| line.text.contains("{{"));
        let is_manifest = lines().any(|line| line.pair().is_some_and(|(key, _)| key.ends_with("apiVersion")));
        (is_manifest
            && lines().any(|line| says_kafka(line.text))
            && !is_for_helm
            && !is_template(source, *span))
        .then(|| UnreadDeployment { span: *span, form: UnreadKind::BrokenManifest(message.clone(), *inside) })
    };
    let is_unread = |object: &&KubernetesObject| {
        kafka_signs::OPERATOR_KINDS.contains(&object.kind.as_str())
            && object.root.place().is_some()
            && !read.contains(&object.title().span())
    };
    let resource = |object: &KubernetesObject| UnreadDeployment {
        span: object.kind.span(),
        form: UnreadKind::Resource(object.kind.as_str().to_owned()),
    };
    objects
        .errors
        .iter()
        .filter_map(broken)
        .chain(objects.applied(&reader.sources).map(|(_, object)| object).filter(is_unread).map(resource))
        .collect()
}

/// Does another program make YAML of it first? Then its signs begin a line, or are on the line with the `fault`.
fn is_template(file: &File, fault: Span) -> bool {
    const SIGNS: [&str; 6] = ["{{", "{%", "{#", "<%", "%{", "${"];
    let faulty = file.bytes().split(|byte| *byte == b'\n').nth(file.line_of(fault.start)).unwrap_or_default();
    kafka_signs::lines(file.bytes())
        .any(|line| SIGNS.iter().any(|sign| *sign != "${" && line.text.starts_with(sign)))
        || kafka_signs::lines(faulty).any(|line| {
            let is_placeholder = |text: &str| {
                text.len() > 1 && ['@', '%'].iter().any(|c| text.starts_with(*c) && text.ends_with(*c))
            };
            line.text.starts_with('$')
                || contains_any(line.text, &SIGNS)
                || line.pair().is_some_and(|(_, value)| is_placeholder(value))
        })
}

/// The kustomizations that may change a node or one of the `others`, and those that fetch Kafka from elsewhere.
pub(super) fn overlays(
    reader: &Reader<'_>,
    model: &Model,
    manifests: &Manifests,
    others: &[UnreadDeployment],
) -> Vec<UnreadDeployment> {
    let nodes = model.nodes.iter().filter(|node| model.is_pod(node));
    let pools = model.strimzi().flat_map(|strimzi| &strimzi.pools).map(|pool| pool.name.span());
    let others = others
        .iter()
        .filter(|one| matches!(one.form, UnreadKind::Resource(_) | UnreadKind::Pod | UnreadKind::Release));
    let mut places = Vec::new();
    for name in nodes.map(|node| node.anchor).chain(pools).chain(others.map(|one| one.span)) {
        let kustomizations =
            manifests.overlays.of([name.file]).into_iter().filter(|overlay| overlay.folder.is_some());
        let name = reader.sources.text(name);
        let changing =
            kustomizations.filter(|overlay| overlay.may_change_node(name.trim_matches(['"', '\''])));
        places.extend(changing.filter_map(|overlay| overlay.patches));
    }
    let kustomizations =
        manifests.objects.all.iter().filter(|object| is_kustomization(reader.sources.name(object.file())));
    places.extend(kustomizations.filter_map(|object| remote(&object.root)));
    places.into_iter().map(|span| UnreadDeployment { span, form: UnreadKind::Overlay }).collect()
}

/// The key of a list with Kafka as a chart or as a remote base. The address itself may have a token.
fn remote(root: &YamlValue) -> Option<Span> {
    let is_kafka = |item: &YamlValue| match item.as_str() {
        "" => names_server(item.str("name")),
        base => {
            (base.contains("://") || base.starts_with("github.com/"))
                && base.split('?').take(1).any(names_server)
        }
    };
    let mut lists =
        root.entries().iter().filter(|(key, _)| matches!(key.as_str(), "helmCharts" | "resources" | "bases"));
    lists.find(|(_, list)| list.list().iter().any(is_kafka)).map(|(key, _)| key.place())
}

//! Finds Kubernetes manifests for Kafka that do not parse, and operator resources from which no node was read.

use crate::platform::kubernetes::charts::ChartFolders;
use crate::platform::kubernetes::objects::{KubernetesObjects, ManifestSyntaxError};
use crate::shared::prelude::*;
use crate::shared::search::kafka_signs::{self, StrippedLine, mentions_kafka_or_kraft};
use kraftlint_model::{UnreadDeployment, UnreadKind};
use kraftlint_reading::source::File;

/// The opening tags of Go templates, Jinja, ERB, Terraform and `envsubst`.
const TEMPLATE_TAGS: [&str; 6] = ["{{", "{%", "{#", "<%", "%{", "${"];

/// Returns the broken manifests, followed by the unread operator resources.
pub(super) fn find(
    reader: &Reader<'_>,
    model: &Model,
    objects: &KubernetesObjects,
    charts: &ChartFolders,
) -> Vec<UnreadDeployment> {
    let mut unread = Vec::new();
    for ManifestSyntaxError { span, message, enclosing } in &objects.syntax_errors {
        if is_broken_kafka_manifest(reader.sources.file(span.file), *span, charts) {
            unread.push(UnreadDeployment {
                span: *span,
                kind: UnreadKind::BrokenManifest(message.clone(), *enclosing),
            });
        }
    }

    let read_resources = anchors_of_read_resources(model);
    for (_, object) in objects.applied(&reader.sources) {
        let kind = object.kind.as_str();
        if kafka_signs::OPERATOR_KINDS.contains(&kind)
            && object.root.place().is_some()
            && !read_resources.contains(&object.name_text().span())
        {
            unread.push(UnreadDeployment {
                span: object.kind.span(),
                kind: UnreadKind::Resource(kind.to_owned()),
            });
        }
    }
    unread
}

/// Returns the anchors of all nodes, and the locations of the names of the Strimzi node pools whose cluster was read.
fn anchors_of_read_resources(model: &Model) -> HashSet<Span> {
    let clusters = model.strimzi().flat_map(|strimzi| &strimzi.clusters);
    let cluster_names: HashSet<&str> = clusters.map(|cluster| cluster.name.as_str()).collect();

    let pools = model.strimzi().flat_map(|strimzi| &strimzi.pools);
    let pool_names =
        pools.filter(|pool| cluster_names.contains(pool.cluster.as_str())).map(|pool| pool.name.span());
    pool_names.chain(model.nodes.iter().map(|node| node.anchor)).collect()
}

/// Returns `true` if `file`, which has a syntax error at `error`, is a manifest that mentions Kafka and is not a template.
fn is_broken_kafka_manifest(file: &File, error: Span, charts: &ChartFolders) -> bool {
    let lines = || kafka_signs::lines(file.bytes());
    let is_helm_template = charts.contains_file(file.name()) && lines().any(|line| line.text.contains("{{"));
    let is_manifest =
        lines().any(|line| line.key_and_value().is_some_and(|(key, _)| key.ends_with("apiVersion")));

    is_manifest
        && lines().any(|line| mentions_kafka_or_kraft(line.text))
        && !is_helm_template
        && !is_template(file, error)
}

/// Returns `true` if another program has to turn `file` into YAML first: a line starts with a template tag, or the line with the syntax
/// `error` has a placeholder.
fn is_template(file: &File, error: Span) -> bool {
    // A line of an embedded shell script may start with `${`, too.
    let starts_with_tag =
        |line: StrippedLine<'_>| TEMPLATE_TAGS.iter().any(|tag| *tag != "${" && line.text.starts_with(tag));
    if kafka_signs::lines(file.bytes()).any(starts_with_tag) {
        return true;
    }

    let error_line =
        file.bytes().split(|byte| *byte == b'\n').nth(file.line_of(error.start)).unwrap_or_default();
    kafka_signs::lines(error_line).any(has_placeholder)
}

fn has_placeholder(line: StrippedLine<'_>) -> bool {
    line.text.starts_with('$')
        || contains_any(line.text, &TEMPLATE_TAGS)
        || line.key_and_value().is_some_and(|(_, value)| is_delimited_placeholder(value))
}

/// Returns `true` for a value such as `@VERSION@` or `%VERSION%`.
fn is_delimited_placeholder(value: &str) -> bool {
    value.len() > 1
        && ['@', '%'].iter().any(|delimiter| value.starts_with(*delimiter) && value.ends_with(*delimiter))
}

//! Records which manifests contributed to the model, for `--show-files`.

use std::cell::LazyCell;

use super::objects::KubernetesObjects;
use super::operators::kinds;
use crate::shared::prelude::*;
use kraftlint_model::Operator;

/// Logs as used each manifest that contributed to a node, a client or a known program.
pub(crate) fn log_used_files(reader: &mut Reader<'_>, model: &Model, objects: &KubernetesObjects) {
    let contributing = LazyCell::new(|| contributing_files(model));
    let has_operator = model.nodes.iter().any(|node| node.operator_member.is_some());
    for object in objects.applied_as_written() {
        let file = reader.sources.name(object.file());
        if has_operator && kinds::belongs_to_cluster(object) {
            reader.log.note(file, true, "resources for an operator");
        } else if contributing.contains(&object.file()) {
            reader.log.note(file, true, "Kubernetes manifests");
        }
    }

    let nodes = model.nodes.iter().map(|node| (node.process, node.anchor));
    let neighbours = model.neighbours.iter().map(|program| (program.process, program.anchor));
    for (process, anchor) in nodes.chain(neighbours) {
        let runs_in_pod = process.is_some_and(|process| model.pod_of(process).is_some());
        if runs_in_pod {
            reader.log.note(reader.sources.name(anchor.file), true, "Kubernetes manifests");
        }
    }

    for node in &model.nodes {
        let description = match node.operator_member.as_ref().map(|member| member.operator) {
            Some(Operator::Strimzi) => "a Strimzi cluster",
            Some(Operator::Confluent) => "a Confluent for Kubernetes cluster",
            None => continue,
        };
        reader.log.note(reader.sources.name(node.anchor.file), true, description);
    }
}

/// Returns the files that define a client, a setting or Service of a node in a pod, or the Strimzi operator of a node.
fn contributing_files(model: &Model) -> HashSet<FileId> {
    let mut files: HashSet<FileId> = model.clients.iter().map(|client| client.anchor.file).collect();
    for (node, pod) in model.pods() {
        files.extend(node.settings.iter().map(|setting| setting.value.file()));
        files.extend(pod.services.iter().map(|service| service.name.file()));
    }

    let clusters = model.nodes.iter().filter_map(|node| model.strimzi_cluster(node));
    files.extend(clusters.filter_map(|cluster| Some(cluster.operator_version.as_ref()?.file())));
    files
}

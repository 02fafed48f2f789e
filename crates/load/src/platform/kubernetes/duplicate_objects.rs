//! Finds objects that have the same kind, namespace and name as an earlier one. A cluster can only hold one of the two.

use super::groups::ObjectGroup;
use super::node_dependencies::NodeDependencies;
use super::objects::KubernetesObject;
use super::substitution::is_literal;
use crate::shared::prelude::*;
use kraftlint_knowledge::strimzi::CLUSTER_LABEL;
use kraftlint_model::InvalidObject;

/// Returns the objects of `group` that conflict with an earlier object.
pub(super) fn find<'m>(group: &ObjectGroup<'m>, dependencies: &NodeDependencies<'m>) -> Vec<InvalidObject> {
    let mut duplicates = Vec::new();
    let mut by_identity = HashMap::default();
    for object in group.members.iter().copied() {
        if !object.is_complete() || object.name().is_empty() || !is_literal(object.name()) {
            continue;
        }
        let identity =
            [object.root.str("apiVersion"), object.kind.as_str(), object.namespace(), object.name()];
        if let Some(earlier) = by_identity.insert(identity, object) {
            duplicates.extend(check_conflict(group, dependencies, earlier, object));
        }
    }
    duplicates
}

/// Returns `second` as an invalid object if it concerns Kafka and is applied together with `first`, which has the same identity.
fn check_conflict<'m>(
    group: &ObjectGroup<'m>,
    dependencies: &NodeDependencies<'m>,
    first: &'m KubernetesObject,
    second: &'m KubernetesObject,
) -> Option<InvalidObject> {
    if !second.root.mentions_kafka() || is_patch(group, first) || is_patch(group, second) {
        return None;
    }

    // Kustomize rejects any duplicate.
    let is_kustomized = is_in_local_kustomization(group, first) && is_in_local_kustomization(group, second);
    if !is_kustomized {
        // Two files in one folder are often alternatives, and kubectl can apply an identical copy without harm.
        let are_applied_together =
            first.file() == second.file() || belong_to_coexisting_clusters(group, first, second);
        if !are_applied_together || flattened(first).eq(flattened(second)) {
            return None;
        }
    }

    Some(InvalidObject {
        kind: second.kind.clone(),
        name: second.name_text(),
        span: second.root.place()?,
        is_kustomized,
        is_for_nodes: dependencies.contains(group, second),
        fields: Vec::new(),
        misspelt: Vec::new(),
        duplicate_of: Some(first.name_text().span()),
    })
}

/// Returns all keys and values of `object` in order, without their locations.
fn flattened(object: &KubernetesObject) -> impl Iterator<Item = [&str; 2]> {
    object.root.walk().map(|(key, value)| [key, value.as_str()])
}

fn is_patch(group: &ObjectGroup<'_>, object: &KubernetesObject) -> bool {
    group.overlays.iter().any(|overlay| overlay.uses_as_patch(object))
}

/// Returns `true` if the kustomization in the group's own folder includes `object`.
fn is_in_local_kustomization(group: &ObjectGroup<'_>, object: &KubernetesObject) -> bool {
    group.context.overlays.including_object(object).iter().any(|overlay| overlay.is_in_folder(group.folder))
}

/// Returns `true` if the objects belong to two different Strimzi clusters that run in the same namespace at the same time.
fn belong_to_coexisting_clusters<'m>(
    group: &ObjectGroup<'m>,
    first: &'m KubernetesObject,
    second: &'m KubernetesObject,
) -> bool {
    let has_namespace = !first.namespace().is_empty() && is_literal(first.namespace());
    // One chart or overlay applies both together. Written objects must name their namespace, and no overlay may change it.
    let share_namespace = group.generated.is_some() || (has_namespace && group.overlays.is_empty());
    share_namespace
        && strimzi_cluster_name(first) != strimzi_cluster_name(second)
        && has_cluster_without_stage(group, first)
        && has_cluster_without_stage(group, second)
}

/// Returns `true` if `group` defines the Strimzi cluster of `object`, and neither that cluster nor the object's file is named after a
/// stage. Clusters such as `kafka-dev` and `kafka-prod` are assumed to be deployed separately.
fn has_cluster_without_stage<'m>(group: &ObjectGroup<'m>, object: &'m KubernetesObject) -> bool {
    let cluster = strimzi_cluster_name(object);
    let file_name = path::file_name(group.context.reader.sources.name(object.file()));
    let mut words = file_name.split(['-', '_', '.']).chain(cluster.split('-'));
    group.get("Kafka", cluster).is_some() && !words.any(by_name::is_stage)
}

fn strimzi_cluster_name(object: &KubernetesObject) -> &str {
    object.root.lookup("metadata.labels").get(CLUSTER_LABEL).as_str()
}

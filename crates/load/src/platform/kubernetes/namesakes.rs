//! Two objects of one kind and name, of which Kubernetes can only have one.

use super::groups::ObjectGroup;
use super::objects::KubernetesObject;
use super::substitution::is_plain;
use super::uses::ObjectTexts;
use crate::shared::prelude::*;
use kraftlint_knowledge::strimzi::CLUSTER_LABEL;
use kraftlint_model::InvalidObject;

/// The objects of a group that replace an earlier one.
pub(super) fn find<'m>(group: &ObjectGroup<'m>, uses: &ObjectTexts<'m>) -> Vec<InvalidObject> {
    let (mut found, mut earlier) = (Vec::new(), HashMap::default());
    for object in group.own.iter().copied() {
        if !object.is_whole() || object.name().is_empty() || !is_plain(object.name()) {
            continue;
        }
        let id = [object.root.str("apiVersion"), object.kind.as_str(), object.namespace(), object.name()];
        if let Some(first) = earlier.insert(id, object) {
            found.extend(clash(group, uses, first, object));
        }
    }
    found
}

fn clash<'m>(
    group: &ObjectGroup<'m>,
    uses: &ObjectTexts<'m>,
    first: &'m KubernetesObject,
    second: &'m KubernetesObject,
) -> Option<InvalidObject> {
    if !second.root.says_kafka() || is_patch(group, first) || is_patch(group, second) {
        return None;
    }

    // Other files of one folder are often alternatives.
    let is_kustomized = is_listed(group, first) && is_listed(group, second);
    let are_together = first.file() == second.file() || are_for_two_clusters(group, first, second);
    if !is_kustomized && (!are_together || contents(first).eq(contents(second))) {
        return None;
    }

    Some(InvalidObject {
        kind: second.kind.clone(),
        name: second.title(),
        span: second.root.place()?,
        is_kustomized,
        is_for_nodes: uses.have(group, second),
        fields: Vec::new(),
        misspelt: Vec::new(),
        namesake: Some(first.title().span()),
    })
}

fn contents(object: &KubernetesObject) -> impl Iterator<Item = [&str; 2]> {
    object.root.walk().map(|(key, value)| [key, value.as_str()])
}

fn is_patch(group: &ObjectGroup<'_>, object: &KubernetesObject) -> bool {
    group.overlays.iter().any(|overlay| overlay.patch_files.contains(&object.file()))
}

/// Is it among the resources of the kustomization beside it?
fn is_listed(group: &ObjectGroup<'_>, object: &KubernetesObject) -> bool {
    let overlays = group.all.overlays.of([object.file()]);
    overlays.iter().any(|overlay| overlay.folder.as_deref() == Some(group.folder))
}

/// Do they belong to two clusters of Strimzi that run side by side? Those of two stages do not.
fn are_for_two_clusters<'m>(
    group: &ObjectGroup<'m>,
    first: &'m KubernetesObject,
    second: &'m KubernetesObject,
) -> bool {
    let cluster =
        |object: &'m KubernetesObject| object.root.at("metadata.labels").get(CLUSTER_LABEL).as_str();
    let runs_here = |object: &'m KubernetesObject| {
        let file = path::file_name(group.all.reader.sources.name(object.file()));
        let mut words = file.split(['-', '_', '.']).chain(cluster(object).split('-'));
        group.get("Kafka", cluster(object)).is_some() && !words.any(by_name::is_stage)
    };

    let has_namespace = !first.namespace().is_empty() && is_plain(first.namespace());
    let is_one_set = group.made.is_some() || (has_namespace && group.overlays.is_empty());
    is_one_set && cluster(first) != cluster(second) && runs_here(first) && runs_here(second)
}

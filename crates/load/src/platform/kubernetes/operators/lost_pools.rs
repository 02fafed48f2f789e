//! Finds the node pools that a Strimzi cluster needs but never gets, because they lack its label or its kustomization omits them.

use super::super::applied::without_kustomize::NonKustomizeAppliers;
use super::super::kustomize::KustomizeOverlay;
use super::super::substitution::is_literal;
use super::resource::{OperatorResource, ResourcesByName};
use super::strimzi_pools::ClusterPools;
use crate::shared::prelude::*;
use kraftlint_model::kubernetes::strimzi_details::{OmittedPool, OmittedPoolReason};

/// Returns the lost pools of `cluster` that have a role which none of its other pools has. Any other lost pool may be a spare.
///
/// `unlabelled` are the pools without a cluster label that were probably meant for `cluster`. Nothing is returned if its pools are
/// ambiguous, if it has `spec.zookeeper` and so needs no pools, or if it is only a patch.
pub(super) fn find_lost_pools(
    cluster: &OperatorResource<'_>,
    pools: &ClusterPools<'_, '_>,
    unlabelled: &[&OperatorResource<'_>],
    other_appliers: &NonKustomizeAppliers<'_>,
) -> Vec<OmittedPool> {
    if pools.is_ambiguous
        || cluster.spec.has("zookeeper")
        || cluster.group.context.overlays.is_patch(cluster.object)
    {
        return Vec::new();
    }

    let mut lost = Vec::from_iter(unlabelled.iter().map(|pool| (*pool, OmittedPoolReason::MissingLabel)));
    let mut missing_roles = vec!["controller", "broker"];
    for pool in pools.all.iter().map(|entry| entry.resource) {
        match missing_kustomization_entry(cluster, pool, other_appliers) {
            Some(omission) => lost.push((pool, omission)),
            None => missing_roles.retain(|role| !may_have_role(pool, role)),
        }
    }
    // A pool without the label may be missing from the kustomization as well.
    for &pool in unlabelled {
        if let Some(omission) = missing_kustomization_entry(cluster, pool, other_appliers) {
            lost.push((pool, omission));
        }
    }

    lost.retain(|(pool, _)| missing_roles.iter().any(|role| has_role(pool, role)));
    lost.into_iter().map(|(pool, reason)| OmittedPool { name: pool.name.clone(), reason }).collect()
}

/// Returns, for each of the `clusters`, the pools without a cluster label that were probably meant for it.
///
/// A pool is matched with the only cluster in its file, or else in its folder, or else in the parent folder.
pub(super) fn unlabelled_pools_by_cluster<'r, 'm>(
    resources: &'r [OperatorResource<'m>],
    clusters: &ResourcesByName<'r, 'm>,
) -> Vec<Vec<&'r OperatorResource<'m>>> {
    let mut clusters_by_file: HashMap<_, Vec<_>> = HashMap::default();
    let mut clusters_by_folder: HashMap<_, Vec<_>> = HashMap::default();
    for (index, cluster) in clusters.all.iter().enumerate() {
        clusters_by_file.entry(cluster.object.file()).or_default().push((index, *cluster));
        clusters_by_folder.entry(cluster.group.folder).or_default().push((index, *cluster));
    }

    let mut pools_by_cluster = vec![Vec::new(); clusters.all.len()];
    for pool in
        resources.iter().filter(|resource| resource.object.is_kind("KafkaNodePool") && lacks_label(resource))
    {
        let nearest_clusters = clusters_by_file
            .get(&pool.object.file())
            .or_else(|| clusters_by_folder.get(pool.group.folder))
            .or_else(|| clusters_by_folder.get(path::parent(pool.group.folder)));
        if let Some([(index, cluster)]) = nearest_clusters.map(Vec::as_slice)
            && label_would_attach(cluster, pool)
            && let Some(pools) = pools_by_cluster.get_mut(*index)
        {
            pools.push(pool);
        }
    }
    pools_by_cluster
}

/// Returns `true` if `pool` has no cluster label, and no template, kustomization or command may add one.
fn lacks_label(pool: &OperatorResource<'_>) -> bool {
    let object = pool.object;
    let labels = object.root.lookup("metadata.labels");
    // With `labels: ${LABELS}`, the whole mapping is a placeholder.
    if pool.cluster_label().scalar().is_some() || !is_literal(labels.as_str()) || !object.is_complete() {
        return false;
    }

    let context = pool.group.context;
    let may_get_label =
        context.overlays.including_object(object).iter().any(|overlay| overlay.may_add_cluster_label)
            || context.may_set_key(object, "labels")
            || context.scripts.has_kubectl_call(&["label"], object);
    // A patch needs no label, because the pool that it changes may have one.
    !may_get_label && !context.overlays.is_patch(object)
}

/// Returns `true` if a label with the name of `cluster`, as it is written, would make `pool` a part of that cluster.
///
/// That is not so if a variable or Kustomize's `namePrefix` changes the name, or if the namespaces differ.
fn label_would_attach(cluster: &OperatorResource<'_>, pool: &OperatorResource<'_>) -> bool {
    let overlays = cluster.group.context.overlays.including_object(cluster.object);
    let namespaces = cluster.namespace.as_ref().zip(pool.namespace.as_ref());
    is_literal(cluster.name.as_str())
        && overlays.iter().all(|overlay| overlay.renaming_entry.is_none())
        && namespaces.is_none_or(|(of_cluster, of_pool)| of_cluster.as_str() == of_pool.as_str())
}

fn has_role(pool: &OperatorResource<'_>, role: &str) -> bool {
    pool.spec.items("roles").iter().any(|item| item.as_str() == role)
}

/// Returns `true` if `pool` has `role`, or if a template, a variable or a patch may give it that role.
fn may_have_role(pool: &OperatorResource<'_>, role: &str) -> bool {
    has_role(pool, role)
        || !pool.object.is_complete()
        || pool.spec.lookup("roles").walk().any(|(_, item)| !is_literal(item.as_str()))
        || pool.group.context.may_set_key(pool.object, "roles")
}

/// Returns the entry for `pool` that is missing from the `resources` of the cluster's kustomization.
///
/// An entry is only missing if the pool's file is below the folder of that kustomization, and nothing else applies the file.
/// Generated pools, and files that are named like a sample or a backup, are not expected to be listed.
fn missing_kustomization_entry(
    cluster: &OperatorResource<'_>,
    pool: &OperatorResource<'_>,
    other_appliers: &NonKustomizeAppliers<'_>,
) -> Option<OmittedPoolReason> {
    let (overlays, sources) = (pool.group.context.overlays, &pool.group.context.reader.sources);
    let pool_file = pool.object.file();
    let pool_path = sources.name(pool_file);
    let is_listed = overlays.including_files([pool_file]).iter().any(|overlay| overlay.folder.is_some());
    if is_listed
        || pool.group.generated.is_some()
        || by_name::is_sample_backup_or_note(path::file_name(pool_path))
    {
        return None;
    }

    let cluster_file = sources.template_of(cluster.object.file());
    let cluster_overlays = overlays.including_files([cluster_file]);
    let omission = cluster_overlays
        .into_iter()
        .find_map(|overlay| entry_to_add(overlay, sources.name(cluster_file), pool_path))?;
    if other_appliers.may_apply(pool_file) { None } else { Some(omission) }
}

/// Returns the entry that `overlay` needs for the file at `pool_path`, to be placed after its entry for `cluster_path`.
///
/// Returns `None` unless `overlay` is a kustomization that lists the cluster's file itself, and has the pool's file below its folder.
fn entry_to_add(
    overlay: &KustomizeOverlay,
    cluster_path: &str,
    pool_path: &str,
) -> Option<OmittedPoolReason> {
    let folder = overlay.folder.as_deref()?;
    // A remote resource may contain the pools.
    if overlay.resources.iter().any(is_remote_resource) {
        return None;
    }

    let is_cluster_entry = |entry: &&Text| path::join(folder, entry.as_str()) == cluster_path;
    Some(OmittedPoolReason::NotInKustomization {
        path: pool_path.strip_prefix(&path::child(folder, ""))?.to_owned(),
        after: overlay.resources.iter().find(is_cluster_entry)?.clone(),
    })
}

fn is_remote_resource(entry: &Text) -> bool {
    contains_any(entry.as_str(), &["://", "github.com", "git@"])
}

//! The node pools that a cluster of Strimzi needs, but never gets: they lack its label, or its kustomization does not list them.

use super::super::applied::without_kustomize::OtherAppliers;
use super::super::substitution::is_plain;
use super::resource::{OperatorResource, ResourcesByName};
use super::strimzi_pools::ClusterPools;
use crate::shared::prelude::*;
use kraftlint_knowledge::strimzi::CLUSTER_LABEL;
use kraftlint_model::kubernetes::strimzi_details::{LostPool, OmittedPoolReason};

/// For each cluster, the pools without a label that have it as the only cluster in their file, their folder or the folder above.
pub(super) fn unlabelled<'r, 'm>(
    resources: &'r [OperatorResource<'m>],
    clusters: &ResourcesByName<'r, 'm>,
) -> Vec<Vec<&'r OperatorResource<'m>>> {
    let (mut by_file, mut by_folder) = (HashMap::<_, Vec<_>>::default(), HashMap::<_, Vec<_>>::default());
    for (at, cluster) in clusters.all.iter().enumerate() {
        by_file.entry(cluster.object.file()).or_default().push((at, *cluster));
        by_folder.entry(cluster.group.folder).or_default().push((at, *cluster));
    }

    let mut found = vec![Vec::new(); clusters.all.len()];
    for pool in resources.iter().filter(|one| one.object.is("KafkaNodePool") && lacks_label(one)) {
        let folders = [pool.group.folder, path::parent(pool.group.folder)];
        let in_folder = || folders.iter().find_map(|folder| by_folder.get(folder));
        if let Some([(at, cluster)]) = by_file.get(&pool.object.file()).or_else(in_folder).map(Vec::as_slice)
            && may_own(cluster, pool)
            && let Some(own) = found.get_mut(*at)
        {
            own.push(pool);
        }
    }
    found
}

/// Whether the manifest has no cluster label, and no template, kustomization or command may add one.
fn lacks_label(OperatorResource { group, object, .. }: &OperatorResource<'_>) -> bool {
    let labels = object.root.at("metadata.labels");
    if labels.get(CLUSTER_LABEL).scalar().is_some() || !is_plain(labels.as_str()) || !object.is_whole() {
        return false;
    }

    let all = group.all;
    !all.overlays.of([object.file()]).iter().any(|overlay| overlay.names_cluster_label)
        && !all.overlays.is_patch(object)
        && !all.may_set(object, "labels")
        && !all.commands.have(&["label"], object)
}

/// Whether the cluster's name, as it is written, would make the pool a part of it. `namePrefix` changes that name.
fn may_own(cluster: &OperatorResource<'_>, pool: &OperatorResource<'_>) -> bool {
    let overlays = cluster.group.all.overlays.of([cluster.object.file()]);
    let namespaces = cluster.namespace.as_ref().zip(pool.namespace.as_ref());
    is_plain(cluster.name.as_str())
        && overlays.iter().all(|overlay| overlay.renames.is_none())
        && namespaces.is_none_or(|(own, other)| own.as_str() == other.as_str())
}

/// The lost pools with a role that no other pool of the cluster has. Any other one may be a spare.
pub(super) fn find(
    cluster: &OperatorResource<'_>,
    pools: &ClusterPools<'_, '_>,
    unlabelled: &[&OperatorResource<'_>],
    others: &OtherAppliers<'_>,
) -> Vec<LostPool> {
    if pools.is_open || cluster.spec.has("zookeeper") || cluster.group.all.overlays.is_patch(cluster.object) {
        return Vec::new();
    }

    let mut lost = Vec::from_iter(unlabelled.iter().map(|pool| (*pool, OmittedPoolReason::Label)));
    let mut missing_roles = vec!["controller", "broker"];
    for (pool, _) in &pools.all {
        match missing_entry(cluster, pool, others) {
            Some(omission) => lost.push((pool, omission)),
            None => missing_roles.retain(|role| !may_have_role(pool, role)),
        }
    }
    lost.extend(unlabelled.iter().filter_map(|pool| Some((*pool, missing_entry(cluster, pool, others)?))));

    lost.retain(|(pool, _)| missing_roles.iter().any(|role| has_role(pool, role)));
    lost.into_iter().map(|(pool, omission)| LostPool { name: pool.name.clone(), omission }).collect()
}

fn has_role(pool: &OperatorResource<'_>, role: &str) -> bool {
    pool.spec.items("roles").iter().any(|own| own.as_str() == role)
}

fn may_have_role(pool: &OperatorResource<'_>, role: &str) -> bool {
    has_role(pool, role)
        || !pool.object.is_whole()
        || pool.spec.at("roles").walk().any(|(_, own)| !is_plain(own.as_str()))
        || pool.group.all.may_set(pool.object, "roles")
}

/// The entry that the cluster's kustomization lacks, if the pool's file is below its folder and nothing else applies that file.
fn missing_entry(
    cluster: &OperatorResource<'_>,
    pool: &OperatorResource<'_>,
    others: &OtherAppliers<'_>,
) -> Option<OmittedPoolReason> {
    let (overlays, sources) = (pool.group.all.overlays, &pool.group.all.reader.sources);
    let file = pool.object.file();
    let is_listed = overlays.of([file]).iter().any(|overlay| overlay.folder.is_some());
    if is_listed || pool.group.made.is_some() || by_name::is_spare(path::file_name(sources.name(file))) {
        return None;
    }

    let of_cluster = sources.template_of(cluster.object.file());
    let omission = overlays.of([of_cluster]).into_iter().find_map(|overlay| {
        // A remote resource may bring the pools.
        let is_remote = |entry: &Text| contains_any(entry.as_str(), &["://", "github.com", "git@"]);
        let folder = overlay.folder.as_deref().filter(|_| !overlay.resources.iter().any(is_remote))?;
        let is_for_cluster = |entry: &&Text| path::join(folder, entry.as_str()) == sources.name(of_cluster);
        Some(OmittedPoolReason::Resource {
            path: sources.name(file).strip_prefix(&path::child(folder, ""))?.to_owned(),
            after: overlay.resources.iter().find(is_for_cluster)?.clone(),
        })
    })?;
    (!others.may_apply(file)).then_some(omission)
}

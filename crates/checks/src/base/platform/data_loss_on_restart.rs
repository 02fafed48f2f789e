//! Decides whether a node keeps its data when its platform restarts or recreates it.
//!
//! `kraftlint_model::storage` says which disk holds each directory. Whether a temporary disk survives depends on the
//! platform: Compose passes an anonymous volume on to the new container, while `docker run`, Swarm and Kubernetes do
//! not.

use super::rolling::compose_project_and_service;
use crate::base::prelude::*;
use crate::base::wording::config_form::ConfigForm;
use kraftlint_knowledge::image::LogDirs;
use kraftlint_model::storage::container_backing::DirectoryBacking;
use kraftlint_model::storage::disks::{DataDir, Disk};
use kraftlint_reading::container::MountKind;

/// Returns `true` if some of the node's data is on a disk that is not temporary, or if the node runs outside a
/// container and its directories are unknown. Nobody takes care to keep a node running if a restart loses its data
/// anyway.
pub(crate) fn has_durable_storage(model: &Model, node: &Node) -> bool {
    if let Some(member) = &node.operator_member {
        return member.keeps_data;
    }
    let dirs = model.data_dirs(node);
    (dirs.is_empty() && node.process.is_none()) || dirs.iter().any(|dir| dir.disk != Disk::Temporary)
}

/// Returns `true` if the node certainly loses a data directory when it is recreated to apply a change.
pub(crate) fn is_erased_by_restart(model: &Model, node: &Node) -> bool {
    if let Some(member) = &node.operator_member {
        let mut pools = model.strimzi_cluster(node).into_iter().flat_map(|cluster| &cluster.pools);
        let node_pool = pools.find(|pool| pool.name.as_str() == member.pool);
        return node_pool
            .is_some_and(|pool| pool.ephemeral.is_some() && !pool.has_claims && !pool.is_patched);
    }
    temporary_dirs(model, node).iter().any(|dir| is_deleted_with_container(model, node, dir))
}

/// Returns `true` if `new` no longer uses data that `old` has in its container or in an anonymous volume.
///
/// Compose only passes an anonymous volume on to the same service, and only if no mount takes its place.
pub(crate) fn abandons_container_data(before: &Model, old: &Node, after: &Model, new: &Node) -> bool {
    let dirs = after.data_dirs(new);
    if old.operator_member.is_some() || dirs.is_empty() {
        return false;
    }

    // containerd gives a pod the volume that its image declares, even below a claim.
    if before.is_pod(old) && uses_image_volume(before, old) && !uses_image_volume(after, new) {
        return true;
    }

    let is_renamed = compose_project_and_service(before, old) != compose_project_and_service(after, new);
    let may_stay = |old_dir: &DataDir<'_>| {
        dirs.iter().any(|new_dir| new_dir.path == old_dir.path && !new_dir.may_be_persistent())
    };
    temporary_dirs(before, old).iter().any(|old_dir| is_renamed || !may_stay(old_dir))
}

/// Returns `true` if a directory that appears to be persistent is really in a `VOLUME` that the image declares.
fn uses_image_volume(model: &Model, node: &Node) -> bool {
    let Some(process) = model.process_of(node) else { return false };
    model.data_dirs(node).iter().any(|dir| {
        dir.is_persistent() && matches!(node.backing_of(process, dir.path), DirectoryBacking::Image)
    })
}

/// Returns the node's directories that are certainly on a temporary disk and whose loss matters. A broker's copy of
/// the metadata log does not, because the broker fetches it again.
fn temporary_dirs<'m>(model: &'m Model, node: &'m Node) -> Vec<DataDir<'m>> {
    // An image that chooses its directories at startup hides where they are, and a CI job never has data to lose.
    if node.image.facts.log_dirs == LogDirs::ChosenAtStart
        || ConfigForm::in_revision(model, node) == ConfigForm::Workflow
    {
        return Vec::new();
    }

    let mut dirs = model.data_dirs(node);
    dirs.retain(|dir| dir.disk == Disk::Temporary && !dir.may_be_persistent());
    dirs.retain(
        |dir| if node.is_controller() { dir.has_metadata || node.is_broker() } else { dir.has_partitions },
    );
    dirs
}

/// Returns `true` if `dir` is deleted when the node's container is recreated.
fn is_deleted_with_container(model: &Model, node: &Node, dir: &DataDir<'_>) -> bool {
    let Some(process) = model.process_of(node) else { return false };
    if model.is_pod(node) {
        return true;
    }

    // `docker compose up` passes anonymous volumes on to the new container.
    let loses_anonymous_volumes =
        ConfigForm::in_revision(model, node) == ConfigForm::DockerRun || model.is_in_swarm(node);
    match node.backing_of(process, dir.path) {
        DirectoryBacking::Anonymous | DirectoryBacking::Image => loses_anonymous_volumes,
        // An unknown image may declare a volume.
        DirectoryBacking::Container => {
            loses_anonymous_volumes || (node.is_image_known && node.image.facts.is_kafka())
        }
        // A named volume is only temporary if its device is `tmpfs`.
        DirectoryBacking::Named => true,
        DirectoryBacking::Other => dir.mount.is_some_and(|mount| mount.kind == MountKind::Tmpfs),
    }
}

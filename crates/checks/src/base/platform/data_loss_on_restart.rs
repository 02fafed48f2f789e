//! Decides whether a node keeps its data when its platform restarts or recreates it.
//!
//! `kraftlint_model::storage` says which disk holds each directory. Whether a temporary one survives depends on the platform: Compose
//! passes an unnamed volume on to the new container, while `docker run`, Swarm and Kubernetes do not.

use super::rolling::compose_name;
use crate::base::prelude::*;
use crate::base::wording::config_form::ConfigForm;
use kraftlint_knowledge::image::LogDirs;
use kraftlint_model::storage::container_backing::DirectoryBacking;
use kraftlint_model::storage::disks::{DataDir, Disk};
use kraftlint_reading::container::MountKind;

/// Nobody takes care to keep a node running if a restart loses its data anyway.
pub(crate) fn is_meant_to_last(model: &Model, node: &Node) -> bool {
    if let Some(member) = &node.operator_member {
        return member.keeps_data;
    }
    let dirs = model.data_dirs(node);
    (dirs.is_empty() && node.process.is_none()) || dirs.iter().any(|dir| dir.disk != Disk::Temporary)
}

/// Does the node certainly lose a directory when it gets a change?
pub(crate) fn is_erased_by_restart(model: &Model, node: &Node) -> bool {
    if let Some(member) = &node.operator_member {
        let mut pools = model.strimzi_cluster(node).into_iter().flat_map(|cluster| &cluster.pools);
        let own = pools.find(|pool| pool.name.as_str() == member.pool);
        return own.is_some_and(|pool| pool.ephemeral.is_some() && !pool.has_claims && !pool.is_patched);
    }
    dirs_in_container(model, node).iter().any(|dir| goes_with_container(model, node, dir))
}

/// Does `new` look elsewhere for data that `old` has in its container or in an unnamed volume?
///
/// Compose only passes an unnamed volume on to the same service, and only if no mount takes its place.
pub(crate) fn leaves_container_data(before: &Model, old: &Node, after: &Model, new: &Node) -> bool {
    let dirs = after.data_dirs(new);
    if old.operator_member.is_some() || dirs.is_empty() {
        return false;
    }

    // containerd gives a pod the volume that its image declares, even below a claim.
    if before.is_pod(old) && uses_image_volume(before, old) && !uses_image_volume(after, new) {
        return true;
    }

    let is_renamed = compose_name(before, old) != compose_name(after, new);
    let may_stay = |was: &DataDir<'_>| dirs.iter().any(|is| is.path == was.path && !is.may_be_persistent());
    dirs_in_container(before, old).iter().any(|was| is_renamed || !may_stay(was))
}

fn uses_image_volume(model: &Model, node: &Node) -> bool {
    let Some(process) = model.process_of(node) else { return false };
    model.data_dirs(node).iter().any(|dir| {
        dir.is_persistent() && matches!(node.backing_of(process, dir.path), DirectoryBacking::Image)
    })
}

/// The directories that no lasting disk has. A broker's copy of the metadata log is no loss.
fn dirs_in_container<'m>(model: &'m Model, node: &'m Node) -> Vec<DataDir<'m>> {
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

fn goes_with_container(model: &Model, node: &Node, dir: &DataDir<'_>) -> bool {
    let Some(process) = model.process_of(node) else { return false };

    // `docker compose up` passes unnamed volumes on to the new container.
    let loses_unnamed_volumes = match ConfigForm::in_revision(model, node) {
        _ if model.is_pod(node) => return true,
        ConfigForm::DockerRun => true,
        _ => model.is_in_swarm(node),
    };
    match node.backing_of(process, dir.path) {
        DirectoryBacking::Anonymous | DirectoryBacking::Image => loses_unnamed_volumes,
        // An unknown image may declare a volume.
        DirectoryBacking::Container => {
            loses_unnamed_volumes || node.is_image_known && node.image.facts.is_kafka()
        }
        DirectoryBacking::Named | DirectoryBacking::Other => {
            dir.mount.is_some_and(|mount| mount.kind == MountKind::Tmpfs)
        }
    }
}

//! Who restarts the nodes, the user or the platform, and in which order the platform does it.

use crate::base::prelude::*;
use crate::base::wording::form::ConfigForm;
use kraftlint_knowledge::image::LogDirs;
use kraftlint_model::diff::change::NodeChange;
use kraftlint_model::storage::disks::{DataDir, Disk};
use kraftlint_model::storage::keeper::DirectoryKeeper;
use kraftlint_reading::container::MountKind;

/// Nobody takes care to keep a node running if a restart loses its data anyway.
pub(crate) fn is_meant_to_last(model: &Model, node: &Node) -> bool {
    if let Some(member) = &node.member {
        return member.keeps_data;
    }
    let dirs = model.data_dirs(node);
    (dirs.is_empty() && node.process.is_none()) || dirs.iter().any(|dir| dir.disk != Disk::Temporary)
}

/// Does the node certainly lose a directory when it gets a change?
pub(crate) fn is_erased_by_restart(model: &Model, node: &Node) -> bool {
    if let Some(member) = &node.member {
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
    if old.member.is_some() || dirs.is_empty() {
        return false;
    }

    // containerd gives a pod the volume that its image declares, even below a claim.
    if before.is_pod(old) && uses_image_volume(before, old) && !uses_image_volume(after, new) {
        return true;
    }

    let is_renamed = compose_name(before, old) != compose_name(after, new);
    let may_stay = |was: &DataDir<'_>| dirs.iter().any(|is| is.path == was.path && !is.may_last());
    dirs_in_container(before, old).iter().any(|was| is_renamed || !may_stay(was))
}

fn uses_image_volume(model: &Model, node: &Node) -> bool {
    let Some(process) = model.process_of(node) else { return false };
    model
        .data_dirs(node)
        .iter()
        .any(|dir| dir.lasts() && matches!(node.keeper(process, dir.path), DirectoryKeeper::Image))
}

/// The directories that no lasting disk has. A broker's copy of the metadata log is no loss.
fn dirs_in_container<'m>(model: &'m Model, node: &'m Node) -> Vec<DataDir<'m>> {
    if node.image.facts.log_dirs == LogDirs::ChosenAtStart
        || ConfigForm::in_revision(model, node) == ConfigForm::Workflow
    {
        return Vec::new();
    }

    let mut dirs = model.data_dirs(node);
    dirs.retain(|dir| dir.disk == Disk::Temporary && !dir.may_last());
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
    match node.keeper(process, dir.path) {
        DirectoryKeeper::Anonymous | DirectoryKeeper::Image => loses_unnamed_volumes,
        // An unknown image may declare a volume.
        DirectoryKeeper::Container => {
            loses_unnamed_volumes || node.image_known && node.image.facts.is_kafka()
        }
        DirectoryKeeper::Named | DirectoryKeeper::Other => {
            dir.mount.is_some_and(|mount| mount.kind == MountKind::Tmpfs)
        }
    }
}

/// The pods that are down together, step by step, once the files are applied: each workload replaces its
/// own from the last to the first, and does not wait for the others.
///
/// `None` if one node restarts at a time, because the user or an operator sees to that.
pub(crate) fn waves<'m>(model: &Model, restarts: &[NodeChange<'m>]) -> Option<Vec<Vec<NodeChange<'m>>>> {
    let nodes: Vec<&Node> = restarts.iter().filter_map(|node| node.after).collect();
    if !roll_together(model, &nodes) {
        return None;
    }

    let mut waves = Groups::default();
    let mut replaced: HashMap<String, usize> = HashMap::default();
    for node in restarts.iter().rev() {
        let count = replaced.entry(workload(model, node.after?)?).or_default();
        waves.add(*count, *node);
        *count += 1;
    }
    Some(waves.into_values().collect())
}

/// Does one command restart all of these pods? Plain manifests can be applied one by one, which is needed
/// if two workloads have the same role.
pub(crate) fn roll_together(model: &Model, nodes: &[&Node]) -> bool {
    let rolls = |node: &&Node| model.pod(node).is_some_and(|pod| !pod.waits_for_deletion);
    if !nodes.iter().all(rolls) {
        return false;
    }

    let is_shared = |has_role: fn(&Node) -> bool| {
        let with_role = nodes.iter().filter(|node| has_role(node));
        with_role.map(|node| workload(model, node)).collect::<HashSet<_>>().len() > 1
    };
    let are_manifests =
        nodes.iter().all(|node| ConfigForm::in_revision(model, node) == ConfigForm::Manifests);
    !(are_manifests && (is_shared(Node::is_controller) || is_shared(Node::serves_clients)))
}

/// `statefulset/kafka`
pub(crate) fn workload(model: &Model, node: &Node) -> Option<String> {
    let kind = model.pod(node)?.kind.to_lowercase();
    Some(format!("{kind}/{}", model.process_of(node)?.workload().name))
}

/// What Compose finds a container by: its project and its service.
pub(crate) fn compose_name<'m>(model: &'m Model, node: &Node) -> Option<(Option<&'m str>, &'m str)> {
    if ConfigForm::in_revision(model, node) != ConfigForm::Compose {
        return None;
    }
    Some((model.likeliest_project_name(node), model.process_of(node)?.name.as_str()))
}

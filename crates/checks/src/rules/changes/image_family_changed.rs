//! KL955: a node keeps its volume, but changes to an image of another family, such as from Bitnami to Confluent.
//!
//! The new image may run as another user, or expect the data in another directory of the volume. Kafka then does not
//! start, or starts without its data.

use crate::base::changes::view::NodePair;
use crate::base::diagnostic::own_commands::WHILE_STOPPED;
use crate::base::prelude::*;
use crate::base::wording::old_place::describe_without_guessed_name;
use kraftlint_model::storage::disks::{DataDir, Disk};
use kraftlint_model::storage::mounts::is_at_or_below;

/// The user id of root, who can write to the files of any other user.
const ROOT: u32 = 0;

/// One reason why the new image cannot use the old data.
struct Mismatch {
    description: String,
    remedy: String,
}

pub(crate) fn check(cx: &OneChange<'_>, out: &mut Sink) {
    out.extend(cx.pairs_with_data().filter_map(|pair| check_node(cx, pair)));
}

/// Returns a finding if the node's new image gets the old volume, but cannot use the data on it.
pub(super) fn check_node(cx: &OneChange<'_>, pair: NodePair<'_>) -> Option<Finding> {
    let NodePair { old, new } = pair;
    if old.image.facts == new.image.facts {
        return None;
    }

    let old_dir = cx.before.model.data_dirs(old).into_iter().find(DataDir::is_persistent)?;
    let new_dirs = cx.model.data_dirs(new);
    let (new_dir, data_path) =
        new_dirs.iter().find_map(|dir| Some((dir, path_in_new_container(&old_dir, dir)?)))?;

    let mismatches = [path_mismatch(new, new_dir, &data_path), owner_mismatch(cx, pair, &old_dir)];
    let (descriptions, remedies): (Vec<_>, Vec<_>) =
        mismatches.into_iter().flatten().map(|mismatch| (mismatch.description, mismatch.remedy)).unzip();
    if descriptions.is_empty() {
        return None;
    }

    let old_image = cx.before.model.process_of(old)?.image.as_ref()?;
    let image = cx.image_of(new)?;
    let problems = descriptions.join(", and ");
    let message = format!("{new} changes from {old_image} to {image} on the same volume, but {problems}");
    let finding = Finding::at(Code::KL955, image.slice(), message)
        .label(format!("was {old_image}"))
        .related_if(new_dir.mount.map(|mount| &mount.target), "has the data")
        .node(new)
        .key("image");

    // The remedies would point a KRaft node at ZooKeeper's partitions, which it does not know and may delete.
    if pair.changes_mode() {
        return Some(finding.help(
            "Kafka does not start, or starts without its data. Keep the old image while you change between \
             ZooKeeper and KRaft, and replace it afterwards. If you do not need the data, use a new volume.",
        ));
    }
    let help = "Kafka does not start, or starts without its data. Keep the node id and the cluster id.";
    Some(finding.help(help).advise(Advice::All(remedies.into_iter().map(Advice::from).collect())))
}

/// Returns a mismatch unless `new_dir` is `data_path`, where the new container sees the old data.
fn path_mismatch(new: &Node, new_dir: &DataDir<'_>, data_path: &str) -> Option<Mismatch> {
    (data_path != new_dir.path).then(|| Mismatch {
        description: format!("the old data is in its subdirectory {data_path}, not in {}", new_dir.path),
        remedy: format!("Set {} to {data_path}.", new.log_dirs_setting()),
    })
}

/// Returns a mismatch if the new container certainly runs as a user who is neither root nor the owner of `old_dir`.
fn owner_mismatch(cx: &OneChange<'_>, pair: NodePair<'_>, old_dir: &DataDir<'_>) -> Option<Mismatch> {
    let (old_user, new_user) = (data_owner(&cx.before.model, pair.old)?, data_owner(cx.model, pair.new)?);
    if old_user == new_user || new_user == ROOT {
        return None;
    }
    let dir = describe_without_guessed_name(&cx.before.model, pair.old, old_dir);
    Some(Mismatch {
        description: format!("the files belong to the old user {old_user}, not to {new_user}"),
        remedy: format!("{WHILE_STOPPED} run `chown -R {new_user} DIR` as root. DIR is the path of {dir}."),
    })
}

/// Returns the path at which the new container sees the `old` directory, or `None` if the mount of the `new` directory
/// does not include it.
fn path_in_new_container(old: &DataDir<'_>, new: &DataDir<'_>) -> Option<String> {
    if old.disk != new.disk {
        return None;
    }

    let mounted = new.path_on_disk.strip_suffix(new.below_mount())?.trim_end_matches('/');
    let is_whole_volume = mounted.is_empty() && new.disk != Disk::Machine;
    if !is_whole_volume && !is_at_or_below(&old.path_on_disk, mounted) {
        return None;
    }

    let below_mount = old.path_on_disk.strip_prefix(mounted)?.trim_start_matches('/');
    Some(path::join(new.mount?.target.as_str(), below_mount))
}

/// Returns the id of the user that writes the node's files. Returns `None` if it is unknown, or if a step before the
/// start or a custom image may change the owner.
fn data_owner(model: &Model, node: &Node) -> Option<u32> {
    let process = model.process_of(node)?;
    if process.has_pre_start || process.build.is_some() {
        return None;
    }

    match &process.user {
        Some(user_and_group) => user_and_group.known_str()?.split(':').next()?.trim().parse().ok(),
        None => node.image.facts.data_folder.map(|data| data.user),
    }
}

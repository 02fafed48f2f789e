//! KL955: an image of another family gets the disk, but has another user or expects the data elsewhere.

use crate::base::changes::view::NodePair;
use crate::base::prelude::*;
use crate::base::wording::old_place::without_guess;
use kraftlint_model::storage::disks::{DataDir, Disk};
use kraftlint_model::storage::mounts::is_at_or_below;

const ROOT: u32 = 0;

pub(crate) fn check(cx: &OneChange<'_>, out: &mut Sink) {
    out.extend(cx.pairs_with_data().filter_map(|pair| judge(cx, pair)));
}

pub(super) fn judge(cx: &OneChange<'_>, pair: NodePair<'_>) -> Option<Finding> {
    let NodePair { old, new } = pair;
    if old.image.facts == new.image.facts {
        return None;
    }

    let from = cx.before.model.data_dirs(old).into_iter().find(DataDir::is_persistent)?;
    let dirs = cx.model.data_dirs(new);
    let (to, data_path) = dirs.iter().find_map(|to| Some((to, path_in_new_container(&from, to)?)))?;

    let (mut faults, mut edits) = (Vec::new(), Vec::new());
    if data_path != to.path {
        faults.push(format!("the old data is in its subdirectory {data_path}, not in {}", to.path));
        edits.push(format!("Set {} to {data_path}.", new.log_dirs_setting()));
    }
    if let (Some(was), Some(is)) = (user(&cx.before.model, old), user(cx.model, new))
        && was != is
        && is != ROOT
    {
        faults.push(format!("the files belong to the old user {was}, not to {is}"));
        let from = without_guess(&cx.before.model, old, &from);
        edits.push(format!(
            "While the node is stopped, run `chown -R {is} DIR` as root. DIR is the path of {from}."
        ));
    }
    if faults.is_empty() {
        return None;
    }

    let old_image = cx.before.model.process_of(old)?.image.as_ref()?;
    let image = cx.image_of(new)?;
    let faults = faults.join(", and ");
    let message = format!("{new} changes from {old_image} to {image} on the same volume, but {faults}");
    let finding = Finding::at(Code::KL955, image.slice(), message)
        .label(format!("was {old_image}"))
        .related_if(to.mount.map(|mount| &mount.target), "has the data")
        .node(new)
        .key("image");

    // These edits would lead a KRaft node to partitions that it does not know, and may delete.
    if pair.changes_mode() {
        return Some(finding.help(
            "Kafka does not start, or starts without its data. Keep the old image while you change between \
             ZooKeeper and KRaft, and replace it afterwards. If you do not need the data, use a new volume.",
        ));
    }
    let help = "Kafka does not start, or starts without its data. Keep the node id and the cluster id.";
    Some(finding.help(help).advise(edits.join(" ")))
}

/// Where the new container sees the `old` directory, if the mount of the `new` one includes it.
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

/// The user that writes the files. `None` if something may give them to another one.
fn user(model: &Model, node: &Node) -> Option<u32> {
    let process = model.process_of(node)?;
    if process.has_pre_start || process.build.is_some() {
        return None;
    }

    match &process.user {
        Some(user_and_group) => user_and_group.known_str()?.split(':').next()?.trim().parse().ok(),
        None => node.image.facts.data_folder.map(|data| data.user),
    }
}

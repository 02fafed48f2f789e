//! The advice on where to mount a volume, so that data survives a new container.

use crate::rules::prelude::*;
use knowledge::image::contents;
use model::storage::dirs::Dir;
use model::storage::keeper::image_volume;
use model::storage::mounts::is_at_or_below;

/// What to do so that the data in `dir` survives a new container; `mount` is the volume that it should have gone to.
///
/// Docker gives a new volume to root unless the image has a folder at its path, and Kafka does not run as root. So this recommends the
/// data folder that the image provides.
pub(super) fn advice(node: &Node, dir: &Dir, mount: Option<&Mount>) -> String {
    let family = node.image.family;
    let (Some((folder, user)), Some(setting)) = (contents::data(family), &dir.setting) else {
        return format!(
            "Mount a volume at {}. If the image does not have this folder, the volume belongs to root: change its owner to Kafka's user.",
            dir.path
        );
    };
    // The native image has no data folder, so only a host folder can have the right owner.
    let is_native = family == Family::ApacheNative;
    let is_host_folder = mount.is_some_and(|m| matches!(m.source, MountSource::Bind(..)));
    let target = mount.map(|m| m.target.as_str().trim_end_matches('/'));
    let is_above = target.is_some_and(|t| t != folder && is_at_or_below(folder, t));
    let volume = match target {
        _ if is_native && !is_host_folder => "a host folder",
        None => "a named volume",
        // The volume that the image declares has left a folder `data` in this one. Brokers refuse to start if `log.dirs` contains it.
        Some(_) if is_above && is_host_folder => "an empty host folder",
        Some(_) if is_above => "a new volume",
        Some(_) if is_host_folder => "the host folder",
        Some(_) => "the volume",
    };
    let has_own_volume = image_volume(node).is_some();
    let is_in_place =
        (target == Some(folder) || is_above && !has_own_volume) && (is_host_folder || !is_native);
    let mut advice = if is_in_place {
        format!("Set {setting} to {folder}.")
    } else if is_at_or_below(dir.path, folder) {
        format!("Mount {volume} at {folder}.")
    } else {
        format!("Mount {volume} at {folder}, and set {setting} to that path.")
    };
    if is_host_folder || is_native {
        advice.push_str(&format!(" On Linux, the host folder must belong to uid {user}."));
    }
    let is_stock = node.settings.get("log.dirs").is_some_and(|s| s.origin == Origin::Image);
    if is_stock && matches!(family, Family::Apache | Family::ApacheNative) {
        advice.push_str(
            " Set the other settings too: one variable replaces the image's whole default configuration (KL604).",
        );
    }
    advice
}

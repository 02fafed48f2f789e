//! How each platform gives a node the directory back that it had.

use super::form::Form;
use super::generated::{Part, input_of, workload_name};
use super::target::seen_from;
use crate::base::advice::assignments::Assignments;
use crate::base::changes::view::Pair;
use crate::base::prelude::*;
use knowledge::image::LogDirs;
use model::storage::dirs::log_dirs_setting;
use model::storage::disks::{DataDir, Disk, dir_at};

/// The edits that lead the later node to `from` again.
pub(crate) fn keep(cx: &OneChange<'_>, pair: Pair<'_>, from: &DataDir<'_>) -> Advice {
    let now = dir_at(cx.model, pair.new, from.path);
    if from.is_same(&now) == Some(true) {
        return old_paths(cx, pair, "To keep the old directory,");
    }

    if let (Disk::Claim(old), Disk::Claim(new)) = (&from.disk, &now.disk)
        && let Some(names) = keep_names(cx, pair, old, new)
    {
        return names.into();
    }
    if let Some(input) = input_of(cx, pair.new, Part::Disk) {
        return format!("Keep the old directory, and leave {input} unchanged.").into();
    }

    let mount = old_mount(cx, pair, from, &now).unwrap_or_else(|| format!("Keep {from}."));
    Advice::from(mount).then(old_paths(cx, pair, "Also"))
}

/// Empty if the node has these paths already.
fn old_paths(cx: &OneChange<'_>, Pair { old, new }: Pair<'_>, lead: &str) -> Advice {
    let (was, is) = (cx.before.model.data_dirs(old), cx.model.data_dirs(new));
    let list = |dirs: &[DataDir<'_>]| {
        Vec::from_iter(dirs.iter().filter(|dir| dir.has_partitions).map(|dir| dir.path)).join(",")
    };

    let mut values = Vec::new();
    if list(&was) != list(&is) {
        if image_facts(new).log_dirs == LogDirs::Overwritten && new.entry.is_some() {
            return format!("{lead} set {} to {}.", log_dirs_setting(new), list(&was)).into();
        }
        values.push(("log.dirs", list(&was)));
    }
    if [old, new].iter().any(|node| node.settings.get("metadata.log.dir").is_some()) {
        values.extend(
            was.iter().find(|dir| dir.has_metadata).map(|dir| ("metadata.log.dir", dir.path.to_owned())),
        );
    }
    if values.is_empty() {
        return Advice::All(Vec::new());
    }

    let mut settings = Assignments::of(new);
    for (key, value) in values {
        settings.set(key, value);
    }
    settings.advice_after(lead)
}

/// `now` is what the later node has at the path of `from`.
fn old_mount(cx: &OneChange<'_>, pair: Pair<'_>, from: &DataDir<'_>, now: &DataDir<'_>) -> Option<String> {
    if let Some(pod) = cx.before.model.pod(pair.old) {
        let volume = pod.volume_at(from.path)?;
        let part = match volume.folder.as_str() {
            "" => String::new(),
            // The name of the pod may have been filled in.
            folder if folder.contains(['$', HOLE]) || folder.contains(path::file_name(&pair.old.name)) => {
                return None;
            }
            folder => format!(", subPath: {folder}"),
        };
        let (name, target) = (&volume.name, volume.path());
        return Some(format!(
            "Keep the old volume, and mount it as before: `{{name: {name}, mountPath: {target}{part}}}`."
        ));
    }

    let (mount, is_compose) = (from.mount?, Form::of(cx, pair.new) == Form::Compose);
    let (target, remark) = (mount.path(), remark_on_project(from, now));
    Some(match (&mount.source, &from.disk) {
        (MountSource::Volume(key), Disk::Volume(name)) if is_compose => match now.disk {
            Disk::Volume(_) if from.inside == now.inside => {
                format!("{remark}Keep the old volume; `name: {name}` in its declaration does that.")
            }
            _ => format!(
                "{remark}Mount the old volume as `{key}:{target}`, with `name: {name}` in its declaration."
            ),
        },
        (MountSource::Volume(_), Disk::Volume(name)) => format!("Mount the old volume: `{name}:{target}`."),
        // The compose file may have moved, and a checkout does not take the data along.
        (MountSource::Bind(written, Some(folder)), _) if is_compose && written.as_str().starts_with('.') => {
            let folder = seen_from(&cx.model.deployment_of(pair.new.process)?.folder, folder);
            let start = if folder.starts_with("../") || path::is_absolute(&folder) { "" } else { "./" };
            format!("Mount the old folder: `{start}{folder}:{target}`.")
        }
        (MountSource::Bind(written, _), _) => {
            format!("Mount the old folder: `{}:{target}`.", written.known()?)
        }
        _ => return None,
    })
}

/// The advice if a claim, written as `namespace/name`, only changes because something else is renamed.
fn keep_names(cx: &OneChange<'_>, pair: Pair<'_>, old_claim: &str, new_claim: &str) -> Option<String> {
    let mut sentences = Vec::new();

    let old_workload = cx.before.model.process_of(pair.old)?.name.as_str();
    let is_renamed = cx.process_of(pair.new)?.name.as_str() != old_workload;
    if is_renamed && old_claim.contains(&format!("-{old_workload}-")) {
        let name = workload_name(cx, pair.new);
        sentences.push(format!("The claims are named after {old_workload}, so keep {name}."));
    }

    if let (Some((was, _)), Some((is, _))) = (old_claim.split_once('/'), new_claim.split_once('/'))
        && was != is
    {
        sentences.push(format!(
            "A pod can only use the claims in its own namespace, so keep the namespace {was}."
        ));
    }

    if sentences.is_empty() { None } else { Some(sentences.join(" ")) }
}

/// The name of a volume starts with that of its project, which the files may not have.
fn remark_on_project(from: &DataDir<'_>, to: &DataDir<'_>) -> &'static str {
    if key_in_project(from).is_some() && key_in_project(from) == key_in_project(to) {
        return "A Compose project without a name has that of its folder: if that is the new name where it \
                runs, nothing changes. ";
    }
    match &from.disk {
        Disk::Volume(name) if name.contains(HOLE) => {
            "Write the name of the project in place of …; `docker volume ls` shows it. "
        }
        _ => "",
    }
}

/// `data` for the volume `shop_data`; `None` if the files fix its whole name.
fn key_in_project<'m>(dir: &DataDir<'m>) -> Option<&'m str> {
    match (&dir.mount?.source, &dir.disk) {
        (MountSource::Volume(key), Disk::Volume(name)) if name.ends_with(&format!("_{key}")) => {
            Some(key.as_str())
        }
        _ => None,
    }
}

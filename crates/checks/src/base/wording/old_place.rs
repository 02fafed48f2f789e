//! How each platform gives a node the directory back that it had.

use super::config_form::ConfigForm;
use super::generated::{GeneratedPart, input_of, workload_name};
use super::target::seen_from;
use crate::base::advice::assignments::SettingAssignments;
use crate::base::changes::view::NodePair;
use crate::base::english::sentence;
use crate::base::prelude::*;
use kraftlint_knowledge::image::LogDirs;
use kraftlint_model::storage::disks::{DataDir, Disk};

/// The edits that lead the later node to `from` again. Their first sentence starts with `lead`, which may be empty.
pub(crate) fn keep(cx: &OneChange<'_>, pair: NodePair<'_>, from: &DataDir<'_>, lead: &str) -> Advice {
    let now = cx.model.dir_at(pair.new, from.path);
    if from.holds_same_files(&now) == Some(true) {
        return old_paths(cx, pair, &sentence(lead, "to keep the old directory,"));
    }

    if let (Disk::Claim(old), Disk::Claim(new)) = (&from.disk, &now.disk)
        && let Some(names) = keep_names(cx, pair, old, new)
    {
        return sentence(lead, &names).into();
    }
    if let Some(input) = input_of(cx, pair.new, GeneratedPart::Disk) {
        return sentence(lead, &format!("keep the old directory, and leave {input} unchanged.")).into();
    }

    let mount = old_mount(cx, pair, from, &now).unwrap_or_else(|| format!("keep {from}."));
    Advice::from(sentence(lead, &mount)).then(old_paths(cx, pair, "Also"))
}

/// Empty if the node has these paths already.
fn old_paths(cx: &OneChange<'_>, NodePair { old, new }: NodePair<'_>, lead: &str) -> Advice {
    let (was, is) = (cx.before.model.data_dirs(old), cx.model.data_dirs(new));
    let list = |dirs: &[DataDir<'_>]| {
        Vec::from_iter(dirs.iter().filter(|dir| dir.has_partitions).map(|dir| dir.path)).join(",")
    };

    let mut values = Vec::new();
    if list(&was) != list(&is) {
        if new.image.facts.log_dirs == LogDirs::Overwritten && new.entrypoint.is_some() {
            return format!("{lead} set {} to {}.", new.log_dirs_setting(), list(&was)).into();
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

    let mut settings = SettingAssignments::of(new);
    for (key, value) in values {
        settings.set(key, value);
    }
    settings.advice_after(lead)
}

/// `now` is what the later node has at the path of `from`.
fn old_mount(
    cx: &OneChange<'_>,
    pair: NodePair<'_>,
    from: &DataDir<'_>,
    now: &DataDir<'_>,
) -> Option<String> {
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
            "keep the old volume, and mount it as before: `{{name: {name}, mountPath: {target}{part}}}`."
        ));
    }

    let (mount, is_compose) = (from.mount?, ConfigForm::of(cx, pair.new) == ConfigForm::Compose);
    let target = mount.path();
    let is_mounted = matches!(now.disk, Disk::Volume(_)) && from.path_on_disk == now.path_on_disk;
    let is_guess = cx.before.model.has_guessed_name(pair.old, from);
    // Ansible's compose files name their volumes in the same way.
    let is_declared = cx.model.project_name(pair.new).is_some();
    Some(match (&mount.source, &from.disk) {
        (MountSource::Volume(key), _)
            if (is_guess || from.has_unknown_part()) && only_leaves_key(cx, pair, key, now) =>
        {
            format!("mount the old volume as `{key}:{target}`, and declare it as before.")
        }
        (MountSource::Volume(key), Disk::Volume(name)) if is_guess || name.contains(HOLE) => {
            match is_declared {
                true => look_up_volume(pair.new, key, target, is_mounted),
                false => format!(
                    "mount the old volume at {target}. To see its name, run `docker volume ls` on the node's host."
                ),
            }
        }
        (MountSource::Volume(key), Disk::Volume(name)) if is_declared => match is_mounted {
            true => format!("keep the old volume; `name: {name}` in its declaration does that."),
            false => {
                format!("mount the old volume as `{key}:{target}`, with `name: {name}` in its declaration.")
            }
        },
        (MountSource::Volume(_), Disk::Volume(name)) => format!("mount the old volume: `{name}:{target}`."),
        (MountSource::Bind(written, Some(found)), _) if is_compose && written.as_str().starts_with('.') => {
            relative_mount(cx, pair, written.as_str(), found, target)?
        }
        (MountSource::Bind(written, _) | MountSource::Variable(written), _) => {
            let folder = cx.before.model.text_with_variable_names(written);
            if folder.contains(HOLE) {
                return None;
            }
            format!("mount the old folder: `{folder}:{target}`.")
        }
        _ => return None,
    })
}

/// The advice if a claim, written as `namespace/name`, only changes because something else is renamed.
fn keep_names(cx: &OneChange<'_>, pair: NodePair<'_>, old_claim: &str, new_claim: &str) -> Option<String> {
    let mut sentences = Vec::new();

    let old_workload = cx.before.model.process_of(pair.old)?.name.as_str();
    let is_renamed = cx.process_of(pair.new)?.name.as_str() != old_workload;
    if is_renamed && old_claim.contains(&format!("-{old_workload}-")) {
        let name = workload_name(cx, pair.new);
        sentences.push(format!("the claims are named after {old_workload}, so keep {name}."));
    }

    if let (Some((was, _)), Some((is, _))) = (old_claim.split_once('/'), new_claim.split_once('/'))
        && was != is
    {
        let article = if sentences.is_empty() { "a" } else { "A" };
        sentences.push(format!(
            "{article} pod can only use the claims in its own namespace, so keep the namespace {was}."
        ));
    }

    if sentences.is_empty() { None } else { Some(sentences.join(" ")) }
}

/// `dir` for advice, which has no guessed name.
pub(crate) fn without_guess(model: &Model, node: &Node, dir: &DataDir<'_>) -> String {
    match dir.mount.filter(|_| model.has_guessed_name(node, dir)) {
        Some(mount) => {
            let disk = Disk::Volume(format!("that its container has at {}", mount.path()));
            DataDir { disk, ..dir.clone() }.to_string()
        }
        None => dir.to_string(),
    }
}

/// Does the project stay as it is, so that the old `key` leads to the old volume whatever that is called?
fn only_leaves_key(cx: &OneChange<'_>, pair: NodePair<'_>, key: &Text, now: &DataDir<'_>) -> bool {
    let projects = cx.before.model.project_name(pair.old).zip(cx.model.project_name(pair.new));
    let has_key = matches!(now.mount.map(|mount| &mount.source), Some(MountSource::Volume(own)) if own.as_str() == key.as_str());
    let written_name = |model: &Model, node: &Node| {
        Some(model.text_with_variable_names(model.deployment_of(node.process)?.unknown_name.as_ref()?))
    };
    !has_key
        && written_name(&cx.before.model, pair.old) == written_name(cx.model, pair.new)
        && projects.is_some_and(|(was, is)| was.name == is.name && was.source == is.source)
}

/// For a volume whose name the files do not show. The filter leaves out those that no container uses.
fn look_up_volume(new: &Node, key: &Text, target: &str, is_mounted: bool) -> String {
    let mount = if is_mounted { String::new() } else { format!(", and mount it as `{key}:{target}`") };
    let each = if new.host.is_some() { " If it differs between the hosts, use a variable." } else { "" };
    format!(
        "to look up the old volume's real name, run `docker volume ls --filter dangling=false` on each \
         host before you deploy. Write that as `name:` in the volume's declaration{mount}.{each} If this \
         finding remains after that, accept it."
    )
}

/// The compose file may have moved, and a checkout does not take the data along.
fn relative_mount(
    cx: &OneChange<'_>,
    pair: NodePair<'_>,
    written: &str,
    found: &str,
    target: &str,
) -> Option<String> {
    if let Some(folder) = cx.before.model.path_on_host(pair.old, written, Some(found)) {
        return Some(format!("mount the old folder: `{folder}:{target}`."));
    }

    let project = &cx.model.deployment_of(pair.new.process)?.folder;
    let folder = seen_from(project, found);
    let start = if folder.starts_with("../") || path::is_absolute(&folder) { "" } else { "./" };
    let mount = format!("`{start}{folder}:{target}`");
    if cx.before.model.deployment_of(pair.old.process)?.folder == *project {
        return Some(format!("mount the old folder: {mount}."));
    }
    Some(format!(
        "if the compose file also moves on the host, as in a checkout, mount the old folder: {mount}. If it stays \
         in its folder there, keep `{written}:{target}`, and accept this finding."
    ))
}

//! Advice that makes the data of a container outside Kubernetes persistent.

use super::data::KeptDirectories;
use crate::base::prelude::*;
use crate::base::wording::config_form::ConfigForm;

/// Returns the steps that mount a volume, move the data directories to it, and give it the right owner.
///
/// Docker gives a new volume to root unless the image has a folder at its path, and Kafka does not run as root. So the
/// volume is mounted at the image's data folder.
pub(super) fn container_steps(data: &KeptDirectories<'_>, process: &Process) -> Vec<Advice> {
    let user = data.node.image.facts.data_folder.map(|data| data.user);
    let data_folder = data.data_folder();
    let (data_folder_mount, is_already_persistent) =
        (data.data_folder_mount(process), data.is_data_folder_persistent(process));
    let old = if is_already_persistent {
        data_folder_mount
    } else {
        data.intended_mount.and_then(|path| process.mount_at(path))
    };

    let movable_mount = data.movable_mount(process);
    let is_host_folder = old.is_some_and(|mount| matches!(mount.source, MountSource::Bind(..)));
    let needs_host_folder = data.needs_host_folder(old);
    let instead = if data_folder_mount.is_some_and(|mount| mount.path() == data_folder) {
        " instead of the current mount"
    } else {
        ""
    };

    let mount = match old {
        _ if needs_host_folder => Some(format!(
            "Mount a host folder at {data_folder}{instead}. With this image, Kafka cannot write to a new named volume."
        )),
        _ if is_already_persistent => None,
        Some(old) => Some(format!(
            "Mount {} at {data_folder}{instead}.",
            describe_volume_to_mount(data, old, movable_mount.is_some())
        )),
        None => Some(format!(
            "Mount a named volume{instead}: {}.",
            new_volume_clause(data.form, process, data_folder)
        )),
    };
    let subfolder = data.subfolder_of_bitnami().filter(|_| !is_already_persistent && !needs_host_folder);
    let owner_advice = match user {
        None => Some(
            "If this directory does not exist in the image, make Kafka's user the owner of the volume."
                .to_owned(),
        ),
        Some(user) if let Some(subfolder) = subfolder => Some(format!(
            "Bitnami's image stores the data in the subfolder `{subfolder}`, whose files must now be owned by uid {user}."
        )),
        Some(user) if is_host_folder || needs_host_folder => {
            Some(format!("On Linux, the host folder must be owned by uid {user}."))
        }
        Some(_) => None,
    };

    let mut steps = Vec::from_iter(mount.map(Advice::from));
    steps.extend(match movable_mount {
        Some(old) => data.follow_remount(process, old, data_folder),
        None => data.move_to(&path::join(data_folder, subfolder.unwrap_or_default())),
    });
    if let Some(owner_advice) = owner_advice
        && let Some(last) = steps.pop()
    {
        steps.push(last.then(owner_advice));
    }
    steps
}

/// Returns what to mount at the data folder in place of `old`: the same volume or host folder, or an empty one.
/// `has_data` says whether `old` holds the data directories.
///
/// A broker refuses to start with foreign folders in `log.dirs`. `old` has such folders if a volume of the image was
/// mounted inside it, or if Docker has copied the image's programs into it.
fn describe_volume_to_mount(data: &KeptDirectories<'_>, old: &Mount, has_data: bool) -> &'static str {
    let has_only_programs = data.hides_programs_at(old.path()) && !has_data;
    match (&old.source, data.has_image_volume_below(old.path())) {
        (MountSource::Bind(..), true) => "an empty host folder",
        (MountSource::Bind(..), false) => "the host folder",
        (_, false) if !has_only_programs => "the volume",
        _ => "a new volume",
    }
}

/// Returns a clause that mounts a new named volume at `target`. The volume is named after the service, as in
/// `kafka-data`.
fn new_volume_clause(form: ConfigForm, process: &Process, target: &str) -> String {
    let is_plain = |name: &&str| name.chars().all(|c| c.is_ascii_alphanumeric() || "-_.".contains(c));
    let name = format!("{}-data", process.name.known_str().filter(is_plain).unwrap_or("kafka"));
    match form {
        ConfigForm::Compose => format!(
            "add `{name}:{target}` to the `volumes` of the service, and `{name}:` to the top-level `volumes`"
        ),
        ConfigForm::Workflow => format!("add `{name}:{target}` to the `volumes` of the service"),
        ConfigForm::Ansible => format!("add `{name}:{target}` to the `volumes` of the task"),
        _ => format!("add `-v {name}:{target}` before the image"),
    }
}

//! How a container outside Kubernetes keeps its data.

use super::data::KeptDirectories;
use crate::base::prelude::*;
use crate::base::wording::config_form::ConfigForm;

/// Docker gives a new volume to root unless the image has a folder at its path, and Kafka does not run as
/// root. So the data goes to the folder that the image provides.
pub(super) fn in_container(data: &KeptDirectories<'_>, process: &Process) -> Vec<Advice> {
    let user = data.node.image.facts.data_folder.map(|data| data.user);
    let home = data.home();
    let (at_home, is_kept) = (data.at_home(process), data.is_home_kept(process));
    let old = if is_kept { at_home } else { data.meant.and_then(|path| process.mount_at(path)) };

    let carrier = data.carrier(process);
    let is_host_folder = old.is_some_and(|mount| matches!(mount.source, MountSource::Bind(..)));
    let needs_host_folder = data.needs_host_folder(old);
    let instead =
        if at_home.is_some_and(|mount| mount.path() == home) { " instead of the current mount" } else { "" };

    let mount = match old {
        _ if needs_host_folder => Some(format!(
            "Mount a host folder at {home}{instead}. With this image, Kafka cannot write to a new named volume."
        )),
        _ if is_kept => None,
        Some(old) => Some(format!("Mount {} at {home}{instead}.", reused(data, old, carrier.is_some()))),
        None => Some(format!("Mount a named volume{instead}: {}.", new_volume(data.form, process, home))),
    };
    let owner = match user {
        None => Some(
            "If this directory does not exist in the image, make Kafka's user the owner of the volume."
                .to_owned(),
        ),
        Some(user) if is_host_folder || needs_host_folder => {
            Some(format!("On Linux, the host folder must be owned by uid {user}."))
        }
        Some(_) => None,
    };

    let mut steps = Vec::from_iter(mount.map(Advice::from));
    steps.extend(match carrier {
        Some(old) => data.follow(process, old, home),
        None => data.move_to(home),
    });
    if let Some(owner) = owner
        && let Some(last) = steps.pop()
    {
        steps.push(last.then(owner));
    }
    steps
}

/// What to mount in place of `old`. A broker refuses to start with other folders in `log.dirs`: the `data` that the
/// volume of the image has left in one above it, or the programs that Docker has copied into a volume.
fn reused(data: &KeptDirectories<'_>, old: &Mount, has_data: bool) -> &'static str {
    let has_only_programs = data.must_leave(old.path()) && !has_data;
    match (&old.source, data.is_hidden(old.path())) {
        (MountSource::Bind(..), true) => "an empty host folder",
        (MountSource::Bind(..), false) => "the host folder",
        (_, false) if !has_only_programs => "the volume",
        _ => "a new volume",
    }
}

fn new_volume(form: ConfigForm, process: &Process, target: &str) -> String {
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

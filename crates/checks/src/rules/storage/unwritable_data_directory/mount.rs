//! KL306: a folder of root to which a script in a container writes, and data on a read-only mount.
//!
//! Source: moby `daemon/volumes_unix.go`, which makes missing host folders.

use crate::base::prelude::*;
use crate::base::wording::command::path_argument;
use kraftlint_knowledge::image;

pub(crate) fn check(cx: &OneDeployment<'_>, out: &mut Sink) {
    for process in cx.deployment.processes.iter().filter(|s| s.build.is_none() && s.user.is_none()) {
        out.extend(folder_of_root(cx, process));
    }
}

/// A log directory that is itself mounted with `:ro`.
pub(crate) fn read_only(cx: &OneNode<'_>, out: &mut Sink) {
    let mounts = cx.process_of(cx.node).into_iter().flat_map(|process| &process.mounts);
    let is_data = |target: &str| {
        cx.node
            .data_dirs()
            .is_some_and(|dirs| dirs.iter().any(|dir| dir.path == target.trim_end_matches('/')))
    };
    for mount in mounts.filter(|mount| mount.read_only && is_data(mount.target.as_str())) {
        let message =
            format!("{} cannot write its data, because {} is read-only", cx.node.title(), mount.target);
        let finding = Finding::at(Code::KL306, mount.target.slice(), message)
            .label("the data directory")
            .help(
                "Make the mount writable: remove `:ro`, `read_only` or `readOnly`. Otherwise, Kafka \
                 cannot start.",
            )
            .key("log.dirs");
        out.push(finding);
    }
}

/// A script that writes to a host folder that Docker has to create.
fn folder_of_root(cx: &OneDeployment<'_>, process: &Process) -> Option<Finding> {
    if !process.has_command() || process.mounts.is_empty() {
        return None;
    }

    let image = process.image.as_ref()?;
    let known = image::recognise(image, &cx.settings_of_process(process).images);
    let contents = known.facts.contents(image.as_str(), known.versions)?;

    let script = &process.started().script;
    let written = script.commands.iter().filter(|c| !c.only_starts_commands).flat_map(|c| &c.writes);
    written.filter(|file| file.known_str().is_some()).find_map(|file| {
        let mount = process.mount_at(file.as_str())?;
        let MountSource::Bind(source, Some(folder)) = &mount.source else { return None };
        if !cx.model.paths.new_folders.contains(folder) {
            return None;
        }

        let user = contents.user;
        let message = format!(
            "on Linux, {process} cannot write {file} if Docker has to create the host folder {source}"
        );
        let finding = Finding::at(Code::KL306, source.slice(), message)
            .label("does not exist in this checkout")
            .related_text(file, "written here")
            .help(format!(
                "Docker creates a missing folder as root, but this image runs commands as user {user}. \
                 Before starting the container, run `mkdir -p {0} && sudo chown {user} {0}` on the host. \
                 {1}",
                path_argument(source.as_str()),
                super::if_only_on_host(cx.deployment)
            ))
            .key("volumes");
        Some(finding)
    })
}

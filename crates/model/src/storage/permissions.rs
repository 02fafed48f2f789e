//! Whether the init containers of a pod may make its disks writable.

use crate::deployments::process::Process;
use kraftlint_knowledge::image::recognise;
use kraftlint_knowledge::script::{self, Command};
use kraftlint_reading::container::{Mount, MountKind};
use kraftlint_reading::source::path;

/// The programs that set owners or modes, or copy them from elsewhere.
const PERMISSION_TOOLS: [&str; 8] = ["chgrp", "chmod", "chown", "install", "mount", "rsync", "tar", "umask"];

const ROOT_UID: u32 = 0;

impl Process {
    /// Whether an init container of this process may change who can write to a disk. Only root can, as a new disk belongs to root.
    pub fn init_may_change_permissions(&self) -> bool {
        // The init containers of a patched pod are not read.
        let has_unread_init_containers = self.has_pre_start && self.init_containers.is_empty();
        has_unread_init_containers || self.init_containers.iter().any(may_change_permissions)
    }
}

/// Returns `true` if the init container mounts a disk, may run as root, and may run a command that sets permissions.
fn may_change_permissions(init: &Process) -> bool {
    if !init.mounts.iter().any(may_be_disk) || !may_be_root(init) {
        return false;
    }
    // Without `command`, the entrypoint of its image runs, and that is unknown.
    init.entrypoint.is_none() || init.actions().commands.iter().any(may_set_permissions)
}

/// Returns `true` for a writable volume or host folder.
fn may_be_disk(mount: &Mount) -> bool {
    !mount.read_only && matches!(mount.kind, MountKind::Volume(Some("volume" | "bind")))
}

/// Returns `false` if the container's `user`, or else its image, is known to select another user than root.
fn may_be_root(init: &Process) -> bool {
    if let Some(user) = &init.user {
        return user.known_str().is_none_or(|user| user.split(':').next() == Some("0"));
    }
    let Some(reference) = init.image.as_ref().filter(|_| init.build.is_none()) else { return true };
    let image = recognise(reference, &[]);
    let facts = image.facts;
    image.is_before_3_0
        || facts.contents(reference.as_str(), image.versions).is_none_or(|contents| contents.user == ROOT_UID)
}

/// Returns `true` if the command sets owners or modes, or runs an unknown program.
fn may_set_permissions(command: &Command) -> bool {
    if command.only_starts_commands || command.words.is_empty() {
        return false;
    }
    let program = command.program();
    let is_known_program = script::is_utility(program) || script::is_kafka_tool(program);
    // `mkdir -m 777` sets a mode, and `cp -a` and `cp -p` copy owners and modes.
    let has_mode =
        program == "mkdir" && command.texts().any(|word| word.starts_with('-') && word.contains('m'));
    let keeps_owners =
        program == "cp" && command.texts().any(|word| word.starts_with('-') && word.contains(['a', 'p']));
    !is_known_program
        || has_mode
        || keeps_owners
        || command.texts().any(|word| PERMISSION_TOOLS.contains(&path::file_name(word)))
}

//! The tests with which the command of a container decides whether to run the start script of its image.

use super::view::Container;
use crate::shared::prelude::*;
use knowledge::image::scripts::mentions_entrypoint;
use reading::source::Kind;
use reading::text::Holes as _;

/// An image brings its own folders below these.
const SYSTEM_FOLDERS: [&str; 6] = ["/bitnami", "/etc", "/opt", "/tmp", "/usr", "/var"];

/// Whether the entrypoint only runs after a test of a file or folder that the container is not known to have.
pub(super) fn depends_on_unseen_file(container: &Container<'_>, script: &Script) -> bool {
    let is_guarded = |command: &Command| command.is_conditional && command.texts().any(mentions_entrypoint);
    if !script.commands.iter().any(is_guarded) {
        return false;
    }

    // Whoever stops with an error expects the file, as with certificates that a script generates.
    let is_expected =
        script.commands.iter().any(|command| command.program() == "exit" && !command.has_word("0"));
    let tests = script.commands.iter().filter(|command| matches!(command.program(), "[" | "[[" | "test"));
    for test in tests {
        for (option, path) in test.texts().zip(test.texts().skip(1)) {
            let is_there = match option {
                "-d" => may_have_folder(container, path),
                "-e" | "-f" | "-r" | "-s" | "-x" => may_have_file(container, path, is_expected),
                _ => true,
            };
            if !is_there {
                return true;
            }
        }
    }
    false
}

fn may_have_folder(container: &Container<'_>, folder: &str) -> bool {
    folder.has_hole()
        || SYSTEM_FOLDERS.iter().any(|system| path::is_below(folder, system))
        || container.mount_at(folder).is_some()
}

fn may_have_file(container: &Container<'_>, file: &str, is_expected: bool) -> bool {
    let Some(mount) = container.mount_at(file) else {
        return file.has_hole() || file.contains("/bin/") || mentions_entrypoint(file);
    };
    if mount.beside().is_some_and(|source| container.files.kind(source) == Kind::File) {
        return true;
    }

    // In place of a missing file, Docker mounts a folder.
    let is_folder = container.mounts().any(|mount| mount.target.as_str() == file && mount.beside().is_some());
    is_expected && !is_folder
}

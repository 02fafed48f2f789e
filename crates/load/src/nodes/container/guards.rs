//! Checks the file tests, such as `[ -f /certs/kafka.jks ]`, by which a container's command decides whether to run the image's entrypoint.

use super::view::ContainerView;
use crate::shared::prelude::*;
use kraftlint_knowledge::image::scripts::mentions_entrypoint;
use kraftlint_reading::text::Holes as _;

/// The folders below which an image may have folders of its own.
const SYSTEM_FOLDERS: [&str; 8] = ["/bitnami", "/etc", "/home", "/opt", "/run", "/tmp", "/usr", "/var"];

/// The folders into which Docker or the image puts files directly.
const FILLED_FOLDERS: [&str; 2] = ["/etc", "/run/secrets"];

/// Returns `true` if `script` runs the entrypoint conditionally, and tests for a file or folder that nothing seems to provide.
pub(super) fn depends_on_unseen_file(container: &ContainerView<'_>, script: &Script) -> bool {
    let is_guarded = |command: &Command| command.is_conditional && command.texts().any(mentions_entrypoint);
    if !script.commands.iter().any(is_guarded) {
        return false;
    }

    let may_exit_with_error =
        script.commands.iter().any(|command| command.program() == "exit" && !command.has_word("0"));
    for test in script.commands.iter().filter(|command| script::is_test_command(command)) {
        for (option, path) in test.texts().zip(test.texts().skip(1)) {
            let is_unseen = match option {
                "-d" => !may_have_folder(container, path),
                "-e" | "-f" | "-r" | "-s" | "-x" => !may_have_file(container, path, may_exit_with_error),
                _ => false,
            };
            if is_unseen && !path.has_hole() {
                return true;
            }
        }
    }
    false
}

/// Returns `true` if `folder` may be part of the image, or is in or above a mount.
fn may_have_folder(container: &ContainerView<'_>, folder: &str) -> bool {
    SYSTEM_FOLDERS.iter().any(|system| path::is_below(folder, system))
        || container.mount_at(folder).is_some()
        || container.mounts().any(|mount| path::is_below(mount.target.as_str(), folder))
}

/// Returns `true` if the image or a mount may provide `file`.
///
/// `may_exit_with_error` says whether the script has an `exit` other than `exit 0`.
fn may_have_file(container: &ContainerView<'_>, file: &str, may_exit_with_error: bool) -> bool {
    let Some(mount) = container.mount_at(file) else {
        let may_be_program_of_image = file.contains("/bin/") || mentions_entrypoint(file);
        return FILLED_FOLDERS.contains(&path::parent(file)) || may_be_program_of_image;
    };
    if mount.source_in_project().is_some_and(|source| container.files.kind(source) == Kind::File) {
        return true;
    }

    // In place of a missing file, Docker mounts a folder.
    let is_folder =
        container.mounts().any(|mount| mount.target.as_str() == file && mount.source_in_project().is_some());
    // A script that exits with an error expects the file to exist, such as a certificate that is generated before the start.
    may_exit_with_error && !is_folder
}

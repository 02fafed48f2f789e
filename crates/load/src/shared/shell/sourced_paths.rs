//! Finds the checked file that a script on a host sources, or that a systemd unit names as its `EnvironmentFile=`.

use super::resolved::{ShellDirectory, is_on_host};
use crate::shared::prelude::*;
use kraftlint_reading::text::{HOLE, Holes as _};

/// The most `source` commands that are followed from one script, including those in the sourced files.
pub(crate) const MAX_SOURCED_FILES: usize = 16;

/// Returns the path in `source FILE`, or `None` for any other command. The path may have holes.
pub(crate) fn written_path(command: &Command) -> Option<&str> {
    command.texts().nth(1).filter(|_| matches!(command.program(), "." | "source"))
}

/// Returns the file that `command` sources on the host whose files are in `host_folder`. `earlier` are the commands before it.
pub(crate) fn find_sourced_file(
    reader: &Reader<'_>,
    command: &Command,
    earlier: &[Command],
    host_folder: &str,
) -> Option<String> {
    let written = written_path(command)?;
    let script = reader.sources.name(command.span.file);
    let changes =
        earlier.iter().filter(|command| command.program() == "cd").filter_map(|cd| cd.texts().next_back());
    let file = changes.fold(ShellDirectory::default(), |folder, target| folder.enter(target)).enter(written);

    // An unknown first folder, as in `"$(dirname "$0")/cluster.env"`, is usually that of the script.
    let is_relative = !is_on_host(&file.path_from_base) && !file.path_from_base.has_hole();
    if is_relative
        && let Some(path) =
            file.candidate_folders(script).into_iter().find(|path| reader.files.kind(path) == Kind::File)
    {
        return Some(path);
    }
    let known_end =
        written.rsplit_once(HOLE).map_or(Some(written), |(_, rest)| Some(rest.split_once('/')?.1))?;
    find_copy(reader, known_end.trim_start_matches(['/', '~']), host_folder, path::parent(script))
}

/// Returns the checked copy of the file that a host has at `relative_path`.
///
/// `etc/default/kafka` is searched for as `etc/default/kafka`, `default/kafka` and `kafka`: first in `host_folder` and above it, then in
/// `script_folder`.
pub(crate) fn find_copy(
    reader: &Reader<'_>,
    relative_path: &str,
    host_folder: &str,
    script_folder: &str,
) -> Option<String> {
    let suffixes = std::iter::successors(Some(relative_path), |rest| Some(rest.split_once('/')?.1));
    let common_ancestor = path::common_folder(host_folder, script_folder);
    let folders = path::upwards(host_folder)
        .take_while(|folder| folder.len() >= common_ancestor.len())
        .chain([script_folder]);

    let mut files = folders.flat_map(|folder| suffixes.clone().map(move |suffix| path::join(folder, suffix)));
    files.find(|file| reader.files.kind(file) == Kind::File)
}

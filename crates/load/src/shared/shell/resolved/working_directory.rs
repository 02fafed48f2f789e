//! Tracks the working directory of a shell, and maps it to folders of the repository.

use kraftlint_reading::source::{Span, path};
use kraftlint_reading::text::HOLE;

/// The working directory after logging in to another host.
const HOME: &str = "~";

/// The working directory of a shell, relative to the folder in which the shell started.
#[derive(Clone, Default)]
pub(crate) struct ShellDirectory {
    /// The full path, which may have holes. It begins with `/` or `~` if the script names a location on its host.
    pub(crate) path: String,
    /// The part of the path after the last unknown base folder, such as `kafka` for `cd "$ROOT/kafka"`.
    ///
    /// Such a base is usually the folder of the script or the repository root.
    // RENAME path_from_base
    pub(crate) way: String,
    /// `path_from_base` starts at an unknown base folder, rather than where the shell started.
    // RENAME has_unknown_base
    pub(crate) is_guessed: bool,
    /// The span of the unknown base folder, if a `cd` names it.
    // RENAME unknown_base_span
    pub(crate) unknown_start: Option<Span>,
    /// One of the `cd` commands that lead here may not run.
    pub(crate) is_conditional: bool,
    /// The span of the argument of the last `cd`.
    pub(crate) place: Option<Span>,
}

impl ShellDirectory {
    pub(super) fn home() -> ShellDirectory {
        ShellDirectory { path: HOME.to_owned(), ..ShellDirectory::default() }
    }

    /// Returns the working directory after `cd target`.
    pub(crate) fn enter(&self, target: &str) -> ShellDirectory {
        let path = path_on_host(&self.path, target);
        // `cd "$ROOT"` and `cd "$ROOT/kafka"` start from a new, unknown base.
        if let Some(rest) = target.strip_prefix(HOLE)
            && (rest.is_empty() || rest.starts_with('/'))
        {
            let way = path::normalise(rest.trim_start_matches('/'));
            return ShellDirectory { path, way, is_guessed: true, ..ShellDirectory::default() };
        }
        ShellDirectory { path, way: path_on_host(&self.way, target), place: None, ..*self }
    }

    /// Returns the working directory after a change to an unknown folder, such as `popd` without a `pushd`.
    pub(super) fn enter_unknown(&self) -> ShellDirectory {
        let way = HOLE.to_string();
        ShellDirectory { path: path_on_host(&self.path, &way), way, ..*self }
    }

    /// Returns the folders of the repository that this directory may be, the most likely first.
    ///
    /// The file `script` is assumed to be run from its own folder or from one above it.
    // RENAME candidate_folders
    pub(crate) fn candidates(&self, script: &str) -> Vec<String> {
        // A folder on a host, such as `/opt/kafka`, is assumed to be a copy of the folder `kafka` or of the whole project.
        let relative_paths = if is_on_host(&self.way) {
            vec![path::file_name(&self.way), ""]
        } else {
            vec![self.way.as_str()]
        };

        let mut folders = Vec::new();
        for relative_path in relative_paths {
            folders.extend(path::folders_above(script).map(|base| path::join(base, relative_path)));
        }
        folders
    }
}

/// Returns `true` if `path` starts with `/` or `~`, so that it is on a host rather than in the repository.
pub(crate) fn is_on_host(path: &str) -> bool {
    path.starts_with(['/', '~'])
}

/// Resolves `target` against `folder` as a shell does: a target that starts with `/` or `~` does not depend on `folder`.
// RENAME resolve_shell_path
pub(crate) fn path_on_host(folder: &str, target: &str) -> String {
    path::join(if is_on_host(target) { "" } else { folder }, target)
}

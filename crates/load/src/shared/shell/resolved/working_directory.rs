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
    pub(crate) path_from_base: String,
    /// `path_from_base` starts at an unknown base folder, rather than where the shell started.
    pub(crate) has_unknown_base: bool,
    /// The span of the unknown base folder, if a `cd` names it.
    pub(crate) unknown_base_span: Option<Span>,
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
        let path = resolve_shell_path(&self.path, target);
        // `cd "$ROOT"` and `cd "$ROOT/kafka"` start from a new, unknown base.
        if let Some(rest) = target.strip_prefix(HOLE)
            && (rest.is_empty() || rest.starts_with('/'))
        {
            let path_from_base = path::normalise(rest.trim_start_matches('/'));
            return ShellDirectory {
                path,
                path_from_base,
                has_unknown_base: true,
                ..ShellDirectory::default()
            };
        }
        ShellDirectory {
            path,
            path_from_base: resolve_shell_path(&self.path_from_base, target),
            place: None,
            ..*self
        }
    }

    /// Returns the working directory after a change to an unknown folder, such as `popd` without a `pushd`.
    pub(super) fn enter_unknown(&self) -> ShellDirectory {
        let path_from_base = HOLE.to_string();
        ShellDirectory { path: resolve_shell_path(&self.path, &path_from_base), path_from_base, ..*self }
    }

    /// Returns the folders of the repository that this directory may be, the most likely first.
    ///
    /// The file `script` is assumed to be run from its own folder or from one above it.
    pub(crate) fn candidate_folders(&self, script: &str) -> Vec<String> {
        // A folder on a host, such as `/opt/kafka`, is assumed to be a copy of the folder `kafka` or of the whole project.
        let relative_paths = if is_on_host(&self.path_from_base) {
            vec![path::file_name(&self.path_from_base), ""]
        } else {
            vec![self.path_from_base.as_str()]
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
pub(crate) fn resolve_shell_path(folder: &str, target: &str) -> String {
    path::join(if is_on_host(target) { "" } else { folder }, target)
}

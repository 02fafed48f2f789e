//! Resolves relative paths that are written with backslashes, such as `..\kafka.env`.
//!
//! compose-go joins a path to its folder with Go's `filepath.Join` (`paths/resolve.go`, `paths/unix.go`). On Windows, both kinds of slash
//! separate folders. Elsewhere a backslash is part of a name, so the file is not found. The rules always get the file that was meant.

use super::options::ProjectView;
use super::problem::{ComposeProblem, WindowsPath};
use super::project_loader::ProjectLoader;
use crate::source::path;
use crate::text::Text;

/// How Compose uses a path.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(super) enum PathUse {
    /// Compose itself needs the file, as for `env_file` or `include`.
    Reference,
    /// The path is the source of a mount.
    Mount,
}

/// Returns the path that `written` is meant to refer to, and reports a problem if it exists with backslashes read as separators.
///
/// `joined` is `written` joined to its folder, with the backslashes left as they are.
pub(super) fn resolve_backslashes(
    state: &mut ProjectLoader<'_, '_>,
    written: &Text,
    joined: String,
    usage: PathUse,
) -> String {
    let is_windows_path = written.known_str().is_some_and(is_relative_with_backslash);
    if !is_windows_path || state.view == ProjectView::Compose {
        return joined;
    }

    let with_slashes = path::normalise(&joined.replace('\\', "/"));
    if state.file_cache.exists(&with_slashes) {
        let span = written.span();
        let path =
            WindowsPath { span, written: written.as_str().to_owned(), is_mounted: usage == PathUse::Mount };
        state.problems.add(span, ComposeProblem::WindowsPath(path));
        return with_slashes;
    }

    // A file may really be called `odd\name.env`. A folder with such a name is ignored, because Docker creates one for a missing mount.
    let has_backslash_in_name = state.file_cache.exists(&joined) && !state.file_cache.is_folder(&joined);
    if has_backslash_in_name { joined } else { with_slashes }
}

fn is_relative_with_backslash(written: &str) -> bool {
    let has_drive = written.as_bytes().get(1) == Some(&b':');
    written.contains('\\') && !written.starts_with(['/', '\\', '~']) && !has_drive
}

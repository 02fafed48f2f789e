//! Relative paths that are written with backslashes.
//!
//! compose-go joins a path to its folder with Go's `filepath.Join` (`paths/resolve.go`, `paths/unix.go`). On Windows, both kinds of slash
//! separate folders. Elsewhere a backslash is part of a name, so the file is not found. Rules get the file that was meant, on each system.

use super::options::ProjectView;
use super::problem::{ComposeProblem, WindowsPath};
use super::project_loader::ProjectLoader;
use crate::source::path;
use crate::text::Text;

/// What a path is for.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(super) enum PathUse {
    /// Compose itself needs the file.
    Reference,
    /// It is the source of a mount.
    Mount,
}

/// The path that is meant by `written`; `joined` is its location if backslashes are parts of names.
pub(super) fn follow(
    state: &mut ProjectLoader<'_, '_>,
    written: &Text,
    joined: String,
    usage: PathUse,
) -> String {
    let is_relative = written.known().is_some_and(is_relative_with_backslash);
    if !is_relative || state.view == ProjectView::Compose {
        return joined;
    }

    let meant = path::normalise(&joined.replace('\\', "/"));
    if state.store.is_there(&meant) {
        let span = written.span();
        let path =
            WindowsPath { span, written: written.as_str().to_owned(), is_mounted: usage == PathUse::Mount };
        state.problems.add(span, ComposeProblem::WindowsPath(path));
        return meant;
    }

    // A folder with such a name is what Docker creates for a mount that it does not find.
    let has_backslash_in_name = state.store.is_there(&joined) && !state.store.is_folder(&joined);
    if has_backslash_in_name { joined } else { meant }
}

fn is_relative_with_backslash(written: &str) -> bool {
    let has_drive = written.as_bytes().get(1) == Some(&b':');
    written.contains('\\') && !written.starts_with(['/', '\\', '~']) && !has_drive
}

//! Relative paths that are written with backslashes.
//!
//! compose-go joins a path to its folder with Go's `filepath.Join` (`paths/resolve.go`, `paths/unix.go`). On Windows, both kinds of slash
//! separate folders. Elsewhere a backslash is part of a name, so the file is not found. Rules get the file that was meant, on each system.

use super::loading::Loading;
use super::options::View;
use super::problem::Problem;
use crate::source::{Span, path};
use crate::text::Text;

/// `Problem` is released and cannot gain a variant, so these are kinds of `MissingReference`, which they are outside Windows.
pub(super) const REFERENCE: &str = "Windows path";
pub(super) const MOUNT: &str = "mounted Windows path";

/// A path that only leads to its file or folder on Windows.
#[derive(Debug, Clone, Copy)]
pub struct WindowsPath<'p> {
    /// Its place.
    pub span: Span,
    /// The path with its backslashes.
    pub written: &'p str,
    /// It is the source of a mount. Otherwise Compose itself needs it.
    pub is_mounted: bool,
}

impl WindowsPath<'_> {
    /// `None` if the problem is another one.
    pub fn of(problem: &Problem) -> Option<WindowsPath<'_>> {
        let Problem::MissingReference { span, path, what } = problem else { return None };
        let found = WindowsPath { span: *span, written: path, is_mounted: *what == MOUNT };
        [REFERENCE, MOUNT].contains(what).then_some(found)
    }
}

/// The path that is meant by `written`; `joined` is its location if backslashes are parts of names.
pub(super) fn follow(
    state: &mut Loading<'_, '_>,
    written: &Text,
    joined: String,
    what: &'static str,
) -> String {
    let is_relative = written.known().is_some_and(is_relative_with_backslash);
    if !is_relative || state.view == View::Compose {
        return joined;
    }

    let meant = path::normalise(&joined.replace('\\', "/"));
    if state.store.is_there(&meant) {
        let span = written.span();
        state.problems.add(span, Problem::MissingReference { span, path: written.as_str().to_owned(), what });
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

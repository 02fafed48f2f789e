//! The working directory of a shell.

use kraftlint_reading::source::{Span, path};
use kraftlint_reading::text::HOLE;

/// The folder in which a login on another host begins.
const HOME: &str = "~";

/// Where a shell is, seen from the folder in which it began.
#[derive(Clone, Default)]
pub(crate) struct ShellDirectory {
    /// All of its path, with holes. It is absolute or begins with `~` if the script says where it is on its host.
    pub(crate) path: String,
    /// The part of the path behind the last unknown folder, which is usually that of the script or of the repository.
    pub(crate) way: String,
    /// The way begins at such an unknown folder.
    pub(crate) is_guessed: bool,
    /// Where that unknown folder is written, if a `cd` names it.
    pub(crate) unknown_start: Option<Span>,
    /// A `cd` on the way may not run.
    pub(crate) is_conditional: bool,
    /// Where the argument of the last `cd` is written.
    pub(crate) place: Option<Span>,
}

impl ShellDirectory {
    pub(super) fn home() -> ShellDirectory {
        ShellDirectory { path: HOME.to_owned(), ..ShellDirectory::default() }
    }

    /// Where `cd written` leads from here.
    pub(crate) fn enter(&self, written: &str) -> ShellDirectory {
        let path = path_on_host(&self.path, written);
        let below_unknown =
            written.strip_prefix(HOLE).filter(|rest| rest.is_empty() || rest.starts_with('/'));
        match below_unknown {
            Some(rest) => {
                let way = path::normalise(rest.trim_start_matches('/'));
                ShellDirectory { path, way, is_guessed: true, ..ShellDirectory::default() }
            }
            None => ShellDirectory { path, way: path_on_host(&self.way, written), place: None, ..*self },
        }
    }

    /// A folder of which nothing is known, as after a `popd` without a `pushd`.
    pub(super) fn lost(&self) -> ShellDirectory {
        let way = HOLE.to_string();
        ShellDirectory { path: path_on_host(&self.path, &way), way, ..*self }
    }

    /// The folders of the repository that it may be, the likeliest first. People run a `script` from its folder, or from one above it.
    pub(crate) fn candidates(&self, script: &str) -> Vec<String> {
        // A folder on a server is a copy of one in the repository, or of the whole.
        let ways = if is_on_host(&self.way) {
            vec![path::file_name(&self.way), ""]
        } else {
            vec![self.way.as_str()]
        };

        let mut folders = Vec::new();
        for way in ways {
            folders.extend(path::folders_above(script).map(|start| path::join(start, way)));
        }
        folders
    }
}

/// Is this a path on a host, and not one in the repository?
pub(crate) fn is_on_host(path: &str) -> bool {
    path.starts_with(['/', '~'])
}

/// The path that `written` leads to from `folder`.
pub(crate) fn path_on_host(folder: &str, written: &str) -> String {
    path::join(if is_on_host(written) { "" } else { folder }, written)
}

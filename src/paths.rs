//! Locates the paths that the user gives: their real location, the working directory, and the git work tree around them.

use std::path::{Path, PathBuf};

use kraftlint_reading::source::{Role, fs, path, role_of};

pub(crate) fn working_directory() -> Option<PathBuf> {
    fs::canonicalize(".").ok()
}

/// The true path of `root`, for a file of its folder. Standard input may replace a file that does not exist yet.
pub(crate) fn folder_of(root: &str) -> Option<PathBuf> {
    let existing =
        |path: &Path| fs::canonicalize(if path.as_os_str().is_empty() { Path::new(".") } else { path });
    let real = Path::new(root).ancestors().find_map(|path| existing(path).ok())?;
    if fs::is_dir(&real) { Some(real) } else { real.parent().map(Path::to_owned) }
}

/// The top of the git work tree that holds `root`.
pub(crate) fn work_tree(root: &str) -> Option<PathBuf> {
    folder_of(root)?.ancestors().find(|a| fs::exists(a.join(".git"))).map(Path::to_owned)
}

/// False for the names of configuration files.
pub(crate) fn may_be_log(name: &str) -> bool {
    matches!(role_of(name), None | Some(Role::Lookalike))
}

/// `server.log.1` is, but `compose.log.yml` is not.
pub(crate) fn is_named_like_log(name: &str) -> bool {
    may_be_log(name) && path::file_name(name).split('.').skip(1).any(|ending| matches!(ending, "log" | "out"))
}

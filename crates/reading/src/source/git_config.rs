//! The settings of git that decide which files it ignores: `core.excludesFile` and `core.ignoreCase`.
//!
//! git itself evaluates its configuration. If it is not installed, both settings have their defaults.

use std::env;
use std::path::{Path, PathBuf};

use gix_glob::pattern::Case;

use super::git_command::{is_true_value, run_git, split_records, to_trimmed_text};
use super::{fs, native};
use crate::words::contains_any;

/// Where git keeps the data of a work tree.
pub(super) struct GitFolders {
    /// The git directory of this work tree, usually `.git`.
    git_dir: PathBuf,
    /// The git directory that a linked work tree shares with the main one. For any other work tree, this equals `git_dir`.
    pub(super) common: PathBuf,
}

impl GitFolders {
    /// Returns the git directories of the work tree at `top`, or `None` if that folder has no `.git`.
    pub(super) fn of_work_tree(top: &Path) -> Option<GitFolders> {
        let dot_git = top.join(".git");
        if !fs::exists(&dot_git) {
            return None;
        }

        // In a linked work tree and in a submodule, `.git` is a file that names the folder.
        let git_dir = match to_trimmed_text(&fs::read_regular(&dot_git)).strip_prefix("gitdir: ") {
            Some(folder) => top.join(folder),
            None => dot_git,
        };
        let common = git_dir.join(to_trimmed_text(&fs::read_regular(&git_dir.join("commondir"))));
        Some(GitFolders { git_dir, common })
    }
}

/// The settings of one work tree.
pub(super) struct GitConfig {
    /// The value of `core.excludesFile`, or its default.
    pub(super) global_ignore_file: Option<PathBuf>,
    /// Whether patterns match in any letter case, from `core.ignoreCase`.
    pub(super) case: Case,
}

impl GitConfig {
    /// Reads the settings of the work tree whose top-level folder is `top`.
    pub(super) fn read(top: &Path, folders: &GitFolders) -> GitConfig {
        let mut config = GitConfig { global_ignore_file: user_config_file("ignore"), case: Case::Sensitive };
        // Starting git takes a large share of the time of a small check, so it is avoided if the defaults apply.
        if !config_files(top, folders).any(|file| may_change_ignore_settings(&file)) {
            return config;
        }

        let arguments = ["config", "-z", "--get-regexp", r"^core\.(excludesfile|ignorecase)$"];
        let settings = run_git(&native::from_system(top), &arguments).unwrap_or_default();
        for setting in split_records(&settings) {
            // A key without a value means `true`.
            match setting.split_once('\n').unwrap_or((setting, "true")) {
                ("core.ignorecase", value) => {
                    config.case = if is_true_value(value) { Case::Fold } else { Case::Sensitive };
                }
                (_, file) => config.global_ignore_file = resolve_configured_path(top, file),
            }
        }
        config
    }
}

/// Returns the files from which git takes its settings, without the files that they include.
fn config_files(top: &Path, folders: &GitFolders) -> impl Iterator<Item = PathBuf> {
    let file_from_variable = |name| path_variable(name).map(|file| top.join(file));
    let files = [
        file_from_variable("GIT_CONFIG_SYSTEM").or(Some("/etc/gitconfig".into())),
        file_from_variable("GIT_CONFIG_GLOBAL").or_else(|| Some(home()?.join(".gitconfig"))),
        user_config_file("config"),
        Some(folders.common.join("config")),
        Some(folders.git_dir.join("config.worktree")),
    ];
    files.into_iter().flatten()
}

/// Returns `true` if `config_file` mentions one of the two settings, or includes another file.
fn may_change_ignore_settings(config_file: &Path) -> bool {
    let text = to_trimmed_text(&fs::read_regular(config_file)).to_ascii_lowercase();
    contains_any(&text, &["excludesfile", "ignorecase", "[include"])
}

/// Resolves the path in a setting as git does: `~/` is the home folder, and a relative path starts at the top of the work tree.
fn resolve_configured_path(top: &Path, file: &str) -> Option<PathBuf> {
    match file.strip_prefix("~/") {
        Some(in_home) => Some(home()?.join(in_home)),
        None => Some(top.join(file)),
    }
}

/// Returns the path of the file `name` in `~/.config/git`, or wherever `XDG_CONFIG_HOME` moves that folder.
fn user_config_file(name: &str) -> Option<PathBuf> {
    let config_home = path_variable("XDG_CONFIG_HOME").or_else(|| Some(home()?.join(".config")))?;
    Some(config_home.join("git").join(name))
}

/// Returns the user's home folder. git prefers `HOME` on Windows, too.
fn home() -> Option<PathBuf> {
    path_variable("HOME").or_else(|| path_variable("USERPROFILE"))
}

/// Returns the path in the environment variable `name`, unless it is unset or empty.
fn path_variable(name: &str) -> Option<PathBuf> {
    env::var_os(name).filter(|value| !value.is_empty()).map(PathBuf::from)
}

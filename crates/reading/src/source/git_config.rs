//! The settings of git that decide which files it ignores: `core.excludesFile` and `core.ignoreCase`.
//!
//! git itself evaluates its configuration. If it is not installed, both settings have their defaults.

use std::env;
use std::path::{Path, PathBuf};

use gix_glob::pattern::Case;

use super::git_command::{git, is_true, line, records};
use super::{fs, native};
use crate::words::contains_any;

/// Where git keeps the data of a work tree.
pub(super) struct GitFolders {
    own: PathBuf,
    /// What a linked work tree shares with the main one. For any other work tree, it is its own folder.
    pub(super) common: PathBuf,
}

impl GitFolders {
    /// `None` unless `top` is the top of a work tree.
    pub(super) fn of_work_tree(top: &Path) -> Option<GitFolders> {
        let dot_git = Some(top.join(".git")).filter(|dot_git| fs::exists(dot_git))?;
        // In a linked work tree and in a submodule, `.git` is a file that names the folder.
        let own = match line(&fs::read_regular(&dot_git)).strip_prefix("gitdir: ") {
            Some(folder) => top.join(folder),
            None => dot_git,
        };
        let common = own.join(line(&fs::read_regular(&own.join("commondir"))));
        Some(GitFolders { own, common })
    }
}

/// The settings of one work tree.
pub(super) struct GitConfig {
    pub(super) global_ignore_file: Option<PathBuf>,
    pub(super) case: Case,
}

impl GitConfig {
    pub(super) fn read(top: &Path, folders: &GitFolders) -> GitConfig {
        let mut config = GitConfig { global_ignore_file: user_file("ignore"), case: Case::Sensitive };
        // Starting git takes a good part of the time of a small check.
        if !config_files(top, folders).any(|file| may_have_settings(&file)) {
            return config;
        }

        let arguments = ["config", "-z", "--get-regexp", r"^core\.(excludesfile|ignorecase)$"];
        let settings = git(&native::from_system(top), &arguments).unwrap_or_default();
        for setting in records(&settings) {
            // A key without a value means `true`.
            match setting.split_once('\n').unwrap_or((setting, "true")) {
                ("core.ignorecase", value) => {
                    config.case = if is_true(value) { Case::Fold } else { Case::Sensitive };
                }
                (_, file) => config.global_ignore_file = resolve(top, file),
            }
        }
        config
    }
}

/// The files from which git takes its settings, without those that they include.
fn config_files(top: &Path, folders: &GitFolders) -> impl Iterator<Item = PathBuf> {
    let named_by = |name| variable(name).map(|file| top.join(file));
    let files = [
        named_by("GIT_CONFIG_SYSTEM").or(Some("/etc/gitconfig".into())),
        named_by("GIT_CONFIG_GLOBAL").or_else(|| Some(home()?.join(".gitconfig"))),
        user_file("config"),
        Some(folders.common.join("config")),
        Some(folders.own.join("config.worktree")),
    ];
    files.into_iter().flatten()
}

fn may_have_settings(config_file: &Path) -> bool {
    let text = line(&fs::read_regular(config_file)).to_ascii_lowercase();
    contains_any(&text, &["excludesfile", "ignorecase", "[include"])
}

/// The file that a setting names. git reads it from the top of the work tree.
fn resolve(top: &Path, file: &str) -> Option<PathBuf> {
    match file.strip_prefix("~/") {
        Some(in_home) => Some(home()?.join(in_home)),
        None => Some(top.join(file)),
    }
}

/// One of the user's files in `~/.config/git`, or wherever `XDG_CONFIG_HOME` moves that folder.
fn user_file(name: &str) -> Option<PathBuf> {
    let config_home = variable("XDG_CONFIG_HOME").or_else(|| Some(home()?.join(".config")))?;
    Some(config_home.join("git").join(name))
}

/// git prefers `HOME` on Windows, too.
fn home() -> Option<PathBuf> {
    variable("HOME").or_else(|| variable("USERPROFILE"))
}

fn variable(name: &str) -> Option<PathBuf> {
    env::var_os(name).filter(|value| !value.is_empty()).map(PathBuf::from)
}

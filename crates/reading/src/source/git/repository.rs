//! The location of a git repository, which may have a work tree or not.

use std::path::Path;
use std::process::Command;

use crate::source::git_command::command_in;
use crate::source::path;

/// Where git keeps a commit.
#[derive(Debug)]
pub(super) enum GitRepository {
    /// The top-level folder of a work tree.
    CheckedOut(String),
    /// The git directory of a submodule that was moved or removed.
    Stored(String),
}

impl GitRepository {
    /// Returns the folder in which git is run.
    pub(super) fn folder(&self) -> &str {
        let (GitRepository::CheckedOut(folder) | GitRepository::Stored(folder)) = self;
        folder
    }

    /// Prepares a git command for this repository.
    pub(super) fn command(&self) -> Command {
        let mut git = command_in(self.folder());
        if let GitRepository::Stored(_) = self {
            // The settings in the git directory may name a work tree that no longer exists.
            git.args(["--git-dir=.", "--work-tree=."]);
        }
        git
    }

    /// Returns the folder of the submodule at the path `submodule`, if it is checked out.
    pub(super) fn submodule_checkout(&self, submodule: &str) -> Option<String> {
        let GitRepository::CheckedOut(top) = self else { return None };
        let folder = path::child(top, submodule);
        Path::new(&folder).join(".git").exists().then_some(folder)
    }

    /// Returns `true` if the work tree has an empty folder at the path `submodule`, as it does before `git submodule update`.
    pub(super) fn has_uninitialised_submodule(&self, submodule: &str) -> bool {
        let GitRepository::CheckedOut(top) = self else { return false };
        std::fs::read_dir(path::child(top, submodule)).is_ok_and(|mut entries| entries.next().is_none())
    }
}

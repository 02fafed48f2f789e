//! Reports the files and submodules of a commit that were needed but could not be read, and how to fetch them.

use super::{GitObject, GitTree, Submodule};
use crate::source::git::repository::GitRepository;
use crate::source::{ReadError, path};

/// A file or a submodule of a commit that was needed, but could not be read.
#[derive(Debug)]
pub struct MissingGitObject {
    /// The path of the file or submodule.
    pub path: String,
    /// Why the object could not be read.
    pub error: ReadError,
    /// The folder in which to run git in order to fetch the object.
    pub repository: String,
    /// The arguments that make git fetch the object.
    pub fetch_arguments: String,
}

/// A submodule that a path led into, but that could not be opened.
pub(in crate::source::git) struct UnreadSubmodule<'t> {
    pub(in crate::source::git) path: String,
    pub(in crate::source::git) commit: &'t str,
}

impl GitTree {
    /// Returns the objects that could not be read so far, including those in submodules.
    ///
    /// `is_left_out` tells whether a sparse checkout leaves out a path, which affects how the object is fetched.
    pub(in crate::source::git) fn missing_objects(
        &self,
        is_left_out: &dyn Fn(&str) -> bool,
    ) -> Vec<MissingGitObject> {
        let mut missing = Vec::new();
        for (path, error) in self.failures.snapshot() {
            missing.push(MissingGitObject {
                fetch_arguments: self.fetch_arguments(&path, is_left_out(&path)),
                path,
                error,
                repository: self.repository.folder().to_owned(),
            });
        }

        for (folder, Submodule { commit, tree }) in &self.submodules {
            match (tree.get(), self.repository.submodule_checkout(folder)) {
                (Some(Some(opened)), _) => {
                    for object in opened.missing_objects(&|inner| is_left_out(&path::child(folder, inner))) {
                        missing.push(MissingGitObject { path: path::child(folder, &object.path), ..object });
                    }
                }
                // The submodule is checked out but lacks the commit, so all its current files would look new.
                (Some(None), Some(repository)) => missing.push(MissingGitObject {
                    path: folder.clone(),
                    error: ReadError::Other("git cannot read that commit of the submodule".to_owned()),
                    repository,
                    fetch_arguments: format!("fetch origin {commit}"),
                }),
                _ => {}
            }
        }
        missing
    }

    /// Returns the submodules, at any depth, that a path led into but that could not be opened.
    pub(in crate::source::git) fn unread_submodules(&self) -> Vec<UnreadSubmodule<'_>> {
        let mut unread = Vec::new();
        for (folder, submodule) in &self.submodules {
            let Some(attempt) = submodule.tree.get() else { continue };
            let Some(opened) = attempt else {
                unread.push(UnreadSubmodule { path: folder.clone(), commit: &submodule.commit });
                continue;
            };
            for inner in opened.unread_submodules() {
                unread.push(UnreadSubmodule { path: path::child(folder, &inner.path), ..inner });
            }
        }
        unread
    }

    /// Returns the arguments of a git command that downloads `file`.
    ///
    /// In a partial clone, `git fetch` downloads no file contents, but any command that needs them does.
    fn fetch_arguments(&self, file: &str, is_left_out: bool) -> String {
        match (&self.repository, self.files.get(file)) {
            (GitRepository::Stored(_), Some(GitObject { id, .. })) => {
                format!("--git-dir=. --work-tree=. cat-file -s {id}")
            }
            // A sparse checkout may lack a file that has not changed, which a diff would not download.
            (_, Some(GitObject { id, .. })) if is_left_out => format!("cat-file -s {id}"),
            // A diff downloads all changed files at once.
            _ => format!("diff --shortstat {}", self.commit.as_deref().unwrap_or_default()),
        }
    }
}

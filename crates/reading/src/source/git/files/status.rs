//! Answers how the commit, the index and the disk differ, and which parts of the commit could not be read.

use super::{GitFiles, root_containing};
use crate::source::git::tree::{GitPathTarget, GitTree, MissingGitObject};
use crate::source::{Files as _, Kind, ReadError, path, role_of};

impl GitFiles {
    /// Returns `true` if the revision has commits that the current branch lacks.
    pub fn is_ahead(&self) -> bool {
        self.revision.is_ahead()
    }

    /// Returns `true` if `name` is an existing file or folder that git ignores, or is outside the work tree.
    pub fn has_no_history(&self, name: &str) -> bool {
        let Some(path) = self.path_of(name) else { return true };
        !self.is_in_index_or_commit(&path)
            && matches!(self.disk.kind(name), Kind::File | Kind::Directory)
            && self.work_tree.is_ignored(&path)
    }

    /// Returns `true` if `name` is a file on the disk that neither the commit nor the index has.
    pub fn is_untracked(&self, name: &str) -> bool {
        self.disk.kind(name) == Kind::File
            && !self.path_of(name).is_some_and(|path| self.is_in_index_or_commit(&path))
    }

    /// Returns the new configuration files below `roots` that are in the index, but not on the disk.
    pub fn only_in_index(&self, roots: &[String]) -> Vec<String> {
        let root_paths = self.paths_of(roots);
        let mut names = Vec::new();
        for path in self.work_tree.index_paths() {
            let is_new_configuration = root_containing(path, &root_paths).is_some()
                && self.commit_tree.entry(path).is_none()
                && role_of(path).is_some();
            if is_new_configuration
                && self.is_missing_on_disk(path)
                && !self.work_tree.has_skip_worktree(path)
            {
                names.push(self.name_of(path));
            }
        }
        names
    }

    /// Returns the submodules inside or around `roots` that have changed, and whose earlier commit could not be read.
    pub fn unread_submodules(&self, roots: &[String]) -> Vec<String> {
        let root_paths = self.paths_of(roots);
        let mut names = Vec::new();
        for submodule in self.commit_tree.unread_submodules() {
            let overlaps = |root: &String| {
                path::is_below(&submodule.path, root) || path::is_below(root, &submodule.path)
            };
            let has_changed = self
                .work_tree
                .index_entry(&submodule.path)
                .is_none_or(|indexed| indexed.id != submodule.commit);
            if has_changed && root_paths.iter().any(overlaps) {
                names.push(self.name_of(&submodule.path));
            }
        }
        names
    }

    /// Returns the number of requested objects that this clone lacks, as a partial clone may. If there are any, the result is incomplete.
    pub fn missing_object_count(&self) -> usize {
        // A sparse checkout only affects how an object is fetched, which does not matter for the count.
        let unreadable = self.commit_tree.missing_objects(&|_| false);
        unreadable.iter().filter(|object| !matches!(object.error, ReadError::TooLarge(_))).count()
    }

    /// Returns the objects of `tree` that could not be read so far, with paths relative to the working directory.
    pub(in crate::source::git) fn missing_objects_of(&self, tree: &GitTree) -> Vec<MissingGitObject> {
        let mut missing = tree.missing_objects(&|path| self.work_tree.has_skip_worktree(path));
        for object in &mut missing {
            object.path = self.name_of(&object.path);
            object.repository = path::relative(&object.repository, &self.working_directory);
        }
        missing
    }
}

/// Returns `true` if git knows that the file `name` has the same content on the disk as in the commit.
pub fn is_unchanged(git: &GitFiles, name: &str) -> bool {
    let Some(path) = git.path_of(name) else { return false };
    let GitPathTarget::File(file) = git.commit_tree.find(&path) else { return false };
    git.work_tree.is_known_to_equal(&path, &file.object.id)
}

/// Returns `true` if the commit or the index has the file `name`, or any file in the folder `name`.
pub fn is_in_git(git: &GitFiles, name: &str) -> bool {
    git.path_of(name).is_some_and(|path| git.is_in_index_or_commit(&path) || git.work_tree.tracks_any(&path))
}

/// Returns the objects of the commit that were needed so far, but could not be read. Paths are relative to the working directory.
///
/// # Errors
/// If git has failed to list the files of the work tree.
pub fn missing_objects_in(git: &GitFiles) -> Result<Vec<MissingGitObject>, String> {
    git.work_tree.check_for_failures()?;
    Ok(git.missing_objects_of(&git.commit_tree))
}

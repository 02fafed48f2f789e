//! Follows the files that have moved since the commit, so that a moved cluster is compared with its earlier self.

use std::collections::BTreeSet;

use super::{GitFiles, root_containing};
use crate::hash::HashSet;
use crate::source::git::moves::{self, MovedPaths};
use crate::source::git::tree::GitPathTarget;
use crate::source::locking::locked;
use crate::source::{Candidate, DiskFiles, Files as _, Kind, path, without_untracked};

impl GitFiles {
    /// Returns the roots to read in the commit: the current `roots`, and the locations from which files have moved into them.
    ///
    /// From then on, discovery skips the files at those locations that are now outside `roots`.
    pub fn follow_moved_roots(&mut self, roots: &[String]) -> Vec<String> {
        if !roots.iter().any(|root| self.may_have_received_moves(root)) {
            return roots.to_vec();
        }
        let root_paths = self.paths_of(roots);
        let earlier_paths = self.earlier_root_paths(&root_paths);
        if earlier_paths.is_empty() {
            return roots.to_vec();
        }
        let unrelated_paths = self.find_unrelated_paths(&earlier_paths, &root_paths);

        let has_absolute_root = roots.iter().any(|root| path::is_absolute(root));
        let base = if has_absolute_root { self.working_directory.as_str() } else { "" };
        let mut earlier_roots: Vec<String> =
            roots.iter().filter(|root| self.kind(root) != Kind::Missing).cloned().collect();
        earlier_roots.extend(earlier_paths.iter().map(|earlier| path::join(base, &self.name_of(earlier))));

        self.unrelated_paths = unrelated_paths;
        earlier_roots
    }

    /// Returns the current name of a file of the commit, if it has moved to a location outside `roots`.
    pub fn new_name_outside_roots(&self, name: &str, roots: &[String]) -> Option<String> {
        if self.disk.kind(name) != Kind::Missing {
            return None;
        }
        let current_path = self.moves().files.get(&self.path_of(name)?)?;
        root_containing(current_path, &self.paths_of(roots)).is_none().then(|| self.name_of(current_path))
    }

    /// Returns the file on the disk to read in place of `name`, if that file has no history, such as an ignored `.env`.
    pub(super) fn substitute_on_disk(&self, name: &str) -> Option<String> {
        if self.has_no_history(name) {
            return Some(name.to_owned());
        }

        // An ignored file may have moved along with its folder. Without deleted files, no folder has moved.
        if locked(&self.deleted).is_empty() {
            return None;
        }
        let path = self.path_of(name)?;
        if self.is_in_index_or_commit(&path) {
            return None;
        }
        let current_name = self.name_of(&self.moves().path_after_folder_move(&path)?);
        self.has_no_history(&current_name).then_some(current_name)
    }

    /// Returns the earlier name of an ignored file that has moved along with its folder.
    pub(super) fn earlier_name_of_ignored(&self, name: &str) -> Option<String> {
        if locked(&self.deleted).is_empty() || !self.has_no_history(name) {
            return None;
        }
        let earlier = self.name_of(&self.moves().path_before_folder_move(&self.path_of(name)?)?);
        Some(if path::is_absolute(name) { path::join(&self.working_directory, &earlier) } else { earlier })
    }

    /// Returns the moves in the whole work tree, detecting them on first use.
    pub(super) fn moves(&self) -> &MovedPaths {
        self.moves.get_or_init(|| {
            let top = &self.revision.top;
            let disk = without_untracked(DiskFiles::below(&[top]), self.disk.untracked.clone());
            MovedPaths::detect(top, &self.commit_tree, &self.work_tree, &disk)
        })
    }

    /// Returns `true` if `root` is only a part of the work tree, and has a new file, which may have moved in from elsewhere.
    fn may_have_received_moves(&self, root: &str) -> bool {
        let is_below_top = self.path_of(root).is_some_and(|path| !path.is_empty());
        if !is_below_top {
            return false;
        }
        let is_new = |file: &Candidate| matches!(self.find_in_commit(&file.path), GitPathTarget::Missing);
        let (candidates, _) = self.disk.discover(root);
        candidates.iter().any(is_new)
    }

    /// Returns the locations outside `root_paths` from which files have moved into them.
    fn earlier_root_paths(&self, root_paths: &[String]) -> BTreeSet<&str> {
        let mut earlier_paths = BTreeSet::new();
        for (from, to) in &self.moves().files {
            if root_containing(from, root_paths).is_none()
                && let Some(root) = root_containing(to, root_paths)
            {
                earlier_paths.insert(moves::earlier_root(root, from, to));
            }
        }
        earlier_paths
    }

    /// Returns the files that the commit has below `earlier_paths`, and that still exist outside `root_paths`.
    fn find_unrelated_paths(&self, earlier_paths: &BTreeSet<&str>, root_paths: &[String]) -> HashSet<String> {
        let mut unrelated = HashSet::default();
        for path in earlier_paths.iter().flat_map(|folder| self.commit_tree.paths_below(folder)) {
            let current_path = self.moves().files.get(&path).unwrap_or(&path);
            if root_containing(current_path, root_paths).is_none() && !self.is_missing_on_disk(current_path) {
                unrelated.insert(path);
            }
        }
        unrelated
    }
}

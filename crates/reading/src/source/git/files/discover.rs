//! Discovers and lists the files of a commit.
//!
//! The current ignore files apply to the commit too, so a file that discovery skips on the disk is also skipped here.

use super::GitFiles;
use crate::hash::HashSet;
use crate::sort::StableSort as _;
use crate::source::files::DiscoveredFiles;
use crate::source::generated::is_generated;
use crate::source::git::tree::GitPathTarget;
use crate::source::locking::locked;
use crate::source::{Candidate, Files as _, Kind, ReadError, path};

impl GitFiles {
    /// Returns the candidates that the commit has below the normalised `root`, and records which files have since been deleted.
    pub(super) fn discover_in_commit(&self, root: &str) -> DiscoveredFiles {
        let Some(root_path) = self.path_of(root) else { return self.disk.discover(root) };
        if !matches!(self.commit_tree.find(&root_path), GitPathTarget::File(_)) {
            return self.discover_folder(root, &root_path);
        }

        if self.is_missing_on_disk(&root_path) {
            if self.is_hidden_by_sparse_checkout(&root_path) {
                return DiscoveredFiles::default();
            }
            locked(&self.deleted).push(root.to_owned());
        }
        (vec![Candidate::named_by_user(root)], Vec::new())
    }

    /// Discovers the files below a folder, given both its name `root` and its path in the work tree.
    fn discover_folder(&self, root: &str, root_path: &str) -> DiscoveredFiles {
        let (candidates_on_disk, _) = self.disk.discover(root);
        let discovered_on_disk: HashSet<&str> =
            candidates_on_disk.iter().map(|file| file.path.as_str()).collect();
        let prefix = path::child(root_path, "");

        let (mut candidates, mut failed) = (Vec::new(), Vec::new());
        for path in self.commit_tree.paths_below(root_path) {
            let Some(below_root) = path.strip_prefix(&prefix) else { continue };
            let name = path::join(root, below_root);
            if self.is_in_generated_folder(&name, below_root)
                || self.disk.excluded.covers(root, &name)
                || self.unrelated_paths.contains(&path)
            {
                continue;
            }

            let Some(candidate) = self.select_file(&name, &path, &discovered_on_disk) else { continue };
            match self.kind(&name) {
                Kind::File => candidates.push(candidate),
                Kind::Directory => {}
                // The entry is a link whose target is missing or outside the repository.
                Kind::Missing | Kind::Other => failed.push((name, ReadError::Outside)),
            }
        }

        candidates.order();
        self.commit_tree.read_ahead(candidates.iter().filter_map(|candidate| self.path_of(&candidate.path)));
        (candidates, failed)
    }

    /// Returns the candidate for a file of the commit, unless discovery skips it. Also records the file if it has been deleted.
    fn select_file(&self, name: &str, path: &str, discovered_on_disk: &HashSet<&str>) -> Option<Candidate> {
        if discovered_on_disk.contains(name) {
            return Candidate::found_in_folder(name);
        }

        let kind_on_disk = self.disk.kind(name);
        if kind_on_disk == Kind::Missing {
            if self.is_hidden_by_sparse_checkout(path) {
                return None;
            }
            locked(&self.deleted).push(name.to_owned());
        }

        let candidate = Candidate::found_in_folder(name)?;
        // The file still exists, so discovery on the disk has skipped it, for example because of an ignore file.
        if kind_on_disk == Kind::File && !self.is_removed_by_next_commit(path) {
            return None;
        }
        Some(candidate)
    }

    /// Returns `true` if a folder between the root and the file `name` is generated. `below_root` is the part of `name` after the root.
    fn is_in_generated_folder(&self, name: &str, below_root: &str) -> bool {
        let exists = |name: &str| self.kind(name) != Kind::Missing;
        let depth = below_root.matches('/').count();
        path::folders_above(name).take(depth).any(|folder| is_generated(folder, &exists))
    }

    /// Returns `true` if discovery skips `path`, which is not on the disk, because a sparse checkout leaves it out.
    fn is_hidden_by_sparse_checkout(&self, path: &str) -> bool {
        !self.lists_full_checkout && self.work_tree.has_skip_worktree(path)
    }

    /// Returns `true` if the next commit is being checked, and will not have `path`.
    ///
    /// After `git rm --cached`, the next commit deletes a file even though it stays on the disk and may now be ignored.
    fn is_removed_by_next_commit(&self, path: &str) -> bool {
        self.disk.untracked.is_some() && self.work_tree.index_entry(path).is_none()
    }

    /// Returns the files that are listed on the disk, without those added since the commit, and with those deleted since.
    pub(super) fn listed_in_commit(&self, wanted: &dyn Fn(&str) -> bool) -> Vec<String> {
        let mut names = self.disk.listed(wanted);
        names.retain(|name| self.existed_at_commit(name));

        let names_before_moves: Vec<String> =
            names.iter().filter_map(|name| self.earlier_name_of_ignored(name)).collect();
        names.extend(names_before_moves);
        names.extend(locked(&self.deleted).iter().filter(|name| wanted(path::file_name(name))).cloned());

        names.order();
        names.dedup();
        names
    }

    /// Returns `true` if the file `name`, which is listed on the disk, also belongs to the earlier revision.
    fn existed_at_commit(&self, name: &str) -> bool {
        match self.path_of(name) {
            Some(path) if self.unrelated_paths.contains(&path) => false,
            Some(path) if self.commit_tree.has_regular_file(&path) => true,
            _ => self.kind(name) != Kind::Missing,
        }
    }
}

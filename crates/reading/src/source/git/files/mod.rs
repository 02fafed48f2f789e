//! [`GitFiles`], the implementation of [`Files`] for a commit.
//!
//! Files that git ignores, such as a `.env` or a key store, have no history, so they are read from the disk.
//! A *path* is relative to the top-level folder of the work tree, and a *name* is relative to the working directory.

mod content;
mod discover;
mod moved;
mod status;

use std::sync::{Mutex, OnceLock};

pub use content::is_changed_behind_filter;
pub use status::{is_in_git, is_unchanged, missing_objects_in};

use super::moves::MovedPaths;
use super::repository::GitRepository;
use super::revision::{GitRevision, real_path};
use super::tree::{GitPathTarget, GitTree};
use super::work_tree::WorkTree;
use crate::hash::HashSet;
use crate::source::files::DiscoveredFiles;
use crate::source::files::looks_like_small_text;
use crate::source::{DiskFiles, Files, Kind, ReadError, path};

/// The files of one commit.
#[derive(Debug)]
pub struct GitFiles {
    pub(super) disk: DiskFiles,
    /// The working directory, as an absolute real path.
    working_directory: String,
    revision: GitRevision,
    pub(super) commit_tree: GitTree,
    pub(super) work_tree: WorkTree,
    /// Whether discovery also lists the files that a sparse checkout leaves out.
    pub(super) lists_full_checkout: bool,
    moves: OnceLock<MovedPaths>,
    /// The paths that are below the earlier location of a root, but whose files are now outside all roots. Discovery skips them.
    unrelated_paths: HashSet<String>,
    /// The names of the files that discovery has met in the commit, but that are no longer on the disk.
    deleted: Mutex<Vec<String>>,
    /// The names of the unchanged files that were read from the disk, because the commit only has what Git LFS or git-crypt stores.
    read_from_disk_for_filter: Mutex<HashSet<String>>,
    /// The names of the changed files with such a filter. Their real earlier content is unknown, so they were read as they are stored.
    changed_behind_filter: Mutex<HashSet<String>>,
}

impl GitFiles {
    /// Opens `revision` in the work tree that contains `folder`. `disk` provides the files that git ignores.
    ///
    /// `main...` means the merge base with `main`. Before the first commit, `HEAD` has no files.
    ///
    /// # Errors
    /// The reason in one line: git is missing, there is no work tree, or this clone does not have the revision.
    pub fn at_revision(revision: &str, folder: &str, disk: DiskFiles) -> Result<GitFiles, String> {
        let working_directory = real_path(".")?;
        let revision = GitRevision::resolve(revision, folder, &working_directory)?;
        let commit_tree = read_commit_tree(&revision)?;

        // The index that git has passed to a hook only applies to the work tree of that hook.
        let untracked = disk.untracked.as_ref().filter(|untracked| untracked.top == revision.top);
        let index_file = untracked.and_then(|untracked| untracked.index_file.as_deref());
        let work_tree = WorkTree::open(&revision.top, index_file)?;

        Ok(GitFiles {
            disk,
            working_directory,
            revision,
            commit_tree,
            work_tree,
            lists_full_checkout: false,
            moves: OnceLock::new(),
            unrelated_paths: HashSet::default(),
            deleted: Mutex::default(),
            read_from_disk_for_filter: Mutex::default(),
            changed_behind_filter: Mutex::default(),
        })
    }

    /// Converts a name to a path. Returns `None` if `name` is outside the work tree.
    pub(super) fn path_of(&self, name: &str) -> Option<String> {
        let absolute = path::join(&self.working_directory, name);
        if absolute == self.revision.top {
            return Some(String::new());
        }
        Some(absolute.strip_prefix(self.revision.top.trim_end_matches('/'))?.strip_prefix('/')?.to_owned())
    }

    /// Converts names to paths, dropping those outside the work tree.
    fn paths_of(&self, names: &[String]) -> Vec<String> {
        names.iter().filter_map(|name| self.path_of(name)).collect()
    }

    /// Converts a path to a name.
    pub(super) fn name_of(&self, path: &str) -> String {
        path::relative(&path::join(&self.revision.top, path), &self.working_directory)
    }

    fn find_in_commit(&self, name: &str) -> GitPathTarget<'_> {
        self.commit_tree.find(&self.path_of(name).unwrap_or_default())
    }

    fn is_in_index_or_commit(&self, path: &str) -> bool {
        self.work_tree.index_entry(path).is_some()
            || !matches!(self.commit_tree.find(path), GitPathTarget::Missing)
    }

    fn is_missing_on_disk(&self, path: &str) -> bool {
        self.disk.kind(&self.name_of(path)) == Kind::Missing
    }
}

impl Files for GitFiles {
    fn read(&self, name: &str) -> Result<Vec<u8>, ReadError> {
        if let Some(substitute) = self.substitute_on_disk(name) {
            return self.disk.read(&substitute);
        }
        match self.find_in_commit(name) {
            GitPathTarget::File(entry) => self.read_committed(name, entry),
            GitPathTarget::Directory => Err(ReadError::Directory),
            GitPathTarget::Missing => Err(ReadError::Missing),
            GitPathTarget::Outside => Err(ReadError::Outside),
        }
    }

    fn is_executable(&self, name: &str) -> bool {
        if let Some(substitute) = self.substitute_on_disk(name) {
            return self.disk.is_executable(&substitute);
        }
        match self.find_in_commit(name) {
            GitPathTarget::File(file) => file.object.is_executable,
            _ => true,
        }
    }

    fn is_small_text(&self, name: &str) -> bool {
        if let Some(substitute) = self.substitute_on_disk(name) {
            return self.disk.is_small_text(&substitute);
        }
        if status::is_unchanged(self, name) {
            return self.disk.is_small_text(name);
        }
        let GitPathTarget::File(entry) = self.find_in_commit(name) else { return false };
        entry.content_if_available().is_some_and(|bytes| looks_like_small_text(bytes.len() as u64, &bytes))
    }

    fn kind(&self, name: &str) -> Kind {
        if let Some(substitute) = self.substitute_on_disk(name) {
            return self.disk.kind(&substitute);
        }
        match self.find_in_commit(name) {
            GitPathTarget::File(_) => Kind::File,
            GitPathTarget::Directory => Kind::Directory,
            GitPathTarget::Missing => Kind::Missing,
            GitPathTarget::Outside => Kind::Other,
        }
    }

    fn target(&self, name: &str) -> Option<String> {
        self.disk.target(name)
    }

    fn is_ignored(&self, name: &str) -> bool {
        self.disk.is_ignored(name) && !matches!(self.find_in_commit(name), GitPathTarget::File(_))
    }

    fn listed(&self, wanted: &dyn Fn(&str) -> bool) -> Vec<String> {
        self.listed_in_commit(wanted)
    }

    fn discover(&self, root: &str) -> DiscoveredFiles {
        self.discover_in_commit(&path::normalise(root))
    }
}

/// Returns the hash of the commit that `files` are from, or `None` before the first commit.
pub fn commit_hash(files: &GitFiles) -> Option<&str> {
    files.revision.commit.as_deref()
}

/// Lists the files of `revision`. The error explains how to fetch them.
fn read_commit_tree(revision: &GitRevision) -> Result<GitTree, String> {
    let commit = revision.commit.as_deref();
    GitTree::read(GitRepository::CheckedOut(revision.top.clone()), commit).map_err(|why| {
            let fetch = format!("git diff --shortstat {}", commit.unwrap_or_default());
            format!("git cannot list the files of that revision ({why}); if this clone lacks them, fetch them with `{fetch}`")
    })
}

/// Returns the first of `roots` that is `path` or contains it.
fn root_containing<'r>(path: &str, roots: &'r [String]) -> Option<&'r str> {
    roots.iter().map(String::as_str).find(|root| path::is_below(path, root))
}

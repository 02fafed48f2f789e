//! [`Files`] of a commit. Files that git ignores (a `.env`, a key store) have no history, so they are read as
//! they are now.

use std::collections::BTreeSet;
use std::sync::{Mutex, MutexGuard, OnceLock, PoisonError};

use super::line_ends;
use super::moves::{self, MovedPaths};
use super::revision::{GitRevision, real};
use super::tree::{GitEntry, GitPathTarget, GitRepository, GitTree, MissingGitObject};
use super::work_tree::WorkTree;
use crate::hash::HashSet;
use crate::sort::StableSort as _;
use crate::source::discovery::{self, Candidate};
use crate::source::generated::is_generated;
use crate::source::{DiskFiles, Files, Kind, ReadError, path, without_untracked};

/// How the objects of Git LFS and git-crypt begin. Only their filters know the real content.
const FILTERED: [&[u8]; 2] = [b"version https://git-lfs.github.com/spec/", b"\0GITCRYPT"];

/// The files of one commit.
#[derive(Debug)]
pub struct GitFiles {
    pub(super) disk: DiskFiles,
    /// The working directory, as an absolute real path.
    here: String,
    revision: GitRevision,
    pub(super) then: GitTree,
    pub(super) now: WorkTree,
    /// Discovery also lists what a sparse checkout leaves out.
    pub(super) is_whole: bool,
    moves: OnceLock<MovedPaths>,
    /// The paths at the earlier place of a root that are outside of today's roots.
    left_out: HashSet<String>,
    /// The files of the commit that discovery would list, but that are no longer on the disk.
    deleted: Mutex<Vec<String>>,
    /// The files that were read from the disk, because a filter hides their content in the commit.
    filtered: Mutex<HashSet<String>>,
    /// Those with such a filter that have changed, so that they were read as they are stored.
    sealed: Mutex<HashSet<String>>,
}

/// The hash of the commit that `files` are from. `None` before the first commit.
pub fn commit_hash(files: &GitFiles) -> Option<&str> {
    files.revision.commit.as_deref()
}

impl GitFiles {
    /// The files at `revision` in the work tree that contains `folder`. `disk` has the files that git ignores.
    /// `main...` is the merge base with `main`. Before the first commit, `HEAD` has no files.
    ///
    /// # Errors
    /// The reason in one line: git is missing, there is no work tree, or this clone does not have the revision.
    pub fn at(revision: &str, folder: &str, disk: DiskFiles) -> Result<GitFiles, String> {
        let here = real(".")?;
        let revision = GitRevision::named(revision, folder, &here)?;
        let untracked = disk.untracked.as_ref().filter(|untracked| untracked.top == revision.top);
        let index_file = untracked.and_then(|untracked| untracked.index_file.as_deref());
        let commit = revision.commit.as_deref();
        let then = GitTree::of(GitRepository::CheckedOut(revision.top.clone()), commit).map_err(|why| {
            let fetch = format!("git diff --shortstat {}", commit.unwrap_or_default());
            format!("git cannot list the files of that revision ({why}); if this clone lacks them, fetch them with `{fetch}`")
        })?;
        Ok(GitFiles {
            then,
            now: WorkTree::at(&revision.top, index_file)?,
            is_whole: false,
            disk,
            here,
            revision,
            moves: OnceLock::new(),
            left_out: HashSet::default(),
            deleted: Mutex::default(),
            filtered: Mutex::default(),
            sealed: Mutex::default(),
        })
    }

    /// How many requested contents this clone does not have, as in a partial clone. If there are any, the
    /// result is incomplete.
    pub fn missing(&self) -> usize {
        self.then.lacking(&|_| false).iter().filter(|one| !matches!(one.why, ReadError::TooLarge(_))).count()
    }

    /// `None` if `name` is outside the work tree.
    pub(super) fn path_of(&self, name: &str) -> Option<String> {
        let whole = path::join(&self.here, name);
        if whole == self.revision.top {
            return Some(String::new());
        }
        Some(whole.strip_prefix(self.revision.top.trim_end_matches('/'))?.strip_prefix('/')?.to_owned())
    }

    fn paths_of(&self, names: &[String]) -> Vec<String> {
        names.iter().filter_map(|name| self.path_of(name)).collect()
    }

    pub(super) fn name_of(&self, path: &str) -> String {
        path::relative(&path::join(&self.revision.top, path), &self.here)
    }

    fn find(&self, name: &str) -> GitPathTarget<'_> {
        self.then.find(&self.path_of(name).unwrap_or_default())
    }

    fn is_known(&self, path: &str) -> bool {
        self.now.tracked(path).is_some() || !matches!(self.then.find(path), GitPathTarget::Missing)
    }

    /// Does a file that is listed today belong to the earlier revision too?
    fn was_there(&self, name: &str) -> bool {
        match self.path_of(name) {
            Some(path) if self.left_out.contains(&path) => false,
            Some(path) if self.then.has_plain_file(&path) => true,
            _ => self.kind(name) != Kind::Missing,
        }
    }

    /// Is discovery to pass over this file, which is not on the disk?
    fn is_out_of_sight(&self, path: &str) -> bool {
        !self.is_whole && self.now.is_skipped(path)
    }

    /// What could not be read of `tree` so far, with paths that start at the working directory.
    pub(super) fn lacking_of(&self, tree: &GitTree) -> Vec<MissingGitObject> {
        let from_here = |one: MissingGitObject| MissingGitObject {
            path: self.name_of(&one.path),
            repository: path::relative(&one.repository, &self.here),
            ..one
        };
        tree.lacking(&|path| self.now.is_skipped(path)).into_iter().map(from_here).collect()
    }

    fn is_gone(&self, path: &str) -> bool {
        self.disk.kind(&self.name_of(path)) == Kind::Missing
    }

    /// After `git rm --cached`, the next commit deletes a file, even if it stays on the disk and is now ignored.
    fn leaves_with_commit(&self, path: &str) -> bool {
        self.disk.untracked.is_some() && self.now.tracked(path).is_none()
    }

    fn deleted(&self) -> MutexGuard<'_, Vec<String>> {
        locked(&self.deleted)
    }

    fn moves(&self) -> &MovedPaths {
        self.moves.get_or_init(|| {
            let top = &self.revision.top;
            let disk = without_untracked(DiskFiles::below(&[top]), self.disk.untracked.clone());
            MovedPaths::find(top, &self.then, &self.now, &disk)
        })
    }

    /// The file on the disk that is read in place of `name`, because it is in no commit.
    fn stand_in(&self, name: &str) -> Option<String> {
        if self.has_no_history(name) {
            return Some(name.to_owned());
        }

        // It may have moved with the files around it.
        if self.deleted().is_empty() {
            return None;
        }
        let path = self.path_of(name).filter(|path| !self.is_known(path))?;
        Some(self.name_of(&self.moves().later(&path)?)).filter(|moved| self.has_no_history(moved))
    }

    /// The earlier name of an ignored file that has moved with the files around it.
    fn earlier_name(&self, name: &str) -> Option<String> {
        if self.deleted().is_empty() || !self.has_no_history(name) {
            return None;
        }
        let earlier = self.name_of(&self.moves().earlier(&self.path_of(name)?)?);
        Some(if path::is_absolute(name) { path::join(&self.here, &earlier) } else { earlier })
    }

    fn content(&self, name: &str, entry: GitEntry<'_>) -> Result<Vec<u8>, ReadError> {
        // The disk is quicker, but git only goes by times and sizes. So configuration always comes from the commit.
        if discovery::role_of(name).is_none()
            && is_unchanged(self, name)
            && let Ok(today) = self.disk.read(name)
        {
            return Ok(today);
        }

        let stored = entry.content()?;
        if needs_filter(&stored)
            && let Some(path) = self.path_of(name)
        {
            let is_same = self.now.tracked(&path).is_some_and(|tracked| tracked.id == entry.object.id);
            if !is_same {
                locked(&self.sealed).insert(name.to_owned());
            } else if let Ok(today) = self.disk.read(name)
                && today != stored
            {
                // As it is stored, it would look changed in every run.
                locked(&self.filtered).insert(name.to_owned());
                return Ok(today);
            }
        }
        Ok(self.with_todays_line_ends(name, &stored).unwrap_or(stored))
    }

    /// Line ends that git converts are no change. `None` if the `stored` ones are right.
    fn with_todays_line_ends(&self, name: &str, stored: &[u8]) -> Option<Vec<u8>> {
        let path = self.path_of(name)?;
        let (path, today) = match self.disk.read(name) {
            Ok(today) => (&path, today),
            Err(_) => {
                let moved = self.moves().files.get(&path)?;
                (moved, self.disk.read(&self.name_of(moved)).ok()?)
            }
        };
        let is_converted = line_ends::differ(stored, &today) && self.now.converts_line_ends(path);
        is_converted.then(|| line_ends::like(stored, today))
    }

    /// Is there a new file below `root`, which may come from outside of it?
    fn may_have_moves(&self, root: &str) -> bool {
        let is_part_of_tree = self.path_of(root).is_some_and(|folder| !folder.is_empty());
        let is_new = |file: &Candidate| matches!(self.find(&file.path), GitPathTarget::Missing);
        is_part_of_tree && self.disk.discover(root).0.iter().any(is_new)
    }
}

/// What the command line needs beside the files.
impl GitFiles {
    /// The roots to read in the commit: today's `roots`, and the places from which files have moved into them.
    pub fn follow(&mut self, roots: &[String]) -> Vec<String> {
        if !roots.iter().any(|root| self.may_have_moves(root)) {
            return roots.to_vec();
        }
        let (folders, moved) = (self.paths_of(roots), &self.moves().files);

        let mut origins = BTreeSet::new();
        for (from, to) in moved.iter().filter(|(from, _)| root_of(from, &folders).is_none()) {
            origins.extend(root_of(to, &folders).map(|root| moves::origin(root, from, to)));
        }
        if origins.is_empty() {
            return roots.to_vec();
        }

        let mut left_out = HashSet::default();
        for path in origins.iter().flat_map(|origin| self.then.below(origin)) {
            let today = moved.get(&path).unwrap_or(&path);
            if root_of(today, &folders).is_none() && !self.is_gone(today) {
                left_out.insert(path);
            }
        }

        let base = if roots.iter().any(|root| path::is_absolute(root)) { self.here.as_str() } else { "" };
        let kept = roots.iter().filter(|root| self.kind(root) != Kind::Missing).cloned();
        let earlier =
            kept.chain(origins.iter().map(|origin| path::join(base, &self.name_of(origin)))).collect();
        self.left_out = left_out;
        earlier
    }

    /// Today's name of a file of the commit, if it has moved to a place outside of `roots`.
    pub fn moved_out(&self, name: &str, roots: &[String]) -> Option<String> {
        if self.disk.kind(name) != Kind::Missing {
            return None;
        }
        let today = self.moves().files.get(&self.path_of(name)?)?;
        root_of(today, &self.paths_of(roots)).is_none().then(|| self.name_of(today))
    }

    /// Does the revision have commits that the current branch lacks?
    pub fn is_ahead(&self) -> bool {
        self.revision.is_ahead()
    }

    /// Is this a file or folder that git ignores, or one outside the work tree?
    pub fn has_no_history(&self, name: &str) -> bool {
        let Some(path) = self.path_of(name) else { return true };
        !self.is_known(&path)
            && matches!(self.disk.kind(name), Kind::File | Kind::Directory)
            && self.now.is_ignored(&path)
    }

    /// Is this a file on the disk that neither the commit nor the index has?
    pub fn is_untracked(&self, name: &str) -> bool {
        self.disk.kind(name) == Kind::File && !self.path_of(name).is_some_and(|path| self.is_known(&path))
    }

    /// Was this file read from the disk, because Git LFS or git-crypt stores it?
    pub fn is_filtered(&self, name: &str) -> bool {
        locked(&self.filtered).contains(name)
    }

    /// Does this file have staged changes, and another content on the disk?
    pub fn is_staged_differently(&self, name: &str) -> bool {
        let Some(path) = self.path_of(name) else { return false };
        let Some(tracked) = self.now.tracked(&path) else { return false };
        if self.then.entry(&path).is_some_and(|old| old.object.id == tracked.id) {
            return false;
        }
        let Some(staged) = self.now.staged(&path).filter(|staged| !needs_filter(staged)) else {
            return false;
        };

        // git may convert line ends.
        let is_text = |byte: &u8| *byte != b'\r';
        let on_disk = self.disk.read(name).unwrap_or_default();
        staged.into_iter().filter(is_text).ne(on_disk.into_iter().filter(is_text))
    }

    /// The new configuration files below `roots` that are in the index, but not on the disk.
    pub fn only_in_index(&self, roots: &[String]) -> Vec<String> {
        let folders = self.paths_of(roots);
        let is_wanted = |path: &&str| {
            root_of(path, &folders).is_some()
                && self.then.entry(path).is_none()
                && discovery::role_of(path).is_some()
                && self.is_gone(path)
                && !self.now.is_skipped(path)
        };
        self.now.in_index().filter(is_wanted).map(|path| self.name_of(path)).collect()
    }

    /// The submodules below `roots`, or around them, that have changed since a commit that could not be read.
    pub fn unread_submodules(&self, roots: &[String]) -> Vec<String> {
        let folders = self.paths_of(roots);
        let mut names = Vec::new();
        for old in self.then.unread_submodules() {
            let is_met = |root: &String| path::is_below(&old.path, root) || path::is_below(root, &old.path);
            let has_changed = self.now.tracked(&old.path).is_none_or(|new| new.id != old.commit);
            if has_changed && folders.iter().any(is_met) {
                names.push(self.name_of(&old.path));
            }
        }
        names
    }
}

/// Has this file changed, while only Git LFS or git-crypt knows what it was?
pub fn is_sealed(git: &GitFiles, name: &str) -> bool {
    locked(&git.sealed).contains(name)
}

/// Does git know that this file is on the disk as it is in the commit?
pub fn is_unchanged(git: &GitFiles, name: &str) -> bool {
    let Some(path) = git.path_of(name) else { return false };
    matches!(git.then.find(&path), GitPathTarget::File(file) if git.now.still_has(&path, &file.object.id))
}

/// Does the commit or the index have this file, or anything in this folder?
pub fn is_in_git(git: &GitFiles, name: &str) -> bool {
    git.path_of(name).is_some_and(|path| git.is_known(&path) || git.now.tracks_any(&path))
}

/// What was needed of the commit so far, but could not be read. The paths start at the working directory.
///
/// # Errors
/// If git has failed to say which files there are.
pub fn lacking_in(git: &GitFiles) -> Result<Vec<MissingGitObject>, String> {
    git.now.has_answered()?;
    Ok(git.lacking_of(&git.then))
}

fn locked<T>(shared: &Mutex<T>) -> MutexGuard<'_, T> {
    shared.lock().unwrap_or_else(PoisonError::into_inner)
}

fn needs_filter(stored: &[u8]) -> bool {
    FILTERED.iter().any(|start| stored.starts_with(start))
}

fn root_of<'r>(path: &str, roots: &'r [String]) -> Option<&'r str> {
    roots.iter().map(String::as_str).find(|root| path::is_below(path, root))
}

impl Files for GitFiles {
    fn read(&self, name: &str) -> Result<Vec<u8>, ReadError> {
        if let Some(today) = self.stand_in(name) {
            return self.disk.read(&today);
        }
        match self.find(name) {
            GitPathTarget::File(entry) => self.content(name, entry),
            GitPathTarget::Directory => Err(ReadError::Directory),
            GitPathTarget::Missing => Err(ReadError::Missing),
            GitPathTarget::Outside => Err(ReadError::Outside),
        }
    }

    fn is_executable(&self, name: &str) -> bool {
        if let Some(today) = self.stand_in(name) {
            return self.disk.is_executable(&today);
        }
        !matches!(self.find(name), GitPathTarget::File(file) if !file.object.is_executable)
    }

    fn kind(&self, name: &str) -> Kind {
        if let Some(today) = self.stand_in(name) {
            return self.disk.kind(&today);
        }
        match self.find(name) {
            GitPathTarget::File(_) => Kind::File,
            GitPathTarget::Directory => Kind::Directory,
            GitPathTarget::Missing => Kind::Missing,
            GitPathTarget::Outside => Kind::Other,
        }
    }

    fn target(&self, path: &str) -> Option<String> {
        self.disk.target(path)
    }

    fn is_ignored(&self, path: &str) -> bool {
        self.disk.is_ignored(path) && !matches!(self.find(path), GitPathTarget::File(_))
    }

    /// The current list without the new files, and with the deleted ones.
    fn listed(&self, wanted: &dyn Fn(&str) -> bool) -> Vec<String> {
        let mut found = self.disk.listed(wanted);
        found.retain(|name| self.was_there(name));
        let moved: Vec<String> = found.iter().filter_map(|name| self.earlier_name(name)).collect();
        found.extend(moved);
        found.extend(self.deleted().iter().filter(|name| wanted(path::file_name(name))).cloned());
        found.order();
        found.dedup();
        found
    }

    /// Skips what discovery skips now, because ignore files have no history either.
    fn discover(&self, root: &str) -> (Vec<Candidate>, Vec<(String, ReadError)>) {
        let root = path::normalise(root);
        let Some(folder) = self.path_of(&root) else { return self.disk.discover(&root) };
        if let GitPathTarget::File(_) = self.then.find(&folder) {
            if self.is_gone(&folder) {
                if self.is_out_of_sight(&folder) {
                    return Default::default();
                }
                self.deleted().push(root.clone());
            }
            return (discovery::candidate(&root, true).into_iter().collect(), Vec::new());
        }
        let (now, _) = self.disk.discover(&root);
        let now: HashSet<&str> = now.iter().map(|c| c.path.as_str()).collect();
        let below = path::child(&folder, "");
        let (mut found, mut failed) = (Vec::new(), Vec::new());
        let exists = |name: &str| self.kind(name) != Kind::Missing;
        for tree_path in self.then.below(&folder) {
            let Some(rest) = tree_path.strip_prefix(&below) else { continue };
            let name = path::join(&root, rest);
            if path::folders_above(&name)
                .take(rest.matches('/').count())
                .any(|above| is_generated(above, &exists))
                || self.disk.excluded().covers(&root, &name)
                || self.left_out.contains(&tree_path)
            {
                continue;
            }
            let skipped_now = (!now.contains(name.as_str())).then(|| self.disk.kind(&name));
            if skipped_now == Some(Kind::Missing) {
                if self.is_out_of_sight(&tree_path) {
                    continue;
                }
                self.deleted().push(name.clone());
            }
            let Some(candidate) = discovery::candidate(&name, false) else { continue };
            if skipped_now == Some(Kind::File) && !self.leaves_with_commit(&tree_path) {
                continue;
            }
            match self.kind(&name) {
                Kind::File => found.push(candidate),
                Kind::Directory => {}
                // A link whose target is missing or outside.
                Kind::Missing | Kind::Other => failed.push((name, ReadError::Outside)),
            }
        }
        found.order();
        self.then.read_ahead(found.iter().filter_map(|one| self.path_of(&one.path)));
        (found, failed)
    }
}

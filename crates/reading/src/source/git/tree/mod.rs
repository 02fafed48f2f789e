//! The files of one commit, including those of its submodules. A submodule is only opened when a path leads into it.

mod missing;
mod submodules;

use std::collections::BTreeMap;
use std::sync::{Mutex, OnceLock};

pub use missing::MissingGitObject;

use super::objects::CatFile;
use super::repository::GitRepository;
use crate::hash::HashMap;
use crate::source::failures::ReadFailures;
use crate::source::git_command::{run_command, split_records};
use crate::source::locking::locked;
use crate::source::{ReadError, path};

/// The number of links to follow before treating them as a cycle.
const MAX_LINKS: usize = 40;

pub(super) const SUBMODULE_MODE: &str = "160000";
const LINK_MODE: &str = "120000";
const EXECUTABLE_MODE: &str = "100755";

/// The files of a commit, or of a part of an index. Paths are relative to the top of the repository.
#[derive(Debug)]
pub(super) struct GitTree {
    repository: GitRepository,
    /// The hash of the commit. `None` before the first commit, and for the entries of an index.
    commit: Option<String>,
    files: HashMap<String, GitObject>,
    /// The keys of `files`, sorted as git lists them.
    sorted_paths: Vec<String>,
    submodules: BTreeMap<String, Submodule>,
    reader: Mutex<CatFile>,
    failures: ReadFailures,
}

impl GitTree {
    /// Lists the files of `commit`. Without a commit, the tree is empty.
    pub(super) fn read(repository: GitRepository, commit: Option<&str>) -> Result<GitTree, String> {
        let output = match commit {
            Some(commit) => {
                run_command(repository.command(), &["ls-tree", "-r", "-z", "--full-tree", commit])?
            }
            None => Vec::new(),
        };
        let entries = split_records(&output).filter_map(GitListEntry::parse).collect();
        Ok(GitTree::from_entries(repository, commit, entries))
    }

    /// Builds a tree from `entries`, which must be sorted by path.
    pub(super) fn from_entries(
        repository: GitRepository,
        commit: Option<&str>,
        entries: Vec<GitListEntry<'_>>,
    ) -> GitTree {
        let mut files = Vec::new();
        let mut submodules = BTreeMap::new();
        for GitListEntry { path, mode, id } in entries {
            let (path, id) = (path.to_owned(), id.to_owned());
            if mode == SUBMODULE_MODE {
                submodules.insert(path, Submodule { commit: id, tree: OnceLock::new() });
            } else {
                let object =
                    GitObject { id, is_executable: mode == EXECUTABLE_MODE, is_link: mode == LINK_MODE };
                files.push((path, object));
            }
        }

        GitTree {
            reader: Mutex::new(CatFile::new(repository.command())),
            repository,
            commit: commit.map(str::to_owned),
            sorted_paths: files.iter().map(|(path, _)| path.clone()).collect(),
            files: HashMap::from_iter(files),
            submodules,
            failures: ReadFailures::default(),
        }
    }

    /// Returns `true` if `path` is a regular file outside all submodules. This is a quick test for the common case.
    pub(super) fn has_regular_file(&self, path: &str) -> bool {
        self.files.get(path).is_some_and(|file| !file.is_link)
    }

    /// Returns the file or link at `path`, without following links.
    pub(super) fn entry(&self, path: &str) -> Option<GitEntry<'_>> {
        if let Some((path, object)) = self.files.get_key_value(path) {
            return Some(GitEntry { tree: self, path, object });
        }
        path::prefixes(path).find_map(|(prefix, rest)| self.open_submodule(prefix)?.entry(rest))
    }

    /// Returns what is at `path`, following links.
    pub(super) fn find(&self, path: &str) -> GitPathTarget<'_> {
        // Nearly every path is that of a regular file, which cannot have a link above it.
        if let Some(file) = self.entry(path).filter(|entry| !entry.object.is_link) {
            return GitPathTarget::File(file);
        }

        let mut path = path.to_owned();
        for _ in 0..MAX_LINKS {
            let first_link =
                path::prefixes(&path).find_map(|(prefix, rest)| Some((prefix, rest, self.link_at(prefix)?)));
            let Some((link_path, rest, link)) = first_link else { return self.find_without_links(&path) };

            let Ok(target) = link.content() else { return GitPathTarget::Missing };
            let Ok(target) = String::from_utf8(target) else { return GitPathTarget::Missing };
            path = path::join(&path::join(path::parent(link_path), &target), rest);
            if path::is_absolute(&path) || path.starts_with("..") {
                return GitPathTarget::Outside;
            }
        }
        GitPathTarget::Missing
    }

    /// Returns the paths of all files and links below `folder`, including those in submodules.
    pub(super) fn paths_below(&self, folder: &str) -> Vec<String> {
        let mut paths: Vec<String> = self.files_below(folder).map(str::to_owned).collect();

        // A submodule may contain `folder`, or be inside it.
        let inner_submodules = self.submodules_below(folder).map(|submodule| (submodule, ""));
        for (submodule, rest) in path::prefixes(folder).chain(inner_submodules) {
            if let Some(tree) = self.open_submodule(submodule) {
                paths.extend(tree.paths_below(rest).iter().map(|path| path::child(submodule, path)));
            }
        }
        paths
    }

    /// Requests the contents of files that are about to be read, in batches.
    pub(super) fn read_ahead(&self, paths: impl Iterator<Item = String>) {
        let entries: Vec<GitEntry<'_>> = paths.filter_map(|path| self.entry(&path)).collect();
        for entries_of_tree in entries.chunk_by(|a, b| std::ptr::eq(a.tree, b.tree)) {
            let Some(first) = entries_of_tree.first() else { continue };
            let ids: Vec<&str> = entries_of_tree.iter().map(|entry| entry.object.id.as_str()).collect();
            locked(&first.tree.reader).read_ahead(&ids);
        }
    }

    fn link_at(&self, path: &str) -> Option<GitEntry<'_>> {
        self.entry(path).filter(|entry| entry.object.is_link)
    }

    /// Returns what is at `path`, which must not lead through a link.
    fn find_without_links(&self, path: &str) -> GitPathTarget<'_> {
        match self.entry(path) {
            Some(entry) => GitPathTarget::File(entry),
            None if self.has_folder(path) => GitPathTarget::Directory,
            None => GitPathTarget::Missing,
        }
    }

    fn has_folder(&self, folder: &str) -> bool {
        let has_entries = self.files_below(folder).chain(self.submodules_below(folder)).next().is_some();
        if has_entries || self.submodules.contains_key(folder) {
            return true;
        }
        path::prefixes(folder)
            .any(|(prefix, rest)| self.open_submodule(prefix).is_some_and(|tree| tree.has_folder(rest)))
    }

    /// Returns the paths of the files and links below `folder`, without those in submodules.
    fn files_below(&self, folder: &str) -> impl Iterator<Item = &str> {
        let prefix = path::child(folder, "");
        let start = self.sorted_paths.partition_point(|path| *path < prefix);
        self.sorted_paths
            .iter()
            .skip(start)
            .map(String::as_str)
            .take_while(move |path| path.starts_with(&prefix))
    }

    fn submodules_below(&self, folder: &str) -> impl Iterator<Item = &str> {
        let prefix = path::child(folder, "");
        self.submodules.keys().map(String::as_str).filter(move |path| path.starts_with(&prefix))
    }
}

/// A file, a link or a submodule, as git lists it.
pub(super) struct GitListEntry<'l> {
    pub(super) path: &'l str,
    pub(super) mode: &'l str,
    pub(super) id: &'l str,
}

impl GitListEntry<'_> {
    /// Parses a record of `git ls-tree`, which has the form `MODE TYPE ID<TAB>PATH`.
    fn parse(record: &str) -> Option<GitListEntry<'_>> {
        let (header, path) = record.split_once('\t')?;
        let mut fields = header.split(' ');
        let (mode, _object_type, id) = (fields.next()?, fields.next()?, fields.next()?);
        Some(GitListEntry { path, mode, id })
    }
}

/// The id and the mode of a file or link.
#[derive(Debug)]
pub(super) struct GitObject {
    pub(super) id: String,
    pub(super) is_executable: bool,
    is_link: bool,
}

#[derive(Debug)]
struct Submodule {
    commit: String,
    /// The files of `commit`, listed on first use. Holds `None` if the submodule is not checked out, or lacks the commit.
    tree: OnceLock<Option<GitTree>>,
}

/// A file or link, and the tree that has its content.
#[derive(Clone, Copy)]
pub(super) struct GitEntry<'t> {
    tree: &'t GitTree,
    /// The path within `tree`, which may be the tree of a submodule.
    path: &'t str,
    pub(super) object: &'t GitObject,
}

impl GitEntry<'_> {
    /// Returns the content. A failure is recorded for [`GitTree::missing_objects`].
    pub(super) fn content(self) -> Result<Vec<u8>, ReadError> {
        locked(&self.tree.reader)
            .read(&self.object.id)
            .inspect_err(|error| self.tree.failures.add(self.path, error))
    }

    /// Returns the content without recording a failure, for a caller that can do without it.
    pub(super) fn content_if_available(self) -> Option<Vec<u8>> {
        locked(&self.tree.reader).read(&self.object.id).ok()
    }
}

/// What a path leads to, after following links.
pub(super) enum GitPathTarget<'t> {
    File(GitEntry<'t>),
    Directory,
    Missing,
    /// A link leads out of the repository.
    Outside,
}

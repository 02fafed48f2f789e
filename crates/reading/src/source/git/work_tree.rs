//! Asks git about the current files of a work tree and its submodules: which are tracked, staged, modified or ignored.

use std::collections::BTreeSet;
use std::path::{Path, PathBuf};
use std::sync::{Mutex, OnceLock};

use super::objects::CatFile;
use super::repository::GitRepository;
use super::tree::{GitListEntry, GitTree, SUBMODULE_MODE};
use crate::hash::{HashMap, HashSet};
use crate::sort::StableSort as _;
use crate::source::git_command::{command_in, is_true_value, run_command, split_records, to_trimmed_text};
use crate::source::path;

/// Lists the untracked files and whole folders that git does not ignore.
pub(super) const LIST_NOT_ADDED: &[&str] =
    &["ls-files", "-z", "--others", "--exclude-standard", "--directory", "--no-empty-directory"];

/// Lists the untracked files and whole folders that git ignores.
pub(super) const LIST_IGNORED: &[&str] =
    &["ls-files", "-z", "--others", "--ignored", "--exclude-standard", "--directory"];

/// Lists the files in which the next commit differs from a tree, which the caller appends.
const LIST_STAGED: &[&str] = &["diff-index", "-z", "--cached", "--name-only", "--ita-invisible-in-index"];

/// Pathspecs for the files whose line ends git converts even without `core.autocrlf`.
const MARKED_AS_TEXT: &[&str] = &[":(attr:text)", ":(attr:text=auto)", ":(attr:eol=lf)", ":(attr:eol=crlf)"];

/// Lists the files that were touched since git last looked, except files with a filter, which git would run to compare them.
const LIST_TOUCHED: &[&str] =
    &["diff-files", "-z", "--name-only", "--ignore-submodules", "--", ":(attr:!filter)"];

/// Lists the tracked files that have a filter.
const LIST_WITH_FILTER: &[&str] = &["ls-files", "-z", "--", ".", ":(exclude,attr:!filter)"];

/// How the id of an empty file begins, with SHA-1 and with SHA-256.
const EMPTY_FILE_ID_PREFIXES: [&str; 2] = ["e69de29bb2d1", "473a0f4c3be8"];

/// A git work tree. Paths are relative to its top-level folder.
///
/// Few runs need more than the index, so git is asked for everything else on first use.
#[derive(Debug, Default)]
pub(super) struct WorkTree {
    top: String,
    /// The index file to use in place of the default one.
    index_file: Option<PathBuf>,
    index: HashMap<String, IndexEntry>,
    /// The files that a sparse checkout may leave out, if there are any.
    pub(super) skip_worktree_files: Option<GitTree>,
    /// The submodules by path, opened on first use. The cell holds `None` for a submodule that is not checked out.
    submodules: HashMap<String, OnceLock<Option<WorkTree>>>,
    /// The ignored files and whole folders.
    ignored: OnceLock<HashSet<String>>,
    staged: OnceLock<HashSet<String>>,
    with_converted_line_ends: OnceLock<HashSet<String>>,
    /// The files that may differ from the index. The cell holds `None` if git failed to list them.
    maybe_modified: OnceLock<Option<HashSet<String>>>,
    reader: OnceLock<Mutex<CatFile>>,
    /// git's message from the first time that it failed to list files.
    first_failure: OnceLock<String>,
}

/// A file or a submodule in the index.
#[derive(Debug)]
pub(super) struct IndexEntry {
    pub(super) id: String,
    has_skip_worktree: bool,
    /// Whether git notices edits to the file, which it does not after `--assume-unchanged` or `--skip-worktree`.
    is_watched: bool,
}

impl WorkTree {
    /// Reads the index of the work tree whose top-level folder is `top`.
    pub(super) fn open(top: &str, index_file: Option<&Path>) -> Result<WorkTree, String> {
        let index_file = index_file.map(Path::to_owned);
        let mut tree = WorkTree { top: top.to_owned(), index_file, ..WorkTree::default() };
        let output = tree.run_git(&["ls-files", "-z", "-v", "--stage"])?;

        let mut skip_worktree_entries = Vec::new();
        // Each record is `TAG MODE ID STAGE<TAB>PATH`. The tag is `H` for an ordinary entry and `S` for skip-worktree,
        // in lower case after `--assume-unchanged`.
        for (header, path) in split_records(&output).filter_map(|record| record.split_once('\t')) {
            let mut fields = header.split(' ');
            let (Some(tag), Some(mode), Some(id)) = (fields.next(), fields.next(), fields.next()) else {
                continue;
            };
            if mode == SUBMODULE_MODE {
                tree.submodules.insert(path.to_owned(), OnceLock::new());
            }

            let has_skip_worktree = matches!(tag, "S" | "s");
            tree.index.insert(
                path.to_owned(),
                IndexEntry { id: id.to_owned(), has_skip_worktree, is_watched: tag == "H" },
            );
            if has_skip_worktree {
                skip_worktree_entries.push(GitListEntry { path, mode, id });
            }
        }

        if !skip_worktree_entries.is_empty() {
            let repository = GitRepository::CheckedOut(top.to_owned());
            tree.skip_worktree_files = Some(GitTree::from_entries(repository, None, skip_worktree_entries));
        }
        Ok(tree)
    }

    /// Returns the entry for `path` in the index of this work tree or of a submodule.
    pub(super) fn index_entry(&self, path: &str) -> Option<&IndexEntry> {
        let (tree, path) = self.innermost_tree(path);
        tree.index.get(path)
    }

    /// Returns `true` if git knows that the file on the disk has the content of the object `id`.
    pub(super) fn is_known_to_equal(&self, path: &str, id: &str) -> bool {
        let (tree, path) = self.innermost_tree(path);
        if !tree.index.get(path).is_some_and(|file| file.is_watched && file.id == id) {
            return false;
        }
        let maybe_modified = tree.maybe_modified.get_or_init(|| tree.list_maybe_modified());
        maybe_modified.as_ref().is_some_and(|paths| !paths.contains(path))
    }

    /// Returns `true` if the index has the file `path`, or any file in the folder `path`.
    pub(super) fn tracks_any(&self, path: &str) -> bool {
        let (tree, path) = self.innermost_tree(path);
        tree.index.contains_key(path) || tree.index_paths().any(|file| path::is_below(file, path))
    }

    /// Fails if a list of files, in this work tree or a submodule, was only empty because git had failed.
    pub(super) fn check_for_failures(&self) -> Result<(), String> {
        if let Some(message) = self.first_failure.get() {
            return Err(format!("git cannot list the files of the work tree: {message}"));
        }
        self.submodules
            .values()
            .filter_map(|tree| tree.get()?.as_ref())
            .try_for_each(WorkTree::check_for_failures)
    }

    /// Returns `true` if a sparse checkout may leave out `path`. Such a file is not deleted, even if it is not on the disk.
    pub(super) fn has_skip_worktree(&self, path: &str) -> bool {
        path::prefixes(path)
            .any(|(prefix, _)| self.index_entry(prefix).is_some_and(|file| file.has_skip_worktree))
    }

    /// Returns `true` if `path`, or a folder above it, is untracked and ignored.
    pub(super) fn is_ignored(&self, path: &str) -> bool {
        let (tree, path) = self.innermost_tree(path);
        let ignored = tree.ignored.get_or_init(|| tree.list(LIST_IGNORED));
        path::prefixes(path).any(|(prefix, _)| ignored.contains(prefix))
    }

    /// Returns `true` if git turns CRLF into LF when it stores the file `path`.
    pub(super) fn converts_line_ends(&self, path: &str) -> bool {
        let (tree, path) = self.innermost_tree(path);
        let converted = tree.with_converted_line_ends.get_or_init(|| {
            let list_unignored = ["ls-files", "-z", "--cached", "--others", "--exclude-standard", "--"];
            let text_files = if tree.has_autocrlf() { &["."] } else { MARKED_AS_TEXT };
            tree.list(&[&list_unignored, text_files, &[":(exclude,attr:-text)"]].concat())
        });
        converted.contains(path)
    }

    /// Returns `true` if the repository was cloned with a filter, so that it lacks files that were never checked out.
    pub(super) fn is_partial_clone(&self) -> bool {
        self.run_git(&["config", "--get-regexp", r"^(remote\..*\.promisor|extensions\.partialclone)$"])
            .is_ok()
    }

    /// Returns the content of the file `path` in the index, if it differs from the content in the last commit.
    pub(super) fn staged_content(&self, path: &str) -> Option<Vec<u8>> {
        let (tree, path) = self.innermost_tree(path);
        // git fails before the first commit, so a failure is not recorded.
        let list_staged = || tree.try_list(&[LIST_STAGED, &["HEAD", "--"]].concat()).unwrap_or_default();
        if !tree.staged.get_or_init(list_staged).contains(path) {
            return None;
        }

        let file = tree.index.get(path)?;
        let reader = tree.reader.get_or_init(|| Mutex::new(CatFile::new(command_in(&tree.top))));
        reader.lock().ok()?.read(&file.id).ok()
    }

    /// Returns the files that were announced with `git add -N`. The index lists them as empty, but a commit leaves them out.
    pub(super) fn intent_to_add_paths(&self) -> Result<HashSet<&str>, String> {
        let is_empty =
            |file: &IndexEntry| EMPTY_FILE_ID_PREFIXES.iter().any(|prefix| file.id.starts_with(prefix));
        let mut paths: HashSet<&str> =
            self.index.iter().filter(|(_, file)| is_empty(file)).map(|(path, _)| path.as_str()).collect();
        if paths.is_empty() {
            return Ok(paths);
        }

        // The index is compared with the empty tree, because a comparison with the work tree could run filters, and `HEAD` may not exist.
        let empty_tree = to_trimmed_text(&self.run_git(&["hash-object", "-t", "tree", "--stdin"])?);
        let in_next_commit = self.run_git(&[LIST_STAGED, &[empty_tree.as_str(), "--"]].concat())?;
        for path in split_records(&in_next_commit) {
            paths.remove(path);
        }
        Ok(paths)
    }

    /// Returns the paths in the index, without the files inside submodules.
    pub(super) fn index_paths(&self) -> impl Iterator<Item = &str> {
        self.index.keys().map(String::as_str)
    }

    /// Returns the sorted paths of all files that git does not ignore, including those in submodules.
    pub(super) fn unignored_files(&self) -> Vec<String> {
        let mut files = Vec::from_iter(self.list(&["ls-files", "-z", "--others", "--exclude-standard"]));
        for tracked in self.index_paths() {
            match self.open_submodule(tracked) {
                Some(tree) => {
                    files.extend(tree.unignored_files().iter().map(|inner| path::child(tracked, inner)))
                }
                None => files.push(tracked.to_owned()),
            }
        }
        files.order();
        files
    }

    /// Runs a git command that lists paths, in this work tree and in all submodules. The returned paths are absolute.
    pub(super) fn list_with_submodules(&self, arguments: &[&str]) -> BTreeSet<String> {
        let paths = self.list(arguments).into_iter().map(|path| path::child(&self.top, &path));
        let submodules = self.submodules.keys().filter_map(|path| self.open_submodule(path));
        paths.chain(submodules.flat_map(|tree| tree.list_with_submodules(arguments))).collect()
    }

    /// Returns the innermost work tree that contains `path`, and the path relative to that work tree.
    fn innermost_tree<'p>(&self, path: &'p str) -> (&WorkTree, &'p str) {
        for (folder, rest) in path::prefixes(path).filter(|(_, rest)| !rest.is_empty()) {
            if let Some(submodule) = self.open_submodule(folder) {
                return submodule.innermost_tree(rest);
            }
        }
        (self, path)
    }

    /// Returns the work tree of the submodule at `path`, if there is one and it is checked out.
    fn open_submodule(&self, path: &str) -> Option<&WorkTree> {
        let open = || {
            let top = path::child(&self.top, path);
            let is_checked_out = Path::new(&top).join(".git").exists() && !Path::new(&top).is_symlink();
            if is_checked_out { self.record_failure(WorkTree::open(&top, None)) } else { None }
        };
        self.submodules.get(path)?.get_or_init(open).as_ref()
    }

    fn has_autocrlf(&self) -> bool {
        let value = to_trimmed_text(&self.run_git(&["config", "--get", "core.autocrlf"]).unwrap_or_default());
        is_true_value(&value) || value.eq_ignore_ascii_case("input")
    }

    fn list_maybe_modified(&self) -> Option<HashSet<String>> {
        let touched = self.try_list(LIST_TOUCHED).ok()?;
        let with_filter = self.try_list(LIST_WITH_FILTER).ok()?;
        Some(&touched | &with_filter)
    }

    /// Runs a git command that lists paths. If git fails, the failure is recorded and the list is empty.
    fn list(&self, arguments: &[&str]) -> HashSet<String> {
        self.record_failure(self.try_list(arguments)).unwrap_or_default()
    }

    fn try_list(&self, arguments: &[&str]) -> Result<HashSet<String>, String> {
        let output = self.run_git(arguments)?;
        Ok(split_records(&output).map(|path| path.trim_end_matches('/').to_owned()).collect())
    }

    /// Returns the value of `result`, and keeps the first error for [`WorkTree::check_for_failures`].
    fn record_failure<T>(&self, result: Result<T, String>) -> Option<T> {
        result.map_err(|message| self.first_failure.get_or_init(|| message)).ok()
    }

    fn run_git(&self, arguments: &[&str]) -> Result<Vec<u8>, String> {
        let mut git = command_in(&self.top);
        if let Some(file) = &self.index_file {
            git.env("GIT_INDEX_FILE", file);
        }
        run_command(git, arguments)
    }
}

//! What git knows of today's files, also of those in submodules: which are tracked, staged or ignored.

use std::collections::BTreeSet;
use std::path::{Path, PathBuf};
use std::sync::{Mutex, OnceLock};

use super::objects::CatFile;
use super::tree::{GitListEntry, GitRepository, GitTree};
use crate::hash::{HashMap, HashSet};
use crate::sort::StableSort as _;
use crate::source::git_command::{command, is_true, line, output, prefixes, records};
use crate::source::path;

/// Lists the untracked files and whole folders that git does not ignore.
pub(super) const NEW: &[&str] =
    &["ls-files", "-z", "--others", "--exclude-standard", "--directory", "--no-empty-directory"];

/// Lists those that it ignores.
pub(super) const IGNORED: &[&str] =
    &["ls-files", "-z", "--others", "--ignored", "--exclude-standard", "--directory"];

/// Lists the files in which the next commit differs from the tree that follows.
const STAGED: &[&str] = &["diff-index", "-z", "--cached", "--name-only", "--ita-invisible-in-index"];

/// The files whose line ends git converts even without `core.autocrlf`.
const MARKED_AS_TEXT: &[&str] = &[":(attr:text)", ":(attr:text=auto)", ":(attr:eol=lf)", ":(attr:eol=crlf)"];

/// Lists the files that were touched since git last looked. It skips those with a filter, which git would run to compare them.
const TOUCHED: &[&str] = &["diff-files", "-z", "--name-only", "--ignore-submodules", "--", ":(attr:!filter)"];

/// Lists those that it skips.
const WITH_FILTER: &[&str] = &["ls-files", "-z", "--", ".", ":(exclude,attr:!filter)"];

/// How the id of an empty file begins, with SHA-1 and with SHA-256.
const EMPTY_IDS: [&str; 2] = ["e69de29bb2d1", "473a0f4c3be8"];

/// Few runs need more than the index, so git is asked for the rest on first use.
#[derive(Debug, Default)]
pub(super) struct WorkTree {
    top: String,
    /// `None` for the usual one.
    index_file: Option<PathBuf>,
    index: HashMap<String, IndexEntry>,
    /// What a sparse checkout leaves out, if anything.
    pub(super) skipped: Option<GitTree>,
    /// `None` for one that is not checked out.
    submodules: HashMap<String, OnceLock<Option<WorkTree>>>,
    /// Files and whole folders.
    ignored: OnceLock<HashSet<String>>,
    staged: OnceLock<HashSet<String>>,
    converted: OnceLock<HashSet<String>>,
    /// The files that may differ from the index. `None` if any may.
    touched: OnceLock<Option<HashSet<String>>>,
    reader: OnceLock<Mutex<CatFile>>,
    /// What git said when it first failed to list files.
    failure: OnceLock<String>,
}

/// A file or a submodule in the index.
#[derive(Debug)]
pub(super) struct IndexEntry {
    pub(super) id: String,
    is_skipped: bool,
    /// git notices an edit. It does not after `--assume-unchanged` or `--skip-worktree`.
    is_watched: bool,
}

impl WorkTree {
    pub(super) fn at(top: &str, index_file: Option<&Path>) -> Result<WorkTree, String> {
        let index_file = index_file.map(Path::to_owned);
        let mut tree = WorkTree { top: top.to_owned(), index_file, ..WorkTree::default() };
        let list = tree.git(&["ls-files", "-z", "-v", "--stage"])?;
        let mut skipped = Vec::new();
        // `TAG MODE ID STAGE<TAB>PATH`
        for (head, path) in records(&list).filter_map(|record| record.split_once('\t')) {
            let mut words = head.split(' ');
            let (Some(tag), Some(mode), Some(id)) = (words.next(), words.next(), words.next()) else {
                continue;
            };
            if mode == "160000" {
                tree.submodules.insert(path.to_owned(), OnceLock::new());
            }
            let (is_skipped, is_watched) = (matches!(tag, "S" | "s"), tag == "H");
            tree.index.insert(path.to_owned(), IndexEntry { id: id.to_owned(), is_skipped, is_watched });
            skipped.extend(is_skipped.then_some(GitListEntry { path, mode, id }));
        }
        if !skipped.is_empty() {
            tree.skipped = Some(GitTree::with(GitRepository::CheckedOut(top.to_owned()), None, skipped));
        }
        Ok(tree)
    }

    pub(super) fn tracked(&self, path: &str) -> Option<&IndexEntry> {
        let (tree, path) = self.owner(path);
        tree.index.get(path)
    }

    /// Does git know that the file on the disk is the object `id`?
    pub(super) fn still_has(&self, path: &str, id: &str) -> bool {
        let (tree, path) = self.owner(path);
        let list = || Some(&tree.try_list(TOUCHED).ok()? | &tree.try_list(WITH_FILTER).ok()?);
        tree.index.get(path).is_some_and(|file| file.is_watched && file.id == id)
            && tree.touched.get_or_init(list).as_ref().is_some_and(|touched| !touched.contains(path))
    }

    /// Is this file, or anything in this folder, in the index?
    pub(super) fn tracks_any(&self, path: &str) -> bool {
        let (tree, path) = self.owner(path);
        tree.index.contains_key(path) || tree.in_index().any(|file| path::is_below(file, path))
    }

    /// An error if one of the lists so far is only empty because git has failed.
    pub(super) fn has_answered(&self) -> Result<(), String> {
        if let Some(why) = self.failure.get() {
            return Err(format!("git cannot list the files of the work tree: {why}"));
        }
        self.submodules.values().filter_map(|tree| tree.get()?.as_ref()).try_for_each(WorkTree::has_answered)
    }

    /// May a sparse checkout leave it out? Then it is not deleted, even if it is not on the disk.
    pub(super) fn is_skipped(&self, path: &str) -> bool {
        prefixes(path).any(|(prefix, _)| self.tracked(prefix).is_some_and(|file| file.is_skipped))
    }

    pub(super) fn is_ignored(&self, path: &str) -> bool {
        let (tree, path) = self.owner(path);
        let ignored = tree.ignored.get_or_init(|| tree.list(IGNORED));
        prefixes(path).any(|(prefix, _)| ignored.contains(prefix))
    }

    /// Does git turn CRLF into LF when it stores this file?
    pub(super) fn converts_line_ends(&self, path: &str) -> bool {
        let (tree, path) = self.owner(path);
        let converted = tree.converted.get_or_init(|| {
            let all = ["ls-files", "-z", "--cached", "--others", "--exclude-standard", "--"];
            let text = if tree.has_autocrlf() { &["."] } else { MARKED_AS_TEXT };
            tree.list(&[&all, text, &[":(exclude,attr:-text)"]].concat())
        });
        converted.contains(path)
    }

    /// Was it cloned with a filter, so that it lacks files that were never checked out?
    pub(super) fn is_partial(&self) -> bool {
        self.git(&["config", "--get-regexp", r"^(remote\..*\.promisor|extensions\.partialclone)$"]).is_ok()
    }

    fn has_autocrlf(&self) -> bool {
        let value = line(&self.git(&["config", "--get", "core.autocrlf"]).unwrap_or_default());
        is_true(&value) || value.eq_ignore_ascii_case("input")
    }

    /// The content of a file in the index, if it differs from that in the last commit.
    pub(super) fn staged(&self, path: &str) -> Option<Vec<u8>> {
        let (tree, path) = self.owner(path);
        // Before the first commit, git fails.
        let list = || tree.try_list(&[STAGED, &["HEAD", "--"]].concat()).unwrap_or_default();
        let staged = tree.staged.get_or_init(list);
        let file = tree.index.get(staged.get(path)?)?;

        let reader = tree.reader.get_or_init(|| Mutex::new(CatFile::new(command(&tree.top))));
        reader.lock().ok()?.read(&file.id).ok()
    }

    /// The files of `git add -N`. The index lists them as empty, but a commit leaves them out.
    pub(super) fn only_announced(&self) -> Result<HashSet<&str>, String> {
        let empty = self.index.iter().filter(|(_, file)| EMPTY_IDS.iter().any(|id| file.id.starts_with(id)));
        let mut paths = HashSet::from_iter(empty.map(|(path, _)| path.as_str()));
        if paths.is_empty() {
            return Ok(paths);
        }

        // A comparison with the work tree could run filters, and there may be no commit yet.
        let empty_tree = line(&self.git(&["hash-object", "-t", "tree", "--stdin"])?);
        let committed = self.git(&[STAGED, &[empty_tree.as_str(), "--"]].concat())?;
        for path in records(&committed) {
            paths.remove(path);
        }
        Ok(paths)
    }

    /// The paths in its own index.
    pub(super) fn in_index(&self) -> impl Iterator<Item = &str> {
        self.index.keys().map(String::as_str)
    }

    /// The paths of all files that git does not ignore.
    pub(super) fn files(&self) -> Vec<String> {
        let mut all = Vec::from_iter(self.list(&["ls-files", "-z", "--others", "--exclude-standard"]));
        for own in self.in_index() {
            match self.submodule(own) {
                Some(tree) => all.extend(tree.files().iter().map(|inner| path::child(own, inner))),
                None => all.push(own.to_owned()),
            }
        }
        all.order();
        all
    }

    /// What git lists here and in all submodules, as absolute paths.
    pub(super) fn list_all(&self, arguments: &[&str]) -> BTreeSet<String> {
        let own = self.list(arguments).into_iter().map(|path| path::child(&self.top, &path));
        let submodules = self.submodules.keys().filter_map(|path| self.submodule(path));
        own.chain(submodules.flat_map(|tree| tree.list_all(arguments))).collect()
    }

    /// The innermost work tree around `path`, and the path in it.
    fn owner<'p>(&self, path: &'p str) -> (&WorkTree, &'p str) {
        let mut folders = prefixes(path).filter(|(_, rest)| !rest.is_empty());
        folders.find_map(|(folder, rest)| Some(self.submodule(folder)?.owner(rest))).unwrap_or((self, path))
    }

    fn submodule(&self, path: &str) -> Option<&WorkTree> {
        let open = || {
            let top = path::child(&self.top, path);
            let is_checked_out = Path::new(&top).join(".git").exists() && !Path::new(&top).is_symlink();
            if is_checked_out { self.needed(WorkTree::at(&top, None)) } else { None }
        };
        self.submodules.get(path)?.get_or_init(open).as_ref()
    }

    fn list(&self, arguments: &[&str]) -> HashSet<String> {
        self.needed(self.try_list(arguments)).unwrap_or_default()
    }

    fn try_list(&self, arguments: &[&str]) -> Result<HashSet<String>, String> {
        let list = self.git(arguments)?;
        Ok(records(&list).map(|path| path.trim_end_matches('/').to_owned()).collect())
    }

    /// Keeps an error for [`WorkTree::has_answered`].
    fn needed<T>(&self, answer: Result<T, String>) -> Option<T> {
        answer.map_err(|why| self.failure.get_or_init(|| why)).ok()
    }

    fn git(&self, arguments: &[&str]) -> Result<Vec<u8>, String> {
        let mut git = command(&self.top);
        if let Some(file) = &self.index_file {
            git.env("GIT_INDEX_FILE", file);
        }
        output(git, arguments)
    }
}

//! The files of one commit, with those of its submodules. A submodule is only opened if a path leads into it.

use std::collections::BTreeMap;
use std::path::Path;
use std::process::Command;
use std::sync::{Mutex, MutexGuard, OnceLock, PoisonError};

use super::objects::CatFile;
use crate::hash::HashMap;
use crate::source::failures::ReadFailures;
use crate::source::git_command::{command, line, output, prefixes, records};
use crate::source::{ReadError, path};

/// The number of links to follow before treating them as a cycle.
const MOST_LINKS: usize = 40;

/// Where git keeps a commit.
#[derive(Debug)]
pub(super) enum GitRepository {
    /// The top of a work tree.
    CheckedOut(String),
    /// The git directory of a submodule that was moved or removed.
    Stored(String),
}

#[derive(Debug)]
pub(super) struct GitTree {
    repository: GitRepository,
    files: HashMap<String, GitObject>,
    /// Their paths, sorted as git lists them.
    paths: Vec<String>,
    submodules: BTreeMap<String, Submodule>,
    reader: Mutex<CatFile>,
    /// Empty before the first one.
    commit: String,
    failures: ReadFailures,
}

/// A file, a link or a submodule, as git lists it.
pub(super) struct GitListEntry<'l> {
    pub(super) path: &'l str,
    pub(super) mode: &'l str,
    pub(super) id: &'l str,
}

/// One file or link.
#[derive(Debug)]
pub(super) struct GitObject {
    pub(super) id: String,
    pub(super) is_executable: bool,
    is_link: bool,
}

#[derive(Debug)]
struct Submodule {
    commit: String,
    /// `None` if it is not checked out, or lacks the commit.
    tree: OnceLock<Option<GitTree>>,
}

/// A submodule that a path led into, but that could not be opened.
pub(super) struct UnreadSubmodule<'t> {
    pub(super) path: String,
    pub(super) commit: &'t str,
}

/// A file or a submodule of a commit that was needed, but could not be read.
#[derive(Debug)]
pub struct MissingGitObject {
    /// Its path.
    pub path: String,
    /// The reason.
    pub why: ReadError,
    /// The folder in which git can fetch it.
    pub repository: String,
    /// The arguments with which git does that.
    pub fetch: String,
}

/// A file or link, and the tree that has its content.
#[derive(Clone, Copy)]
pub(super) struct GitEntry<'t> {
    tree: &'t GitTree,
    /// In that tree.
    path: &'t str,
    pub(super) object: &'t GitObject,
}

/// The target of a path.
pub(super) enum GitPathTarget<'t> {
    File(GitEntry<'t>),
    Directory,
    Missing,
    Outside,
}

impl GitRepository {
    fn git(&self) -> Command {
        match self {
            GitRepository::CheckedOut(top) => command(top),
            GitRepository::Stored(folder) => {
                let mut git = command(folder);
                // Its settings may name a work tree that is gone.
                git.args(["--git-dir=.", "--work-tree=."]);
                git
            }
        }
    }
}

impl GitEntry<'_> {
    /// Its content, for a caller that can do without it.
    pub(super) fn peek(self) -> Option<Vec<u8>> {
        self.tree.reader().read(&self.object.id).ok()
    }

    pub(super) fn content(self) -> Result<Vec<u8>, ReadError> {
        self.tree.reader().read(&self.object.id).inspect_err(|why| self.tree.failures.add(self.path, why))
    }
}

impl GitTree {
    /// Without a `commit`, it is empty.
    pub(super) fn of(repository: GitRepository, commit: Option<&str>) -> Result<GitTree, String> {
        let list = match commit {
            Some(commit) => output(repository.git(), &["ls-tree", "-r", "-z", "--full-tree", commit])?,
            None => Vec::new(),
        };

        let mut entries = Vec::new();
        // `MODE TYPE ID<TAB>PATH`
        for (head, path) in records(&list).filter_map(|record| record.split_once('\t')) {
            let mut words = head.split(' ');
            entries.extend(words.next().zip(words.nth(1)).map(|(mode, id)| GitListEntry { path, mode, id }));
        }
        Ok(GitTree::with(repository, commit, entries))
    }

    /// The `entries` are sorted by their paths.
    pub(super) fn with(
        repository: GitRepository,
        commit: Option<&str>,
        entries: Vec<GitListEntry<'_>>,
    ) -> GitTree {
        let reader = Mutex::new(CatFile::new(repository.git()));
        let (mut files, mut submodules) = (Vec::new(), BTreeMap::new());
        for GitListEntry { path, mode, id } in entries {
            let (path, id) = (path.to_owned(), id.to_owned());
            if mode == "160000" {
                submodules.insert(path, Submodule { commit: id, tree: OnceLock::new() });
            } else {
                files.push((
                    path,
                    GitObject { id, is_executable: mode == "100755", is_link: mode == "120000" },
                ));
            }
        }
        let paths = files.iter().map(|(path, _)| path.clone()).collect();
        let (files, commit) = (HashMap::from_iter(files), commit.unwrap_or_default().to_owned());
        GitTree { repository, files, paths, submodules, reader, commit, failures: ReadFailures::default() }
    }

    /// A quick test for the usual case: neither a link nor in a submodule.
    pub(super) fn has_plain_file(&self, path: &str) -> bool {
        self.files.get(path).is_some_and(|file| !file.is_link)
    }

    /// The file or link at `path`.
    pub(super) fn entry(&self, path: &str) -> Option<GitEntry<'_>> {
        if let Some((path, object)) = self.files.get_key_value(path) {
            return Some(GitEntry { tree: self, path, object });
        }
        prefixes(path).find_map(|(prefix, rest)| self.submodule(prefix)?.entry(rest))
    }

    /// What is at `path`, following links.
    pub(super) fn find(&self, path: &str) -> GitPathTarget<'_> {
        // Nearly every path is that of a file, so there is no link above it either.
        if let Some(file) = self.entry(path).filter(|entry| !entry.object.is_link) {
            return GitPathTarget::File(file);
        }

        let mut path = path.to_owned();
        for _ in 0..MOST_LINKS {
            let link = prefixes(&path).find_map(|(prefix, rest)| {
                Some((prefix, rest, self.entry(prefix).filter(|entry| entry.object.is_link)?))
            });
            let Some((prefix, rest, link)) = link else {
                return match self.entry(&path) {
                    Some(entry) => GitPathTarget::File(entry),
                    None if self.has_folder(&path) => GitPathTarget::Directory,
                    None => GitPathTarget::Missing,
                };
            };

            let Ok(target) = link.content() else { return GitPathTarget::Missing };
            let Ok(target) = String::from_utf8(target) else { return GitPathTarget::Missing };
            path = path::join(&path::join(path::parent(prefix), &target), rest);
            if path::is_absolute(&path) || path.starts_with("..") {
                return GitPathTarget::Outside;
            }
        }
        GitPathTarget::Missing
    }

    fn has_folder(&self, folder: &str) -> bool {
        let is_in_submodule =
            |(prefix, rest)| self.submodule(prefix).is_some_and(|tree| tree.has_folder(rest));
        self.files_below(folder).chain(self.submodules_below(folder)).next().is_some()
            || self.submodules.contains_key(folder)
            || prefixes(folder).any(is_in_submodule)
    }

    /// The paths of all files and links below `folder`.
    pub(super) fn below(&self, folder: &str) -> Vec<String> {
        let mut paths: Vec<String> = self.files_below(folder).map(str::to_owned).collect();
        let inside = self.submodules_below(folder).map(|submodule| (submodule, ""));
        for (submodule, rest) in prefixes(folder).chain(inside) {
            if let Some(tree) = self.submodule(submodule) {
                paths.extend(tree.below(rest).iter().map(|path| path::child(submodule, path)));
            }
        }
        paths
    }

    fn files_below(&self, folder: &str) -> impl Iterator<Item = &str> {
        let start = path::child(folder, "");
        let from = self.paths.iter().skip(self.paths.partition_point(|path| *path < start));
        from.map(String::as_str).take_while(move |path| path.starts_with(&start))
    }

    fn submodules_below(&self, folder: &str) -> impl Iterator<Item = &str> {
        let start = path::child(folder, "");
        self.submodules.keys().map(String::as_str).filter(move |path| path.starts_with(&start))
    }

    /// Asks git for files that are about to be read.
    pub(super) fn read_ahead(&self, paths: impl Iterator<Item = String>) {
        let entries: Vec<GitEntry<'_>> = paths.filter_map(|path| self.entry(&path)).collect();
        for same in entries.chunk_by(|one, next| std::ptr::eq(one.tree, next.tree)) {
            let Some(first) = same.first() else { continue };
            let ids: Vec<&str> = same.iter().map(|entry| entry.object.id.as_str()).collect();
            first.tree.reader().read_ahead(&ids);
        }
    }

    /// What could not be read so far, here and in the submodules.
    /// `is_skipped` says whether a sparse checkout leaves a path out.
    pub(super) fn lacking(&self, is_skipped: &dyn Fn(&str) -> bool) -> Vec<MissingGitObject> {
        let (GitRepository::CheckedOut(own) | GitRepository::Stored(own)) = &self.repository;
        let mut all = Vec::new();
        for (path, why) in self.failures.all() {
            all.push(MissingGitObject {
                fetch: self.fetching(&path, is_skipped(&path)),
                path,
                why,
                repository: own.clone(),
            });
        }

        for (folder, Submodule { commit, tree }) in &self.submodules {
            match (tree.get(), self.checkout_of(folder)) {
                (Some(Some(tree)), _) => {
                    let inner = tree.lacking(&|inner| is_skipped(&path::child(folder, inner))).into_iter();
                    all.extend(
                        inner.map(|one| MissingGitObject { path: path::child(folder, &one.path), ..one }),
                    );
                }
                // Its files of today would look new.
                (Some(None), Some(repository)) => {
                    let why = ReadError::Other("git cannot read that commit of the submodule".to_owned());
                    let fetch = format!("fetch origin {commit}");
                    all.push(MissingGitObject { path: folder.clone(), why, repository, fetch });
                }
                _ => {}
            }
        }
        all
    }

    /// In a partial clone, `git fetch` gets no files. A command that needs them does.
    fn fetching(&self, file: &str, is_skipped: bool) -> String {
        match (&self.repository, self.files.get(file)) {
            (GitRepository::Stored(_), Some(GitObject { id, .. })) => {
                format!("--git-dir=. --work-tree=. cat-file -s {id}")
            }
            // A sparse checkout may lack a file that has not changed.
            (_, Some(GitObject { id, .. })) if is_skipped => {
                format!("cat-file -s {id}")
            }
            // This gets all changed files at once.
            _ => format!("diff --shortstat {}", self.commit),
        }
    }

    pub(super) fn unread_submodules(&self) -> Vec<UnreadSubmodule<'_>> {
        let mut all = Vec::new();
        for (folder, submodule) in &self.submodules {
            match submodule.tree.get() {
                Some(Some(tree)) => {
                    let inner = tree.unread_submodules().into_iter();
                    all.extend(
                        inner.map(|one| UnreadSubmodule { path: path::child(folder, &one.path), ..one }),
                    );
                }
                Some(None) => all.push(UnreadSubmodule { path: folder.clone(), commit: &submodule.commit }),
                None => {}
            }
        }
        all
    }

    fn reader(&self) -> MutexGuard<'_, CatFile> {
        self.reader.lock().unwrap_or_else(PoisonError::into_inner)
    }

    fn submodule(&self, path: &str) -> Option<&GitTree> {
        let Submodule { commit, tree } = self.submodules.get(path)?;
        tree.get_or_init(|| GitTree::of(self.repository_of(path)?, Some(commit)).ok()).as_ref()
    }

    /// The folder of a submodule that is checked out.
    fn checkout_of(&self, submodule: &str) -> Option<String> {
        let GitRepository::CheckedOut(top) = &self.repository else { return None };
        Some(path::child(top, submodule)).filter(|folder| Path::new(folder).join(".git").exists())
    }

    fn repository_of(&self, submodule: &str) -> Option<GitRepository> {
        if let Some(folder) = self.checkout_of(submodule) {
            return Some(GitRepository::CheckedOut(folder));
        }
        // It is not checked out. With only its earlier files, they would look deleted.
        if let GitRepository::CheckedOut(top) = &self.repository
            && std::fs::read_dir(path::child(top, submodule))
                .is_ok_and(|mut entries| entries.next().is_none())
        {
            return None;
        }

        let own = output(self.repository.git(), &["rev-parse", "--absolute-git-dir"]).ok()?;
        let modules = path::child(&line(&own), "modules");
        let folder = path::join(&modules, &self.name_of(submodule)?.replace('\\', "/"));
        path::is_below(&folder, &modules).then_some(GitRepository::Stored(folder))
    }

    /// The name that `.gitmodules` gives a submodule. It stays when the submodule moves.
    fn name_of(&self, submodule: &str) -> Option<String> {
        let file = &self.files.get(".gitmodules")?.id;
        let arguments = ["config", "--no-includes", "--list", "-z", "--blob", file];
        let list = output(self.repository.git(), &arguments);
        let list = list.map_err(|why| self.failures.add(".gitmodules", &ReadError::Other(why))).ok()?;

        let end = format!(".path\n{submodule}");
        let name = records(&list).find_map(|record| record.strip_prefix("submodule.")?.strip_suffix(&end))?;
        Some(name.to_owned())
    }
}

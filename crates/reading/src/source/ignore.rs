//! Decides what the patterns of ignore files say about a path. [`super::ignore_files`] reads them from the disk.

use std::sync::Arc;

use gix_glob::Pattern;
use gix_glob::pattern::Case;

use super::{glob, path};

/// The ignore files of one folder. In each list, the last matching pattern decides.
#[derive(Debug, Default)]
pub(super) struct FolderIgnoreFiles {
    pub(super) path: String,
    /// From `.ignore`.
    pub(super) own: Vec<Pattern>,
    /// From `.gitignore`. At the top of a work tree, those of `info/exclude` come first.
    pub(super) git: Vec<Pattern>,
    /// At the top of a work tree, those of the user's global file.
    pub(super) global: Vec<Pattern>,
    /// Set at the top of a work tree: how git compares names in it.
    pub(super) work_tree: Option<Case>,
}

impl FolderIgnoreFiles {
    /// The part of a path that is below this folder. `None` for the folder itself and for those above it.
    fn below<'p>(&self, path: &'p str) -> Option<&'p str> {
        let rest = path.get(self.path.len()..)?;
        Some(rest.trim_start_matches('/')).filter(|rest| !rest.is_empty())
    }
}

/// A folder that the user has named although git ignores it (see [`super::named_folders`]).
#[derive(Debug)]
pub(super) struct IgnoredRoot {
    /// Its real path.
    pub(super) folder: String,
    /// Patterns such as `rendered/*` hide all of its files. If they spare some, the others are unwanted.
    pub(super) is_all_hidden: bool,
}

impl IgnoredRoot {
    /// Whether a `pattern` of the folder `above` hides all files of this root, and so does not count.
    fn overrules(&self, pattern: &Pattern, above: &str, case: Case) -> bool {
        if !self.is_all_hidden || pattern.is_negative() || !path::is_below(&self.folder, above) {
            return false;
        }
        let any_file = path::relative(&path::child(&self.folder, ANY_NAME), above);
        glob::fits(pattern, &any_file, false, case)
    }
}

/// A file name that only a pattern for all names matches.
pub(super) const ANY_NAME: &str = "\u{1}\u{2}\u{3}\u{4}";

/// The patterns of an ignore file.
pub(super) fn patterns(bytes: &[u8]) -> Vec<Pattern> {
    gix_ignore::parse(bytes, false).map(|(pattern, _, _)| pattern).collect()
}

/// What the ignore files say about a file or folder.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub(super) enum IgnoreStatus {
    No,
    /// By the user's global file, unless git tracks it. Those patterns were not written for this repository, so they prove nothing
    /// about it, such as that a folder has the output of a build.
    ByUser,
    /// By `.gitignore` or `info/exclude`, unless git tracks it.
    ByRepository,
    /// By `.ignore`.
    Always,
}

/// The ignore files of a folder and of those above it.
#[derive(Clone)]
pub(super) struct IgnoreRules<'r> {
    /// The outermost comes first.
    folders: Vec<Arc<FolderIgnoreFiles>>,
    ignored_root: Option<&'r IgnoredRoot>,
}

impl<'r> IgnoreRules<'r> {
    /// Takes folders from `upwards` until one is the top of a work tree.
    pub(super) fn new(
        upwards: impl Iterator<Item = Arc<FolderIgnoreFiles>>,
        ignored_root: Option<&'r IgnoredRoot>,
    ) -> IgnoreRules<'r> {
        let mut folders = Vec::new();
        for folder in upwards {
            let is_top = folder.work_tree.is_some();
            folders.push(folder);
            if is_top {
                break;
            }
        }
        folders.reverse();
        IgnoreRules { folders, ignored_root }
    }

    /// Adds the ignore files of a folder below all others.
    pub(super) fn enter(&mut self, folder: Arc<FolderIgnoreFiles>) {
        self.folders.push(folder);
    }

    /// How git compares names in the innermost work tree.
    pub(super) fn case(&self) -> Case {
        self.folders.iter().rev().find_map(|folder| folder.work_tree).unwrap_or_default()
    }

    /// What the patterns say about this very file or folder. The nearest match decides, and `.ignore` takes precedence over git's files.
    pub(super) fn judge(&self, path: &str, is_dir: bool) -> IgnoreStatus {
        let own_match = self.folders.iter().rev().find_map(|folder| {
            let below = folder.below(path)?;
            folder.own.iter().rfind(|pattern| glob::fits(pattern, below, is_dir, Case::Sensitive))
        });
        match own_match {
            Some(pattern) if !pattern.is_negative() => IgnoreStatus::Always,
            Some(_) => IgnoreStatus::No,
            None => self.judge_as_git(path, is_dir),
        }
    }

    /// Whether git's patterns hide `file`, or a folder that contains it. The ignored root and the folders above it do not count.
    pub(super) fn git_hides(&self, file: &str) -> IgnoreStatus {
        let is_named = |path: &str| self.ignored_root.is_some_and(|root| path::is_below(&root.folder, path));
        let paths = path::upwards(file).filter(|path| !is_named(path));
        paths.map(|path| self.judge_as_git(path, path != file)).max().unwrap_or(IgnoreStatus::No)
    }

    fn judge_as_git(&self, path: &str, is_dir: bool) -> IgnoreStatus {
        let case = self.case();
        for folder in self.folders.iter().rev() {
            let Some(below) = folder.below(path) else { continue };
            let applies = |pattern: &&Pattern| {
                glob::fits(pattern, below, is_dir, case)
                    && !self.ignored_root.is_some_and(|root| root.overrules(pattern, &folder.path, case))
            };
            for (patterns, ignored) in
                [(&folder.git, IgnoreStatus::ByRepository), (&folder.global, IgnoreStatus::ByUser)]
            {
                if let Some(pattern) = patterns.iter().rfind(applies) {
                    return if pattern.is_negative() { IgnoreStatus::No } else { ignored };
                }
            }
            // A submodule has its own patterns.
            if folder.work_tree.is_some() {
                break;
            }
        }
        IgnoreStatus::No
    }
}

#[cfg(test)]
mod tests {
    use super::super::{Files as _, MemoryFiles};

    #[test]
    fn asks_every_folder_up_to_the_top() {
        let mut files = MemoryFiles::default();
        files.insert(".gitignore", ".env\n/build/\n*.pem\n");
        files.insert("a/.gitignore", "!.env\n*.key\n");
        files.insert("a/sub/.git/HEAD", "");
        for ignored in [".env", "b/.env", "build/x/y.yml", "a/x.key", "a/b/c.pem", "./b/../.env"] {
            assert!(files.is_ignored(ignored), "{ignored}");
        }
        for kept in ["a/.env", "x.key", "a/build/x", "build", "a/sub/x.key", "../.env", "env"] {
            assert!(!files.is_ignored(kept), "{kept}");
        }
    }
}

//! Decides whether the patterns of ignore files match a path. [`super::ignore_files`] reads the patterns from the disk.

use std::sync::Arc;

use gix_glob::Pattern;
use gix_glob::pattern::Case;

use super::glob::{EntryType, pattern_matches};
use super::path;

/// A file name that only a catch-all pattern such as `*` matches.
pub(super) const UNLIKELY_FILE_NAME: &str = "\u{1}\u{2}\u{3}\u{4}";

/// The ignore files of a folder and of the folders above it.
#[derive(Clone)]
pub(super) struct IgnoreRules<'r> {
    /// The ignore files of each folder, outermost first.
    folders: Vec<Arc<FolderIgnoreFiles>>,
    ignored_root: Option<&'r IgnoredRoot>,
}

impl<'r> IgnoreRules<'r> {
    /// Collects folders from `innermost_first`, up to and including the first that is the top of a work tree.
    pub(super) fn new(
        innermost_first: impl Iterator<Item = Arc<FolderIgnoreFiles>>,
        ignored_root: Option<&'r IgnoredRoot>,
    ) -> IgnoreRules<'r> {
        let mut folders = Vec::new();
        for folder in innermost_first {
            let is_top = folder.is_top_of_work_tree();
            folders.push(folder);
            if is_top {
                break;
            }
        }
        folders.reverse();
        IgnoreRules { folders, ignored_root }
    }

    /// Adds the ignore files of a new innermost folder.
    pub(super) fn enter(&mut self, folder: Arc<FolderIgnoreFiles>) {
        self.folders.push(folder);
    }

    /// Returns how git compares names in the innermost work tree.
    pub(super) fn case(&self) -> Case {
        self.folders.iter().rev().find_map(|folder| folder.work_tree_case).unwrap_or_default()
    }

    /// Returns the status of `path` itself, without testing its parent folders.
    ///
    /// The match in the nearest folder decides, and `.ignore` takes precedence over git's files.
    pub(super) fn status(&self, path: &str, entry_type: EntryType) -> IgnoreStatus {
        let dot_ignore_match = self.folders.iter().rev().find_map(|folder| {
            let relative_path = folder.relative_path(path)?;
            let mut patterns = folder.dot_ignore_patterns.iter();
            patterns.rfind(|pattern| pattern_matches(pattern, relative_path, entry_type, Case::Sensitive))
        });
        match dot_ignore_match {
            Some(pattern) if pattern.is_negative() => IgnoreStatus::NotIgnored,
            Some(_) => IgnoreStatus::ByDotIgnore,
            None => self.git_status(path, entry_type),
        }
    }

    /// Returns the strongest status that git's patterns give to `file` or to a folder that contains it.
    ///
    /// The ignored root and the folders above it are not tested.
    pub(super) fn git_status_with_parents(&self, file: &str) -> IgnoreStatus {
        let mut strongest = IgnoreStatus::NotIgnored;
        for path in path::upwards(file) {
            if self.ignored_root.is_some_and(|root| path::is_below(&root.real_path, path)) {
                continue;
            }
            let entry_type = if path == file { EntryType::File } else { EntryType::Folder };
            strongest = strongest.max(self.git_status(path, entry_type));
        }
        strongest
    }

    /// Returns the status that git's patterns give to `path` itself.
    fn git_status(&self, path: &str, entry_type: EntryType) -> IgnoreStatus {
        let case = self.case();
        for folder in self.folders.iter().rev() {
            let Some(relative_path) = folder.relative_path(path) else { continue };
            let applies = |pattern: &&Pattern| {
                pattern_matches(pattern, relative_path, entry_type, case)
                    && !self.ignored_root.is_some_and(|root| root.overrules(pattern, &folder.path, case))
            };
            for (patterns, status) in [
                (&folder.repository_patterns, IgnoreStatus::ByRepository),
                (&folder.user_patterns, IgnoreStatus::ByUser),
            ] {
                if let Some(pattern) = patterns.iter().rfind(applies) {
                    return if pattern.is_negative() { IgnoreStatus::NotIgnored } else { status };
                }
            }

            // The patterns of a project do not apply inside its submodules.
            if folder.is_top_of_work_tree() {
                break;
            }
        }
        IgnoreStatus::NotIgnored
    }
}

/// Which ignore file hides a file or folder, ordered from the weakest to the strongest.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub(super) enum IgnoreStatus {
    NotIgnored,
    /// The user's global ignore file hides the path, unless git tracks it. Those patterns were not written for this repository, so
    /// they prove nothing about it, such as that a folder holds build output.
    ByUser,
    /// `.gitignore` or `info/exclude` hides the path, unless git tracks it.
    ByRepository,
    /// `.ignore` hides the path, even if git tracks it.
    ByDotIgnore,
}

/// The ignore files of one folder. In each list, the last matching pattern decides.
#[derive(Debug, Default)]
pub(super) struct FolderIgnoreFiles {
    pub(super) path: String,
    /// The patterns of `.ignore`.
    pub(super) dot_ignore_patterns: Vec<Pattern>,
    /// The patterns of `.gitignore`. At the top of a work tree, the patterns of `info/exclude` precede them.
    pub(super) repository_patterns: Vec<Pattern>,
    /// The patterns of the user's global ignore file. Only set at the top of a work tree.
    pub(super) user_patterns: Vec<Pattern>,
    /// How git compares names in the work tree. `None` unless this folder is the top of one.
    pub(super) work_tree_case: Option<Case>,
}

impl FolderIgnoreFiles {
    fn is_top_of_work_tree(&self) -> bool {
        self.work_tree_case.is_some()
    }

    /// Returns the part of `path` that is below this folder, or `None` for the folder itself and for the folders above it.
    fn relative_path<'p>(&self, path: &'p str) -> Option<&'p str> {
        let rest = path.get(self.path.len()..)?.trim_start_matches('/');
        if rest.is_empty() { None } else { Some(rest) }
    }
}

/// A folder that the user has named although git ignores it, such as `rendered/`.
#[derive(Debug)]
pub(super) struct IgnoredRoot {
    pub(super) real_path: String,
    /// Whether catch-all patterns such as `rendered/*` hide every file in the folder, and so must be disregarded.
    /// If the repository makes exceptions for some files, the other files are taken to be unwanted.
    pub(super) is_all_hidden: bool,
}

impl IgnoredRoot {
    /// Returns `true` if `pattern`, from an ignore file in `pattern_folder`, must be disregarded because it hides this whole root.
    fn overrules(&self, pattern: &Pattern, pattern_folder: &str, case: Case) -> bool {
        if !self.is_all_hidden || pattern.is_negative() || !path::is_below(&self.real_path, pattern_folder) {
            return false;
        }
        let any_file = path::relative(&path::child(&self.real_path, UNLIKELY_FILE_NAME), pattern_folder);
        pattern_matches(pattern, &any_file, EntryType::File, case)
    }
}

/// Parses the contents of an ignore file.
pub(super) fn parse_patterns(bytes: &[u8]) -> Vec<Pattern> {
    gix_ignore::parse(bytes, false).map(|(pattern, _, _)| pattern).collect()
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

//! Files and folders that the user excludes from discovery.

use super::glob::EntryType;
use super::{Glob, NearestByFolder, path};

/// The user's exclude patterns. An excluded file is still read if the user names it, or if another file refers to it.
#[derive(Debug, Clone, Default)]
pub struct ExcludePatterns {
    /// The working directory, as an absolute path.
    working_directory: String,
    patterns: Vec<AnchoredGlob>,
    /// Folders that are excluded by their absolute path.
    folders: Vec<String>,
    /// The patterns that replace `patterns` inside certain folders.
    nested: NearestByFolder<Vec<AnchoredGlob>>,
}

/// A pattern, and the absolute path of the folder to which it is relative.
#[derive(Debug, Clone)]
struct AnchoredGlob {
    folder: String,
    glob: Glob,
}

impl ExcludePatterns {
    /// Creates an empty set of patterns. `working_directory` must be absolute.
    pub fn new(working_directory: &str) -> ExcludePatterns {
        ExcludePatterns {
            working_directory: working_directory.to_owned(),
            nested: NearestByFolder::new(working_directory),
            ..ExcludePatterns::default()
        }
    }

    /// Adds patterns that are relative to `folder`, which must be absolute.
    pub fn add(&mut self, folder: &str, patterns: impl IntoIterator<Item = Glob>) {
        self.patterns
            .extend(patterns.into_iter().map(|glob| AnchoredGlob { folder: folder.to_owned(), glob }));
    }

    /// Excludes one folder by its path.
    pub fn add_folder(&mut self, folder: &str) {
        self.folders.push(self.absolute(folder));
    }

    /// Returns `true` if the file or folder `name`, found below `root`, is itself excluded. Its parent folders are not tested.
    pub(super) fn matches_entry(&self, root: &str, name: &str, entry_type: EntryType) -> bool {
        if entry_type == EntryType::Folder && self.folders.iter().any(|folder| *folder == self.absolute(name))
        {
            return true;
        }

        let patterns = self.nested.for_path(path::parent(name)).unwrap_or(&self.patterns);
        patterns.iter().any(|AnchoredGlob { folder, glob }| {
            let from_folder = path::relative(&self.absolute(name), folder);
            // For a path outside its folder, as in `kraftlint ../other`, a pattern is relative to `root`.
            let is_outside_folder = from_folder.starts_with("..") || path::is_absolute(&from_folder);
            let relative_name = if is_outside_folder { strip_root(root, name) } else { &from_folder };
            glob.matches_entry(relative_name, entry_type)
        })
    }

    /// Returns `true` if a pattern matches the file `name`, or a folder between `root` and that file.
    pub(super) fn covers(&self, root: &str, name: &str) -> bool {
        if self.patterns.is_empty() && self.nested.values().is_empty() {
            return false;
        }
        if self.matches_entry(root, name, EntryType::File) {
            return true;
        }

        let root_length = name.len() - strip_root(root, name).len();
        let folder_ends =
            name.match_indices('/').map(|(slash, _)| slash).filter(|slash| *slash >= root_length);
        folder_ends
            .filter_map(|end| name.get(..end))
            .any(|folder| self.matches_entry(root, folder, EntryType::Folder))
    }

    fn absolute(&self, name: &str) -> String {
        path::join(&self.working_directory, name)
    }
}

/// Makes the patterns of `nested` the only ones that apply inside `folders`.
///
/// Whether one of `folders` is itself skipped is still decided by the patterns above it.
pub fn add_nested_excludes(excluded: &mut ExcludePatterns, folders: &[String], nested: ExcludePatterns) {
    excluded.nested.add(folders, nested.patterns);
}

/// Returns `true` if `excluded` has at least one pattern, for any folder.
pub fn has_exclude_patterns(excluded: &ExcludePatterns) -> bool {
    !excluded.patterns.is_empty() || excluded.nested.values().iter().any(|patterns| !patterns.is_empty())
}

/// Returns the part of `name` that follows `root`.
fn strip_root<'n>(root: &str, name: &'n str) -> &'n str {
    name.strip_prefix(root).unwrap_or(name).trim_start_matches('/')
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn patterns_are_relative_to_their_folder() {
        let mut excluded = ExcludePatterns::new("/w/repo/deploy");
        excluded.add("/w/repo", [Glob::new("/deploy/old/").unwrap(), Glob::new("*.bak.yml").unwrap()]);
        excluded.add("/w/repo/deploy", [Glob::new("host3/compose.yml").unwrap()]);
        let covers = |root: &str, name: &str| excluded.covers(root, name);
        assert!(covers("", "old/a/compose.yml") && covers("/w/repo", "/w/repo/deploy/old/compose.yml"));
        assert!(covers("", "host3/compose.yml") && !covers("", "host2/compose.yml"));
        assert!(covers("..", "../x/a.bak.yml") && !covers("..", "../old/compose.yml"));
        // Outside their folder, patterns are relative to the root.
        assert!(
            covers("/other", "/other/host3/compose.yml") && covers("../../x", "../../x/host3/compose.yml")
        );
        // A folder that the user names is read even if a pattern matches it.
        assert!(!covers("old", "old/compose.yml"));
    }
}

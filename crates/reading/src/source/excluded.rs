//! Files and folders that the user excludes from discovery.

use super::{Glob, NearestByFolder, path};

/// Patterns, each with the folder that it is relative to. A file that is named, or that another file refers to, is read all the same.
#[derive(Debug, Clone, Default)]
pub struct ExcludePatterns {
    /// The working directory, absolute.
    working_directory: String,
    patterns: Vec<(String, Glob)>,
    /// Single folders, absolute.
    folders: Vec<String>,
    /// The patterns of the folders that have their own.
    nested: NearestByFolder<Vec<(String, Glob)>>,
}

/// Inside of `folders`, only the patterns of `own` count. Whether such a folder itself is skipped is still decided above it.
pub fn exclude_within(all: &mut ExcludePatterns, folders: &[String], own: ExcludePatterns) {
    all.nested.add(folders, own.patterns);
}

/// Does it have a pattern, in any folder?
pub fn excludes_something(all: &ExcludePatterns) -> bool {
    !all.patterns.is_empty() || all.nested.values().iter().any(|patterns| !patterns.is_empty())
}

impl ExcludePatterns {
    /// Nothing yet. `working_directory` is absolute.
    pub fn new(working_directory: &str) -> ExcludePatterns {
        let nested = NearestByFolder::new(working_directory);
        ExcludePatterns {
            working_directory: working_directory.to_owned(),
            nested,
            ..ExcludePatterns::default()
        }
    }

    /// Adds patterns that are relative to `folder`, which is absolute.
    pub fn add(&mut self, folder: &str, patterns: impl IntoIterator<Item = Glob>) {
        self.patterns.extend(patterns.into_iter().map(|glob| (folder.to_owned(), glob)));
    }

    /// Adds one folder.
    pub fn add_folder(&mut self, folder: &str) {
        self.folders.push(path::join(&self.working_directory, folder));
    }

    /// Does a pattern match this very file or folder, found below `root`? Outside of its folder, a pattern is relative to `root`.
    pub(super) fn matches(&self, root: &str, name: &str, is_dir: bool) -> bool {
        if is_dir && self.folders.iter().any(|folder| *folder == path::join(&self.working_directory, name)) {
            return true;
        }
        let patterns = self.nested.at(path::parent(name)).unwrap_or(&self.patterns);
        patterns.iter().any(|(folder, glob)| {
            let seen = path::relative(&path::join(&self.working_directory, name), folder);
            if seen.starts_with("..") || path::is_absolute(&seen) {
                glob.fits(below(root, name), is_dir)
            } else {
                glob.fits(&seen, is_dir)
            }
        })
    }

    /// Does a pattern match the file `name`, or a folder between `root` and it?
    pub(super) fn covers(&self, root: &str, name: &str) -> bool {
        let start = name.len() - below(root, name).len();
        let slashes = name.match_indices('/').map(|(at, _)| at).filter(|at| *at >= start);
        !(self.patterns.is_empty() && self.nested.values().is_empty())
            && (self.matches(root, name, false)
                || slashes.filter_map(|at| name.get(..at)).any(|folder| self.matches(root, folder, true)))
    }
}

/// `name` as seen from `root`.
fn below<'n>(root: &str, name: &'n str) -> &'n str {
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
        // Elsewhere, they are relative to the PATH.
        assert!(
            covers("/other", "/other/host3/compose.yml") && covers("../../x", "../../x/host3/compose.yml")
        );
        // Who names a folder wants it read.
        assert!(!covers("old", "old/compose.yml"));
    }
}

//! Does git ignore a file? This is for files that do not exist; discovery skips the others (see
//! [`super::walk`]).

use std::sync::Arc;

use gix_glob::Pattern;

use super::{glob, path};

/// git's ignore files of one folder.
#[derive(Debug, Default)]
pub(super) struct Folder {
    pub(super) patterns: Vec<Pattern>,
    /// The top of the work tree: folders above it do not count.
    pub(super) is_top: bool,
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
    /// Removes the patterns that hide all of its files from those of the ignore files in `above`.
    pub(super) fn remove_catch_all(&self, patterns: &mut Vec<Pattern>, above: &str) {
        if !self.is_all_hidden || !path::is_below(&self.folder, above) {
            return;
        }
        let any_file = path::relative(&path::child(&self.folder, ANY_NAME), above);
        patterns.retain(|pattern| pattern.is_negative() || !glob::fits(pattern, &any_file, false));
    }
}

/// A file name that only a pattern for all names matches.
pub(super) const ANY_NAME: &str = "\u{1}\u{2}\u{3}\u{4}";

/// The patterns of an ignore file.
pub(super) fn patterns(bytes: &[u8]) -> Vec<Pattern> {
    gix_ignore::parse(bytes, false).map(|(pattern, _, _)| pattern).collect()
}

/// True to skip the file or folder `path`, false to keep it. The last matching pattern decides.
pub(super) fn verdict(patterns: &[Pattern], path: &str, is_dir: bool) -> Option<bool> {
    if patterns.is_empty() {
        return None;
    }
    let name = glob::name_start(path);
    patterns.iter().rev().find(|p| glob::fits_named(p, path, name, is_dir)).map(|p| !p.is_negative())
}

/// Whether git ignores `file`, or a folder that contains it. `look` reads the ignore files of a folder.
///
/// What hides all of `ignored_root` does not count.
pub(super) fn is_ignored(
    file: &str,
    ignored_root: Option<&IgnoredRoot>,
    mut look: impl FnMut(&str) -> Arc<Folder>,
) -> bool {
    // From the file's folder up to the top, each with the offset where paths below it start.
    let mut folders: Vec<(usize, Arc<Folder>)> = Vec::new();
    let mut folder = path::parent(file);
    loop {
        let mut rules = look(folder);
        if let Some(root) = ignored_root {
            let mut patterns = rules.patterns.clone();
            root.remove_catch_all(&mut patterns, folder);
            rules = Arc::new(Folder { patterns, is_top: rules.is_top });
        }
        let is_last = rules.is_top || folder == path::root(folder);
        folders.push((folder.len() + usize::from(!folder.is_empty() && !folder.ends_with('/')), rules));
        if is_last {
            break;
        }
        folder = path::parent(folder);
    }
    // Everything in an ignored folder is ignored, whatever its own patterns say.
    (0..folders.len()).rev().any(|depth| {
        let end = depth.checked_sub(1).and_then(|below| folders.get(below)).map(|f| f.0 - 1);
        let entry = file.get(..end.unwrap_or(file.len())).unwrap_or_default();
        if ignored_root.is_some_and(|root| path::is_below(&root.folder, entry)) {
            return false;
        }
        let said = folders.iter().skip(depth).find_map(|(start, rules)| {
            verdict(&rules.patterns, entry.get(*start..).unwrap_or_default(), end.is_some())
        });
        said == Some(true)
    })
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

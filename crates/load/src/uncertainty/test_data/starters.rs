//! Collects the paths that are mentioned by tests, scripts and pipelines which start containers or servers, or apply manifests.
//!
//! The code is not parsed, and any path in such a file is treated as started. That errs on the side of keeping findings.

use super::folder::{DataFile, contains_data_folder};
use crate::shared::prelude::*;
use crate::shared::search::source_code;
use kraftlint_reading::comments;

/// The paths that may be started, without their relative prefixes: `../testdata/` is stored as `testdata`.
pub(super) struct StartedPaths(HashSet<String>);

impl StartedPaths {
    pub(super) fn find(reader: &Reader<'_>) -> StartedPaths {
        let mut paths = HashSet::default();
        for name in reader.files.listed(&|_| true).iter().filter(|name| may_run_commands(reader, name)) {
            let Some(content) = source_code::content_if_relevant(reader, name) else { continue };
            let text = content.as_str();
            let code = comments::blank_comments(name, text);
            if source_code::has_deploy_keyword(&code) {
                paths.extend(mentioned_paths(&code).map(str::to_owned));
            }
        }
        StartedPaths(paths)
    }

    /// Returns `true` if a started path matches the end of the path of `file`, or of one of its folders.
    ///
    /// A match with a folder must include the data folder, because a path such as `io/shop` could refer to anything.
    pub(super) fn includes(&self, file: &DataFile<'_>) -> bool {
        let folders = file.paths_up_to_data_folder().skip(1);
        let folder_suffixes = folders.flat_map(path_suffixes).filter(|suffix| contains_data_folder(suffix));
        path_suffixes(file.path).chain(folder_suffixes).any(|suffix| self.0.contains(suffix))
    }
}

/// Returns `true` for source code, scripts, Maven's build file and other files with commands.
fn may_run_commands(reader: &Reader<'_>, file: &str) -> bool {
    by_name::is_source_code(file)
        || by_name::has_commands(reader.names.below_root(file))
        || file.ends_with("pom.xml")
        || reader.is_script(file)
}

/// Returns every word in `code` that could be a path, without its relative prefix.
fn mentioned_paths(code: &str) -> impl Iterator<Item = &str> {
    let words = code.split(|c: char| !c.is_alphanumeric() && !"$/._-".contains(c));
    words.map(strip_relative_prefix).filter(|path| !path.is_empty())
}

/// Removes the slashes around `word`, and leading components such as `./`, `../` and `$HERE/`.
fn strip_relative_prefix(word: &str) -> &str {
    let mut path = word.trim_matches('/');
    while let Some((first, rest)) = path.split_once('/')
        && (matches!(first, "." | "..") || first.contains('$'))
    {
        path = rest;
    }
    path
}

/// Returns `a/b/c`, `b/c` and `c` for the path `a/b/c`.
fn path_suffixes(path: &str) -> impl Iterator<Item = &str> {
    std::iter::successors(Some(path), |suffix| Some(suffix.split_once('/')?.1))
}

//! The paths that are named by tests, scripts and pipelines that start containers or servers, or apply manifests.
//!
//! Code is not parsed. A path anywhere in such a file counts, so that a doubt keeps a finding.

use super::folder::{DataFile, leads_through_data};
use crate::shared::prelude::*;
use crate::shared::search::source_code;
use kraftlint_reading::comments;

/// The paths as they are written, without what leads to them: `../testdata/` is `testdata`.
pub(super) struct StartedPaths(HashSet<String>);

impl StartedPaths {
    pub(super) fn find(reader: &Reader<'_>) -> StartedPaths {
        let mut paths = HashSet::default();
        for name in reader.files.listed(&|_| true).iter().filter(|name| is_runner(reader, name)) {
            let Some(content) = source_code::with_sign(reader, name) else { continue };
            let text = content.as_str();
            let code = comments::blank(name, text);
            if source_code::starts_something(&code) {
                paths.extend(paths_in(&code).map(str::to_owned));
            }
        }
        StartedPaths(paths)
    }

    /// Is the file named, or one of its folders? The path of a folder must show that it is for data: `io/shop` may mean anything.
    pub(super) fn includes(&self, file: &DataFile<'_>) -> bool {
        let folders = file.places().skip(1).flat_map(endings).filter(|end| leads_through_data(end));
        endings(file.path).chain(folders).any(|end| self.0.contains(end))
    }
}

fn is_runner(reader: &Reader<'_>, file: &str) -> bool {
    by_name::is_source(file)
        || by_name::has_commands(reader.names.below_root(file))
        || file.ends_with("pom.xml")
        || reader.is_script(file)
}

fn paths_in(code: &str) -> impl Iterator<Item = &str> {
    let words = code.split(|c: char| !c.is_alphanumeric() && !"$/._-".contains(c));
    words.map(without_start).filter(|path| !path.is_empty())
}

/// Leaves out `./`, `../` and `$HERE/`.
fn without_start(word: &str) -> &str {
    let mut rest = word.trim_matches('/');
    while let Some((first, later)) = rest.split_once('/')
        && (matches!(first, "." | "..") || first.contains('$'))
    {
        rest = later;
    }
    rest
}

/// `a/b/c`, `b/c` and `c`.
fn endings(path: &str) -> impl Iterator<Item = &str> {
    std::iter::successors(Some(path), |rest| Some(rest.split_once('/')?.1))
}

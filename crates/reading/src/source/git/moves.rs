//! Where the files of a commit have moved since. git only knows that for staged files, and not in submodules.

use std::cmp::Reverse;
use std::collections::BTreeMap;

use super::tree::GitTree;
use super::work_tree::WorkTree;
use crate::hash::{HashMap, HashSet};
use crate::sort::StableSort as _;
use crate::source::git_command::prefixes;
use crate::source::{DiskFiles, Files, Kind, discovery, path};

/// How many of its lines a moved file keeps at least, in percent.
const LEAST_LIKENESS: usize = 33;

/// How many deleted files of one name a new file is compared with, so that the cost stays linear.
const MOST_RIVALS: usize = 32;

/// Today's paths, by those in the commit.
#[derive(Debug, Default)]
pub(super) struct MovedPaths {
    pub(super) files: BTreeMap<String, String>,
    folders: HashMap<String, String>,
    /// The other way round.
    earlier_folders: HashMap<String, String>,
}

/// A file that only one side has.
struct Single {
    path: String,
    lines: HashSet<Vec<u8>>,
}

/// The best one sorts first.
#[derive(PartialEq, Eq, PartialOrd, Ord)]
struct Match<'s> {
    /// The number of names with which both paths end.
    same_names: Reverse<usize>,
    likeness: Reverse<usize>,
    from: &'s str,
    to: &'s str,
}

impl MovedPaths {
    pub(super) fn find(top: &str, then: &GitTree, now: &WorkTree, disk: &DiskFiles) -> MovedPaths {
        let is_configuration = |path: &String| discovery::role_of(path).is_some();

        let mut deleted = Vec::new();
        for path in then.below("").into_iter().filter(is_configuration) {
            if disk.kind(&path::child(top, &path)) == Kind::Missing
                && !now.is_skipped(&path)
                && let Some(Ok(content)) = then.entry(&path).map(|entry| entry.content())
            {
                deleted.push(Single::new(path, &content));
            }
        }
        if deleted.is_empty() {
            return MovedPaths::default();
        }

        let mut added = Vec::new();
        for path in now.files().into_iter().filter(is_configuration) {
            if then.entry(&path).is_none()
                && let Ok(content) = disk.read(&path::child(top, &path))
            {
                added.push(Single::new(path, &content));
            }
        }
        MovedPaths::best_of(matches(&deleted, &added))
    }

    fn best_of(mut matches: Vec<Match<'_>>) -> MovedPaths {
        matches.order();
        let (mut moves, mut taken) = (MovedPaths::default(), HashSet::default());
        for Match { from, to, same_names, .. } in matches {
            if moves.files.contains_key(from) || !taken.insert(to) {
                continue;
            }
            moves.files.insert(from.to_owned(), to.to_owned());
            for (from, to) in path::folders_above(from).zip(path::folders_above(to)).take(same_names.0.max(1))
            {
                moves.folders.entry(from.to_owned()).or_insert_with(|| to.to_owned());
                moves.earlier_folders.entry(to.to_owned()).or_insert_with(|| from.to_owned());
            }
        }
        moves
    }

    /// Where a file is now if it went with the others of its folder.
    pub(super) fn later(&self, file: &str) -> Option<String> {
        with_folder(&self.folders, file)
    }

    /// Where it was, likewise.
    pub(super) fn earlier(&self, file: &str) -> Option<String> {
        with_folder(&self.earlier_folders, file)
    }
}

fn with_folder(moved: &HashMap<String, String>, file: &str) -> Option<String> {
    path::folders_above(file).find_map(|folder| {
        Some(path::child(moved.get(folder)?, file.strip_prefix(folder)?.trim_start_matches('/')))
    })
}

/// The earlier place of `root`, or of a part of it, if a file has moved `from` elsewhere `to` below it.
pub(super) fn origin<'p>(root: &str, from: &'p str, to: &str) -> &'p str {
    let depth = path::upwards(to).take_while(|above| *above != root).count();
    path::upwards(from).nth(same_names(from, to).max(1).min(depth)).unwrap_or("")
}

impl Single {
    fn new(path: String, content: &[u8]) -> Single {
        let lines = content.split(|byte| *byte == b'\n').map(<[u8]>::trim_ascii);
        Single { path, lines: lines.filter(|line| !line.is_empty()).map(<[u8]>::to_vec).collect() }
    }

    fn likeness(&self, other: &Single) -> usize {
        let shared = self.lines.intersection(&other.lines).count();
        200 * shared / (self.lines.len() + other.lines.len()).max(1)
    }

    /// For `a/b`: `a/b`, `b`, and the empty end that all paths share.
    fn ends(&self) -> impl Iterator<Item = &str> {
        std::iter::once(self.path.as_str()).chain(prefixes(&self.path).map(|(_, rest)| rest))
    }
}

fn matches<'s>(deleted: &'s [Single], added: &'s [Single]) -> Vec<Match<'s>> {
    let mut by_end: HashMap<&str, Vec<&Single>> = HashMap::default();
    for old in deleted {
        old.ends().for_each(|end| by_end.entry(end).or_default().push(old));
    }

    let mut all = Vec::new();
    for new in added {
        for old in new.ends().filter_map(|end| by_end.get(end)).flatten().take(MOST_RIVALS) {
            let (from, to, likeness) = (old.path.as_str(), new.path.as_str(), old.likeness(new));
            if likeness >= LEAST_LIKENESS {
                all.push(Match {
                    same_names: Reverse(same_names(from, to)),
                    likeness: Reverse(likeness),
                    from,
                    to,
                });
            }
        }
    }
    all
}

fn same_names(one: &str, other: &str) -> usize {
    one.rsplit('/').zip(other.rsplit('/')).take_while(|(one, other)| one == other).count()
}

//! Detects the configuration files that have moved since a commit, by comparing deleted files with added ones.
//!
//! git's own rename detection only covers staged files, and does not look into submodules.

use std::cmp::Reverse;
use std::collections::BTreeMap;

use super::tree::GitTree;
use super::work_tree::WorkTree;
use crate::hash::{HashMap, HashSet};
use crate::sort::StableSort as _;
use crate::source::{DiskFiles, Files, Kind, path, role_of};

/// The minimum share of common lines for which an added file is taken to be a deleted file that has moved.
const MIN_SIMILARITY_PERCENT: usize = 33;

/// The maximum number of deleted files that an added file is compared with, so that the cost stays linear.
const MAX_COMPARISONS_PER_FILE: usize = 32;

/// The files and folders that have moved since a commit. All paths are relative to the top of the work tree.
#[derive(Debug, Default)]
pub(super) struct MovedPaths {
    /// The current path of each moved file, by its path in the commit.
    pub(super) files: BTreeMap<String, String>,
    new_folder_by_old: HashMap<String, String>,
    old_folder_by_new: HashMap<String, String>,
}

impl MovedPaths {
    /// Compares `commit` with the current files of the work tree whose top-level folder is `top`.
    pub(super) fn detect(top: &str, commit: &GitTree, work_tree: &WorkTree, disk: &DiskFiles) -> MovedPaths {
        let is_configuration = |path: &String| role_of(path).is_some();

        let mut deleted = Vec::new();
        for path in commit.paths_below("").into_iter().filter(is_configuration) {
            if disk.kind(&path::child(top, &path)) == Kind::Missing
                && !work_tree.has_skip_worktree(&path)
                && let Some(Ok(content)) = commit.entry(&path).map(|entry| entry.content())
            {
                deleted.push(UnpairedFile::new(path, &content));
            }
        }
        if deleted.is_empty() {
            return MovedPaths::default();
        }

        let mut added = Vec::new();
        for path in work_tree.unignored_files().into_iter().filter(is_configuration) {
            if commit.entry(&path).is_none()
                && let Ok(content) = disk.read(&path::child(top, &path))
            {
                added.push(UnpairedFile::new(path, &content));
            }
        }
        MovedPaths::choose_best(possible_moves(&deleted, &added))
    }

    /// Accepts the most likely moves first, so that each file is part of at most one move.
    fn choose_best(mut possible_moves: Vec<PossibleMove<'_>>) -> MovedPaths {
        possible_moves.order();

        let mut moves = MovedPaths::default();
        let mut taken_destinations = HashSet::default();
        for PossibleMove { from, to, shared_names: Reverse(shared_names), .. } in possible_moves {
            if moves.files.contains_key(from) || !taken_destinations.insert(to) {
                continue;
            }
            moves.files.insert(from.to_owned(), to.to_owned());

            // If `a/conf/x.yml` became `b/conf/x.yml`, then `a/conf` became `b/conf`, and `a` became `b`.
            let folder_pairs = path::folders_above(from).zip(path::folders_above(to));
            for (old_folder, new_folder) in folder_pairs.take(shared_names.max(1)) {
                moves.new_folder_by_old.entry(old_folder.to_owned()).or_insert_with(|| new_folder.to_owned());
                moves.old_folder_by_new.entry(new_folder.to_owned()).or_insert_with(|| old_folder.to_owned());
            }
        }
        moves
    }

    /// Returns the current path of a file, assuming that it has moved along with its folder.
    pub(super) fn path_after_folder_move(&self, old_path: &str) -> Option<String> {
        replace_nearest_folder(&self.new_folder_by_old, old_path)
    }

    /// Returns the earlier path of a file, assuming that it has moved along with its folder.
    pub(super) fn path_before_folder_move(&self, new_path: &str) -> Option<String> {
        replace_nearest_folder(&self.old_folder_by_new, new_path)
    }
}

/// Returns the earlier path of `root`, or of a part of it, given that the file `from` has moved to `to`, which is within `root`.
///
/// For the root `new` and a move from `old/a/x.yml` to `new/a/x.yml`, the result is `old`.
pub(super) fn earlier_root<'p>(root: &str, from: &'p str, to: &str) -> &'p str {
    let depth_below_root = path::upwards(to).take_while(|above| *above != root).count();
    let levels_up = count_shared_names(from, to).max(1).min(depth_below_root);
    path::upwards(from).nth(levels_up).unwrap_or("")
}

/// A file that exists either only in the commit, or only on the disk.
struct UnpairedFile {
    path: String,
    /// The distinct non-blank lines, trimmed.
    lines: HashSet<Vec<u8>>,
}

impl UnpairedFile {
    fn new(path: String, content: &[u8]) -> UnpairedFile {
        let lines = content.split(|byte| *byte == b'\n').map(<[u8]>::trim_ascii);
        UnpairedFile { path, lines: lines.filter(|line| !line.is_empty()).map(<[u8]>::to_vec).collect() }
    }

    /// Returns the percentage of the lines of both files that also occur in the other file.
    fn similarity_percent(&self, other: &UnpairedFile) -> usize {
        let shared_lines = 2 * self.lines.intersection(&other.lines).count();
        100 * shared_lines / (self.lines.len() + other.lines.len()).max(1)
    }

    /// Returns the suffixes of the path, longest first. For `a/b`, these are `a/b`, `b`, and the empty suffix that all paths share.
    fn path_suffixes(&self) -> impl Iterator<Item = &str> {
        std::iter::once(self.path.as_str()).chain(path::prefixes(&self.path).map(|(_, rest)| rest))
    }
}

/// A deleted and an added file that are similar. The most likely move sorts first.
#[derive(PartialEq, Eq, PartialOrd, Ord)]
struct PossibleMove<'s> {
    /// The number of names with which both paths end.
    shared_names: Reverse<usize>,
    similarity_percent: Reverse<usize>,
    from: &'s str,
    to: &'s str,
}

/// Pairs each added file with the similar deleted files, preferring those whose paths end the same way.
fn possible_moves<'s>(deleted: &'s [UnpairedFile], added: &'s [UnpairedFile]) -> Vec<PossibleMove<'s>> {
    let mut deleted_by_suffix: HashMap<&str, Vec<&UnpairedFile>> = HashMap::default();
    for old in deleted {
        for suffix in old.path_suffixes() {
            deleted_by_suffix.entry(suffix).or_default().push(old);
        }
    }

    let mut moves = Vec::new();
    for new in added {
        let closest_paths_first =
            new.path_suffixes().filter_map(|suffix| deleted_by_suffix.get(suffix)).flatten();
        for old in closest_paths_first.take(MAX_COMPARISONS_PER_FILE) {
            let similarity_percent = old.similarity_percent(new);
            if similarity_percent >= MIN_SIMILARITY_PERCENT {
                moves.push(PossibleMove {
                    shared_names: Reverse(count_shared_names(&old.path, &new.path)),
                    similarity_percent: Reverse(similarity_percent),
                    from: &old.path,
                    to: &new.path,
                });
            }
        }
    }
    moves
}

/// Rewrites `file` with the nearest folder above it that has an entry in `replacements`.
fn replace_nearest_folder(replacements: &HashMap<String, String>, file: &str) -> Option<String> {
    path::folders_above(file).find_map(|folder| {
        Some(path::child(replacements.get(folder)?, file.strip_prefix(folder)?.trim_start_matches('/')))
    })
}

/// Returns the number of names with which both paths end, such as 2 for `a/conf/x.yml` and `b/conf/x.yml`.
fn count_shared_names(first: &str, second: &str) -> usize {
    first.rsplit('/').zip(second.rsplit('/')).take_while(|(a, b)| a == b).count()
}

//! Decides which folders around the checked paths (the roots) are searched for other clusters.
//!
//! The search goes up to the root of the git work tree, and stops early at a folder that is too large. Outside git, it
//! covers the working directory.

use std::path::{Path, PathBuf};
use std::sync::Arc;

use crate::paths::{self, canonical_folder, work_tree};
use kraftlint_checks::settings::Settings;
use kraftlint_reading::hash::HashSet;
use kraftlint_reading::sort::distinct;
use kraftlint_reading::source::{
    DiskFiles, ExcludePatterns, Files as _, Glob, UntrackedFiles, fs, has_more_entries_than, native, path,
    with_named_paths, without_untracked,
};

/// A folder with more files and folders than this is not searched if fixes are only shown.
const MAX_ENTRIES: usize = 5_000;

/// The higher limit for when fixes are applied, and for a folder that is itself a root.
const MAX_ENTRIES_THOROUGH: usize = 200_000;

/// What a run does with its fixes, which decides how long the search for other clusters may take.
#[derive(Debug, Default, Clone, Copy, PartialEq, Eq)]
pub(crate) enum FixUse {
    /// The fixes for errors and warnings are shown.
    #[default]
    Shown,
    /// The fixes for hints are shown too.
    ShownForHints,
    /// The fixes are applied.
    Applied,
}

/// The parts of a run's input that the search depends on.
#[derive(Debug)]
pub(super) struct SurveyScope {
    pub(super) roots: Vec<String>,
    /// The paths that the run may read.
    pub(super) allowed: Vec<String>,
    pub(super) settings: Settings,
    pub(super) has_excludes: bool,
    /// With `--tracked`, the files that are treated as missing.
    pub(super) untracked: Option<Arc<UntrackedFiles>>,
    pub(super) fix_use: FixUse,
}

/// The folders to search.
#[derive(Debug)]
pub(super) struct SurveyExtent {
    pub(super) disk: DiskFiles,
    /// The outermost folders to search, relative to the working directory.
    pub(super) top_folders: Vec<String>,
    /// Whether a folder that may contain other clusters was too large to search.
    pub(super) is_cut_short: bool,
    /// The absolute folders of the roots, except for a root that is itself a folder too large to search.
    pub(super) covered_root_folders: Vec<PathBuf>,
}

impl SurveyScope {
    /// Returns `true` if the run may have missed a file that starts a cluster.
    pub(super) fn is_partial(&self) -> bool {
        self.roots
            .iter()
            .any(|root| !self.sees_whole_folder(root) || outermost_folder(root) != canonical_folder(root))
    }

    /// Returns `true` if `root` is a folder, and no option leaves out any of its files.
    fn sees_whole_folder(&self, root: &str) -> bool {
        fs::is_dir(root) && !self.has_excludes && !self.settings.compose.picks_one_start()
    }

    /// Returns the folders to search around all roots.
    pub(super) fn extent(&self, working_directory: &str) -> SurveyExtent {
        let is_outside_git = self.roots.iter().any(|root| work_tree(root).is_none());
        let mut allowed = self.allowed.clone();
        allowed.extend(is_outside_git.then(|| ".".to_owned()));
        // No path is treated as named by the user, so that the search skips everything that git ignores.
        let disk = with_named_paths(DiskFiles::below(&allowed), &[]);
        let disk = without_untracked(disk, self.untracked.clone());

        let mut top_folders = Vec::new();
        let mut covered_root_folders = Vec::new();
        let mut is_cut_short = false;
        let mut skipped_subfolders = ExcludePatterns::new(working_directory);
        let mut visited = HashSet::default();
        for root in &self.roots {
            let Some(folder) = canonical_folder(root) else { continue };
            if !visited.insert((folder.clone(), self.sees_whole_folder(root))) {
                continue;
            }
            let boundary = search_boundary(&disk, root, &folder);
            let top = folder
                .ancestors()
                .take_while(|ancestor| ancestor.starts_with(&boundary))
                .take_while(|ancestor| {
                    self.is_small_enough(&disk, ancestor, root, &folder, working_directory)
                })
                .last();
            is_cut_short |= top != Some(&boundary);

            // No search upwards from a root such as `../dev` reaches the working directory.
            let adds_working_directory =
                outermost_folder(root).is_none() && !has_more_entries_than(&disk, ".", self.entry_limit());
            top_folders.extend(adds_working_directory.then(|| ".".to_owned()));

            match top {
                // The run has already read everything that the search would find.
                Some(top) if top == folder && self.sees_whole_folder(root) && !adds_working_directory => {}
                Some(top) => top_folders.push(relative_name(top, working_directory)),
                // Even the root's own folder is too large. An overlay is usually next to its base file, so search the
                // folder without its subfolders.
                None => {
                    skipped_subfolders.add(&native::from_system(&folder), Glob::new("/*/").ok());
                    top_folders.push(relative_name(&folder, working_directory));
                }
            }
            if top.is_some() || !fs::is_dir(root) {
                covered_root_folders.push(folder);
            }
        }

        SurveyExtent {
            disk: disk.excluding(&skipped_subfolders),
            top_folders: outermost(top_folders, working_directory),
            is_cut_short,
            covered_root_folders,
        }
    }

    /// Returns `true` if `folder`, which is `root_folder` or above it, has few enough entries to be searched.
    fn is_small_enough(
        &self,
        disk: &DiskFiles,
        folder: &Path,
        root: &str,
        root_folder: &Path,
        working_directory: &str,
    ) -> bool {
        let is_root = folder == root_folder && fs::is_dir(root);
        // The run has walked this folder anyway.
        if is_root && self.sees_whole_folder(root) {
            return true;
        }
        let limit = if is_root { MAX_ENTRIES_THOROUGH } else { self.entry_limit() };
        !has_more_entries_than(disk, &relative_name(folder, working_directory), limit)
    }

    /// Returns how many files and folders a folder may have to be searched, unless it is itself a root.
    fn entry_limit(&self) -> usize {
        if self.fix_use == FixUse::Applied { MAX_ENTRIES_THOROUGH } else { MAX_ENTRIES }
    }
}

/// Returns the root of the git work tree around `root`. Outside git, returns the working directory or the folder of
/// `root`, whichever contains the other, and `None` if neither does.
fn outermost_folder(root: &str) -> Option<PathBuf> {
    if let Some(repository_root) = work_tree(root) {
        return Some(repository_root);
    }
    let (folder, working_directory) = (canonical_folder(root)?, paths::working_directory()?);
    if folder.starts_with(&working_directory) {
        return Some(working_directory);
    }
    working_directory.starts_with(&folder).then_some(folder)
}

/// Returns the highest folder that may be read for `root`: [`outermost_folder`], or `root_folder` if there is none or
/// git ignores `root_folder`.
fn search_boundary(disk: &DiskFiles, root: &str, root_folder: &Path) -> PathBuf {
    // The name only stands for a typical file in the folder, and the file need not exist.
    let is_ignored = || disk.is_ignored(&path::child(&native::from_system(root_folder), "compose.yml"));
    match outermost_folder(root) {
        Some(above) if above == root_folder || !is_ignored() => above,
        _ => root_folder.to_owned(),
    }
}

fn relative_name(folder: &Path, working_directory: &str) -> String {
    path::normalise(&path::relative(&native::from_system(folder), working_directory))
}

/// Returns the distinct `folders` that are not below another one.
fn outermost(folders: Vec<String>, working_directory: &str) -> Vec<String> {
    let absolute = |folder: &str| path::join(working_directory, folder);
    let mut folders = distinct(folders);
    let all = HashSet::from_iter(folders.iter().map(|folder| absolute(folder)));
    folders.retain(|folder| !path::upwards(&absolute(folder)).skip(1).any(|ancestor| all.contains(ancestor)));
    folders
}

//! What a run sees by itself, and how far a search around it goes.

use std::path::{Path, PathBuf};
use std::sync::Arc;

use crate::paths::{folder_of, work_tree};
use kraftlint_checks::settings::Settings;
use kraftlint_reading::hash::HashSet;
use kraftlint_reading::sort::distinct;
use kraftlint_reading::source::{
    DiskFiles, ExcludePatterns, Files as _, Glob, UntrackedFiles, fs, has_more_entries_than, native, path,
    with_named_paths, without_untracked,
};

/// A folder above PATH with more files and folders than this is not searched for the sake of a help.
const MOST_ENTRIES: usize = 5_000;

/// The same before fixes are applied, and for PATH itself.
const MOST_ENTRIES_FOR_FIXES: usize = 200_000;

/// What becomes of the fixes of a run, which decides how much it may cost to look for other clusters.
#[derive(Debug, Default, Clone, Copy, PartialEq, Eq)]
pub(crate) enum FixUse {
    /// Those of errors and warnings are shown.
    #[default]
    Shown,
    /// Those of hints, too.
    ShownForHints,
    /// All are applied.
    Applied,
}

/// The parts of a run's input that the search depends on.
#[derive(Debug)]
pub(super) struct SurveyScope {
    pub(super) roots: Vec<String>,
    pub(super) allowed: Vec<String>,
    pub(super) settings: Settings,
    pub(super) has_excludes: bool,
    pub(super) untracked: Option<Arc<UntrackedFiles>>,
    pub(super) fix_use: FixUse,
}

/// The folders that are searched.
#[derive(Debug)]
pub(super) struct SurveyExtent {
    pub(super) disk: DiskFiles,
    /// The highest of them, relative to the working directory.
    pub(super) tops: Vec<String>,
    /// A folder in which other clusters may be was too large.
    pub(super) is_cut_short: bool,
    /// The folders of the roots whose own files were all seen, as absolute paths.
    pub(super) seen: Vec<PathBuf>,
}

impl SurveyScope {
    /// Whether the run may have missed a file that starts a cluster.
    pub(super) fn is_partial(&self) -> bool {
        self.roots.iter().any(|root| {
            !self.is_whole(root) || work_tree(root).is_some_and(|top| Some(top) != folder_of(root))
        })
    }

    /// Whether the run sees all that is in the folder of `root`.
    fn is_whole(&self, root: &str) -> bool {
        fs::is_dir(root) && !self.has_excludes && !self.settings.compose.picks_one_start()
    }

    /// `here` is the working directory.
    pub(super) fn extent(&self, here: &str) -> SurveyExtent {
        // The search is for the other clusters of the work tree, so it leaves out all that git ignores.
        let disk = with_named_paths(DiskFiles::below(&self.allowed), &[]);
        let disk = without_untracked(disk, self.untracked.clone());
        let mut extent = SurveyExtent { disk, tops: Vec::new(), is_cut_short: false, seen: Vec::new() };

        let (mut shallow, mut known) = (ExcludePatterns::new(here), HashSet::default());
        for root in &self.roots {
            let Some(folder) = folder_of(root) else { continue };
            if !known.insert((folder.clone(), self.is_whole(root))) {
                continue;
            }
            let highest = highest_readable(&extent.disk, root, &folder);
            let top = self.highest_searchable(&extent.disk, root, (&folder, &highest), here);
            extent.is_cut_short |= top != Some(&highest);

            match top {
                Some(top) if top == folder && self.is_whole(root) => {}
                Some(top) => extent.tops.push(relative(top, here)),
                // Even this folder is too large, but an overlay is usually right beside its base.
                None => {
                    shallow.add(&native::from_system(&folder), Glob::new("/*/").ok());
                    extent.tops.push(relative(&folder, here));
                }
            }
            if top.is_some() || !fs::is_dir(root) {
                extent.seen.push(folder);
            }
        }
        SurveyExtent { tops: outermost(extent.tops, here), disk: extent.disk.excluding(&shallow), ..extent }
    }

    /// The highest folder that is small enough, from that of `root` up to `highest`.
    fn highest_searchable<'p>(
        &self,
        disk: &DiskFiles,
        root: &str,
        (folder, highest): (&'p Path, &Path),
        here: &str,
    ) -> Option<&'p Path> {
        let is_small = |above: &&Path| {
            let is_root = *above == folder && fs::is_dir(root);
            let limit = if is_root || self.fix_use == FixUse::Applied {
                MOST_ENTRIES_FOR_FIXES
            } else {
                MOST_ENTRIES
            };
            is_root && self.is_whole(root) || !has_more_entries_than(disk, &relative(above, here), limit)
        };
        folder.ancestors().take_while(|above| above.starts_with(highest)).take_while(is_small).last()
    }
}

/// The top of the git work tree. Without one, nothing above the `folder` of `root` may be read. What git ignores is no part of the tree.
fn highest_readable(disk: &DiskFiles, root: &str, folder: &Path) -> PathBuf {
    let is_ignored = || disk.is_ignored(&path::child(&native::from_system(folder), "compose.yml"));
    work_tree(root).filter(|top| top == folder || !is_ignored()).unwrap_or_else(|| folder.to_owned())
}

fn relative(folder: &Path, here: &str) -> String {
    path::normalise(&path::relative(&native::from_system(folder), here))
}

/// The `folders` that are not below another one.
fn outermost(folders: Vec<String>, here: &str) -> Vec<String> {
    let mut folders = distinct(folders);
    let all = HashSet::from_iter(folders.iter().map(|folder| path::join(here, folder)));
    folders
        .retain(|folder| !path::upwards(&path::join(here, folder)).skip(1).any(|above| all.contains(above)));
    folders
}

//! Walks a folder tree, skipping what `.ignore` excludes, and the untracked files that git ignores. Each folder is listed once, and the
//! lists are kept, so that later lookups of missing files need no disk access.

use std::io;
use std::ops::ControlFlow;
use std::path::Path;

use super::fs::{self, FileType};
use super::generated::{is_generated, is_ignored_output};
use super::ignore::{IgnoreRules, IgnoreStatus, IgnoredRoot};
use super::ignore_files::IgnoreFiles;
use super::names::{self, local};
use super::native;
use super::path;
use super::tracked::TrackedFiles;
use crate::sort::StableSort as _;

/// The contents of one folder, sorted by name.
#[derive(Debug, Default)]
pub(super) struct FolderListing(Vec<Listed>);

#[derive(Debug)]
struct Listed {
    name: Box<str>,
    kind: FileType,
    /// `.ignore` matches it.
    is_excluded: bool,
}

impl FolderListing {
    /// The type of the entry `name`, without following links; `None` if there is no such entry.
    pub(super) fn get(&self, name: &str) -> Option<FileType> {
        let at = self.0.binary_search_by(|entry| (*entry.name).cmp(name)).ok()?;
        self.0.get(at).map(|entry| entry.kind)
    }

    /// The names of its files and links, without those that `.ignore` matches.
    pub(super) fn files(&self) -> impl Iterator<Item = &str> {
        self.0.iter().filter(|entry| !entry.kind.is_dir() && !entry.is_excluded).map(|entry| &*entry.name)
    }
}

/// A file or folder that the repository is not known to ignore.
pub(super) struct FolderEntry<'a> {
    /// Its path, normalised.
    pub(super) path: &'a str,
    pub(super) kind: FileType,
    /// It is ignored unless git tracks it, and git gives no answer. The walk does not enter such a folder.
    pub(super) is_undecided: bool,
    /// It is an untracked file that only the user's global ignore file hides.
    pub(super) is_hidden_by_user: bool,
}

/// What decides which entries a walk skips.
pub(super) struct Walker<'d> {
    pub(super) ignore_files: &'d IgnoreFiles,
    pub(super) tracked: &'d TrackedFiles,
    pub(super) ignored_root: Option<&'d IgnoredRoot>,
}

impl<'d> Walker<'d> {
    /// Walks everything below the folder `root` that is not `excluded`: `visit` gets each entry, `listed` each folder with its list, and
    /// `failed` what could not be opened. `listed` may end the walk.
    pub(super) fn walk(
        &self,
        root: &str,
        excluded: impl Fn(&str, bool) -> bool,
        mut visit: impl FnMut(FolderEntry<'_>),
        mut listed: impl FnMut(&str, FolderListing) -> ControlFlow<()>,
        mut failed: impl FnMut(&str, io::Error),
    ) {
        let real = fs::canonicalize(local(root)).unwrap_or_default();
        // The real path of the current entry, for matching patterns.
        let mut place = String::new();
        let mut folders = vec![(root.to_owned(), self.rules_above(&real), IgnoreStatus::No)];
        while let Some((folder, mut rules, inherited)) = folders.pop() {
            let mut listing = match list(&folder) {
                Ok(listing) => listing,
                Err(e) => {
                    failed(&folder, e);
                    continue;
                }
            };
            let below = folder.strip_prefix(root).unwrap_or(&folder).trim_start_matches('/');
            let real_path = if below.is_empty() { real.clone() } else { real.join(local(below)) };
            if IgnoreFiles::SIGNS.iter().any(|name| listing.get(name).is_some()) {
                rules.enter(self.ignore_files.of(&real_path));
            }
            let real_folder = native::from_system(&real_path);
            // A submodule has its own patterns.
            let inherited = if listing.get(".git").is_some() { IgnoreStatus::No } else { inherited };

            for Listed { name, kind, is_excluded } in &mut listing.0 {
                let path = path::child(&folder, name);
                if kind.is_dir() && is_generated(&path, &exists) {
                    continue;
                }

                place.clear();
                place.extend([real_folder.trim_end_matches('/'), "/", &**name]);
                let ignored = rules.judge(&place, kind.is_dir()).max(inherited);
                *is_excluded = ignored == IgnoreStatus::Always;
                if *is_excluded || excluded(&path, kind.is_dir()) {
                    continue;
                }
                if ignored == IgnoreStatus::ByRepository && kind.is_dir() && is_ignored_output(&path, &exists)
                {
                    continue;
                }
                if ignored == IgnoreStatus::ByRepository && !self.tracked.has(&place, rules.case()) {
                    if self.tracked.is_unknown(&place) {
                        visit(FolderEntry {
                            path: &path,
                            kind: *kind,
                            is_undecided: true,
                            is_hidden_by_user: false,
                        });
                    }
                    continue;
                }

                let is_hidden_by_user = ignored == IgnoreStatus::ByUser
                    && !self.tracked.has(&place, rules.case())
                    && !self.tracked.is_unknown(&place);
                if is_hidden_by_user && !kind.is_file() {
                    continue;
                }

                visit(FolderEntry { path: &path, kind: *kind, is_undecided: false, is_hidden_by_user });
                if kind.is_dir() {
                    folders.push((path, rules.clone(), ignored));
                }
            }
            if listed(&folder, listing).is_break() {
                return;
            }
        }
    }

    /// The ignore files above the real path `root`, up to the top of its git work tree. Outside of one, there are none.
    fn rules_above(&self, root: &Path) -> IgnoreRules<'d> {
        let levels_to_top = root.ancestors().position(|folder| fs::exists(folder.join(".git")));
        let above = root.ancestors().skip(1).take(levels_to_top.unwrap_or(0));
        IgnoreRules::new(above.map(|folder| self.ignore_files.of(folder)), self.ignored_root)
    }
}

fn list(folder: &str) -> io::Result<FolderListing> {
    let mut all = Vec::new();
    for entry in fs::read_dir(local(folder))? {
        let entry = entry?;
        let name = names::to_text(entry.file_name()).into_boxed_str();
        all.push(Listed { name, kind: entry.file_type()?, is_excluded: false });
    }
    all.order_by(|a, b| a.name.cmp(&b.name));
    Ok(FolderListing(all))
}

pub(super) fn exists(name: &str) -> bool {
    fs::exists(local(name))
}

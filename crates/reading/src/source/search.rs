//! Discovery on disk, and its handling of links: a file and a link to it are one; a linked folder is read
//! unless its target is also found directly; nothing is read twice, and cycles are not followed.

use std::ops::ControlFlow;
use std::path::{Path, PathBuf};

use super::discovery::{self, Candidate, Role};
use super::generated::is_generated;
use super::names::local;
use super::roots::{DiskFiles, read_error};
use super::tracked::may_be_tracked;
use super::walk::{self, FolderEntry, FolderListing};
use super::{FileContent, Files as _, Kind, ReadError, fs, native, path};
use crate::hash::HashMap;
use crate::sort::StableSort as _;

/// See the module's documentation.
pub(super) struct DiskSearch<'d> {
    disk: &'d DiskFiles,
    found: Vec<Candidate>,
    failed: Vec<(String, ReadError)>,
    /// The files that only the user's global ignore file hides.
    hidden_by_user: Vec<Candidate>,
    /// The folders that were searched, by real path and by name.
    trees: Vec<(PathBuf, String)>,
    /// Links to files, and the real path of each.
    links: Vec<(Candidate, PathBuf)>,
}

impl<'d> DiskSearch<'d> {
    pub(super) fn new(disk: &'d DiskFiles) -> DiskSearch<'d> {
        DiskSearch {
            disk,
            found: Vec::new(),
            failed: Vec::new(),
            hidden_by_user: Vec::new(),
            trees: Vec::new(),
            links: Vec::new(),
        }
    }

    /// Searches below the folder `root`.
    pub(super) fn below(mut self, root: &str) -> (Vec<Candidate>, Vec<(String, ReadError)>) {
        let mut open = vec![root.to_owned()];
        while let Some(folder) = open.pop() {
            let Ok(real) = fs::canonicalize(local(&folder)) else { continue };
            if folder != root {
                // In the meantime, another link may have led here.
                let name = self.name_of(&real).filter(|name| self.disk.is_listed(name));
                // The target contains the link, which makes a cycle.
                let is_above = self.trees.iter().any(|(tree, _)| tree.starts_with(&real));
                if let Some(name) = &name {
                    self.disk.same(&folder, name);
                }
                if name.is_some() || is_above {
                    continue;
                }
            }
            let mut links = self.walk(&folder, &real);
            self.trees.push((real, folder));
            links.order();
            for link in links.into_iter().rev() {
                open.extend(self.link(link));
            }
        }
        self.add_hidden_files_of_scripts();
        self.links();
        self.found.order();
        (self.found, self.failed)
    }

    /// Searches the folder `root`, whose real path is `real`, and returns the links in it.
    fn walk(&mut self, root: &str, real: &Path) -> Vec<String> {
        let DiskSearch { disk, found, failed, hidden_by_user, .. } = self;
        let (mut links, mut unreadable) = (Vec::new(), Vec::new());
        let visit = |entry: FolderEntry<'_>| {
            if entry.is_undecided {
                name_skipped(disk, root, &entry, failed);
                return;
            }
            if entry.kind.is_symlink() {
                links.push(entry.path.to_owned());
                return;
            }
            let Some(candidate) = discovery::candidate(entry.path, false) else { return };
            // A folder with the name of a configuration file is searched, not read. If a file is expected
            // there, whatever refers to it reports that.
            if entry.is_hidden_by_user {
                hidden_by_user.push(candidate);
            } else if entry.kind.is_file() {
                found.push(candidate);
            } else if !entry.kind.is_dir() {
                failed.push((entry.path.to_owned(), ReadError::NotRegular));
            } else if candidate.role == Role::Properties {
                failed.push((entry.path.to_owned(), ReadError::Directory));
            }
        };
        // Everything below the root is really below it, because links are handled later.
        let inside = disk.is_inside(real);
        let ignored_root = disk.ignored_root_of(&native::from_system(real));
        let listed = |folder: &str, listing: FolderListing| {
            disk.keep(folder, inside, listing);
            ControlFlow::Continue(())
        };
        let excluded = |path: &str, is_dir| disk.skips(root, path, is_dir);
        disk.walker(ignored_root).walk(root, excluded, visit, listed, |folder, e| {
            unreadable.push((folder.to_owned(), read_error(&e)))
        });
        unreadable.iter().for_each(|(folder, why)| disk.failures.add(folder, why));
        self.failed.append(&mut unreadable);
        links
    }

    /// A pattern such as `*.local.*` in the user's global file must not hide what a script uses, as in `-f compose.local.yml`.
    fn add_hidden_files_of_scripts(&mut self) {
        if self.hidden_by_user.is_empty() {
            return;
        }
        let scripts = self.found.iter().filter(|file| file.role == Role::Script);
        let scripts = Vec::from_iter(
            scripts.filter_map(|file| Some(FileContent::decode(&self.disk.read(&file.path).ok()?))),
        );
        for file in self.hidden_by_user.drain(..) {
            if scripts.iter().any(|script| script.as_str().contains(path::file_name(&file.path))) {
                self.found.push(file);
            }
        }
    }

    /// Records a link to a file; returns a link to a folder that should be searched.
    fn link(&mut self, link: String) -> Option<String> {
        if is_generated(&link, &walk::exists) {
            return None;
        }
        let candidate = discovery::candidate(&link, false);
        let real = fs::canonicalize(local(&link)).ok();
        let is_folder = real.as_ref().is_some_and(fs::is_dir);
        match (real.filter(|real| self.disk.is_inside(real)), candidate) {
            (Some(_), _) if is_folder => Some(link),
            (Some(real), Some(candidate)) if self.disk.kind_of(&link) == Kind::File => {
                self.links.push((candidate, real));
                None
            }
            (None, None) if !is_folder => None,
            (Some(_), None) => None,
            _ => {
                self.failed.push((link, ReadError::Outside));
                None
            }
        }
    }

    /// The name under which the search finds the real path `real`.
    fn name_of(&self, real: &Path) -> Option<String> {
        self.trees.iter().find_map(|(tree, name)| {
            let below = real.strip_prefix(tree).ok()?;
            Some(path::join(name, &native::from_system(below)))
        })
    }

    /// Adds links to files that are not found directly. A compose file counts as a different one in another
    /// folder, because other files are next to it.
    fn links(&mut self) {
        let links = std::mem::take(&mut self.links);
        if links.is_empty() {
            return;
        }
        let places = self.found.iter().enumerate().map(|(at, c)| (c.path.clone(), at));
        let places: HashMap<String, usize> = places.collect();
        // Files that are only reachable through links.
        let mut taken: HashMap<PathBuf, usize> = HashMap::default();
        for (link, real) in links {
            let by_itself = self.name_of(&real).and_then(|name| places.get(&name));
            let target = by_itself.or_else(|| taken.get(&real)).copied();
            let folder = path::parent(&link.path).to_owned();
            match target.and_then(|at| self.found.get_mut(at)).filter(|other| other.role == link.role) {
                Some(other) if link.role == Role::Yaml && path::parent(&other.path) == folder => {
                    // Compose looks for the shorter name.
                    if link.path.len() < other.path.len() {
                        *other = link;
                    }
                }
                Some(other) if link.role != Role::Yaml => self.disk.same(&link.path, &other.path),
                _ => {
                    taken.insert(real, self.found.len());
                    self.found.push(link);
                }
            }
        }
    }
}

/// Adds the file of an undecided `entry` to `failed`, or all files in its folder. Loading tells which of them may be nodes.
fn name_skipped(
    disk: &DiskFiles,
    root: &str,
    entry: &FolderEntry<'_>,
    failed: &mut Vec<(String, ReadError)>,
) {
    if entry.kind.is_file() {
        failed.push((entry.path.to_owned(), may_be_tracked()));
    } else if entry.kind.is_dir() && entry.is_undecided {
        let excluded = |path: &str, is_dir| disk.skips(root, path, is_dir);
        let visit = |below: FolderEntry<'_>| name_skipped(disk, root, &below, failed);
        disk.walker(None).walk(entry.path, excluded, visit, |_, _| ControlFlow::Continue(()), |_, _| {});
    }
}

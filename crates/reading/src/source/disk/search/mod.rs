//! Discovers the files below a folder on the disk, and decides which links to follow.
//!
//! A file and a link to it are treated as one file. A linked folder is searched unless its target is also found directly.
//! Cycles are not followed.

mod collect;

use std::path::{Path, PathBuf};

use super::DiskFiles;
use crate::hash::HashMap;
use crate::sort::StableSort as _;
use crate::source::files::DiscoveredFiles;
use crate::source::generated::is_generated;
use crate::source::locking::locked;
use crate::source::names::{path_exists, system_path};
use crate::source::{Candidate, FileContent, Files as _, Kind, ReadError, Role, fs, native, path};

/// Returns the candidates below the folder `root` in path order, and the paths that could not be opened.
pub(super) fn discover_below(disk: &DiskFiles, root: &str) -> DiscoveredFiles {
    let mut search =
        DiskSearch { disk, results: SearchResults::default(), trees: Vec::new(), file_links: Vec::new() };
    search.search_root_and_linked_folders(root);
    search.add_hidden_files_used_by_scripts();
    search.add_file_links();

    let SearchResults { mut candidates, failed, .. } = search.results;
    candidates.order();
    (candidates, failed)
}

struct DiskSearch<'d> {
    disk: &'d DiskFiles,
    results: SearchResults,
    /// The root and the linked folders that were searched so far.
    trees: Vec<SearchedTree>,
    file_links: Vec<FileLink>,
}

#[derive(Default)]
struct SearchResults {
    candidates: Vec<Candidate>,
    failed: Vec<(String, ReadError)>,
    /// The files that only the user's global ignore file hides.
    hidden_by_user: Vec<Candidate>,
}

struct SearchedTree {
    /// The path through which the search reached the folder.
    name: String,
    real_path: PathBuf,
}

/// A link to a regular file inside the roots.
struct FileLink {
    link: Candidate,
    real_target: PathBuf,
}

impl DiskSearch<'_> {
    fn search_root_and_linked_folders(&mut self, root: &str) {
        let mut pending = vec![root.to_owned()];
        while let Some(folder) = pending.pop() {
            let Ok(real_path) = fs::canonicalize(system_path(&folder)) else { continue };
            if folder != root {
                if let Some(target) =
                    self.name_in_searched_trees(&real_path).filter(|name| self.is_listed(name))
                {
                    record_link(self.disk, &folder, &target);
                    continue;
                }
                // A link such as `parent -> ..` leads to a folder that contains a searched tree, which makes a cycle.
                if self.trees.iter().any(|tree| tree.real_path.starts_with(&real_path)) {
                    continue;
                }
            }

            let mut links = collect::collect_tree(self.disk, &folder, &real_path, &mut self.results);
            self.trees.push(SearchedTree { name: folder, real_path });

            // `pending` is a stack, so pushing in reverse searches the linked folders in path order.
            links.order();
            for link in links.into_iter().rev() {
                self.classify_link(link, &mut pending);
            }
        }
    }

    /// Adds `link` to the folders to search, to the file links or to the failures, unless it is irrelevant.
    fn classify_link(&mut self, link: String, pending_folders: &mut Vec<String>) {
        if is_generated(&link, &path_exists) {
            return;
        }
        let candidate = Candidate::found_in_folder(&link);
        let real_target = fs::canonicalize(system_path(&link)).ok();
        let is_folder = real_target.as_ref().is_some_and(fs::is_dir);
        let target_in_roots = real_target.filter(|target| self.disk.is_inside_roots(target));

        match (target_in_roots, candidate) {
            (Some(_), _) if is_folder => pending_folders.push(link),
            (Some(real_target), Some(candidate)) if self.disk.kind(&link) == Kind::File => {
                self.file_links.push(FileLink { link: candidate, real_target });
            }
            // The name of the link gives no reason to read it.
            (_, None) if !is_folder => {}
            _ => self.results.failed.push((link, ReadError::Outside)),
        }
    }

    /// Adds the files that the user's global ignore file hides, but that a script mentions.
    ///
    /// A personal pattern such as `*.local.*` must not hide the file in `docker compose -f compose.local.yml`.
    fn add_hidden_files_used_by_scripts(&mut self) {
        let SearchResults { candidates, hidden_by_user, .. } = &mut self.results;
        if hidden_by_user.is_empty() {
            return;
        }

        let scripts: Vec<FileContent> = candidates
            .iter()
            .filter(|file| file.role == Role::Script)
            .filter_map(|file| Some(FileContent::decode(&self.disk.read(&file.path).ok()?)))
            .collect();
        for file in hidden_by_user.drain(..) {
            if scripts.iter().any(|script| script.as_str().contains(path::file_name(&file.path))) {
                candidates.push(file);
            }
        }
    }

    /// Adds each link to a file as a candidate, unless it duplicates another candidate.
    fn add_file_links(&mut self) {
        let file_links = std::mem::take(&mut self.file_links);
        if file_links.is_empty() {
            return;
        }

        let candidates = self.results.candidates.iter().enumerate();
        let index_by_name: HashMap<String, usize> =
            candidates.map(|(index, file)| (file.path.clone(), index)).collect();
        // The links that became candidates, so that a second link to the same file is recognised.
        let mut index_by_target: HashMap<PathBuf, usize> = HashMap::default();

        for FileLink { link, real_target } in file_links {
            let direct_index =
                self.name_in_searched_trees(&real_target).and_then(|name| index_by_name.get(&name));
            let index = direct_index.or_else(|| index_by_target.get(&real_target)).copied();
            let same_file = index.and_then(|index| self.results.candidates.get_mut(index));

            match same_file.filter(|original| is_duplicate(&link, original)) {
                Some(original) if link.role == Role::Yaml => {
                    // Of `compose.yml -> compose.prod.yml`, the shorter name is the one that Compose looks for.
                    if link.path.len() < original.path.len() {
                        *original = link;
                    }
                }
                Some(original) => record_link(self.disk, &link.path, &original.path),
                None => {
                    index_by_target.insert(real_target, self.results.candidates.len());
                    self.results.candidates.push(link);
                }
            }
        }
    }

    /// Returns the path through which the search reaches `real_path`, if that is inside a searched tree.
    fn name_in_searched_trees(&self, real_path: &Path) -> Option<String> {
        self.trees.iter().find_map(|tree| {
            let relative_path = real_path.strip_prefix(&tree.real_path).ok()?;
            Some(path::join(&tree.name, &native::from_system(relative_path)))
        })
    }

    /// Returns `true` if discovery has listed `folder`.
    fn is_listed(&self, folder: &str) -> bool {
        locked(&self.disk.folders).get(folder).is_some_and(|facts| facts.listing.is_some())
    }
}

/// Returns `true` if `link` adds nothing to `original`, a candidate for the same file.
///
/// A link to a compose file in another folder is a separate project, because different files are next to it.
fn is_duplicate(link: &Candidate, original: &Candidate) -> bool {
    link.role == original.role
        && (link.role != Role::Yaml || path::parent(&link.path) == path::parent(&original.path))
}

/// Records that `link` leads to `target`, which discovery has also found.
fn record_link(disk: &DiskFiles, link: &str, target: &str) {
    locked(&disk.link_targets).insert(link.to_owned(), target.to_owned());
}

//! The disk within the roots of a run: what may be opened, and what discovery has seen there.

use std::path::{Path, PathBuf};
use std::sync::atomic::AtomicUsize;
use std::sync::{Arc, Mutex, OnceLock, PoisonError};

use super::excluded::ExcludePatterns;
use super::failures::{ReadFailures, UnreadablePaths};
use super::files_by_name::FilesByName;
use super::fs::{self, FileType};
use super::ignore::{IgnoreRules, IgnoredRoot};
use super::ignore_files::IgnoreFiles;
use super::names::local;
use super::opened::OpenedPaths;
use super::tracked::TrackedFiles;
use super::untracked::UntrackedFiles;
use super::walk::{FolderListing, Walker};
use super::{Candidate, Kind, ReadError, native, path};
use crate::hash::HashMap;

/// The disk, within the roots of this run.
#[derive(Debug)]
pub struct DiskFiles {
    pub(super) roots: Vec<PathBuf>,
    pub(super) folders: Mutex<HashMap<String, FolderFacts>>,
    /// The files of `folders`, once somebody has asked for them.
    by_name: Mutex<Option<FilesByName>>,
    /// What discovery found below each root, so that asking again costs no second walk.
    pub(super) discovered: Mutex<HashMap<String, DiscoveredFiles>>,
    /// Links that discovery found, and their targets, if those were found as well.
    pub(super) links: Mutex<HashMap<String, String>>,
    pub(super) ignore_files: IgnoreFiles,
    pub(super) tracked: TrackedFiles,
    /// The paths that the user wants checked.
    pub(super) named: Vec<String>,
    /// The folders among them that git ignores.
    pub(super) ignored_roots: OnceLock<Vec<IgnoredRoot>>,
    /// The number of files read.
    pub(super) reads: Arc<AtomicUsize>,
    pub(super) opened: OpenedPaths,
    /// What discovery skips.
    pub(super) excluded: ExcludePatterns,
    /// What counts as missing, if only the files of the next commit are wanted.
    pub(super) untracked: Option<Arc<UntrackedFiles>>,
    pub(super) failures: ReadFailures,
}

/// The files and folders that could not be read so far.
pub fn unreadable_on(disk: &DiskFiles) -> UnreadablePaths {
    disk.failures.all()
}

/// The `disk`, which adds each file that it reads to `opened`.
pub fn recording_in(disk: DiskFiles, opened: &OpenedPaths) -> DiskFiles {
    DiskFiles { opened: opened.clone(), ..disk }
}

/// The `disk` as it would be if the `untracked` files were not there.
pub fn without_untracked(disk: DiskFiles, untracked: Option<Arc<UntrackedFiles>>) -> DiskFiles {
    DiskFiles { untracked, ..disk }
}

/// The `disk` of a run in which the user has only named these `paths` to be checked. The rest of it is there to be read.
pub fn with_named_paths(disk: DiskFiles, paths: &[String]) -> DiskFiles {
    DiskFiles { named: paths.to_vec(), ignored_roots: OnceLock::new(), ..disk }
}

impl DiskFiles {
    /// The disk below `paths` (for a file, below its folder) and below the git work tree that contains each of
    /// them. A folder in `paths` is searched even if git ignores it.
    pub fn below<S: AsRef<str>>(paths: &[S]) -> DiskFiles {
        let mut roots = Vec::new();
        for p in paths {
            let Ok(real) = fs::canonicalize(Path::new(p.as_ref())) else { continue };
            let folder = if fs::is_dir(&real) { real.as_path() } else { real.parent().unwrap_or(&real) };
            let git = folder.ancestors().find(|a| fs::exists(a.join(".git")));
            roots.push(git.unwrap_or(folder).to_owned());
        }
        DiskFiles {
            roots,
            folders: Mutex::default(),
            by_name: Mutex::default(),
            discovered: Mutex::default(),
            links: Mutex::default(),
            ignore_files: IgnoreFiles::default(),
            tracked: TrackedFiles::default(),
            named: paths.iter().map(|name| name.as_ref().to_owned()).collect(),
            ignored_roots: OnceLock::new(),
            reads: Arc::default(),
            opened: OpenedPaths::default(),
            excluded: ExcludePatterns::default(),
            untracked: None,
            failures: ReadFailures::default(),
        }
    }

    /// Discovery skips what `excluded` matches.
    pub fn excluding(self, excluded: &ExcludePatterns) -> DiskFiles {
        DiskFiles { excluded: excluded.clone(), ..self }
    }

    /// Counts each file that is read in `reads`.
    pub fn counted(self, reads: &Arc<AtomicUsize>) -> DiskFiles {
        DiskFiles { reads: Arc::clone(reads), ..self }
    }

    pub(super) fn allowed(&self, name: &str) -> Result<AllowedFile, ReadError> {
        if self.hides(name) {
            return Err(ReadError::Missing);
        }

        if self.is_on_other_share(name) {
            return Err(ReadError::Outside);
        }

        let (folder, last) = (path::parent(name), path::file_name(name));
        let mut folders = self.folders.lock().unwrap_or_else(PoisonError::into_inner);
        // Most requested names do not exist, and hardly any is a link, so one lookup is enough.
        let (inside, kind) = if last != ".."
            && let Some(known) = folders.get(folder)
            && let Some(listing) = &known.listing
        {
            (Some(known.inside), listing.get(last).ok_or(ReadError::Missing)?)
        } else {
            let kind = fs::symlink_metadata(local(name)).map_err(|e| read_error(&e))?.file_type();
            (folders.get(folder).map(|f| f.inside), kind)
        };

        if kind.is_symlink() || last == ".." || last.is_empty() {
            let real = fs::canonicalize(local(name)).map_err(|e| read_error(&e))?;
            let kind = fs::metadata(&real).map_err(|e| read_error(&e))?.file_type();
            return if self.is_inside(&real) {
                Ok(AllowedFile { path: real, kind })
            } else {
                Err(ReadError::Outside)
            };
        }

        let inside = inside.unwrap_or_else(|| {
            let inside = fs::canonicalize(local(folder)).is_ok_and(|real| self.is_inside(&real));
            folders.insert(folder.to_owned(), FolderFacts { inside, listing: None });
            inside
        });
        if inside {
            Ok(AllowedFile { path: local(name).into_owned(), kind })
        } else {
            Err(ReadError::Outside)
        }
    }

    /// What is at `name`.
    pub(super) fn kind_of(&self, name: &str) -> Kind {
        match self.allowed(name) {
            Ok(found) if found.kind.is_dir() => Kind::Directory,
            Ok(found) if found.kind.is_file() => Kind::File,
            Ok(_) => Kind::Other,
            Err(_) if self.is_on_other_share(name) => Kind::Other,
            // The folder that holds a root is outside, and the working directory is in no listing.
            Err(_) if self.is_folder_inside(name) => Kind::Directory,
            Err(_) if !self.hides(name) && fs::symlink_metadata(local(name)).is_ok() => Kind::Other,
            Err(_) => Kind::Missing,
        }
    }

    fn is_folder_inside(&self, folder: &str) -> bool {
        let folders = self.folders.lock().unwrap_or_else(PoisonError::into_inner);
        folders.get(folder).is_some_and(|known| known.inside)
    }

    /// Records the contents of `folder` from discovery. `inside` says whether it is below the roots.
    pub(super) fn keep(&self, folder: &str, inside: bool, listing: FolderListing) {
        let mut folders = self.folders.lock().unwrap_or_else(PoisonError::into_inner);
        folders.insert(folder.to_owned(), FolderFacts { inside, listing: Some(listing) });
        *self.by_name.lock().unwrap_or_else(PoisonError::into_inner) = None;
    }

    /// The paths of the listed files whose name is `wanted`, in no order.
    pub(super) fn files_named(&self, wanted: &dyn Fn(&str) -> bool) -> Vec<String> {
        let folders = self.folders.lock().unwrap_or_else(PoisonError::into_inner);
        let listings =
            folders.iter().filter_map(|(path, folder)| Some((path.as_str(), folder.listing.as_ref()?)));
        let mut by_name = self.by_name.lock().unwrap_or_else(PoisonError::into_inner);
        by_name.get_or_insert_with(|| FilesByName::of(listings)).paths(wanted)
    }

    /// What the user excludes from discovery.
    pub(super) fn excluded(&self) -> &ExcludePatterns {
        &self.excluded
    }

    /// Does it count as missing, because it is untracked?
    pub(super) fn hides(&self, name: &str) -> bool {
        self.untracked.as_ref().is_some_and(|untracked| untracked.hides(name))
    }

    /// Does discovery skip this entry below `root`?
    pub(super) fn skips(&self, root: &str, name: &str, is_dir: bool) -> bool {
        self.excluded.matches(root, name, is_dir)
            || self.untracked.as_ref().is_some_and(|untracked| untracked.skips(root, name, is_dir))
    }

    /// The ignore files that apply to the file at this real path: those up to the top of its work tree, or else up to the nearest root.
    pub(super) fn rules_for<'r>(&self, real: &str, ignored_root: Option<&'r IgnoredRoot>) -> IgnoreRules<'r> {
        let is_root = |folder: &&str| self.roots.iter().any(|root| root == Path::new(folder));
        let root = path::folders_above(real).find(is_root).unwrap_or_default();
        let folders = path::folders_above(real).take_while(|folder| folder.len() >= root.len());
        IgnoreRules::new(folders.map(|folder| self.ignore_files.of(Path::new(folder))), ignored_root)
    }

    /// A walker for which the patterns that hide all of `ignored_root` do not count.
    pub(super) fn walker<'d>(&'d self, ignored_root: Option<&'d IgnoredRoot>) -> Walker<'d> {
        Walker { ignore_files: &self.ignore_files, tracked: &self.tracked, ignored_root }
    }

    /// Did discovery list this folder?
    pub(super) fn is_listed(&self, folder: &str) -> bool {
        let folders = self.folders.lock().unwrap_or_else(PoisonError::into_inner);
        folders.get(folder).is_some_and(|folder| folder.listing.is_some())
    }

    /// Records that `link` leads to `target`, which was also found directly.
    pub(super) fn same(&self, link: &str, target: &str) {
        let mut links = self.links.lock().unwrap_or_else(PoisonError::into_inner);
        links.insert(link.to_owned(), target.to_owned());
    }

    /// A file that is checked must not make us connect to a server.
    pub(super) fn is_on_other_share(&self, name: &str) -> bool {
        let Some(share) = native::share(name) else { return false };
        self.roots.iter().all(|root| path::root(&native::from_system(root)) != share)
    }

    pub(super) fn is_inside(&self, real: &Path) -> bool {
        self.roots.iter().any(|r| real.starts_with(r))
    }
}

/// The candidates, and what could not be opened.
pub(super) type DiscoveredFiles = (Vec<Candidate>, Vec<(String, ReadError)>);

/// What is known about a folder.
#[derive(Debug)]
pub(super) struct FolderFacts {
    /// Is it really below the roots?
    inside: bool,
    /// Its contents, if discovery listed it.
    pub(super) listing: Option<FolderListing>,
}

/// A file that may be opened.
pub(super) struct AllowedFile {
    pub(super) path: PathBuf,
    pub(super) kind: FileType,
}

pub(super) fn read_error(e: &std::io::Error) -> ReadError {
    match e.kind() {
        std::io::ErrorKind::NotFound | std::io::ErrorKind::NotADirectory => ReadError::Missing,
        std::io::ErrorKind::PermissionDenied => ReadError::Denied,
        std::io::ErrorKind::IsADirectory => ReadError::Directory,
        _ => ReadError::Other(e.to_string()),
    }
}

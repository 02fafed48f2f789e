//! [`DiskFiles`], the implementation of [`Files`] for the disk.
//!
//! In CI, the input may come from strangers. Links that lead out of the roots, pipes, devices and huge files
//! are therefore rejected before they are read.

mod access;
mod files_by_name;
mod ignored;
mod listing;
mod search;
mod size;
mod walk;

use std::io::Read as _;
use std::path::{Path, PathBuf};
use std::sync::atomic::{AtomicUsize, Ordering};
use std::sync::{Arc, Mutex, OnceLock};

use access::AllowedFile;
use files_by_name::FilesByName;
use listing::FolderListing;
pub use size::has_more_entries_than;

use super::failures::{ReadFailures, UnreadablePaths};
use super::files::{DiscoveredFiles, HEAD_LENGTH, looks_like_small_text};
use super::glob::EntryType;
use super::ignore::IgnoredRoot;
use super::ignore_files::IgnoreFiles;
use super::locking::locked;
use super::names::system_path;
use super::tracked::TrackedFiles;
use super::{
    Candidate, ExcludePatterns, Files, Kind, OpenedPaths, ReadError, SIZE_LIMIT, UntrackedFiles, fs, path,
};
use crate::hash::HashMap;
use crate::sort::StableSort as _;

/// The disk, within the roots of this run.
#[derive(Debug)]
pub struct DiskFiles {
    /// The real paths of the folders within which files may be read.
    roots: Vec<PathBuf>,
    /// The paths that the user wants checked.
    named_paths: Vec<String>,
    /// The folders among `named_paths` that git ignores, computed on first use.
    ignored_roots: OnceLock<Vec<IgnoredRoot>>,
    /// The paths that discovery skips.
    pub(super) excluded: ExcludePatterns,
    /// The files to treat as missing, if only the files of the next commit are wanted.
    pub(super) untracked: Option<Arc<UntrackedFiles>>,

    folders: Mutex<HashMap<String, FolderFacts>>,
    /// An index of the files in `folders`. It is built on first use, and dropped when another folder is listed.
    files_by_name: Mutex<Option<FilesByName>>,
    /// The result of discovery for each root, so that no root is walked twice.
    discovered: Mutex<HashMap<String, DiscoveredFiles>>,
    /// The target of each link, if discovery found both the link and the target.
    link_targets: Mutex<HashMap<String, String>>,
    ignore_files: IgnoreFiles,
    tracked: TrackedFiles,

    read_count: Arc<AtomicUsize>,
    opened: OpenedPaths,
    failures: ReadFailures,
}

/// What is known about a folder that discovery has listed, or in which a file was looked up.
#[derive(Debug)]
struct FolderFacts {
    /// Whether the real path of the folder is below the roots.
    is_inside_roots: bool,
    /// The entries of the folder, if discovery has listed it.
    listing: Option<FolderListing>,
}

impl DiskFiles {
    /// Gives access to the git work tree around each of `paths`. Outside a work tree, only the named folder, or the folder of
    /// the named file, can be read.
    ///
    /// A folder in `paths` is searched even if git ignores it.
    pub fn below<S: AsRef<str>>(paths: &[S]) -> DiskFiles {
        DiskFiles {
            roots: paths.iter().filter_map(|name| readable_root_for(name.as_ref())).collect(),
            named_paths: paths.iter().map(|name| name.as_ref().to_owned()).collect(),
            ignored_roots: OnceLock::new(),
            excluded: ExcludePatterns::default(),
            untracked: None,
            folders: Mutex::default(),
            files_by_name: Mutex::default(),
            discovered: Mutex::default(),
            link_targets: Mutex::default(),
            ignore_files: IgnoreFiles::default(),
            tracked: TrackedFiles::default(),
            read_count: Arc::default(),
            opened: OpenedPaths::default(),
            failures: ReadFailures::default(),
        }
    }

    /// Makes discovery skip the paths that `excluded` matches.
    pub fn excluding(self, excluded: &ExcludePatterns) -> DiskFiles {
        DiskFiles { excluded: excluded.clone(), ..self }
    }

    /// Makes each read of a file increment `reads`.
    pub fn counted(self, reads: &Arc<AtomicUsize>) -> DiskFiles {
        DiskFiles { read_count: Arc::clone(reads), ..self }
    }

    /// Returns the paths of the listed files whose name is `wanted`, in no particular order.
    fn files_named(&self, wanted: &dyn Fn(&str) -> bool) -> Vec<String> {
        let folders = locked(&self.folders);
        let listings =
            folders.iter().filter_map(|(path, facts)| Some((path.as_str(), facts.listing.as_ref()?)));
        locked(&self.files_by_name).get_or_insert_with(|| FilesByName::new(listings)).paths(wanted)
    }
}

impl Files for DiskFiles {
    fn read(&self, name: &str) -> Result<Vec<u8>, ReadError> {
        let AllowedFile { path, file_type } = self.check_access(name).inspect_err(|error| {
            // Only a denied access may conceal a real file. Other errors are about names such as one that is too long.
            if *error == ReadError::Denied && self.existing_ancestor_in_roots(name).is_some() {
                self.failures.add(name, error);
            }
        })?;
        if file_type.is_dir() {
            return Err(ReadError::Directory);
        }
        if !file_type.is_file() {
            return Err(ReadError::NotRegular);
        }

        self.read_count.fetch_add(1, Ordering::Relaxed);
        let bytes = read_within_limit(&path).inspect_err(|error| self.failures.add(name, error));
        self.opened.add(path);
        bytes
    }

    fn is_small_text(&self, name: &str) -> bool {
        let Ok(allowed) = self.check_access(name) else { return false };
        allowed.file_type.is_file() && starts_like_small_text(&allowed.path).unwrap_or(false)
    }

    fn kind(&self, name: &str) -> Kind {
        match self.check_access(name) {
            Ok(allowed) if allowed.file_type.is_dir() => Kind::Directory,
            Ok(allowed) if allowed.file_type.is_file() => Kind::File,
            Ok(_) => Kind::Other,
            Err(_) => self.kind_of_refused_path(name),
        }
    }

    #[cfg(unix)]
    fn is_executable(&self, name: &str) -> bool {
        use std::os::unix::fs::PermissionsExt as _;
        const EXECUTE_BITS: u32 = 0o111;
        fs::metadata(system_path(name)).ok().is_none_or(|file| file.permissions().mode() & EXECUTE_BITS != 0)
    }

    #[cfg(not(unix))]
    fn is_executable(&self, _: &str) -> bool {
        true
    }

    fn lacks(&self, folder: &str, names: &[&str]) -> bool {
        let folders = locked(&self.folders);
        let listing = folders.get(folder).and_then(|facts| facts.listing.as_ref());
        listing.is_some_and(|listing| names.iter().all(|name| listing.file_type(name).is_none()))
    }

    fn is_ignored(&self, name: &str) -> bool {
        self.is_ignored_by_repository(&path::normalise(name))
    }

    fn listed(&self, wanted: &dyn Fn(&str) -> bool) -> Vec<String> {
        let mut names = self.files_named(wanted);
        names.retain(|name| {
            !self.excluded.matches_entry("", name, EntryType::File) && !self.is_hidden_as_untracked(name)
        });
        names.order();
        names
    }

    fn discover(&self, root: &str) -> DiscoveredFiles {
        let root = path::normalise(root);
        if self.is_hidden_as_untracked(&root) {
            return DiscoveredFiles::default();
        }
        if !fs::is_dir(system_path(&root)) {
            return (vec![Candidate::named_by_user(&root)], Vec::new());
        }
        locked(&self.discovered)
            .entry(root)
            .or_insert_with_key(|root| search::discover_below(self, root))
            .clone()
    }

    fn target(&self, name: &str) -> Option<String> {
        let link_targets = locked(&self.link_targets);
        if link_targets.is_empty() {
            return None;
        }

        // The link is either the file itself, or a folder above it.
        let (link, target) = path::upwards(name).find_map(|above| link_targets.get_key_value(above))?;
        Some(path::join(target, name.get(link.len()..)?.trim_start_matches('/')))
    }
}

/// Returns the files and folders of `disk` that could not be read so far.
pub fn unreadable_paths_on(disk: &DiskFiles) -> UnreadablePaths {
    disk.failures.snapshot()
}

/// Makes `disk` add each file that it reads to `opened`.
pub fn recording_reads_in(disk: DiskFiles, opened: &OpenedPaths) -> DiskFiles {
    DiskFiles { opened: opened.clone(), ..disk }
}

/// Makes `disk` treat the `untracked` files as missing.
pub fn without_untracked(disk: DiskFiles, untracked: Option<Arc<UntrackedFiles>>) -> DiskFiles {
    DiskFiles { untracked, ..disk }
}

/// Tells `disk` that the user has only named these `paths` to be checked. The rest of its roots can still be read.
pub fn with_named_paths(disk: DiskFiles, paths: &[String]) -> DiskFiles {
    DiskFiles { named_paths: paths.to_vec(), ignored_roots: OnceLock::new(), ..disk }
}

/// Returns the real path of the git work tree around `name`, or else of its folder. Returns `None` if `name` cannot be resolved.
fn readable_root_for(name: &str) -> Option<PathBuf> {
    let real_path = fs::canonicalize(Path::new(name)).ok()?;
    let folder =
        if fs::is_dir(&real_path) { real_path.as_path() } else { real_path.parent().unwrap_or(&real_path) };
    let work_tree = folder.ancestors().find(|above| fs::exists(above.join(".git")));
    Some(work_tree.unwrap_or(folder).to_owned())
}

/// Implements [`Files::is_small_text`] without reading the whole file.
fn starts_like_small_text(path: &Path) -> std::io::Result<bool> {
    let mut file = fs::File::open(path)?;
    let mut head = [0; HEAD_LENGTH];
    let length = file.read(&mut head)?;
    Ok(looks_like_small_text(file.metadata()?.len(), head.get(..length).unwrap_or_default()))
}

/// Reads the file at `path`, unless it is larger than [`SIZE_LIMIT`].
fn read_within_limit(path: &Path) -> Result<Vec<u8>, ReadError> {
    let file = fs::File::open(path).map_err(ReadError::from_io)?;
    let size = file.metadata().map_err(ReadError::from_io)?.len();
    if size > SIZE_LIMIT {
        return Err(ReadError::TooLarge(size));
    }

    // Stopping at the known size saves the read that would confirm the end. Some files report a size of 0 although they have content.
    let max_bytes = if size == 0 { SIZE_LIMIT } else { size };
    let mut bytes = Vec::with_capacity(usize::try_from(size).unwrap_or(0));
    file.take(max_bytes).read_to_end(&mut bytes).map_err(ReadError::from_io)?;
    Ok(bytes)
}

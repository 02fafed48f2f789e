//! [`Files`] on disk. Apart from ignore files and git's settings, all files are opened for reading here.
//!
//! In CI, the input may come from strangers. Links that lead out of the roots, pipes, devices and huge files
//! are therefore rejected before they are opened.

use super::roots::{AllowedFile, DiskFiles, read_error};
use std::io::Read as _;
use std::path::{Path, PathBuf};
use std::sync::PoisonError;
use std::sync::atomic::Ordering;

use super::discovery::{self, Candidate};
use super::fs;
use super::ignore::IgnoreStatus;
use super::names::local;
use super::native;
use super::search::DiskSearch;
use super::{Files, Kind, ReadError, SIZE_LIMIT, path};
use crate::sort::StableSort as _;

/// The real path of the nearest existing folder above `name`, and the rest of the path.
fn true_start(name: &str) -> Option<(PathBuf, &str)> {
    let mut folder = path::parent(name);
    loop {
        if let Ok(real) = fs::canonicalize(local(folder)) {
            return Some((real, name.get(folder.len()..)?.trim_start_matches('/')));
        }
        folder = Some(path::parent(folder)).filter(|up| up.len() < folder.len())?;
    }
}

fn read_whole(path: &Path) -> Result<Vec<u8>, ReadError> {
    let file = fs::File::open(path).map_err(|e| read_error(&e))?;
    let size = file.metadata().map_err(|e| read_error(&e))?.len();
    if size > SIZE_LIMIT {
        return Err(ReadError::TooLarge(size));
    }
    // Reads the expected size without another read to confirm the end; some files report no size.
    let most = if size == 0 { SIZE_LIMIT } else { size };
    let mut bytes = Vec::with_capacity(usize::try_from(size).unwrap_or(0));
    file.take(most).read_to_end(&mut bytes).map_err(|e| read_error(&e))?;
    Ok(bytes)
}

impl Files for DiskFiles {
    fn read(&self, name: &str) -> Result<Vec<u8>, ReadError> {
        let AllowedFile { path, kind } = self.allowed(name).inspect_err(|why| {
            // Other errors are about a name that no file can have, such as one that is too long.
            if *why == ReadError::Denied && true_start(name).is_some_and(|(real, _)| self.is_inside(&real)) {
                self.failures.add(name, why);
            }
        })?;
        if kind.is_dir() {
            return Err(ReadError::Directory);
        }
        if !kind.is_file() {
            return Err(ReadError::NotRegular);
        }
        self.reads.fetch_add(1, Ordering::Relaxed);
        let bytes = read_whole(&path).inspect_err(|why| self.failures.add(name, why));
        self.opened.add(path);
        bytes
    }

    fn kind(&self, name: &str) -> Kind {
        self.kind_of(name)
    }

    #[cfg(unix)]
    fn is_executable(&self, name: &str) -> bool {
        use std::os::unix::fs::PermissionsExt as _;
        fs::metadata(local(name)).ok().is_none_or(|file| file.permissions().mode() & 0o111 != 0)
    }

    #[cfg(not(unix))]
    fn is_executable(&self, _: &str) -> bool {
        true
    }

    fn lacks(&self, folder: &str, names: &[&str]) -> bool {
        let folders = self.folders.lock().unwrap_or_else(PoisonError::into_inner);
        let listing = folders.get(folder).and_then(|f| f.listing.as_ref());
        listing.is_some_and(|all| names.iter().all(|name| all.get(name).is_none()))
    }

    fn is_ignored(&self, name: &str) -> bool {
        let name = path::normalise(name);
        if self.is_on_other_share(&name) {
            return false;
        }
        // The folder may be missing as well.
        let Some((real, rest)) = true_start(&name).filter(|(real, _)| self.is_inside(real)) else {
            return false;
        };
        let real = path::child(&native::from_system(&real), rest);
        let rules = self.rules_for(&real, self.ignored_root_of(&real));
        rules.git_hides(&real) == IgnoreStatus::ByRepository && !self.tracked.has(&real, rules.case())
    }

    fn listed(&self, wanted: &dyn Fn(&str) -> bool) -> Vec<String> {
        let mut found = self.files_named(wanted);
        found.retain(|name| !self.excluded.matches("", name, false) && !self.hides(name));
        found.order();
        found
    }

    fn discover(&self, root: &str) -> (Vec<Candidate>, Vec<(String, ReadError)>) {
        let root = path::normalise(root);
        if self.hides(&root) {
            return Default::default();
        }
        if !fs::is_dir(local(&root)) {
            return (discovery::candidate(&root, true).into_iter().collect(), Vec::new());
        }
        let mut known = self.discovered.lock().unwrap_or_else(PoisonError::into_inner);
        known.entry(root).or_insert_with_key(|root| DiskSearch::new(self).below(root)).clone()
    }

    fn target(&self, name: &str) -> Option<String> {
        let links = self.links.lock().unwrap_or_else(PoisonError::into_inner);
        if links.is_empty() {
            return None;
        }
        // The file itself, or a folder above it.
        let mut above = name;
        loop {
            if let Some(target) = links.get(above) {
                return Some(path::join(target, name.get(above.len()..)?.trim_start_matches('/')));
            }
            above = Some(path::parent(above)).filter(|up| up.len() < above.len())?;
        }
    }
}

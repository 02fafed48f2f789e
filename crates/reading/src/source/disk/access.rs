//! Decides which paths [`DiskFiles`] may open: only those whose real path is inside the roots of the run.

use std::path::{Path, PathBuf};

use super::{DiskFiles, FolderFacts};
use crate::source::fs::{self, FileType};
use crate::source::locking::locked;
use crate::source::names::system_path;
use crate::source::{Kind, ReadError, native, path};

/// A path that is inside the roots.
pub(super) struct AllowedFile {
    /// The path to pass to the operating system.
    pub(super) path: PathBuf,
    /// The type of the file, after following links.
    pub(super) file_type: FileType,
}

impl DiskFiles {
    /// Checks that `name` exists and is inside the roots.
    pub(super) fn check_access(&self, name: &str) -> Result<AllowedFile, ReadError> {
        if self.is_hidden_as_untracked(name) {
            return Err(ReadError::Missing);
        }
        if self.is_on_foreign_share(name) {
            return Err(ReadError::Outside);
        }

        let (folder, file_name) = (path::parent(name), path::file_name(name));
        let mut folders = locked(&self.folders);
        let facts = folders.get(folder);
        // Most requested names do not exist, and hardly any is a link, so a lookup in the listing usually avoids all disk access.
        let file_type = match facts.and_then(|facts| facts.listing.as_ref()) {
            Some(listing) if file_name != ".." => listing.file_type(file_name).ok_or(ReadError::Missing)?,
            _ => fs::symlink_metadata(system_path(name)).map_err(ReadError::from_io)?.file_type(),
        };

        let may_leave_folder = file_type.is_symlink() || file_name == ".." || file_name.is_empty();
        if may_leave_folder {
            return self.check_real_path(name);
        }

        let is_inside_roots = facts.map(|facts| facts.is_inside_roots).unwrap_or_else(|| {
            let is_inside_roots =
                fs::canonicalize(system_path(folder)).is_ok_and(|real| self.is_inside_roots(&real));
            folders.insert(folder.to_owned(), FolderFacts { is_inside_roots, listing: None });
            is_inside_roots
        });
        if !is_inside_roots {
            return Err(ReadError::Outside);
        }
        Ok(AllowedFile { path: system_path(name).into_owned(), file_type })
    }

    /// Resolves all links in `name`, and checks that the result is inside the roots.
    fn check_real_path(&self, name: &str) -> Result<AllowedFile, ReadError> {
        let real_path = fs::canonicalize(system_path(name)).map_err(ReadError::from_io)?;
        let file_type = fs::metadata(&real_path).map_err(ReadError::from_io)?.file_type();
        if !self.is_inside_roots(&real_path) {
            return Err(ReadError::Outside);
        }
        Ok(AllowedFile { path: real_path, file_type })
    }

    /// Returns the kind of a path for which [`DiskFiles::check_access`] has failed.
    pub(super) fn kind_of_refused_path(&self, name: &str) -> Kind {
        if self.is_on_foreign_share(name) {
            return Kind::Other;
        }
        // `check_access` looks at the parent of a path, so it refuses a root, whose parent is outside, and the working directory,
        // which is in no listing. Both are folders that may be read.
        if locked(&self.folders).get(name).is_some_and(|facts| facts.is_inside_roots) {
            return Kind::Directory;
        }

        let exists = !self.is_hidden_as_untracked(name) && fs::symlink_metadata(system_path(name)).is_ok();
        if exists { Kind::Other } else { Kind::Missing }
    }

    /// Returns the real path of the nearest existing folder above `name`, and the rest of `name`.
    ///
    /// Returns `None` if that folder is outside the roots.
    pub(super) fn existing_ancestor_in_roots<'n>(&self, name: &'n str) -> Option<(PathBuf, &'n str)> {
        for folder in path::folders_above(name) {
            let Ok(real_folder) = fs::canonicalize(system_path(folder)) else { continue };
            if !self.is_inside_roots(&real_folder) {
                return None;
            }
            return Some((real_folder, name.get(folder.len()..)?.trim_start_matches('/')));
        }
        None
    }

    /// Returns `true` if `name` is treated as missing, because only the files of the next commit are wanted.
    pub(super) fn is_hidden_as_untracked(&self, name: &str) -> bool {
        self.untracked.as_ref().is_some_and(|untracked| untracked.is_treated_as_missing(name))
    }

    /// Returns `true` if `name` is on a Windows share that contains none of the roots.
    ///
    /// Such a path is never accessed, so that a checked file cannot make kraftlint connect to a server.
    pub(super) fn is_on_foreign_share(&self, name: &str) -> bool {
        let Some(share) = native::network_share(name) else { return false };
        self.roots.iter().all(|root| path::root(&native::from_system(root)) != share)
    }

    pub(super) fn is_inside_roots(&self, real_path: &Path) -> bool {
        self.roots.iter().any(|root| real_path.starts_with(root))
    }
}

//! The [`Files`] trait, through which kraftlint reads the disk, a git revision or files in memory.

use std::sync::Arc;

use gix_glob::pattern::Case;

use super::ignore::{self, FolderIgnoreFiles, IgnoreRules, IgnoreStatus};
use super::{Candidate, FileContent, ReadError, path};

/// The result of [`Files::discover`]: the files to read, and the paths that could not be opened.
pub(super) type DiscoveredFiles = (Vec<Candidate>, Vec<(String, ReadError)>);

/// The size of the largest file that [`Files::is_small_text`] accepts.
const SMALL_TEXT_LIMIT: u64 = 256 * 1024;

/// The number of bytes at the start of a file that decide whether it is binary.
pub(super) const HEAD_LENGTH: usize = 512;

/// Implements [`Files::is_small_text`] for a file of `size` bytes that starts with `head`.
pub(super) fn looks_like_small_text(size: u64, head: &[u8]) -> bool {
    // Text in UTF-16 has NUL bytes too, but no NUL characters.
    size <= SMALL_TEXT_LIMIT && !head.chunks(2).take(HEAD_LENGTH / 2).any(|unit| unit == [0, 0])
}

/// Access to files. Paths use `/` and are normalised by [`path::join`]; they are relative to the working
/// directory, or absolute.
pub trait Files: Sync {
    /// Returns the bytes of the regular file at `path`.
    ///
    /// # Errors
    /// If the file is missing, not a regular file, outside the roots, too large or unreadable.
    fn read(&self, path: &str) -> Result<Vec<u8>, ReadError>;

    /// Returns `true` if the file at `path` is readable, small and not binary, so that a search may read it on speculation.
    fn is_small_text(&self, path: &str) -> bool {
        self.read(path).is_ok_and(|bytes| looks_like_small_text(bytes.len() as u64, &bytes))
    }

    /// Returns the type of what is at `path`, following links.
    fn kind(&self, path: &str) -> Kind;

    /// Returns the files below `root` whose names make them worth reading, in path order, and the paths that could not be opened.
    ///
    /// If `root` is a file, it is the only candidate.
    fn discover(&self, root: &str) -> (Vec<Candidate>, Vec<(String, ReadError)>);

    /// Returns `true` if `folder` is already known to contain none of `names`, so that the caller need not look for each one.
    ///
    /// `false` means that a name exists, or that [`Files::discover`] has not listed the folder.
    fn lacks(&self, folder: &str, names: &[&str]) -> bool {
        let _ = (folder, names);
        false
    }

    /// Returns the files in the folders that [`Files::discover`] visited whose file name is `wanted`, in path order.
    ///
    /// The result includes files that are not candidates, and files that git ignores.
    fn listed(&self, wanted: &dyn Fn(&str) -> bool) -> Vec<String> {
        let _ = wanted;
        Vec::new()
    }

    /// Returns the file that the link `path` leads to, if discovery also found that file directly. Both paths are then treated as one file.
    fn target(&self, path: &str) -> Option<String> {
        let _ = path;
        None
    }

    /// Returns `true` if any user may execute the file at `path`, or if that is unknown, as on Windows.
    fn is_executable(&self, path: &str) -> bool {
        let _ = path;
        true
    }

    /// Returns `true` if the repository tells git to ignore the file at `path`, which need not exist.
    ///
    /// git never ignores a tracked file. The user's global ignore file does not apply here.
    fn is_ignored(&self, path: &str) -> bool {
        has_ignore_pattern(self, path)
    }
}

impl dyn Files + '_ {
    /// Reads and decodes the file at `path`.
    ///
    /// # Errors
    /// If [`Files::read`] fails.
    pub fn content(&self, path: &str) -> Result<FileContent, ReadError> {
        self.read(path).map(|bytes| FileContent::decode(&bytes))
    }
}

/// The type of whatever is at a path.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Kind {
    /// A regular file that may be read.
    File,
    /// A directory.
    Directory,
    /// The path does not exist.
    Missing,
    /// Something that is never read: a pipe, a device, or a link that leads out of the roots.
    Other,
}

/// Returns `true` if a `.gitignore` among `files` matches `path`.
///
/// Unlike [`Files::is_ignored`] on the disk, this makes no exception for tracked files or for a folder that the user has named.
pub fn has_ignore_pattern<F: Files + ?Sized>(files: &F, path: &str) -> bool {
    let path = path::normalise(path);
    if path.starts_with("..") {
        return false;
    }

    let folders = path::folders_above(&path).map(|folder| Arc::new(read_gitignore(files, folder)));
    IgnoreRules::new(folders, None).git_status_with_parents(&path) != IgnoreStatus::NotIgnored
}

/// Reads the `.gitignore` of `folder`. A missing file has no patterns.
fn read_gitignore<F: Files + ?Sized>(files: &F, folder: &str) -> FolderIgnoreFiles {
    let bytes = files.read(&path::child(folder, ".gitignore")).unwrap_or_default();
    let is_top_of_work_tree =
        matches!(files.kind(&path::child(folder, ".git")), Kind::Directory | Kind::File);
    FolderIgnoreFiles {
        path: folder.to_owned(),
        repository_patterns: ignore::parse_patterns(&bytes),
        work_tree_case: is_top_of_work_tree.then_some(Case::Sensitive),
        ..FolderIgnoreFiles::default()
    }
}

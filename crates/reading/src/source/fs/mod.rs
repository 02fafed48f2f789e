//! The part of `std::fs` that reading needs. A browser has no disk, so there the files are in memory.
//!
//! Methods such as `Path::is_dir` always ask the system. Code that the playground runs must use these functions instead.

#[cfg(target_family = "wasm")]
mod memory;

#[cfg(not(target_family = "wasm"))]
pub use std::fs::{File, FileType, canonicalize, metadata, read, read_dir, read_to_string, symlink_metadata};
use std::path::Path;

#[cfg(target_family = "wasm")]
pub use memory::{metadata as symlink_metadata, *};

/// Returns `true` if anything exists at `path`, following links.
pub fn exists(path: impl AsRef<Path>) -> bool {
    metadata(path).is_ok()
}

/// Returns `true` if `path` is a folder, following links.
pub fn is_dir(path: impl AsRef<Path>) -> bool {
    metadata(path).is_ok_and(|metadata| metadata.file_type().is_dir())
}

/// Returns `true` if `path` is a regular file, following links.
pub fn is_file(path: impl AsRef<Path>) -> bool {
    metadata(path).is_ok_and(|metadata| metadata.file_type().is_file())
}

/// Returns the bytes of a regular file. The result is empty if `path` is anything else, too large or unreadable.
pub(super) fn read_regular(path: &Path) -> Vec<u8> {
    match metadata(path) {
        Ok(file) if file.is_file() && file.len() <= super::SIZE_LIMIT => read(path).unwrap_or_default(),
        _ => Vec::new(),
    }
}

/// Returns a key that is equal for all paths that lead to the same file, or `None` if the file cannot be accessed.
pub fn file_identity(path: &str) -> Option<String> {
    #[cfg(unix)]
    {
        use std::os::unix::fs::MetadataExt as _;
        metadata(path).ok().map(|file| format!("{}:{}", file.dev(), file.ino()))
    }
    #[cfg(not(unix))]
    canonicalize(path).ok().map(|real_path| real_path.to_string_lossy().into_owned())
}

//! Lays out and limits the temporary copy of the user's files in which Helm or Kustomize runs.

use std::collections::BTreeMap;

use crate::shared::prelude::*;

pub(super) const MIB: usize = 1 << 20;

/// The maximum size of one chart or overlay, with everything that it includes.
const MAX_SIZE: usize = 100 * MIB;

/// The size that is charged for a smaller file, because even an empty file takes time to copy.
const DISK_BLOCK_SIZE: usize = 4096;

/// The folder in the copy that holds the user's files.
const ROOT: &str = "files";

/// Maps the user's paths to paths below one folder, preserving the relative paths between them.
pub(super) struct CopyLayout {
    /// The largest number of leading `..` components in any of the paths.
    max_levels_up: usize,
}

impl CopyLayout {
    pub(super) fn for_paths<'p>(paths: impl Iterator<Item = &'p str>) -> CopyLayout {
        CopyLayout { max_levels_up: paths.map(levels_up).max().unwrap_or(0) }
    }

    /// Returns the path of a file or folder in the copy.
    ///
    /// Folders named `_` represent the working directory and its parents: `../a` and `b` become `files/a` and `files/_/b`.
    pub(super) fn path_in_copy(&self, user_path: &str) -> String {
        // A colon would name a drive on Windows.
        let without_colons = user_path.replace(':', "_");
        let components = without_colons.split('/').filter(|component| *component != "..");
        let padding = std::iter::repeat_n("_", self.max_levels_up.saturating_sub(levels_up(user_path)));
        path::normalise(&Vec::from_iter([ROOT].into_iter().chain(padding).chain(components)).join("/"))
    }

    /// Returns the contents of `files`, by their paths in the copy.
    pub(super) fn contents(&self, sources: &Sources, files: &[FileId]) -> BTreeMap<String, Vec<u8>> {
        files
            .iter()
            .map(|file| (self.path_in_copy(sources.name(*file)), file_bytes(sources, *file)))
            .collect()
    }
}

/// Returns the number of leading `..` components in a path.
fn levels_up(user_path: &str) -> usize {
    user_path.split('/').take_while(|component| *component == "..").count()
}

/// Returns the relative path from the folder `from` to `to` in any copy that has both.
///
/// The path starts with `./`, so that no tool mistakes it for a URL.
pub(super) fn relative_path(from: &str, to: &str) -> String {
    let layout = CopyLayout::for_paths([from, to].into_iter());
    let absolute = |user_path| format!("/{}", layout.path_in_copy(user_path));
    format!("./{}", path::relative(&absolute(to), &absolute(from)))
}

/// Returns the name of a folder for use in a message.
pub(super) fn folder_label(folder: &str) -> &str {
    if folder.is_empty() { "this folder" } else { folder }
}

/// The size of a chart or an overlay so far. A file is counted each time that it is included.
#[derive(Default)]
pub(super) struct RenderSize(usize);

impl RenderSize {
    /// Counts a file, and fails if the total exceeds [`MAX_SIZE`].
    pub(super) fn add(&mut self, bytes: &[u8]) -> Result<(), String> {
        self.0 += size_on_disk(bytes);
        if self.0 > MAX_SIZE {
            return Err(format!("with all that it includes, it is larger than {} MiB", MAX_SIZE / MIB));
        }
        Ok(())
    }
}

/// Returns the size that is charged for copying a file with these contents.
pub(super) fn size_on_disk(bytes: &[u8]) -> usize {
    bytes.len().max(DISK_BLOCK_SIZE)
}

/// Returns the contents of a file in its original encoding.
pub(super) fn file_bytes(sources: &Sources, file: FileId) -> Vec<u8> {
    sources.file(file).content().to_disk_bytes()
}

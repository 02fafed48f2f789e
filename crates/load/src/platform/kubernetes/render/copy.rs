//! The files that a tool gets. It sees nothing else.

use std::collections::BTreeMap;

use crate::shared::prelude::*;

pub(super) const MIB: usize = 1 << 20;

/// A chart or an overlay may be this large.
const LARGEST: usize = 100 * MIB;

/// The folder of the copy that has the user's files.
const ROOT: &str = "files";

/// A copy of some files in one folder, in which they keep their relative paths.
pub(super) struct CopyLayout {
    /// How many folders the highest file is above the working directory.
    height: usize,
}

impl CopyLayout {
    pub(super) fn of<'n>(names: impl Iterator<Item = &'n str>) -> CopyLayout {
        CopyLayout { height: names.map(height).max().unwrap_or(0) }
    }

    /// The path of a file or folder in the copy.
    pub(super) fn place(&self, name: &str) -> String {
        // A colon would name a drive on Windows.
        let name_in_copy = name.replace(':', "_");
        let parts = name_in_copy.split('/').filter(|part| *part != "..");
        let above = std::iter::repeat_n("_", self.height.saturating_sub(height(name)));
        path::normalise(&Vec::from_iter([ROOT].into_iter().chain(above).chain(parts)).join("/"))
    }

    pub(super) fn files(&self, sources: &Sources, files: &[FileId]) -> BTreeMap<String, Vec<u8>> {
        files.iter().map(|file| (self.place(sources.name(*file)), bytes(sources, *file))).collect()
    }
}

/// The path from a folder to a file or folder, in any copy that has both. It starts with a dot, so no tool takes it for an address.
pub(super) fn way(from: &str, to: &str) -> String {
    let layout = CopyLayout::of([from, to].into_iter());
    let place = |name| format!("/{}", layout.place(name));
    format!("./{}", path::relative(&place(to), &place(from)))
}

/// The name of a folder in a message.
pub(super) fn shown(folder: &str) -> &str {
    if folder.is_empty() { "this folder" } else { folder }
}

/// How large a chart or an overlay is so far. A file counts as often as it is included.
#[derive(Default)]
pub(super) struct RenderSize(usize);

impl RenderSize {
    /// Fails if the limit is met.
    pub(super) fn add(&mut self, bytes: &[u8]) -> Result<(), String> {
        self.0 += weight(bytes);
        if self.0 > LARGEST {
            return Err(format!("with all that it includes, it is larger than {} MiB", LARGEST / MIB));
        }
        Ok(())
    }
}

/// What a file takes on a disk. Even an empty one takes time to copy.
pub(super) fn weight(bytes: &[u8]) -> usize {
    bytes.len().max(4096)
}

fn height(name: &str) -> usize {
    name.split('/').take_while(|part| *part == "..").count()
}

/// The file as it is on the disk.
pub(super) fn bytes(sources: &Sources, file: FileId) -> Vec<u8> {
    let file = sources.file(file);
    file.content().to_disk()
}

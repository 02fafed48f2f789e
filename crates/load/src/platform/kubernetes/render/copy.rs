//! The files that a tool gets. It sees nothing else.

use std::collections::BTreeMap;

use crate::shared::prelude::*;

/// A copy of some files in one folder, in which they keep their relative paths.
pub(super) struct Layout {
    /// How many folders the highest file is above the working directory.
    height: usize,
}

impl Layout {
    pub(super) fn of<'n>(names: impl Iterator<Item = &'n str>) -> Layout {
        Layout { height: names.map(height).max().unwrap_or(0) }
    }

    /// The path of a file or folder in the copy.
    pub(super) fn place(&self, name: &str) -> String {
        let parts = name.split('/').filter(|part| *part != "..").map(|part| part.trim_end_matches(':'));
        let above = std::iter::repeat_n("_", self.height.saturating_sub(height(name)));
        path::normalise(&Vec::from_iter([ROOT].into_iter().chain(above).chain(parts)).join("/"))
    }

    pub(super) fn files(&self, sources: &Sources, files: &[FileId]) -> BTreeMap<String, Vec<u8>> {
        files.iter().map(|file| (self.place(sources.name(*file)), bytes(sources, *file))).collect()
    }
}

/// The folder of the copy that has the user's files.
const ROOT: &str = "files";

fn height(name: &str) -> usize {
    name.split('/').take_while(|part| *part == "..").count()
}

/// The file as it is on the disk.
pub(super) fn bytes(sources: &Sources, file: FileId) -> Vec<u8> {
    let file = sources.file(file);
    file.content().on_disk(file.bytes().to_owned())
}

//! The *homes* of a file, process or node: the paths that decide which `kraftlint.toml` applies to it. There may be several, because a
//! shared base file may be above the folder that uses it.

use crate::{Node, Process};
use kraftlint_reading::source::{FileId, Sources};

/// The homes of a file. For a rendered file, the variant comes before the template.
pub fn of_file(sources: &Sources, file: FileId) -> impl Iterator<Item = &str> {
    let variant = sources.file(file).rendering().and_then(|rendering| rendering.variant);
    variant.into_iter().chain([file]).map(|file| sources.name(file))
}

/// The homes of a process: the file that defines it, and the files that set its variables.
pub fn of_process<'s>(sources: &'s Sources, process: &'s Process) -> impl Iterator<Item = &'s str> {
    let variables = process.environment.iter().map(|variable| variable.name.file());
    [process.file].into_iter().chain(variables).flat_map(|file| of_file(sources, file))
}

/// The homes of a node: its folder, and the files that configure it.
pub fn of_node<'s>(sources: &'s Sources, node: &'s Node) -> impl Iterator<Item = &'s str> {
    let files = node.files.iter().flat_map(|file| of_file(sources, *file));
    [node.folder.as_str()].into_iter().chain(files)
}

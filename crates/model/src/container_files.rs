//! Which files the container of a node has: those of its vendor's image, and those that the user adds.

use crate::deployment::Process;
use crate::node::Node;
use crate::table::ProcessRef;
use crate::tables::Model;
use knowledge::image::dockerfile::Built;
use reading::container::Mount;
use reading::text::Text;

/// The image whose users, folders and programs the container has: the one that is pulled, or the base of a
/// Dockerfile that only copies jars and the like.
pub fn stock_image<'m>(model: &'m Model, node: &'m Node) -> Option<&'m Text> {
    stock_image_of(model.process_of(node)?, node.built.as_deref())
}

/// The same for any container, which may also be a tool.
pub fn stock_image_at(model: &Model, at: ProcessRef) -> Option<&Text> {
    let process = model.process(at)?;
    let built = model.node_of(at).map_or(&process.built, |node| &node.built);
    stock_image_of(process, built.as_deref())
}

fn stock_image_of<'m>(process: &'m Process, built: Option<&'m Built>) -> Option<&'m Text> {
    match built {
        Some(built) => built.only_has_settings().then_some(&built.base),
        None if process.build.is_some() => None,
        None => process.image.as_ref(),
    }
}

/// What its Dockerfile copies.
pub fn copied(node: &Node) -> &[Mount] {
    node.built.as_ref().map_or(&[], |built| &built.files)
}

/// Are all of its mounts listed, while its start adds no file? Some of its variables may still be unknown.
pub fn are_all_shown(node: &Node) -> bool {
    node.known.shows_all_files
}

/// Do the settings in the files stay as they are? Unseen variables may add others.
pub fn keeps_settings(node: &Node) -> bool {
    node.is_complete() || are_all_shown(node) && node.incomplete.is_some()
}

/// Records that all of its files are shown.
pub fn mark_all_shown(node: &mut Node) {
    node.known.shows_all_files = true;
}

/// Records that the changes to the scripts of its image leave all settings as they are.
pub fn mark_known_patch(node: &mut Node) {
    node.known.has_known_patch = true;
}

/// Records that its command only runs the start script of the image if a test passes.
pub fn mark_guard(node: &mut Node) {
    node.known.has_guard = true;
}

/// Whether its command only runs the start script of the image if a test passes.
pub fn has_guard(node: &Node) -> bool {
    node.known.has_guard
}

/// May a `RUN` have added programs and files to the vendor's image?
pub fn is_extended(node: &Node) -> bool {
    node.built.as_ref().is_some_and(|built| built.is_changed)
}

//! Which files the container of a node has: those of its vendor's image, and those that the user adds.

use super::process::Process;
use crate::kafka::node::Node;
use crate::model::Model;
use crate::table::ProcessRef;
use kraftlint_knowledge::image::dockerfile::BuiltImage;
use kraftlint_reading::container::Mount;
use kraftlint_reading::text::Text;

impl Model {
    /// The published image whose users, folders and programs the node's container has: the image that is pulled, or the base of a
    /// Dockerfile that only copies files such as jars.
    pub fn stock_image<'m>(&'m self, node: &'m Node) -> Option<&'m Text> {
        stock_image_of(self.process_of(node)?, node.built_image.as_deref())
    }

    /// Like [`Model::stock_image`], but for any container, such as a tool.
    pub fn stock_image_at(&self, at: ProcessRef) -> Option<&Text> {
        let process = self.process(at)?;
        let built = self.node_of(at).map_or(&process.built, |node| &node.built_image);
        stock_image_of(process, built.as_deref())
    }
}

/// The image that a container pulls, or the base of its `built` image if that only adds settings. `None` for any other build.
fn stock_image_of<'m>(process: &'m Process, built: Option<&'m BuiltImage>) -> Option<&'m Text> {
    match built {
        Some(built) => built.only_adds_configuration().then_some(&built.base),
        None if process.build.is_some() => None,
        None => process.image.as_ref(),
    }
}

impl Node {
    /// The files that the node's Dockerfile copies.
    pub fn copied_files(&self) -> &[Mount] {
        self.built_image.as_ref().map_or(&[], |built| &built.files)
    }

    /// Returns `true` if a `RUN` may have added programs and files to the vendor's image.
    pub fn has_extended_image(&self) -> bool {
        self.built_image.as_ref().is_some_and(|built| built.has_run_instruction)
    }
}

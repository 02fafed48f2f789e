//! The addresses in `--initial-controllers`, at which the first voters of a dynamic quorum reach each other.

use super::{AddressSource, LinkAddress};
use crate::Node;
use kraftlint_knowledge::kafka::{address, storage_tool};
use kraftlint_knowledge::script::FormatCall;
use kraftlint_reading::text::Text;

impl Node {
    /// The commands that format the node, or the one that is assumed to.
    pub fn likely_formats(&self) -> &[FormatCall] {
        self.scripted.format.as_ref().map_or(&self.formats, std::slice::from_ref)
    }
}

/// The `--initial-controllers` of a controller in a dynamic quorum. Returns `None` if the commands have different lists.
fn list<'m>(node: &Node, formats: impl IntoIterator<Item = &'m FormatCall>) -> Option<&'m Text> {
    let mut lists = formats.into_iter().filter_map(|format| format.initial_controllers.as_ref());
    let list = lists.next().filter(|list| lists.all(|other| other.as_str() == list.as_str()))?;
    (node.is_controller() && node.has_static_voters() == Some(false)).then_some(list)
}

/// The node's `--initial-controllers`, as voters. Returns `None` if a node id or an address is unknown. Directory ids may be unknown.
pub fn entries(node: &Node) -> Option<Vec<LinkAddress<'_>>> {
    entries_in(node, node.likely_formats())
}

/// Like [`entries`], but assumes that the commands `formats` format the node.
pub fn entries_in<'m>(
    node: &'m Node,
    formats: impl IntoIterator<Item = &'m FormatCall>,
) -> Option<Vec<LinkAddress<'m>>> {
    let list = list(node, formats)?;
    let (setting, _) = node.controller_names()?;

    let mut entries = Vec::new();
    for controller in storage_tool::initial_controllers(list.slice()).ok()? {
        controller.address?;
        let (_, rest) = controller.entry.split_once(b'@')?;
        let address = address::host_port(rest.rsplit_once(b':')?.0)?;
        entries.push(LinkAddress {
            source: AddressSource::Voter,
            setting,
            entry: controller.entry,
            id: Some(controller.id?),
            address,
        });
    }
    Some(entries)
}

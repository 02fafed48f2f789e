//! The addresses in `--initial-controllers`, at which the first voters of a dynamic quorum reach each other.

use super::{AddressSource, LinkAddress};
use crate::Node;
use kraftlint_knowledge::kafka::{address, storage_tool};
use kraftlint_knowledge::script::FormatCall;
use kraftlint_reading::text::Text;

impl Node {
    /// The commands that format the node, or the one that is assumed to.
    pub fn likely_formats(&self) -> &[FormatCall] {
        self.machine_setup.format.as_ref().map_or(&self.format_calls, std::slice::from_ref)
    }
}

/// The `--initial-controllers` of a controller in a dynamic quorum. Returns `None` if the commands have different lists.
fn initial_controller_list<'m>(
    node: &Node,
    formats: impl IntoIterator<Item = &'m FormatCall>,
) -> Option<&'m Text> {
    let mut lists = formats.into_iter().filter_map(|format| format.initial_controllers.as_ref());
    let list = lists.next()?;
    if lists.any(|other| other.as_str() != list.as_str()) {
        return None;
    }
    let is_dynamic_voter = node.is_controller() && node.has_static_voters() == Some(false);
    is_dynamic_voter.then_some(list)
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
    let list = initial_controller_list(node, formats)?;
    let (setting, _) = node.controller_names()?;

    let mut entries = Vec::new();
    for controller in storage_tool::initial_controllers(list.slice()).ok()? {
        // An entry with an unknown address makes the whole list unknown.
        controller.address?;

        // The entry has the form `ID@HOST:PORT:DIRECTORY_ID`.
        let (_, rest) = controller.entry.split_once(b'@')?;
        let (host_and_port, _) = rest.rsplit_once(b':')?;
        let address = address::parse_host_port(host_and_port)?;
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

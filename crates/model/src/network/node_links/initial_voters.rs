//! The links along which the first voters of a dynamic quorum ask each other for their votes.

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

/// The `--initial-controllers` of a controller. With several lists, the files do not say which one counts.
fn list<'m>(node: &Node, formats: impl IntoIterator<Item = &'m FormatCall>) -> Option<&'m Text> {
    let mut lists = formats.into_iter().filter_map(|format| format.initial_controllers.as_ref());
    let list = lists.next().filter(|list| lists.all(|other| other.as_str() == list.as_str()))?;
    (node.is_controller() && node.has_static_voters() == Some(false)).then_some(list)
}

/// Its entries, as voters. `None` if an id or an address is unknown; the ids of directories often are.
pub fn entries(node: &Node) -> Option<Vec<LinkAddress<'_>>> {
    entries_in(node, node.likely_formats())
}

/// The same if these commands format the node.
pub fn entries_in<'m>(
    node: &'m Node,
    formats: impl IntoIterator<Item = &'m FormatCall>,
) -> Option<Vec<LinkAddress<'m>>> {
    let list = list(node, formats)?;
    let (setting, _) = node.controller_names()?;

    let mut all = Vec::new();
    for one in storage_tool::initial_controllers(list.slice()).ok()? {
        one.address?;
        let (_, rest) = one.entry.split_once(b'@')?;
        let address = address::host_port(rest.rsplit_once(b':')?.0)?;
        all.push(LinkAddress {
            source: AddressSource::Voter,
            setting,
            entry: one.entry,
            id: Some(one.id?),
            address,
        });
    }
    Some(all)
}

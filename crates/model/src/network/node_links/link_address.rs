//! The addresses at which nodes look for each other.

use crate::Node;
use kraftlint_knowledge::kafka::address::HostPort;
use kraftlint_knowledge::kafka::list;
use kraftlint_knowledge::kafka::listener::Listener;
use kraftlint_knowledge::kafka::setting::Setting;
use kraftlint_knowledge::kafka::voter::{self, BootstrapServer};
use kraftlint_reading::text::Slice;

/// Where a node gets an address from.
#[derive(Clone, Copy, PartialEq, Eq)]
pub enum AddressSource {
    /// An entry in `controller.quorum.voters` or `--initial-controllers`.
    Voter,
    /// An entry in `controller.quorum.bootstrap.servers`.
    BootstrapServer,
    /// The controller listener of a controller that is in no readable voter list, as in a dynamic quorum.
    Controller,
    /// The advertised address of a broker's inter-broker listener.
    Broker,
}

/// An address that a node connects to.
#[derive(Clone, Copy)]
pub struct LinkAddress<'m> {
    pub source: AddressSource,
    /// The setting that contains the address. For `--initial-controllers`, this is `controller.listener.names`.
    pub setting: &'m Setting,
    /// The list entry that contains the address.
    pub entry: Slice<'m>,
    /// The id of a voter.
    pub id: Option<i32>,
    pub address: HostPort<'m>,
}

impl<'m> LinkAddress<'m> {
    /// Creates the address of a `listener` in `setting`.
    pub(super) fn advertised(
        source: AddressSource,
        setting: &'m Setting,
        listener: Listener<'m>,
    ) -> LinkAddress<'m> {
        let address = HostPort { host: listener.host, port: listener.port_text, skipped_prefix: None };
        LinkAddress { source, setting, entry: listener.entry, id: None, address }
    }

    /// The host, if it is known.
    pub fn host(&self) -> Option<&'m str> {
        self.address.host.known_str()
    }

    /// The port, if it is known.
    pub fn port(&self) -> Option<u16> {
        self.address.port()
    }
}

/// Where a node looks for controllers. `None` if it has no list, or an entry cannot be read.
pub fn complete_quorum_list(node: &Node) -> Option<Vec<LinkAddress<'_>>> {
    let addresses = readable_quorum_entries(node);
    let entry_count = list::non_empty_elements(addresses.first()?.setting.value.slice()).count();
    (addresses.len() == entry_count).then_some(addresses)
}

/// The readable entries in the node's static voters, or else in its `controller.quorum.bootstrap.servers`.
pub fn readable_quorum_entries(node: &Node) -> Vec<LinkAddress<'_>> {
    let mut addresses = Vec::new();
    if let Some((setting, voters)) = node.voters()
        && node.has_static_voters() != Some(false)
    {
        for voter in voters.iter() {
            let (entry, id, address) = (voter.entry, voter.id, voter.address);
            addresses.push(LinkAddress { source: AddressSource::Voter, setting, entry, id, address });
        }
    } else if let Some(setting) = node.settings.get("controller.quorum.bootstrap.servers") {
        for BootstrapServer { entry, address } in voter::bootstrap_servers(setting.value.slice()) {
            let Some(address) = address else { continue };
            addresses.push(LinkAddress {
                source: AddressSource::BootstrapServer,
                setting,
                entry,
                id: None,
                address,
            });
        }
    }
    addresses
}

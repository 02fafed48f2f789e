//! The addresses at which nodes look for each other.

use crate::Node;
use kraftlint_knowledge::kafka::address::HostPort;
use kraftlint_knowledge::kafka::list;
use kraftlint_knowledge::kafka::listener::Listener;
use kraftlint_knowledge::kafka::setting::Setting;
use kraftlint_knowledge::kafka::voter::{self, BootstrapServer};
use kraftlint_reading::text::Slice;

/// Where a node has an address from.
#[derive(Clone, Copy, PartialEq, Eq)]
pub enum AddressSource {
    /// Its `controller.quorum.voters`.
    Voter,
    /// Its `controller.quorum.bootstrap.servers`.
    BootstrapServer,
    /// A controller of a dynamic quorum advertises it.
    Controller,
    /// A broker advertises it for the listener between brokers.
    Broker,
}

/// An address that a node connects to.
#[derive(Clone, Copy)]
pub struct LinkAddress<'m> {
    /// What kind of address it is.
    pub source: AddressSource,
    /// The setting that has it.
    pub setting: &'m Setting,
    /// Its entry there.
    pub entry: Slice<'m>,
    /// The id of a voter.
    pub id: Option<i32>,
    /// Host and port.
    pub address: HostPort<'m>,
}

impl<'m> LinkAddress<'m> {
    pub(super) fn advertised(
        source: AddressSource,
        setting: &'m Setting,
        listener: Listener<'m>,
    ) -> LinkAddress<'m> {
        let address = HostPort { host: listener.host, port: listener.port_text, skipped: None };
        LinkAddress { source, setting, entry: listener.entry, id: None, address }
    }

    /// The host, if it is known.
    pub fn host(&self) -> Option<&'m str> {
        self.address.host.known()
    }

    /// The port, if it is known.
    pub fn port(&self) -> Option<u16> {
        self.address.port()
    }
}

/// Where a node looks for controllers. `None` if it has no list, or an entry cannot be read.
pub fn all(node: &Node) -> Option<Vec<LinkAddress<'_>>> {
    let found = readable(node);
    let written = list::filled(found.first()?.setting.value.slice()).count();
    (found.len() == written).then_some(found)
}

/// The entries of that list that can be read.
pub fn readable(node: &Node) -> Vec<LinkAddress<'_>> {
    let mut found = Vec::new();
    if let Some((setting, voters)) = node.voters()
        && node.has_static_voters() != Some(false)
    {
        for voter in voters.iter() {
            let (entry, id, address) = (voter.entry, voter.id, voter.address);
            found.push(LinkAddress { source: AddressSource::Voter, setting, entry, id, address });
        }
    } else if let Some(setting) = node.settings.get("controller.quorum.bootstrap.servers") {
        for BootstrapServer { entry, address } in voter::bootstrap_servers(setting.value.slice()) {
            let Some(address) = address else { continue };
            found.push(LinkAddress {
                source: AddressSource::BootstrapServer,
                setting,
                entry,
                id: None,
                address,
            });
        }
    }
    found
}

//! What the settings of a node say about its machine.

use crate::node::Node;
use knowledge::kafka::address;

impl Node {
    /// The address at which other machines find it, if its settings have one.
    #[doc(hidden)]
    pub fn own_address(&self) -> Option<&str> {
        let as_voter = self.voters().and_then(|(_, voters)| voters.get(self.id()?)?.host());
        let listeners = self.advertised().into_iter().chain(self.listeners()).flat_map(|(_, all)| all.iter());
        let mut hosts = as_voter.into_iter().chain(listeners.filter_map(|listener| listener.host()));
        hosts.find(|host| !host.is_empty() && !address::stays_on_machine(host) && !address::is_wildcard(host))
    }

    /// The known ports of its listeners.
    #[doc(hidden)]
    pub fn listener_ports(&self) -> Vec<u16> {
        let listeners = self.listeners().into_iter().flat_map(|(_, all)| all.iter());
        listeners.filter_map(|listener| listener.port()).collect()
    }

    /// Do the settings put two nodes on different machines? One machine may have several names, but has each port once.
    #[doc(hidden)]
    pub fn is_apart_from(&self, other: &Node) -> bool {
        let (ports, others) = (self.listener_ports(), other.listener_ports());
        let share_port = ports.iter().any(|port| others.contains(port));
        match (self.own_address(), other.own_address()) {
            (Some(own), Some(other)) => {
                own != other
                    && (share_port || ports.is_empty() || address::is_ip(own) && address::is_ip(other))
            }
            _ => share_port && self.id() != other.id() && self.has_remote_quorum(),
        }
    }

    fn has_remote_quorum(&self) -> bool {
        let servers = self.lookup("controller.quorum.bootstrap.servers").known().unwrap_or_default();
        servers
            .split(',')
            .filter_map(|server| server.trim().rsplit_once(':'))
            .any(|(host, _)| !address::stays_on_machine(host))
    }
}

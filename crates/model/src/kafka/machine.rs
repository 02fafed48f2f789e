//! What a node's settings show about the machine that it runs on: its address and its ports.

use super::node::Node;
use kraftlint_knowledge::kafka::address;

impl Node {
    /// The address at which other machines find the node, if its settings have one.
    pub fn machine_address(&self) -> Option<&str> {
        let as_voter = self.host_as_voter();
        let listeners = self.advertised_and_opened_listeners();
        let mut hosts = as_voter.into_iter().chain(listeners.filter_map(|listener| listener.host()));
        hosts.find(|host| !host.is_empty() && !address::stays_on_machine(host) && !address::is_wildcard(host))
    }

    /// The host that all controllers of the node's quorum share, if the node also advertises that host.
    pub fn host_of_whole_quorum(&self) -> Option<String> {
        let controllers = self.quorum_addresses()?;
        let host = &controllers.first()?.host;
        let (_, advertised) = self.advertised()?;

        let advertises_host =
            advertised.iter().any(|listener| listener.host.as_str().eq_ignore_ascii_case(host));
        let has_single_host = controllers.iter().all(|controller| controller.host == *host);
        (advertises_host && has_single_host).then(|| host.to_string())
    }

    /// The known ports of the node's listeners.
    pub fn listener_ports(&self) -> Vec<u16> {
        let listeners = self.listeners().into_iter().flat_map(|(_, all)| all.iter());
        listeners.filter_map(|listener| listener.port()).collect()
    }

    /// Whether the settings show that two nodes run on different machines.
    ///
    /// Different host names are not enough, because one machine may have several. A port that both nodes open is evidence, because it can
    /// only be opened once on a machine.
    pub fn is_on_other_machine_than(&self, other: &Node) -> bool {
        let (ports, other_ports) = (self.listener_ports(), other.listener_ports());
        let share_port = ports.iter().any(|port| other_ports.contains(port));

        // Two different IP addresses are taken for two machines, and so are two names if this node's ports are unknown.
        if let Some((own, theirs)) = self.machine_address().zip(other.machine_address()) {
            let are_ip_addresses = || address::is_ip(own) && address::is_ip(theirs);
            return own != theirs && (share_port || ports.is_empty() || are_ip_addresses());
        }

        // Without both addresses, a controller that is not local must show that there are several machines.
        let controllers = self.quorum_addresses().unwrap_or_default();
        share_port
            && self.id() != other.id()
            && controllers.iter().any(|controller| !address::stays_on_machine(&controller.host))
    }
}

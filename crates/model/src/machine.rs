//! What a node's settings show about the machine that it runs on: its address and its ports.

use crate::node::Node;
use crate::quorum;
use knowledge::kafka::address;

/// The address at which other machines find the node, if its settings have one.
pub fn address(node: &Node) -> Option<&str> {
    let as_voter = node.voters().and_then(|(_, voters)| voters.get(node.id()?)?.host());
    let listeners = node.advertised().into_iter().chain(node.listeners()).flat_map(|(_, all)| all.iter());
    let mut hosts = as_voter.into_iter().chain(listeners.filter_map(|listener| listener.host()));
    hosts.find(|host| !host.is_empty() && !address::stays_on_machine(host) && !address::is_wildcard(host))
}

/// The host that all of its controllers have, if it advertises that one, too.
pub fn of_whole_quorum(node: &Node) -> Option<String> {
    let controllers = quorum::addresses(node)?;
    let host = &controllers.first()?.host;
    let (_, advertised) = node.advertised()?;

    let is_there = advertised.iter().any(|listener| listener.host.as_str().eq_ignore_ascii_case(host));
    let are_all_there = controllers.iter().all(|controller| controller.host == *host);
    (is_there && are_all_there).then(|| host.to_string())
}

/// The known ports of its listeners.
pub fn ports(node: &Node) -> Vec<u16> {
    let listeners = node.listeners().into_iter().flat_map(|(_, all)| all.iter());
    listeners.filter_map(|listener| listener.port()).collect()
}

/// Do the settings put two nodes on different machines? One machine may have several names, but has each port once.
pub fn differs(a: &Node, b: &Node) -> bool {
    let (ours, theirs) = (ports(a), ports(b));
    let share_port = ours.iter().any(|port| theirs.contains(port));

    if let Some((own, other)) = address(a).zip(address(b)) {
        return own != other
            && (share_port || ours.is_empty() || address::is_ip(own) && address::is_ip(other));
    }
    let controllers = quorum::addresses(a).unwrap_or_default();
    share_port && a.id() != b.id() && controllers.iter().any(|one| !address::stays_on_machine(&one.host))
}

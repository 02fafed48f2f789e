//! KL245: a listener bound to loopback, although other hosts or containers connect to it.
//!
//! If the voter list has another address for it, KL117 reports that; if the list says loopback too, KL120 does.

use super::sent_astray::CallersByListener;
use crate::base::prelude::*;
use kraftlint_model::network::node_links::{LinkBarrier, NodeLink, PeerIndex};

pub(crate) fn check(cx: &OneCluster<'_>, out: &mut Sink) {
    let cluster = cx.cluster;
    let members = PeerIndex::new(cx.model, cluster, |n| n.is_controller() || n.is_broker());
    let callers = CallersByListener::new(cx);
    for node in cx.nodes(cluster) {
        let bound = |l: &Listener<'_>| l.host().is_some_and(address::is_loopback);
        let quorum = if node.is_controller() { node.controller_listeners() } else { None };
        for listener in quorum.unwrap_or_default().iter().filter(|l| bound(l)) {
            let Some(peer) =
                members.concurrent_node_in_other_stack(cx.model, node).or_else(|| at_other_address(cx, node))
            else {
                continue;
            };
            let finding = finding(node, listener, format!("but {} runs elsewhere", peer.title()))
                .related(peer.anchor, "connects to it from elsewhere")
                .severity(Severity::Error)
                .effect(Effect::CannotJoin, None).harm(ClusterHarm::BlocksLink).breaks(&[FoundingCheck::ControllerPort])
.help("The controller starts, but no other node can reach a listener on loopback.")
.advise("Bind it to all interfaces (CONTROLLER://:9093), or to an address that the other nodes can \
                     reach.");
            out.push(finding);
        }

        if !node.is_broker() {
            continue;
        }
        for listener in node.broker_listeners().unwrap_or_default().iter().filter(|l| bound(l)) {
            let between = node.is_inter_broker_listener(listener.name);
            let link = cx.links.to_broker(node).filter(|link| between && link.barrier().is_some());
            let peer = link.map(|link| link.from).filter(|peer| *peer != node);
            let unbound = format!("{}://:{}", listener.name, listener.port_text);
            let why = "Only the same host or container can reach a listener that is bound to loopback.";
            let help = Advice::from(why).then(format!(
                "Bind it to all interfaces ({unbound}), and put the address that clients and brokers connect \
                 to into advertised.listeners."
            ));
            let found = if let Some(peer) = peer {
                finding(node, listener, format!("but {} fetches from it", peer.title()))
                    .related(peer.anchor, "a broker that connects to it")
                    .severity(Severity::Error)
                    .effect(Effect::DataAtRisk, None)
                    .help(help)
            } else if let Some(caller) = callers.in_containers(node, listener.name) {
                let name = caller_of(caller);
                finding(node, listener, format!("but {name} connects to it from another container"))
                    .related_value(caller.address, format!("{name} connects here"))
                    .help(help)
            } else if let Some(port) = published(cx, node, listener) {
                finding(node, listener, "but its port is published".to_owned())
                    .related_text(&port.text, "leads to the container's address, not to its loopback")
                    .help(help)
            } else if let Some(advertised) = for_other_machines(cx, node, listener) {
                finding(node, listener, format!("but advertises {}", advertised.host))
                    .related_value(advertised.entry, "advertised to clients")
                    .help("Nothing answers at the advertised address.")
                    .advise(format!("Leave out the host in `listeners`: {unbound}."))
            } else if let Some(link) = link.filter(|link| is_own_name(cx, link)) {
                finding(node, listener, format!("but advertises {}", link.address.address.host))
                    .related_value(link.address.entry, "advertised to clients")
                    .help(help)
            } else {
                continue;
            };

            // Without an advertised address, the fix would leave the node with no host to advertise.
            let is_advertised = node.advertised().is_some_and(|(_, all)| all.named(listener.name).is_some());
            let fix = if is_advertised { Fix::replace(listener.entry, &unbound) } else { None };
            out.push(found.fix_if(fix));
        }
    }
}

/// In a dynamic quorum: a node that looks for this controller at an address which it does not have itself.
fn at_other_address<'m>(cx: &OneCluster<'m>, controller: &Node) -> Option<&'m Node> {
    let is_remote = |link: &&NodeLink<'m>| {
        link.address.id.is_none()
            && link.is_identified
            && link.to == Some(controller)
            && matches!(link.barrier(), Some(LinkBarrier::BoundToLoopback(_)))
            && link.from.advertises_reachable_address()
            && link
                .address
                .host()
                .is_some_and(|host| !cx.model.claims(link.from, &address::to_lower_case(host)))
    };
    cx.links.listed.iter().find(is_remote).map(|link| link.from).filter(|peer| *peer != controller)
}

fn finding(node: &Node, listener: &Listener<'_>, but: String) -> Finding {
    let message =
        format!("{} binds the listener {} to {} only, {but}", node.title(), listener.name, listener.host);
    Finding::at(Code::KL245, listener.entry, message).label("bound to loopback").node(node).key("listeners")
}

/// The name of a container leads to its address on the network, even from inside.
fn is_own_name(cx: &Context<'_>, link: &NodeLink<'_>) -> bool {
    matches!(link.barrier(), Some(LinkBarrier::BoundToLoopback(_)))
        && link.from.stack == NetworkStack::Container
        && link.address.host().is_some_and(|host| cx.model.resolve(link.from, host) == ResolvedHost::OwnStack)
}

/// What a node outside of containers advertises for a listener, if that is the same port at an address of the network.
fn for_other_machines<'m>(
    cx: &OneCluster<'m>,
    node: &'m Node,
    listener: &Listener<'_>,
) -> Option<Listener<'m>> {
    // Such names are usually entered for the machine itself, and Docker Desktop forwards its own.
    const LOCAL: [&str; 6] = [".internal", ".local", ".localdomain", ".localhost", ".test", ".nip.io"];
    let advertised = node.advertised()?.1.iter().find(|l| l.name == listener.name)?;
    let host = advertised.host().filter(|host| {
        (host.contains('.') || is_used_by_peers(cx, node, host))
            && !address::stays_on_machine(host)
            && !address::is_wildcard(host)
    })?;
    let is_astray = node.process.is_none()
        && advertised.port()? == listener.port()?
        && !ends_with_any(host, &LOCAL)
        && !cx.model.is_in_doubt(node, DoubtAspect::Ports, listener.port_text.as_str());
    is_astray.then_some(advertised)
}

/// Do other machines reach the node under this name? Then it does not stand for its loopback address.
fn is_used_by_peers(cx: &OneCluster<'_>, node: &Node, host: &str) -> bool {
    cx.links.to_broker(node).is_some_and(|link| link.from != node && link.address.host() == Some(host))
}

/// The `ports` entry that publishes a container's listener.
fn published<'m>(cx: &Context<'m>, node: &Node, listener: &Listener<'_>) -> Option<&'m PortMapping> {
    if node.stack != NetworkStack::Container {
        return None;
    }

    let at: ProcessRef = node.process?;
    let port = listener.port()?;
    cx.model.process(at)?.instance.ports.iter().find(|p| p.protocol == "tcp" && p.target.covers(port))
}

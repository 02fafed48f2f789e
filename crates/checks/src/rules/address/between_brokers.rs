//! KL226, KL227, KL241: a blocked way between brokers that no other check has reported.

use super::firewall;
use crate::base::finding::alike;
use crate::base::prelude::*;
use kraftlint_model::network::node_links::{LinkBarrier, NodeLink};

const WHY: &str =
    "Other brokers cannot fetch from this one, so the partitions that it leads are not replicated.";

pub(crate) fn check(cx: &OneCluster<'_>, out: &mut Sink) {
    let blocked = Vec::from_iter(cx.links.to_brokers.iter().filter(|link| link.barrier().is_some()));
    if blocked.is_empty() {
        return;
    }
    let about_brokers = out.iter().filter(|finding| {
        finding.is_serious()
            && matches!(finding.code.meta().harm, ClusterHarm::UnreachableBroker | ClusterHarm::NoReplication)
    });
    let reported = HashSet::from_iter(about_brokers.flat_map(|finding| finding.nodes.iter().copied()));

    let mut in_scripts = Sink::new();
    for link in blocked {
        let Some((to, port)) = link.to.filter(|to| !reported.contains(&to.node_ref)).zip(link.address.port())
        else {
            continue;
        };
        match link.barrier() {
            Some(LinkBarrier::Firewall(wall)) => {
                let finding = firewall::before_broker(to, port, wall)
                    .related_value(link.address.entry, "other brokers connect here");
                if to.host.is_none() { in_scripts.push(finding) } else { out.push(finding) }
            }
            Some(LinkBarrier::NoSharedNetwork) => out.push(without_network(link, to)),
            Some(LinkBarrier::WrongPort { through: None, listener: Some(listener) }) => {
                out.extend(at_controller(cx, link, to, listener))
            }
            _ => {}
        }
    }
    out.extend(alike::once_per_place(in_scripts));
}

fn without_network(link: &NodeLink<'_>, to: &Node) -> Finding {
    let (from, host) = (link.from, link.address.address.host);
    let message = format!(
        "{to} advertises {host} to the other brokers, but that name does not resolve on any network of \
             {from}"
    );
    Finding::at(Code::KL227, host, message)
        .severity(Severity::Error)
        .effect(Effect::DataAtRisk, None)
        .harm(ClusterHarm::NoReplication)
        .label("not all brokers can resolve this name")
        .related(from.anchor, "a broker that connects to it")
        .help(WHY)
        .advise("Put all brokers on a common network.")
        .knows_cause()
        .node(to)
        .key(link.address.setting.key())
}

/// If the nodes reach the controller at the same address, nothing forwards it to the broker.
fn at_controller(
    cx: &OneCluster<'_>,
    link: &NodeLink<'_>,
    to: &Node,
    controller: Listener<'_>,
) -> Option<Finding> {
    let asked = link.address;
    let own = to
        .advertised_listeners()
        .into_iter()
        .find(|own| own.listener.entry.bounds() == asked.entry.bounds())?;
    let port = own.opened_listener.port().filter(|port| Some(*port) != asked.port())?;
    let is_listed = cx
        .links
        .listed_on(to)
        .iter()
        .any(|other| (other.address.host(), other.address.port()) == (asked.host(), asked.port()));

    let message = format!(
        "{} advertises {}, but that port belongs to its controller listener",
        to.title(),
        asked.entry
    );
    let finding = Finding::at(Code::KL226, asked.entry, message)
        .severity(if is_listed { Severity::Error } else { Severity::Warning })
        .label("advertised to clients and other brokers")
        .related_value(controller.entry, "the listener on that port")
        .help("A controller listener does not handle client or replication traffic.")
        .advise(format!("Advertise port {port} instead."))
        .replacing(asked.address.port, port);
    Some(finding.node(to).key(asked.setting.key()))
}

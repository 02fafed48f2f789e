//! KL834: a client that only knows one broker of a cluster that would survive without it.

use std::borrow::Cow;
use std::cell::LazyCell;

use crate::base::prelude::*;

/// The nodes by host and port. The name of a container counts for any port, so it has none.
type Owners<'m> = HashMap<(Cow<'m, str>, Option<u16>), Vec<&'m Node>>;

pub(crate) fn check(cx: &OneCluster<'_>, out: &mut Sink) {
    let is_optional = |node: &Node| cx.process_of(node).is_some_and(|s| !s.workload().profiles.is_empty());
    let brokers = cx.members().filter(|node| node.is_broker() && !is_optional(node)).count();
    if brokers < 2 {
        return;
    }
    let owners = LazyCell::new(|| owners(cx));
    let is_one_list =
        |a: &ClientConnection<'_>, b: &ClientConnection<'_>| a.caller == b.caller && a.key == b.key;
    for list in cx.connections().chunk_by(is_one_list) {
        let [only] = list else { continue };
        let Some(answer) = only.answering_broker() else { continue };
        // A tool runs once, and whoever runs it sees the error.
        if only.tool.is_some() || !only.client.is_some_and(keeps_running) {
            continue;
        }

        if !is_its_alone(cx, &owners, only) || only.address.text().as_str().trim().contains([',', ' ', '\n'])
        {
            continue;
        }
        let (name, broker) = (caller_of(only), answer.node.title());
        let message = format!(
            "{name} bootstraps from only one of {brokers} brokers, so it cannot start while {broker} is down"
        );
        let finding = Finding::at(Code::KL834, only.address, message)
            .label("the only bootstrap server")
            .related_value(answer.listener.entry, "the listener on that port")
            .help(format!(
                "A client learns about the other brokers from the first one that answers. Add the \
                 addresses that they advertise for {}, separated by commas.",
                answer.listener.name
            ));
        let severity = if cx.is_production(cx.cluster) { Severity::Warning } else { Severity::Info };
        out.push(finding.severity(severity).key(only.key));
    }
}

fn keeps_running(client: &Client) -> bool {
    client.kind != ClientKind::Admin && client.bootstrap.len() == 1
}

/// Does the address lead to one broker only? Several may share an alias or a load balancer, and a Service has all pods behind it.
fn is_its_alone(cx: &OneCluster<'_>, owners: &Owners<'_>, connection: &ClientConnection<'_>) -> bool {
    let (Some(answer), Some(address)) =
        (connection.answering_broker(), address::parse_host_port(connection.address))
    else {
        return false;
    };
    let host = address::to_lower_case(address.host.as_str());
    let there = [None, address.port()].into_iter().filter_map(|port| owners.get(&(host.clone(), port)));
    !cx.model.platform(answer.node.process).has_flat_network()
        && there.flatten().all(|node| *node == answer.node)
}

fn owners<'m>(cx: &OneCluster<'m>) -> Owners<'m> {
    let mut owners = Owners::default();
    for node in cx.members() {
        for name in cx.process_of(node).into_iter().flat_map(Process::host_names) {
            owners.entry((address::to_lower_case(name), None)).or_default().push(node);
        }
        for AdvertisedListener { listener, .. } in node.advertised_listeners() {
            owners
                .entry((address::to_lower_case(listener.host.as_str()), listener.port()))
                .or_default()
                .push(node);
        }
    }
    owners
}

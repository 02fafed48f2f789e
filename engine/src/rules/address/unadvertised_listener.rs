//! KL247: a published port that leads to a listener that the broker does not advertise.

use crate::cluster::{Lookup, Stack};
use crate::diagnostic::{Code, Diagnostic};
use crate::rules::{OneNode, Sink};

pub(in crate::rules) fn check(cx: &OneNode<'_>, out: &mut Sink) {
    let node = cx.node;
    let Some(at) = node.service.filter(|_| node.stack == Stack::Container && node.is_broker()) else {
        return;
    };
    let Some(service) = cx.model.service(at) else { return };
    let (Some((setting, advertised)), Some(listeners)) = (node.advertised(), node.broker_listeners()) else {
        return;
    };
    // Without a value, all listeners are advertised.
    if advertised.incomplete
        || !advertised.faults.is_empty()
        || advertised.is_empty()
        || !matches!(node.lookup("advertised.listeners"), Lookup::Set(_))
    {
        return;
    }
    // Then one of these listeners is meant for the quorum, and must not be advertised to clients.
    if node.is_controller() && node.controller_listeners().is_none_or(|of_quorum| of_quorum.is_empty()) {
        return;
    }
    let between = node.inter_broker();
    for listener in listeners {
        let is_known = advertised.iter().any(|a| a.name == listener.name);
        // Kafka refuses to start without the one between brokers.
        if is_known || between.as_ref().is_none_or(|b| b.name() == listener.name) {
            continue;
        }
        let Some(number) = listener.port() else { continue };
        let published = service.ports.iter().find(|p| p.protocol == "tcp" && p.target.covers(number));
        let published =
            published.map(|p| (&p.text, format!("localhost:{}", p.published.map_or(number, |p| p.start))));
        let by_service = || {
            let mut ways = cx.model.service_ports_of(node).iter().filter(|way| way.is_public);
            let way = ways.find(|way| way.target.as_str().parse() == Ok(number))?;
            let port =
                way.node_port.as_ref().map_or_else(|| way.port.to_string(), |port| port.as_str().to_owned());
            Some((&way.target, format!("kafka.example.com:{port}")))
        };
        let Some((port, outside)) = published.or_else(by_service) else { continue };
        let name = listener.name;
        out.push(
            Diagnostic::at(
                Code::KL247,
                port.slice(),
                format!("{} publishes the port of {name}, but does not advertise this listener", node.title()),
            )
            .label(format!("leads to {name}"))
            .related_value(listener.entry, "opened here")
            .related_value(setting.place(), format!("without {name}"))
            .help(format!(
                "Clients that connect here get no address of a broker, so they cannot read or write anything. Add the address that they use, \
                 such as {name}://{outside}, to advertised.listeners."
            ))
            .key("advertised.listeners"),
        );
    }
}

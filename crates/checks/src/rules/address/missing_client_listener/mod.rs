//! KL236: a listener for clients that only some brokers have.
//!
//! Source: `KRaftMetadataCache` only names the brokers that have the listener on which a client asks. Seen on two brokers of 4.3.1.

pub(crate) mod odd_one;

use crate::base::prelude::*;

pub(crate) fn check(cx: &OneCluster<'_>, out: &mut Sink) {
    let is_known =
        |node: &&Node| node.is_broker() && cx.model.has_replicas(node) && has_known_listeners(node);
    let brokers: Vec<&Node> = cx.members().filter(is_known).collect();
    // With one listener each, all of them are for the brokers themselves (KL232).
    if brokers.len() < 2 || brokers.iter().all(|node| node.broker_listeners().is_none_or(|all| all.len() < 2))
    {
        return;
    }
    let between: Vec<_> = brokers.iter().filter_map(|node| node.inter_broker()).collect();
    let mut seen: HashSet<&str> = between.iter().map(|listener| listener.name()).collect();
    let mut told = 0;
    for node in &brokers {
        for advertised in node.advertised_listeners() {
            let name = advertised.listener.name;
            if told == FEW || !seen.insert(name) {
                continue;
            }
            let lacks = |other: &&Node| {
                let is_other = other.id().is_none() || other.id() != node.id();
                is_other && !offers(other, name) && cx.model.run_together(node, other)
            };
            let without: Vec<&Node> = brokers.iter().copied().filter(lacks).take(FEW).collect();
            if let Some(sign) = (!without.is_empty()).then(|| sign_of_use(cx, node, &advertised)).flatten() {
                out.push(finding(node, &advertised, &without, sign));
                told += 1;
            }
        }
    }
}

/// How many listeners are reported, and how many brokers without each.
const FEW: usize = 4;

fn has_known_listeners(node: &Node) -> bool {
    node.listeners().is_some_and(|(setting, all)| {
        !all.may_have_more && all.invalid_entries.is_empty() && !setting.value.as_str().is_empty()
    })
}

fn offers(node: &Node, name: &str) -> bool {
    let has = |listener: &Listener<'_>| listener.name == name;
    // In a container, KL247 reports a listener that is open but not advertised.
    let advertised = node.advertised().filter(|(_, all)| {
        node.process.is_none() && !all.may_have_more && all.invalid_entries.is_empty() && !all.is_empty()
    });
    node.broker_listeners().is_none_or(|all| all.iter().any(has))
        && advertised.is_none_or(|(_, all)| all.iter().any(|listener| has(&listener)))
}

/// A client that asks the listener, its published port, or outside of containers an address for other machines.
fn sign_of_use(
    cx: &OneCluster<'_>,
    node: &Node,
    advertised: &AdvertisedListener<'_>,
) -> Option<(Span, String)> {
    let mut clients = cx.connections().iter().filter(|connection| connection.call().is_none());
    let client = clients.find(|c| {
        c.answering_broker().is_some_and(|answer| answer.listener.name == advertised.listener.name)
    });
    client.map(|c| (c.address.span(), format!("{} connects to it", caller_of(c)))).or_else(|| {
        if node.process.is_none() {
            let is_remote = advertised
                .listener
                .host()
                .is_some_and(|host| !host.is_empty() && !address::is_loopback(host));
            return is_remote
                .then(|| (advertised.opened_listener.entry.span(), "open to other machines".to_owned()));
        }
        let (process, own) = (cx.model.process(node.process?)?, advertised.opened_listener.port()?);
        let port =
            process.instance.ports.iter().find(|port| port.protocol == "tcp" && port.target.covers(own))?;
        Some((port.text.span(), "published for clients".to_owned()))
    })
}

fn finding(
    node: &Node,
    advertised: &AdvertisedListener<'_>,
    without: &[&Node],
    (place, sign): (Span, String),
) -> Finding {
    let name = advertised.listener.name;
    let verb = if without.len() == 1 { "does" } else { "do" };
    let message =
        format!("{node} advertises the listener {name}, but {} {verb} not", join_nodes(without.iter()));
    let mut finding = Finding::at(Code::KL236, advertised.listener.entry, message)
        .label("missing on other brokers")
        .related(place, sign)
        .help(
            "Clients of this listener only discover the brokers that have it, so they cannot use partitions \
             led by the others.",
        )
        .advise(format!("Add the listener {name} to every broker, each with its own advertised address."))
        .node(node)
        .key(name.to_owned());
    for (other, (setting, _)) in
        without.iter().filter_map(|other| Some((other, other.advertised().or_else(|| other.listeners())?)))
    {
        finding = finding.related_value(setting.place(), format!("no {name} on {other}"));
    }
    finding
}

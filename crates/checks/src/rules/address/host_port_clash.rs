//! KL242: two claims on one host port.
//!
//! Either services of one project publish it, or nodes on the host's network listen on it, or one of each.

use std::collections::BTreeMap;

use crate::base::prelude::*;
use kraftlint_model::{EndpointKind, Networking};

pub(crate) fn on_machines(cx: &OneCluster<'_>, out: &mut Sink) {
    let mut hosts: BTreeMap<&str, Ports<'_>> = BTreeMap::new();
    for node in cx.members() {
        let Some(host) = node.machine() else { continue };
        let ports = hosts.entry(host).or_default();
        listens(ports, node, Who { node: Some(node), process: None, name: &node.name, is_ours: true });
    }
    for ports in hosts.into_values() {
        tell(cx, &ports, out, Some(cx.at));
    }
}

/// The addresses that a socket binds.
#[derive(Debug, Clone, PartialEq, Eq)]
enum Bind {
    /// All IPv4 and IPv6 addresses.
    All,
    /// All IPv4 addresses.
    AllV4,
    /// All IPv6 addresses.
    AllV6,
    /// This address or name.
    One(String),
}

impl Bind {
    fn new(host: &str) -> Bind {
        match host {
            "" => Bind::All,
            "0.0.0.0" => Bind::AllV4,
            "::" => Bind::AllV6,
            host if host.eq_ignore_ascii_case("localhost") => Bind::One("127.0.0.1".to_owned()),
            host => Bind::One(host.to_lowercase()),
        }
    }

    /// Is there certainly an address that both bind?
    fn meets(&self, other: &Bind) -> bool {
        let within = |all: &Bind, one: &Bind| match (all, one) {
            (Bind::All, _) => true,
            (Bind::AllV4, Bind::One(host)) => !host.contains(':'),
            (Bind::AllV6, Bind::One(host)) => host.contains(':'),
            _ => false,
        };
        self == other || within(self, other) || within(other, self)
    }
}

#[derive(Debug, Clone, Copy)]
struct Who<'m> {
    node: Option<&'m Node>,
    process: Option<&'m Process>,
    name: &'m str,
    /// It is a node, or a known program beside the brokers.
    is_ours: bool,
}

/// A service or node that uses a host port.
#[derive(Debug, Clone)]
struct Claim<'m> {
    who: Who<'m>,
    bind: Bind,
    value: Slice<'m>,
    /// True for a published port, false for a listener on the host itself.
    published: bool,
    /// The port behind it: that of the container, or of the listener.
    target: u16,
    /// Its network may not map ports, or a swarm may place it on another host.
    in_doubt: bool,
}

/// The claims on each port and protocol.
type Ports<'m> = BTreeMap<(u16, &'m str), Vec<Claim<'m>>>;

pub(crate) fn check(cx: &OneDeployment<'_>, out: &mut Sink) {
    let mut ports: Ports<'_> = BTreeMap::new();
    for (at, process) in cx.processes() {
        let node = cx.model.node_of(at);
        let replicas = process.workload().count.as_ref().map(|r| r.known_str().map(str::trim));
        if process.workload().is_template || replicas.is_some_and(|r| r.is_none_or(|r| r == "0")) {
            continue;
        }
        let is_ours = node.is_some() || cx.model.neighbour_of(at).is_some() && !cx.deployment.is_fragment;
        let who = Who { node, process: Some(process), name: process.name.as_str(), is_ours };
        match process.networking() {
            Networking::Own | Networking::Flat | Networking::Bridge(_) => {
                let leads = cx.model.maps_ports(at);
                let may_be_macvlan =
                    leads.is_none() && process.instance.names(EndpointKind::Address).next().is_some();
                if leads == Some(false) || may_be_macvlan {
                    continue;
                }
                // Swarm may put each service on another machine, which then has the port to itself.
                let is_apart =
                    |port: &&PortMapping| cx.model.swarm_evidence(at).is_some() && is_in_host_mode(port);
                for port in process.instance.ports.iter().filter(|port| !is_apart(port)) {
                    publishes(&mut ports, port, who, leads.is_none());
                }
            }
            Networking::Host(_) => {
                // The services of a stack may be on different machines, so `on_machines` compares them.
                if let Some(node) = node
                    .filter(|node| !matches!(node.stack, NetworkStack::UnknownHost | NetworkStack::Host(_)))
                {
                    listens(&mut ports, node, who);
                }
            }
            _ => {}
        }
    }
    tell(cx, &ports, out, None);
}

/// Skips ranges: one for a single container port means any free port of it, and long ones are not expanded.
fn publishes<'m>(ports: &mut Ports<'m>, port: &'m PortMapping, who: Who<'m>, unsure: bool) {
    let Some(published) = port.published.filter(|r| r.start == r.end && !port.host_ip_unknown) else {
        return;
    };
    // Docker chooses a free port for each.
    if published.start == 0 {
        return;
    }

    let bind = port.host_ip.as_deref().map_or(Bind::All, Bind::new);
    let in_doubt = unsure || is_in_host_mode(port);
    let target = port.target.start;
    let claim = Claim { who, bind, value: port.text.slice(), published: true, target, in_doubt };
    ports.entry((published.start, port.protocol.as_str())).or_default().push(claim);
}

fn is_in_host_mode(port: &PortMapping) -> bool {
    port.long_form
        .as_ref()
        .and_then(|long| long.mode.as_ref())
        .is_some_and(|mode| mode.as_str().eq_ignore_ascii_case("host"))
}

fn listens<'m>(ports: &mut Ports<'m>, node: &'m Node, who: Who<'m>) {
    let Some((_, all)) = node.listeners() else { return };
    for listener in all.iter() {
        let (Some(host), Some(port)) = (listener.host.known_str(), listener.port().filter(|p| *p != 0))
        else {
            continue;
        };
        let bind = if address::is_wildcard(host) { Bind::All } else { Bind::new(host) };
        let claim =
            Claim { who, bind, value: listener.entry, published: false, target: port, in_doubt: false };
        ports.entry((port, "tcp")).or_default().push(claim);
    }
}

/// Do they run at the same time? `None` when that depends on a profile that only one of them needs.
fn together(a: Who<'_>, b: Who<'_>) -> Option<bool> {
    let (Some(x), Some(y)) = (a.process, b.process) else { return Some(true) };
    let (x, y) = (&x.workload().profiles, &y.workload().profiles);
    match (x.is_empty(), y.is_empty()) {
        (true, true) => Some(true),
        (false, false) => Some(x.iter().any(|p| y.iter().any(|q| p.as_str() == q.as_str()))),
        _ => None,
    }
}

fn tell(cx: &Context<'_>, ports: &Ports<'_>, out: &mut Sink, cluster: Option<ClusterRef>) {
    for ((port, _), claims) in ports {
        // Claims that clash with an earlier one.
        let mut hits: Vec<(&Claim<'_>, &Claim<'_>)> = Vec::new();
        for (i, claim) in claims.iter().enumerate() {
            let earlier = claims.iter().take(i);
            let met = earlier.clone().find(|e| rivals(e, claim) && together(e.who, claim.who) == Some(true));
            let met = met.or_else(|| {
                earlier.clone().find(|e| rivals(e, claim) && together(e.who, claim.who).is_none())
            });
            hits.extend(met.map(|e| (e, claim)));
        }
        let is_node = |c: &Claim<'_>| c.who.node.is_some();
        out.extend(clash(cx, *port, &hits, cluster));
        for claim in claims.iter().filter(|c| c.published && is_node(c)) {
            out.extend(scaled(cx, *port, claim));
        }
    }
}

/// Do they use the same port of the same address? Two listeners of one node on one port are KL204's.
fn rivals(a: &Claim<'_>, b: &Claim<'_>) -> bool {
    let same = a.who.node.is_some() && a.who.node == b.who.node;
    if same && !(a.published && b.published) {
        return false;
    }
    let id = |c: &Claim<'_>| c.who.node.and_then(Node::id);
    // Two stand-alone files with one id may be two versions of one node.
    let versions = a.who.process.is_none() && id(a).is_some() && id(a) == id(b);
    !versions && a.bind.meets(&b.bind)
}

fn clash(
    cx: &Context<'_>,
    port: u16,
    hits: &[(&Claim<'_>, &Claim<'_>)],
    cluster: Option<ClusterRef>,
) -> Option<Finding> {
    let of_node = hits.iter().find(|(a, b)| a.who.node.is_some() || b.who.node.is_some());
    // Programs with profiles are often alternatives.
    let of_program = || {
        hits.iter().find(|(a, b)| {
            (a.who.is_ours || b.who.is_ours)
                && a.who.name != b.who.name
                && together(a.who, b.who) == Some(true)
        })
    };
    let (first, second) = of_node.or_else(of_program)?;
    let title = |c: &Claim<'_>| match c.who.node {
        Some(node) => node.title(),
        None => c.who.name.to_owned(),
    };
    let does = |c: &Claim<'_>| if c.published { "publishes" } else { "listens on" };
    let own = first.who.node.is_some() && first.who.node == second.who.node;
    let message = match (own, first.published == second.published) {
        (true, _) => format!("{} publishes host port {port} twice", title(first)),
        (false, true) if first.published => {
            format!("{} and {} both publish host port {port}", title(first), title(second))
        }
        (false, true) => {
            format!("{} and {} both listen on port {port} of the same host", title(first), title(second))
        }
        (false, false) => format!(
            "{} {} host port {port}, which {} also {}",
            title(first),
            does(first),
            title(second),
            does(second)
        ),
    };
    let by = if second.published { RefusedBy::Compose } else { RefusedBy::Broker };
    let sure = first.published == second.published
        && !(first.in_doubt || second.in_doubt)
        && together(first.who, second.who) == Some(true);
    let (why, advice) = if first.published {
        (
            "Only one container can publish a host port: the second fails with `port is already allocated`.",
            "Change one of the host ports, then update the clients and advertised listeners that name it.",
        )
    } else {
        (
            "The second node fails to start: `Socket server failed to bind`, `Address already in use`.",
            "Give each node on the host its own ports, and update the voter lists and advertised listeners \
             that name them.",
        )
    };
    let mut finding = Finding::at(Code::KL242, second.value, message)
        .label(format!("port {port} again"))
        .related_value(first.value, format!("already used by {}", title(first)))
        .severity(if sure { Severity::Error } else { Severity::Warning })
        .effect(Effect::RefusesStart, Some(by))
        .help(why)
        .advise(advice)
        .key(if second.published { "ports" } else { "listeners" });
    for claim in [first, second] {
        if let Some(node) = claim.who.node {
            finding = finding.node(node).takes_port(node, Some(claim.target));
        }
    }
    for (_, claim) in hits.iter().filter(|(_, c)| c.value.span() != second.value.span()) {
        finding = finding.related_value(claim.value, format!("and by {}", title(claim)));
        if let Some(node) = claim.who.node {
            finding = finding.node(node).takes_port(node, Some(claim.target));
        }
    }
    let cluster = cluster.or_else(|| second.who.node.or(first.who.node).and_then(|n| cx.cluster_of(n)));
    finding.cluster = cluster;
    Some(finding)
}

/// All containers of a service publish the same fixed port. A swarm handles that, Compose does not.
fn scaled(cx: &Context<'_>, port: u16, claim: &Claim<'_>) -> Option<Finding> {
    let replicas = claim.who.process?.workload().count.as_ref()?;
    let count: u32 = replicas.number().filter(|n| *n > 1)?;
    let node = claim.who.node?;
    let message = format!("all {count} containers of {node} publish host port {port}");
    let finding = Finding::at(Code::KL242, claim.value, message)
        .label("the same host port for all of them")
        .related_value(replicas.slice().trim(), format!("{count} containers of one service"))
        .severity(Severity::Warning)
        .effect(Effect::RefusesStart, Some(RefusedBy::Compose))
        .help(
            "Only one container can publish a host port: Compose starts the first one and fails at \
             the second.",
        )
        .advise("Write one service per node, each with its own host port.")
        .key("ports");
    Some(cx.about(node, finding))
}

//! KL243, KL244: published ports of a Kafka container that have no listener behind them, and published controller ports.

use crate::base::lookups::projects::in_one_project;
use crate::base::prelude::*;
use kraftlint_model::is_loopback_only;

pub(crate) fn check(cx: &OneCluster<'_>, out: &mut Sink) {
    let meet = meet_inside(cx, cx.cluster);
    for node in cx.members() {
        let Some(process) = behind_published_ports(cx, node) else { continue };
        for entry in entries(process) {
            let idle = idle(cx, node, process, entry);
            let found = idle.or_else(|| if meet { overexposed(cx, node, entry) } else { None });
            out.extend(found.map(|f| f.node(node).key("ports")));
        }
    }
}

/// Does KL244 report a controller listener that asks for no login?
pub(super) fn is_open_without_login(cx: &OneCluster<'_>) -> bool {
    cx.members().any(|node| exposes_plaintext(cx, node)) && meet_inside(cx, cx.cluster)
}

fn exposes_plaintext(cx: &Context<'_>, node: &Node) -> bool {
    let Some(process) = behind_published_ports(cx, node) else { return false };
    let mut exposed = entries(process).filter_map(|entry| exposed_controller_listener(cx, node, entry));
    exposed.any(|listener| node.protocol_of(listener.name) == Some("PLAINTEXT"))
}

/// The container of a node, if its published ports lead into it.
fn behind_published_ports<'m>(cx: &Context<'m>, node: &Node) -> Option<&'m Process> {
    let at = node
        .process
        .filter(|at| node.stack == NetworkStack::Container && cx.model.maps_ports(*at) != Some(false));
    cx.model.process(at?)
}

/// The published ports as they are written. Compose turns a range into one entry per port.
fn entries(process: &Process) -> impl Iterator<Item = &[PortMapping]> {
    process.instance.ports.chunk_by(|a, b| a.text.span() == b.text.span())
}

/// Does the entry lead to the listener?
fn covers(entry: &[PortMapping], listener: &Listener<'_>) -> bool {
    listener.port().is_some_and(|number| entry.iter().any(|p| p.target.covers(number)))
}

/// KL243. Only for a port that looks like Kafka's, in a container that certainly runs nothing else.
fn idle(cx: &Context<'_>, node: &Node, process: &Process, entry: &[PortMapping]) -> Option<Finding> {
    let port = entry.first().filter(|p| p.protocol == "tcp")?;
    let target = port.target.start;
    let plain = node.image.facts.opens_only_kafkas_ports;
    if !plain
        || cx.model.stock_image(node).is_none()
        || node.settings_gap.is_some()
        || !cx.model.alone_in_stack(node)
    {
        return None;
    }
    let (setting, all) = node.listeners()?;
    let unknown = |l: &Listener<'_>| l.port().is_none_or(|p| p == 0);
    if all.may_have_more || all.is_empty() || all.iter().any(|l| unknown(&l) || covers(entry, &l)) {
        return None;
    }
    let advertised = node
        .advertised_listeners()
        .into_iter()
        .find(|t| t.listener.port() == Some(target))
        .map(|t| t.listener);
    let kafkas =
        matches!(target % 10_000, 9090..=9099) || advertised.is_some() || is_host_port_advertised(node, port);
    // A port of something else: JMX, an exporter, a debugger.
    const OURS: [&str; 2] = ["listeners", "advertised.listeners"];
    let digits = target.to_string();
    let mentioned = |s: &Setting| {
        !OURS.contains(&s.key())
            && !s.key().starts_with("controller.quorum.")
            && s.value.as_str().contains(&digits)
    };
    if !kafkas || node.settings.iter().any(mentioned) {
        return None;
    }
    let message = format!("{} publishes container port {target}, but has no listener on it", node.title());
    let mut finding = Finding::at(Code::KL243, port.text.slice(), message)
        .label(format!("mapped to container port {target}"))
        .related_value(setting.value.slice().trim(), "the ports that it listens on")
        .help("Connections to this port fail.")
        .advise(
            match node.advertised().and_then(|(_, own)| own.iter().find(|one| one.port() == Some(target))) {
                Some(listener) if all.named(listener.name).is_none() => {
                    format!(
                        "{0} is advertised with this port, so add {0}://:{target} to {1}.",
                        listener.name, setting.name
                    )
                }
                _ => {
                    "Change the container port (the number after the last colon) to the port of a listener, \
                  or remove the entry."
                        .to_owned()
                }
            },
        );
    // Clients do not connect to a node that is only a controller.
    if node.is_controller() && !node.is_broker() {
        finding = finding.severity(Severity::Info).effect(Effect::Hygiene, None);
    }
    let is_spare = advertised.is_none() && are_clients_let_in(node, process);
    finding = finding.related_if(advertised.map(|listener| listener.entry), "advertised with this port");
    Some(finding.idle_if(
        is_spare,
        "the broker advertises another port to clients on the host, and that one has a listener",
    ))
}

/// Whether the node advertises the port that this entry opens on the host.
fn is_host_port_advertised(node: &Node, port: &PortMapping) -> bool {
    let mut advertised = node.advertised_listeners().into_iter().filter_map(|one| one.listener.port());
    port.published.is_some_and(|range| advertised.any(|number| range.covers(number)))
}

/// Does the node advertise `localhost`, and does each such address lead to its listener?
fn are_clients_let_in(node: &Node, process: &Process) -> bool {
    let (Some((_, opened)), Some((_, advertised))) = (node.listeners(), node.advertised()) else {
        return false;
    };
    let is_published = |listener: Listener<'_>| {
        opened.named(listener.name).is_some_and(|own| covers(&process.instance.ports, &own))
    };
    let mut local =
        advertised.iter().filter(|listener| listener.host().is_some_and(address::is_loopback)).peekable();
    local.peek().is_some() && local.all(is_published)
}

/// Do all nodes of the cluster reach each other on networks of one project, by names that exist only there?
fn meet_inside(cx: &OneCluster<'_>, cluster: &Cluster) -> bool {
    in_one_project(cx, cluster)
        && cx.nodes(cluster).all(|n| n.stack == NetworkStack::Container && n.process.is_some())
        && !cx.listed().is_empty()
        && cx.listed().iter().all(|list| {
            list.voters().all(|v| {
                v.host().is_some_and(|h| {
                    matches!(cx.model.resolve(list.node(), h), ResolvedHost::OwnStack | ResolvedHost::Node(_))
                })
            })
        })
}

/// The controller listener that the entry opens to other hosts.
fn exposed_controller_listener<'m>(
    cx: &Context<'_>,
    node: &'m Node,
    entry: &[PortMapping],
) -> Option<Listener<'m>> {
    let port = entry.first().filter(|p| p.protocol == "tcp")?;
    // Swarm ignores the address, also in a file that Compose starts as well.
    let is_stack = node.process.is_some_and(|at| cx.model.stack_deploy(at.deployment).is_some());
    if !node.is_controller() || !is_stack && (is_loopback_only(port) || port.host_ip_unknown) {
        return None;
    }
    node.controller_listeners()?.into_iter().find(|listener| covers(entry, listener))
}

/// KL244.
fn overexposed(cx: &Context<'_>, node: &Node, entry: &[PortMapping]) -> Option<Finding> {
    let (port, listener) = (entry.first()?, exposed_controller_listener(cx, node, entry)?);
    let number = listener.port_text.as_str();
    let message = format!(
        "{} publishes its controller port {number}, although all nodes already share a network",
        node.title()
    );
    let advice = if cx.model.may_be_in_swarm(node) {
        "Remove this port mapping: Swarm publishes it on all addresses, even with the prefix `127.0.0.1:`."
    } else {
        "Remove this port mapping, or prefix it with `127.0.0.1:` to keep it local."
    };
    let finding = Finding::at(Code::KL244, port.text.slice(), message)
        .label("reachable from other hosts")
        .related_value(listener.entry, "the controller listener")
        .help(format!(
            "{advice} The nodes do not need it, and anyone who can connect to a controller can change the whole cluster."
        ));
    Some(finding)
}

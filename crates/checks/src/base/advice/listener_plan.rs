//! The listeners that advice gives a node, with everything that must change along with them: ports, the protocol map and the voters.

use crate::base::advice::assignments::SettingAssignments;
use crate::base::advice::protocols::{self, MAP};
use crate::base::prelude::*;
use crate::base::wording::config_form::is_compose_service;
use kraftlint_knowledge::kafka::listener::{ListenerList, PROTOCOLS};

/// One entry of `listeners` or `advertised.listeners`.
#[derive(Clone)]
pub(crate) struct ListenerEntry {
    pub(crate) name: String,
    pub(crate) host: String,
    pub(crate) port: u16,
}

impl ListenerEntry {
    pub(crate) fn new(name: &str, host: &str, port: u16) -> ListenerEntry {
        ListenerEntry { name: name.to_owned(), host: host.to_owned(), port }
    }

    /// `None` if a part of the list is unknown or invalid.
    fn all(listeners: &ListenerList<'_>) -> Option<Vec<ListenerEntry>> {
        if listeners.may_have_more || !listeners.invalid_entries.is_empty() {
            return None;
        }

        let entry = |listener: Listener<'_>| {
            Some(ListenerEntry::new(listener.name, listener.host()?, listener.port()?))
        };
        listeners.iter().map(entry).collect()
    }
}

fn written(entries: &[ListenerEntry]) -> String {
    let one = |ListenerEntry { name, host, port }: &ListenerEntry| match host.contains(':')
        && !host.starts_with('[')
    {
        true => format!("{name}://[{host}]:{port}"),
        false => format!("{name}://{host}:{port}"),
    };
    Vec::from_iter(entries.iter().map(one)).join(",")
}

/// The listeners of a node, to be changed.
pub(crate) struct ListenerPlan<'c, 'm> {
    cx: &'c Context<'m>,
    node: &'m Node,
    pub(crate) opened: Vec<ListenerEntry>,
    /// `None` if the node advertises what it opens.
    pub(crate) advertised: Option<Vec<ListenerEntry>>,
    /// The protocols of listeners that the plan adds.
    pub(crate) protocols: Vec<(String, &'static str)>,
    /// A published port, and the new listener's port to which it must lead.
    moved: Option<(&'m PortMapping, u16)>,
}

impl<'c, 'm> ListenerPlan<'c, 'm> {
    /// What the node has today. If the user has not written `listeners`, a container opens the ports to which its advertised ones lead.
    pub(crate) fn of(cx: &'c Context<'m>, node: &'m Node) -> Option<ListenerPlan<'c, 'm>> {
        let advertised = match node.advertised() {
            Some((_, advertised)) => Some(ListenerEntry::all(&advertised)?),
            None => None,
        };
        let own = node.listeners().filter(|(setting, _)| setting.origin != SettingOrigin::Image);
        let opened = match (own, &advertised) {
            (None, Some(advertised))
                if node.advertised().is_some_and(|(s, _)| s.origin != SettingOrigin::Image) =>
            {
                let inner = |e: &ListenerEntry| {
                    ListenerEntry::new(&e.name, "", inner_port(cx, node, &e.host, e.port))
                };
                advertised.iter().map(inner).collect()
            }
            _ => match node.listeners() {
                Some((_, listeners)) => ListenerEntry::all(&listeners)?,
                None => vec![ListenerEntry::new("PLAINTEXT", "", 9092)],
            },
        };
        Some(ListenerPlan { cx, node, opened, advertised, protocols: Vec::new(), moved: None })
    }

    /// The first port from `first` on that neither the node nor another one in its network stack uses.
    fn free_port(&self, first: u16) -> u16 {
        let taken = self.taken_ports();
        (first..u16::MAX).find(|port| !taken.contains(port)).unwrap_or(first)
    }

    fn taken_ports(&self) -> HashSet<u16> {
        let (cx, node) = (self.cx, self.node);
        let mut taken = HashSet::from_iter(self.opened.iter().map(|entry| entry.port));
        for name in ["JMX_PORT", "KAFKA_JMX_PORT"] {
            taken.extend(node.variable(name).and_then(|(_, value)| value.number::<u16>()));
        }
        if node.stack == NetworkStack::UnknownHost
            || (node.stack == NetworkStack::Container && cx.model.alone_in_stack(node))
        {
            return taken;
        }

        let as_voter = own_voter_port(cx, node);
        for other in cx.nodes_near(node.anchor.file) {
            if other != node && cx.model.share_network_stack(node, other) == Some(true) {
                taken.extend(other.listener_ports());
                taken.extend(own_voter_port(cx, other).filter(|port| Some(*port) != as_voter));
            }
        }
        taken
    }

    /// Opens the controller listener `name`, if possible at the `wanted` port. Returns its port.
    pub(crate) fn open_controller(&mut self, name: &str, wanted: Option<u16>) -> u16 {
        let names = self.node.controller_names().map(|(_, names)| names).unwrap_or_default();
        let is_for_quorum =
            |entry: &ListenerEntry| names.iter().any(|n| n.as_str().eq_ignore_ascii_case(&entry.name));
        let is_only_controller = self.node.is_controller() && !self.node.is_broker();
        // A listener on the port of the voter that nobody is sent to is the controller listener under a wrong name.
        let is_misnamed = |entry: &ListenerEntry| {
            Some(entry.port) == wanted
                && match &self.advertised {
                    Some(advertised) => advertised.iter().all(|a| a.name != entry.name),
                    None => protocols::is_named_for_quorum(&entry.name),
                }
        };
        self.opened.retain(|entry| {
            entry.name == name || is_for_quorum(entry) || !is_only_controller && !is_misnamed(entry)
        });
        if let Some(known) = self.opened.iter().find(|entry| entry.name == name) {
            return known.port;
        }
        let port =
            wanted.filter(|port| !self.taken_ports().contains(port)).unwrap_or_else(|| self.free_port(9093));
        self.opened.push(ListenerEntry::new(name, "", port));
        port
    }

    /// Makes the listener `name` one for other containers or machines, which know the node as `host`. Programs on the host cannot resolve the
    /// name of a container, so a published port then leads to a new listener. `None` if that would need settings of its own.
    pub(crate) fn advertise(&mut self, name: &str, host: &str) -> Option<()> {
        let opened = self.opened.iter_mut().find(|entry| entry.name == name)?;
        if address::is_loopback(&opened.host) {
            opened.host.clear();
        }
        let own = opened.port;
        let old = self.advertised.as_mut()?.iter_mut().find(|entry| entry.name == name)?;
        let old = std::mem::replace(old, ListenerEntry::new(name, host, own));

        let Some(process) = self.cx.process_of(self.node).filter(|process| process.has_host_name(host))
        else {
            return Some(());
        };
        let Some(published) =
            process.instance.ports.iter().find(|port| port.container_port_for(old.port) == Some(own))
        else {
            return Some(());
        };

        self.add_for_host(name, published, &old.host, old.port)
    }

    /// Lets the `published` port of the listener `name` lead to a new one, which advertises `host` and `host_port`.
    /// `None` if that would need settings of its own.
    fn add_for_host(
        &mut self,
        name: &str,
        published: &'m PortMapping,
        host: &str,
        host_port: u16,
    ) -> Option<()> {
        let own = self.opened.iter().find(|entry| entry.name == name)?.port;
        let is_plain = self.node.protocol_of(name).unwrap_or(name) == "PLAINTEXT";
        if !is_plain || published.target.start != own {
            return None;
        }

        let mut names = ["HOST", "LOCAL"].into_iter();
        let new = names.find(|new| self.opened.iter().all(|entry| entry.name != *new))?;
        let port = self.free_port(29092);
        self.opened.push(ListenerEntry::new(new, "", port));
        self.advertised.as_mut()?.push(ListenerEntry::new(new, host, host_port));
        self.protocols.push((new.to_owned(), "PLAINTEXT"));
        self.moved = Some((published, port));
        Some(())
    }

    /// Sets the listeners, and the protocol map if Kafka needs it.
    pub(crate) fn assign(&self, all: &mut SettingAssignments<'m>) {
        if let Some((published, target)) = self.moved {
            all.move_port(published, target);
        }
        all.set("listeners", written(&self.opened));
        if let Some(advertised) = &self.advertised {
            all.set("advertised.listeners", written(advertised));
        }
        let map = self.node.protocols();
        let is_mapped = |name: &str| map.as_ref().is_some_and(|(_, map)| map.get(name).is_some());
        let controllers = self.node.controller_names().map(|(_, names)| names).unwrap_or_default();
        let mut names: Vec<&str> = self.opened.iter().map(|entry| entry.name.as_str()).collect();
        names.extend(Vec::from_iter(
            controllers.iter().map(Slice::as_str).filter(|name| !names.contains(name)),
        ));
        names.retain(|name| !is_mapped(name));
        // Without a map, Kafka knows the listeners that are named after a protocol, and a controller listener beside plain ones.
        let has_default = |name: &&str| {
            PROTOCOLS.contains(name)
                || controllers.iter().any(|c| c.as_str() == *name)
                    && !names.iter().any(|n| n.contains("SSL") || n.contains("SASL"))
        };
        if names.is_empty() || map.is_none() && names.iter().all(has_default) {
            return;
        }
        let protocol = |name: &str| {
            let added = self.protocols.iter().find(|(added, _)| added == name).map(|(_, protocol)| *protocol);
            added.or_else(|| protocols::likely(self.cx, self.node, name))
        };
        let old =
            map.as_ref().map(|(setting, _)| setting.value.as_str().trim().trim_end_matches(',').to_owned());
        let new = names.iter().map(|name| format!("{name}:{}", protocol(name).unwrap_or(protocols::UNKNOWN)));
        let value = Vec::from_iter(old.into_iter().chain(new)).join(",");
        if names.iter().all(|name| protocol(name).is_some()) {
            all.set(MAP, value)
        } else {
            all.sketch(MAP, value)
        }
    }
}

/// Gives programs on the host a second listener beside `name`, at the `published` port; if possible as lines to paste.
pub(crate) fn second_listener<'m>(
    cx: &Context<'m>,
    node: &'m Node,
    name: &str,
    published: &'m PortMapping,
    port: u16,
) -> Advice {
    let text = format!(
        "For these clients, add a second listener that advertises localhost:{port}, and map host port {port} to it."
    );
    let plan = ListenerPlan::of(cx, node).filter(|_| all_brokers_publish_alike(cx, node));
    let Some(mut plan) = plan else { return text.into() };
    // A listener that advertises the published port needs that port to lead to it.
    let mut advertised = plan.advertised.iter().flatten();
    let keeps_working = advertised.any(|entry| entry.name == name && entry.port == published.target.start);
    if !keeps_working || plan.add_for_host(name, published, "localhost", port).is_none() {
        return text.into();
    }
    if plan.moved.is_some_and(|(_, new_port)| is_asked_for(cx, node, new_port)) {
        return text.into();
    }

    let mut all = SettingAssignments::of(node);
    plan.assign(&mut all);
    Advice::from("Add a second listener for these clients.").then(all.advice())
}

/// Whether each broker of the cluster can get the same kind of lines. Clients need the new listener on all of them, each at its own port.
fn all_brokers_publish_alike(cx: &Context<'_>, node: &Node) -> bool {
    let Some(cluster) = cx.cluster_of(node).and_then(|at| cx.cluster_at(at)) else { return false };
    let mut ports = Vec::new();
    for broker in cx.nodes(cluster).filter(|one| one.serves_clients()) {
        let Some(port) = first_published_port(cx, broker) else { return false };
        ports.push(port);
    }
    let are_moved = distinct(ports.iter().map(|(outer, inner)| outer != inner));
    are_moved.len() == 1 && distinct(ports.iter().map(|(outer, _)| outer)).len() == ports.len()
}

/// The first port that a node's container publishes: its number on the host, and in the container.
fn first_published_port(cx: &Context<'_>, node: &Node) -> Option<(u16, u16)> {
    let process =
        cx.process_of(node).filter(|_| is_compose_service(cx, node) && !cx.model.is_in_swarm(node))?;
    let port = process.instance.ports.first()?;
    let outer = port.published.filter(|range| range.start == range.end)?;
    Some((outer.start, port.target.start))
}

/// Whether another container already asks for this port, and would then be sent to `localhost`.
fn is_asked_for(cx: &Context<'_>, node: &Node, port: u16) -> bool {
    let suffix = format!(":{port}");
    let processes = cx.model.deployment_of(node.process).into_iter().flat_map(|own| &own.processes);
    let mut values = processes.flat_map(|process| &process.environment).filter_map(|one| one.value.as_ref());
    values.any(|value| value.as_str().contains(&suffix))
}

/// The port in the container to which `host:port` leads.
fn inner_port(cx: &Context<'_>, node: &Node, host: &str, port: u16) -> u16 {
    match cx.model.host_port_target(node, port) {
        HostPortTarget::Mapped(_, target)
            if !cx.process_of(node).is_some_and(|process| process.has_host_name(host)) =>
        {
            target
        }
        _ => port,
    }
}

/// The port at which the voter list expects the controller listener of `node`.
pub(crate) fn own_voter_port(cx: &Context<'_>, node: &Node) -> Option<u16> {
    let (_, voters) = node.voters()?;
    // A template is for all voters.
    let common =
        || voters.iter().next().filter(|first| voters.iter().all(|voter| voter.port() == first.port()));
    let own = node.id().map_or_else(common, |id| voters.get(id))?;
    let (host, port) = (own.host()?, own.port()?);
    Some(if address::is_loopback(host) { port } else { inner_port(cx, node, host, port) })
}

/// The listener that is most likely meant for the controllers, on a node that names none.
pub(crate) fn meant_for_controllers(cx: &Context<'_>, node: &Node) -> String {
    let opened = node.listeners().map(|(_, all)| all).unwrap_or_default();
    let of_peer =
        cx.some_peers(node).find_map(|other| other.controller_names()?.1.iter().next()?.known_str());
    if let Some(name) = of_peer {
        return name.to_uppercase();
    }

    let mapped = node.protocols().into_iter().flat_map(|(_, map)| map.iter());
    let mut names = opened.names().map(str::to_owned).chain(mapped.map(|entry| entry.name.to_owned()));
    if let Some(name) = names.find(|name| protocols::is_named_for_quorum(name)) {
        return name;
    }

    // A broker needs its only listener, and those that it advertises, for clients.
    let is_advertised = |name: &str| node.advertised().is_some_and(|(_, all)| all.named(name).is_some());
    let has_spare = !node.is_broker() || opened.iter().nth(1).is_some();
    let at_voter_port =
        own_voter_port(cx, node).and_then(|port| opened.iter().find(|l| l.port() == Some(port)));
    match at_voter_port {
        Some(listener) if has_spare && !is_advertised(listener.name) => listener.name.to_owned(),
        _ => "CONTROLLER".to_owned(),
    }
}

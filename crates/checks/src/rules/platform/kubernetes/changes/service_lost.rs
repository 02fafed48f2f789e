//! KL972: a client still asks a Service that no longer leads to a broker at that port.

use crate::base::prelude::*;
use kraftlint_model::KubernetesService;
use kraftlint_model::network::client_connections::{self, AddressTarget};

pub(crate) fn check(cx: &OneChange<'_>, out: &mut Sink) {
    let (had, has) = (services(&cx.before.model, cx.earlier()), services(cx.model, cx.later()));
    if had.is_empty() {
        return;
    }

    let mut lists = Groups::default();
    for connection in client_connections::connections_to_cluster(&cx.before.model, cx.old_cluster) {
        if connection.tool.is_none()
            && matches!(connection.target, AddressTarget::Broker(_) | AddressTarget::Unknown)
        {
            lists.add((connection.caller, connection.key), connection);
        }
    }

    let judge = Judge { cx, had, has };
    let mut reported = HashSet::default();
    for list in lists.into_values() {
        // One bootstrap server is enough.
        let losses: Option<Vec<String>> = list.iter().map(|one| judge.loss(one)).collect();
        if let Some((loss, first)) = losses.unwrap_or_default().first().zip(list.first())
            && let Some(place) = still_asked(cx, first)
            && reported.insert(loss.clone())
        {
            out.push(finding(loss, &caller_of(first), place));
        }
    }
}

fn services<'m>(
    model: &'m Model,
    nodes: impl Iterator<Item = &'m Node>,
) -> HashMap<&'m str, &'m KubernetesService> {
    let pods = nodes.filter(|node| node.serves_clients()).filter_map(|node| model.pod(node));
    pods.flat_map(|pod| &pod.services).map(|service| (service.name.as_str(), service.as_ref())).collect()
}

struct Judge<'a, 'm> {
    cx: &'a OneChange<'m>,
    /// The Services that select a broker, before and after the change.
    had: HashMap<&'m str, &'m KubernetesService>,
    has: HashMap<&'m str, &'m KubernetesService>,
}

impl Judge<'_, '_> {
    fn loss(&self, connection: &ClientConnection<'_>) -> Option<String> {
        let asked = address::parse_host_port(connection.address)?;
        let (host, port) = (asked.host.known_str()?, asked.port()?);
        let name = host.split('.').next()?;
        let was = self.had.get(name).filter(|was| was.is_unpatched && has_port(was, port))?;
        // Such a name may be in another namespace, or outside.
        if connection.answering_broker().is_none() && name != host && !self.is_own_name(host) {
            return None;
        }

        let change = match self.has.get(name) {
            Some(is) if has_port(is, port) || !is.is_unpatched || !is.has_all_ports => return None,
            Some(_) => format!("no longer has the port {port}"),
            None => self.fate(was)?.to_owned(),
        };
        Some(format!("the Service {name} {change}"))
    }

    fn is_own_name(&self, host: &str) -> bool {
        let deployments =
            self.cx.earlier().filter_map(|node| self.cx.before.model.deployment_of(node.process));
        deployments.flat_map(|own| &own.unresolved_endpoints).any(|endpoint| endpoint.host.as_str() == host)
    }

    /// What has become of a Service that selects no broker any more. `None` if it may still lead to one.
    fn fate(&self, was: &KubernetesService) -> Option<&'static str> {
        let (cx, name) = (self.cx, was.name.as_str());
        let beside = &cx.later().find_map(|node| cx.model.resources_of(node))?.services;
        if let Some(is) = beside.iter().find(|is| is.name.as_str() == name) {
            // Other pods may be a proxy, or the next cluster.
            return (is.is_unpatched && !is.unmatched_labels.is_empty())
                .then_some("no longer selects the brokers");
        }

        let has_moved = cx.model.services_named(name).len() >= cx.before.model.services_named(name).len();
        let may_be_hidden = beside.iter().any(|is| is.name.known_str().is_none())
            || cx.health.unread_since(&cx.before.health).next().is_some();
        (!has_moved && !may_be_hidden).then_some("is removed")
    }
}

fn has_port(service: &KubernetesService, port: u16) -> bool {
    service.is_headless || service.ports.iter().any(|own| own.port == port)
}

/// Where the later files have the same list. Without the Service, its program may not count as a client.
fn still_asked<'m>(cx: &OneChange<'m>, connection: &ClientConnection<'_>) -> Option<&'m Text> {
    let list = connection.address.text();
    let file = cx.before.report.sources.name(list.file());

    let of_clients = cx.model.clients.iter().flat_map(|client| &client.bootstrap).map(|(_, value)| value);
    let variables = cx.model.processes().flat_map(|(_, process)| process.variable_values());
    of_clients
        .chain(variables)
        .find(|value| value.as_str() == list.as_str() && cx.sources.name(value.file()) == file)
}

fn finding(loss: &str, client: &str, place: &Text) -> Finding {
    Finding::at(Code::KL972, place.slice(), format!("{loss}, which locks out the client {client}"))
        .label("still connects to it")
        .help("The client finds no broker when it starts again.")
        .advise("Keep the Service as it was until all clients have another address.")
        .key("bootstrap.servers")
}

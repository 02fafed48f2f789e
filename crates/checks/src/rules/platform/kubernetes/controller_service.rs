//! KL240 in Kubernetes: nodes look for a controller at a Service that does not list its port.
//!
//! A pod finds itself under its own host name. All other pods go through the Service of that name.

use crate::base::prelude::*;
use kraftlint_model::KubernetesService;
use kraftlint_model::network::node_links::{LinkAddress, link_address};

pub(crate) fn check(cx: &OneNode<'_>, out: &mut Sink) {
    let node = cx.node;
    let Some(pod) = cx.model.pod(node).filter(|_| node.is_controller()) else { return };

    for caller in [node].into_iter().chain(cx.some_peers(node)) {
        for asked in link_address::readable_quorum_entries(caller)
            .iter()
            .filter(|asked| is_for_controller(asked, caller, node))
        {
            let host = asked.address.host.as_str();
            let mut ways =
                pod.service_ports().filter(|(service, _)| leads_to(cx, caller, host, service)).peekable();
            if let Some(&(service, _)) = ways.peek()
                && let Some(port) = asked.port()
                && ways.all(|(service, way)| service.has_all_ports && way.port != port)
            {
                out.push(finding(node, caller, asked, service));
                return;
            }
        }
    }
}

/// If a peer has another id or port than the controller, its list is wrong, and not the Service.
fn is_for_controller(asked: &LinkAddress<'_>, caller: &Node, node: &Node) -> bool {
    let has_id = asked.id.zip(node.id()).is_none_or(|(listed, own)| listed == own);
    let has_port = node.controller_listeners().iter().flatten().any(|own| own.port() == asked.port());
    has_id && (caller == node || has_port)
}

/// Does `caller` get the address of this Service for `host`?
fn leads_to(cx: &OneNode<'_>, caller: &Node, host: &str, service: &KubernetesService) -> bool {
    let name = service.name.as_str();
    let Some((pod, process)) = cx.model.pod(caller).zip(cx.process_of(caller)) else { return false };
    let may_be = |text: &Text, wanted: &str| text.known_str().is_none_or(|known| known == wanted);
    if !address::is_name_of_service(host, name)
        || process.instance.extra_hosts.iter().any(|(alias, _)| may_be(alias, host))
    {
        return false;
    }

    let is_name_of_pod = |pod: &kraftlint_model::Pod| {
        pod.hostname.as_ref().is_some_and(|own| may_be(own, name))
            || pod.stateful_set.as_ref().is_some_and(|set| set.ordinal_in(name).is_some())
    };
    if caller == cx.node {
        return !is_name_of_pod(pod);
    }
    // In `mq-0.mq`, the second part is a headless Service, and no namespace.
    let namespace = cx.model.deployment_of(caller.process).and_then(|own| own.namespace.as_deref());
    let is_service = match *Vec::from_iter(host.split('.')) {
        [_] | [_, _, "svc", ..] => true,
        [_, second] => second == namespace.unwrap_or("default"),
        _ => false,
    };
    is_service && !pod.has_host_name(host)
}

fn finding(node: &Node, caller: &Node, asked: &LinkAddress<'_>, service: &KubernetesService) -> Finding {
    let (name, port) = (&service.name, asked.address.port);
    let lack = format!("at {name}:{port}, but the Service {name} has no port {port}");
    let finding = if caller == node {
        Finding::at(Code::KL240, asked.entry, format!("{} looks for its controller {lack}", node.title()))
            .label("not reachable on this port")
            .related_text(name, "only forwards the ports that it lists")
            .help("The broker cannot reach the controller, so it shuts down.")
    } else {
        Finding::at(Code::KL240, name.slice(), format!("the other nodes look for {} {lack}", node.title()))
            .label("only forwards the ports that it lists")
            .related_value(asked.entry, "the other nodes connect here")
            .help("Other pods can only reach this controller through the Service, so it cannot join the quorum.")
    };
    finding
        .severity(Severity::Warning)
        .advise(format!(
            "Add port {port} to the Service, and set `publishNotReadyAddresses: true` in its spec."
        ))
        .key(asked.setting.key())
}

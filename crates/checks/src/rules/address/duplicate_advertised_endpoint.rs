//! KL225: brokers of one cluster that advertise the same host and port.

use crate::base::prelude::*;
use crate::base::wording::gap_kinds;
use kraftlint_model::network::client_connections::audience::ListenerAudience;

/// A broker that advertises a certain address.
struct Advertiser<'m> {
    node: &'m Node,
    advertised: AdvertisedListener<'m>,
}

pub(crate) fn check(cx: &OneCluster<'_>, out: &mut Sink) {
    // Clients get the addresses of one listener at a time.
    let mut endpoints = Groups::default();
    for node in cx.members().filter(|n| n.is_broker()) {
        for advertised in
            node.advertised_listeners().into_iter().filter(|t| t.setting.origin != SettingOrigin::Image)
        {
            let (Some(host), Some(port)) =
                (host_of(cx, node, &advertised.listener), advertised.listener.port())
            else {
                continue;
            };
            if !host.is_empty() && !address::is_wildcard(&host) && port != 0 {
                let endpoint = (advertised.listener.name, host, port);
                endpoints.add(endpoint, Advertiser { node, advertised });
            }
        }
    }
    let endpoints = Vec::from_iter(endpoints);

    // One finding for each group of brokers, however many of their addresses are the same.
    let mut groups = Groups::default();
    for ((_, host, port), all) in &endpoints {
        let mut rivals = Vec::new();
        for near in comparable(cx, all, host, *port) {
            rivals.extend(near.iter().filter(|a| near.iter().any(|b| are_rivals(cx, a, b, host, *port))));
        }
        groups.add(Vec::from_iter(rivals.iter().map(|a| a.node.node_ref)), rivals);
    }
    for shared in groups.into_values() {
        out.extend(finding(cx, &shared));
    }
}

/// A text that is the same for the same host. A variable of Compose has one value in its whole project.
fn host_of(cx: &Context<'_>, node: &Node, listener: &Listener<'_>) -> Option<String> {
    if let Some(host) = listener.host() {
        return Some(host.to_lowercase());
    }
    let host = listener.host.to_text();
    let mut text = format!("{} in {}", host.as_str(), node.process?.deployment);
    for hole in gap_kinds::holes(&host) {
        text.extend([" ", gap_kinds::unset_variable_at(cx, node, hole)?]);
    }
    Some(text)
}

/// The groups in which there may be rivals. If all listen on one port, only a project can share `localhost`.
fn comparable<'a, 'm>(
    cx: &Context<'_>,
    all: &'a [Advertiser<'m>],
    host: &str,
    port: u16,
) -> Vec<&'a [Advertiser<'m>]> {
    let has_one_port =
        all.is_sorted_by(|a, b| a.advertised.opened_listener.port() == b.advertised.opened_listener.port());
    if !has_one_port || !address::is_loopback(host) {
        return vec![all];
    }
    let projects = all.chunk_by(|a, b| a.node.process.is_some() && a.node.project() == b.node.project());
    projects.filter(|project| project.iter().any(|one| leads_to(cx, one, host, port))).collect()
}

/// Do both brokers run at the same time, so that one of them cannot be reached?
fn are_rivals(cx: &Context<'_>, a: &Advertiser<'_>, b: &Advertiser<'_>, host: &str, port: u16) -> bool {
    // Files with the same id are versions of one node, or KL101 reports them.
    let ids = a.node.id().zip(b.node.id());
    // Pods are different nodes, whichever ids they get.
    let are_pods =
        a.node != b.node && a.node.has_unchanged_settings() && cx.model.are_siblings(a.node, b.node);
    if ids.map_or(!are_pods, |(a, b)| a == b) || !cx.model.run_together(a.node, b.node) {
        return false;
    }
    let own = |x: &Advertiser<'_>| x.advertised.opened_listener.port();
    let own_ports = own(a).zip(own(b)).is_some_and(|(a, b)| a != b);
    // With the same port, only one of them can run on a host.
    if !address::is_loopback(host) {
        return own_ports || !cx.model.may_share_host(a.node, b.node);
    }
    if cx.model.may_share_host(a.node, b.node) {
        return own_ports;
    }
    // On different hosts, localhost is a different address. On the same one, somebody must be able to use it.
    let is_used = leads_to(cx, a, host, port) || leads_to(cx, b, host, port);
    a.node.process.is_some() && a.node.project() == b.node.project() && is_used
}

/// Is this the broker that answers at the address?
fn leads_to(cx: &Context<'_>, broker: &Advertiser<'_>, host: &str, port: u16) -> bool {
    let own = broker.advertised.opened_listener.port();
    match cx.model.host_port_target(broker.node, port) {
        HostPortTarget::Mapped(_, target) => own == Some(target),
        HostPortTarget::Direct => own == Some(port),
        HostPortTarget::Unpublished | HostPortTarget::Unknown => {
            let is_name =
                !address::is_loopback(host) && cx.model.resolve(broker.node, host) == ResolvedHost::OwnStack;
            is_name && own == Some(port)
        }
    }
}

/// `shared`: for each shared address, the brokers that advertise it.
fn finding(cx: &Context<'_>, shared: &[Vec<&Advertiser<'_>>]) -> Option<Finding> {
    let is_between = |a: &&Advertiser<'_>| a.node.is_inter_broker_listener(a.advertised.listener.name);
    let between = shared.iter().find(|rivals| rivals.iter().any(is_between));
    let rivals = between.or(shared.first())?;
    // One of them has the right address. Point at the first of the others.
    let listener = &rivals.first()?.advertised.listener;
    let (host, port) = (listener.host.as_str(), listener.port()?);
    let right = rivals.iter().find(|a| leads_to(cx, a, host, port)).or(rivals.first())?;
    let wrong = rivals.iter().find(|a| a.node != right.node)?;
    let titles: Vec<String> = rivals.iter().map(|a| a.node.title()).collect();
    let entry = wrong.advertised.listener.entry;
    if rivals.iter().all(|rival| cx.model.are_siblings(rival.node, right.node)) {
        return Some(of_copies(cx, wrong, rivals.len(), between.is_some()));
    }
    // If the variable stays empty, each broker advertises its own name.
    let is_known = listener.host().is_some();
    let message = match is_known {
        true => format!("{} advertise the same address: {entry}", join_names(&titles)),
        false => format!(
            "{} advertise the same address: one variable as the host, and port {port}",
            join_names(&titles)
        ),
    };
    let mut finding = Finding::at(Code::KL225, entry, message)
        .label(format!("also the address of {}", right.node.title()))
        .severity(if between.is_some() && is_known { Severity::Error } else { Severity::Warning })
        .help(format!(
            "{} reach only one of these brokers, so requests for the others fail.",
            if between.is_some() { "Clients and the other brokers" } else { "Clients" }
        ))
        .advise("Advertise a different host or port on each broker, even behind a load balancer.")
        .key(wrong.advertised.setting.key());
    let mut shown = HashSet::from_iter([entry.span()]);
    for rival in rivals.iter().chain(shared.iter().flatten()) {
        finding = finding.node(rival.node);
        let entry = rival.advertised.listener.entry;
        if shown.insert(entry.span()) {
            finding = finding.related_value(entry, format!("advertised by {}", rival.node.title()));
        }
    }

    let listeners = distinct(shared.iter().flatten().map(|rival| rival.advertised.listener.name));
    Some(finding.advertised(&listeners, ListenerAudience::OwnContainer))
}

/// The pods of one workload have one text, so no address that is written out can be right for all.
fn of_copies(cx: &Context<'_>, one: &Advertiser<'_>, count: usize, is_between: bool) -> Finding {
    let AdvertisedListener { setting, listener, opened_listener: opened } = &one.advertised;
    let (entry, workload) = (listener.entry, mention(cx.model.workload_name(one.node)));
    let names = cx.process_of(one.node).into_iter().flat_map(|process| process.instance.aliases());
    let own = format!("{}.", kraftlint_reading::source::path::file_name(&one.node.name));
    let service = names.filter_map(|name| name.as_str().strip_prefix(&own)).next().unwrap_or("<Service>");
    let (severity, help) = match is_between {
        true => (
            Severity::Error,
            format!(
                "Clients and other brokers must reach the leader of a partition, but this address can lead \
                 to any of the pods. Let the start script set the address next to the id, with the name of \
                 the pod: `export KAFKA_ADVERTISED_LISTENERS={}://$HOSTNAME.{service}:{}`.",
                listener.name, opened.port_text
            ),
        ),
        false => (
            Severity::Warning,
            "Clients must reach the leader of a partition, but this address can lead to any of the pods. \
             Give each pod an address of its own on this listener: its name, or a Service and a port for \
             each pod."
                .to_owned(),
        ),
    };
    Finding::at(Code::KL225, entry, format!("{count} pods of {workload} advertise the same address: {entry}"))
        .label("each pod advertises this")
        .severity(severity)
        .help(help)
        .key(setting.key())
}

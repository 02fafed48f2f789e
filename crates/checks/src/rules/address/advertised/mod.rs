//! KL221, KL226, KL227, KL228, KL241: advertised addresses that do not lead to their listener.
//!
//! Clients only use their bootstrap address for the first connection. After that, they connect to the addresses in
//! `advertised.listeners`, and so do other brokers when they replicate. A broker with a wrong address therefore starts
//! and looks healthy, but cannot be used.
//!
//! | rule  | the advertised address                                       |
//! |-------|--------------------------------------------------------------|
//! | KL221 | is a loopback address, and the caller runs elsewhere         |
//! | KL226 | has a port that does not lead to the listener                |
//! | KL227 | has a host name that the caller cannot resolve               |
//! | KL228 | has no host, so Kafka uses the container id                  |
//! | KL241 | has a port that brokers on other machines cannot connect to  |
//!
//! This file chooses the checks that apply to an address. Each advertised listener gets at most one finding, or else
//! one for each known client that cannot use it.

mod cluster_network;
mod empty_host;
mod endpoint;
mod host_name;
mod host_port;
mod loopback;
mod loopback_in_template;
mod misdirected_clients;
mod own_port;
mod remapped_port;
mod replace_host;
mod wrong_target;

use crate::base::faults::misspelt_host;
use crate::base::prelude::*;
use cluster_network::ClusterNetwork;
use endpoint::Endpoint;

/// Reports the advertised listeners of the cluster's brokers that clients or other brokers cannot use.
pub(crate) fn check(cx: &OneCluster<'_>, out: &mut Sink) {
    let network = ClusterNetwork::new(cx);
    for node in cx.members().filter(|node| node.serves_clients()) {
        for advertised in node.advertised_listeners() {
            let mut findings = check_listener(&network, node, &advertised);
            if findings.is_empty() {
                let host = advertised.listener.host;
                findings.extend(misspelt_host::misspelt_host_finding(
                    cx,
                    Code::KL227,
                    node,
                    host,
                    network.is_in_one_project,
                ));
            }
            out.extend(findings.into_iter().map(|finding| finding.node(node).key(advertised.setting.key())));
        }
    }
}

/// Returns the findings of the first check that finds a problem with the `advertised` listener.
fn check_listener<'m>(
    network: &ClusterNetwork<'_, 'm>,
    node: &'m Node,
    advertised: &AdvertisedListener<'m>,
) -> Vec<Finding> {
    let Some(endpoint) = Endpoint::new(node, advertised) else {
        // A template may have `localhost:{{ port }}`, whose host is wrong whatever the port is.
        let listener = advertised.listener;
        if node.is_inter_broker_listener(listener.name) && listener.host().is_some_and(address::is_loopback) {
            return Vec::from_iter(loopback_in_template::check(network.cx, node, listener));
        }
        return Vec::new();
    };

    if endpoint.host.is_empty() {
        return Vec::from_iter(empty_host::check(network, endpoint));
    }
    // `0.0.0.0` is no address to connect to, and a listener on port 0 gets a random port at startup.
    if address::is_wildcard(endpoint.host) || endpoint.listener_port == 0 {
        return Vec::new();
    }
    if let Some(finding) = host_name::check_reserved_name(endpoint) {
        return vec![finding];
    }
    if address::is_loopback(endpoint.host)
        && let Some(finding) = loopback::check(network, endpoint)
    {
        return vec![finding];
    }

    // A finding that names the affected client is more useful than one about the address alone.
    let mut findings = misdirected_clients::check(network, endpoint);
    if findings.is_empty() {
        findings.extend(check_address(network, endpoint));
    }
    findings
}

/// Returns what is wrong with an address that no known client fails on. The checks depend on where its host leads.
fn check_address<'m>(network: &ClusterNetwork<'_, 'm>, endpoint: Endpoint<'_, 'm>) -> Option<Finding> {
    let Endpoint { node, host, .. } = endpoint;
    let model = network.cx.model;

    if address::is_loopback(host) {
        let finding = host_port::check(network, endpoint.without_peers());
        if finding.is_none() && endpoint.is_used_by_peers {
            return own_port::check_on_machine(network, endpoint);
        }
        return finding;
    }
    if let Some(finding) = own_port::check_on_machine(network, endpoint) {
        return Some(finding);
    }

    match model.resolve(node, host) {
        // The container's `hostname` is often that of its machine.
        ResolvedHost::OwnStack if network.names_machine(endpoint) => host_port::check(network, endpoint),
        ResolvedHost::OwnStack => own_port::check_in_container(network, endpoint)
            .or_else(|| wrong_target::check_other_listener(network.cx, endpoint))
            .or_else(|| host_name::check_container_name_for_host(network, endpoint))
            .or_else(|| remapped_port::check(network, endpoint)),
        // On an external Docker network, the name may belong to a container of another project.
        ResolvedHost::Outside(name) if model.on_shared_network(node) && !address::is_ip(&name) => None,
        ResolvedHost::Outside(name) => host_port::check(network, endpoint)
            .or_else(|| host_name::check_undefined_name(network, endpoint, &name)),
        ResolvedHost::Node(other_node) => wrong_target::check_other_node(network.cx, endpoint, other_node),
        // This name leads to the container's own host, so the port has to be published there.
        ResolvedHost::Unknown if host == "host.docker.internal" => {
            host_port::check(network, endpoint.without_peers())
        }
        ResolvedHost::OtherService | ResolvedHost::Unknown => None,
    }
}

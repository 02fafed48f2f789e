//! Ports and addresses between nodes.

mod advertised;
mod between_brokers;
mod controller_port_not_exposed;
mod controller_without_host;
mod duplicate_advertised_endpoint;
mod firewall;
mod for_others;
mod host_port_clash;
mod jmx_port_taken;
mod listener_bound_to_loopback;
mod loopback_advertised_controller;
mod loopback_in_template;
mod missing_client_listener;
mod mixed_up;
mod moved_port;
mod one_line;
mod only_exposed;
mod only_inner_published;
mod ports_on_host_network;
mod publish_fix;
mod published_ports;
mod sent_astray;
mod unadvertised_listener;
pub(super) mod unbindable_listener;

use crate::base::check::*;

pub(crate) const CHECKS: &[Check] = &[
    node(jmx_port_taken::check, &[KL208]),
    cluster(advertised::check, &[KL221, KL226, KL227, KL228, KL241]),
    cluster(duplicate_advertised_endpoint::check, &[KL225]),
    run(controller_without_host::check, &[KL228]),
    cluster(loopback_advertised_controller::check, &[KL229]),
    founding(&controller_port_not_exposed::CHECK, &[KL240]),
    deployment(host_port_clash::check, &[KL242]),
    cluster(host_port_clash::on_machines, &[KL242]),
    cluster(published_ports::check, &[KL243, KL244]),
    cluster(listener_bound_to_loopback::check, &[KL245]),
    node(unbindable_listener::check, &[KL246]),
    cluster(unbindable_listener::on_machines, &[KL246]),
    cluster(missing_client_listener::check, &[KL236]),
    cluster(missing_client_listener::odd_one::check, &[KL236]),
    cluster(unadvertised_listener::check, &[KL247]),
    cluster(between_brokers::check, &[KL226, KL227, KL241]),
    node(ports_on_host_network::check, &[KL260]),
    review(one_line::join_advice),
];

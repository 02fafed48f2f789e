//! The advice and the fix that publish a port of a container.

use crate::base::advice::{new_lines, port_entries};
use crate::base::prelude::*;
use kraftlint_model::is_loopback_only;

/// Says how to publish the container's port `target` as `port`. If that `is_for_host` alone, a loopback address stays.
pub(super) fn how_to_publish(
    cx: &Context<'_>,
    process: &Process,
    (port, target): (u16, u16),
    is_for_host: bool,
) -> String {
    let ports = &process.instance.ports;
    // `localhost` does not lead to another address of the host, and other hosts do not reach loopback.
    let keeps_address =
        |entry: &&PortMapping| entry.host_ip.is_none() || is_loopback_only(entry) == is_for_host;
    let on_all_addresses = || format!("{port}:{target}");

    if let Some(taken) = ports.iter().find(|entry| entry.publishes(port)) {
        let is_single = taken.published.is_some_and(|range| range.count() == 1);
        let moved =
            port_entries::leading_to(cx, taken, target).filter(|_| is_single && keeps_address(&taken));
        return format!(
            "Replace the mapping of host port {port} with \"{}\".",
            moved.unwrap_or_else(on_all_addresses)
        );
    }

    let new = new_entry(process, (port, target), is_for_host);
    format!("Publish the advertised port: \"{new}\".")
}

/// A port for the host alone is on loopback if it was before, or if all others are.
pub(super) fn new_entry(process: &Process, (port, target): (u16, u16), is_for_host: bool) -> String {
    let ports = &process.instance.ports;
    let are_all_local = ports.iter().all(is_loopback_only);
    let similar =
        ports.iter().find(|entry| is_loopback_only(entry) && (are_all_local || entry.target.covers(target)));
    match similar.filter(|_| is_for_host) {
        Some(entry) => port_entries::on_same_address(entry, port, target),
        None => format!("{port}:{target}"),
    }
}

/// Adds the fix that publishes the container's port `target` as `port`, unless another service may have that port.
pub(super) fn publish(
    cx: &Context<'_>,
    node: &Node,
    process: &Process,
    (port, target): (u16, u16),
    is_for_host: bool,
    finding: Finding,
) -> Finding {
    let is_taken = node.process.is_none_or(|at| cx.model.may_forward(at.deployment, port));
    if is_taken {
        return finding;
    }

    let entry = new_entry(process, (port, target), is_for_host);
    let Some(edit) = new_lines::port(cx, process, &entry) else { return finding };
    let message = format!("publish port {port} of {node}");
    finding.fix(Fix { safety: Safety::Unsafe, message, edits: vec![edit] })
}

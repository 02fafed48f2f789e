//! Finds the values, such as the node id or the voters, in which an unused copy of a container's settings contradicts that container.

use super::servers::ServerFile;
use super::templates::is_named_like_example;
use crate::shared::prelude::*;
use crate::shared::properties::same_node;
use kraftlint_knowledge::kafka::cluster_id::{IdSource, IdValue};
use kraftlint_model::files::selection::ContradictingCopy;
use kraftlint_model::kafka::quorum::ControllerAddress;

/// The keys whose values are compared as text, ignoring case.
const TEXT_KEYS: [&str; 4] =
    ["node.id", "message.max.bytes", "controller.listener.names", "inter.broker.listener.name"];

/// The two different values of one setting.
struct Mismatch {
    in_copy: Text,
    in_container: Text,
}

/// Returns the settings that both `file` and `container` set explicitly, but to different values.
///
/// The result is empty unless the file has the container's address. Backups and examples are expected to differ, and are not compared.
pub(super) fn find_contradictions(
    model: &Model,
    file: &ServerFile,
    container: &Node,
) -> Vec<ContradictingCopy> {
    let Some(process) = container.process else { return Vec::new() };
    let copy = &file.node;
    if !has_address_of(model, copy, container)
        || file.suspicion.is_some()
        || is_named_like_example(file, &container.folder)
    {
        return Vec::new();
    }

    let mut comparisons = Vec::from_iter(TEXT_KEYS.map(|key| (key, compare_text(copy, container, key))));
    comparisons.push(("controller.quorum.voters", compare_voters(copy, container)));
    comparisons.push(("cluster.id", compare_cluster_ids(copy, container)));
    comparisons.push(("listeners", compare_controller_ports(copy, container)));

    let mut contradictions = Vec::new();
    for (key, mismatch) in comparisons {
        if let Some(Mismatch { in_copy, in_container }) = mismatch {
            contradictions.push(ContradictingCopy {
                key,
                copy_value: in_copy,
                container_value: in_container,
                container: process,
            });
        }
    }
    contradictions
}

/// Returns `true` if a listener of `node` has a name of the container, or both advertise the same address other than loopback.
pub(super) fn has_address_of(model: &Model, node: &Node, container: &Node) -> bool {
    let endpoints = model.process_of(container).into_iter().flat_map(|process| &process.instance.endpoints);
    let container_names =
        Vec::from_iter(endpoints.map(|endpoint| address::to_lower_case(endpoint.host.as_str())));
    let is_container_name = |host: &str| container_names.iter().any(|name| name == host);
    let has_same_id = node.id().is_some() && node.id() == container.id();

    for host in same_node::listener_hosts(node) {
        // With the same id, `kafka1.example.com` also stands for the container `kafka1`.
        if is_container_name(&host) || (has_same_id && host.split('.').next().is_some_and(is_container_name))
        {
            return true;
        }
    }
    same_node::advertised_addresses(node)
        .filter(|(host, _)| !address::is_loopback(host))
        .any(|advertised| same_node::advertised_addresses(container).any(|other| other == advertised))
}

/// Returns the value of `key` if it is known, not blank, and not supplied by the image.
fn explicit_value<'n>(node: &'n Node, key: &str) -> Option<&'n Text> {
    let setting = node.settings.get(key).filter(|setting| setting.origin != SettingOrigin::Image)?;
    setting.value.known_str().is_some_and(|value| !value.trim().is_empty()).then_some(&setting.value)
}

fn compare_text(copy: &Node, container: &Node, key: &str) -> Option<Mismatch> {
    let (in_copy, in_container) = (explicit_value(copy, key)?, explicit_value(container, key)?);
    if in_copy.as_str().trim().eq_ignore_ascii_case(in_container.as_str().trim()) {
        return None;
    }
    Some(Mismatch { in_copy: in_copy.clone(), in_container: in_container.clone() })
}

fn compare_voters(copy: &Node, container: &Node) -> Option<Mismatch> {
    let mismatch = compare_text(copy, container, "controller.quorum.voters")?;
    let (copy_voters, container_voters) = (copy.quorum_addresses()?, container.quorum_addresses()?);

    let is_same_voter = |(a, b): (&ControllerAddress<'_>, &ControllerAddress<'_>)| {
        // The only voter of a cluster may call itself `localhost`.
        let is_local =
            copy_voters.len() == 1 && (address::is_loopback(&a.host) || address::is_loopback(&b.host));
        a.id == b.id && a.port == b.port && (a.host == b.host || is_local)
    };
    let are_same = copy_voters.len() == container_voters.len()
        && copy_voters.iter().zip(&container_voters).all(is_same_voter);
    if are_same { None } else { Some(mismatch) }
}

fn compare_cluster_ids(copy: &Node, container: &Node) -> Option<Mismatch> {
    let in_copy = explicit_value(copy, "cluster.id")?;
    let container_id = container.cluster_ids.iter().find(|id| id.source != IdSource::Image)?;
    let IdValue::Known(in_container) = &container_id.value else { return None };
    if in_copy.as_str().trim() == in_container.as_str().trim() {
        return None;
    }
    Some(Mismatch { in_copy: in_copy.clone(), in_container: in_container.clone() })
}

/// Returns the entries in `listeners` for the first controller listener of each node, if their ports differ.
fn compare_controller_ports(copy: &Node, container: &Node) -> Option<Mismatch> {
    if explicit_value(copy, "listeners").is_none() || explicit_value(container, "listeners").is_none() {
        return None;
    }

    let port_and_entry = |node: &Node| {
        let listeners = node.controller_listeners()?;
        let first = listeners.first()?;
        Some((first.port()?, first.entry.to_text()))
    };
    let (copy_port, in_copy) = port_and_entry(copy)?;
    let (container_port, in_container) = port_and_entry(container)?;
    (copy_port != container_port).then_some(Mismatch { in_copy, in_container })
}

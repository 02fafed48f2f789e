//! Finds and removes the nodes of the model that unmatched saved nodes replace, such as the template from which they were deployed.
//! Next to the saved nodes, they would look like duplicates or like a second cluster.

use super::matching::{is_single_running_node, quorum_hosts};
use crate::shared::prelude::*;
use kraftlint_model::HostPortTarget;
use kraftlint_model::snapshots::nodes::CORE_KEYS;

/// Returns the `candidates` from which the `saved_nodes` may have been deployed.
///
/// A candidate that shares a controller with them must be partly known, or have one of their ids. A candidate without known controller
/// hosts must be partly known, or be an unstarted single node. A candidate with other controllers belongs to another cluster.
pub(super) fn find_replaced<'m>(
    model: &'m Model,
    candidates: &[NodeRef],
    saved_nodes: &[Node],
) -> Vec<&'m Node> {
    let saved_controllers: HashSet<_> = saved_nodes.iter().flat_map(quorum_hosts).collect();
    let saved_ids: HashSet<i32> = saved_nodes.iter().filter_map(Node::id).collect();
    // The resources of operators refer to their nodes by index, so neither these nodes nor any before them can be removed.
    let last_operator_node =
        model.nodes.iter().rfind(|node| node.operator_member.is_some()).map(|node| node.node_ref);
    let removable =
        candidates.iter().filter(|node_ref| last_operator_node.is_none_or(|last| **node_ref > last));

    let mut replaced = Vec::new();
    for node in removable.filter_map(|node_ref| model.node(*node_ref)) {
        let controllers = quorum_hosts(node);
        let is_replaced = if controllers.iter().any(|host| saved_controllers.contains(host)) {
            is_partly_known(model, node) || node.id().is_some_and(|id| saved_ids.contains(&id))
        } else {
            controllers.is_empty() && (is_partly_known(model, node) || is_unstarted_single_node(node))
        };
        if is_replaced {
            replaced.push(node);
        }
    }
    replaced
}

/// Returns `true` if the files leave the settings, image or identity of `node` open, or if it stands for any number of nodes.
fn is_partly_known(model: &Model, node: &Node) -> bool {
    let mut core_settings = CORE_KEYS.iter().filter_map(|key| node.settings.get(key));
    node.settings_gap.is_some()
        || !node.is_image_known
        || node.id().is_none()
        || !is_single_running_node(model, node)
        || core_settings.any(|setting| setting.value.known_str().is_none())
}

/// Returns `true` for a property file with a single controller that nothing is known to start, such as the default file in a machine image.
fn is_unstarted_single_node(node: &Node) -> bool {
    let is_unstarted = node.process.is_none() && node.host.is_none() && node.starts.is_empty();
    is_unstarted && node.quorum_addresses().is_some_and(|addresses| addresses.len() == 1)
}

/// Returns the anchor of the only `replaced` container, if it does not publish the controller port of the `saved` node although the
/// quorum spans several hosts. One container definition may be started on each of those hosts.
pub(super) fn container_without_controller_port(
    model: &Model,
    replaced: &[&Node],
    saved: &Node,
) -> Option<Span> {
    let [container] = replaced else { return None };
    let port = saved.controller_listeners()?.first()?.port()?;
    let runs_on_each_host = is_single_running_node(model, container) && saved.quorum_spans_hosts();
    if runs_on_each_host && matches!(model.host_port_target(container, port), HostPortTarget::Unpublished) {
        return Some(container.anchor);
    }
    None
}

/// Removes the `replaced` nodes from the model, with their property files. Renumbers the other nodes and the references
/// to them in property files and snapshot differences.
pub(super) fn remove_nodes(model: &mut Model, replaced: &HashSet<NodeRef>) {
    let mut new_refs = HashMap::default();
    for node in std::mem::take(&mut model.nodes).into_iter().filter(|node| !replaced.contains(&node.node_ref))
    {
        new_refs.insert(node.node_ref, model.add_node(node));
    }

    model
        .property_files
        .retain(|document| document.node.is_none_or(|old_ref| new_refs.contains_key(&old_ref)));
    for document in &mut model.property_files {
        document.node = document.node.and_then(|old_ref| new_refs.get(&old_ref).copied());
    }

    for difference in &mut model.snapshots.differences {
        difference.node = new_refs.get(&difference.node).copied().unwrap_or(difference.node);
    }
}

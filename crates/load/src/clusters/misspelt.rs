//! Corrects misspelt hosts in `controller.quorum.bootstrap.servers`.
//!
//! A bootstrap server has no id, so with a misspelt host it would stand for a controller that is not in the files.

use crate::shared::prelude::*;
use kraftlint_knowledge::spelling::is_near;
use kraftlint_model::ResolvedHost;

/// Returns the service that `host` is meant to be: a controller with nearly that name, which the node's list leaves out.
/// The list must have other entries, and all of them must resolve to nodes.
pub(super) fn intended_service<'m>(model: &'m Model, node: &Node, host: &str) -> Option<&'m str> {
    let container = node.process.filter(|container| model.cannot_resolve(*container, host))?;

    let mut listed = Vec::new();
    for other in node.quorum_addresses()?.iter().filter(|other| other.host != host) {
        match model.resolve(node, &other.host) {
            ResolvedHost::OwnStack => listed.push(node.node_ref),
            ResolvedHost::Node(controller) => listed.push(controller.node_ref),
            _ => return None,
        }
    }
    if listed.is_empty() {
        return None;
    }

    let left_out = model
        .nodes_of(container.deployment)
        .filter(|other| other.is_controller() && !listed.contains(&other.node_ref));
    left_out.filter_map(|other| model.process_of(other)?.name.known_str()).find(|name| is_near(name, host))
}

//! Works out the message size limits that topics inherit from the brokers of the running cluster.

use kraftlint_model::Node;
use kraftlint_reading::state::ClusterState;

const MESSAGE_MAX_BYTES: &str = "message.max.bytes";

/// Fills in [`ClusterState::inherited_limits`] from the nodes of the deployed revision.
pub(super) fn add_inherited_limits<'m>(
    state: &mut ClusterState,
    deployed_nodes: impl Iterator<Item = &'m Node>,
) {
    // A node with unknown roles may be a broker.
    let brokers = deployed_nodes.filter(|node| node.is_broker() || !node.is_controller());
    state.inherited_limits = brokers.filter_map(|node| message_size_limit(state, node)).collect();
}

/// Returns a broker's `message.max.bytes`: its saved dynamic value, else the saved value that it started with, else that in the files.
fn message_size_limit(state: &ClusterState, node: &Node) -> Option<i64> {
    let value_at_start =
        node.id().and_then(|id| state.brokers.get(&id)?.static_settings.get(MESSAGE_MAX_BYTES));
    match state.dynamic_value(node.id(), MESSAGE_MAX_BYTES).or(value_at_start) {
        Some(saved) => Some(saved.number()?.value),
        None => node.lookup(MESSAGE_MAX_BYTES).known()?.trim().parse().ok(),
    }
}

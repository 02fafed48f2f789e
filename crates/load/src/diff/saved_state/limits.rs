//! The message size limits that topics inherit in the cluster that runs.

use kraftlint_model::Node;
use kraftlint_reading::state::ClusterState;

const KEY: &str = "message.max.bytes";

/// Fills [`ClusterState::inherited_limits`]. `running` are the nodes of the revision that runs.
pub(super) fn add<'m>(state: &mut ClusterState, running: impl Iterator<Item = &'m Node>) {
    let brokers = running.filter(|node| node.is_broker() || !node.is_controller());
    state.inherited_limits = brokers.filter_map(|node| limit(state, node)).collect();
}

fn limit(state: &ClusterState, node: &Node) -> Option<i64> {
    let at_start = node.id().and_then(|id| state.brokers.get(&id)?.from_file.get(KEY));
    match state.dynamic(node.id(), KEY).or(at_start) {
        Some(saved) => Some(saved.number()?.value),
        None => node.lookup(KEY).known()?.trim().parse().ok(),
    }
}

//! The saved output of Kafka's tools (`--state`), and the addresses by which its brokers are matched to nodes.

use std::sync::Arc;

use crate::kafka::node::Node;
use crate::table::ClusterRef;
use kraftlint_knowledge::kafka::address;
use kraftlint_knowledge::kafka::spelling::normalise;
use kraftlint_reading::state::ClusterState;

/// The saved output that one `--state` option names.
#[derive(Debug)]
pub struct SavedState {
    /// The folder, as the user has named it.
    pub folder: String,
    /// The parsed contents of the folder.
    pub state: Arc<ClusterState>,
    pub owner: StateOwner,
}

/// The cluster that a state belongs to.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum StateOwner {
    /// The state belongs to this cluster.
    Cluster(ClusterRef),
    /// The state belongs to a cluster that only the earlier revision has.
    Removed,
    /// The state matches several clusters equally well.
    Ambiguous,
    /// The state matches no cluster, or no cluster has the name that the user gave.
    Unmatched,
    /// The matching cluster already has another state.
    ClusterHasState,
}

impl Node {
    /// The node's advertised listeners, or else its listeners, normalised by [`normalised_listeners`].
    pub fn normalised_listeners(&self) -> Option<String> {
        let (setting, _) = self.advertised().or(self.listeners())?;
        normalised_listeners(setting.value.known_str()?)
    }
}

/// Normalises a list of listeners for comparison. `None` if the list names no host, and so would match any node.
pub fn normalised_listeners(listeners: &str) -> Option<String> {
    let mut hosts = listeners
        .split(',')
        .filter_map(|listener| Some(address::split_scheme(listener)?.1.rsplit_once(':')?.0));
    let names_host = hosts.any(|host| !host.is_empty() && !address::is_wildcard(host));
    names_host.then(|| normalise("listeners", listeners).to_lowercase())
}

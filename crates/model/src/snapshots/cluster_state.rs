//! The saved output of Kafka's tools (`--state`), and the addresses by which its brokers are matched to nodes.

use std::sync::Arc;

use crate::kafka::node::Node;
use crate::table::ClusterRef;
use kraftlint_knowledge::kafka::address;
use kraftlint_knowledge::kafka::spelling::normalise;
use kraftlint_reading::state::ClusterState;

/// What one `--state` says.
#[derive(Debug)]
pub struct SavedState {
    /// The folder, as the user has named it.
    pub folder: String,
    /// What is in it.
    pub state: Arc<ClusterState>,
    /// Whose it is.
    pub owner: StateOwner,
}

/// The cluster that a state belongs to.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum StateOwner {
    /// This one.
    Cluster(ClusterRef),
    /// One that only the earlier revision has.
    Removed,
    /// It fits several equally well.
    Unclear,
    /// It fits none, or none has the name that the user gave.
    Nobody,
    /// Its cluster has another state already.
    Taken,
}

impl Node {
    /// The listeners under which others know a node, in the spelling of [`address_of`].
    pub fn address_in_files(&self) -> Option<String> {
        let (setting, _) = self.advertised().or(self.listeners())?;
        address_of(setting.value.known()?)
    }
}

/// One spelling for a list of listeners. `None` if it names no host, and so would fit any node.
pub fn address_of(listeners: &str) -> Option<String> {
    let mut hosts =
        listeners.split(',').filter_map(|one| Some(address::split_scheme(one)?.1.rsplit_once(':')?.0));
    let names_host = hosts.any(|host| !host.is_empty() && !address::is_wildcard(host));
    names_host.then(|| normalise("listeners", listeners).to_lowercase())
}

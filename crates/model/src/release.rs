//! What the evidence says about the release of a node.

use crate::node::Node;
use crate::witness::{Evidence, Witness};

impl Node {
    /// True if something names the Kafka release directly.
    pub fn is_release_told(&self) -> bool {
        self.evidence.first().is_some_and(|e| e.witness <= Witness::Path)
    }

    /// True for a Kafka before 3.0. In that case, `versions` has the first release of the catalog, which reads
    /// settings in the same way, and later features are not checked.
    pub fn is_early(&self) -> bool {
        self.evidence.last().is_some_and(|e| e.named.early)
    }

    /// Adds evidence, which decides from now on.
    pub fn conclude(&mut self, evidence: Evidence) {
        self.versions = evidence.named.versions;
        // Few nodes have more.
        self.evidence.reserve_exact(1);
        self.evidence.push(evidence);
    }
}

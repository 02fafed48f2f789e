//! Lookups for the Kafka release of a node, based on the evidence that the loader has collected.

use super::node::Node;
use super::release_evidence::ReleaseEvidence;
use kraftlint_knowledge::kafka::newer::NewerRelease;

impl Node {
    /// Whether an option or a file names the node's Kafka release directly, so that it was not inferred.
    pub fn is_release_stated(&self) -> bool {
        self.release_evidence.first().is_some_and(|evidence| evidence.kind.names_release())
    }

    /// True for a Kafka before 3.0. In that case, `versions` has the first release of the catalog, which reads
    /// settings in the same way, and later features are not checked.
    pub fn is_before_3_0(&self) -> bool {
        self.release_evidence.last().is_some_and(|evidence| evidence.named.is_before_catalog)
    }

    /// Adds evidence for the node's release, and sets `versions` to the releases that it names.
    pub fn add_release_evidence(&mut self, evidence: ReleaseEvidence) {
        self.versions = evidence.named.versions;
        // Few nodes have more than one piece of evidence, so avoid the spare capacity that `push` would allocate.
        self.release_evidence.reserve_exact(1);
        self.release_evidence.push(evidence);
    }

    /// The release that the files name for a node, if the catalog does not have it yet.
    pub fn newer_release(&self) -> Option<NewerRelease> {
        if !self.is_release_stated() {
            return None;
        }
        NewerRelease::named_in(&self.release_evidence.first()?.text, self.versions)
    }

    /// Describes the releases that the node may run. A release that is newer than the catalog is shown with its own number.
    pub fn describe_release(&self) -> String {
        self.newer_release().map_or_else(|| self.versions.describe(), |newer| newer.to_string())
    }

    /// The release of a node, if it may have settings that the catalog lacks.
    pub fn newer_series(&self) -> Option<NewerRelease> {
        self.newer_release().filter(|newer| newer.is_new_series())
    }
}

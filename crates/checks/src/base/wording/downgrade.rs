//! What each platform does with an older release.
//!
//! Source: strimzi-kafka-operator `KRaftVersionChangeCreator.java`.

use crate::base::prelude::*;

/// The metadata.version at which an operator keeps the node's cluster.
pub(crate) fn pinned_metadata_version<'m>(model: &'m Model, node: &Node) -> Option<&'m str> {
    model.strimzi_cluster(node)?.metadata_version.as_ref()?.known_str()
}

/// What happens if the release does not know the cluster's metadata.version.
pub(crate) fn outcome(model: &Model, node: &Node) -> &'static str {
    if model.strimzi_cluster(node).is_some() {
        return "Strimzi raises the metadata.version after an upgrade, unless metadataVersion holds it back. \
                It then refuses the older release, and applies no other change either.";
    }
    "If the cluster was created with the newer release, or its metadata.version was raised since, the node \
     does not start."
}

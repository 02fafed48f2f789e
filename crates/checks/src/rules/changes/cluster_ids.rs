//! The cluster id on the disk of a node, and the one that it is formatted with.

use crate::base::prelude::*;
use knowledge::image::MissingId;
use knowledge::kafka::cluster_id::{self, ClusterId, IdSource, IdValue};

/// The id that a disk was formatted with.
pub(super) enum DiskId<'m> {
    /// Up to 3.6, Kafka may store another last character than the files have.
    Known {
        written: &'m str,
        stored: String,
    },
    Random,
}

/// The id that the node is formatted with, or else the one that a command gives its whole cluster.
pub(super) fn format_id<'m>(node: &'m Node, cluster: &'m Cluster) -> Option<&'m ClusterId> {
    node.cluster_ids.iter().chain(&cluster.ids).find(|id| id.source != IdSource::Meta)
}

/// `None` if it is unknown.
pub(super) fn disk_id<'m>(node: &'m Node, cluster: &'m Cluster) -> Option<DiskId<'m>> {
    match format_id(node, cluster).map(|id| &id.value) {
        Some(IdValue::Known(text)) => {
            let written = text.known()?.trim();
            let stored = cluster_id::stored(written, node.versions).unwrap_or_else(|| written.to_owned());
            Some(DiskId::Known { written, stored })
        }
        Some(IdValue::Random) => Some(DiskId::Random),
        None if node.missing_id == MissingId::Random => Some(DiskId::Random),
        _ => None,
    }
}

/// What the format step writes to `meta.properties`, if that is known.
pub(super) fn known_id(node: &Node, cluster: &Cluster) -> Option<String> {
    let DiskId::Known { stored, .. } = disk_id(node, cluster)? else { return None };
    Some(stored)
}

//! The cluster id on the disk of a node, and the one that it is formatted with.

use crate::base::prelude::*;
use kraftlint_knowledge::image::MissingId;
use kraftlint_knowledge::kafka::cluster_id::{self, IdSource, IdValue, NodeClusterId};
use kraftlint_knowledge::kafka::placeholder;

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
pub(super) fn format_id<'m>(node: &'m Node, cluster: &'m Cluster) -> Option<&'m NodeClusterId> {
    node.cluster_ids.iter().chain(&cluster.ids).find(|id| id.source != IdSource::Meta)
}

/// `None` if it is unknown.
pub(super) fn disk_id<'m>(node: &'m Node, cluster: &'m Cluster) -> Option<DiskId<'m>> {
    match format_id(node, cluster).map(|id| &id.value) {
        Some(IdValue::Known(text)) => as_disk_id(text, node),
        Some(IdValue::Random) => Some(DiskId::Random),
        None if node.missing_id == MissingId::Random => Some(DiskId::Random),
        _ => None,
    }
}

fn as_disk_id<'m>(id: &'m Text, node: &Node) -> Option<DiskId<'m>> {
    let written = id.known_str()?.trim();
    let stored = cluster_id::stored_form(written, node.versions).unwrap_or_else(|| written.to_owned());
    Some(DiskId::Known { written, stored })
}

/// The id that the node was probably formatted with. If the files show no other, that is the one in a `cluster.id` line.
pub(super) fn intended_id<'m>(node: &'m Node, cluster: &'m Cluster) -> Option<DiskId<'m>> {
    disk_id(node, cluster).or_else(|| as_disk_id(id_line(node)?, node))
}

/// Where the files have the [`intended_id`].
pub(super) fn place_of_intended_id(node: &Node, cluster: &Cluster) -> Option<Span> {
    match disk_id(node, cluster) {
        Some(_) => Some(format_id(node, cluster)?.span),
        None => Some(id_line(node)?.place()),
    }
}

/// Kafka ignores this line, but people format a node by hand with its id.
fn id_line(node: &Node) -> Option<&Text> {
    let id = &node.settings.get("cluster.id")?.value;
    let written = id.known_str()?.trim();
    (!written.is_empty() && !placeholder::has_placeholder(written) && !placeholder::is_redacted(written))
        .then_some(id)
}

/// What `meta.properties` should have, if that is known.
pub(super) fn known_id(node: &Node, cluster: &Cluster) -> Option<String> {
    let DiskId::Known { stored, .. } = intended_id(node, cluster)? else { return None };
    Some(stored)
}

//! The cluster id that a node ends up with, where it comes from, and how ids are compared.

use crate::base::prelude::*;
use kraftlint_knowledge::kafka::cluster_id::{self, IdSource, IdValue, NodeClusterId};
use kraftlint_knowledge::kafka::placeholder;

/// Where the id comes from, as findings put it.
pub(crate) fn source(id: &NodeClusterId) -> &'static str {
    match id.source {
        IdSource::Variable => "the environment",
        IdSource::Image => "the image's default",
        IdSource::Format => "the format command",
        IdSource::Meta => "meta.properties",
    }
}

/// The id in the form in which it is compared.
pub(crate) fn comparable(id: &NodeClusterId, versions: VersionSet) -> Option<String> {
    let IdValue::Known(text) = &id.value else { return None };
    let text = text.known_str()?.trim();
    // Demos really run with an id of zeros.
    if placeholder::is_redacted(text) && text != "0000000000000000000000" {
        return None;
    }
    Some(if id.source == IdSource::Meta { text.to_owned() } else { as_stored(text, versions) })
}

/// What formatting with this id writes to the disk: releases up to 3.6 store the canonical form.
pub(crate) fn as_stored(id: &str, versions: VersionSet) -> String {
    if versions.intersects(cluster_id::releases_requiring_uuid())
        && let Ok(canonical) = cluster_id::canonical(id)
    {
        return canonical;
    }
    id.to_owned()
}

/// The id that the node ends up with: the one on its disk, else the one it is formatted with.
pub(crate) fn effective(node: &Node) -> Option<&NodeClusterId> {
    if let Some(first) = node.initial_cluster_id().filter(|first| matches!(first.id.value, IdValue::Known(_)))
    {
        return Some(&first.id);
    }
    from_source(node, IdSource::Meta).or_else(|| configured(node))
}

/// The id with which the files format an empty disk of the node.
pub(crate) fn configured(node: &Node) -> Option<&NodeClusterId> {
    [IdSource::Format, IdSource::Variable, IdSource::Image]
        .into_iter()
        .find_map(|source| from_source(node, source))
}

fn from_source(node: &Node, source: IdSource) -> Option<&NodeClusterId> {
    node.cluster_ids.iter().find(|id| id.source == source)
}

//! The disk that a node keeps through a change, and the ids that it really has.
//!
//! The earlier files only suggest those ids: they may be the mistake that the change undoes.

use super::cluster_ids::known_id;
use crate::base::changes::view::NodePair;
use crate::base::lookups::outliers::saved::id_on_disk;
use crate::base::platform::data_loss_on_restart::{is_erased_by_restart, leaves_container_data};
use crate::base::platform::rolling::compose_name;
use crate::base::prelude::*;
use kraftlint_model::storage::container_backing::DirectoryBacking;
use kraftlint_model::storage::disks::DataDir;
use kraftlint_reading::source::Sources;

/// What the `meta.properties` of a node says.
pub(super) struct StoredIds<'m> {
    pub(super) node: i32,
    pub(super) cluster: &'m str,
}

/// The nodes that stay and may have been formatted, even if only in an unnamed volume.
pub(super) fn pairs_with_disk<'m>(cx: &OneChange<'m>) -> impl Iterator<Item = NodePair<'m>> {
    cx.pairs().filter(|pair| cx.has_data(pair.old) || unnamed_volume(cx, *pair).is_some())
}

/// A directory whose `meta.properties` the node finds again.
pub(super) fn kept<'m>(cx: &OneChange<'m>, pair: NodePair<'m>) -> Option<DataDir<'m>> {
    cx.kept_dir(pair).or_else(|| unnamed_volume(cx, pair))
}

/// A directory in an unnamed volume, which `docker compose up` passes on to the new container.
pub(super) fn unnamed_volume<'m>(
    cx: &OneChange<'m>,
    NodePair { old, new }: NodePair<'m>,
) -> Option<DataDir<'m>> {
    let before = &cx.before.model;
    compose_name(before, old)?;
    if is_erased_by_restart(before, old) || leaves_container_data(before, old, cx.model, new) {
        return None;
    }

    let is_unnamed = |model: &Model, node: &Node, path: &str| {
        let keeper = model.process_of(node).map(|process| node.backing_of(process, path));
        matches!(keeper, Some(DirectoryBacking::Anonymous | DirectoryBacking::Image))
    };
    let mut dirs = cx.model.data_dirs(new).into_iter();
    dirs.find(|dir| is_unnamed(before, old, dir.path) && is_unnamed(cx.model, new, dir.path))
}

/// `None` unless the node has the same `meta.properties` in both revisions. One that the change adds or edits may
/// only be what its author expects.
pub(super) fn stored_ids<'m>(
    cx: &OneChange<'m>,
    NodePair { old, new }: NodePair<'m>,
) -> Option<StoredIds<'m>> {
    if originals(&cx.before.report.sources, old)? != originals(cx.sources, new)? {
        return None;
    }
    let clusters =
        distinct(new.meta_properties.iter().map(|meta| meta.cluster_id.as_ref().and_then(Text::known_str)));
    let [Some(cluster)] = *clusters else { return None };
    Some(StoredIds { node: id_on_disk(new)?, cluster: cluster.trim() })
}

/// The values in its files. `None` if one has another name, because that may be an old backup.
fn originals<'n>(sources: &Sources, node: &'n Node) -> Option<Vec<Option<&'n str>>> {
    let mut values = Vec::new();
    for meta in &node.meta_properties {
        if path::file_name(sources.name(meta.file)) != "meta.properties" {
            return None;
        }
        let own = [&meta.version, &meta.cluster_id, &meta.node_id, &meta.broker_id, &meta.directory_id];
        values.extend(own.map(|value| value.as_ref().map(Text::as_str)));
    }
    Some(values)
}

/// Does its disk already have the ids of the later files?
pub(super) fn has_new_ids(cx: &OneChange<'_>, pair: NodePair<'_>) -> bool {
    let Some(ids) = stored_ids(cx, pair) else { return false };
    pair.new.id() == Some(ids.node) && known_id(pair.new, cx.cluster).is_none_or(|id| id == ids.cluster)
}

//! How to tell the undo of a mistake from a harmful change. The files look the same, so only the disks show it.

use crate::base::diagnostic::own_commands::ACCEPT;
use crate::base::prelude::*;
use crate::base::wording::on_disk::{list_contents, read_ids};
use kraftlint_model::storage::disks::DataDir;

/// For a new place that is certainly empty.
pub(super) const EVEN_AS_UNDO: &str = "even if this change undoes a mistake";

const UNDOES: &str = "this change undoes a mistake: accept it with";
const LOOK_INTO_BOTH: &str = "First look into both directories.";

/// For another id. After an undo, the disk of this earlier node has `line`.
pub(super) fn accept_if_disk_has(cx: &OneChange<'_>, old: &Node, line: &str) -> String {
    format!("{} If it has {line}, {UNDOES} {ACCEPT}.", read_ids(cx.before, &[old]))
}

/// For a directory that `to` replaces. The node may have come up empty in `from`.
pub(super) fn accept_if_data_is_in(
    cx: &OneChange<'_>,
    old: &Node,
    from: &DataDir<'_>,
    to: &DataDir<'_>,
) -> String {
    let content = if from.has_partitions { "data" } else { "a metadata log" };
    match list_contents(cx.before, old, &[from, to]) {
        Some(list) => {
            format!("{LOOK_INTO_BOTH} {list} {}", accept_if_never_moved(content, from.path, to.path))
        }
        None => accept_if_new_place_has(content),
    }
}

/// The same if no command reaches both.
pub(super) fn accept_if_new_place_has(content: &str) -> String {
    format!("{LOOK_INTO_BOTH} {}", accept_if_never_moved(content, "the old one", "the new one"))
}

fn accept_if_never_moved(content: &str, from: &str, to: &str) -> String {
    format!(
        "If {to} has the node's meta.properties, and {content} that was never moved to {from}, this change undoes a \
         mistake. Then keep {from}, which has what was written meanwhile, and accept the change with {ACCEPT}."
    )
}

/// For a node that gets another directory in place of a shared one.
pub(super) fn accept_if_own_disk(new: &Node) -> String {
    let id = new.id().map_or("the node's id".to_owned(), |id| format!("node.id={id}"));
    format!("First look into the new one. If its meta.properties has {id}, {UNDOES} {ACCEPT}.")
}

/// For a directory that is dropped. Adding it may have kept the node from starting.
pub(super) fn accept_if_unused(cx: &OneChange<'_>, old: &Node, dir: &DataDir<'_>) -> String {
    let list = list_contents(cx.before, old, &[dir]).unwrap_or_else(|| "Look into it.".to_owned());
    format!("{list} If it has no folder, {UNDOES} {ACCEPT}.")
}

/// For a metadata log that Kafka is to look for in `to`.
pub(super) fn accept_if_log_is_in(
    cx: &OneChange<'_>,
    old: &Node,
    from: &DataDir<'_>,
    to: &DataDir<'_>,
) -> String {
    let list = list_contents(cx.before, old, &[from, to]).unwrap_or_else(|| LOOK_INTO_BOTH.to_owned());
    format!("{list} If only {} has the folder __cluster_metadata-0, {UNDOES} {ACCEPT}.", to.path)
}

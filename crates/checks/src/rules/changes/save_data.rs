//! The advice to save data before a step that would erase it.

use super::erases_data::restart::erased_by_restart;
use crate::base::changes::view::NodePair;
use crate::base::prelude::*;

/// What must be done before a step that deletes all pods at once, if that would lose data.
pub(crate) fn before_deleting_pods(cx: &OneChange<'_>) -> Option<String> {
    save_data(&erased_by_restart(cx))
}

pub(crate) fn save_data(lost: &[NodePair<'_>]) -> Option<String> {
    if lost.is_empty() {
        return None;
    }
    let names = join_nodes(lost.iter().map(|pair| pair.old));
    Some(format!(
        "First put the data of {names} on a persistent disk, as a separate change, or it will be lost."
    ))
}

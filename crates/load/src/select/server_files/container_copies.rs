//! Describes a property file that is an unused copy of a container's settings.

use super::contradictions::find_contradictions;
use super::servers::{FileVerdict, ServerFile};
use crate::shared::prelude::*;
use kraftlint_model::uncertainty::doubts;

/// Returns the verdict that sets `file` aside as a copy of `container`, with a description that names the keys in which they differ.
pub(super) fn container_copy_verdict(model: &Model, file: &ServerFile, container: &Node) -> FileVerdict {
    let mut description = format!("an unused copy of the settings of the container `{}`", container.name);
    let keys = differing_keys(&file.node, container);
    if let Some((last, others)) = keys.split_last() {
        let listed = if others.is_empty() { String::new() } else { format!("{} and ", others.join(", ")) };
        description.push_str(&format!(" (it differs in {listed}{last})"));
    }
    FileVerdict::ContainerCopy { description, contradictions: find_contradictions(model, file, container) }
}

/// Returns the [`doubts::CLUSTER_CRITICAL_KEYS`] for which `copy` has a different value than `container`.
pub(super) fn differing_keys(copy: &Node, container: &Node) -> Vec<&'static str> {
    let mut keys = Vec::new();
    for key in doubts::CLUSTER_CRITICAL_KEYS {
        // An unfinished file lacks many keys, so defaults are not compared, except for the size limit.
        let is_compared = copy.settings.get(key).is_some() || key == "message.max.bytes";
        if let (Some(in_copy), Some(in_container)) = (copy.lookup(key).known(), container.lookup(key).known())
            && is_compared
            && sorted_entries(in_copy) != sorted_entries(in_container)
        {
            keys.push(key);
        }
    }
    keys
}

/// Returns the distinct entries of a comma-separated list, sorted so that their order does not matter.
fn sorted_entries(value: &str) -> Vec<&str> {
    distinct(value.split(',').map(str::trim))
}

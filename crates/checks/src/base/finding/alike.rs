//! One line of a script that has the same fault on several machines.

use crate::base::finding::Finding;
use kraftlint_reading::hash::HashMap;

/// Keeps the first finding of each rule at each place, and gives it the nodes of the others.
pub(crate) fn once_per_place(found: impl IntoIterator<Item = Finding>) -> Vec<Finding> {
    let mut kept: Vec<Finding> = Vec::new();
    let mut positions = HashMap::default();
    for finding in found {
        let position = *positions.entry((finding.code, finding.primary.span)).or_insert(kept.len());
        match kept.get_mut(position) {
            Some(first) => finding.nodes.iter().for_each(|node| first.add_node(*node)),
            None => kept.push(finding),
        }
    }
    kept
}

//! That a node gets the files that it was read with.

use crate::shared::search::Search;
use model::Clusters;
use model::doubts::{About, Doubt, Doubts, Target};

pub(super) fn find(search: &Search<'_>, _: &Clusters, doubts: &mut Doubts) {
    let assumed = &search.reader.assumed;
    for node in &search.model.nodes {
        if let Some(text) = node.host.as_ref().and_then(|host| assumed.inventories.get(&host.inventory)) {
            doubts.add(Doubt::assumed(About::Placed, *text), [Target::Node(node.at)]);
        }
        if let Some(file) = node.process.and_then(|at| assumed.mounts.get(&at)) {
            let text = format!("This assumes that the mounted path on the host leads to {file}.");
            doubts.add(Doubt::assumed(About::Placed, text), [Target::Node(node.at)]);
        }
    }
}

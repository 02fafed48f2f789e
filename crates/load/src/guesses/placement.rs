//! That a node gets the files that it was read with.

use crate::shared::search::Search;
use model::Clusters;
use model::guess::{Guess, Guesses, Premise, Subject};

pub(super) fn find(search: &Search<'_>, _: &Clusters, guesses: &mut Guesses) {
    let assumed = &search.reader.assumed;
    for node in &search.model.nodes {
        if let Some(text) = node.host.as_ref().and_then(|host| assumed.inventories.get(&host.inventory)) {
            guesses.add(Guess::new(Premise::Placed, *text), [Subject::Node(node.at)]);
        }
        if let Some(file) = node.process.and_then(|at| assumed.mounts.get(&at)) {
            let text = format!("This assumes that the mounted path on the host leads to {file}.");
            guesses.add(Guess::new(Premise::Placed, text), [Subject::Node(node.at)]);
        }
    }
}

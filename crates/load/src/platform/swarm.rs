//! The services in Swarm that choose their `endpoint_mode`. With `dnsrr`, their name leads to their containers, and not to a load balancer.

use crate::shared::prelude::*;
use model::inferred::Inferred;

/// Records the nodes of such services.
pub(crate) fn note_endpoint_modes(sources: &Sources, model: &mut Model) {
    let has_mode = |node: &&Node| {
        let key = model.process_of(node).and_then(|process| process.workload().swarm);
        key.is_some_and(|key| sources.text(key).contains("endpoint_mode"))
    };
    let nodes = model.nodes.iter().filter(has_mode).map(|node| node.at).collect();
    Inferred::of_mut(model).with_endpoint_mode = nodes;
}

//! What a node needs in a dynamic quorum.

use crate::base::platform::operators::operator_sets_quorum;
use crate::base::prelude::*;
use kraftlint_knowledge::image::EntrypointFormatting;
use kraftlint_model::network::node_links::{AddressSource, LinkBarrier, LinkOutcome, NodeLink};

pub(crate) const VOTERS: &str = "controller.quorum.voters";

pub(crate) const SERVERS: &str = "controller.quorum.bootstrap.servers";

pub(crate) const IF_NOT_A_VOTER: &str =
    "If a new voter is not among the CurrentVoters, an upgrade has made the quorum dynamic:";

/// The bootstrap servers of a node that certainly has no voter list.
pub(crate) fn bootstrap_servers(node: &Node) -> Option<&Setting> {
    let voters = node.lookup(VOTERS);
    // An operator writes only one of the two keys.
    let is_unset = voters.is_unset() || (operator_sets_quorum(node) && node.settings.get(VOTERS).is_none());
    if !is_unset && voters.known() != Some("") {
        return None;
    }
    node.settings.get(SERVERS)
}

/// Does the entrypoint of its image stop a controller that has no voter list, even on a formatted disk?
pub(crate) fn image_needs_voters(node: &Node) -> bool {
    if node.image.facts.formatting != EntrypointFormatting::ClusterIdOnly || !node.format_calls.is_empty() {
        return false;
    }
    // Confluent's images then format with --no-initial-controllers (confluentinc/kafka-images#506).
    let mut rest = node.entrypoint.iter().flat_map(|e| &e.unused_variables);
    let is_dynamic = rest.find(|v| v.name.as_str() == "IS_DYNAMIC_QUORUM").and_then(|v| v.value.as_ref());
    is_dynamic.is_none_or(|v| v.known_str().is_some_and(|v| v.trim() != "true"))
}

/// Does the controller list itself with another port than this bootstrap server has, and is that port open?
pub(crate) fn has_other_port(cx: &OneCluster<'_>, link: &NodeLink<'_>) -> bool {
    let (Some(to), AddressSource::BootstrapServer, true) = (link.to, link.address.source, link.is_identified)
    else {
        return false;
    };
    let mut own = cx
        .links
        .listed_on(to)
        .iter()
        .filter(|own| own.to == link.to && own.address.host() == link.address.host());
    own.any(|own| {
        own.address.port() != link.address.port()
            && matches!(
                own.outcome,
                LinkOutcome::Reaches(..)
                    | LinkOutcome::Blocked(LinkBarrier::WrongPort { through: Some(_), .. })
            )
    })
}

//! [`LinkSummary`], a compact copy of the connections between the nodes of a cluster.
//!
//! The links are worked out for the rules. The summary keeps what the verdict needs from them, and borrows nothing.

use crate::base::prelude::*;
use kraftlint_model::network::node_links::{
    AddressSource, ClusterLinks, LinkBarrier, LinkOutcome, NodeLink, UnknownRoute,
};

/// The lists of [`ClusterLinks`], without their addresses. Each list is in the order of the nodes.
pub(crate) struct LinkSummary {
    /// A link for each entry in the voters, or else the bootstrap servers, of each node.
    pub(super) listed: Vec<SummarisedLink>,
    /// A link for each entry in the `--initial-controllers` of each controller.
    pub(super) initial: Vec<SummarisedLink>,
    /// A link to each controller whose address is in no readable voter list.
    pub(super) to_controllers: Vec<SummarisedLink>,
    /// A link to the inter-broker listener of each broker.
    pub(super) to_brokers: Vec<SummarisedLink>,
}

impl LinkSummary {
    pub(crate) fn new(links: &ClusterLinks<'_>) -> LinkSummary {
        let summarise = |links: &[NodeLink<'_>]| links.iter().map(SummarisedLink::new).collect();
        LinkSummary {
            listed: summarise(&links.listed),
            initial: summarise(&links.initial),
            to_controllers: summarise(&links.to_controllers),
            to_brokers: summarise(&links.to_brokers),
        }
    }

    /// Returns the links to the voters or bootstrap servers that `node` lists.
    pub(super) fn listed_on(&self, node: &Node) -> &[SummarisedLink] {
        links_from(&self.listed, node)
    }

    /// Returns the links to the `--initial-controllers` of `node`.
    pub(super) fn initial_on(&self, node: &Node) -> &[SummarisedLink] {
        links_from(&self.initial, node)
    }

    /// Returns the link to the address that a controller of a dynamic quorum advertises, if there is one.
    pub(super) fn to_controller(&self, controller: &Node) -> Option<&SummarisedLink> {
        link_to(&self.to_controllers, controller)
    }

    /// Returns the link to the inter-broker listener of `broker`, or `None` if that listener is not known.
    pub(super) fn to_broker(&self, broker: &Node) -> Option<&SummarisedLink> {
        link_to(&self.to_brokers, broker)
    }
}

/// Returns the links that start at `node`. `links` must be sorted by `from`.
fn links_from<'l>(links: &'l [SummarisedLink], node: &Node) -> &'l [SummarisedLink] {
    let start = links.partition_point(|link| link.from < node.node_ref);
    let end = links.partition_point(|link| link.from <= node.node_ref);
    links.get(start..end).unwrap_or_default()
}

/// Returns a link that ends at `node`. `links` must be sorted by `to`.
fn link_to<'l>(links: &'l [SummarisedLink], node: &Node) -> Option<&'l SummarisedLink> {
    links.get(links.binary_search_by_key(&Some(node.node_ref), |link| link.to).ok()?)
}

/// A connection from one node to one address.
pub(super) struct SummarisedLink {
    pub(super) from: NodeRef,
    /// The intended target, if it is in the files.
    pub(super) to: Option<NodeRef>,
    /// The id in an entry such as `1@kafka1:9093`.
    pub(super) voter_id: Option<i32>,
    /// Whether the id or the address identifies `to`. Otherwise `to` represents any of the controllers.
    pub(super) is_identified: bool,
    /// Whether the link is blocked and has an address such as `localhost`, which only leads a node to itself.
    pub(super) is_blocked_loopback: bool,
    pub(super) state: LinkState,
}

impl SummarisedLink {
    fn new(link: &NodeLink<'_>) -> SummarisedLink {
        let state = LinkState::new(link);
        SummarisedLink {
            from: link.from.node_ref,
            to: link.to.map(|node| node.node_ref),
            voter_id: link.address.id,
            is_identified: link.is_identified,
            is_blocked_loopback: state == LinkState::Blocked
                && link.address.host().is_some_and(address::is_loopback),
            state,
        }
    }
}

/// Whether a connection reaches its target.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum LinkState {
    Open,
    /// Open, unless a firewall or a second address is in the way, or the caller is a property file that may be unused.
    LikelyOpen,
    Unknown,
    /// Blocked according to the files, but something outside them may remove the barrier.
    LikelyBlocked,
    Blocked,
}

impl LinkState {
    fn new(link: &NodeLink<'_>) -> LinkState {
        match link.outcome {
            LinkOutcome::Reaches(..) => LinkState::Open,
            LinkOutcome::Unknown(
                UnknownRoute::Firewall(_) | UnknownRoute::SecondAddress(_) | UnknownRoute::UnusedFile,
            ) => LinkState::LikelyOpen,
            LinkOutcome::Unknown(_) => LinkState::Unknown,
            // A broker does not replicate from itself, and its clients take another route.
            LinkOutcome::Blocked(_)
                if link.address.source == AddressSource::Broker && link.to == Some(link.from) =>
            {
                LinkState::Open
            }
            LinkOutcome::Blocked(
                LinkBarrier::Firewall(_)
                | LinkBarrier::AtOtherAddress(_)
                | LinkBarrier::OtherCluster { own_address: None, .. }
                | LinkBarrier::BoundElsewhere(_),
            ) => LinkState::LikelyBlocked,
            // The voter entry may refer to another controller than the one that was tried.
            LinkOutcome::Blocked(_) if !link.is_identified && link.address.source == AddressSource::Voter => {
                LinkState::LikelyBlocked
            }
            LinkOutcome::Blocked(_) => LinkState::Blocked,
        }
    }
}

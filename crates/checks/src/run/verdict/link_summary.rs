//! What the verdict keeps of a cluster's links while the findings are weighed.

use crate::base::prelude::*;
use kraftlint_model::network::node_links::{
    AddressSource, ClusterLinks, LinkBarrier, LinkOutcome, NodeLink, UnknownRoute,
};

/// The same lists as in [`ClusterLinks`], without their texts.
pub(crate) struct LinkSummary {
    pub(super) listed: Vec<SummarisedLink>,
    pub(super) initial: Vec<SummarisedLink>,
    pub(super) to_controllers: Vec<SummarisedLink>,
    pub(super) to_brokers: Vec<SummarisedLink>,
}

pub(super) struct SummarisedLink {
    pub(super) from: NodeRef,
    pub(super) to: Option<NodeRef>,
    /// The id of the voter.
    pub(super) id: Option<i32>,
    /// Otherwise `to` stands for any of the controllers.
    pub(super) is_identified: bool,
    /// The address only leads a node to itself.
    pub(super) is_loopback: bool,
    pub(super) state: LinkState,
}

#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum LinkState {
    Open,
    /// Open, unless a firewall, a second address or the network of the containers is in the way.
    Likely,
    Unknown,
    /// Something outside the files may lift the barrier.
    Suspect,
    Blocked,
}

impl LinkSummary {
    pub(crate) fn of(links: &ClusterLinks<'_>) -> LinkSummary {
        let wires = |links: &[NodeLink<'_>]| links.iter().map(wire).collect();
        LinkSummary {
            listed: wires(&links.listed),
            initial: wires(&links.initial),
            to_controllers: wires(&links.to_controllers),
            to_brokers: wires(&links.to_brokers),
        }
    }

    pub(super) fn listed_on(&self, node: &Node) -> &[SummarisedLink] {
        starting_at(&self.listed, node)
    }

    pub(super) fn initial_on(&self, node: &Node) -> &[SummarisedLink] {
        starting_at(&self.initial, node)
    }

    /// The way to the address that a controller of a dynamic quorum advertises.
    pub(super) fn to_controller(&self, node: &Node) -> Option<&SummarisedLink> {
        self.to_controllers
            .get(self.to_controllers.binary_search_by_key(&Some(node.node_ref), |wire| wire.to).ok()?)
    }

    pub(super) fn to_broker(&self, node: &Node) -> Option<&SummarisedLink> {
        self.to_brokers.get(self.to_brokers.binary_search_by_key(&Some(node.node_ref), |wire| wire.to).ok()?)
    }
}

fn starting_at<'w>(wires: &'w [SummarisedLink], node: &Node) -> &'w [SummarisedLink] {
    let start = wires.partition_point(|wire| wire.from < node.node_ref);
    let end = wires.partition_point(|wire| wire.from <= node.node_ref);
    wires.get(start..end).unwrap_or_default()
}

fn wire(link: &NodeLink<'_>) -> SummarisedLink {
    let state = match link.outcome {
        LinkOutcome::Reaches(..) => LinkState::Open,
        LinkOutcome::Unknown(
            UnknownRoute::Firewall(_) | UnknownRoute::SecondAddress(_) | UnknownRoute::UnusedFile,
        ) => LinkState::Likely,
        LinkOutcome::Unknown(_) => LinkState::Unknown,
        // A broker fetches nothing from itself, and its clients come another way.
        LinkOutcome::Blocked(_)
            if link.address.source == AddressSource::Broker && link.to == Some(link.from) =>
        {
            LinkState::Open
        }
        LinkOutcome::Blocked(
            LinkBarrier::Firewall(_) | LinkBarrier::AtOtherAddress(_) | LinkBarrier::BoundElsewhere(_),
        ) => LinkState::Suspect,
        LinkOutcome::Blocked(_) if !link.is_identified && link.address.source == AddressSource::Voter => {
            LinkState::Suspect
        }
        LinkOutcome::Blocked(_) => LinkState::Blocked,
    };
    SummarisedLink {
        from: link.from.node_ref,
        to: link.to.map(|node| node.node_ref),
        id: link.address.id,
        is_identified: link.is_identified,
        is_loopback: state == LinkState::Blocked && link.address.host().is_some_and(address::is_loopback),
        state,
    }
}

//! What the verdict keeps of a cluster's links while the findings are weighed.

use crate::base::prelude::*;
use kraftlint_model::network::links::{Barrier, Gap, Link, Links, Source, Way};

/// The same lists as in [`Links`], without their texts.
pub(crate) struct Wiring {
    pub(super) listed: Vec<Wire>,
    pub(super) initial: Vec<Wire>,
    pub(super) to_controllers: Vec<Wire>,
    pub(super) to_brokers: Vec<Wire>,
}

pub(super) struct Wire {
    pub(super) from: NodeRef,
    pub(super) to: Option<NodeRef>,
    /// The id of the voter.
    pub(super) id: Option<i32>,
    /// Otherwise `to` stands for any of the controllers.
    pub(super) is_identified: bool,
    /// The address only leads a node to itself.
    pub(super) is_loopback: bool,
    pub(super) state: State,
}

#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum State {
    Open,
    /// Open, unless a firewall, a second address or the network of the containers is in the way.
    Likely,
    Unknown,
    /// Something outside the files may lift the barrier.
    Suspect,
    Blocked,
}

impl Wiring {
    pub(crate) fn of(links: &Links<'_>) -> Wiring {
        let wires = |links: &[Link<'_>]| links.iter().map(wire).collect();
        Wiring {
            listed: wires(&links.listed),
            initial: wires(&links.initial),
            to_controllers: wires(&links.to_controllers),
            to_brokers: wires(&links.to_brokers),
        }
    }

    pub(super) fn listed_on(&self, node: &Node) -> &[Wire] {
        starting_at(&self.listed, node)
    }

    pub(super) fn initial_on(&self, node: &Node) -> &[Wire] {
        starting_at(&self.initial, node)
    }

    /// The way to the address that a controller of a dynamic quorum advertises.
    pub(super) fn to_controller(&self, node: &Node) -> Option<&Wire> {
        self.to_controllers
            .get(self.to_controllers.binary_search_by_key(&Some(node.at), |wire| wire.to).ok()?)
    }

    pub(super) fn to_broker(&self, node: &Node) -> Option<&Wire> {
        self.to_brokers.get(self.to_brokers.binary_search_by_key(&Some(node.at), |wire| wire.to).ok()?)
    }
}

fn starting_at<'w>(wires: &'w [Wire], node: &Node) -> &'w [Wire] {
    let start = wires.partition_point(|wire| wire.from < node.at);
    let end = wires.partition_point(|wire| wire.from <= node.at);
    wires.get(start..end).unwrap_or_default()
}

fn wire(link: &Link<'_>) -> Wire {
    let state = match link.way {
        Way::Reaches(..) => State::Open,
        Way::Unknown(Gap::Firewall(_) | Gap::SecondAddress(_) | Gap::UnusedFile) => State::Likely,
        Way::Unknown(_) => State::Unknown,
        // A broker fetches nothing from itself, and its clients come another way.
        Way::Blocked(_) if link.asked.source == Source::Broker && link.to == Some(link.from) => State::Open,
        Way::Blocked(Barrier::Firewall(_) | Barrier::AtOtherAddress(_) | Barrier::BoundElsewhere(_)) => {
            State::Suspect
        }
        Way::Blocked(_) if !link.is_identified && link.asked.source == Source::Voter => State::Suspect,
        Way::Blocked(_) => State::Blocked,
    };
    Wire {
        from: link.from.at,
        to: link.to.map(|node| node.at),
        id: link.asked.id,
        is_identified: link.is_identified,
        is_loopback: state == State::Blocked && link.asked.host().is_some_and(address::is_loopback),
        state,
    }
}

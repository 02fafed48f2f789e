//! The links between the nodes of a cluster: what happens when one connects to a controller, or to a broker.
//!
//! The address determines the route. A container's name on a shared network leads to its own ports. A machine's
//! address leads through a published port or a firewall, even for another service in the same file.
//!
//! The rules, the summary of a cluster and `kraftlint graph` all read the same links.

mod cluster_links;
mod host_comparison;
pub mod initial_voters;
mod intended_node;
pub mod link_address;
mod members;
mod peers;
mod published;
mod reachability;

use super::firewall::FirewallBlock;
use crate::Node;
use kraftlint_knowledge::kafka::listener::Listener;
use kraftlint_knowledge::kafka::voter::Voter;
use kraftlint_reading::container::PortMapping;

pub use cluster_links::ClusterLinks;
pub use link_address::{AddressSource, LinkAddress};
pub use peers::PeerIndex;

/// A connection from one node to one address.
#[derive(Clone, Copy)]
pub struct NodeLink<'m> {
    /// The node that connects. For an advertised address, this node represents all nodes that connect to it.
    pub from: &'m Node,
    /// The address that `from` connects to.
    pub address: LinkAddress<'m>,
    /// The intended target, if it is in the files.
    pub to: Option<&'m Node>,
    /// Whether the id or the address identifies `to`. Otherwise `to` represents any of the controllers.
    pub is_identified: bool,
    /// Where the connection ends.
    pub outcome: LinkOutcome<'m>,
}

impl<'m> NodeLink<'m> {
    /// What blocks the connection, if it is blocked.
    pub fn barrier(&self) -> Option<LinkBarrier<'m>> {
        let LinkOutcome::Blocked(barrier) = self.outcome else { return None };
        Some(barrier)
    }

    /// Whether the connection arrives at the machine of a container, and so needs a published port.
    pub fn needs_published_port(&self) -> bool {
        use LinkBarrier::{PublishedElsewhere, Unpublished, WrongPort};
        matches!(
            self.outcome,
            LinkOutcome::Reaches(_, Some(_))
                | LinkOutcome::Blocked(
                    Unpublished | PublishedElsewhere(_) | WrongPort { through: Some(_), .. }
                )
        )
    }
}

/// Where a connection ends.
#[derive(Clone, Copy)]
pub enum LinkOutcome<'m> {
    /// The connection reaches this listener of the intended node, through this port mapping if it needs one.
    Reaches(Listener<'m>, Option<&'m PortMapping>),
    /// The connection does not reach the intended listener.
    Blocked(LinkBarrier<'m>),
    /// The files do not say.
    Unknown(UnknownRoute<'m>),
}

/// What keeps a connection from reaching its listener. The variants are in the order in which a connection meets them.
#[derive(Clone, Copy)]
pub enum LinkBarrier<'m> {
    /// The address is `localhost`, and the node runs elsewhere.
    Localhost,
    /// Nothing in the project has this name.
    UnknownName,
    /// The node only has this name on networks that the caller is not on.
    NoSharedNetwork,
    /// The name belongs to this other node.
    OtherNode(&'m Node),
    /// The address belongs to `owner`, a node of another cluster.
    OtherCluster {
        owner: &'m Node,
        /// An address of the intended node that shows it to be on another machine than `owner`.
        own_address: Option<&'m str>,
    },
    /// The node is at the address of this other voter, as this listener shows.
    AtOtherVoter(Voter<'m>, Listener<'m>),
    /// The node has the address of this listener, and probably not the voter's as well.
    AtOtherAddress(Listener<'m>),
    /// A firewall on the target's machine blocks the port.
    Firewall(FirewallBlock<'m>),
    /// The address is a machine's, and the container does not publish this port there over TCP.
    Unpublished,
    /// This entry publishes the port, but on another address of the machine.
    PublishedElsewhere(&'m PortMapping),
    /// The port leads into the node, but not to the right listener.
    WrongPort {
        /// The mapping that publishes the port, and the container port that it leads to.
        through: Option<(&'m PortMapping, u16)>,
        /// The listener that has the port instead, if any.
        listener: Option<Listener<'m>>,
    },
    /// This listener has the port, but only on loopback.
    BoundToLoopback(Listener<'m>),
    /// This listener has the port, but on another address.
    BoundElsewhere(Listener<'m>),
}

impl LinkBarrier<'_> {
    /// Whether the host is wrong, as opposed to the port or the route to it.
    pub fn is_about_host(&self) -> bool {
        use LinkBarrier::*;
        matches!(
            self,
            Localhost
                | UnknownName
                | NoSharedNetwork
                | OtherNode(_)
                | OtherCluster { .. }
                | AtOtherVoter(..)
                | AtOtherAddress(_)
        )
    }
}

/// Why a connection cannot be followed to its end.
#[derive(Clone, Copy)]
pub enum UnknownRoute<'m> {
    /// A part of the address is unknown.
    Address,
    /// The node is not in the files.
    Node,
    /// The node's listeners are unknown.
    Listeners,
    /// The ports that the node's container publishes are unknown.
    Ports,
    /// A proxy, a Service or a name server decides where the address leads.
    Forwarded,
    /// The caller is a property file next to the containers, which may be unused and does not show where it runs.
    UnusedFile,
    /// The node has this other address, but may have both.
    SecondAddress(&'m str),
    /// This listener is bound to another address, which may stand for the same interface.
    Interface(Listener<'m>),
    /// A firewall may block the connection, but the files do not prove it.
    Firewall(FirewallBlock<'m>),
}

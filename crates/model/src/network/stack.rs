//! The kinds of network stack that a node can run in.

use crate::table::{DeploymentRef, ProcessRef};

/// The network stack of a node.
#[derive(Debug, Clone, PartialEq, Eq, Hash)]
pub enum NetworkStack {
    /// A container with its own addresses and ports.
    Container,
    /// The host's network stack, which all services of the project with host networking share.
    HostOfProject(DeploymentRef),
    /// The network stack of an unknown host.
    UnknownHost,
    /// The host with this name, as proved by a command in a script or by a placement constraint of Swarm.
    Host(String),
    /// The network stack of another service, as with `network_mode: service:NAME`.
    SharedWith(ProcessRef),
    /// The files do not show which network stack the node uses.
    Unknown,
}

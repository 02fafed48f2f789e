//! The kinds of network stack that a node can run in.

use crate::table::{DeploymentRef, ProcessRef};

/// The network stack of a node.
#[derive(Debug, Clone, PartialEq, Eq, Hash)]
pub enum NetworkStack {
    /// A container with its own addresses and ports.
    Container,
    /// The host's, shared by all services of the project that use it.
    HostOfProject(DeploymentRef),
    /// The host's, but it is unknown which host that is.
    SomeHost,
    /// The host with this name, as proved by a command in a script or by a placement constraint of Swarm.
    Host(String),
    /// Another service's.
    Of(ProcessRef),
    /// Unknown.
    Unknown,
}

//! Network reachability. `node_links` traces the connections between nodes, and `client_connections` those from clients to brokers.

pub mod client_connections;
pub mod firewall;
pub mod node_links;
pub(crate) mod places;
mod shared_machine;
pub(crate) mod stack;

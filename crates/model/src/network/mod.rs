//! Who can reach whom. `links` has the connections between nodes, and `connections` those from clients to brokers.

pub mod connections;
pub mod firewall;
pub mod links;
pub(crate) mod places;
mod shared_machine;
pub(crate) mod stack;

//! Where nodes run, and how they are reached: names, addresses, ports and hosts.

mod addresses;
mod generated_names;
mod hosts;
pub(crate) mod index;
mod lookup;
mod names;
mod network_index;
mod networks;
mod port_variables;
mod ports;
mod service_names;
mod variants;

pub use names::ResolvedHost;
pub use ports::{HostPortTarget, is_loopback_only};

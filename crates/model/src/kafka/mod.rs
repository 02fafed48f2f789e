//! Kafka servers: their settings, quorum, authentication and releases.

mod dynamic_settings;
pub(crate) mod jaas_file;
pub(crate) mod login;
mod machine;
pub(crate) mod node;
pub(crate) mod node_names;
pub mod quorum;
mod release;
pub(crate) mod release_evidence;
mod siblings;

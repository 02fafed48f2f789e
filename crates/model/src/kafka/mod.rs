//! Kafka servers: their settings, roles, listeners, quorum, authentication and releases.

mod dynamic_settings;
pub(crate) mod jaas_file;
pub(crate) mod listeners;
pub(crate) mod login;
mod machine;
pub(crate) mod meta_properties;
pub(crate) mod node;
pub(crate) mod node_names;
pub mod quorum;
mod release;
pub(crate) mod release_evidence;
mod roles;
mod security_protocol;
pub(crate) mod setting_lookup;
mod settings;
mod siblings;

//! Kafka itself: its releases, its keys and the grammar of its values, independent of any files.
//!
//! The rules in the package `checks` compare the settings of different nodes.

pub mod accepted_values;
pub mod address;
pub(crate) mod base64;
pub mod catalog;
pub mod class;
pub mod cluster_id;
pub mod data_keys;
mod documentation;
mod double;
pub mod duration;
pub mod full_width;
pub mod history;
pub mod hosted;
pub mod jaas;
pub mod jaas_section;
pub mod java;
pub mod list;
pub mod listener;
pub mod mention;
pub mod newer;
pub mod pem;
pub mod placeholder;
pub mod principal;
mod protocol_version;
pub mod provider;
pub mod role;
pub mod setting;
pub mod spelling;
pub mod storage_tool;
pub mod synonyms;
pub mod trust_store;
mod validator;
mod validator_text;
pub mod version;
pub mod voter;

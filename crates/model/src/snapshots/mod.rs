//! What the user has saved from a running cluster: the files of its nodes, and the output of Kafka's tools.

pub mod cluster_state;
pub mod nodes;

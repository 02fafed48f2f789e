//! Facts about third-party software: Kafka, its container images, the programs that run next to it, Kubernetes, Helm and the shell.
//!
//! This package knows nothing about the user's setup. The packages `load` and `checks` apply these facts to the user's files.

pub mod bitnami_chart;
pub mod certificate;
pub mod field_names;
pub mod helm;
pub mod image;
pub mod java;
pub mod kafka;
pub mod kubernetes;
pub mod neighbour;
pub mod schema;
pub mod script;
pub mod secret;
pub mod spelling;
pub mod strimzi;
pub mod version_number;

//! Checks that are about one platform, and not about Kafka.

pub(crate) mod ansible;
pub(crate) mod docker;
pub(crate) mod kubernetes;

//! Checks that are about one platform, and not about Kafka.

pub(super) mod kubernetes;

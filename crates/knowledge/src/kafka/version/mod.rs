//! Kafka releases, sets of them, and the version numbers that name them.

mod named;
mod set;

pub use named::NamedReleases;
pub(super) use named::{CONFLUENT_AHEAD, OLDEST_MAINTAINED, stand_in_for};
pub use set::{KafkaRelease, VersionNumbers, VersionSet, with_kraft};

//! Parses the saved output of Kafka's command-line tools, which `--state` reads as a snapshot of a running cluster.
//!
//! The output has no date, and omits what its user was not authorised to see. So anything that is missing from it is unknown.
//!
//! Sources: `TopicCommand`, `ConfigCommand`, `MetadataQuorumCommand` and `FeatureCommand` of Kafka 3.3 to 4.4.

mod configs;
mod facts;
mod flaw;
mod output;
mod quorum;
mod slice;
mod topics;

pub use facts::{
    BrokerState, ClusterState, PartitionState, QuorumState, StateNumber, StateValue, TopicSettings,
    TopicState, VoterState,
};
pub use flaw::StateFlaw;
pub use output::parse;

//! The saved output of Kafka's own tools: what a cluster was like when somebody asked it.
//!
//! It has no date, and lacks what its user had no right to see. So what is not here is unknown.
//!
//! Sources: `TopicCommand`, `ConfigCommand`, `MetadataQuorumCommand` and `FeatureCommand` of Kafka 3.3 to 4.4.

mod configs;
mod facts;
mod flaw;
mod line;
mod output;
mod quorum;
mod topics;

pub use facts::{Broker, Number, Partition, Quorum, State, Topic, TopicSettings, Value, Voter};
pub use flaw::Flaw;
pub use output::parse;

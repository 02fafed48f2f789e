//! kraftlint reads everything that configures an Apache Kafka cluster in KRaft mode. Before anything starts, it
//! reports which node would fail to start, which could not join the cluster, what would lose data, and which
//! settings do not do what they say.
//!
//! [`lint`] is the whole program. It reads through a [`source::Files`], the disk or a map in memory, and never fails: invalid input
//! leads to findings. [`output`] writes its report in any format.
//!
//! ```
#![doc = include_str!("../examples/library.rs")]
//! ```

pub mod cli;
pub mod fix;
mod ignore;
mod input;
mod key_names;
mod library;
mod lsp;
mod members;
pub mod output;
pub mod pages;
mod plan;
pub mod upgrade;

pub use engine::{diagnostic, image, script};
pub use library::{cluster, kafka, lint, report, rules, settings};
pub use reading::{compose, dotenv, interpolate, properties, source, text, yaml};

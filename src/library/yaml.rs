//! YAML as a tree of nodes with their byte ranges.
//!
//! New programs should not start with this module, but with [`lint`](crate::lint).

pub use reading::yaml::{Entry, Kind, NodeId, Plain, Problem, Style, Tree, count_events, parse, plain};

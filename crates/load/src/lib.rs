//! Builds the model from the user's files: finds the files, works out what runs where, and groups the nodes into clusters.
//!
//! [`load`], in `phases.rs`, runs the phases of loading, roughly in the order in which their modules are declared in `lib.rs`. Each
//! module may only use the modules above it, which a test enforces.
//!
//! `select` decides whether a property file is used, and `group` decides which nodes form a cluster.

// The order of these declarations matters. The blank lines keep rustfmt from sorting them.
mod options;

mod shared;

mod select;

mod platform;

mod nodes;

mod compose_starts;

mod group;

mod uncertainty;

mod clients;

mod diff;

mod phases;

pub use options::{FolderOptions, LoadOptions};
pub use phases::load;
pub use select::discover::reports::is_report;
pub use uncertainty::test_data::is_in_data_folder;

//! Builds the model from the user's files: finds the files, works out what runs where, and groups the nodes into clusters.
//!
//! Start with `load_view` in `phases.rs`, which runs the phases of loading. Here and in the folders of the phases, each module may only
//! use those declared above it, which a test enforces.

// The order of these declarations matters. The blank lines keep rustfmt from sorting them.
mod options;

mod shared;

mod select;

mod platform;

mod nodes;

mod compose_starts;

mod clusters;

mod uncertainty;

mod clients;

mod diff;

mod phases;

mod views;

pub use options::{FolderOptions, LoadOptions};
pub use select::discover::reports::is_report;
pub use uncertainty::test_data::is_in_data_folder;
pub use views::load;

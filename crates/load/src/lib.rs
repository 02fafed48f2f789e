//! Builds the model from the user's files: finds the files, works out what runs where, and groups the nodes into clusters.
//!
//! [`load`], in `phases.rs`, runs the phases of loading, roughly in the order in which their modules are declared in `lib.rs`. Each
//! module may only use the modules above it, which a test enforces.
//!
//! `select` decides whether a property file is used, and `group` decides which nodes form a cluster.

// The order of these declarations matters. The blank lines keep rustfmt from sorting them.
mod options;

mod shared;

mod partial_input;

mod discover;

mod select;

mod platform;

mod container;

mod host;

mod saved_nodes;

mod setup_scripts;

mod example_variables;
mod hole_sources;
mod project_names;
mod release;
mod start_environments;
mod unknown_variables;
mod working_directories;

mod application;

mod referenced_paths;

mod unread;

mod group;

mod overlooked_nodes;

mod commands;

mod doubts;

mod test_data;

mod size_limits;

mod source_files;

mod deploy_effects;
mod deploys;

mod node_inputs;

mod saved_state;

mod phases;

pub use discover::reports::is_report;
pub use options::{Local, Options};
pub use phases::load;
pub use test_data::is_in_data_folder;

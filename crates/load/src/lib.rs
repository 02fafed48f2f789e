//! From files to the model. [`load`] runs the stages, in the order of this list. Each module may only use those above it.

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

mod project_names;
mod release;
mod start_environments;
mod unknown_variables;

mod application;

mod referenced_paths;

mod unread;

mod group;

mod overlooked_nodes;

mod commands;

mod doubts;

mod test_data;

mod size_limits;

mod deploy_effects;

mod node_inputs;

mod saved_state;

mod phases;

pub use options::{Local, Options};
pub use phases::load;
pub use test_data::is_in_data_folder;

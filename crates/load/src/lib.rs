//! From files to the model. [`load`] runs the stages, in the order of this list. Each module may only use those above it.

mod options;

mod shared;

mod caveats;

mod discover;

mod select;

mod platform;

mod container;

mod host;

mod finished;

mod setup_scripts;

mod project_names;
mod release;
mod start_environments;
mod unknown_variables;

mod application;

mod paths;

mod unread;

mod group;

mod account;

mod commands;

mod doubts;

mod test_data;

mod size_limits;

mod handling;

mod inputs;

mod state;

mod stages;

pub use options::{Local, Options};
pub use stages::load;
pub use test_data::is_in_data_folder;

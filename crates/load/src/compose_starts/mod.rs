//! Works out how each Compose project is started: under which name, in which folder, and with which variables.

pub(crate) mod fresh_checkouts;
pub(crate) mod project_names;
pub(crate) mod start_environments;
pub(crate) mod unknown_variables;
pub(crate) mod working_directories;

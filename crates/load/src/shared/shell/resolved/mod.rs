//! Works out which program each command of a shell runs, on which host, in which folder and with which exported variables.

mod bare;
pub(crate) mod exports;
mod functions;
pub(crate) mod inherited;
pub(crate) mod make;
mod shell_exports;
mod shells;
pub(crate) mod sourced;
pub(crate) mod variables;
mod working_directory;
mod yaml_names;

pub(crate) use bare::BareCommand;
pub(crate) use functions::commands_as_called;
pub(crate) use shells::{ResolvedCommand, commands_of, stays_in_folder};
pub(crate) use working_directory::{ShellDirectory, is_on_host, path_on_host};

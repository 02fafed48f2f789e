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

pub(crate) use bare::UnwrappedCommand;
pub(crate) use functions::resolve_commands_with_callers;
pub(crate) use shells::{ResolvedCommand, resolve_commands, stays_in_folder};
pub(crate) use working_directory::{ShellDirectory, is_on_host, resolve_shell_path};

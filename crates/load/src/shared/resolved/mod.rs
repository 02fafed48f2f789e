//! Works out which program each command of a shell runs, on which host, in which folder and with which exported variables.

mod bare;
pub(crate) mod exports;
mod folder;
pub(crate) mod inherited;
mod shells;
pub(crate) mod sourced;
pub(crate) mod variables;

pub(crate) use bare::BareCommand;
pub(crate) use folder::{Folder, is_on_host, path_on_host};
pub(crate) use shells::{ResolvedCommand, commands_of, stays_in_folder};

//! Lists the commands in each routine that run Compose, another script or a make target.
//!
//! All code that needs to know how Compose is called reads this list, so that it agrees on the files, variables and project names.

mod action;
mod call;
mod callees;
mod copied_folders;
mod finder;
mod inputs;
mod routine_calls;
mod running_projects;

pub(crate) use action::{CalledRoutine, RoutineAction};
pub(crate) use call::{ComposeCall, PassedEnvironment};
pub(crate) use callees::resolve_written_path;
pub(crate) use finder::ComposeCallFinder;
pub(crate) use routine_calls::RoutineCalls;

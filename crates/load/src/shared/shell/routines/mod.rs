//! Splits scripts, systemd units, makefiles and pipelines into routines: sequences of commands that run in one go.

mod from_makefile;
mod from_script;
mod from_yaml;
mod routine;
mod session;

pub(crate) use from_makefile::targets;
pub(crate) use from_script::{unit, whole};
pub(crate) use from_yaml::{has_own_docker, in_yaml};
pub(crate) use routine::{Routine, RoutinePurpose, has_word};
pub(crate) use session::{RoutineStep, ShellSession};

/// The environment variable that sets the name of a Compose project.
// RENAME PROJECT_NAME_VARIABLE
pub(crate) const PROJECT_NAME: &str = "COMPOSE_PROJECT_NAME";

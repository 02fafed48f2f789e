//! Splits scripts, systemd units, makefiles and pipelines into routines: sequences of commands that run in one go.

mod from_makefile;
mod from_script;
mod from_yaml;
mod routine;
mod session;

pub(crate) use from_makefile::from_make_targets;
pub(crate) use from_script::{from_shell_script, from_systemd_unit};
pub(crate) use from_yaml::{from_yaml_documents, has_disposable_docker};
pub(crate) use routine::{Routine, RoutinePurpose, is_deployment_name, name_has_any_word, split_camel_case};
pub(crate) use session::{RoutineStep, ShellSession};

/// The environment variable that sets the name of a Compose project.
pub(crate) const PROJECT_NAME_VARIABLE: &str = "COMPOSE_PROJECT_NAME";

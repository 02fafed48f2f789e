//! The commands that may lead to Compose: a call of Compose itself, or of another script or make target.

use super::call::{ComposeCall, PassedEnvironment};

/// A command that runs Compose, or runs another routine that may do so.
pub(crate) enum RoutineAction {
    Compose(Box<ComposeCall>),
    /// Runs another routine, as `./deploy.sh` and `make up` do.
    Run(CalledRoutine, PassedEnvironment),
}

impl RoutineAction {
    /// Returns the environment that the command passes to Compose or to the called routine.
    pub(crate) fn environment(&self) -> &PassedEnvironment {
        match self {
            RoutineAction::Compose(call) => &call.environment,
            RoutineAction::Run(_, environment) => environment,
        }
    }
}

/// A routine that another one runs.
#[derive(PartialEq, Eq, Hash)]
pub(crate) enum CalledRoutine {
    /// The make target with this name.
    Target(String),
    /// The script with this path.
    Script(String),
}

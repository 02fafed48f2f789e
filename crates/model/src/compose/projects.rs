//! How the Compose projects of a run are started, and where their variables come from.

use super::launch::ProjectLaunch;
use super::project_name::ProjectName;
use super::stage::Stages;
use super::unknown_variable::UnknownVariable;
use crate::scripts::files::ComposeUpCall;
use crate::table::DeploymentRef;
use kraftlint_reading::hash::{HashMap, HashSet};
use kraftlint_reading::source::{FileId, Span};

/// Facts about all Compose projects of a run, collected by the loader.
#[derive(Debug, Default)]
pub struct ComposeFacts {
    /// The `docker compose up` commands found in CI pipelines.
    pub starts_in_jobs: Vec<ComposeUpCall>,
    /// The different ways in which the Compose files are started.
    pub stages: Stages,
    /// How scripts, units and pipelines start each Compose project, and what their commands do to its disks.
    pub launches: HashMap<DeploymentRef, ProjectLaunch>,
    /// The name under which each Compose project runs.
    pub project_names: HashMap<DeploymentRef, ProjectName>,
    /// The examples that were read in place of a missing `.env`.
    pub dotenv_examples: HashSet<FileId>,
    /// Whether some values in `dotenv_examples` are treated as unknown, because each host is meant to fill in its own.
    pub has_unknown_example_values: bool,
    /// The lines of compose files that use a variable. Only collected if there are `dotenv_examples`.
    pub lines_with_variables: HashSet<(FileId, usize)>,
    /// The variables without a known value, by the spans that use them in a node id, a cluster id or a list of controllers.
    pub unknown_variables: HashMap<Span, UnknownVariable>,
}

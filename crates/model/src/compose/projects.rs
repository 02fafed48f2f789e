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
    /// For each project, the indexes of the services with an `env_file` that look like nodes, even if only that file can tell.
    pub likely_nodes_with_env_file: HashMap<DeploymentRef, Vec<usize>>,
    /// The examples that were read in place of a missing env file, each with the path of that file.
    pub env_examples: HashMap<FileId, String>,
    /// Whether some values in `env_examples` are treated as unknown, because each host is meant to fill in its own.
    pub has_unknown_example_values: bool,
    /// The lines of compose files that use a variable. Only collected if the run uses an example.
    pub lines_with_variables: HashSet<(FileId, usize)>,
    /// The GitHub jobs that certainly start a project without its missing env file. Only collected if that has an example.
    pub fresh_checkouts: Vec<FreshCheckout>,
    /// The variables without a known value, by the spans that use them in a node id, a cluster id or a list of controllers.
    pub unknown_variables: HashMap<Span, UnknownVariable>,
}

/// An env file that does not exist, but has an example.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct MissingEnvFile {
    /// The path of the missing file.
    pub path: String,
    /// The path of the example.
    pub example: String,
}

/// A start of a Compose project in a new checkout, which has no untracked files such as `.env`.
#[derive(Debug)]
pub struct FreshCheckout {
    /// The project that is started.
    pub project: DeploymentRef,
    /// The `docker compose up` command.
    pub command: Span,
    /// The lines of the project's compose files with variables that the job does not supply.
    pub lines: HashSet<(FileId, usize)>,
}

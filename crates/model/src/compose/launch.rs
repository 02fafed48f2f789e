//! How the scripts, units and pipelines of a repository start a Compose project, or deploy it to Swarm as a stack.

use std::sync::Arc;

use kraftlint_reading::compose::ComposeOnlyPart;
use kraftlint_reading::hash::HashMap;
use kraftlint_reading::source::Span;
use kraftlint_reading::text::Text;

/// The commands that start one Compose project, and their options.
#[derive(Debug, Default)]
pub struct ProjectLaunch {
    /// The project's first file and its host, which identify the project in another revision.
    pub key: String,
    /// The options with which the project was read.
    pub options: StartOptions,
    /// The word `up` in each command that leaves exactly this project running.
    pub up_commands: Vec<Span>,
    /// Each `docker compose up` of the project's files. Only collected when two revisions are compared.
    pub starts: Vec<LaunchCommand>,
}

/// The command-line options that decide which volumes and host folders a project mounts. Their values may be partly unknown.
#[derive(Debug, Clone, Default, PartialEq, Eq, Hash)]
pub struct StartOptions {
    /// `-p`, or `COMPOSE_PROJECT_NAME`.
    pub name: Option<String>,
    /// The paths that `--env-file` leads to.
    pub env_files: Vec<String>,
}

/// The volume or host folder behind each mount, by its service and its target.
pub type MountedDisks = HashMap<(String, String), String>;

/// One `docker compose up`.
#[derive(Debug)]
pub struct LaunchCommand {
    /// The script, unit, job or make target that contains the command.
    pub routine: String,
    /// The word `up`.
    pub place: Span,
    pub options: StartOptions,
    /// The options as they are written in the command, such as `-p prod`.
    pub written_options: String,
    /// False if the command starts the same files for another host or stage.
    pub is_for_this_project: bool,
    /// The env files of the command that are not in the repository. `disks` does not show what they change.
    pub unread_env_files: Vec<String>,
    /// The disks that the services mount when this command starts them.
    pub disks: Arc<MountedDisks>,
}

/// A `docker stack deploy`.
#[derive(Debug)]
pub struct StackDeploy {
    /// The whole command.
    pub span: Span,
    /// The word `deploy`.
    pub verb: Span,
    /// The name of the stack, if all commands for the project agree on it. It may have holes.
    pub name: Option<String>,
    /// Whether the command cannot be repeated on its own: it gets the output of another program, such as `docker compose config`, or its
    /// file is not parsed.
    pub needs_script: bool,
    /// Whether the command gets the files of this project, or Compose's output for them. Otherwise its script only mentions them.
    pub is_certain: bool,
    /// Whether another command starts the same project with Compose, and not only for a test.
    pub is_also_for_compose: bool,
    /// Each use of a variable that the `.env` beside the project sets, if the command does not get that file's values.
    pub unloaded_dotenv_variables: Vec<(String, Span)>,
    /// The parts of the project's files that the command rejects or misreads.
    pub unsupported_parts: Vec<ComposeOnlyPart>,
    /// The `docker compose config` whose output the command gets without any edit.
    pub unedited_config: Option<Span>,
    /// The options of services that Swarm ignores.
    pub ignored_options: Vec<IgnoredOption>,
}

/// An option of a service that Swarm ignores.
#[derive(Debug)]
pub struct IgnoredOption {
    /// The position of the service in its project.
    pub process: usize,
    pub key: IgnoredKey,
    pub value: Text,
}

/// The key of an [`IgnoredOption`].
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum IgnoredKey {
    /// `container_name`
    ContainerName,
    /// `ipv4_address`
    Address,
    /// `network_mode: host`
    NetworkMode,
}

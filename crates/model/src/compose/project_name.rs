//! The name under which a Compose project runs, which Compose uses as the prefix of its volumes, networks and containers, and
//! the directories in which it runs.

use kraftlint_reading::source::Span;

/// The name under which a Compose project runs. Only determined when two revisions are compared, for projects that have nodes.
#[derive(Debug, Clone)]
pub struct ProjectName {
    /// The likeliest name; `None` if there is not even a guess.
    pub name: Option<String>,
    pub source: NameSource,
    /// Whether an env file that was not read, or a `-p` that was not followed, may give the project another name.
    pub may_be_replaced: bool,
    /// Whether the project's files use `${COMPOSE_PROJECT_NAME}` in other names.
    pub is_interpolated: bool,
    /// What `${PWD}` stands for in the project's files.
    pub working_directory: WorkingDirectory,
    /// Where the project runs, if a script shows that.
    pub host_launch: Option<HostLaunch>,
}

impl ProjectName {
    /// Returns `true` if the project may run under another name.
    pub fn is_guess(&self) -> bool {
        self.name.is_none() || self.source == NameSource::LocalFolder || self.may_be_replaced
    }

    /// Returns `true` if `fixed_name`, which the files give to a volume or a container, depends on a guessed project name.
    pub fn is_guessed_in(&self, fixed_name: &str) -> bool {
        self.is_guess()
            && self.is_interpolated
            && self.name.as_ref().is_none_or(|name| fixed_name.contains(name))
    }
}

/// Where the name of a project comes from.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum NameSource {
    /// `-p`, `COMPOSE_PROJECT_NAME` or `name:`.
    Stated,
    /// The project's folder on the host.
    HostFolder,
    /// The project's folder among the checked files. The folder on the host may have any name.
    LocalFolder,
}

/// The directory in which Compose runs for a project.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum WorkingDirectory {
    /// The files of the project do not use `${PWD}`.
    Unused,
    /// The folder of the project, because nothing suggests another one.
    ProjectFolder,
    /// Something names the project from outside its folder, as in `docker compose -f ops/compose.yml up`.
    Unknown,
}

/// A `docker compose up` on a host. Its paths are those on the host, and may have holes.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct HostLaunch {
    /// The project directory.
    pub folder: String,
    /// Where a script names the project directory: in a `cd`, or else in the command itself.
    pub place: Span,
    /// Where the command runs.
    pub working_directory: String,
    /// The options `-p`, `-f`, `--project-directory` and `--env-file`, with their values.
    pub options: Vec<(&'static str, String)>,
}

impl HostLaunch {
    /// The values of an option.
    pub fn values(&self, option: &str) -> impl Iterator<Item = &str> {
        self.options.iter().filter(move |(name, _)| *name == option).map(|(_, value)| value.as_str())
    }
}

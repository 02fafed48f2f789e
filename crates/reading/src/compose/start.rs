//! Describes the *starts* of a Compose project. A start is one way to run it: the files, env files and variables of a
//! `docker compose up`, either found in the repository or inferred.

use super::options::ProjectSpec;
use super::project::ComposeProject;
use crate::by_name;
use crate::source::{FileId, Sources, Span};
use crate::text::Text;

/// The inputs of one `docker compose up` or `docker stack deploy`, and what is known about that command.
#[derive(Debug, Clone, Default)]
pub struct ComposeStart {
    /// What shows that the project is started this way.
    pub evidence: StartEvidence,
    /// The project directory.
    pub folder: String,
    /// The folder in which Compose runs, if the `.env` in that folder names the compose files.
    pub working_directory: Option<String>,
    /// The compose files, in merge order.
    pub files: Vec<FileId>,
    /// The env files that are read in place of `.env`, as with `--env-file`.
    pub env_files: Vec<String>,
    /// Every `--env-file` of the command, including files that do not exist. Unknown parts of a path are holes.
    pub named_env_files: Vec<String>,
    /// Whether the last of `env_files` belongs to one host. It then also stands in for a service's `env_file` that is
    /// called `.env` or has a variable in its name.
    pub has_host_env_file: bool,
    /// The names and values of the shell variables that the compose files use.
    pub variables: Vec<(Text, Text)>,
    /// The values of `--profile`. The services of other profiles are still read.
    pub profiles: Vec<String>,
    /// The path of the file that contains the command, and the make target or CI job in that file.
    pub routine: Option<(String, String)>,
    /// The span of the word `up`, if the command was parsed rather than found by a text search.
    pub verb_span: Option<Span>,
    /// The services that the command names. Compose starts them regardless of their profiles.
    pub services: Vec<String>,
    /// The span of the first `up` in a series of commands in one script, whose containers all run at the same time.
    pub series_start: Option<Span>,
    /// Whether the shell may get more variables from a source that was not read.
    pub may_have_unread_variables: bool,
    /// Whether the command names no files, and may get a `COMPOSE_FILE` or an override file that was not read.
    pub may_lack_files: bool,
    /// The containers that the command creates.
    pub created_containers: CreatedContainers,
    /// Whether the command is `docker stack deploy`.
    pub is_stack_deploy: bool,
    /// Whether the project's `.env` is ignored. Unlike Compose, `docker stack deploy` does not load that file.
    pub skips_dotenv: bool,
    /// Whether the lines of an `env_file` reach the container as written, because only `docker stack deploy` starts the files.
    pub has_raw_env_files: bool,
    /// The variables that `docker stack deploy` gets with an unknown value, for example from a CI system.
    pub unknown_variables: Vec<String>,
    /// Whether the command may start the project somewhere other than on a developer's machine.
    pub is_remote: bool,
    /// The machines that the command reaches through `ssh`, `--context` or the like, outermost first. Names may have holes.
    pub hosts: Vec<String>,
    /// Whether the command only appears in a sentence or a comment.
    pub is_in_prose: bool,
    /// Whether the command is in a test, which throws the containers away.
    pub is_in_test: bool,
    /// Whether one of the overlays is a *trial overlay*: one for development, debugging, tests, CI or staging.
    pub has_trial_overlay: bool,
    /// Whether no command shows this start, but the files would be started this way if they had no trial overlays.
    pub is_assumed: bool,
    /// Whether this assumed start only runs with an env file of its own, because `COMPOSE_FILE` in `.env` adds an overlay.
    pub is_replaced_by_dotenv: bool,
}

impl ComposeStart {
    /// Returns a start with the files and folders of `project`, and no options.
    pub fn from_project(project: &ComposeProject, evidence: StartEvidence) -> ComposeStart {
        ComposeStart {
            evidence,
            folder: project.folder.clone(),
            working_directory: project.start_folder.clone(),
            files: project.files.clone(),
            ..ComposeStart::default()
        }
    }

    /// Returns `true` if the start has env files or shell variables.
    pub fn has_env_files_or_variables(&self) -> bool {
        !self.env_files.is_empty() || !self.variables.is_empty()
    }

    /// Returns the last missing `--env-file`, and the env files before it, whose values it may override.
    ///
    /// Returns `None` unless some env files were read, and the command names all of them.
    pub fn missing_env_file(&self) -> Option<(&str, &[String])> {
        let named = &self.named_env_files;
        if self.env_files.is_empty() || !self.env_files.iter().all(|file| named.contains(file)) {
            return None;
        }
        let position = named.iter().rposition(|file| !self.env_files.contains(file))?;
        Some((named.get(position)?, named.get(..position)?))
    }

    /// Returns the env files that were read, together with any that are missing beside them.
    pub fn needed_env_files(&self) -> &[String] {
        if self.missing_env_file().is_some() { &self.named_env_files } else { &self.env_files }
    }

    /// Returns `true` if the start gets values from the file at `path`, by `--env-file` or through the shell.
    pub fn gets_values_from(&self, path: &str, sources: &Sources) -> bool {
        self.env_files.iter().any(|file| file == path)
            || self.variables.iter().any(|(name, _)| sources.name(name.file()) == path)
    }

    /// Returns what the loader needs to read the project of this start.
    pub(super) fn spec(&self) -> ProjectSpec {
        ProjectSpec {
            folder: self.folder.clone(),
            start_folder: self.working_directory.clone(),
            files: self.files.clone(),
            env_files: self.env_files.clone(),
            shell_variables: self.variables.clone(),
            unknown_variables: self.unknown_variables.clone(),
            is_for_host: self.has_host_env_file,
            skips_dotenv: self.skips_dotenv,
            has_raw_env_files: self.has_raw_env_files,
            ..ProjectSpec::default()
        }
    }
}

/// The containers that a command creates.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq)]
pub enum CreatedContainers {
    /// The named services and their dependencies, or all services if none is named.
    #[default]
    WithDependencies,
    /// Only the named services, as with `--no-deps`.
    OnlyNamed,
    /// No container at all, as with `logs`, or none that is a Kafka node.
    Nothing,
}

/// What shows that a project is started in a certain way, from the strongest evidence to the weakest.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq, PartialOrd, Ord)]
pub enum StartEvidence {
    /// The user names the files, with `-f` or in a `[[project]]`.
    User,
    /// `COMPOSE_FILE` in a `.env` names the files.
    Dotenv,
    /// A script, a makefile, a unit or a pipeline runs the command.
    Command,
    /// A guide contains the command, or the files match a path with a variable.
    Described,
    /// A test, a variable or a command such as `logs` names the files.
    Mentioned,
    /// Compose finds the files by itself, or they complete each other.
    #[default]
    Stacked,
    /// An overlay or env file is named after one of several stages, such as `compose.prod.yml`, or overlays are assumed on a base that
    /// is for production.
    StageName,
    /// An overlay contradicts another one, so the two are treated as alternatives.
    Rival,
    /// The base file works without its overlays, and no command shows the full list of files.
    BaseAlone,
    /// No command shows the start. It uses the values in `.env` and the defaults, which every known start replaces.
    Plain,
}

impl StartEvidence {
    /// Returns `true` if the user, a `.env` or a command that creates containers shows the start.
    pub fn is_proved(self) -> bool {
        self < StartEvidence::Mentioned
    }

    /// Returns `true` if the start is only inferred from the names and contents of the files.
    pub fn is_guess(self) -> bool {
        self >= StartEvidence::Stacked
    }
}

/// The starts that one project represents. They all result in the same Kafka nodes.
#[derive(Debug, Clone, Default)]
pub struct ComposeStarts {
    /// The starts, or none if nothing names the files. The project was read with the env files and variables of the first.
    pub all: Vec<ComposeStart>,
    /// The files that are only guessed to be used together.
    pub guessed_files: Vec<FileId>,
    /// The files that would be separate projects if no command combined them.
    pub independent_files: Vec<FileId>,
    /// Whether this is the only project of its files, and they have unset variables without its env files.
    pub needs_env_files: bool,
    /// Whether there are commands that start the base, and each of them adds an overlay.
    pub always_has_overlay: bool,
    /// The profiles that the user or `COMPOSE_PROFILES` had enabled when the project was read.
    pub selected_profiles: Vec<String>,
    /// The services whose name may resolve to their containers in Swarm, as with `endpoint_mode: dnsrr`.
    pub services_without_load_balancer: Vec<String>,
}

impl ComposeStarts {
    /// Returns the first start, with whose values the project was read, if every start has a missing env file.
    pub fn start_with_missing_env_file(&self) -> Option<&ComposeStart> {
        self.all.first().filter(|_| self.all.iter().all(|start| start.missing_env_file().is_some()))
    }

    /// Returns `true` if the project was read with [raw env files](ComposeStart::has_raw_env_files).
    pub fn has_raw_env_files(&self) -> bool {
        self.all.first().is_some_and(|start| start.has_raw_env_files)
    }

    /// Returns `true` if the project only exists because of an [assumed](ComposeStart::is_assumed) start.
    pub fn is_assumed(&self) -> bool {
        self.all.iter().any(|start| start.is_assumed)
            && self.all.iter().all(|start| start.is_assumed || start.evidence == StartEvidence::BaseAlone)
    }

    /// Returns the strongest evidence of any start, or [`StartEvidence::Stacked`] if there are no starts.
    pub fn strongest_evidence(&self) -> StartEvidence {
        self.all.iter().map(|start| start.evidence).min().unwrap_or_default()
    }
}

/// Returns the last word of a path or name that names a stage, in lower case: `prod` for `compose.Prod.yml`.
pub fn stage_in_name(name: &str) -> Option<String> {
    name.rsplit(|c: char| !c.is_ascii_alphanumeric())
        .find(|word| by_name::is_stage(word))
        .map(str::to_ascii_lowercase)
}

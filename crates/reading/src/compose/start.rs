//! One way to start compose files, and how it is known.

use super::options::ProjectSpec;
use super::project::ComposeProject;
use crate::by_name;
use crate::source::{FileId, Sources, Span};
use crate::text::Text;

/// What one `docker compose up` gets.
#[derive(Debug, Clone, Default)]
pub struct ComposeStart {
    /// How it is known.
    pub basis: StartEvidence,
    /// The project directory.
    pub folder: String,
    /// The folder where Compose is started, if its `.env` names the files.
    pub home: Option<String>,
    /// The compose files, in their order.
    pub files: Vec<FileId>,
    /// `--env-file`.
    pub env_files: Vec<String>,
    /// Each `--env-file` of its command, also one that is missing here. A hole is an unknown part of its path.
    pub named_env_files: Vec<String>,
    /// The last of `env_files` may also be what a service reads as `.env`, or under a name with a variable.
    pub is_copied: bool,
    /// Those of the shell's variables that the files use.
    pub variables: Vec<(Text, Text)>,
    /// `--profile`. The services of other profiles are still read.
    pub profiles: Vec<String>,
    /// The file with its command, and the target or job in there.
    pub routine: Option<(String, String)>,
    /// The word `up`, if the command was parsed.
    pub place: Option<Span>,
    /// The services that its command names. Compose starts them whatever their profiles.
    pub services: Vec<String>,
    /// The first `up` among those of its script whose containers run at the same time.
    pub series: Option<Span>,
    /// Its shell may get further variables, from something that was not read.
    pub has_open_variables: bool,
    /// Its command names no files, and may get a `COMPOSE_FILE` or an override file that was not read.
    pub may_lack_files: bool,
    /// Which containers its command creates.
    pub creates: CreatedContainers,
    /// Its command is `docker stack deploy`.
    pub is_stack: bool,
    /// It does not get the values in the project's `.env`, because only Compose reads that file by itself.
    pub skips_dotenv: bool,
    /// Each line of an `env_file` reaches the container as it is written, because only `docker stack deploy` starts the files.
    pub has_raw_env_files: bool,
    /// The variables that its `docker stack deploy` gets with an unknown value, for example from a CI system.
    pub unknown_variables: Vec<String>,
    /// Its command may start the project on another machine than the one of a developer.
    pub is_remote: bool,
    /// The machines that its command names with `ssh`, `--context` or the like, from the outside in. They may have holes.
    pub hosts: Vec<String>,
    /// Its command is only part of a sentence or a comment.
    pub is_in_prose: bool,
    /// Its command is in a test, which throws the containers away.
    pub is_in_test: bool,
    /// One of its overlays is a *trial overlay*: one for development, debugging, tests, CI or staging.
    pub has_trial_overlay: bool,
    /// No command shows it. It is how the files would be started if they had no trial overlays.
    pub is_assumed: bool,
}

/// Which containers a command creates.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq)]
pub enum CreatedContainers {
    /// Those of the services that it names, and of all that these depend on. Without names, those of all services.
    #[default]
    WithDependencies,
    /// `--no-deps`
    OnlyNamed,
    /// None, as with `logs`, or none of a node.
    Nothing,
}

/// How a start is known, the surest first.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq, PartialOrd, Ord)]
pub enum StartEvidence {
    /// `-f` or `[[project]]`.
    User,
    /// `COMPOSE_FILE` in a `.env`.
    Dotenv,
    /// A script, a makefile, a unit or a pipeline runs it.
    Command,
    /// A guide has the command, or the files fit a path with a variable.
    Described,
    /// A test, a variable or a command such as `logs` names the files.
    Mentioned,
    /// Compose finds the files by itself, or they complete each other.
    #[default]
    Stacked,
    /// Its overlay or env file is named after one of several stages.
    StageName,
    /// Its overlay contradicts another one.
    Rival,
    /// No command shows all of its files, and the base works without its overlays.
    BaseAlone,
    /// No command shows it. It has the values in `.env` and the defaults that each known start replaces.
    Plain,
}

impl StartEvidence {
    /// Does the user, a `.env` or a command that creates containers say that it is started this way?
    pub fn is_proved(self) -> bool {
        self < StartEvidence::Mentioned
    }

    /// Does no file say that it is started this way?
    pub fn is_guess(self) -> bool {
        self >= StartEvidence::Stacked
    }
}

impl ComposeStart {
    /// The files of `project`, without options.
    pub fn of(project: &ComposeProject, basis: StartEvidence) -> ComposeStart {
        let (folder, home, files) = (project.folder.clone(), project.home.clone(), project.files.clone());
        ComposeStart { basis, folder, home, files, ..ComposeStart::default() }
    }

    /// Does it bring env files or variables?
    pub fn has_values(&self) -> bool {
        !self.env_files.is_empty() || !self.variables.is_empty()
    }

    /// The last `--env-file` that is missing beside others that were read, and those before it, whose values it may replace.
    pub fn missing_env_file(&self) -> Option<(&str, &[String])> {
        let named = &self.named_env_files;
        let is_same_command =
            !self.env_files.is_empty() && self.env_files.iter().all(|own| named.contains(own));
        let position =
            named.iter().rposition(|file| !self.env_files.contains(file)).filter(|_| is_same_command)?;
        Some((named.get(position)?, named.get(..position)?))
    }

    /// The env files that its command needs, whether they were read or not.
    pub fn needed_env_files(&self) -> &[String] {
        if self.missing_env_file().is_some() { &self.named_env_files } else { &self.env_files }
    }

    /// Does it get values from the file at `path`, by `--env-file` or through its shell?
    pub fn reads(&self, path: &str, sources: &Sources) -> bool {
        self.env_files.iter().any(|own| own == path)
            || self.variables.iter().any(|(name, _)| sources.name(name.file()) == path)
    }

    pub(super) fn spec(&self) -> ProjectSpec {
        ProjectSpec {
            folder: self.folder.clone(),
            home: self.home.clone(),
            files: self.files.clone(),
            env_files: self.env_files.clone(),
            variables: self.variables.clone(),
            unknown_variables: self.unknown_variables.clone(),
            is_for_host: self.is_copied,
            skips_dotenv: self.skips_dotenv,
            has_raw_env_files: self.has_raw_env_files,
            ..ProjectSpec::default()
        }
    }
}

/// The starts that one project stands for. They all give it the same nodes.
#[derive(Debug, Clone, Default)]
pub struct ComposeStarts {
    /// It was read with the env files and variables of the first. Empty if nothing names its files.
    pub all: Vec<ComposeStart>,
    /// The files of which it is only a guess that they are used together.
    pub guessed: Vec<FileId>,
    /// The files that would be projects of their own without a command.
    pub independent: Vec<FileId>,
    /// It is the only project of its files, and they do not work without its env files.
    pub needs_env_files: bool,
    /// The profiles that the user or `COMPOSE_PROFILES` had switched on when the project was read.
    pub selected_profiles: Vec<String>,
    /// The services whose `endpoint_mode` may lead their name to their containers, if they run in Swarm.
    pub without_load_balancer: Vec<String>,
}

impl ComposeStarts {
    /// The start with whose values the project was read, if each start lacks one of its env files.
    pub fn without_an_env_file(&self) -> Option<&ComposeStart> {
        self.all.first().filter(|_| self.all.iter().all(|start| start.missing_env_file().is_some()))
    }

    /// Whether the project was read with [raw env files](ComposeStart::has_raw_env_files).
    pub fn has_raw_env_files(&self) -> bool {
        self.all.first().is_some_and(|start| start.has_raw_env_files)
    }

    /// Whether the project is only there because of an [assumed](ComposeStart::is_assumed) start.
    pub fn is_assumed(&self) -> bool {
        self.all.iter().any(|start| start.is_assumed)
            && self.all.iter().all(|start| start.is_assumed || start.basis == StartEvidence::BaseAlone)
    }

    /// That of the surest one.
    pub fn basis(&self) -> StartEvidence {
        self.all.iter().map(|start| start.basis).min().unwrap_or_default()
    }
}

/// The stage that a path or a name has among its words, in lower case.
pub fn stage_in(name: &str) -> Option<String> {
    name.rsplit(|c: char| !c.is_ascii_alphanumeric())
        .find(|word| by_name::is_stage(word))
        .map(str::to_ascii_lowercase)
}

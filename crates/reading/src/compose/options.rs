//! The inputs for loading Compose projects: the user's options, and the files and settings of a single project.

use crate::hash::{HashMap, HashSet};
use crate::interpolate::UnsetReplacement;
use crate::source::{FileId, ReadError};
use crate::text::Text;

/// The user's options for projects. Paths are relative to the working directory.
#[derive(Debug, Clone, Default)]
pub struct Options {
    /// `-f`: these compose files are one project; kraftlint does not look for others.
    pub files: Vec<String>,
    /// `--compose-profile`: only services with one of these profiles or without any; `*` selects all.
    pub profiles: Vec<String>,
    /// `--env-file`: used instead of each project's `.env`.
    pub env_files: Vec<String>,
    /// `--env K=V`: overrides every `.env`.
    pub env: Vec<(String, String)>,
    /// `[[project]]`.
    pub projects: Vec<ProjectFiles>,
    /// Absolute, or empty if no name depends on it: Compose names a project after its folder.
    pub working_directory: String,
    /// The options that kraftlint derives for one run. Users of the library leave them at their defaults.
    #[doc(hidden)]
    pub run: RunOptions,
}

impl Options {
    /// Returns `true` if the options select files, profiles or env files, which excludes other ways to start the project.
    pub fn picks_one_start(&self) -> bool {
        !self.files.is_empty() || !self.profiles.is_empty() || !self.env_files.is_empty()
    }
}

/// The options that follow from the purpose of a run, and from what it has found so far.
#[derive(Debug, Clone, Default)]
pub struct RunOptions {
    /// Whether services also get the options that no rule reads, such as `logging`.
    pub keeps_other_options: bool,
    /// Whether two revisions are compared. A `docker compose` command that is only mentioned in a sentence is then also
    /// treated as a way to start a project, because someone may have data in its containers.
    pub is_compared: bool,
    /// The examples to read in place of missing env files, by the path of the missing file.
    pub env_examples: HashMap<String, EnvExample>,
}

/// A file such as `.env.example` that stands in for a missing `.env` or `env_file`.
#[derive(Debug, Clone)]
pub struct EnvExample {
    /// The path of the example.
    pub path: String,
    /// The variables that are left to fill in. For interpolation they are unset, so that a default applies.
    pub unset: HashSet<String>,
    /// Returns what a container gets for an `unset` variable: its value, with holes for the parts to fill in.
    pub without_placeholders: fn(name: &str, value: &Text) -> Text,
    /// The variables that are set, but probably to another value in the real file.
    pub unknown: HashSet<String>,
    /// Whether the example is only used for an `env_file`, which still counts as unread, because it may have more variables.
    pub is_partial: bool,
}

/// One `[[project]]` in the settings: what one `docker compose` command would read.
#[derive(Debug, Clone, Default)]
pub struct ProjectFiles {
    /// `files`: the compose files; later ones override earlier ones.
    pub files: Vec<String>,
    /// `env_files`: used instead of `.env`.
    pub env_files: Vec<String>,
    /// `profiles`: the same as `--compose-profile`.
    pub profiles: Vec<String>,
}

/// How a project is interpreted where its files leave something open.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(super) enum ProjectView {
    /// For kraftlint's rules: a variable without a value is unknown, because the `.env` that sets it is often not checked in.
    Rules,
    /// As Compose does: a variable without a value is empty, and services whose profile is not selected are left out.
    Compose,
}

impl ProjectView {
    /// Returns what replaces a variable that has no value.
    pub(super) fn unset_replacement(self) -> UnsetReplacement {
        match self {
            ProjectView::Rules => UnsetReplacement::Hole,
            ProjectView::Compose => UnsetReplacement::Empty,
        }
    }
}

/// The files and settings of one project.
#[derive(Debug, Clone, Default)]
pub(super) struct ProjectSpec {
    /// The project directory, where relative paths start.
    pub(super) folder: String,
    /// The folder in which Compose runs, if it may differ from `folder`. A `.env` there takes precedence over the project's own.
    pub(super) start_folder: Option<String>,
    /// The compose files, in merge order.
    pub(super) files: Vec<FileId>,
    /// The paths of the compose files that were named but cannot be read, each with the reason.
    pub(super) unreadable_files: Vec<(String, ReadError)>,
    /// The env files that are used instead of `.env`.
    pub(super) env_files: Vec<String>,
    /// The names and values of the shell's variables, which take precedence over env files.
    pub(super) shell_variables: Vec<(Text, Text)>,
    /// Whether the project is read for one of several hosts. The last env file is then specific to that host.
    pub(super) is_for_host: bool,
    /// Whether the project's `.env` is ignored, as it is by `docker stack deploy`.
    pub(super) skips_dotenv: bool,
    /// Whether the lines of an `env_file` reach the container as written, as they do with `docker stack deploy`.
    pub(super) has_raw_env_files: bool,
    /// The names of the variables that are set to an unknown value, for example by a CI system.
    pub(super) unknown_variables: Vec<String>,
    /// The value of `-p`, which takes precedence over every other project name.
    pub(super) name: Option<String>,
    /// The values of `--profile`.
    pub(super) profiles: Vec<String>,
}

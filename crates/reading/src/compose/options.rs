//! Which files and settings make a project: what the user asks for, and what one load is given.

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
    /// What kraftlint works out for one run. Other programs leave it as it is.
    #[doc(hidden)]
    pub run: RunOptions,
}

impl Options {
    /// Whether these options leave out other ways to start the compose files.
    pub fn picks_one_start(&self) -> bool {
        !self.files.is_empty() || !self.profiles.is_empty() || !self.env_files.is_empty()
    }
}

/// The options that follow from what a run is for, and from what it has found.
#[derive(Debug, Clone, Default)]
pub struct RunOptions {
    /// Services also get the options that no rule reads.
    pub keeps_other_options: bool,
    /// Two revisions are compared. Then even a sentence about a start counts, because someone may have data there.
    pub is_compared: bool,
    /// What to read in place of a missing `.env`, by its folder.
    pub dotenv_examples: HashMap<String, DotenvExample>,
}

/// A file such as `.env.example` that stands in for a missing `.env`.
#[derive(Debug, Clone)]
pub struct DotenvExample {
    /// Its path.
    pub path: String,
    /// The variables whose lines are skipped, so that a default applies.
    pub unset: HashSet<String>,
    /// The variables that are set, but probably to another value in the real file.
    pub unknown: HashSet<String>,
}

/// One `[[project]]`: what one `docker compose` call would read.
#[derive(Debug, Clone, Default)]
pub struct ProjectFiles {
    /// `files`: the compose files; later ones override earlier ones.
    pub files: Vec<String>,
    /// `env_files`: used instead of `.env`.
    pub env_files: Vec<String>,
    /// `profiles`: the same as `--compose-profile`.
    pub profiles: Vec<String>,
}

/// Whose view of a project is wanted.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(super) enum ProjectView {
    /// That of the rules: what the files do not say is unknown, because the `.env` that sets a variable is often
    /// missing.
    Rules,
    /// That of Compose: a variable without a value is empty, and services whose profile is not selected are left
    /// out.
    Compose,
}

impl ProjectView {
    /// What a variable without a value is replaced with.
    pub(super) fn unset(self) -> UnsetReplacement {
        match self {
            ProjectView::Rules => UnsetReplacement::Hole,
            ProjectView::Compose => UnsetReplacement::Empty,
        }
    }
}

/// The files and settings of one project.
#[derive(Debug, Clone, Default)]
pub(super) struct ProjectSpec {
    pub(super) folder: String,
    /// The folder where Compose is started, if it is not the project's: a `.env` there takes precedence over
    /// the project's own.
    pub(super) home: Option<String>,
    pub(super) files: Vec<FileId>,
    /// Files that were named but cannot be read.
    pub(super) unreadable: Vec<(String, ReadError)>,
    /// Used instead of `.env`.
    pub(super) env_files: Vec<String>,
    /// Those of the shell, which win over env files.
    pub(super) variables: Vec<(Text, Text)>,
    /// The last env file is that of one host.
    pub(super) is_for_host: bool,
    /// See [`ComposeStart::skips_dotenv`](super::ComposeStart::skips_dotenv).
    pub(super) skips_dotenv: bool,
    /// See [`ComposeStart::has_raw_env_files`](super::ComposeStart::has_raw_env_files).
    pub(super) has_raw_env_files: bool,
    /// See [`ComposeStart::unknown_variables`](super::ComposeStart::unknown_variables).
    pub(super) unknown_variables: Vec<String>,
    /// `-p`, which wins over every other name.
    pub(super) name: Option<String>,
    pub(super) profiles: Vec<String>,
}

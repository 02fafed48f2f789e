//! Describes what the command of a container does. The `program` module works that out.

use crate::shared::shell::command_kinds::ClusterCommands;
use kraftlint_knowledge::script::Command;
use kraftlint_model::deployments::start_commands::StartCommands;
use kraftlint_reading::gap::InputGap;
use kraftlint_reading::text::Text;

/// What a container runs. If it runs several things, the greatest variant applies, so the order below matters.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Default)]
pub(super) enum ContainerPurpose {
    /// Nothing that passes the variables to Kafka: the container sleeps, waits for a user's shell, or copies files.
    #[default]
    Idle,
    /// One of Kafka's programs that is not a server: a tool, or Connect.
    Client,
    /// A program that kraftlint does not know, and that may start a server.
    Unknown,
    /// The image's own entrypoint, possibly after other commands.
    Entrypoint,
    /// A server that the command starts directly.
    Server,
}

impl ContainerPurpose {
    pub(super) fn may_start_server(self) -> bool {
        matches!(self, ContainerPurpose::Unknown | ContainerPurpose::Entrypoint | ContainerPurpose::Server)
    }
}

/// What the build and the command of a container do.
#[derive(Debug, Default)]
pub(super) struct ContainerRun {
    pub(super) purpose: ContainerPurpose,
    /// The commands of each `RUN` in the Dockerfile.
    pub(super) build_commands: Vec<Command>,
    /// The commands that run when the container starts.
    pub(super) started: StartCommands,
    /// The start commands that concern Kafka, grouped by what they do.
    pub(super) cluster_commands: ClusterCommands,
    /// Whether the command runs the image's entrypoint, after nothing but exports and steps that change no setting.
    pub(super) only_leads_to_entrypoint: bool,
    /// Whether the build or the start may add a file, such as a jar or a key store.
    pub(super) may_add_files: bool,
    /// Whether the last command, apart from `echo` and the like, is `kafka-topics`, so that the container exits afterwards.
    pub(super) ends_with_topics_tool: bool,
    /// The `NAME=value` words after the entrypoint, which override the environment.
    pub(super) assignments: Vec<Text>,
    /// The names of the variables that the start assigns, and all words of its `unset`, `env` and `sed` commands. Only collected for
    /// [`ContainerPurpose::Server`].
    pub(super) words_changing_variables: Vec<Text>,
    /// Why the start may export unknown variables, for example because it sources a file.
    pub(super) variables_gap: Option<InputGap>,
    /// Each `--override key=value` after an entrypoint that passes its arguments to the server, such as Bitnami's `run.sh`.
    pub(super) overrides: Vec<(Text, Text)>,
}

/// Returns `true` if `word` has the form `NAME=value`, with a name in upper case.
pub(super) fn is_assignment(word: &str) -> bool {
    word.split_once('=').is_some_and(|(name, _)| {
        !name.is_empty() && name.chars().all(|c| c.is_ascii_uppercase() || c.is_ascii_digit() || c == '_')
    })
}

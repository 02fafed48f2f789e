//! What the command of a container does, as plain data. `program` finds it out.

use crate::shared::shell::command_kinds::ClusterCommands;
use kraftlint_knowledge::script::Command;
use kraftlint_model::deployments::start_commands::StartCommands;
use kraftlint_reading::gap::InputGap;
use kraftlint_reading::text::Text;

/// The purpose of a container. If it does several things, the last one in this order counts.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Default)]
pub(super) enum ContainerPurpose {
    /// Nothing that passes its variables to Kafka: it sleeps, waits for a user's shell, or copies files.
    #[default]
    Idle,
    /// One of Kafka's programs that is not a server: a tool, or Connect.
    Client,
    /// Unknown.
    Unknown,
    /// The image's own entrypoint, possibly after other commands.
    Standard,
    /// A server that the command starts directly.
    Server,
}

/// What the command of a container does.
#[derive(Debug, Default)]
pub(super) struct ContainerRun {
    pub(super) program: ContainerPurpose,
    /// The commands of each `RUN`.
    pub(super) build: Vec<Command>,
    pub(super) started: StartCommands,
    /// The commands of its start, by what they do.
    pub(super) script: ClusterCommands,
    /// Nothing that runs before the entrypoint changes what it does.
    pub(super) is_harmless: bool,
    /// One of its steps may add a file, such as a jar or a key store.
    pub(super) adds_files: bool,
    /// Its last real command is `kafka-topics`, so it ends afterwards.
    pub(super) ends_with_tool: bool,
    /// `NAME=value` words after the entrypoint: they override the environment.
    pub(super) assigned: Vec<Text>,
    /// The variables that its commands set or unset, and the files that they edit.
    pub(super) touched: Vec<Text>,
    /// A file that the shell reads before the entrypoint, and that may export any variable.
    pub(super) more_variables: Option<InputGap>,
    /// `--override key=value` after an entrypoint that passes its arguments to the server (Bitnami's `run.sh`,
    /// Ubuntu's).
    pub(super) overrides: Vec<(Text, Text)>,
}

/// Is this a `NAME=value` word?
pub(super) fn is_assignment(word: &str) -> bool {
    word.split_once('=').is_some_and(|(name, _)| {
        !name.is_empty() && name.chars().all(|c| c.is_ascii_uppercase() || c.is_ascii_digit() || c == '_')
    })
}

//! Predicts whether a Kafka release rejects a `kafka-storage format` command.
//!
//! Unknown values are never rejected. The tool also reads server.properties with `KafkaConfig`, which the startup rules check.
//! The form of the cluster id is checked in [`super::cluster_id`].
//!
//! Sources: `StorageTool` (3.0 … 4.4), `Formatter` (3.9 and later), `MetaPropertiesEnsemble` (3.7 and later),
//! all tested with `oracle/kafka/fuzz-format`.

mod command;
mod directory;
mod features;
mod levels;
mod metadata_version;
mod newer;
mod options;
mod quorum;
mod scram;
mod usage;
mod voters;

use super::role::Roles;
use super::version::{KafkaRelease, VersionSet};
use crate::script::{ParsedArguments, ShellWord};
use command::FormatCommand;
use kraftlint_reading::text::{Slice, Text};

pub use directory::{LogDirectory, StoredMetaProperties};
pub use newer::may_be_new_value;
pub use options::newest_grammar;
pub use voters::{InitialController, initial_controllers};

/// A setting of the node, as far as it is known.
#[derive(Debug, Clone, Copy)]
pub enum StorageToolSetting<'n> {
    Known(&'n str),
    Unset,
    /// The value cannot be determined from the files.
    Unknown,
}

/// What the tool reads from server.properties and finds on disk.
pub struct StorageToolInput<'n> {
    /// `process.roles`; `None` if they are unknown.
    pub roles: Option<Roles>,
    /// `node.id`.
    pub id: Option<i32>,
    /// Whether `controller.quorum.voters` lists static voters; `None` if that is unknown.
    pub has_voters: Option<bool>,
    /// Looks up any other setting by its key.
    pub setting: &'n dyn Fn(&str) -> StorageToolSetting<'n>,
    /// Host and port of the first controller listener, as written.
    pub controller_listener: Option<(&'n str, &'n str)>,
    /// The number of elements in `log.dirs`.
    pub log_dirs: usize,
    /// The log directories to format, including the metadata directory, without duplicates.
    pub directories: Vec<LogDirectory<'n>>,
}

/// The kind of problem for which the tool rejects a command.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum FormatErrorKind {
    /// The option was added in a later release.
    NotYet,
    /// The command line is not valid.
    CommandLine,
    /// The cluster id is missing.
    NoClusterId,
    /// `--release-version`, `--feature` or `--add-scram` has a value that the release does not accept.
    Value,
    /// The release cannot format for the `inter.broker.protocol.version` in the configuration.
    Protocol,
    /// The first controllers of the quorum are missing, or do not match the kind of quorum.
    Quorum,
    /// There are both static voters and the first voters of a dynamic quorum.
    StaticVoters,
    /// The configuration has no role.
    NoRole,
    /// The log directory with this index in [`StorageToolInput::directories`] cannot be formatted.
    Directory(usize),
}

/// Why a release rejects the command.
#[derive(Debug, Clone)]
pub struct FormatError {
    pub kind: FormatErrorKind,
    /// The rejected argument or `meta.properties` value; `None` if something is missing or the problem is elsewhere.
    pub rejected_text: Option<Text>,
    /// What is wrong, starting in lower case.
    pub message: String,
    /// What to do.
    pub help: &'static str,
}

impl FormatError {
    fn new(
        kind: FormatErrorKind,
        rejected_text: Option<Slice<'_>>,
        message: impl Into<String>,
        help: &'static str,
    ) -> FormatError {
        FormatError { kind, rejected_text: rejected_text.map(Slice::to_text), message: message.into(), help }
    }

    fn is_same(&self, other: &FormatError) -> bool {
        let span = |error: &FormatError| error.rejected_text.as_ref().map(Text::span);
        self.kind == other.kind && self.message == other.message && span(self) == span(other)
    }
}

/// Returns the errors of `kafka-storage format` followed by `words`, each with the subset of `releases` that reports it.
pub fn format_errors(
    words: &[ShellWord],
    server: &StorageToolInput<'_>,
    releases: VersionSet,
) -> Vec<(FormatError, VersionSet)> {
    let mut merged: Vec<(FormatError, VersionSet)> = Vec::new();
    for release in releases.iter() {
        for error in errors_in_release(words, server, release) {
            match merged.iter_mut().find(|(known, _)| known.is_same(&error)) {
                Some((_, rejecting)) => *rejecting = rejecting.or(release.into()),
                None => merged.push((error, release.into())),
            }
        }
    }
    merged
}

fn errors_in_release(
    words: &[ShellWord],
    server: &StorageToolInput<'_>,
    release: KafkaRelease,
) -> Vec<FormatError> {
    match options::grammar(release).read(words) {
        Ok(ParsedArguments::Given(given)) => check_command(&FormatCommand::new(&given, release), server),
        Ok(ParsedArguments::Undetermined) => Vec::new(),
        Ok(ParsedArguments::Help) => usage::check_help(release).into_iter().collect(),
        Err((word, error)) => vec![usage::explain(words, &word, error, release)],
    }
}

/// Checks a command whose arguments could be parsed.
fn check_command(command: &FormatCommand<'_>, server: &StorageToolInput<'_>) -> Vec<FormatError> {
    let mut errors = usage::check_required_options(command);
    let metadata_level = match metadata_version::resolve(command, server) {
        Ok(level) => level,
        Err(error) => {
            errors.push(*error);
            None
        }
    };
    errors.extend(check_roles(server));
    errors.extend(quorum::check(command, server));
    errors.extend(features::check(command, server, metadata_level));
    errors.extend(scram::check(command, metadata_level));
    errors.extend(directory::check(command, server));
    errors.extend(directory::check_jbod_support(command, server, metadata_level));
    errors
}

/// Rejects a node without roles. The tool only formats for KRaft, although `KafkaConfig` accepts ZooKeeper-mode brokers and,
/// in 4.0 and 4.1, nodes without roles.
fn check_roles(server: &StorageToolInput<'_>) -> Option<FormatError> {
    let roles = server.roles?;
    if roles.broker || roles.controller {
        return None;
    }
    Some(FormatError::new(
        FormatErrorKind::NoRole,
        None,
        "kafka-storage format only formats nodes in KRaft mode, and this one has no process.roles",
        "Set process.roles. A ZooKeeper-mode broker needs no formatting.",
    ))
}

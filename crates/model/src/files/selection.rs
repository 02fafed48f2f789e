//! The files with server settings that did not become nodes, and why.

use crate::table::ProcessRef;
use kraftlint_reading::hash::HashSet;
use kraftlint_reading::source::{FileId, Span};
use kraftlint_reading::text::Text;

/// The files and settings that the loader skipped, or treats as test data.
#[derive(Debug, Default)]
pub struct FileSelection {
    /// The files with server settings that are not checked as nodes, such as samples and backups.
    pub set_aside: Vec<SetAsideServerFile>,
    /// The values in which an unused copy of a container's settings differs from that container.
    pub contradictions: Vec<ContradictingCopy>,
    /// The lines that set roles or voters, but are part of no node, and that nothing else reports.
    pub overlooked: Vec<OverlookedSettings>,
    /// The path of the only Dockerfile that may build an unknown image.
    pub unbuilt_dockerfile: Option<String>,
    /// Test fixtures: files that nothing starts or applies.
    pub test_data: HashSet<FileId>,
}

/// A key setting, such as `node.id`, that has different values in a container and in an unused copy of its settings.
#[derive(Debug)]
pub struct ContradictingCopy {
    /// The Kafka key.
    pub key: &'static str,
    /// The value in the copy.
    pub copy_value: Text,
    /// The value in the container.
    pub container_value: Text,
    pub container: ProcessRef,
}

/// A file with server settings that is not checked as a node, such as a sample or a backup.
#[derive(Debug)]
pub struct SetAsideServerFile {
    /// The span that would define the node.
    pub place: Span,
    /// What the file seems to be: `a copy of server.properties`.
    pub description: String,
    /// Whether somebody may still run the file, in which case a hint says that it was not checked.
    pub is_guess: bool,
}

/// Settings that may define a node, but were not checked as one.
#[derive(Debug)]
pub struct OverlookedSettings {
    /// The line with the roles, the voters or the format command, or the name of the container.
    pub place: Span,
    /// Why the settings did not become a node.
    pub reason: OverlookedReason,
    /// The container that has the settings, if any.
    pub process: Option<ProcessRef>,
    /// The hosts and ports of the voters, as far as they are written there.
    pub voters: Vec<(String, u16)>,
}

/// Why server settings did not become a node.
#[derive(Debug)]
pub enum OverlookedReason {
    /// The container's command starts no server.
    Command,
    /// The container's image is not known to start a server with these settings.
    UnknownImage,
    /// The container's image has Kafka, but does not read these settings.
    IgnoredByImage,
    /// The file was set aside, with this description: `a copy of server.properties`.
    SetAside(String),
    /// No reader could trace the settings to a server.
    UnknownUse,
    /// The settings are in a Compose file that overrides a service of another file, and no command shows which file.
    UnknownBase,
    /// The settings are a format command in a script for Windows, which kraftlint does not read.
    WindowsScript,
}

//! What the caller knows about the input that the files themselves do not show, for example that a pasted file is only an excerpt.

use super::doubts::Doubt;
use crate::kafka::release_evidence::ReleaseEvidence;
use kraftlint_reading::hash::HashMap;

/// What the caller knows about the input of a run. Empty for files on a disk.
#[derive(Debug, Clone, Default)]
pub struct PartialInput {
    /// What is known about each file, by its name.
    pub files: HashMap<String, PartialFile>,
    /// The folders of which only some files are given, so that an absent file is not reported as missing.
    pub partial_folders: Vec<String>,
}

/// What the caller knows about one file.
#[derive(Debug, Clone, Default)]
pub struct PartialFile {
    /// How much of the file is given.
    pub extent: FileCoverage,
    /// The name of the file's setup. Only nodes of the same setup form clusters.
    pub setup: String,
    /// What the caller has assumed about the file. A guess may be limited to one key, or to one service.
    pub guesses: Vec<Doubt>,
    /// The Kafka release that the text around the file names.
    pub release: Option<ReleaseEvidence>,
}

/// How much of a file is given.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq)]
pub enum FileCoverage {
    /// The whole file.
    #[default]
    Whole,
    /// Probably the whole file.
    Unsure,
    /// Some whole services of a compose file.
    Services,
    /// Some lines.
    Excerpt,
}

//! What the caller knows about the input that the files themselves do not show, for example that a pasted file is only an excerpt.

use super::doubts::Doubt;
use crate::kafka::release_evidence::ReleaseEvidence;
use kraftlint_reading::hash::HashMap;

/// Those of a run. Files on a disk have none.
#[derive(Debug, Clone, Default)]
pub struct PartialInput {
    /// By the name of the file.
    pub files: HashMap<String, PartialFile>,
    /// The folders of which only some files are given, so no file is missing there.
    pub partial_folders: Vec<String>,
}

/// Those of one file.
#[derive(Debug, Clone, Default)]
pub struct PartialFile {
    /// How much of it is given.
    pub extent: FileCoverage,
    /// Its nodes only form clusters with those of the same setup.
    pub setup: String,
    /// What the caller has assumed about it. A guess may be limited to one key, or to one service.
    pub guesses: Vec<Doubt>,
    /// The release that the text around it names.
    pub release: Option<ReleaseEvidence>,
}

/// How much of a file is given.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq)]
pub enum FileCoverage {
    /// All of it.
    #[default]
    Whole,
    /// Probably all of it.
    Unsure,
    /// Some whole services of a compose file.
    Services,
    /// Some lines.
    Excerpt,
}

//! What the caller knows about the input that the files themselves do not show, for example that a pasted file is only an excerpt.

use super::doubts::Doubt;
use crate::kafka::release_evidence::Evidence;
use kraftlint_reading::hash::HashMap;

/// Those of a run. Files on a disk have none.
#[derive(Debug, Clone, Default)]
pub struct Caveats {
    /// By the name of the file.
    pub files: HashMap<String, Caveat>,
    /// The folders of which only some files are given, so no file is missing there.
    pub partial_folders: Vec<String>,
}

/// Those of one file.
#[derive(Debug, Clone, Default)]
pub struct Caveat {
    /// How much of it is given.
    pub extent: Extent,
    /// Its nodes only form clusters with those of the same setup.
    pub setup: String,
    /// What the caller has assumed about it. A guess may be limited to one key, or to one service.
    pub guesses: Vec<Doubt>,
    /// The release that the text around it names.
    pub release: Option<Evidence>,
}

/// How much of a file is given.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq)]
pub enum Extent {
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

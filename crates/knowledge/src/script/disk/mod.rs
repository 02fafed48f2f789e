//! Simulates the files that a script writes and edits, command by command.
//!
//! A file stays known as long as each command certainly runs, and its effect on that file is understood.
//! After any other command the file keeps its last known text, and a [`FileUncertainty`] says how it may differ.

mod grep;
mod output;
mod run;
mod uncertainty;
mod write;

use super::Command;
use super::lines::{EDIT_BUDGET, gap_for_change};
use super::paths::{is_pattern, is_same_file};
use super::sed::SedCall;
use kraftlint_reading::budget::{BudgetLimit, over_limit_gap};
use kraftlint_reading::gap::InputGap;
use kraftlint_reading::hash::HashMap;
use kraftlint_reading::source::{Span, path};
use kraftlint_reading::text::{HOLE, Text};
use kraftlint_reading::words::ends_with_any;
pub use uncertainty::FileUncertainty;
use uncertainty::{FileChange, SuspectCommand};

/// Returns the content that the file at a path has before the script runs, if it is known.
pub type OriginalFiles<'o> = dyn FnMut(&str) -> Option<Text> + 'o;

/// The size limit for an edited file, which `cat FILE >> FILE` may double again and again. Kafka's own sample has 7 KiB.
const MAX_FILE_SIZE: usize = 128 << 10;
const TOO_LARGE: BudgetLimit = "it grows beyond the limit of 128 KiB";

/// The files of a machine or container, and the state of the shell that edits them.
#[derive(Debug)]
pub struct SimulatedDisk {
    files: Vec<DiskEntry>,
    /// The working directory.
    folder: String,
    /// The directories to which `popd` and the ends of subshells return.
    folder_stack: Vec<String>,
    /// The environment, for `envsubst`. `None` stands for an unknown value.
    variables: HashMap<String, Option<Text>>,
    /// The commands that may have changed files which they do not name exactly, in the order in which they ran.
    suspects: Vec<SuspectCommand>,
    /// The files and folders that were copied or mounted onto the disk, the latest last.
    placed: Vec<PlacedPath>,
    /// The index of the first of the `suspects` that ran after Kafka's archive was unpacked. Applies to files that are not `placed`.
    first_suspect_after_unpacking: usize,
    /// The uncertainty of the files that the current command has read, which passes to the files that it writes.
    input_uncertainty: FileUncertainty,
    /// The files that the current command empties before it reads anything, as `> FILE` does.
    truncated: Vec<Text>,
    /// The source and the target of each `ln`.
    links: Vec<[String; 2]>,
    /// Whether the last `grep` found a line. `None` if that is unknown.
    last_grep_matched: Option<bool>,
    /// The original files no longer apply, because anything may have happened to them.
    are_originals_unknown: bool,
    /// The work that is left, roughly in bytes. All files are unknown once it is used up.
    budget: usize,
    /// The work that is left for finding the lines that uncertain changes affect.
    uncertainty_budget: usize,
    /// The first command that made a property file too large.
    oversized_write: Option<Span>,
}

/// A file whose content is known.
#[derive(Debug, Clone)]
pub struct SimulatedFile {
    pub text: Text,
    /// The text is more than a copy of one file or here-document.
    pub is_edited: bool,
}

impl SimulatedFile {
    fn edited(text: Text) -> SimulatedFile {
        SimulatedFile { text, is_edited: true }
    }
}

/// A file that a command has written.
#[derive(Debug)]
struct DiskEntry {
    path: String,
    /// The last known content.
    content: Option<SimulatedFile>,
    uncertainty: FileUncertainty,
}

/// A file or folder that was copied or mounted onto the disk. See [`record_mount`].
#[derive(Debug)]
struct PlacedPath {
    path: String,
    /// The index of the first of [`SimulatedDisk::suspects`] that can have changed the file or folder. `None` if it is read-only.
    first_suspect: Option<usize>,
}

/// Returns a gap that names the size limit, if a property file on the `disk` has outgrown it.
pub fn size_limit_gap(disk: &SimulatedDisk) -> Option<InputGap> {
    Some(over_limit_gap(
        TOO_LARGE,
        disk.oversized_write?,
        "the file that this command writes was not checked",
    ))
}

/// Returns the last known content of a file, and how the file may differ from it now.
///
/// Reading is charged to the budget. There is no content for a pattern such as `*.properties`, or once the budget is used up.
pub fn last_known(
    disk: &mut SimulatedDisk,
    name: &str,
    original: &mut OriginalFiles<'_>,
) -> (Option<SimulatedFile>, FileUncertainty) {
    let path = disk.resolve_path(name);
    let (content, uncertainty) = match disk.find(&path).and_then(|index| disk.files.get(index)) {
        _ if is_pattern(&path) => Default::default(),
        Some(written) => (written.content.clone(), written.uncertainty.clone()),
        None if disk.are_originals_unknown => Default::default(),
        None => {
            let text = original(&path);
            let uncertainty = disk.uncertainty_of_original(&path, text.as_ref().map_or("", Text::as_str));
            (text.map(|text| SimulatedFile { text, is_edited: false }), uncertainty)
        }
    };
    disk.budget = disk.budget.saturating_sub(content.as_ref().map_or(0, |file| file.text.as_str().len()));
    (content.filter(|_| disk.budget > 0), uncertainty)
}

/// Records that a file or folder is copied or mounted to `path` now, so no earlier command has changed it.
///
/// If it is read-only, later commands that do not name it cannot change it either.
pub fn record_mount(disk: &mut SimulatedDisk, path: &str, is_read_only: bool) {
    let first_suspect = if is_read_only { None } else { Some(disk.suspects.len()) };
    disk.placed.push(PlacedPath { path: path.to_owned(), first_suspect });
}

/// Starts a new shell for the next commands. `folder` is its working directory, or empty if that is unknown.
pub fn begin_shell(disk: &mut SimulatedDisk, folder: &str) {
    disk.folder = path::normalise(folder);
    disk.folder_stack = Vec::new();
}

/// Returns `true` if the name suggests a template from which a script generates its settings.
pub fn is_template(name: &str) -> bool {
    ends_with_any(name, &[".tmpl", ".template", ".tpl"])
}

impl SimulatedDisk {
    /// Creates a disk for a shell with these environment variables.
    pub fn new(variables: &[(Text, Text)]) -> SimulatedDisk {
        let variables =
            variables.iter().map(|(name, value)| (name.as_str().to_owned(), Some(value.clone()))).collect();
        SimulatedDisk {
            files: Vec::new(),
            folder: String::new(),
            folder_stack: Vec::new(),
            variables,
            suspects: Vec::new(),
            placed: Vec::new(),
            first_suspect_after_unpacking: 0,
            input_uncertainty: FileUncertainty::default(),
            truncated: Vec::new(),
            links: Vec::new(),
            last_grep_matched: None,
            are_originals_unknown: false,
            budget: EDIT_BUDGET,
            uncertainty_budget: EDIT_BUDGET,
            oversized_write: None,
        }
    }

    /// Changes the working directory.
    pub fn change_folder(&mut self, folder: &str) {
        self.folder = self.resolve_path(folder);
    }

    /// Forgets what was written to the paths for which `replaced` returns `true`.
    pub fn forget(&mut self, replaced: impl Fn(&str) -> bool) {
        self.files.retain(|file| !replaced(&file.path));
    }

    /// Makes all files unknown.
    pub fn forget_all(&mut self) {
        for file in &mut self.files {
            file.content = None;
        }
        self.are_originals_unknown = true;
    }

    /// Resolves a name against the working directory.
    pub fn resolve_path(&self, name: &str) -> String {
        if name.starts_with(['/', '~', HOLE]) {
            path::normalise(name)
        } else {
            path::join(&self.folder, name)
        }
    }

    /// Returns `true` if a command has written to the file.
    pub fn was_written(&self, name: &str) -> bool {
        self.find(&self.resolve_path(name)).is_some()
    }

    /// Returns the paths of the files that were written.
    pub fn written_paths(&self) -> Vec<String> {
        self.files.iter().map(|file| file.path.clone()).collect()
    }

    /// Returns the current content of a file, if it is certain.
    pub fn read(&mut self, name: &str, original: &mut OriginalFiles<'_>) -> Option<SimulatedFile> {
        let (content, uncertainty) = last_known(self, name, original);
        content.filter(|_| !uncertainty.is_touched)
    }

    /// Returns the last known content of a file that the current command reads, and adds its uncertainty to that of the input.
    fn open(&mut self, name: &str, original: &mut OriginalFiles<'_>) -> Option<SimulatedFile> {
        let (content, mut uncertainty) = last_known(self, name, original);
        // In `sed s/a/b/ FILE > FILE`, the shell empties the file before `sed` reads it.
        let is_this_file =
            |other: &&Text| is_same_file(&self.resolve_path(other.as_str()), &self.resolve_path(name));
        if let Some(truncated) = self.truncated.iter().find(is_this_file) {
            uncertainty.add_without_text(&FileChange::Any, &gap_for_change(truncated, true));
        }
        self.input_uncertainty.merge(uncertainty);
        content
    }

    /// Returns the index of `path` among the written files.
    fn find(&self, path: &str) -> Option<usize> {
        self.files.iter().position(|file| is_same_file(&file.path, path))
    }

    /// Returns `true` if the file is worth simulating: its name suggests a property file or a template, or a command has written it.
    fn is_relevant(&self, name: &str) -> bool {
        name.contains(".prop") || is_template(name) || self.was_written(name)
    }

    /// Returns how the suspects may have changed a file that no command has written by name. `text` is its original content.
    fn uncertainty_of_original(&mut self, path: &str, text: &str) -> FileUncertainty {
        let placed = self
            .placed
            .iter()
            .rfind(|placed| path::is_below(path, &placed.path) || is_same_file(&placed.path, path));
        let first_suspect = match placed {
            Some(PlacedPath { first_suspect: Some(index), .. }) => *index,
            Some(PlacedPath { first_suspect: None, .. }) => return FileUncertainty::default(),
            None => self.first_suspect_after_unpacking,
        };

        let mut uncertainty = FileUncertainty::default();
        for suspect in self.suspects.iter().skip(first_suspect) {
            suspect.apply(path, text, &mut uncertainty, &mut self.uncertainty_budget);
        }
        uncertainty
    }

    /// Applies a suspect to the written files, and keeps it for the original files, which are only loaded when they are read.
    fn add_suspect(&mut self, suspect: SuspectCommand) {
        for file in &mut self.files {
            let text = file.content.as_ref().map_or("", |content| content.text.as_str());
            suspect.apply(&file.path, text, &mut file.uncertainty, &mut self.uncertainty_budget);
        }
        self.suspects.push(suspect);
    }

    /// Returns what the `sed` in `command` makes of `file`, or `None` if it cannot be simulated.
    fn apply_sed(&mut self, command: &Command, file: &SimulatedFile) -> Option<SimulatedFile> {
        SedCall::new(&command.arguments()).apply(&file.text, &mut self.budget).map(SimulatedFile::edited)
    }
}

#[cfg(test)]
mod tests;

//! Guesses the starts of one stack that no command shows: those with overlays that no command names, and that of the base file alone.
//!
//! A *start* is one way to run a project: the files, env files and variables of a `docker compose up`.
//! A *stack* is a project of files that complete each other, and a *family* is a set of stacks that commands or overlays connect.

use super::alternatives::ComposeOverlays;
use super::families::FileFamily;
use super::single_file::{SingleComposeFile, SingleFiles};
use super::{ComposeStart, StartEvidence};
use crate::budget::Budget;
use crate::compose::project::ComposeProject;
use crate::hash::{HashMap, HashSet};
use crate::sort::StableSort as _;
use crate::source::FileId;

#[derive(Default)]
pub(super) struct GuessedStarts {
    /// The starts that cover the files which no command names.
    pub(super) for_unnamed_files: Vec<ComposeStart>,
    /// The start without the optional overlays that change nodes, if the base may run that way.
    pub(super) base_alone: Option<ComposeStart>,
}

/// Guesses how `project` is started. `files` are its base file and then the overlays, and `commands` are the starts found so far.
pub(super) fn guess_starts(
    project: &ComposeProject,
    files: &[&SingleComposeFile],
    commands: &[&ComposeStart],
    family: &FileFamily,
    single_files: &SingleFiles,
    budget: &Budget,
) -> GuessedStarts {
    let Some(base) = files.first().map(|file| file.id) else { return GuessedStarts::default() };
    let guesser = Guesser {
        project,
        files,
        base,
        position_by_file: files.iter().zip(0..).map(|(file, position)| (file.id, position)).collect(),
        named_files: commands.iter().flat_map(|start| &start.files).copied().collect(),
        base_commands: commands.iter().copied().filter(|start| start.files.contains(&base)).collect(),
        open_command: family
            .commands
            .iter()
            .find(|start| start.may_lack_files && start.files.contains(&base)),
    };

    let overlays = ComposeOverlays::classify(files);
    let shared =
        Vec::from_iter(overlays.shared.iter().copied().filter(|file| guesser.is_in_every_guess(file)));
    let mut for_unnamed_files = guesser.starts_of_alternatives(&overlays, &shared, budget);
    for_unnamed_files.extend(guesser.extend_commands(&shared, single_files));
    GuessedStarts { for_unnamed_files, base_alone: guesser.base_alone(&overlays, shared, family) }
}

struct Guesser<'g> {
    project: &'g ComposeProject,
    /// The base file, and then its overlays.
    files: &'g [&'g SingleComposeFile],
    base: FileId,
    position_by_file: HashMap<FileId, usize>,
    /// The files that any command names.
    named_files: HashSet<FileId>,
    /// The commands that use the base file.
    base_commands: Vec<&'g ComposeStart>,
    /// A command for the base that may get more files than it shows. The guessed starts are attributed to it.
    open_command: Option<&'g ComposeStart>,
}

impl<'g> Guesser<'g> {
    fn is_unnamed(&self, file: &SingleComposeFile) -> bool {
        !self.named_files.contains(&file.id)
    }

    /// Returns `false` for an incomplete overlay that the commands show to be optional.
    fn is_in_every_guess(&self, file: &SingleComposeFile) -> bool {
        self.is_unnamed(file) || file.is_complete || file.id == self.base || self.is_in_every_command(file)
    }

    fn is_in_every_command(&self, file: &SingleComposeFile) -> bool {
        !self.base_commands.is_empty()
            && self.base_commands.iter().all(|start| start.files.contains(&file.id))
    }

    /// Returns a start for each alternative that has an unnamed file. If no command uses the base, an empty alternative gets one, too.
    fn starts_of_alternatives(
        &self,
        overlays: &ComposeOverlays<'g>,
        shared: &[&'g SingleComposeFile],
        budget: &Budget,
    ) -> Vec<ComposeStart> {
        let mut starts = Vec::new();
        for choice in overlays.alternatives() {
            if !budget.spend_steps(shared.len()) {
                break;
            }
            let has_unnamed_file = choice.files.iter().any(|file| self.is_unnamed(file));
            if has_unnamed_file || (self.base_commands.is_empty() && choice.files.is_empty()) {
                starts.push(self.start_with(&[shared, &choice.files].concat(), choice.evidence));
            }
        }
        starts
    }

    /// Returns each command of the base with the unnamed `shared` files on top, or nothing if there are no such files.
    fn extend_commands(
        &self,
        shared: &[&SingleComposeFile],
        single_files: &SingleFiles,
    ) -> Vec<ComposeStart> {
        let unnamed = Vec::from_iter(shared.iter().copied().filter(|file| self.is_unnamed(file)));
        if unnamed.is_empty() {
            return Vec::new();
        }

        let mut starts = Vec::new();
        for &command in &self.base_commands {
            // If a file from outside the stack defines the same service or port as an unnamed file, they cannot be combined.
            let outside_stack = command.files.iter().filter(|file| !self.position_by_file.contains_key(file));
            let has_conflict = outside_stack
                .filter_map(|file| single_files.get(file))
                .any(|outside| unnamed.iter().any(|file| !file.claims.is_disjoint(&outside.claims)));
            if has_conflict {
                starts.push(self.start_with(shared, StartEvidence::Stacked));
                continue;
            }

            let mut start = ComposeStart { evidence: StartEvidence::Stacked, ..command.clone() };
            start.files.extend(unnamed.iter().map(|file| file.id));
            // A command that shows all of its files is not the one that runs the extended start.
            if !command.may_lack_files {
                (start.routine, start.verb_span) = (None, None);
            }
            starts.push(start);
        }
        starts
    }

    /// Returns the start of the base with its override file, and with the `shared` files that change no node.
    ///
    /// Returns `None` if commands already show how the base is started, unless another command may run in its folder.
    fn base_alone(
        &self,
        overlays: &ComposeOverlays<'g>,
        mut shared: Vec<&'g SingleComposeFile>,
        family: &FileFamily,
    ) -> Option<ComposeStart> {
        let only_mentions_base = |start: &&ComposeStart| {
            start.evidence == StartEvidence::Mentioned && start.files.first() == Some(&self.base)
        };
        let evidence = if family.may_run_without_overlays {
            StartEvidence::Described
        } else if self.base_commands.iter().all(only_mentions_base) {
            StartEvidence::BaseAlone
        } else {
            return None;
        };

        shared.retain(|file| !overlays.changing_nodes.contains(&file.id));
        shared.extend(self.files.iter().skip(1).filter(|file| file.is_override()));
        Some(self.start_with(&shared, evidence))
    }

    /// Returns a start with the `chosen` files, in the order that they have in the stack.
    fn start_with(&self, chosen: &[&SingleComposeFile], evidence: StartEvidence) -> ComposeStart {
        let mut files = Vec::from_iter(chosen.iter().map(|file| file.id));
        files.order_by_key(|file| self.position_by_file.get(file).copied());
        ComposeStart {
            evidence,
            files,
            folder: self.project.folder.clone(),
            working_directory: self.project.start_folder.clone(),
            routine: self.open_command.and_then(|command| command.routine.clone()),
            verb_span: self.open_command.and_then(|command| command.verb_span),
            ..ComposeStart::default()
        }
    }
}

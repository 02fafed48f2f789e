//! Groups stacks into families, and assigns each command to the family whose files it starts.
//!
//! A *stack* is a project of files that complete each other, whether or not they are ever used together. A *family* is a set of
//! stacks that commands or overlays connect.

use std::collections::BTreeMap;

use super::resolve::CommandFileResolver;
use super::{ComposeStart, StartEvidence, StartKnowledge, loose_overlays};
use crate::compose::commands::StartConventions;
use crate::compose::finder::ProjectFinder;
use crate::compose::load::LoadedProject;
use crate::hash::HashMap;
use crate::sort::{DisjointSets, distinct};
use crate::source::FileId;
use crate::text::{self, Holes as _};

/// Stacks that commands or overlays connect, with the commands that start them.
#[derive(Default)]
pub(super) struct FileFamily {
    pub(super) stacks: Vec<FamilyStack>,
    pub(super) commands: Vec<ComposeStart>,
    /// Whether a command without `-f` may run in the folder of one of the stacks, as after `cd "$service"`.
    pub(super) may_run_without_overlays: bool,
    /// Whether a base may run alone somewhere, even if `.env` or each known command adds an overlay.
    pub(super) may_have_lone_base: bool,
}

pub(super) struct FamilyStack {
    pub(super) loaded: LoadedProject,
    /// The overlays that belong on top of this stack, but were read as stacks of their own.
    pub(super) loose_overlays: Vec<FileId>,
}

impl FileFamily {
    /// Returns the project of each stack.
    pub(super) fn projects(&self) -> impl Iterator<Item = &LoadedProject> {
        self.stacks.iter().map(|stack| &stack.loaded)
    }

    /// Returns the starts that the user, a `.env` or a command shows.
    pub(super) fn known_starts(&self) -> impl Iterator<Item = &ComposeStart> {
        self.projects().flat_map(|stack| &stack.starts.all).chain(&self.commands)
    }

    pub(super) fn into_projects(self) -> Vec<LoadedProject> {
        self.stacks.into_iter().map(|stack| stack.loaded).collect()
    }

    /// Maps each file to the index of its stack. A loose overlay counts as part of the stack that it belongs on.
    pub(super) fn stack_index_by_file(&self) -> HashMap<FileId, usize> {
        let mut by_file = HashMap::default();
        for (index, stack) in self.projects().enumerate() {
            by_file.extend(stack.project.files.iter().map(|file| (*file, index)));
        }
        for (index, stack) in self.stacks.iter().enumerate() {
            by_file.extend(stack.loose_overlays.iter().map(|file| (*file, index)));
        }
        by_file
    }
}

/// Groups the `stacks` into families, in the order of their first stacks.
pub(super) fn group(
    finder: &mut ProjectFinder<'_>,
    stacks: Vec<LoadedProject>,
    conventions: &StartConventions,
    knowledge: &StartKnowledge,
) -> Vec<FileFamily> {
    let mut related = DisjointSets::new(stacks.len());
    let commands = assign_commands(finder, &stacks, conventions, &mut related);

    let mut overlays_by_base: HashMap<usize, Vec<FileId>> = HashMap::default();
    for link in loose_overlays::find(&stacks, finder.file_cache.sources, knowledge) {
        related.join(link.overlay, link.base);
        let overlay_files = stacks.get(link.overlay).into_iter().flat_map(|stack| &stack.project.files);
        overlays_by_base.entry(link.base).or_default().extend(overlay_files);
    }

    let mut families: BTreeMap<usize, FileFamily> = BTreeMap::new();
    let folder_patterns = distinct(commands.folder_patterns);
    for (index, loaded) in stacks.into_iter().enumerate() {
        let loose_overlays = overlays_by_base.remove(&index).unwrap_or_default();
        let family = families.entry(related.find(index)).or_default();
        family.may_run_without_overlays |=
            folder_patterns.iter().any(|pattern| text::matches_with_holes(pattern, &loaded.project.folder));
        family.stacks.push(FamilyStack { loaded, loose_overlays });
    }
    for (index, start) in commands.starts {
        families.entry(related.find(index)).or_default().commands.push(start);
    }
    families.into_values().collect()
}

#[derive(Default)]
struct AssignedCommands<'c> {
    /// The starts of the commands, each with the index of the first stack that it uses.
    starts: Vec<(usize, ComposeStart)>,
    /// The partly unknown working directories of the commands without `-f` whose files were not found.
    folder_patterns: Vec<&'c String>,
}

/// Resolves the commands to starts, and joins the stacks that one start uses together in `related`.
fn assign_commands<'c>(
    finder: &mut ProjectFinder<'_>,
    stacks: &[LoadedProject],
    conventions: &'c StartConventions,
    related: &mut DisjointSets,
) -> AssignedCommands<'c> {
    let lookup = StackLookup::new(stacks);
    let mut resolver = CommandFileResolver::new(finder, stacks, conventions);
    let mut assigned = AssignedCommands::default();

    for command in &conventions.commands {
        let starts = resolver.resolve(command);
        if starts.is_empty() && command.files.is_empty() && command.evidence.is_proved() {
            assigned
                .folder_patterns
                .extend(command.working_directories.first().filter(|folder| folder.has_hole()));
        }
        for start in starts {
            let used = lookup.stacks_used_by(&start);
            let Some(&first) = used.first() else { continue };
            // Commands do not affect the files that the user has named.
            if used
                .iter()
                .filter_map(|index| stacks.get(*index))
                .any(|stack| stack.has_start_with_evidence(StartEvidence::User))
            {
                continue;
            }
            for index in used {
                related.join(first, index);
            }
            assigned.starts.push((first, start));
        }
    }
    assigned
}

/// Finds stacks by their files. If several stacks have the same file, the first one is found.
struct StackLookup<'s> {
    stacks: &'s [LoadedProject],
    by_file: HashMap<FileId, usize>,
    by_included_file: HashMap<FileId, usize>,
}

impl<'s> StackLookup<'s> {
    fn new(stacks: &'s [LoadedProject]) -> StackLookup<'s> {
        let mut lookup =
            StackLookup { stacks, by_file: HashMap::default(), by_included_file: HashMap::default() };
        for (index, stack) in stacks.iter().enumerate().rev() {
            lookup.by_file.extend(stack.project.files.iter().map(|file| (*file, index)));
            lookup.by_included_file.extend(stack.included_files().map(|file| (file, index)));
        }
        lookup
    }

    /// Returns the indexes of the stacks whose files `start` uses.
    fn stacks_used_by(&self, start: &ComposeStart) -> Vec<usize> {
        let mut indexes = if start.working_directory.is_some() {
            // The `.env` in the working directory names the files, and they were read as one stack.
            Vec::from_iter(
                self.stacks.iter().position(|stack| stack.project.start_folder == start.working_directory),
            )
        } else {
            start.files.iter().filter_map(|file| self.by_file.get(file).copied()).collect()
        };
        // A command may also start a file that is otherwise only reached through `include`.
        if indexes.is_empty() && start.evidence.is_proved() {
            indexes.extend(start.files.first().and_then(|file| self.by_included_file.get(file)));
        }
        indexes
    }
}

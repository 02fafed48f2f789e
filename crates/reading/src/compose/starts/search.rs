//! Lists the ways to start one family of compose files: first from its commands, then by guessing for the files that no command names.
//!
//! A *start* is one way to run a project: the files, env files and variables of a `docker compose up`.
//! A *stack* is a project of files that complete each other, and a *family* is a set of stacks that commands or overlays connect.

use std::cmp::Reverse;

use super::alternatives::ComposeOverlays;
use super::families::{FamilyStack, FileFamily};
use super::guess::{self, GuessedStarts};
use super::merge::{self, MergedStarts};
use super::outline::{StartOutline, unset_variables};
use super::single_file::{SingleComposeFile, SingleFiles, has_trial_overlay};
use super::{ComposeStart, StartEvidence, StartKnowledge, proof, prune};
use crate::budget::Budget;
use crate::by_name;
use crate::compose::finder::ProjectFinder;
use crate::compose::project::ComposeProject;
use crate::hash::{HashMap, HashSet};
use crate::sort::StableSort as _;
use crate::source::{FileId, path};

/// Roughly how many bytes of memory a project takes until the end of the checks, for each byte of its files.
const MEMORY_PER_BYTE: usize = 24;

/// Returns the starts of a family, grouped so that each group becomes one project. The result is incomplete if the `budget` runs out.
pub(super) fn find_starts(
    finder: &mut ProjectFinder<'_>,
    knowledge: &StartKnowledge,
    budget: &Budget,
    family: &FileFamily,
    single_files: &SingleFiles,
) -> Vec<MergedStarts> {
    StartSearch {
        finder,
        knowledge,
        budget,
        family,
        single_files,
        groups: Vec::new(),
        index_by_inputs: HashMap::default(),
    }
    .run()
}

/// The inputs that identify a start. Starts with equal inputs share one reading of the project.
#[derive(PartialEq, Eq, Hash)]
struct StartInputs {
    working_directory: String,
    project_directory: String,
    files: Vec<FileId>,
    value_sources: Vec<String>,
}

impl StartInputs {
    fn new(start: &ComposeStart) -> StartInputs {
        StartInputs {
            working_directory: merge::working_directory(start).to_owned(),
            project_directory: start.folder.clone(),
            files: start.files.clone(),
            value_sources: merge::value_sources(start),
        }
    }
}

/// Collects the starts of one family, and reads a project for each distinct set of inputs.
struct StartSearch<'s, 'f> {
    finder: &'s mut ProjectFinder<'f>,
    knowledge: &'s StartKnowledge,
    budget: &'s Budget,
    family: &'s FileFamily,
    single_files: &'s SingleFiles,
    /// The starts so far, grouped by their inputs.
    groups: Vec<MergedStarts>,
    /// The indexes into `groups`. Removing a group invalidates them.
    index_by_inputs: HashMap<StartInputs, usize>,
}

impl StartSearch<'_, '_> {
    fn run(mut self) -> Vec<MergedStarts> {
        self.add_commands();
        prune::drop_partly_understood(&mut self.groups, self.family);
        prune::drop_repeated_includes(&mut self.groups, self.family, self.knowledge);
        prune::drop_unfinished(&mut self.groups);
        self.index_by_inputs = self
            .groups
            .iter()
            .enumerate()
            .map(|(index, group)| (StartInputs::new(&group.combined), index))
            .collect();

        let commands = Vec::from_iter(self.groups.iter().map(|group| group.combined.clone()));
        let loose_overlays: HashSet<&FileId> =
            self.family.stacks.iter().flat_map(|stack| &stack.loose_overlays).collect();
        for stack in &self.family.stacks {
            // A loose overlay is covered by the guesses for the stack that it belongs on.
            if !stack.loaded.project.files.iter().any(|file| loose_overlays.contains(file)) {
                self.add_guesses(stack, &commands);
            }
        }
        prune::drop_unfinished(&mut self.groups);
        self.index_by_inputs.clear();
        self.add_unused_files();

        // Merging compares each group with each other one.
        if !self.budget.spend_steps(self.groups.len().pow(2)) {
            return Vec::new();
        }
        merge::merge_compatible(self.groups, self.single_files)
    }

    /// Adds `start` to the group with the same inputs, or else reads its project as a new group, if the budget allows.
    fn add(&mut self, start: ComposeStart) {
        let inputs = StartInputs::new(&start);
        if let Some(group) = self.index_by_inputs.get(&inputs).and_then(|index| self.groups.get_mut(*index)) {
            group.starts.push(start);
            return;
        }
        let bytes: usize =
            start.files.iter().map(|file| self.finder.file_cache.sources.file(*file).bytes().len()).sum();
        // The first group is free, because it costs no more than any other project.
        if !self.groups.is_empty() && !self.budget.spend_bytes(bytes * MEMORY_PER_BYTE) {
            return;
        }

        let loaded = self.finder.load(&start.spec());
        let outline = StartOutline::new(&loaded.project, self.knowledge);
        self.index_by_inputs.insert(inputs, self.groups.len());
        self.groups.push(MergedStarts {
            combined: start.clone(),
            starts: vec![start],
            outline,
            loaded: Some(loaded),
        });
    }

    /// Adds the starts that the user, a `.env` or a command shows.
    ///
    /// A start that is only mentioned, as by `docker compose logs`, is skipped unless it brings new files or the first env files.
    fn add_commands(&mut self) {
        let needs_variables =
            self.family.projects().any(|stack| unset_variables(&stack.project).next().is_some());
        let mut named_files = HashSet::default();
        let mut files_with_values = HashSet::default();

        for mut start in self.weighed_commands() {
            if start.evidence == StartEvidence::Mentioned {
                start.variables.clear();
                if !needs_variables {
                    start.env_files.clear();
                }
                let has_new_file =
                    start.files.len() > 1 && start.files.iter().any(|file| !named_files.contains(file));
                let has_first_values = start.has_env_files_or_variables()
                    && !start.files.iter().any(|file| files_with_values.contains(file));
                if !has_new_file && !has_first_values {
                    continue;
                }
            }

            named_files.extend(start.files.iter().copied());
            if start.has_env_files_or_variables() {
                files_with_values.extend(start.files.iter().copied());
            }
            self.add(start);
        }
    }

    /// Returns the family's known starts with their final evidence. Mere mentions come last, and otherwise more files come first.
    fn weighed_commands(&self) -> Vec<ComposeStart> {
        let starts = self.family.known_starts().cloned().collect();
        let mut starts = proof::weigh_commands(starts, self.single_files, &self.family.stack_index_by_file());
        // When two revisions are compared, even a start in a sentence matters, because someone may have data there.
        if !self.finder.options.run.is_compared {
            proof::drop_bases_in_prose(&mut starts);
        }
        starts.order_by_key(|start| (start.evidence == StartEvidence::Mentioned, Reverse(start.files.len())));
        starts
    }

    /// Adds the starts of a stack that none of the `commands` shows.
    fn add_guesses(&mut self, stack: &FamilyStack, commands: &[ComposeStart]) {
        let project = &stack.loaded.project;
        let files = Vec::from_iter(
            project.files.iter().chain(&stack.loose_overlays).filter_map(|file| self.single_files.get(file)),
        );
        let commands = Vec::from_iter(commands);

        let guesses = self.guess(project, &files, &commands);
        for start in guesses.for_unnamed_files {
            self.add(start);
        }
        self.add_assumed(project, &files, &commands);
        // In this folder, a command without `-f` gets the files in `COMPOSE_FILE`.
        let has_dotenv = self
            .dotenv_with_overlay(project)
            .is_some_and(|start| merge::working_directory(start) == project.folder);
        if !has_dotenv && let Some(start) = guesses.base_alone {
            self.add(start);
        }
    }

    /// Adds the starts that would be guessed if the trial overlays and their commands did not exist.
    ///
    /// A trial overlay such as `compose.dev.yml` does not show that nobody runs the other files without it.
    fn add_assumed(
        &mut self,
        project: &ComposeProject,
        files: &[&SingleComposeFile],
        commands: &[&ComposeStart],
    ) {
        let Some((&base, overlays)) = files.split_first() else { return };
        let mut regular_files = vec![base];
        regular_files.extend(overlays.iter().filter(|file| !file.is_trial));
        let mut regular_commands = commands.to_vec();
        regular_commands.retain(|start| !has_trial_overlay(start, self.single_files));

        let has_trials = regular_files.len() < files.len() || regular_commands.len() < commands.len();
        if !has_trials || regular_files.iter().all(|file| file.nodes.is_empty()) {
            return;
        }
        // A command that may get further files does not show which of them run.
        regular_commands.retain(|start| start.evidence != StartEvidence::BaseAlone);
        // The file in a folder such as `base/` is not meant to run without an overlay for its nodes.
        let is_in_base_folder = by_name::is_base_name(path::file_name(&project.folder));
        let changing_nodes = ComposeOverlays::classify(&regular_files).changing_nodes;
        if is_in_base_folder && changing_nodes.is_empty() {
            return;
        }

        let dotenv_files = self.dotenv_with_overlay(project).map(|start| start.files.clone());
        for mut start in self.guess(project, &regular_files, &regular_commands).for_unnamed_files {
            let existing =
                self.index_by_inputs.get(&StartInputs::new(&start)).and_then(|index| self.groups.get(*index));
            if existing.is_some_and(|group| group.combined.evidence != StartEvidence::BaseAlone) {
                continue;
            }
            if base.is_for_production() && start.evidence == StartEvidence::Stacked {
                start.evidence = StartEvidence::StageName;
            }
            // A further overlay for the nodes, such as `compose.server.yml`, is a way to start them despite the `.env`.
            let is_replaced_by_dotenv = dotenv_files.as_ref().is_some_and(|listed| {
                start.files.iter().all(|file| listed.contains(file) || !changing_nodes.contains(file))
            });
            self.add(ComposeStart { is_assumed: true, is_replaced_by_dotenv, ..start });
        }
    }

    /// Returns the start of a `.env` whose `COMPOSE_FILE` adds an overlay to the base of `project`.
    ///
    /// Returns `None` if the base may still run alone, for example because a command names it.
    fn dotenv_with_overlay(&self, project: &ComposeProject) -> Option<&ComposeStart> {
        let base = project.files.first()?;
        if self.family.may_have_lone_base || self.family.known_starts().any(|start| start.files == [*base]) {
            return None;
        }
        self.family.known_starts().find(|start| {
            // A `.env` in the folder of the overlay, such as `dev/.env`, does not apply to the base.
            start.evidence == StartEvidence::Dotenv
                && start.files.first() == Some(base)
                && path::is_below(&project.folder, merge::working_directory(start))
        })
    }

    fn guess(
        &self,
        project: &ComposeProject,
        files: &[&SingleComposeFile],
        commands: &[&ComposeStart],
    ) -> GuessedStarts {
        guess::guess_starts(project, files, commands, self.family, self.single_files, self.budget)
    }

    /// Adds a start for the files of each stack that are in no start yet, so that every file is checked.
    fn add_unused_files(&mut self) {
        let used: HashSet<FileId> =
            self.groups.iter().flat_map(|group| &group.combined.files).copied().collect();
        for stack in self.family.projects() {
            let mut start = ComposeStart::from_project(&stack.project, StartEvidence::Stacked);
            start.files.retain(|file| !used.contains(file));
            if let Some(first) = start.files.first() {
                start.folder = path::parent(self.finder.file_cache.sources.name(*first)).to_owned();
                self.add(start);
            }
        }
    }
}

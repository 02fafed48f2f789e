//! Replaces the stacks of compose files with one project for each way to start them.
//!
//! A *start* is one way to run a project: the files, env files and variables of a `docker compose up`.
//! A *stack* is a project of files that complete each other, and a *family* is a set of stacks that commands or overlays connect.

use std::cell::LazyCell;

use super::families::{self, FileFamily};
use super::merge::{self, MergedStarts};
use super::outline::{unset_variable_name, unset_variables};
use super::single_file::{self, SingleFiles, has_trial_overlay};
use super::{ComposeStart, ComposeStarts, StartEvidence, StartKnowledge, conventions, proof, search, swarm};
use crate::budget::{Budget, BudgetLimit, over_limit_gap};
use crate::by_name;
use crate::compose::commands::{LoneFiles, StartConventions};
use crate::compose::finder::ProjectFinder;
use crate::compose::load::LoadedProject;
use crate::compose::problem::ComposeProblem;
use crate::compose::project::ComposeProject;
use crate::compose::recognise::is_default_file;
use crate::gap::{GapCause, InputGap};
use crate::hash::HashSet;
use crate::sort::distinct;
use crate::source::{FileId, Sources, Span, path};

/// The start of the message for a family whose search exceeds the budget.
const TOO_MANY_STARTS: &str = "this file is used by too many different `docker compose` commands";

impl ProjectFinder<'_> {
    /// Replaces the `stacks` with a project for each way to start them.
    pub(in crate::compose) fn expand_into_starts(
        &mut self,
        stacks: Vec<LoadedProject>,
        knowledge: &StartKnowledge,
    ) -> Vec<LoadedProject> {
        let conventions = conventions::collect(self, &stacks, knowledge);
        let has_overlays = stacks.iter().any(|stack| may_have_overlay(stack, self.file_cache.sources));
        let mut projects = stacks;

        if has_overlays || !conventions.commands.is_empty() {
            let budget = Budget::default();
            let ids = projects.iter().flat_map(|stack| &stack.project.files);
            let compose_files = ids.map(|file| self.file_cache.sources.name(*file).to_owned()).collect();
            let files = self.files;
            let lone_files = LazyCell::new(|| LoneFiles::find(files, &compose_files, &conventions.commands));

            for mut family in families::group(self, std::mem::take(&mut projects), &conventions, knowledge) {
                family.may_have_lone_base =
                    may_have_lone_base(self, &family, |base| lone_files.contains(base));
                projects.extend(expand_family(self, family, knowledge, &budget));
            }
        }
        for loaded in &mut projects {
            accept_supplied_variables(&mut loaded.project, &conventions);
        }
        projects
    }
}

/// Returns `true` unless the stack is complete, and consists of files that Compose finds by itself.
fn may_have_overlay(stack: &LoadedProject, sources: &Sources) -> bool {
    let mut names = stack.project.files.iter().map(|file| path::file_name(sources.name(*file)));
    !stack.undeclared_uses.is_empty() || !stack.starts.guessed_files.is_empty() || !names.all(is_default_file)
}

/// Returns `true` if git ignores the `.env` that chooses the files of the `family`, or if one of its bases `may_run_alone`.
fn may_have_lone_base(
    finder: &ProjectFinder<'_>,
    family: &FileFamily,
    may_run_alone: impl Fn(&str) -> bool,
) -> bool {
    family.known_starts().any(|start| {
        let is_dotenv = start.evidence == StartEvidence::Dotenv;
        if is_dotenv && finder.files.is_ignored(&path::child(merge::working_directory(start), ".env")) {
            return true;
        }
        // The search reads many files, and without a `.env` its result only matters for a change.
        let [base, _, ..] = start.files.as_slice() else { return false };
        (is_dotenv || finder.options.run.is_compared) && may_run_alone(finder.file_cache.sources.name(*base))
    })
}

/// Stops reporting variables as unset if a script, a guide or a sample env file sets them.
fn accept_supplied_variables(project: &mut ComposeProject, conventions: &StartConventions) {
    let has_env_file = !project.env_files.is_empty();
    project.problems.retain(|problem| {
        let ComposeProblem::Unset { name, .. } = problem else { return true };
        // A cluster id in `.env.example` does not make up for a real `.env` that lacks it.
        let is_missing_cluster_id = has_env_file && name.ends_with("CLUSTER_ID");
        let is_supplied = conventions.assigned_variables.contains(name)
            || (conventions.sample_variables.contains(name) && !is_missing_cluster_id);
        !is_supplied
    });
}

/// Returns the projects of one family.
fn expand_family(
    finder: &mut ProjectFinder<'_>,
    mut family: FileFamily,
    knowledge: &StartKnowledge,
    budget: &Budget,
) -> Vec<LoadedProject> {
    swarm::unify_env_handling(&mut family, finder.file_cache.sources);

    // Usually there is one stack that is started as it is, so nothing has to be read again.
    if let [only] = family.stacks.as_mut_slice()
        && !has_optional_overlays(&only.loaded, finder.file_cache.sources)
        && family.commands.iter().all(|start| is_start_without_changes(start, &only.loaded.project))
    {
        only.loaded.starts.all.append(&mut family.commands);
        return family.into_projects();
    }

    let single_files = single_file::read_all(finder, &family, knowledge);
    match budget.run_part(|| search::find_starts(finder, knowledge, budget, &family, &single_files)) {
        Ok((groups, _)) => load_projects(finder, groups, &family, &single_files),
        Err(limit) => {
            let mut stacks = family.into_projects();
            for stack in &mut stacks {
                mark_as_unchecked(&mut stack.project, limit, knowledge);
            }
            stacks
        }
    }
}

/// Returns `true` if the stack may also be started without some of its overlays.
fn has_optional_overlays(stack: &LoadedProject, sources: &Sources) -> bool {
    let files = &stack.project.files;
    if stack.starts.strongest_evidence() == StartEvidence::Dotenv {
        return files.iter().skip(1).any(|file| by_name::is_for_non_production(sources.name(*file)));
    }
    files.len() > 1 && stack.starts.all.is_empty() && may_have_overlay(stack, sources)
}

/// Returns `true` if `start` has the files and the folder of `project`, and no options that change its values.
fn is_start_without_changes(start: &ComposeStart, project: &ComposeProject) -> bool {
    start.files == project.files
        && start.folder == project.folder
        && !start.has_env_files_or_variables()
        && !start.skips_dotenv
        && !start.has_raw_env_files
        && start.unknown_variables.is_empty()
}

/// Empties a stack whose starts exceeded the budget, and records a gap if it had Kafka nodes.
///
/// Otherwise, its files would be checked together as a cluster that nobody runs.
fn mark_as_unchecked(project: &mut ComposeProject, limit: BudgetLimit, knowledge: &StartKnowledge) {
    project.problems.clear();
    if let Some(file) = project.files.first()
        && project.services.iter().any(knowledge.is_node)
    {
        let gap = InputGap {
            cause: GapCause::TooManyStarts,
            ..over_limit_gap(limit, Span::new(*file, 0..0), TOO_MANY_STARTS)
        };
        project.problems.push(ComposeProblem::UnreadInput(gap));
    }
    project.services.clear();
}

/// Returns a project for each group of starts.
fn load_projects(
    finder: &mut ProjectFinder<'_>,
    groups: Vec<MergedStarts>,
    family: &FileFamily,
    single_files: &SingleFiles,
) -> Vec<LoadedProject> {
    let needs_env_files =
        groups.len() == 1 && family.projects().any(|stack| unset_variables(&stack.project).next().is_some());
    let always_has_overlay = proof::always_has_overlay(family, single_files);
    let independent_bases = independent_base_files(family, &groups);
    let evidenced = groups.iter().filter(|group| !group.is_assumed());
    let unset_in_evidenced: HashSet<String> =
        evidenced.flat_map(|group| &group.outline.unset_variables).cloned().collect();

    let mut projects = Vec::new();
    for mut group in groups {
        for start in &mut group.starts {
            start.has_trial_overlay = has_trial_overlay(start, single_files);
        }
        restore_stack_order(&mut group, family);

        let MergedStarts { combined, starts, loaded, .. } = group;
        let mut loaded = loaded.unwrap_or_else(|| finder.load(&combined.spec()));
        loaded.starts = ComposeStarts {
            guessed_files: guessed_files(&combined, &starts, single_files),
            independent_files: combined
                .files
                .iter()
                .copied()
                .filter(|file| independent_bases.contains(file))
                .collect(),
            all: starts,
            needs_env_files,
            always_has_overlay,
            ..loaded.starts
        };
        if loaded.starts.is_assumed() {
            // If every other start sets a variable, then so does whoever runs the assumed one.
            loaded.project.problems.retain(|problem| {
                unset_variable_name(problem).is_none_or(|name| unset_in_evidenced.contains(name))
            });
        }
        projects.push(loaded);
    }

    for file in single_files.keys() {
        finder.file_cache.drop_tree(*file);
    }
    projects
}

/// Returns the first file of each stack that is complete, or in whose folder all of several projects are started.
fn independent_base_files(family: &FileFamily, groups: &[MergedStarts]) -> HashSet<FileId> {
    let is_independent = |stack: &&LoadedProject| {
        stack.undeclared_uses.is_empty()
            || (groups.len() > 1 && groups.iter().all(|group| group.combined.folder == stack.project.folder))
    };
    family
        .projects()
        .filter(is_independent)
        .filter_map(|stack| stack.project.files.first().copied())
        .collect()
}

/// Puts the files of a purely guessed group back into the order of their stack, which merging the starts may have changed.
fn restore_stack_order(group: &mut MergedStarts, family: &FileFamily) {
    if group.starts.iter().all(|start| start.evidence.is_guess())
        && let Some(stack) =
            family.projects().find(|stack| is_reordered(&stack.project.files, &group.combined.files))
    {
        group.combined.files = stack.project.files.clone();
        group.loaded = None;
    }
}

/// Returns `true` if the lists have the same files in a different order.
fn is_reordered(first: &[FileId], second: &[FileId]) -> bool {
    first.len() == second.len() && first != second && distinct(first) == distinct(second)
}

/// Returns the files of `combined` that are only guessed to be used together. There are none if a command names exactly these files.
fn guessed_files(
    combined: &ComposeStart,
    starts: &[ComposeStart],
    single_files: &SingleFiles,
) -> Vec<FileId> {
    let commands = Vec::from_iter(starts.iter().filter(|start| !start.evidence.is_guess()));
    if commands.iter().any(|start| start.files == combined.files) {
        return Vec::new();
    }

    let is_guessed = |file: &FileId| {
        let use_count = commands.iter().filter(|start| start.files.contains(file)).count();
        let is_only_in_some_commands = (1..commands.len()).contains(&use_count);
        is_only_in_some_commands
            || single_files
                .get(file)
                .is_some_and(|single| single.has_service_without_image && !single.is_override())
    };
    combined.files.iter().copied().filter(is_guessed).collect()
}

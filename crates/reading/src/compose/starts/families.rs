//! Gives each command and overlay to its files, and reads a project for each way to start them.
//!
//! A *stack* has the files that complete each other, whether or not they are ever used together. A *family* has the stacks that a command
//! or an overlay connects.

use std::collections::BTreeMap;

use super::guess::SingleComposeFile;
use super::merge::{MergedStarts, ProjectParts, has_trial_overlay};
use super::outline::unset;
use super::resolve::CommandFileResolver;
use super::search::{self, FileFamily};
use super::{ComposeStart, ComposeStarts, StartEvidence, StartKnowledge, VariablePurpose, swarm};
use crate::budget::{Budget, beyond};
use crate::by_name;
use crate::compose::commands::{self, StartConventions};
use crate::compose::finder::ProjectFinder;
use crate::compose::load::LoadedProject;
use crate::compose::options::ProjectSpec;
use crate::compose::problem::ComposeProblem;
use crate::compose::project::ComposeService;
use crate::compose::recognise::is_default_file;
use crate::compose::start::stage_in;
use crate::gap::{GapCause, InputGap};
use crate::hash::{HashMap, HashSet};
use crate::sort::{DisjointSets, distinct};
use crate::source::{FileId, Span, path};
use crate::text::{Holes as _, fits};

/// What a gap says, before the limit, if the budget ends the search.
const TOO_MANY_WAYS: &str = "this file is used by too many different `docker compose` commands";

impl ProjectFinder<'_> {
    /// Replaces the `stacks` by a project for each way to start them.
    pub(in crate::compose) fn start_all(
        &mut self,
        stacks: Vec<LoadedProject>,
        known: &StartKnowledge,
    ) -> Vec<LoadedProject> {
        let habits = self.habits(&stacks, known);
        let has_overlays = stacks.iter().any(|stack| self.may_have_overlay(stack));
        let mut all = stacks;

        if has_overlays || !habits.commands.is_empty() {
            let budget = Budget::default();
            for family in self.families(std::mem::take(&mut all), &habits, known) {
                all.extend(self.start_family(family, known, &budget));
            }
        }
        for one in &mut all {
            // Whoever starts the project sets these variables. But a sample does not add a cluster id to an env file that lacks it.
            let has_env_file = !one.project.env_files.is_empty();
            let is_given = |name: &String| {
                habits.given.contains(name)
                    || habits.in_samples.contains(name) && !(has_env_file && name.ends_with("CLUSTER_ID"))
            };
            one.project
                .problems
                .retain(|p| !matches!(p, ComposeProblem::Unset { name, .. } if is_given(name)));
        }
        all
    }

    /// Guides are only searched if there is something to choose.
    fn habits(&self, stacks: &[LoadedProject], known: &StartKnowledge) -> StartConventions {
        let open = || stacks.iter().filter(|stack| !stack.has_basis(StartEvidence::User));
        let is_other_env_file =
            |name: &str| name != ".env" && name.contains("env") && !by_name::is_sample(name);
        let has_choice = open().flat_map(|stack| &stack.project.files).nth(1).is_some()
            || open().any(|stack| unset(&stack.project).next().is_some() || has_profiles(stack, known))
            || known.commands.iter().any(|command| {
                command.is_stack || !command.variables.is_empty() || !command.assignments.is_empty()
            })
            || open().next().is_some()
                && self.files.listed(&is_other_env_file).iter().any(|file| by_name::is_env_file(file));
        if !has_choice {
            return StartConventions { commands: known.commands.clone(), ..StartConventions::default() };
        }

        let is_chosen = open().all(|stack| stack.has_basis(StartEvidence::Dotenv));
        let unset =
            stacks.iter().filter(|_| !is_chosen).flat_map(|stack| unset(&stack.project)).cloned().collect();
        let inside =
            self.store.used.iter().filter(|(_, what)| *what == "env file").map(|(file, _)| *file).collect();
        commands::find(self.files, self.store.sources, &known.commands, &unset, &inside)
    }

    fn may_have_overlay(&self, stack: &LoadedProject) -> bool {
        let mut names =
            stack.project.files.iter().map(|file| path::file_name(self.store.sources.name(*file)));
        !stack.lacks.is_empty() || !stack.starts.guessed.is_empty() || !names.all(is_default_file)
    }

    fn families(
        &mut self,
        stacks: Vec<LoadedProject>,
        habits: &StartConventions,
        known: &StartKnowledge,
    ) -> Vec<FileFamily> {
        let (mut stack_of, mut includers): (HashMap<FileId, usize>, HashMap<FileId, usize>) =
            Default::default();
        for (number, stack) in stacks.iter().enumerate().rev() {
            stack_of.extend(stack.project.files.iter().map(|file| (*file, number)));
            includers.extend(stack.included().map(|file| (file, number)));
        }
        let mut related = DisjointSets::new(stacks.len());

        let mut resolver = CommandFileResolver::new(self, &stacks, habits);
        let (mut starts, mut any_folders) = (Vec::new(), Vec::new());
        for command in &habits.commands {
            let resolved = resolver.starts(command);
            if resolved.is_empty() && command.files.is_empty() && command.basis.is_proved() {
                any_folders.extend(command.folders.first().filter(|folder| folder.has_hole()));
            }
            for start in resolved {
                let mut own = match &start.home {
                    Some(_) => {
                        Vec::from_iter(stacks.iter().position(|stack| stack.project.home == start.home))
                    }
                    None => start.files.iter().filter_map(|file| stack_of.get(file).copied()).collect(),
                };
                if own.is_empty() && start.basis.is_proved() {
                    own.extend(start.files.first().and_then(|file| includers.get(file)));
                }
                let is_chosen = own
                    .iter()
                    .filter_map(|at| stacks.get(*at))
                    .any(|stack| stack.has_basis(StartEvidence::User));
                if let Some(first) = own.first().filter(|_| !is_chosen) {
                    own.iter().for_each(|other| related.join(*first, *other));
                    starts.push((*first, start));
                }
            }
        }

        let mut loose: HashMap<usize, Vec<FileId>> = HashMap::default();
        for (overlay, base) in self.loose_overlays(&stacks, known) {
            related.join(overlay, base);
            loose
                .entry(base)
                .or_default()
                .extend(stacks.get(overlay).into_iter().flat_map(|own| &own.project.files));
        }

        let mut families: BTreeMap<usize, FileFamily> = BTreeMap::new();
        let any_folders = distinct(any_folders);
        for (number, stack) in stacks.into_iter().enumerate() {
            let overlays = loose.remove(&number).unwrap_or_default();
            let family = families.entry(related.find(number)).or_default();
            family.may_run_alone |= any_folders.iter().any(|folder| fits(folder, &stack.project.folder));
            family.stacks.push((stack, overlays));
        }
        for (number, start) in starts {
            families.entry(related.find(number)).or_default().commands.push(start);
        }
        families.into_values().collect()
    }

    /// The single files that change a node of another stack in their folder, each with that stack.
    fn loose_overlays(&self, stacks: &[LoadedProject], known: &StartKnowledge) -> Vec<(usize, usize)> {
        let has_role = |node: &ComposeService| {
            node.environment.iter().any(|one| (known.purpose)(one.name.as_str()) == VariablePurpose::Role)
        };
        let has_image = |service: &ComposeService| service.image.is_some() || service.build.is_some();
        let name = |file: FileId| path::file_name(self.store.sources.name(file));

        let mut patches = Vec::new();
        for (number, stack) in stacks.iter().enumerate().filter(|(_, stack)| stack.starts.all.is_empty()) {
            let [file] = *stack.project.files else { continue };
            let is_stage = stage_in(name(file)).is_some();
            let is_patch = |service: &&ComposeService| {
                !has_image(service) || is_stage && !has_role(service) && !service.has_command()
            };
            patches.extend(
                stack
                    .project
                    .services
                    .iter()
                    .filter(is_patch)
                    .map(|patch| (number, &stack.project.folder, patch)),
            );
        }
        if patches.is_empty() {
            return Vec::new();
        }

        let mut nodes = HashMap::default();
        for (number, stack) in
            stacks.iter().enumerate().filter(|(_, stack)| !stack.has_basis(StartEvidence::User))
        {
            for node in
                stack.project.services.iter().filter(|service| has_image(service) && (known.is_node)(service))
            {
                if stage_in(name(node.file)).is_none() {
                    nodes.entry((&stack.project.folder, node.name.as_str())).or_insert((number, node));
                }
            }
        }

        let mut found = Vec::new();
        for (number, folder, patch) in patches {
            if let Some((base, node)) = nodes.get(&(folder, patch.name.as_str()))
                && (!has_image(patch) || has_role(node) && repository(patch) == repository(node))
            {
                found.push((number, *base));
            }
        }
        found.dedup_by_key(|(overlay, _)| *overlay);
        found
    }

    fn start_family(
        &mut self,
        mut family: FileFamily,
        known: &StartKnowledge,
        budget: &Budget,
    ) -> Vec<LoadedProject> {
        swarm::agree_on_rules(&mut family, self.store.sources);
        if let [(only, _)] = family.stacks.as_mut_slice() {
            let is_plain = |start: &ComposeStart| {
                start.files == only.project.files
                    && start.folder == only.project.folder
                    && !start.has_values()
                    && !start.skips_dotenv
                    && !start.has_raw_env_files
                    && start.unknown_variables.is_empty()
            };
            let is_trial = |file: &FileId| by_name::is_for_trials(self.store.sources.name(*file));
            let has_choice = match only.starts.basis() {
                StartEvidence::Dotenv => only.project.files.iter().skip(1).any(is_trial),
                _ => {
                    only.project.files.len() > 1 && only.starts.all.is_empty() && self.may_have_overlay(only)
                }
            };
            if !has_choice && family.commands.iter().all(is_plain) {
                only.starts.all.extend(family.commands);
                return family.stacks.into_iter().map(|(stack, _)| stack).collect();
            }
        }

        let parts = self.parts(&family, known);
        match budget.part(|| search::ways(self, known, budget, &family, &parts)) {
            Ok((ways, _)) => self.projects_of(ways, family, &parts),
            Err(limit) => {
                // Stacked as they are, they would be checked as a cluster that nobody runs.
                let mut stacks = Vec::from_iter(family.stacks.into_iter().map(|(stack, _)| stack));
                for LoadedProject { project, .. } in &mut stacks {
                    let place = project.files.first().filter(|_| project.services.iter().any(known.is_node));
                    let gap = place.map(|file| InputGap {
                        cause: GapCause::TooManyStarts,
                        ..beyond(limit, Span::new(*file, 0..0), TOO_MANY_WAYS)
                    });
                    project.services.clear();
                    project.problems = Vec::from_iter(gap.map(ComposeProblem::NotSeen));
                }
                stacks
            }
        }
    }

    fn parts(&mut self, family: &FileFamily, known: &StartKnowledge) -> ProjectParts {
        let of_stacks = family.stacks.iter().flat_map(|(stack, _)| &stack.project.files);
        let files = distinct(of_stacks.chain(family.commands.iter().flat_map(|start| &start.files)).copied());
        let folders = files.iter().map(|file| path::parent(self.store.sources.name(*file)));
        let top = folders.reduce(path::common).unwrap_or_default().to_owned();

        let mut parts = ProjectParts::default();
        for file in files {
            let name = self.store.sources.name(file).to_owned();
            let alone = self.load(&ProjectSpec {
                folder: path::parent(&name).to_owned(),
                files: vec![file],
                ..ProjectSpec::default()
            });
            let name = name.strip_prefix(&top).unwrap_or(&name);
            parts.insert(file, SingleComposeFile::new(file, name, &alone, known, &family.commands));
        }
        parts
    }

    fn projects_of(
        &mut self,
        ways: Vec<MergedStarts>,
        family: FileFamily,
        parts: &ProjectParts,
    ) -> Vec<LoadedProject> {
        let stacks = || family.stacks.iter().map(|(stack, _)| stack);
        let needs_env_files = ways.len() == 1 && stacks().any(|stack| unset(&stack.project).next().is_some());
        let independent = stacks().filter(|stack| {
            stack.lacks.is_empty()
                || ways.len() > 1 && ways.iter().all(|way| way.whole.folder == stack.project.folder)
        });
        let independent: HashSet<FileId> =
            independent.filter_map(|stack| stack.project.files.first().copied()).collect();

        let shown = ways.iter().filter(|way| !way.is_assumed());
        let unset_in_shown: HashSet<String> = shown.flat_map(|way| &way.outline.unset).cloned().collect();

        let mut projects = Vec::new();
        for MergedStarts { mut whole, mut starts, mut loaded, .. } in ways {
            for start in &mut starts {
                start.has_trial_overlay = has_trial_overlay(start, parts);
            }
            // Merging must not change the order of files that are only stacked.
            if starts.iter().all(|start| start.basis.is_guess())
                && let Some(stack) = stacks().find(|stack| is_reordered(&stack.project.files, &whole.files))
            {
                (whole.files, loaded) = (stack.project.files.clone(), None);
            }
            let mut project = loaded.unwrap_or_else(|| self.load(&whole.spec()));
            project.starts = ComposeStarts {
                guessed: guessed_files(&whole, &starts, parts),
                independent: whole.files.iter().copied().filter(|file| independent.contains(file)).collect(),
                all: starts,
                needs_env_files,
                ..project.starts
            };
            if project.starts.is_assumed() {
                // If each known start sets a variable, so does whoever starts the base.
                project.project.problems.retain(|problem| match problem {
                    ComposeProblem::Unset { name, .. } | ComposeProblem::Required { name, .. } => {
                        unset_in_shown.contains(name)
                    }
                    _ => true,
                });
            }
            projects.push(project);
        }
        parts.keys().for_each(|file| self.store.forget(*file));
        projects
    }
}

fn has_profiles(stack: &LoadedProject, known: &StartKnowledge) -> bool {
    stack.project.services.iter().any(|service| !service.profiles.is_empty() && (known.is_node)(service))
}

/// Its image without the tag.
fn repository(service: &ComposeService) -> Option<&str> {
    service.image.as_ref()?.as_str().split(':').next()
}

fn is_reordered(one: &[FileId], other: &[FileId]) -> bool {
    one.len() == other.len() && one != other && distinct(one) == distinct(other)
}

fn guessed_files(whole: &ComposeStart, starts: &[ComposeStart], parts: &ProjectParts) -> Vec<FileId> {
    let commands = Vec::from_iter(starts.iter().filter(|start| !start.basis.is_guess()));
    if commands.iter().any(|start| start.files == whole.files) {
        return Vec::new();
    }
    let is_guessed = |file: &FileId| {
        let users = commands.iter().filter(|start| start.files.contains(file)).count();
        (1..commands.len()).contains(&users)
            || parts.get(file).is_some_and(|part| part.amends && !part.is_override())
    };
    whole.files.iter().copied().filter(is_guessed).collect()
}

//! Lists the ways to start one family of files: first by its commands, then by the rule for the files that these do not name.

use super::guess::{ComposeOverlays, SingleComposeFile};
use super::merge::{self, MergedStarts, ProjectParts};
use super::outline::{StartOutline, unset};
use super::{ComposeStart, StartEvidence, StartKnowledge, proof};
use crate::budget::Budget;
use crate::by_name;
use crate::compose::finder::ProjectFinder;
use crate::compose::load::LoadedProject;
use crate::hash::{HashMap, HashSet};
use crate::sort::StableSort as _;
use crate::source::{FileId, path};

/// About the memory that a project takes until the end of the checks, for each byte of its files.
const MEMORY_PER_BYTE: usize = 24;

#[derive(Default)]
pub(super) struct FileFamily {
    /// Each with the overlays that belong on top of it, but did not fit beside its others.
    pub(super) stacks: Vec<(LoadedProject, Vec<FileId>)>,
    pub(super) commands: Vec<ComposeStart>,
    /// A command without files runs in a folder that may be its own, as after `cd <service>`.
    pub(super) may_run_alone: bool,
}

impl FileFamily {
    /// For each file, the position of the stack that it is in, or goes on top of.
    fn stacks_by_file(&self) -> HashMap<FileId, usize> {
        let mut by_file = HashMap::default();
        for (number, (stack, _)) in self.stacks.iter().enumerate() {
            by_file.extend(stack.project.files.iter().map(|file| (*file, number)));
        }
        for (number, (_, overlays)) in self.stacks.iter().enumerate() {
            by_file.extend(overlays.iter().map(|file| (*file, number)));
        }
        by_file
    }
}

pub(super) fn ways(
    finder: &mut ProjectFinder<'_>,
    known: &StartKnowledge,
    budget: &Budget,
    family: &FileFamily,
    parts: &ProjectParts,
) -> Vec<MergedStarts> {
    Search { finder, known, budget, family, parts, ways: Vec::new(), seen: HashMap::default() }.run()
}

struct Search<'s, 'f> {
    finder: &'s mut ProjectFinder<'f>,
    known: &'s StartKnowledge,
    budget: &'s Budget,
    family: &'s FileFamily,
    parts: &'s ProjectParts,
    ways: Vec<MergedStarts>,
    /// The position of the way with each home, folder, files and values.
    seen: HashMap<Inputs, usize>,
}

type Inputs = ([String; 2], Vec<FileId>, Vec<String>);

fn inputs(start: &ComposeStart) -> Inputs {
    ([merge::home(start).to_owned(), start.folder.clone()], start.files.clone(), merge::values(start))
}

impl Search<'_, '_> {
    fn run(mut self) -> Vec<MergedStarts> {
        self.add_commands();
        self.drop_cut_short();
        self.drop_included_as_they_are();
        merge::drop_unfinished(&mut self.ways);
        self.seen = self.ways.iter().enumerate().map(|(at, way)| (inputs(&way.whole), at)).collect();

        let commands = Vec::from_iter(self.ways.iter().map(|way| way.whole.clone()));
        let loose: HashSet<&FileId> = self.family.stacks.iter().flat_map(|(_, overlays)| overlays).collect();
        for (stack, overlays) in &self.family.stacks {
            if !stack.project.files.iter().any(|file| loose.contains(file)) {
                self.add_guesses(stack, overlays, &commands);
            }
        }
        merge::drop_unfinished(&mut self.ways);
        self.add_rest();
        if !self.budget.spend(self.ways.len().pow(2)) {
            return Vec::new();
        }
        merge::merged(self.ways, self.parts)
    }

    fn add(&mut self, start: ComposeStart) {
        if let Some(way) = self.seen.get(&inputs(&start)).and_then(|at| self.ways.get_mut(*at)) {
            way.starts.push(start);
            return;
        }
        let bytes: usize =
            start.files.iter().map(|file| self.finder.store.sources.file(*file).bytes().len()).sum();
        // The first one costs no more than any project.
        if !self.ways.is_empty() && !self.budget.keep(bytes * MEMORY_PER_BYTE) {
            return;
        }
        let loaded = self.finder.load(&start.spec());
        let outline = StartOutline::of(&loaded.project, self.known);
        self.seen.insert(inputs(&start), self.ways.len());
        self.ways.push(MergedStarts {
            whole: start.clone(),
            starts: vec![start],
            outline,
            loaded: Some(loaded),
        });
    }

    /// A command that brings up no node only counts for files that no other one names.
    fn add_commands(&mut self) {
        let stacks = || self.family.stacks.iter().map(|(stack, _)| stack);
        let has_unset = stacks().any(|stack| unset(&stack.project).next().is_some());
        let mut starts = Vec::from_iter(stacks().flat_map(|stack| &stack.starts.all).cloned());
        starts.extend(self.family.commands.iter().cloned());
        let mut starts = proof::weigh(starts, self.parts, &self.family.stacks_by_file());
        if !self.finder.options.run.is_compared {
            proof::drop_bases_in_prose(&mut starts);
        }
        starts
            .order_by_key(|start| (start.basis == StartEvidence::Mentioned, usize::MAX - start.files.len()));

        let (mut named, mut with_values) = (HashSet::default(), HashSet::default());
        for mut start in starts {
            if start.basis == StartEvidence::Mentioned {
                start.variables.clear();
                start.env_files.retain(|_| has_unset);
                let has_new_file =
                    start.files.len() > 1 && start.files.iter().any(|file| !named.contains(file));
                let has_first_values =
                    start.has_values() && !start.files.iter().any(|file| with_values.contains(file));
                if !has_new_file && !has_first_values {
                    continue;
                }
            }
            named.extend(start.files.iter().copied());
            with_values.extend(start.files.iter().copied().filter(|_| start.has_values()));
            self.add(start);
        }
    }

    /// If Compose would reject the files of a command without further ones, a part of it was not understood.
    fn drop_cut_short(&mut self) {
        let stacks = self.family.stacks.iter().map(|(stack, _)| stack);
        let all = Vec::from_iter(stacks.chain(self.ways.iter().filter_map(|way| way.loaded.as_ref())));
        let is_cut_short = |own: &LoadedProject| {
            let has_rest = |other: &&LoadedProject| {
                other.lacks.len() < own.lacks.len()
                    && own.project.files.iter().all(|file| other.project.files.contains(file))
            };
            !own.lacks.is_empty() && all.iter().any(has_rest)
        };
        let is_kept = |way: &MergedStarts| {
            way.whole.basis == StartEvidence::Dotenv || !way.loaded.as_ref().is_some_and(is_cut_short)
        };
        let mut verdicts = Vec::from_iter(self.ways.iter().map(is_kept)).into_iter();
        self.ways.retain(|_| verdicts.next().unwrap_or(true));
    }

    /// A command may start an included file by itself. That is only another cluster if its nodes then get other values.
    fn drop_included_as_they_are(&mut self) {
        for (stack, _) in self.family.stacks.iter().filter(|(stack, _)| stack.included().next().is_some()) {
            let included: HashSet<FileId> = stack.included().collect();
            let whole = StartOutline::of(&stack.project, self.known).founding;
            self.ways.retain(|way| {
                let is_whole = way.loaded.as_ref().is_some_and(|loaded| loaded.lacks.is_empty());
                let differs =
                    way.outline.founding.iter().any(|(node, values)| whole.get(node) != Some(values));
                !way.whole.files.first().is_some_and(|file| included.contains(file)) || is_whole && differs
            });
        }
    }

    fn add_guesses(&mut self, stack: &LoadedProject, loose: &[FileId], commands: &[ComposeStart]) {
        let parts =
            Vec::from_iter(stack.project.files.iter().chain(loose).filter_map(|file| self.parts.get(file)));
        let commands = Vec::from_iter(commands);
        let (guesses, base_alone) = self.guesses(stack, &parts, &commands);
        guesses.into_iter().for_each(|start| self.add(start));
        self.add_assumed(stack, &parts, &commands);
        base_alone.into_iter().for_each(|start| self.add(start));
    }

    /// A trial overlay does not show that nobody runs the other files. So this adds the starts that the rule would give if the trial
    /// overlays and their commands did not exist.
    fn add_assumed(
        &mut self,
        stack: &LoadedProject,
        parts: &[&SingleComposeFile],
        commands: &[&ComposeStart],
    ) {
        let Some((&base, overlays)) = parts.split_first() else { return };
        let mut rest = vec![base];
        rest.extend(overlays.iter().filter(|part| !part.is_trial));
        let mut other_commands = commands.to_vec();
        other_commands.retain(|start| !merge::has_trial_overlay(start, self.parts));

        let has_trials = rest.len() < parts.len() || other_commands.len() < commands.len();
        if !has_trials || rest.iter().all(|part| part.nodes.is_empty()) {
            return;
        }
        // A command that may get further files does not show which of them run.
        other_commands.retain(|start| start.basis != StartEvidence::BaseAlone);
        let is_base_by_name = by_name::is_for_base(path::file_name(&stack.project.folder));
        if is_base_by_name && ComposeOverlays::of(&rest).of_nodes.is_empty() {
            return;
        }

        for mut start in self.guesses(stack, &rest, &other_commands).0 {
            let known = self.seen.get(&inputs(&start)).and_then(|at| self.ways.get(*at));
            if known.is_some_and(|way| way.whole.basis != StartEvidence::BaseAlone) {
                continue;
            }
            if base.is_for_production() && start.basis == StartEvidence::Stacked {
                start.basis = StartEvidence::StageName;
            }
            self.add(ComposeStart { is_assumed: true, ..start });
        }
    }

    /// Returns the starts for the overlays that none of the `commands` names, and the start of the base alone, if it may have one.
    /// `parts` begin with the base.
    fn guesses(
        &self,
        stack: &LoadedProject,
        parts: &[&SingleComposeFile],
        commands: &[&ComposeStart],
    ) -> (Vec<ComposeStart>, Option<ComposeStart>) {
        let Some(base) = parts.first() else { return (Vec::new(), None) };
        let named: HashSet<FileId> = commands.iter().flat_map(|start| &start.files).copied().collect();
        let commands =
            Vec::from_iter(commands.iter().copied().filter(|start| start.files.contains(&base.file)));
        let position: HashMap<FileId, usize> =
            parts.iter().zip(0..).map(|(part, at)| (part.file, at)).collect();
        // Such a command is what starts the overlays, so its options count for them.
        let open = self
            .family
            .commands
            .iter()
            .find(|start| start.may_lack_files && start.files.contains(&base.file));
        let (routine, place) = open.map(|start| (start.routine.clone(), start.place)).unwrap_or_default();
        let start = |parts: Vec<&SingleComposeFile>, basis| {
            let mut files = Vec::from_iter(parts.iter().map(|part| part.file));
            files.order_by_key(|file| position.get(file).copied());
            let project = &stack.project;
            ComposeStart {
                basis,
                files,
                folder: project.folder.clone(),
                home: project.home.clone(),
                routine: routine.clone(),
                place,
                ..ComposeStart::default()
            }
        };

        let overlays = ComposeOverlays::of(parts);
        let is_unnamed = |part: &&SingleComposeFile| !named.contains(&part.file);
        let is_always_used = |part: &SingleComposeFile| {
            !commands.is_empty() && commands.iter().all(|start| start.files.contains(&part.file))
        };
        let mut shared = overlays.shared.clone();
        shared.retain(|part| {
            is_unnamed(part) || part.is_complete || part.file == base.file || is_always_used(part)
        });

        let mut guesses = Vec::new();
        for (own, basis) in overlays.alternatives().take_while(|_| self.budget.spend(shared.len())) {
            if own.iter().any(is_unnamed) || commands.is_empty() && own.is_empty() {
                guesses.push(start([&shared[..], &own[..]].concat(), basis));
            }
        }

        let extras = Vec::from_iter(shared.iter().copied().filter(is_unnamed));
        for &command in commands.iter().filter(|_| !extras.is_empty()) {
            let mut others = command
                .files
                .iter()
                .filter(|file| !position.contains_key(file))
                .filter_map(|file| self.parts.get(file));
            if others.any(|other| extras.iter().any(|extra| !extra.claims.is_disjoint(&other.claims))) {
                guesses.push(start(shared.clone(), StartEvidence::Stacked));
                continue;
            }
            let files = command.files.iter().copied().chain(extras.iter().map(|part| part.file)).collect();
            let (routine, place) =
                if command.may_lack_files { (command.routine.clone(), command.place) } else { (None, None) };
            guesses.push(ComposeStart {
                basis: StartEvidence::Stacked,
                files,
                routine,
                place,
                ..command.clone()
            });
        }

        let has_no_command = commands
            .iter()
            .all(|start| start.basis == StartEvidence::Mentioned && start.files.first() == Some(&base.file));
        if !has_no_command && !self.family.may_run_alone {
            return (guesses, None);
        }
        shared.retain(|part| !overlays.of_nodes.contains(&part.file));
        shared.extend(parts.iter().skip(1).filter(|part| part.is_override()));
        let basis =
            if self.family.may_run_alone { StartEvidence::Described } else { StartEvidence::BaseAlone };
        (guesses, Some(start(shared, basis)))
    }

    /// No file may be lost.
    fn add_rest(&mut self) {
        let used: HashSet<FileId> = self.ways.iter().flat_map(|way| &way.whole.files).copied().collect();
        self.seen.clear();
        for (stack, _) in &self.family.stacks {
            let mut rest = ComposeStart::of(&stack.project, StartEvidence::Stacked);
            rest.files.retain(|file| !used.contains(file));
            if let Some(first) = rest.files.first() {
                rest.folder = path::parent(self.finder.store.sources.name(*first)).to_owned();
                self.add(rest);
            }
        }
    }
}

//! Lists the ways to start one family of files: first by its commands, then by the rule for the files that these do not name.

use super::guess::{Overlays, Part};
use super::merge::{self, Parts, Way};
use super::outline::{Outline, unset};
use super::{Basis, Known, Start};
use crate::budget::Budget;
use crate::compose::finder::Finder;
use crate::compose::load::Loaded;
use crate::hash::{HashMap, HashSet};
use crate::sort::Order as _;
use crate::source::{FileId, path};

/// About the memory that a project takes until the end of the checks, for each byte of its files.
const MEMORY_PER_BYTE: usize = 24;

#[derive(Default)]
pub(super) struct Family {
    /// Each with the overlays that belong on top of it, but did not fit beside its others.
    pub(super) stacks: Vec<(Loaded, Vec<FileId>)>,
    /// Each with the services that its command names.
    pub(super) commands: Vec<(Start, Vec<String>)>,
}

pub(super) fn ways(
    finder: &mut Finder<'_>,
    known: &Known,
    budget: &Budget,
    family: &Family,
    parts: &Parts,
) -> Vec<Way> {
    Search { finder, known, budget, family, parts, ways: Vec::new(), seen: HashMap::default() }.run()
}

struct Search<'s, 'f> {
    finder: &'s mut Finder<'f>,
    known: &'s Known,
    budget: &'s Budget,
    family: &'s Family,
    parts: &'s Parts,
    ways: Vec<Way>,
    /// The position of the way with each home, files and values.
    seen: HashMap<Inputs, usize>,
}

type Inputs = (String, Vec<FileId>, Vec<String>);

fn inputs(start: &Start) -> Inputs {
    (merge::home(start).to_owned(), start.files.clone(), merge::values(start))
}

impl Search<'_, '_> {
    fn run(mut self) -> Vec<Way> {
        self.add_commands();
        self.drop_cut_short();
        merge::drop_unfinished(&mut self.ways);
        self.seen = self.ways.iter().enumerate().map(|(at, way)| (inputs(&way.whole), at)).collect();

        let commands = Vec::from_iter(self.ways.iter().map(|way| way.whole.clone()));
        let named: HashSet<FileId> = commands.iter().flat_map(|start| &start.files).copied().collect();
        let loose: HashSet<&FileId> = self.family.stacks.iter().flat_map(|(_, overlays)| overlays).collect();
        for (stack, overlays) in &self.family.stacks {
            if !stack.project.files.iter().any(|file| loose.contains(file)) {
                self.add_guesses(stack, overlays, &commands, &named);
            }
        }
        merge::drop_unfinished(&mut self.ways);
        self.add_rest();
        if !self.budget.spend(self.ways.len().pow(2)) {
            return Vec::new();
        }
        merge::merged(self.ways, self.parts)
    }

    fn add(&mut self, start: Start) {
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
        let outline = Outline::of(&loaded.project, self.known);
        self.seen.insert(inputs(&start), self.ways.len());
        self.ways.push(Way { whole: start.clone(), starts: vec![start], outline, loaded: Some(loaded) });
    }

    /// A command that brings up no node only counts for files that no other one names.
    fn add_commands(&mut self) {
        let stacks = || self.family.stacks.iter().map(|(stack, _)| stack);
        let has_unset = stacks().any(|stack| unset(&stack.project).next().is_some());
        let mut starts = Vec::from_iter(stacks().flat_map(|stack| &stack.starts.all).cloned());
        starts
            .extend(self.family.commands.iter().map(|(start, services)| self.for_services(start, services)));
        starts.order_by_key(|start| (start.basis == Basis::Mentioned, usize::MAX - start.files.len()));

        let (mut named, mut with_values) = (HashSet::default(), HashSet::default());
        for mut start in starts {
            if start.basis == Basis::Mentioned {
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
        let is_cut_short = |own: &Loaded| {
            let has_rest = |other: &&Loaded| {
                other.lacks.len() < own.lacks.len()
                    && own.project.files.iter().all(|file| other.project.files.contains(file))
            };
            !own.lacks.is_empty() && all.iter().any(has_rest)
        };
        let is_kept =
            |way: &Way| way.whole.basis == Basis::Dotenv || !way.loaded.as_ref().is_some_and(is_cut_short);
        let mut verdicts = Vec::from_iter(self.ways.iter().map(is_kept)).into_iter();
        self.ways.retain(|_| verdicts.next().unwrap_or(true));
    }

    /// `up db` starts no node, and the variables of `up kafka1` are not for the other nodes.
    fn for_services(&self, start: &Start, services: &[String]) -> Start {
        let parts = || start.files.iter().filter_map(|file| self.parts.get(file));
        let nodes = || parts().flat_map(|part| &part.nodes);
        let mut start = start.clone();
        if services.iter().any(|name| parts().any(|part| part.services.contains(name))) {
            let leaves_out_nodes = !nodes().all(|node| services.contains(node));
            if leaves_out_nodes && (start.has_values() || !nodes().any(|node| services.contains(node))) {
                start.basis = Basis::Mentioned;
            }
        }
        start
    }

    fn add_guesses(&mut self, stack: &Loaded, loose: &[FileId], commands: &[Start], named: &HashSet<FileId>) {
        let parts =
            Vec::from_iter(stack.project.files.iter().chain(loose).filter_map(|file| self.parts.get(file)));
        let Some(base) = parts.first() else { return };
        let commands = Vec::from_iter(commands.iter().filter(|start| start.files.contains(&base.file)));
        let position: HashMap<FileId, usize> =
            parts.iter().zip(0..).map(|(part, at)| (part.file, at)).collect();
        let start = |parts: Vec<&Part>, basis| {
            let mut files = Vec::from_iter(parts.iter().map(|part| part.file));
            files.order_by_key(|file| position.get(file).copied());
            let project = &stack.project;
            Start {
                basis,
                files,
                folder: project.folder.clone(),
                home: project.home.clone(),
                ..Start::default()
            }
        };

        let overlays = Overlays::of(&parts);
        let is_unnamed = |part: &&Part| !named.contains(&part.file);
        let is_always_used = |part: &Part| {
            !commands.is_empty() && commands.iter().all(|start| start.files.contains(&part.file))
        };
        let mut shared = overlays.shared.clone();
        shared.retain(|part| {
            is_unnamed(part) || part.is_complete || part.file == base.file || is_always_used(part)
        });

        for (own, basis) in overlays.alternatives().take_while(|_| self.budget.spend(shared.len())) {
            if own.iter().any(is_unnamed) || commands.is_empty() && own.is_empty() {
                self.add(start([&shared[..], &own[..]].concat(), basis));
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
                self.add(start(shared.clone(), Basis::Stacked));
                continue;
            }
            let files = command.files.iter().copied().chain(extras.iter().map(|part| part.file)).collect();
            self.add(Start { basis: Basis::Stacked, files, routine: None, place: None, ..command.clone() });
        }

        let has_no_command = commands
            .iter()
            .all(|start| start.basis == Basis::Mentioned && start.files.first() == Some(&base.file));
        if has_no_command {
            shared.retain(|part| !overlays.of_nodes.contains(&part.file));
            shared.extend(parts.iter().skip(1).filter(|part| part.is_override()));
            self.add(start(shared, Basis::BaseAlone));
        }
    }

    /// No file may be lost.
    fn add_rest(&mut self) {
        let used: HashSet<FileId> = self.ways.iter().flat_map(|way| &way.whole.files).copied().collect();
        self.seen.clear();
        for (stack, _) in &self.family.stacks {
            let mut rest = Start::of(&stack.project, Basis::Stacked);
            rest.files.retain(|file| !used.contains(file));
            if let Some(first) = rest.files.first() {
                rest.folder = path::parent(self.finder.store.sources.name(*first)).to_owned();
                self.add(rest);
            }
        }
    }
}

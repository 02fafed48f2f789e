//! The routines that may deploy a node, and the names by which others call them.

use std::rc::Rc;

use super::step::{CallKind, RoutineCall};
use super::{jenkinsfile, job_order, task_files};
use crate::platform::launch::surroundings;
use crate::shared::files::reader::has_any;
use crate::shared::prelude::*;
use crate::shared::shell::resolved::inherited::EnclosingFile;
use crate::shared::shell::routines::{Routine, RoutinePurpose};
use by_name::CommandRunner;

/// A Jenkinsfile, a justfile or a `package.json` is only opened if it has one of these words.
const SIGNS: [&str; 8] = [".sh", "compose", "docker", "just ", "kafka", "make ", "podman", "systemctl"];

pub(super) struct CatalogEntry {
    pub(super) routine: Routine,
    pub(super) around: Rc<EnclosingFile>,
}

/// Tests are left out: their clusters are thrown away.
#[derive(Default)]
pub(super) struct RoutineCatalog {
    entries: Vec<CatalogEntry>,
    /// By file and name.
    positions: HashMap<(FileId, String), usize>,
    /// The files of task runners in each folder.
    task_files: HashMap<(String, CommandRunner), Vec<FileId>>,
    /// By the name of the file, without `.service`.
    units: HashMap<String, Vec<usize>>,
}

impl RoutineCatalog {
    pub(super) fn read(
        reader: &mut Reader<'_>,
        model: &Model,
        candidates: &[(Candidate, FileId)],
    ) -> RoutineCatalog {
        let mut catalog = RoutineCatalog::default();
        let with_calls: HashSet<FileId> = reader.calls.iter().map(|one| one.routine.file).collect();
        let of_deployments = model.files_of_deployments();
        for (candidate, file) in candidates {
            let has_commands = by_name::has_commands(&candidate.path);
            let is_pipeline =
                || !of_deployments.contains(file) && reader.mentions(*file, &["script:", "steps:"]);
            let is_wanted = match candidate.role {
                Role::Script => !reader.in_containers.contains(file),
                Role::Yaml => has_commands || is_pipeline(),
                _ => false,
            };
            if !is_wanted && !with_calls.contains(file) {
                continue;
            }
            // A pipeline of Azure has a list of jobs, and is therefore read like a playbook. That misses its conditions and hosted runners.
            let reads_tasks = has_commands && !reader.mentions(*file, &["condition:", "vmImage"]);
            let routines = reader.routines(candidate.role, *file);
            let routines = routines.iter().filter(|routine| reads_tasks || !routine.is_task()).cloned();
            catalog.add(&reader.sources, routines.collect(), surroundings(reader, candidate.role, *file));
        }

        let has_own_reader = |name: &str| {
            matches!(
                by_name::runner_of(name),
                Some(CommandRunner::Jenkins | CommandRunner::Just | CommandRunner::Npm)
            )
        };
        for name in reader.files.listed(&has_own_reader) {
            let routines = read_own_format(reader, &name);
            catalog.add(&reader.sources, routines, EnclosingFile::Plain);
        }
        catalog
    }

    fn add(&mut self, sources: &Sources, routines: Vec<Routine>, around: EnclosingFile) {
        let Some(file) = routines.first().map(|routine| routine.file) else { return };
        let (name, around) = (sources.name(file), Rc::new(around));
        if let Some(runner) = by_name::runner_of(name) {
            self.task_files.entry((path::parent(name).to_owned(), runner)).or_default().push(file);
        }
        for routine in routines.into_iter().filter(|routine| routine.purpose != RoutinePurpose::Test) {
            if let Some(unit) = path::file_name(name).strip_suffix(".service") {
                self.units.entry(unit.to_owned()).or_default().push(self.entries.len());
            }
            self.positions.insert((file, routine.name.clone()), self.entries.len());
            self.entries.push(CatalogEntry { routine, around: Rc::clone(&around) });
        }
    }

    pub(super) fn routines(&self) -> impl Iterator<Item = &Routine> {
        self.entries.iter().map(|entry| &entry.routine)
    }

    pub(super) fn get(&self, position: usize) -> Option<&CatalogEntry> {
        self.entries.get(position)
    }

    /// `name` is empty for a whole script.
    pub(super) fn find(&self, file: FileId, name: &str) -> Option<usize> {
        self.positions.get(&(file, name.to_owned())).copied()
    }

    /// The target, recipe or task with this name, in the first of the `folders` that has one.
    pub(super) fn task(&self, runner: CommandRunner, folders: &[String], name: &str) -> Option<usize> {
        let files = folders.iter().filter_map(|folder| self.task_files.get(&(folder.clone(), runner)));
        files.flatten().find_map(|file| self.find(*file, name))
    }

    /// The unit with this name, unless several files have it.
    pub(super) fn unit(&self, name: &str) -> Option<usize> {
        match self.units.get(name)?.as_slice() {
            [only] => Some(*only),
            _ => None,
        }
    }

    /// The routines that make or a pipeline runs for this one without a command, each with the place before which it runs.
    pub(super) fn implicit_calls(&self, reader: &Reader<'_>, routine: &Routine) -> Vec<(Span, RoutineCall)> {
        let file = reader.sources.name(routine.file);
        let runner = by_name::runner_of(file);
        let folders = Vec::from_iter(path::folders_above(file).map(str::to_owned));

        let mut calls = Vec::new();
        for name in &routine.needs {
            let needed = self.task(runner.unwrap_or(CommandRunner::Make), &folders, name);
            calls.extend(needed.map(|at| (routine.place, RoutineCall::new(at, CallKind::Prerequisite))));
        }
        if by_name::is_yaml(file) {
            let tree = reader.yaml(routine.file);
            for (place, name, kind) in job_order::calls_of(&tree, routine) {
                calls.extend(self.find(routine.file, name).map(|at| (place, RoutineCall::new(at, kind))));
            }
        }
        calls
    }

    /// The jobs that a pipeline runs before the one at this position.
    pub(super) fn earlier_jobs(&self, reader: &Reader<'_>, position: usize) -> Vec<usize> {
        let Some(CatalogEntry { routine, .. }) = self.get(position) else { return Vec::new() };
        if !by_name::is_yaml(reader.sources.name(routine.file)) {
            return Vec::new();
        }
        let tree = reader.yaml(routine.file);
        job_order::earlier_jobs(&tree, routine)
            .into_iter()
            .filter_map(|name| self.find(routine.file, name))
            .collect()
    }
}

/// The routines of a file that no other phase reads.
fn read_own_format(reader: &mut Reader<'_>, name: &str) -> Vec<Routine> {
    let has_sign = reader.content(name).is_ok_and(|content| has_any(content.bytes(), &SIGNS));
    if !has_sign || by_name::is_sample(path::file_name(name)) || reader.files.is_ignored(name) {
        return Vec::new();
    }
    let Ok(file) = reader.open(name) else { return Vec::new() };
    match by_name::runner_of(name) {
        Some(CommandRunner::Jenkins) => vec![jenkinsfile::read(&reader.sources, file)],
        Some(CommandRunner::Just) => task_files::recipes(&reader.sources, file),
        _ => task_files::npm_scripts(&reader.sources, &reader.yaml(file)),
    }
}

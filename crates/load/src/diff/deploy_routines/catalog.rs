//! Collects the routines that may deploy a node, and looks them up by the names that other routines call them by.

use std::rc::Rc;

use super::job_order::{self, JobCall};
use super::step::{CallKind, RoutineCall, RoutineRef};
use super::{jenkinsfile, playbooks, task_files};
use crate::platform::launch::enclosing_file;
use crate::shared::files::reader::contains_any_word;
use crate::shared::prelude::*;
use crate::shared::shell::resolved::inherited::EnclosingFile;
use crate::shared::shell::routines::{Routine, RoutinePurpose};
use by_name::CommandRunner;

/// A Jenkinsfile, a justfile or a `package.json` is only parsed if it contains one of these texts.
const DEPLOY_KEYWORDS: [&str; 8] =
    [".sh", "compose", "docker", "just ", "kafka", "make ", "podman", "systemctl"];

/// A routine, and the kind of file that it is written in.
pub(super) struct CatalogEntry {
    pub(super) routine: Routine,
    pub(super) enclosing_file: Rc<EnclosingFile>,
}

/// A call that make or a pipeline makes without a command, such as that of a prerequisite.
pub(super) struct ImplicitCall {
    /// Where the call is listed among the caller's commands. The span of the whole caller means that it runs before all of them.
    pub(super) place: Span,
    pub(super) call: RoutineCall,
}

/// The routines that may deploy a node. Tests are left out, because their clusters are thrown away.
#[derive(Default)]
pub(super) struct RoutineCatalog {
    entries: Vec<CatalogEntry>,
    by_file_and_name: HashMap<(FileId, String), RoutineRef>,
    /// The files of each task runner, by folder.
    task_files: HashMap<(String, CommandRunner), Vec<FileId>>,
    /// The systemd units, by their file name without `.service`.
    units: HashMap<String, Vec<RoutineRef>>,
}

impl RoutineCatalog {
    /// Collects the routines of the `candidates`, and of all Jenkinsfiles, justfiles and `package.json` files.
    pub(super) fn read(
        reader: &mut Reader<'_>,
        model: &Model,
        candidates: &[(Candidate, FileId)],
    ) -> RoutineCatalog {
        let mut catalog = RoutineCatalog::default();
        catalog.add_candidates(reader, model, candidates);

        for name in reader.files.listed(&is_parsed_only_for_deploys) {
            let routines = read_task_file(reader, &name);
            catalog.add_file(&reader.sources, routines, EnclosingFile::Script);
        }
        catalog
    }

    /// Adds the routines of the scripts and pipelines among the `candidates`, and of the files in which an earlier phase has found calls.
    fn add_candidates(&mut self, reader: &mut Reader<'_>, model: &Model, candidates: &[(Candidate, FileId)]) {
        let files_with_calls: HashSet<FileId> = reader.calls.iter().map(|calls| calls.routine.file).collect();
        let deployment_files = model.non_kubernetes_files();

        for (candidate, file) in candidates {
            if candidate.role == Role::Yaml
                && let Some(playbook) = playbooks::read(reader, model, *file)
            {
                self.add_file(&reader.sources, vec![playbook], EnclosingFile::Script);
                continue;
            }

            let is_command_file = by_name::has_commands(&candidate.path);
            let is_pipeline =
                || !deployment_files.contains(file) && reader.mentions(*file, &["script:", "steps:"]);
            let may_deploy = match candidate.role {
                Role::Script => !reader.scripts_in_containers.contains(file),
                Role::Yaml => is_command_file || is_pipeline(),
                _ => false,
            };
            if !may_deploy && !files_with_calls.contains(file) {
                continue;
            }

            // An Azure pipeline has a list of jobs, so it is parsed like the tasks of a playbook. That would miss its conditions and
            // hosted runners, so its tasks are dropped if it has either.
            let keeps_tasks = is_command_file && !reader.mentions(*file, &["condition:", "vmImage"]);
            let routines = reader.routines(candidate.role, *file);
            let routines = routines.iter().filter(|routine| keeps_tasks || !routine.is_task()).cloned();
            self.add_file(&reader.sources, routines.collect(), enclosing_file(reader, candidate.role, *file));
        }
    }

    /// Indexes the `routines` of one file, except for tests. Also registers the file if it is a unit or belongs to a task runner.
    fn add_file(&mut self, sources: &Sources, routines: Vec<Routine>, enclosing_file: EnclosingFile) {
        let Some(file) = routines.first().map(|routine| routine.file) else { return };
        let file_path = sources.name(file);
        if let Some(runner) = by_name::command_runner(file_path) {
            self.task_files.entry((path::parent(file_path).to_owned(), runner)).or_default().push(file);
        }

        let enclosing_file = Rc::new(enclosing_file);
        for routine in routines.into_iter().filter(|routine| may_reach_cluster(sources, routine)) {
            let routine_ref = RoutineRef(self.entries.len());
            if let Some(unit) = path::file_name(file_path).strip_suffix(".service") {
                self.units.entry(unit.to_owned()).or_default().push(routine_ref);
            }
            self.by_file_and_name.insert((file, routine.name.clone()), routine_ref);
            self.entries.push(CatalogEntry { routine, enclosing_file: Rc::clone(&enclosing_file) });
        }
    }

    pub(super) fn routines(&self) -> impl Iterator<Item = (RoutineRef, &Routine)> {
        self.entries.iter().enumerate().map(|(index, entry)| (RoutineRef(index), &entry.routine))
    }

    pub(super) fn entry(&self, routine: RoutineRef) -> Option<&CatalogEntry> {
        self.entries.get(routine.0)
    }

    pub(super) fn routine(&self, routine: RoutineRef) -> Option<&Routine> {
        Some(&self.entry(routine)?.routine)
    }

    fn find(&self, file: FileId, name: &str) -> Option<RoutineRef> {
        self.by_file_and_name.get(&(file, name.to_owned())).copied()
    }

    /// Returns the routine that consists of a whole file, and therefore has no name.
    pub(super) fn find_script(&self, file: FileId) -> Option<RoutineRef> {
        self.find(file, "")
    }

    /// Returns the target, recipe or task with this name, from the first of the `folders` that has one.
    pub(super) fn find_task(
        &self,
        runner: CommandRunner,
        folders: &[String],
        name: &str,
    ) -> Option<RoutineRef> {
        let files = folders.iter().filter_map(|folder| self.task_files.get(&(folder.clone(), runner)));
        files.flatten().find_map(|file| self.find(*file, name))
    }

    /// Returns the systemd unit with this name, unless several files have that name.
    pub(super) fn find_unit(&self, name: &str) -> Option<RoutineRef> {
        match self.units.get(name)?.as_slice() {
            [only] => Some(*only),
            _ => None,
        }
    }

    /// Returns the calls that make or a pipeline makes for a routine, in the order in which they run.
    pub(super) fn implicit_calls(&self, reader: &Reader<'_>, routine: &Routine) -> Vec<ImplicitCall> {
        let file_path = reader.sources.name(routine.file);
        let runner = by_name::command_runner(file_path).unwrap_or(CommandRunner::Make);
        let folders = Vec::from_iter(path::folders_above(file_path).map(str::to_owned));

        let mut calls = Vec::new();
        for name in &routine.prerequisites {
            if let Some(prerequisite) = self.find_task(runner, &folders, name) {
                let call = RoutineCall::new(prerequisite, CallKind::Prerequisite);
                calls.push(ImplicitCall { place: routine.place, call });
            }
        }

        if by_name::is_yaml(file_path) {
            let tree = reader.yaml(routine.file);
            for JobCall { place, name, kind } in job_order::job_calls(&tree, routine) {
                if let Some(callee) = self.find(routine.file, name) {
                    calls.push(ImplicitCall { place, call: RoutineCall::new(callee, kind) });
                }
            }
        }
        calls
    }

    /// Returns the jobs that a pipeline runs before `job`.
    pub(super) fn earlier_jobs(&self, reader: &Reader<'_>, job: RoutineRef) -> Vec<RoutineRef> {
        let Some(routine) = self.routine(job) else { return Vec::new() };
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

/// Returns `false` for a test. A job that is only taken for one because of its hosted runner may still connect to the brokers.
fn may_reach_cluster(sources: &Sources, routine: &Routine) -> bool {
    let is_test_name = |name: &str| RoutinePurpose::from_name(name) == Some(RoutinePurpose::Test);
    routine.purpose != RoutinePurpose::Test
        || routine.is_declared_deployment
        || (!is_test_name(&routine.name)
            && !is_test_name(path::file_name(sources.name(routine.file)))
            && sources.text(routine.place).contains("--bootstrap-server"))
}

/// Returns `true` for a Jenkinsfile, a justfile or a `package.json`, whose routines no earlier phase reads.
fn is_parsed_only_for_deploys(name: &str) -> bool {
    matches!(
        by_name::command_runner(name),
        Some(CommandRunner::Jenkins | CommandRunner::Just | CommandRunner::Npm)
    )
}

/// Returns the routines of a Jenkinsfile, a justfile or a `package.json`.
///
/// Returns none for a sample, an ignored file, and a file without any of the [`DEPLOY_KEYWORDS`].
fn read_task_file(reader: &mut Reader<'_>, name: &str) -> Vec<Routine> {
    let has_keyword =
        reader.content(name).is_ok_and(|content| contains_any_word(content.bytes(), &DEPLOY_KEYWORDS));
    if !has_keyword || by_name::is_sample(path::file_name(name)) || reader.files.is_ignored(name) {
        return Vec::new();
    }

    let Ok(file) = reader.open(name) else { return Vec::new() };
    match by_name::command_runner(name) {
        Some(CommandRunner::Jenkins) => vec![jenkinsfile::read(&reader.sources, file)],
        Some(CommandRunner::Just) => task_files::just_recipes(&reader.sources, file),
        _ => task_files::npm_scripts(&reader.sources, &reader.yaml(file)),
    }
}

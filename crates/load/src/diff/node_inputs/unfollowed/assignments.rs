//! The lines that set a variable which a node uses. One that no known start gets may be for a start that was not understood.

use std::sync::Arc;

use super::compose::CalledNodes;
use super::statements::{CodeLine, Statement};
use super::variables::assignment;
use crate::shared::compose::compose_calls::RoutineCalls;
use crate::shared::prelude::*;
use crate::shared::search::variable_references::{is_in_name, variables_in};
use kraftlint_model::Platform;
use kraftlint_reading::container::MountSource;
use kraftlint_reading::text::{Holes as _, fits};

pub(super) struct VariableAssignments<'a> {
    reader: &'a Reader<'a>,
    /// The nodes whose services use each variable.
    users: HashMap<String, CalledNodes>,
    /// The files that Compose reads for a known start.
    of_projects: HashSet<FileId>,
    /// The texts of the env files among them. A link to one is another name for the same text.
    env_texts: HashSet<&'a [u8]>,
    /// The folders of those with nodes.
    folders: HashSet<&'a str>,
    /// The file and the line, from 1, of each variable that a known start gets from a command.
    followed: HashSet<(FileId, usize)>,
    /// The files whose commands lead to Compose, or may do so.
    callers: HashSet<FileId>,
    /// The names of the files that they load. They may have holes.
    loaded: Vec<String>,
}

impl<'a> VariableAssignments<'a> {
    pub(super) fn new(reader: &'a Reader<'a>, model: &'a Model) -> VariableAssignments<'a> {
        let sources = &reader.sources;
        let (mut users, mut folders) = (HashMap::<_, CalledNodes>::default(), HashSet::default());
        for node in &model.nodes {
            let Some((project, process)) = model.deployment_of(node.process).zip(model.process_of(node))
            else {
                continue;
            };
            if matches!(project.platform, Platform::Compose) {
                folders.insert(project.folder.as_str());
                for name in variables_of(sources, process) {
                    Arc::make_mut(users.entry(name).or_default()).push(node.at);
                }
            }
        }

        let mut of_projects = HashSet::default();
        for project in model.deployments.iter() {
            let variables = project.processes.iter().flat_map(|process| &process.environment);
            of_projects.extend(project.files.iter().chain(&project.env_files));
            of_projects.extend(variables.map(|variable| variable.name.file()));
        }

        let env_files = model.deployments.iter().flat_map(|project| &project.env_files);
        let env_texts = env_files.map(|file| sources.file(*file).bytes()).collect();

        let line = |place: Span| (place.file, sources.file(place.file).line_of(place.start) + 1);
        let followed = model.compose.stages.followed_variables().into_iter().map(line).collect();
        let callers =
            reader.calls.iter().filter(|one| !one.actions.is_empty()).map(|one| one.routine.file).collect();
        VariableAssignments {
            reader,
            users,
            of_projects,
            env_texts,
            folders,
            followed,
            callers,
            loaded: loaded_names(sources, &reader.calls),
        }
    }

    /// A quick test for a whole file.
    pub(super) fn may_be_in(&self, text: &str) -> bool {
        !self.users.is_empty() && text.split(|c| !is_in_name(c)).any(|word| self.users.contains_key(word))
    }

    /// Whether Compose may get the variables of a file that no project reads.
    pub(super) fn may_reach_compose(&self, name: &str, bytes: &[u8], lines: &[CodeLine]) -> bool {
        let file = self.reader.sources.find(name);
        if file.is_some_and(|file| self.of_projects.contains(&file)) || by_name::is_source(name) {
            return false;
        }
        if self.env_texts.contains(bytes) {
            return false;
        }
        let is_env_file = by_name::is_env_file(name) || path::file_name(name) == ".envrc";
        if by_name::is_for_tests(self.reader.names.below_root(name))
            || is_env_file && by_name::is_sample(name)
        {
            return false;
        }
        if file.is_some_and(|file| self.callers.contains(&file)) || self.is_loaded(name) {
            return true;
        }
        let runs_compose = lines.iter().any(|line| line.text.to_ascii_lowercase().contains("compose"));
        match by_name::extension(name) {
            // A script that does nothing else is there to be sourced.
            "sh" | "bash" | "zsh" => {
                runs_compose || lines.iter().all(|line| assignment(&line.text).is_some())
            }
            "mk" => true,
            _ if by_name::has_commands(name) => runs_compose,
            _ => is_env_file && !self.is_of_application(name),
        }
    }

    /// The nodes that use a variable which this line of a file sets.
    pub(super) fn nodes_for(&self, file: &str, line: &Statement<'_>) -> Option<&CalledNodes> {
        let nodes = assigned_names(&line.text).find_map(|name| self.users.get(name))?;
        let is_followed =
            self.reader.sources.find(file).is_some_and(|file| self.followed.contains(&(file, line.number)));
        (!is_followed).then_some(nodes)
    }

    fn is_loaded(&self, file: &str) -> bool {
        self.loaded.iter().any(|pattern| fits(pattern, path::file_name(file)))
    }

    fn is_of_application(&self, file: &str) -> bool {
        let folder = path::parent(file);
        let has = |names: &[&str]| by_name::find_in(self.reader.files, folder, names).is_some();
        !self.folders.contains(folder) && (has(&by_name::BUILD_FILES) || has(&by_name::COMPOSE_FILES))
    }
}

/// The variables that Compose fills in for a service, or passes on to it.
fn variables_of(sources: &Sources, process: &Process) -> Vec<String> {
    let mut texts = Vec::from_iter(process.values().chain(&process.image));
    for mount in &process.mounts {
        texts.push(&mount.target);
        if let MountSource::Bind(source, _) | MountSource::Volume(source) = &mount.source {
            texts.push(source);
        }
    }
    texts.extend(process.entrypoint.iter().chain(&process.command).flat_map(|own| &own.words));

    let passed_on = process.environment.iter().filter(|variable| variable.value.is_none());
    let mut names = Vec::from_iter(passed_on.map(|variable| variable.name.to_string()));
    for place in distinct(texts.into_iter().map(|text| with_reference(sources, text.place()))) {
        names.extend(variables_in(&sources.text(place)).into_iter().map(|(name, _)| name.to_owned()));
    }
    distinct(names)
}

/// The place of a value that is only a default, or a part of a mount, lacks the `${NAME:-` before it.
fn with_reference(sources: &Sources, place: Span) -> Span {
    const LONGEST_LEAD: usize = 200;
    let before = sources.file(place.file).bytes().get(..place.range().start).unwrap_or_default();
    let lead = before.iter().rev().take(LONGEST_LEAD).take_while(|byte| !byte.is_ascii_whitespace()).count();
    Span::new(place.file, before.len() - lead..place.range().end)
}

/// The names of the files that a shell or make loads before a call. A name that is only a variable says nothing.
fn loaded_names(sources: &Sources, calls: &[RoutineCalls]) -> Vec<String> {
    let (mut lists, mut names) = (HashSet::default(), Vec::new());
    for handover in calls.iter().flat_map(|one| &one.actions).map(|action| action.handover()) {
        for list in [&handover.exports, &handover.inherited] {
            if lists.insert(std::rc::Rc::as_ptr(list)) {
                names.extend(list.loads.iter().filter_map(|load| load.file_name(sources)));
            }
        }
    }
    names.retain(|name| !name.has_hole() || name.contains(char::is_alphanumeric));
    distinct(names)
}

/// The names in `export A=1 B=2`, `prod: A ?= 1`, `A: 1` and `- A=1`.
fn assigned_names(line: &str) -> impl Iterator<Item = &str> {
    line.match_indices(['=', ':']).filter_map(|(at, sign)| {
        let (before, after) = (line.get(..at)?, line.get(at + 1..)?);
        let before = before.trim_end_matches(['?', '+', '"', '\'']).trim_end();
        let lead = before.trim_end_matches(is_in_name);
        // `${A:-1}` and `$A:/data` only use the variable, but `${A:=1}` sets it.
        let is_use = lead.ends_with(['$', '.', '-', '/'])
            || lead.ends_with("${") && !(sign == ":" && after.starts_with('='));
        before.get(lead.len()..).filter(|_| !is_use)
    })
}

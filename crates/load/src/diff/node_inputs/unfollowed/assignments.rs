//! Finds the lines that set a variable which a Compose node uses.
//!
//! If no known `docker compose` command gets the variable from such a line, it may be for a command that was not understood.

use std::rc::Rc;
use std::sync::Arc;

use super::concerned_nodes::ConcernedNodes;
use super::statements::{CodeLine, Statement};
use super::variables::parse_assignment;
use crate::shared::compose::compose_calls::RoutineCalls;
use crate::shared::prelude::*;
use crate::shared::search::variable_references::{find_compose_references, is_variable_name_char};
use kraftlint_model::Platform;
use kraftlint_reading::text::{Holes as _, matches_with_holes};

/// The variables that Compose nodes use, and the files from which Compose may get them.
pub(super) struct VariableAssignments<'a> {
    reader: &'a Reader<'a>,
    /// The nodes whose services use each variable.
    nodes_by_variable: HashMap<String, ConcernedNodes>,
    /// The folders of the Compose projects with nodes.
    node_project_folders: HashSet<&'a str>,
    /// The files that known deployments read.
    project_files: HashSet<FileId>,
    /// The contents of the projects' env files, by which a symbolic link to one of them is recognised.
    env_file_contents: HashSet<&'a [u8]>,
    /// The file and the 1-based line of each assignment that was followed to a known `docker compose` command.
    followed_lines: HashSet<(FileId, usize)>,
    /// The files whose commands run Compose, or may do so.
    calling_files: HashSet<FileId>,
    /// The names of the files that those commands load. A name may have holes.
    loaded_file_patterns: Vec<String>,
}

impl<'a> VariableAssignments<'a> {
    pub(super) fn new(reader: &'a Reader<'a>, model: &'a Model) -> VariableAssignments<'a> {
        let sources = &reader.sources;
        let mut nodes_by_variable: HashMap<String, ConcernedNodes> = HashMap::default();
        let mut node_project_folders = HashSet::default();
        for node in &model.nodes {
            if let Some(project) = model.deployment_of(node.process)
                && let Some(process) = model.process_of(node)
                && matches!(project.platform, Platform::Compose)
            {
                node_project_folders.insert(project.folder.as_str());
                for name in used_variables(sources, process) {
                    Arc::make_mut(nodes_by_variable.entry(name).or_default()).push(node.node_ref);
                }
            }
        }

        let env_files = model.deployments.iter().flat_map(|project| &project.env_files);
        let file_and_line = |span: Span| (span.file, sources.file(span.file).line_of(span.start) + 1);
        let callers = reader.calls.iter().filter(|calls| !calls.actions.is_empty());
        VariableAssignments {
            reader,
            nodes_by_variable,
            node_project_folders,
            project_files: project_files(model),
            env_file_contents: env_files.map(|file| sources.file(*file).bytes()).collect(),
            followed_lines: model
                .compose
                .stages
                .followed_variables()
                .into_iter()
                .map(file_and_line)
                .collect(),
            calling_files: callers.map(|calls| calls.routine.file).collect(),
            loaded_file_patterns: loaded_file_patterns(sources, &reader.calls),
        }
    }

    /// Returns `true` if `text` mentions a variable that a node uses. This is fast enough for whole files.
    pub(super) fn may_be_set_in(&self, text: &str) -> bool {
        !self.nodes_by_variable.is_empty()
            && text.split(|c| !is_variable_name_char(c)).any(|word| self.nodes_by_variable.contains_key(word))
    }

    /// Returns `true` if Compose may get variables from the file at the path `name`, although no known project reads it.
    ///
    /// That is so for a file that runs Compose or that such a file may load. Source code, tests and sample env files never count.
    pub(super) fn may_reach_compose(&self, name: &str, content: &[u8], lines: &[CodeLine]) -> bool {
        let file = self.reader.sources.find(name);
        let is_project_file = file.is_some_and(|file| self.project_files.contains(&file));
        if is_project_file || by_name::is_source_code(name) || self.env_file_contents.contains(content) {
            return false;
        }

        let is_env_file = by_name::is_env_file(name) || path::file_name(name) == ".envrc";
        let is_sample_env_file = is_env_file && by_name::is_sample(name);
        if is_sample_env_file || by_name::is_for_tests(self.reader.names.below_root(name)) {
            return false;
        }
        if file.is_some_and(|file| self.calling_files.contains(&file)) || self.is_loaded_by_caller(name) {
            return true;
        }

        let mentions_compose = lines.iter().any(|line| line.text.to_ascii_lowercase().contains("compose"));
        match by_name::extension(name) {
            // A script that only assigns variables is meant to be sourced.
            "sh" | "bash" | "zsh" => {
                mentions_compose || lines.iter().all(|line| parse_assignment(&line.text).is_some())
            }
            // Any makefile may include a `.mk` file.
            "mk" => true,
            _ if by_name::has_commands(name) => mentions_compose,
            _ => is_env_file && !self.belongs_to_other_application(name),
        }
    }

    /// Returns the nodes that use a variable which a `statement` in `file` sets, unless kraftlint has followed that assignment.
    pub(super) fn affected_nodes(&self, file: &str, statement: &Statement<'_>) -> Option<&ConcernedNodes> {
        let nodes = assigned_names(&statement.text).find_map(|name| self.nodes_by_variable.get(name))?;
        let line = statement.first_line.number;
        let is_followed =
            self.reader.sources.find(file).is_some_and(|id| self.followed_lines.contains(&(id, line)));
        if is_followed { None } else { Some(nodes) }
    }

    fn is_loaded_by_caller(&self, file: &str) -> bool {
        self.loaded_file_patterns.iter().any(|pattern| matches_with_holes(pattern, path::file_name(file)))
    }

    /// Returns `true` if the folder of `file` has a build file or a Compose file, but no project with nodes.
    fn belongs_to_other_application(&self, file: &str) -> bool {
        let folder = path::parent(file);
        let has_any = |names: &[&str]| by_name::find_in(self.reader.files, folder, names).is_some();
        !self.node_project_folders.contains(folder)
            && (has_any(&by_name::BUILD_FILES) || has_any(&by_name::COMPOSE_FILES))
    }
}

/// Returns the files that define a deployment or give it variables.
fn project_files(model: &Model) -> HashSet<FileId> {
    let mut files = HashSet::default();
    for project in model.deployments.iter() {
        files.extend(project.files.iter().chain(&project.env_files));
        let variables = project.processes.iter().flat_map(|process| &process.environment);
        files.extend(variables.map(|variable| variable.name.file()));
    }
    files
}

/// Returns the variables that Compose interpolates into a service, or passes through to its container.
fn used_variables(sources: &Sources, process: &Process) -> Vec<String> {
    let mut values = Vec::from_iter(process.variable_values().chain(&process.image));
    for mount in &process.mounts {
        values.push(&mount.target);
        if let MountSource::Bind(source, _) | MountSource::Volume(source) = &mount.source {
            values.push(source);
        }
    }
    values.extend(process.entrypoint.iter().chain(&process.command).flat_map(|command| &command.words));

    let passed_through = process.environment.iter().filter(|variable| variable.value.is_none());
    let mut names = Vec::from_iter(passed_through.map(|variable| variable.name.to_string()));
    for span in distinct(values.into_iter().map(|value| extend_to_word_start(sources, value.place()))) {
        names.extend(
            find_compose_references(&sources.text(span)).into_iter().map(|(name, _)| name.to_owned()),
        );
    }
    distinct(names)
}

/// Extends `span` backwards to the previous whitespace, because the span of the value `${PORT:-9092}` may only cover `9092`.
fn extend_to_word_start(sources: &Sources, span: Span) -> Span {
    const MAX_EXTENSION: usize = 200;

    let before = sources.file(span.file).bytes().get(..span.range().start).unwrap_or_default();
    let extension =
        before.iter().rev().take(MAX_EXTENSION).take_while(|byte| !byte.is_ascii_whitespace()).count();
    Span::new(span.file, before.len() - extension..span.range().end)
}

/// Returns the names of the files that a shell or make loads before one of the `calls`.
fn loaded_file_patterns(sources: &Sources, calls: &[RoutineCalls]) -> Vec<String> {
    // Many calls share one list of exports, which is only read once.
    let mut visited_lists = HashSet::default();
    let mut patterns = Vec::new();
    for environment in calls.iter().flat_map(|calls| &calls.actions).map(|action| action.environment()) {
        for list in [&environment.exports, &environment.inherited] {
            if visited_lists.insert(Rc::as_ptr(list)) {
                patterns.extend(list.loads.iter().filter_map(|load| load.file_name(sources)));
            }
        }
    }

    // A name that is entirely unknown, as in `source "$FILE"`, would match every file.
    patterns.retain(|pattern| !pattern.has_hole() || pattern.contains(char::is_alphanumeric));
    distinct(patterns)
}

/// Returns the variables that `line` may set, as in `export A=1 B=2`, `prod: A ?= 1`, `A: 1` and `- A=1`.
fn assigned_names(line: &str) -> impl Iterator<Item = &str> {
    line.match_indices(['=', ':']).filter_map(|(offset, _)| name_assigned_at(line, offset))
}

/// Returns the name before the `=` or `:` at `offset`, unless `line` only uses that name there.
fn name_assigned_at(line: &str, offset: usize) -> Option<&str> {
    let (target, operator_and_value) = line.split_at_checked(offset)?;
    let target = target.trim_end_matches(['?', '+', '"', '\'']).trim_end();
    let before_name = target.trim_end_matches(is_variable_name_char);

    // In `$A:/data`, `config.A=1` or `--A=1`, the name is a reference or part of a longer word.
    if before_name.ends_with(['$', '.', '-', '/']) {
        return None;
    }
    // `${A:-1}` only uses the variable, but `${A:=1}` sets it.
    if before_name.ends_with("${") && !operator_and_value.starts_with(":=") {
        return None;
    }
    target.get(before_name.len()..)
}

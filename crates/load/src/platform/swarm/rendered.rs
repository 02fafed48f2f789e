//! Finds the projects whose files go through another program, such as `docker compose config`, before `docker stack deploy` gets them.

use super::named_files::{existing_paths, projects_with_files, words_in};
use crate::shared::compose::compose_calls::{ComposeCall, RoutineCalls};
use crate::shared::prelude::*;
use kraftlint_model::DeploymentRef;
use kraftlint_reading::text::Holes as _;

/// A project that is rendered for a `docker stack deploy`.
pub(super) struct RenderedStack<'r> {
    pub(super) project: DeploymentRef,
    pub(super) deploy: &'r ComposeCall,
    /// The `docker compose config` in the same routine, or in one that it needs.
    config: Option<&'r ComposeCall>,
}

/// `known` has the commands that name the files of a project themselves.
pub(super) fn find<'r>(
    reader: &'r Reader<'_>,
    model: &Model,
    known: &HashMap<DeploymentRef, Vec<&ComposeCall>>,
) -> Vec<RenderedStack<'r>> {
    let with_project: HashSet<Span> = known.values().flatten().map(|call| call.span).collect();
    let mut found = Vec::new();
    for routine in reader.calls.iter() {
        let is_open = |call: &&ComposeCall| {
            let is_unknown_output = call.has_process_substitution(&reader.sources)
                && call.command.files.iter().any(|file| file.has_hole());
            call.is_stack() && (!with_project.contains(&call.span) || is_unknown_output)
        };
        let Some(deploy) = routine.compose_calls().find(is_open) else { continue };

        let config = config_call(reader, routine);
        for project in projects_with_files(reader, model, &rendered_paths(reader, routine, deploy, config)) {
            found.push(RenderedStack { project, deploy, config });
        }
    }
    found
}

fn config_call<'r>(reader: &'r Reader<'_>, routine: &'r RoutineCalls) -> Option<&'r ComposeCall> {
    let needed = reader.calls.iter().filter(|other| {
        other.routine.file == routine.routine.file && routine.routine.needs.contains(&other.routine.name)
    });
    let mut calls = [routine].into_iter().chain(needed).flat_map(RoutineCalls::compose_calls);
    calls.find(|call| matches!(call.verb.as_str(), "config" | "convert"))
}

/// The paths of the files that a routine may render for `deploy`: those of `config`, or else any that it names.
fn rendered_paths(
    reader: &Reader<'_>,
    routine: &RoutineCalls,
    deploy: &ComposeCall,
    config: Option<&ComposeCall>,
) -> HashSet<String> {
    let text = reader.sources.text(routine.routine.place);
    let written = match config {
        Some(call) if call.command.files.is_empty() => kraftlint_reading::compose::default_files().collect(),
        Some(call) => call.command.files.iter().map(String::as_str).collect(),
        None => words_in(&text),
    };
    existing_paths(reader, config.unwrap_or(deploy).command.folders.iter().map(String::as_str), &written)
}

impl RenderedStack<'_> {
    /// Whether Compose prints the project for the stack. Otherwise the script only mentions or validates its files.
    pub(super) fn is_printed_by_compose(&self, sources: &Sources) -> bool {
        let Some(config) = self.config else { return false };
        let between = text_between(sources, config.span, self.deploy.span.start).unwrap_or_default();
        let is_written = |file: &String| between.contains(&format!(">{file}"));
        self.deploy.span.contains(config.span)
            || between.ends_with('|')
            || self.deploy.command.files.iter().any(is_written)
    }

    /// The `docker compose config` whose output goes straight to the stack.
    pub(super) fn unedited_config(&self, sources: &Sources) -> Option<Span> {
        let (config, deploy) = (self.config?, self.deploy);
        // `docker-compose` may be version 1, whose output is accepted.
        if !config.arguments.is_empty() || !sources.text(config.span).contains("docker compose") {
            return None;
        }
        let is_unedited = if deploy.span.contains(config.span) {
            text_between(sources, config.span, deploy.span.end)?.starts_with(')')
        } else {
            let between = text_between(sources, config.span, deploy.span.start)?;
            let file = between.strip_prefix('>').map(|rest| rest.trim_end_matches(['&', ';']));
            between == "|" || file.is_some_and(|file| deploy.command.files == [file])
        };
        is_unedited.then_some(config.span)
    }
}

/// The text from the end of `command` to the position `end`, without white space and line continuations.
fn text_between(sources: &Sources, command: Span, end: u32) -> Option<String> {
    let span = (command.end <= end).then_some(Span { start: command.end, end, ..command })?;
    Some(sources.text(span).replace(|c: char| c.is_whitespace() || c == '\\', ""))
}

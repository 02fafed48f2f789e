//! Finds the projects whose files go through another program, such as `docker compose config`, before `docker stack deploy` gets them.

use super::named_files::{existing_paths, projects_with_files, words_in};
use crate::shared::compose::compose_calls::{ComposeCall, RoutineCalls};
use crate::shared::prelude::*;
use kraftlint_model::DeploymentRef;
use kraftlint_reading::text::Holes as _;

/// A project whose files another program may process before `docker stack deploy` gets the result.
pub(super) struct RenderedStack<'r> {
    pub(super) project: DeploymentRef,
    pub(super) deploy: &'r ComposeCall,
    /// The `docker compose config` in the same routine, or in one of its prerequisites.
    config: Option<&'r ComposeCall>,
}

impl RenderedStack<'_> {
    /// Returns `true` if the output of `docker compose config` reaches the stack through `<(…)`, a pipe or a file.
    ///
    /// Otherwise, the script may only mention or validate the files of the project.
    pub(super) fn is_printed_by_compose(&self, sources: &Sources) -> bool {
        let Some(config) = self.config else { return false };
        let separator = text_between(sources, config.span, self.deploy.span.start).unwrap_or_default();
        let is_redirect_target = |file: &String| separator.contains(&format!(">{file}"));
        self.deploy.span.contains(config.span)
            || separator.ends_with('|')
            || self.deploy.command.files.iter().any(is_redirect_target)
    }

    /// Returns the span of the `docker compose config` whose output reaches the stack without any edit.
    pub(super) fn unedited_config(&self, sources: &Sources) -> Option<Span> {
        let (config, deploy) = (self.config?, self.deploy);
        // Only `docker compose config` without arguments counts. `docker-compose` may be version 1, whose output is accepted.
        if !config.arguments.is_empty() || !sources.text(config.span).contains("docker compose") {
            return None;
        }

        let is_unedited = if deploy.span.contains(config.span) {
            // `docker stack deploy -c <(docker compose config)`
            text_between(sources, config.span, deploy.span.end)?.starts_with(')')
        } else {
            // `docker compose config | docker stack deploy -c -`, or `docker compose config > stack.yml && docker stack deploy …`
            let separator = text_between(sources, config.span, deploy.span.start)?;
            let file = separator.strip_prefix('>').map(|rest| rest.trim_end_matches(['&', ';']));
            separator == "|" || file.is_some_and(|file| deploy.command.files == [file])
        };
        is_unedited.then_some(config.span)
    }
}

/// Returns the projects that are rendered for a stack. `direct_calls` has the commands that name the files of a project themselves.
pub(super) fn find<'r>(
    reader: &'r Reader<'_>,
    model: &Model,
    direct_calls: &HashMap<DeploymentRef, Vec<&ComposeCall>>,
) -> Vec<RenderedStack<'r>> {
    let direct_spans: HashSet<Span> = direct_calls.values().flatten().map(|call| call.span).collect();
    let mut stacks = Vec::new();
    for routine in reader.calls.iter() {
        // A deploy may get rendered files if it names no project's files, or if it also reads from `-c <(…)`.
        let is_unmatched_deploy = |call: &&ComposeCall| {
            let is_unknown_output = call.has_process_substitution(&reader.sources)
                && call.command.files.iter().any(|file| file.has_hole());
            call.is_stack() && (!direct_spans.contains(&call.span) || is_unknown_output)
        };
        let Some(deploy) = routine.compose_calls().find(is_unmatched_deploy) else { continue };

        let config = config_call(reader, routine);
        let paths = rendered_paths(reader, routine, deploy, config);
        for project in projects_with_files(reader, model, &paths) {
            stacks.push(RenderedStack { project, deploy, config });
        }
    }
    stacks
}

/// Returns the first `docker compose config`, or its alias `convert`, in `routine` or in one of its prerequisites.
fn config_call<'r>(reader: &'r Reader<'_>, routine: &'r RoutineCalls) -> Option<&'r ComposeCall> {
    let prerequisites = reader.calls.iter().filter(|other| {
        other.routine.file == routine.routine.file
            && routine.routine.prerequisites.contains(&other.routine.name)
    });
    let mut calls = [routine].into_iter().chain(prerequisites).flat_map(RoutineCalls::compose_calls);
    calls.find(|call| matches!(call.verb.as_str(), "config" | "convert"))
}

/// Returns the files that `routine` may render for `deploy`: those that `config` reads, or else all that the routine names.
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
    existing_paths(
        reader,
        config.unwrap_or(deploy).command.working_directories.iter().map(String::as_str),
        &written,
    )
}

/// Returns the text from the end of `command` to the offset `end`, without white space and line continuations.
fn text_between(sources: &Sources, command: Span, end: u32) -> Option<String> {
    if end < command.end {
        return None;
    }
    let span = Span { start: command.end, end, ..command };
    Some(sources.text(span).replace(|c: char| c.is_whitespace() || c == '\\', ""))
}

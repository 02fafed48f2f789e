//! Parses a routine again so that its commands are listed in the order in which they run.
//!
//! The default parse lists the body of a function where it is defined. Here it is listed at each call, with the arguments filled in.

use std::rc::Rc;

use super::context::DeployContext;
use crate::shared::compose::compose_calls::resolve_written_path;
use crate::shared::prelude::*;
use crate::shared::shell::routines::{Routine, RoutineStep};
use kraftlint_model::scripts::commands::CommandOrigin;

/// The budget that parsing one byte costs.
const COST_PER_BYTE: usize = 2;

/// Returns a copy of `routine` with its commands in execution order. `arguments` are those of a script, if they are known.
///
/// A script keeps its default parse if expanding it would lose a Docker variable, or exceed the budget.
pub(super) fn expand_routine(
    cx: &DeployContext<'_>,
    routine: &Routine,
    arguments: Option<&[Text]>,
) -> Routine {
    let mut routine = routine.clone();
    for shell in &mut routine.shells {
        for step in &mut shell.steps {
            let text = match shell.origin {
                CommandOrigin::Script => script_to_expand(cx.reader, routine.file, step.script(), arguments),
                _ => step.script_text().filter(|_| may_run_in_other_order(step.script())),
            };
            if let Some(text) = text
                && !sets_docker_variable_for_function(step.script())
                && cx.budget.spend_steps(text.as_str().len() * COST_PER_BYTE)
            {
                *step = parse_unrolled(&text);
            }
        }
    }
    routine
}

fn parse_unrolled(text: &Text) -> Rc<RoutineStep> {
    RoutineStep::from_script(script::ShellOptions::default().unrolled(text.slice()).without_messages())
}

/// Returns `true` if the commands may run in another order than the default parse lists them.
///
/// That is so for functions, branches and loops. The default parse also moves some commands that create a topic to the end.
fn may_run_in_other_order(script: &Script) -> bool {
    script.commands.iter().any(|command| command.is_conditional || command.has_word("--create"))
}

/// Returns `true` if the script has a call such as `COMPOSE_PROJECT_NAME=other stop`, where `stop` is a function.
///
/// Expanding such a call would lose the variable.
fn sets_docker_variable_for_function(script: &Script) -> bool {
    let mut calls = script.commands.iter().filter(|command| script.functions.contains(command.program()));
    calls.any(|call| {
        call.assignments.iter().any(|(name, _)| starts_with_any(name.as_str(), &["COMPOSE_", "DOCKER_"]))
    })
}

/// Returns the text of a script with its arguments set and its libraries inlined, or `None` if parsing that would add nothing.
fn script_to_expand(
    reader: &Reader<'_>,
    file: FileId,
    parsed: &Script,
    arguments: Option<&[Text]>,
) -> Option<Text> {
    let libraries = sourced_libraries(reader, file, parsed);
    let has_arguments = arguments.is_some_and(|arguments| !arguments.is_empty());
    if libraries.is_empty() && !has_arguments && !may_run_in_other_order(parsed) {
        return None;
    }

    let original = file_text(reader, file);
    let mut text = Text::empty_at(original.place());
    if let Some(arguments) = arguments {
        push_set_command(&mut text, arguments, Span::new(file, 0..0));
    }

    // The text starts after a byte order mark, if the file has one.
    let text_start = original.place().range().start;
    let mut copied_until = 0;
    for SourcedLibrary { command_span, file: library } in libraries {
        text.push(
            original.slice().range(copied_until..command_span.range().start.saturating_sub(text_start)),
        );
        text.push_decoded("{\n", command_span);
        text.push(file_text(reader, library).slice());
        text.push_decoded("\n}", command_span);
        copied_until = command_span.range().end.saturating_sub(text_start);
    }
    text.push(original.slice().range(copied_until..original.as_str().len()));
    Some(text)
}

/// Appends the line `set -- ARGUMENTS`. Its generated parts are attributed to `place`.
fn push_set_command(text: &mut Text, arguments: &[Text], place: Span) {
    text.push_decoded("set --", place);
    for argument in arguments {
        text.push_decoded(" ", place);
        text.push(argument.slice());
    }
    text.push_decoded("\n", place);
}

fn file_text(reader: &Reader<'_>, file: FileId) -> Text {
    script::text_of(file, reader.sources.file(file).as_str())
}

/// A shell file with functions that a script loads with `source` or `.`.
struct SourcedLibrary {
    command_span: Span,
    file: FileId,
}

/// Returns the libraries that the script in `file` always loads into its own shell, each at its first `source`.
fn sourced_libraries(reader: &Reader<'_>, file: FileId, script: &Script) -> Vec<SourcedLibrary> {
    let sources = &reader.sources;
    let mut libraries: Vec<SourcedLibrary> = Vec::new();
    for command in &script.commands {
        let always_runs_in_main_shell = !command.is_conditional && script::subshells_of(command).is_empty();
        if !matches!(command.program(), "." | "source") || !always_runs_in_main_shell {
            continue;
        }

        let Some(written_path) = script::called_script(command) else { continue };
        let mut folders = path::folders_above(sources.name(file));
        let Some(sourced) =
            folders.find_map(|folder| sources.find(&resolve_written_path(folder, written_path.as_str())))
        else {
            continue;
        };

        let has_functions =
            by_name::is_shell_script(sources.file(sourced)) && !reader.script(sourced).functions.is_empty();
        if has_functions && libraries.iter().all(|library| library.file != sourced) {
            libraries.push(SourcedLibrary { command_span: command.span, file: sourced });
        }
    }
    libraries
}

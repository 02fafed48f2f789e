//! Parses a routine again so that its commands are listed in the order in which they run.
//!
//! The usual parse lists the body of a function where it is defined. Here it is listed at each call, with the arguments filled in.

use std::rc::Rc;

use super::context::DeployContext;
use crate::shared::compose::compose_calls::path_in;
use crate::shared::prelude::*;
use crate::shared::shell::routines::{Routine, RoutineStep};
use kraftlint_model::scripts::commands::CommandOrigin;

/// What parsing costs for each byte, in steps of the budget.
const STEPS_PER_BYTE: usize = 2;

/// `arguments` are those of a script, if they are known.
pub(super) fn expanded(cx: &DeployContext<'_>, routine: &Routine, arguments: Option<&[Text]>) -> Routine {
    let mut routine = routine.clone();
    for shell in &mut routine.shells {
        for step in &mut shell.steps {
            let text = match shell.origin {
                CommandOrigin::Script => script_text(cx, routine.file, step.script(), arguments),
                _ => step.lines().filter(|_| may_have_other_order(step.script())),
            };
            let Some(text) = text.filter(|_| !sets_project_for_function(step.script())) else { continue };
            if cx.budget.spend(text.as_str().len() * STEPS_PER_BYTE) {
                *step = unrolled(&text);
            }
        }
    }
    routine
}

fn unrolled(text: &Text) -> Rc<RoutineStep> {
    RoutineStep::of(script::ShellOptions::default().unrolled(text.slice()).without_messages())
}

/// Does it have a function, a branch or a loop? The usual parse also moves some commands that create a topic to the end.
fn may_have_other_order(script: &Script) -> bool {
    script.commands.iter().any(|command| command.is_conditional || command.has_word("--create"))
}

/// `COMPOSE_PROJECT_NAME=other stop`, where `stop` is a function. The commands in its body would not show the variable.
fn sets_project_for_function(script: &Script) -> bool {
    let mut calls = script.commands.iter().filter(|command| script.functions.contains(command.program()));
    calls.any(|call| {
        call.assignments.iter().any(|(name, _)| starts_with_any(name.as_str(), &["COMPOSE_", "DOCKER_"]))
    })
}

/// The text of a script with its arguments, and with the libraries that it sources. `None` if its usual parse shows as much.
fn script_text(
    cx: &DeployContext<'_>,
    file: FileId,
    parsed: &Script,
    arguments: Option<&[Text]>,
) -> Option<Text> {
    let libraries = libraries(cx.reader, file, parsed);
    let has_arguments = arguments.is_some_and(|arguments| !arguments.is_empty());
    if libraries.is_empty() && !has_arguments && !may_have_other_order(parsed) {
        return None;
    }

    let own = text_of(cx.reader, file);
    let (mut text, start) = (Text::at(own.place()), Span::new(file, 0..0));
    if let Some(arguments) = arguments {
        text.push_decoded("set --", start);
        for argument in arguments {
            text.push_decoded(" ", start);
            text.push(argument.slice());
        }
        text.push_decoded("\n", start);
    }

    let (mut done, mark) = (0, own.place().range().start);
    for (command, library) in libraries {
        text.push(own.slice().range(done..command.range().start.saturating_sub(mark)));
        text.push_decoded("{\n", command);
        text.push(text_of(cx.reader, library).slice());
        text.push_decoded("\n}", command);
        done = command.range().end.saturating_sub(mark);
    }
    text.push(own.slice().range(done..own.as_str().len()));
    Some(text)
}

fn text_of(reader: &Reader<'_>, file: FileId) -> Text {
    script::text_of(file, reader.sources.file(file).as_str())
}

/// Each file with functions that the script always sources, with the place of that command.
fn libraries(reader: &Reader<'_>, file: FileId, script: &Script) -> Vec<(Span, FileId)> {
    let (sources, mut found) = (&reader.sources, Vec::new());
    for command in &script.commands {
        let is_in_own_shell = !command.is_conditional && script::subshells_of(command).is_empty();
        if !matches!(command.program(), "." | "source") || !is_in_own_shell {
            continue;
        }
        let Some(written) = script::called_script(command) else { continue };
        let mut folders = path::folders_above(sources.name(file));
        let library = folders.find_map(|folder| sources.find(&path_in(folder, written.as_str())));
        let has_functions = |library: &FileId| {
            by_name::is_shell(sources.file(*library)) && !reader.script(*library).functions.is_empty()
        };
        if let Some(library) = library.filter(has_functions)
            && found.iter().all(|(_, known)| *known != library)
        {
            found.push((command.span, library));
        }
    }
    found
}

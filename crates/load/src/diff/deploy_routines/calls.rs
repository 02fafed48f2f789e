//! Finds the routines that a command calls: scripts, and the targets of task runners such as make.

use super::catalog::RoutineCatalog;
use super::step::{CallKind, RoutineCall};
use crate::shared::compose::compose_calls::CalledRoutine;
use crate::shared::prelude::*;
use by_name::CommandRunner;

/// The options with which a task runner reads another file, or only prints the commands. Such calls are not followed.
const UNFOLLOWED_OPTIONS: [&str; 6] = ["--dry-run", "--prefix", "--workspace", "-f", "-n", "-w"];

/// Looks up the script or `$(MAKE)` target that a `command` in `file` calls. `folders` are the possible working directories.
pub(super) fn resolve_callee(
    sources: &Sources,
    catalog: &RoutineCatalog,
    file: FileId,
    callee: &CalledRoutine,
    command: &Command,
    folders: Vec<String>,
) -> Option<RoutineCall> {
    match callee {
        CalledRoutine::Script(path) => {
            let routine = catalog.find_script(sources.find(path)?)?;
            let written_path = script::called_script(command)?.as_str();
            let folder = folders.into_iter().find(|folder| path::join(folder, written_path) == *path);
            Some(RoutineCall {
                routine,
                kind: CallKind::Command { arguments: script_arguments(command) },
                folder,
            })
        }
        // A literal `make` is left to `task_runner_calls`, which also follows `-C` into other folders.
        CalledRoutine::Target(_) if command.program() == "make" => None,
        CalledRoutine::Target(name) => {
            let folders = Vec::from_iter(path::folders_above(sources.name(file)).map(str::to_owned));
            catalog.find_task(CommandRunner::Make, &folders, name).map(RoutineCall::without_arguments)
        }
    }
}

/// Returns a call for each target, recipe or script in a command such as `make stop deploy` or `npm run deploy`.
///
/// `working_folders` returns the possible working directories, and is only called for a task runner.
pub(super) fn task_runner_calls(
    catalog: &RoutineCatalog,
    command: &Command,
    working_folders: impl Fn() -> Vec<String>,
) -> Vec<RoutineCall> {
    let runner = match command.program() {
        "make" => CommandRunner::Make,
        "just" => CommandRunner::Just,
        "task" => CommandRunner::Task,
        "npm" | "pnpm" | "yarn" => CommandRunner::Npm,
        _ => return Vec::new(),
    };
    if UNFOLLOWED_OPTIONS.iter().any(|option| command.has_word(option)) {
        return Vec::new();
    }

    let mut folders = working_folders();
    if let Some(folder) = command.value("-C") {
        folders = folders.iter().map(|start| path::join(start, folder.as_str())).collect();
    }

    let routines = command.texts().skip(1).filter_map(|name| catalog.find_task(runner, &folders, name));
    routines.map(RoutineCall::without_arguments).collect()
}

/// Returns the arguments that a command passes to a script, or `None` unless all of them are literal words.
fn script_arguments(command: &Command) -> Option<Vec<Text>> {
    // A sourced file sees the arguments of its caller.
    if matches!(command.program(), "." | "source") {
        return None;
    }
    let script = script::called_script(command)?;
    let from_script = command.words.iter().skip_while(|word| word.text.as_str() != script.as_str());

    let mut arguments = Vec::new();
    for word in from_script.skip(1) {
        if !is_literal_word(word.text.as_str()) {
            return None;
        }
        arguments.push(word.text.clone());
    }
    Some(arguments)
}

/// Returns `true` if the shell would read `text` as a single word without any quotes.
fn is_literal_word(text: &str) -> bool {
    !text.is_empty() && text.chars().all(|c| c.is_ascii_alphanumeric() || "-_./:=,@".contains(c))
}

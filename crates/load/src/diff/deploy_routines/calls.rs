//! Finds the routines that a command runs: scripts, and the targets of task runners.

use super::catalog::RoutineCatalog;
use super::step::{CallKind, RoutineCall};
use crate::shared::compose::compose_calls::CalledRoutine;
use crate::shared::prelude::*;
use by_name::CommandRunner;

/// With these options, a task runner reads another file, or only prints the commands.
const NOT_FOLLOWED: [&str; 6] = ["--dry-run", "--prefix", "--workspace", "-f", "-n", "-w"];

/// For a script, or for a target of `$(MAKE)`, that a command in `file` runs in one of these `folders`.
pub(super) fn of_callee(
    sources: &Sources,
    catalog: &RoutineCatalog,
    file: FileId,
    callee: &CalledRoutine,
    command: &Command,
    folders: Vec<String>,
) -> Option<RoutineCall> {
    match callee {
        CalledRoutine::Script(path) => {
            let routine = catalog.find(sources.find(path)?, "")?;
            let written = script::called_script(command)?.as_str();
            let folder = folders.into_iter().find(|folder| path::join(folder, written) == *path);
            Some(RoutineCall { routine, kind: CallKind::Command(arguments_of_script(command)), folder })
        }
        // `of_task_runner` also follows make into other folders.
        CalledRoutine::Target(_) if command.program() == "make" => None,
        CalledRoutine::Target(name) => {
            let folders = Vec::from_iter(path::folders_above(sources.name(file)).map(str::to_owned));
            catalog.task(CommandRunner::Make, &folders, name).map(RoutineCall::without_arguments)
        }
    }
}

/// The targets, recipes or scripts that a task runner is given. `folders` returns those in which the command may run.
pub(super) fn of_task_runner(
    catalog: &RoutineCatalog,
    command: &Command,
    folders: impl Fn() -> Vec<String>,
) -> Vec<RoutineCall> {
    let runner = match command.program() {
        "make" => CommandRunner::Make,
        "just" => CommandRunner::Just,
        "task" => CommandRunner::Task,
        "npm" | "pnpm" | "yarn" => CommandRunner::Npm,
        _ => return Vec::new(),
    };
    if NOT_FOLLOWED.iter().any(|option| command.has_word(option)) {
        return Vec::new();
    }
    let mut folders = folders();
    if let Some(folder) = command.value("-C") {
        folders = folders.iter().map(|start| path::join(start, folder.as_str())).collect();
    }
    let routines = command.texts().skip(1).filter_map(|name| catalog.task(runner, &folders, name));
    routines.map(RoutineCall::without_arguments).collect()
}

/// The arguments with which a command runs a script, if the shell would read each of them as one known word.
fn arguments_of_script(command: &Command) -> Option<Vec<Text>> {
    // A sourced file sees the arguments of its caller.
    if matches!(command.program(), "." | "source") {
        return None;
    }
    let script = script::called_script(command)?;
    let words =
        command.words.iter().map(|word| &word.text).skip_while(|word| word.as_str() != script.as_str());
    let is_plain = |word: &Text| {
        !word.as_str().is_empty()
            && word.as_str().chars().all(|c| c.is_ascii_alphanumeric() || "-_./:=,@".contains(c))
    };
    words.skip(1).map(|word| is_plain(word).then(|| word.clone())).collect()
}

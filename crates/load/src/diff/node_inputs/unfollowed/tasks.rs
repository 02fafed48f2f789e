//! Records the tasks that affect a node, and recognises the statements that call them.
//!
//! A task is a script, or a named part of any file, such as an npm script, a make target or a function.

use super::concerned_nodes::ConcernedNodes;
use super::task_names::{declared_name, is_reference_keyword, task_words};
use crate::shared::prelude::*;
use kraftlint_reading::source::is_makefile;

/// The programs that take the name of a task as an argument.
const TASK_RUNNERS: [&str; 30] = [
    "MAKE",
    "bun",
    "composer",
    "concurrently",
    "deno",
    "fab",
    "gmake",
    "gradle",
    "gradlew",
    "grunt",
    "gulp",
    "inv",
    "invoke",
    "just",
    "mage",
    "make",
    "mise",
    "npm",
    "npm-run-all",
    "nx",
    "pdm",
    "pipenv",
    "pnpm",
    "poe",
    "rake",
    "run-p",
    "run-s",
    "task",
    "turbo",
    "yarn",
];

/// Tasks with the same kind of effect, such as those that remove the data of a node.
#[derive(Default)]
pub(super) struct TaskIndex {
    /// The tasks with each name, at most one for each file. A script is listed under its file name.
    tasks_by_name: HashMap<String, Vec<Task>>,
}

struct Task {
    file: String,
    /// The nodes that the task affects.
    nodes: ConcernedNodes,
}

/// What the words before a name say about it.
#[derive(Clone, Copy)]
struct CallContext {
    /// Whether the name follows a task runner, which can run a task from any file.
    follows_runner: bool,
    /// Whether the name follows a keyword such as `needs`, or is a prerequisite of a make target.
    follows_reference: bool,
}

impl TaskIndex {
    /// Records that the tasks with these `names` in `file` affect `nodes`, as does the file itself if it is a script.
    ///
    /// The jobs of a pipeline are skipped, since no command calls them. Returns `true` if one of the tasks is new.
    pub(super) fn add(&mut self, file: &str, names: &[&str], nodes: &ConcernedNodes) -> bool {
        let script_name = is_runnable(file).then(|| path::file_name(file));
        let mut has_new_task = false;
        for name in names.iter().copied().filter(|name| !is_pipeline_job(name, file)).chain(script_name) {
            let tasks = self.tasks_by_name.entry(name.to_owned()).or_default();
            if tasks.iter().all(|task| task.file != file) {
                tasks.push(Task { file: file.to_owned(), nodes: nodes.clone() });
                has_new_task = true;
            }
        }
        has_new_task
    }

    /// Returns `true` if `text` mentions the name of a task. This is fast enough for whole files.
    pub(super) fn may_be_called_in(&self, text: &str) -> bool {
        !self.tasks_by_name.is_empty()
            && task_words(text).any(|word| self.tasks_by_name.contains_key(path::file_name(word)))
    }

    /// Returns the nodes of the first task that a `statement` in `file` calls.
    pub(super) fn nodes_affected_by_call(&self, file: &str, statement: &str) -> Option<&ConcernedNodes> {
        if !self.may_be_called_in(statement) || statement.starts_with(".PHONY") {
            return None;
        }
        // Declaring a task does not call it. `needs: reset` and `task: reset` only look like declarations.
        let body = match declared_name(statement) {
            Some(name) if !is_reference_keyword(name) && name != "task" => statement.split_once(name)?.1,
            _ => statement,
        };
        // For example, `deploy: build reset`.
        let lists_prerequisites = body.starts_with(':') && has_make_style_targets(file);

        body.split([';', '&', '|']).find_map(|command| {
            // `npm:reset` is short for `npm run reset` in the arguments of `concurrently`.
            let context = CallContext {
                follows_runner: command.contains("npm:"),
                follows_reference: lists_prerequisites,
            };
            self.find_called_task(file, command, context).map(|task| &task.nodes)
        })
    }

    /// Returns the first task that a single `command` in `file` calls. `context` applies to the command's first word.
    fn find_called_task(&self, file: &str, command: &str, mut context: CallContext) -> Option<&Task> {
        for (position, word) in task_words(command).enumerate() {
            let name = path::file_name(word);
            for task in self.tasks_by_name.get(name).into_iter().flatten() {
                let is_script = path::file_name(&task.file) == name;
                let is_call = if is_script {
                    may_refer_to_script(word, &task.file) && !handles_script_without_running(command)
                } else {
                    // Within its own file, a task needs no runner: `reset`, `needs: reset` and `reset()` all call it.
                    let is_in_call_position =
                        position == 0 || context.follows_reference || command.contains(&format!("{name}("));
                    let is_local_call = task.file == file && is_in_call_position;
                    name == word && (context.follows_runner || is_local_call)
                };
                if is_call {
                    return Some(task);
                }
            }
            context.follows_runner |= TASK_RUNNERS.contains(&name);
            context.follows_reference |= is_reference_keyword(name);
        }
        None
    }
}

/// Returns `true` if `name` is a job that its pipeline runs by itself. A GitLab template such as `.reset` only runs when it is used.
fn is_pipeline_job(name: &str, file: &str) -> bool {
    let is_pipeline = by_name::is_yaml(file) && !file.to_ascii_lowercase().contains("taskfile");
    is_pipeline && !name.starts_with('.')
}

fn has_make_style_targets(file: &str) -> bool {
    is_makefile(file) || file.to_ascii_lowercase().ends_with("justfile")
}

/// Returns `true` if a command can run `file` as a whole, unlike a file of tasks such as a `Makefile`.
fn is_runnable(file: &str) -> bool {
    // A name such as `Jenkinsfile` or `justfile` belongs to a file of tasks.
    let is_shell_script = by_name::has_shell_script_name(file) && !file.ends_with("file");
    is_shell_script || by_name::is_windows_script(file) || by_name::is_source_code(file)
}

/// Returns `true` if a `word` that ends in the file name of `script` may be a path to it.
fn may_refer_to_script(word: &str, script: &str) -> bool {
    // A word with neither a folder nor an extension may mean anything.
    if !word.contains(['.', '/']) {
        return false;
    }
    let written_folder = path::file_name(path::parent(word));
    // The folder is not named in `./reset.sh` or `$DIR/reset.sh`, and may have another name on a server.
    let may_be_any_folder = !written_folder.contains(char::is_lowercase) || word.starts_with('/');
    may_be_any_folder || written_folder == path::file_name(path::parent(script))
}

fn handles_script_without_running(command: &str) -> bool {
    task_words(command).any(|word| matches!(word, "ADD" | "COPY" | "chmod" | "shellcheck" | "shfmt"))
}

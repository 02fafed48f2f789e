//! The tasks that remove the data of a node, and the lines that call them.
//!
//! A task is a script, or a named part of any file: a script of npm, a target of make, a function. Only indentation and
//! names count, so no format needs a reader.

use super::compose::CalledNodes;
use super::statements::CodeLine;
use crate::shared::prelude::*;

/// The programs that take the name of a task.
const RUNNERS: &str = "\
    MAKE bun composer concurrently deno fab gmake gradle gradlew grunt gulp inv invoke just mage make mise npm \
    npm-run-all nx pdm pipenv pnpm poe rake run-p run-s task turbo yarn";

/// In its own file, a task is also named after these words.
const REFERRING: &str = "call dependsOn depends deps extends finalizedBy needs reference";

/// These stand before the name of a function.
const DECLARING: &str = "async const def export fn func function private public static task void";

/// The parts of a task, or of a list of them.
const STRUCTURE: &str = "\
    catch cmd cmds command commands dir else except finally for if jobs name node pipeline post run script scripts sh \
    shell stage stages steps tasks try while";

#[derive(Default)]
pub(super) struct ErasingTasks {
    /// By the name of the task, and then by its file. The name of a script is that of its file.
    by_name: HashMap<String, Vec<Task>>,
}

struct Task {
    file: String,
    nodes: CalledNodes,
}

impl ErasingTasks {
    /// Adds the tasks with these `names`. Returns whether one of them is new.
    pub(super) fn add(&mut self, file: &str, names: &[&str], nodes: &CalledNodes) -> bool {
        let script = is_runnable(file).then(|| path::file_name(file));
        let mut has_new = false;
        for name in names.iter().copied().filter(|name| !is_job(name, file)).chain(script) {
            let known = self.by_name.entry(name.to_owned()).or_default();
            if known.iter().all(|task| task.file != file) {
                known.push(Task { file: file.to_owned(), nodes: nodes.clone() });
                has_new = true;
            }
        }
        has_new
    }

    /// A quick test for a whole file.
    pub(super) fn may_be_in(&self, text: &str) -> bool {
        !self.by_name.is_empty() && words(text).any(|word| self.by_name.contains_key(path::file_name(word)))
    }

    /// The nodes of a task that this statement in `file` calls.
    pub(super) fn called_by(&self, file: &str, statement: &str) -> Option<&CalledNodes> {
        if !self.may_be_in(statement) || statement.starts_with(".PHONY") {
            return None;
        }
        // The line that names a task does not call it.
        let body = match head(statement) {
            Some(own) if !is_in(REFERRING, own) && own != "task" => statement.split_once(own)?.1,
            _ => statement,
        };
        // `deploy: build reset`
        let lists_targets = body.starts_with(':') && has_targets(file);
        body.split([';', '&', '|']).find_map(|command| self.in_command(file, command, lists_targets))
    }

    fn in_command(&self, file: &str, command: &str, lists_targets: bool) -> Option<&CalledNodes> {
        let (mut follows_runner, mut follows_reference) = (command.contains("npm:"), lists_targets);
        for (position, word) in words(command).enumerate() {
            let name = path::file_name(word);
            for task in self.by_name.get(name).into_iter().flatten() {
                let is_call = if path::file_name(&task.file) == name {
                    may_lead_to(word, &task.file) && !only_handles_file(command)
                } else {
                    let is_local_call =
                        position == 0 || follows_reference || command.contains(&format!("{name}("));
                    name == word && (follows_runner || task.file == file && is_local_call)
                };
                if is_call {
                    return Some(&task.nodes);
                }
            }
            follows_runner |= is_in(RUNNERS, name);
            follows_reference |= is_in(REFERRING, name);
        }
        None
    }
}

/// The tasks that the current line is in, while a file is read from the top.
#[derive(Default)]
pub(super) struct EnclosingTasks<'l>(Vec<&'l CodeLine>);

impl<'l> EnclosingTasks<'l> {
    pub(super) fn enter(&mut self, line: &'l CodeLine) {
        // A brace on a line of its own belongs to the line above.
        if line.text != "{" {
            self.0.truncate(self.0.partition_point(|outer| outer.indent < line.indent));
            self.0.push(line);
        }
    }

    pub(super) fn names(&self) -> Vec<&'l str> {
        let mut names = Vec::from_iter(self.0.iter().filter_map(|line| head(&line.text)));
        names.retain(|name| ![STRUCTURE, REFERRING, DECLARING].iter().any(|list| is_in(list, name)));
        // npm runs `prereset` and `postreset` with `reset`.
        let hooked = names.iter().filter_map(|name| name.strip_prefix("pre").or(name.strip_prefix("post")));
        names.extend(Vec::from_iter(hooked));
        names
    }
}

/// `reset` in `reset:`, `"reset": "…"`, `reset = "…"`, `reset() {` and `def reset(all):`.
fn head(line: &str) -> Option<&str> {
    let name = words(line).next()?;
    let rest = line.split_once(name)?.1.trim_start_matches(['"', '\'', ' ']);
    if rest.starts_with([':', '=']) {
        return Some(name);
    }
    if is_in(DECLARING, name) && (name != "task" || line.ends_with('{')) {
        return words(line).find(|word| !is_in(DECLARING, word));
    }
    (line.ends_with(':') || rest.starts_with("()") && rest.contains('{')).then_some(name)
}

/// Unlike other words, the name of a task may have a colon inside: `db:reset`.
fn words(text: &str) -> impl Iterator<Item = &str> {
    let parts = text.split(|c: char| !c.is_alphanumeric() && !matches!(c, '-' | '_' | '.' | ':' | '/'));
    let bare = parts.map(|part| part.trim_start_matches("npm:").trim_matches(':'));
    bare.filter(|word| !matches!(*word, "" | "-"))
}

/// A pipeline runs its jobs by itself. Only a template of GitLab, such as `.reset`, waits for a call.
fn is_job(name: &str, file: &str) -> bool {
    let is_pipeline = by_name::is_yaml(file) && !file.to_ascii_lowercase().contains("taskfile");
    is_pipeline && !name.starts_with('.')
}

fn has_targets(file: &str) -> bool {
    kraftlint_reading::source::is_makefile(file) || file.to_ascii_lowercase().ends_with("justfile")
}

fn is_runnable(file: &str) -> bool {
    let is_script = by_name::is_for_shell(file) && !file.ends_with("file");
    is_script || by_name::is_for_windows(file) || by_name::is_source(file)
}

/// A word without a folder or an extension may mean anything.
fn may_lead_to(written: &str, file: &str) -> bool {
    let [folder, own] = [written, file].map(|name| path::file_name(path::parent(name)));
    let is_open = !folder.contains(char::is_lowercase) || written.starts_with('/');
    written.contains(['.', '/']) && (is_open || folder == own)
}

fn only_handles_file(command: &str) -> bool {
    words(command).any(|word| matches!(word, "ADD" | "COPY" | "chmod" | "shellcheck" | "shfmt"))
}

fn is_in(list: &str, word: &str) -> bool {
    list.split(' ').any(|known| known == word)
}

//! Finds the names of tasks in a file of any format, by indentation and keywords alone.
//!
//! A task is a named part of a file, such as an npm script, a make target or a function.

use super::statements::CodeLine;

/// The keywords that are followed by the name of another task in the same file.
const REFERENCE_KEYWORDS: [&str; 8] =
    ["call", "dependsOn", "depends", "deps", "extends", "finalizedBy", "needs", "reference"];

/// The keywords that precede the name in a function declaration.
const DECLARATION_KEYWORDS: [&str; 12] = [
    "async", "const", "def", "export", "fn", "func", "function", "private", "public", "static", "task",
    "void",
];

/// The keywords that open a block but do not name a task.
const STRUCTURAL_KEYWORDS: [&str; 27] = [
    "catch", "cmd", "cmds", "command", "commands", "dir", "else", "except", "finally", "for", "if", "jobs",
    "name", "node", "pipeline", "post", "run", "script", "scripts", "sh", "shell", "stage", "stages",
    "steps", "tasks", "try", "while",
];

/// Tracks the tasks that enclose the current line, while a file is read from top to bottom.
#[derive(Default)]
pub(super) struct EnclosingTasks<'l> {
    /// The current line, preceded by the lines that enclose it, in order of increasing indentation.
    lines: Vec<&'l CodeLine>,
}

impl<'l> EnclosingTasks<'l> {
    /// Makes `line` the current line.
    pub(super) fn advance_to(&mut self, line: &'l CodeLine) {
        // A brace on a line of its own belongs to the line above.
        if line.text == "{" {
            return;
        }
        self.lines.truncate(self.lines.partition_point(|outer| outer.indent < line.indent));
        self.lines.push(line);
    }

    /// Returns the names of the tasks that run the current line.
    pub(super) fn names(&self) -> Vec<&'l str> {
        let mut names = Vec::from_iter(self.lines.iter().filter_map(|line| declared_name(&line.text)));
        names.retain(|name| !is_keyword(name));

        // npm also runs `prereset` and `postreset` when it is asked to run `reset`.
        let hooked_tasks =
            names.iter().filter_map(|name| name.strip_prefix("pre").or(name.strip_prefix("post")));
        names.extend(Vec::from_iter(hooked_tasks));
        names
    }
}

/// Returns the name that `line` declares: `reset` for `reset:`, `"reset": "…"`, `reset = "…"`, `reset() {` and `def reset(all):`.
pub(super) fn declared_name(line: &str) -> Option<&str> {
    let first_word = task_words(line).next()?;
    let (_, rest) = line.split_once(first_word)?;
    let rest = rest.trim_start_matches(['"', '\'', ' ']);
    if rest.starts_with([':', '=']) {
        return Some(first_word);
    }

    // `task reset {` declares a Gradle task, but `task reset` runs one from a Taskfile.
    let is_task_command = first_word == "task" && !line.ends_with('{');
    if DECLARATION_KEYWORDS.contains(&first_word) && !is_task_command {
        return task_words(line).find(|word| !DECLARATION_KEYWORDS.contains(word));
    }

    // A recipe in a justfile may have parameters: `reset env:`.
    let opens_block = line.ends_with(':');
    let is_shell_function = rest.starts_with("()") && rest.contains('{');
    if opens_block || is_shell_function { Some(first_word) } else { None }
}

/// Splits `text` into the words that may be paths or task names. A task name may contain a colon, as in `db:reset`.
pub(super) fn task_words(text: &str) -> impl Iterator<Item = &str> {
    let pieces = text.split(|c: char| !c.is_alphanumeric() && !matches!(c, '-' | '_' | '.' | ':' | '/'));
    // `npm:reset` is short for `npm run reset` in the arguments of `concurrently`.
    let words = pieces.map(|piece| piece.trim_start_matches("npm:").trim_matches(':'));
    words.filter(|word| !matches!(*word, "" | "-"))
}

/// Returns `true` for a keyword such as `needs`, which is followed by the name of another task in the same file.
pub(super) fn is_reference_keyword(word: &str) -> bool {
    REFERENCE_KEYWORDS.contains(&word)
}

fn is_keyword(word: &str) -> bool {
    STRUCTURAL_KEYWORDS.contains(&word) || is_reference_keyword(word) || DECLARATION_KEYWORDS.contains(&word)
}

#[cfg(test)]
mod tests {
    use super::declared_name;

    #[test]
    fn tells_declarations_from_calls() {
        assert_eq!(declared_name("def reset(all):"), Some("reset"));
        assert_eq!(declared_name("task reset {"), Some("reset"));
        assert_eq!(declared_name("task reset"), None);
    }
}

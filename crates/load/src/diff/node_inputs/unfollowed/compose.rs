//! Guesses from its words whether a statement in any language runs Compose, which nodes that affects, and whether it removes volumes.

use super::concerned_nodes::ConcernedNodes;
use super::projects::CallableProjects;
use super::statements::{CodeLine, Statement, split_words};
use super::variables::parse_assignment;
use super::wrappers::WrapperScope;
use crate::shared::prelude::*;
use crate::shared::shell::routines::PROJECT_NAME_VARIABLE;
use kraftlint_reading::compose::CommandLine;

/// The variable that lists the files of a Compose project.
pub(super) const COMPOSE_FILE: &str = "COMPOSE_FILE";

/// The variables that change which project, files or services Compose acts on.
const PROJECT_VARIABLES: [&str; 4] =
    [COMPOSE_FILE, PROJECT_NAME_VARIABLE, "COMPOSE_ENV_FILES", "COMPOSE_PROFILES"];

/// The options that select a project or its files.
const PROJECT_OPTIONS: [&str; 5] = ["-f", "--file", "-p", "--project-name", "--env-file"];

/// The verbs of Compose that act on containers or volumes.
const MUTATING_VERBS: [&str; 12] =
    ["cp", "create", "down", "exec", "kill", "pause", "restart", "rm", "run", "scale", "stop", "up"];

/// The commands, options and keys that are followed by a working directory.
const DIRECTORY_KEYWORDS: [&str; 11] = [
    "--project-directory",
    "cd",
    "chdir",
    "cwd",
    "dir",
    "project_src",
    "pushd",
    "working-directory",
    "working_directory",
    "workingDirectory",
    "WorkingDirectory",
];

/// The maximum number of words that are examined for each call, so that the time stays linear in the length of a line.
const MAX_WORDS_PER_CALL: usize = 100;

/// A file whose statements may run Compose.
pub(super) struct ComposeCaller<'c> {
    projects: &'c CallableProjects<'c>,
    file: &'c str,
    wrapper_scope: WrapperScope,
    /// The nodes that a command affects if it selects no project.
    default_nodes: &'c ConcernedNodes,
}

impl<'c> ComposeCaller<'c> {
    /// Works out from the location and the `lines` of `file` which wrappers it can call, and which project it acts on by default.
    pub(super) fn new(
        projects: &'c CallableProjects<'c>,
        file: &'c str,
        lines: &[CodeLine],
    ) -> ComposeCaller<'c> {
        let sources_other_file =
            lines.iter().any(|line| matches!(split_words(&line.text).next(), Some("source" | ".")));
        let wrapper_scope = if sources_other_file { WrapperScope::AnyFile } else { WrapperScope::SameFile };
        let caller = ComposeCaller { projects, file, wrapper_scope, default_nodes: &projects.all_nodes };

        // It is unknown how far a `cd` on another line reaches, so it can add nodes but never rule them out.
        let nearest_project = path::folders_above(file).find_map(|folder| projects.by_folder.get(folder));
        let entered_projects = lines.iter().filter_map(|line| caller.nodes_in_entered_folder(&line.text));
        match prefer_non_empty(nearest_project.into_iter().chain(entered_projects)) {
            Some(default_nodes) => ComposeCaller { default_nodes, ..caller },
            None => caller,
        }
    }

    /// Returns the nodes that `statement` may change through Compose, if there are any.
    pub(super) fn affected_nodes(&self, statement: &Statement<'_>) -> Option<&'c ConcernedNodes> {
        let text = statement.text.as_str();
        // The title of a step, such as `- name: Run docker compose up`, is not a command.
        if !self.projects.may_be_called_in(text) || text.trim_start_matches("- ").starts_with("name:") {
            return None;
        }

        let mut nodes_in_working_dir = self.default_nodes;
        for command in text.split([';', '&', '|']) {
            nodes_in_working_dir = self.nodes_in_entered_folder(command).unwrap_or(nodes_in_working_dir);

            let expanded = self.projects.wrappers.expand_call(command, self.file, self.wrapper_scope);
            if let Some(nodes) =
                self.nodes_affected_by_command(expanded.as_deref().unwrap_or(command), nodes_in_working_dir)
            {
                return Some(nodes);
            }
        }
        None
    }

    /// Returns the nodes of the first Compose call in `command` that may change any.
    fn nodes_affected_by_command(
        &self,
        command: &str,
        nodes_in_working_dir: &'c ConcernedNodes,
    ) -> Option<&'c ConcernedNodes> {
        let words = Vec::from_iter(split_words(command));
        let is_assignment = parse_assignment(command).is_some();
        for (index, program) in words.iter().enumerate().filter(|(_, word)| mentions_compose(word)) {
            let limit = index + MAX_WORDS_PER_CALL;
            let arguments = words.get(index + 1..words.len().min(limit))?;

            // The words beyond the limit may contain the verb, or select any project or service.
            let looks_like_call =
                arguments.first().is_some_and(|next| next.starts_with('-') || MUTATING_VERBS.contains(next));
            if looks_like_call && words.len() > limit {
                return Some(&self.projects.all_nodes);
            }

            if self.may_change_nodes(program, arguments, is_assignment) {
                let nodes = self.nodes_selected_by(program, arguments).unwrap_or(nodes_in_working_dir);
                if !nodes.is_empty() {
                    return Some(nodes);
                }
            }
        }
        None
    }

    /// Returns `true` if `program`, a word that mentions Compose, may change a node when it is followed by these `arguments`.
    fn may_change_nodes(&self, program: &str, arguments: &[&str], is_assignment: bool) -> bool {
        let is_ansible_module =
            matches!(program.rsplit('.').next(), Some("docker_compose" | "docker_compose_v2"));
        // Neither Ansible's module nor an assignment such as `COMPOSE_FILE=prod.yml` has a verb to judge by.
        if is_ansible_module || PROJECT_VARIABLES.contains(&program) {
            return true;
        }

        let Some(line) = parse_arguments(arguments) else { return false };
        let selects_project = PROJECT_OPTIONS.iter().any(|option| line.values(option).next().is_some());
        // The index of the verb counts the program, which `arguments` lacks.
        match arguments.get(line.verb_index - 1..).unwrap_or_default() {
            [verb, rest @ ..] if MUTATING_VERBS.contains(verb) => {
                !self.projects.harmless.is_harmless_compose_call(verb, rest)
            }
            // A variable may hold the verb or further options, as in `docker compose $FLAGS up`.
            [variable, rest @ ..] if variable.starts_with(['$', '{', '%', '*']) => {
                selects_project || has_mutating_verb(rest)
            }
            // `DC="docker compose -f prod.yml"` gets its verb where the variable is used.
            [] => selects_project && is_assignment,
            // If the value of an option contains spaces, the real verb comes later.
            rest => selects_project && has_mutating_verb(rest),
        }
    }

    /// Returns the nodes of the files or the project name in `arguments`, or `None` if these select no known project.
    fn nodes_selected_by(&self, program: &str, arguments: &[&str]) -> Option<&'c ConcernedNodes> {
        let projects = self.projects;
        let line = parse_arguments(arguments)?;
        let files = if program == COMPOSE_FILE { arguments.to_vec() } else { line.files().collect() };
        let selected_by_file =
            files.iter().filter_map(|file| projects.resolve_path(&projects.by_file, self.file, file));

        let names = line.values("-p").chain(line.values("--project-name"));
        let selected_by_name = names.filter_map(|name| projects.by_name.get(name));
        prefer_non_empty(selected_by_file.chain(selected_by_name))
    }

    /// Returns the nodes of the project in the folder that `text` makes the working directory, as `cd kafka` does.
    fn nodes_in_entered_folder(&self, text: &str) -> Option<&'c ConcernedNodes> {
        let folder = split_words(text).skip_while(|word| !DIRECTORY_KEYWORDS.contains(word)).nth(1)?;
        self.projects.resolve_path(&self.projects.by_folder, self.file, folder.trim_end_matches('/'))
    }
}

/// Returns `true` if a `statement` that runs Compose has `down` or `rm` followed by an option that removes volumes.
pub(super) fn removes_volumes(statement: &str) -> bool {
    statement.split([';', '&', '|']).any(|command| {
        split_words(command).skip_while(|word| !matches!(*word, "down" | "rm")).any(is_volumes_option)
    })
}

/// Returns `true` for `--volumes`, `-v`, and combined short options such as `-fsv`.
fn is_volumes_option(word: &str) -> bool {
    let is_short_option = word.starts_with('-') && !word.starts_with("--");
    word == "--volumes" || (is_short_option && word.contains('v'))
}

fn has_mutating_verb(words: &[&str]) -> bool {
    words.iter().any(|word| MUTATING_VERBS.contains(word))
}

/// Returns the first of the `lists` that has nodes, or the first list if none has.
fn prefer_non_empty<'n>(lists: impl Iterator<Item = &'n ConcernedNodes>) -> Option<&'n ConcernedNodes> {
    lists.min_by_key(|nodes| nodes.is_empty())
}

/// Returns `true` for the Compose program, and for a variable, module or task that is named after it.
///
/// PHP's Composer and the names of Compose files do not count.
fn mentions_compose(word: &str) -> bool {
    let name = path::file_name(word).to_ascii_lowercase();
    name.contains("compose") && !contains_any(&name, &["composer", ".yml", ".yaml"])
}

/// Parses the `arguments` that follow the Compose program.
fn parse_arguments<'w>(arguments: &[&'w str]) -> Option<CommandLine<'w>> {
    CommandLine::parse(&[&["compose"], arguments].concat())
}

#[cfg(test)]
mod tests {
    use super::removes_volumes;

    #[test]
    fn only_down_and_rm_remove_volumes() {
        assert!(removes_volumes("docker compose down -v"));
        assert!(removes_volumes("docker compose rm -fsv kafka"));
        assert!(!removes_volumes("docker compose run -v data:/data api"));
    }
}

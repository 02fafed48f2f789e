//! Tracks which variables the deploying commands may use, and finds the lines of an env file that set them.

use crate::shared::prelude::*;
use crate::shared::search::variable_references::is_variable_name_char;
use kraftlint_reading::dotenv;

/// The variables that deployment tools read although no command names them.
const READ_BY_TOOLS: [&str; 12] = [
    "ANSIBLE_CONFIG",
    "ANSIBLE_INVENTORY",
    "CONTAINER_CONNECTION",
    "CONTAINER_HOST",
    "DOCKER_CONFIG",
    "DOCKER_CONTEXT",
    "DOCKER_HOST",
    "HELM_KUBECONTEXT",
    "HELM_NAMESPACE",
    "HOME",
    "KUBECONFIG",
    "PATH",
];

/// Every word of the deploying commands that could be the name of a variable.
pub(super) struct UsedNames(HashSet<String>);

impl UsedNames {
    pub(super) fn new() -> UsedNames {
        UsedNames(READ_BY_TOOLS.into_iter().map(str::to_owned).collect())
    }

    pub(super) fn add_names_in(&mut self, text: &str) {
        self.0.extend(possible_names(text).map(str::to_owned));
    }

    /// Returns the lines of the env `file` that set a used variable, or a variable that such a line refers to.
    ///
    /// The lines are sorted by variable, because only the order of the lines for the same variable matters.
    pub(super) fn assignments_in(&self, sources: &Sources, file: FileId) -> Vec<Text> {
        let entries = dotenv::parse(file, sources.file(file).content()).entries;
        let mut unvisited: HashMap<&str, Vec<Span>> = HashMap::default();
        for entry in entries.iter().filter(|entry| !entry.key.as_str().is_empty()) {
            unvisited.entry(entry.key.as_str()).or_default().push(entry.line);
        }

        let mut pending =
            Vec::from_iter(self.0.iter().filter_map(|name| unvisited.remove(name.as_str())).flatten());
        let mut lines = Vec::new();
        while let Some(span) = pending.pop() {
            let line = sources.text(span);
            let references = line.split('$').skip(1).filter_map(|rest| possible_names(rest).next());
            pending.extend(references.filter_map(|name| unvisited.remove(name)).flatten());
            lines.push(Text::decoded(line, span));
        }

        lines.order_by(|a, b| (assigned_name(a), a.span().start).cmp(&(assigned_name(b), b.span().start)));
        lines
    }
}

/// Returns `TAG` for the line `TAG=1` or `export TAG=1`.
fn assigned_name(line: &Text) -> Option<&str> {
    possible_names(line.as_str()).find(|word| *word != "export")
}

/// Returns the runs of characters in `text` that are allowed in the name of a variable.
fn possible_names(text: &str) -> impl Iterator<Item = &str> {
    text.split(|c| !is_variable_name_char(c)).filter(|word| !word.is_empty())
}

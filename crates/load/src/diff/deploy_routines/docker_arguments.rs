//! Reads the options and operands that follow the verb of a Docker, Podman or Compose command.

use super::step::UnusedVolumes;
use kraftlint_knowledge::script::ShellWord;

/// The options whose value is the next word. This only covers the verbs that start, stop or remove something.
const OPTIONS_WITH_VALUE: [&str; 5] = ["--filter", "--rmi", "--time", "--timeout", "-t"];

/// The words after a verb, such as `-v kafka` in `docker compose down -v kafka`.
#[derive(Clone, Copy)]
pub(super) struct DockerArguments<'c>(pub(super) &'c [ShellWord]);

impl<'c> DockerArguments<'c> {
    /// Returns the words that are neither options nor their values.
    pub(super) fn operands(self) -> Vec<&'c ShellWord> {
        let mut operands = Vec::new();
        let mut words = self.0.iter();
        while let Some(word) = words.next() {
            let text = word.text.as_str();
            if OPTIONS_WITH_VALUE.contains(&text) {
                words.next();
            } else if !text.starts_with('-') {
                operands.push(word);
            }
        }
        operands
    }

    /// Returns the operands that have no unknown part.
    pub(super) fn known_operands(self) -> Vec<&'c str> {
        self.operands().into_iter().filter_map(|word| word.text.known_str()).collect()
    }

    /// Returns the word that turns on a flag. For `all` and `a`, that may be `--all`, `--all=true`, `-a` or `-af`.
    pub(super) fn find_flag(self, long: &str, short: char) -> Option<&'c ShellWord> {
        self.0.iter().find(|word| match word.text.as_str().strip_prefix("--") {
            Some(name) => name.strip_suffix("=true").unwrap_or(name) == long,
            None => word.text.as_str().starts_with('-') && word.text.as_str().contains(short),
        })
    }

    /// Returns the values of `--filter` and `-f`, for a verb that has no operands.
    ///
    /// Every word that is not an option is taken for a filter, because `-f` means `--filter` for some verbs and `--force` for others.
    pub(super) fn filters(self) -> Vec<&'c str> {
        let words = self.0.iter().map(|word| word.text.as_str());
        let values = words.map(|word| word.strip_prefix("--filter=").unwrap_or(word));
        values.filter(|value| !value.starts_with('-')).collect()
    }

    /// Returns the volumes that `volume prune` or `volume ls` selects, or `None` if an unknown filter may exclude those of a node.
    pub(super) fn selected_volumes(self) -> Option<UnusedVolumes> {
        let mut selected = UnusedVolumes::default();
        for filter in self.filters() {
            if let Some(pattern) = filter.strip_prefix("name=") {
                selected.name_patterns.push(pattern.to_owned());
            } else if let Some(project) = filter.strip_prefix("label=com.docker.compose.project=") {
                selected.project = Some(project.to_owned());
            } else if filter != "dangling=true" {
                return None;
            }
        }
        Some(selected)
    }
}

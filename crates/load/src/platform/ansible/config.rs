//! Reads the options that Ansible is started with: the settings in `ansible.cfg`, and the `--extra-vars` that scripts pass.

use super::followed;
use crate::shared::prelude::*;
use crate::shared::search::kafka_signs;

/// The settings of an `ansible.cfg` that kraftlint supports.
#[derive(Default)]
pub(super) struct AnsibleConfig {
    /// The files and folders that together are the default inventory.
    pub(super) inventory: Vec<String>,
    /// The extensions of the files that Ansible skips in an inventory folder.
    pub(super) ignored_extensions: Vec<String>,
    pub(super) roles_path: Vec<String>,
    /// Whether `hash_behaviour = merge` is set.
    pub(super) merges_dictionaries: bool,
    /// Whether `private_role_vars` is on, which hides the variables of a role from the rest of the play.
    pub(super) has_private_role_vars: bool,
    pub(super) strategy: Option<String>,
    run_tags: Vec<String>,
    skip_tags: Vec<String>,
    /// Whether a setting such as `vars_plugins` may change any variable of a host.
    pub(super) has_unsupported_setting: bool,
}

impl AnsibleConfig {
    /// Parses the `ansible.cfg` in `folder`. Section headers are ignored.
    pub(super) fn parse(text: &[u8], folder: &str) -> AnsibleConfig {
        let mut config = AnsibleConfig::default();
        for (key, value) in kafka_signs::lines(text).filter_map(|line| line.key_and_value()) {
            // `;` starts a comment.
            let value = value.split(';').next().unwrap_or_default();
            let words = value.split([',', ':', ' ', '[', ']', '"', '\'']);
            let words = Vec::from_iter(words.filter(|word| !word.is_empty()));
            let strings = || Vec::from_iter(words.iter().map(|word| (*word).to_owned()));
            let paths = || Vec::from_iter(words.iter().map(|word| path::join(folder, word)));

            match key {
                "inventory" => config.inventory = paths(),
                "inventory_ignore_extensions" | "ignore_extensions" => config.ignored_extensions = strings(),
                "roles_path" => config.roles_path = paths(),
                "hash_behaviour" => config.merges_dictionaries = words == ["merge"],
                "private_role_vars" => config.has_private_role_vars = is_truthy(value.trim()),
                "strategy" => config.strategy = strings().pop(),
                // `run` and `skip` are in the section `[tags]`.
                "run" => config.run_tags = strings(),
                "skip" => config.skip_tags = strings(),
                _ => config.has_unsupported_setting |= !followed::is_harmless_setting(key, &words),
            }
        }
        config
    }

    /// Returns `true` if a task with `task_tags` runs when the command line has neither `--tags` nor `--skip-tags`.
    pub(super) fn runs_task_with_tags(&self, task_tags: &[&str]) -> bool {
        let is_selected = tag_matches("always", task_tags)
            || (self.run_tags.is_empty() && tag_matches("all", task_tags))
            || self.run_tags.iter().any(|tag| tag_matches(tag, task_tags));
        is_selected && !self.skip_tags.iter().any(|tag| tag_matches(tag, task_tags))
    }
}

/// Returns `true` if `tag`, which may be one of Ansible's special tags, matches a task with `task_tags`.
fn tag_matches(tag: &str, task_tags: &[&str]) -> bool {
    match tag {
        "all" => !task_tags.contains(&"never"),
        "tagged" => !task_tags.is_empty() && !task_tags.contains(&"never"),
        "untagged" => task_tags.is_empty(),
        _ => task_tags.contains(&tag),
    }
}

/// Returns `true` if Ansible reads `word` as true in a setting or a module option.
pub(super) fn is_truthy(word: &str) -> bool {
    matches!(word.to_lowercase().as_str(), "true" | "yes" | "on" | "1" | "y" | "t")
}

/// Returns the names of the variables that a script or a workflow passes to `ansible-playbook` with `-e` or `--extra-vars`.
pub(super) fn extra_variable_names(text: &[u8]) -> Vec<String> {
    let mut names = Vec::new();
    let mut is_continuation = false;
    for line in kafka_signs::lines(text) {
        let is_command =
            is_continuation || (line.text.contains("ansible-playbook") && !is_yaml_prose(line.text));
        is_continuation = is_command && line.text.ends_with('\\');
        if !is_command {
            continue;
        }

        let words = line.text.split([' ', '"', '\'']);
        let arguments = words.skip_while(|word| *word != "-e" && !word.starts_with("--extra-vars"));
        let assignments =
            arguments.filter_map(|word| word.trim_start_matches("--extra-vars=").split_once('='));
        names.extend(assignments.map(|(name, _)| name.to_owned()));
    }
    names
}

/// Returns `true` for a YAML entry whose value starts with a capitalised word, such as `description: Run ansible-playbook`.
///
/// The key is not checked, because any key may hold a command.
fn is_yaml_prose(line: &str) -> bool {
    let mut words = line.trim_start_matches('-').split_whitespace();
    let (Some(key), Some(first_word)) = (words.next(), words.next()) else { return false };
    let after_capital = first_word.trim_matches(['"', '\'', ':']).strip_prefix(char::is_uppercase);
    key.ends_with(':') && after_capital.is_some_and(|rest| rest.chars().all(char::is_lowercase))
}

//! How Ansible is started: `ansible.cfg`, and the variables that scripts pass.

use super::followed;
use crate::shared::prelude::*;
use crate::shared::search::kafka_signs;

/// The settings of an `ansible.cfg` that are followed.
#[derive(Default)]
pub(super) struct AnsibleConfig {
    /// The files and folders that together are the default inventory.
    pub(super) inventory: Vec<String>,
    /// The endings of the files that are left out of such a folder.
    pub(super) ignored_endings: Vec<String>,
    pub(super) roles_path: Vec<String>,
    /// `hash_behaviour = merge`
    pub(super) merges: bool,
    pub(super) has_private_roles: bool,
    pub(super) strategy: Option<String>,
    run_tags: Vec<String>,
    skip_tags: Vec<String>,
    /// Another setting may change any variable of a host.
    pub(super) is_open: bool,
}

impl AnsibleConfig {
    pub(super) fn parse(text: &[u8], folder: &str) -> AnsibleConfig {
        let mut config = AnsibleConfig::default();
        for (key, value) in kafka_signs::lines(text).filter_map(|line| line.pair()) {
            let value = value.split(';').next().unwrap_or_default();
            let words = value.split([',', ':', ' ', '[', ']', '"', '\'']);
            let words = Vec::from_iter(words.filter(|word| !word.is_empty()));
            let owned = || Vec::from_iter(words.iter().map(|word| (*word).to_owned()));
            let paths = || Vec::from_iter(words.iter().map(|word| path::join(folder, word)));

            match key {
                "inventory" => config.inventory = paths(),
                "inventory_ignore_extensions" | "ignore_extensions" => config.ignored_endings = owned(),
                "roles_path" => config.roles_path = paths(),
                "hash_behaviour" => config.merges = words == ["merge"],
                "private_role_vars" => config.has_private_roles = is_yes(value.trim()),
                "strategy" => config.strategy = owned().pop(),
                "run" => config.run_tags = owned(),
                "skip" => config.skip_tags = owned(),
                _ => config.is_open |= !followed::setting(key, &words),
            }
        }
        config
    }

    /// Does a task with these tags run, if the command line names none?
    pub(super) fn runs(&self, tags: &[&str]) -> bool {
        let fits = |wanted: &str| match wanted {
            "all" => !tags.contains(&"never"),
            "tagged" => !tags.is_empty() && !tags.contains(&"never"),
            "untagged" => tags.is_empty(),
            _ => tags.contains(&wanted),
        };
        let is_chosen = fits("always")
            || (self.run_tags.is_empty() && fits("all"))
            || self.run_tags.iter().any(|tag| fits(tag));
        is_chosen && !self.skip_tags.iter().any(|tag| fits(tag))
    }
}

/// What Ansible takes as true in a setting or an option.
pub(super) fn is_yes(word: &str) -> bool {
    followed::has("true yes on 1 y t", &word.to_lowercase())
}

/// The names of the variables that the commands in a script or a workflow pass with `--extra-vars`.
pub(super) fn extra_variables(text: &[u8]) -> Vec<String> {
    let (mut names, mut is_continued) = (Vec::new(), false);
    for line in kafka_signs::lines(text) {
        let is_command = is_continued || (line.text.contains("ansible-playbook") && !is_sentence(line.text));
        is_continued = is_command && line.text.ends_with('\\');
        if !is_command {
            continue;
        }

        let words = line.text.split([' ', '"', '\'']);
        let passed = words.skip_while(|word| *word != "-e" && !word.starts_with("--extra-vars"));
        let pairs = passed.filter_map(|word| word.trim_start_matches("--extra-vars=").split_once('='));
        names.extend(pairs.map(|(name, _)| name.to_owned()));
    }
    names
}

/// `description: Run …`. Any key may hold a command, but no command starts with a word like that.
fn is_sentence(line: &str) -> bool {
    let mut words = line.trim_start_matches('-').split_whitespace();
    let (Some(key), Some(first)) = (words.next(), words.next()) else { return false };
    let rest = first.trim_matches(['"', '\'', ':']).strip_prefix(char::is_uppercase);
    key.ends_with(':') && rest.is_some_and(|rest| rest.chars().all(char::is_lowercase))
}

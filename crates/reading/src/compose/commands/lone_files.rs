//! Searches scripts, playbooks and guides for signs that a compose file runs without an overlay.
//!
//! A sign, such as `scp compose.yml prod:`, proves no start. It only keeps kraftlint from ruling one out.

use super::command::ComposeCommand;
use super::conventions::may_hold_commands;
use super::text_search::{find_commands, join_continued_lines, runs_on_remote_machine};
use crate::by_name;
use crate::compose::start::CreatedContainers;
use crate::hash::HashSet;
use crate::source::{Files, path};
use crate::words::contains_any;

/// The compose files that may run without an overlay.
#[derive(Default)]
pub(in crate::compose) struct LoneFiles {
    /// The names of the compose files that are the only one on some line.
    names: HashSet<String>,
    /// Whether Compose may look for its files on another host, which need not have the overlays or the `.env`.
    has_remote_plain_start: bool,
}

impl LoneFiles {
    /// Searches the known `commands`, and the text of the `files` other than the `compose_files`.
    pub(in crate::compose) fn find(
        files: &dyn Files,
        compose_files: &HashSet<String>,
        commands: &[ComposeCommand],
    ) -> LoneFiles {
        let has_remote_plain_start = commands.iter().any(|command| command.is_remote && is_plain(command));
        let mut lone = LoneFiles { has_remote_plain_start, ..LoneFiles::default() };
        let compose_names = compose_files.iter().map(|file| path::file_name(file)).collect();

        for file in files.listed(&|name| is_script_or_guide(name) || may_be_for_deployment_tool(name)) {
            if !compose_files.contains(&file)
                && files.is_small_text(&file)
                && let Ok(content) = files.content(&file)
                && contains_any(content.as_str(), &["ompose", ".yaml", ".yml"])
            {
                lone.search_file(&file, content.as_str(), &compose_names);
            }
        }
        lone
    }

    /// Returns `true` if the compose file at this path may run without an overlay.
    pub(in crate::compose) fn contains(&self, file: &str) -> bool {
        self.has_remote_plain_start || self.names.contains(path::file_name(file))
    }

    fn search_file(&mut self, file: &str, text: &str, compose_names: &HashSet<&str>) {
        let may_be_remote = !is_script_or_guide(file) || text.lines().any(runs_on_remote_machine);
        for line in join_continued_lines(text).lines().filter(|line| !line.trim_start().starts_with('#')) {
            let commands = find_commands(file, line);
            // Ansible's modules for Compose are named `docker_compose` and `docker_compose_v2`.
            let is_ansible_task = by_name::is_yaml(file) && line.contains("docker_compose");
            self.has_remote_plain_start |=
                is_ansible_task || (may_be_remote && commands.iter().any(is_plain));

            let is_harmless = |command: &ComposeCommand| {
                command.files.len() > 1 || command.created_containers == CreatedContainers::Nothing
            };
            if !commands.is_empty() && commands.iter().all(is_harmless) {
                continue;
            }
            let words = line.split(|c: char| !c.is_alphanumeric() && !"._-".contains(c));
            let mut names =
                words.map(|word| word.trim_end_matches('.')).filter(|word| compose_names.contains(word));
            if let Some(first) = names.next()
                && names.all(|name| name == first)
            {
                self.names.insert(first.to_owned());
            }
        }
    }
}

/// Returns `true` if the command creates containers and names no files.
fn is_plain(command: &ComposeCommand) -> bool {
    command.files.is_empty() && command.created_containers != CreatedContainers::Nothing
}

fn is_script_or_guide(file: &str) -> bool {
    may_hold_commands(path::file_name(file))
        || by_name::has_commands(file)
        || by_name::may_be_shell_script(file)
}

/// Returns `true` for the formats of tools such as Ansible, Fabric, Capistrano and Terraform.
fn may_be_for_deployment_tool(name: &str) -> bool {
    by_name::is_yaml(name) || matches!(by_name::extension(name), "j2" | "py" | "rb" | "tf")
}

//! Searches the roles and files that a playbook refers to for signs of Kafka, so that unrelated playbooks are not simulated.
//!
//! No template is evaluated here, so the search errs towards saying yes.

use super::playbook_goal::PlaybookGoal;
use super::repository::{AnsibleRepository, MAX_DEPTH};
use crate::shared::prelude::*;
use crate::shared::search::kafka_signs;
use kraftlint_reading::jinja::JinjaValue;
use kraftlint_reading::text::HOLE;

impl AnsibleRepository<'_, '_> {
    /// Returns `true` if a playbook may set up `goal`, itself or through the roles and files that it names.
    pub(super) fn playbook_may_set_up(&mut self, goal: PlaybookGoal, playbook: &str) -> bool {
        self.file_may_set_up(goal, playbook, path::parent(playbook), 0)
    }

    /// Returns `true` if the role in `role_folder` may set up a broker or a controller.
    pub(super) fn role_may_set_up_server(&mut self, role_folder: &str, playbook_folder: &str) -> bool {
        self.role_may_set_up(PlaybookGoal::Server, role_folder, playbook_folder, 0)
    }

    /// Returns `true` if the roles and files that one `play` of a playbook names may set up `goal`.
    pub(super) fn play_may_set_up(&mut self, goal: PlaybookGoal, play: &JinjaValue, playbook: &str) -> bool {
        self.references_may_set_up(goal, &References::in_value(play), playbook, path::parent(playbook), 0)
    }

    /// Returns `true` if `file` may set up `goal`, itself or through the roles and files that it names.
    ///
    /// `depth` is the number of references that were followed to reach the file.
    fn file_may_set_up(
        &mut self,
        goal: PlaybookGoal,
        file: &str,
        playbook_folder: &str,
        depth: usize,
    ) -> bool {
        self.search_once(goal, file, depth, |repository| {
            // Roles may also contain archives and other binary files.
            if !ends_with_any(file, &by_name::ANSIBLE_TEXT_EXTENSIONS) && !file.contains("templates/") {
                return false;
            }
            let Ok(content) = repository.reader.content(file) else { return false };
            if goal.has_signs_in(file, content.bytes()) {
                return true;
            }
            let references = repository.references_in_file(file, content.bytes());
            repository.references_may_set_up(goal, &references, file, playbook_folder, depth)
        })
    }

    /// Returns `true` if a template, file, task, variable or dependency of the role in `role_folder` may set up `goal`.
    fn role_may_set_up(
        &mut self,
        goal: PlaybookGoal,
        role_folder: &str,
        playbook_folder: &str,
        depth: usize,
    ) -> bool {
        self.search_once(goal, role_folder, depth, |repository| {
            let folders = ["templates", "files", "tasks", "defaults", "vars", "meta"]
                .map(|name| path::child(role_folder, name));
            let files = Vec::from_iter(
                folders.iter().flat_map(|folder| path::all_below(&repository.paths, folder)).cloned(),
            );
            files.iter().any(|file| repository.file_may_set_up(goal, file, playbook_folder, depth))
        })
    }

    fn references_in_file(&mut self, file: &str, text: &[u8]) -> References {
        if !by_name::is_yaml(file) {
            return References::default();
        }
        match self.read_yaml(file) {
            // The file has a syntax error, since it is neither a template nor encrypted.
            JinjaValue::Unknown if !file.contains("templates/") && !text.starts_with(b"$ANSIBLE_VAULT") => {
                References::in_unparsed_text(text)
            }
            value => References::in_value(&value),
        }
    }

    /// Returns `true` if one of the `references` in `file` may set up `goal`.
    fn references_may_set_up(
        &mut self,
        goal: PlaybookGoal,
        references: &References,
        file: &str,
        playbook_folder: &str,
        depth: usize,
    ) -> bool {
        let folders = [path::parent(file), playbook_folder]
            .map(|folder| [folder.to_owned(), path::child(folder, "templates"), path::child(folder, "files")])
            .concat();
        let files = Vec::from_iter(references.files.iter().flat_map(|name| self.find_files(&folders, name)));
        let roles =
            Vec::from_iter(references.roles.iter().filter_map(|name| self.find_role(name, playbook_folder)));

        files.iter().any(|file| self.file_may_set_up(goal, file, playbook_folder, depth + 1))
            || roles.iter().any(|role| self.role_may_set_up(goal, role, playbook_folder, depth + 1))
    }

    /// Returns the cached answer for the file or role at `path`, and calls `search` if there is none.
    fn search_once(
        &mut self,
        goal: PlaybookGoal,
        path: &str,
        depth: usize,
        search: impl FnOnce(&mut Self) -> bool,
    ) -> bool {
        if let Some(answer) = self.caches.goals.get(&(goal, path.to_owned())) {
            return *answer;
        }
        // This provisional answer ends a cycle of references.
        self.caches.goals.insert((goal, path.to_owned()), false);
        // Anything may lie beyond the depth limit. Simulating the playbook then reports that limit.
        let answer = depth >= MAX_DEPTH || search(self);
        self.caches.goals.insert((goal, path.to_owned()), answer);
        answer
    }
}

/// The words in a file that may name a role or another file.
#[derive(Default)]
struct References {
    roles: Vec<String>,
    /// Paths, in which a hole replaces everything up to the last `}}`.
    files: Vec<String>,
}

impl References {
    fn in_value(value: &JinjaValue) -> References {
        let mut references = References::default();
        references.collect(value, false);
        references
    }

    /// Takes each word of a file that does not parse as both a role and a file.
    fn in_unparsed_text(text: &[u8]) -> References {
        let words = kafka_signs::lines(text)
            .flat_map(|line| line.text.split([' ', '=', '"', '\'', ',', '[', ']', '}']));
        let words = Vec::from_iter(words.filter(|word| !word.is_empty()).map(str::to_owned));
        References { roles: words.clone(), files: words }
    }

    /// Adds the references in `value`. `names_role` says that it is under a key such as `roles` or `include_role`.
    fn collect(&mut self, value: &JinjaValue, names_role: bool) {
        for (key, inner) in value.entries() {
            let inner_names_role = match key.raw_text() {
                "name" => names_role,
                key => matches!(key, "roles" | "role" | "dependencies") || key.ends_with("_role"),
            };
            self.collect(inner, inner_names_role);
        }
        if let JinjaValue::List(_) = value {
            for item in value.as_list() {
                self.collect(item, names_role);
            }
        }

        for word in value.raw_text().split([' ', '=', '"', '\'']) {
            if names_role {
                self.roles.push(word.to_owned());
            } else if ends_with_any(word, &by_name::ANSIBLE_TEXT_EXTENSIONS) {
                self.files.push(
                    word.rsplit_once("}}")
                        .map_or_else(|| word.to_owned(), |(_, rest)| format!("{HOLE}{rest}")),
                );
            }
        }
    }
}

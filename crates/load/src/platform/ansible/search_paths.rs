//! Finds the templates, task files and variable files that a task names, and tracks which of them are only guesses.

use super::rehearsal;
use super::run::{PlaybookRun, TaskContext};
use crate::shared::prelude::*;

impl PlaybookRun<'_, '_, '_> {
    /// Returns the files that a task may mean by `name`. There can be several if the name has holes.
    ///
    /// `role_subfolder` is where a role keeps such files, such as `templates` or `tasks`.
    pub(super) fn find_files(&self, context: &TaskContext, role_subfolder: &str, name: &str) -> Vec<String> {
        self.repository
            .find_files(&self.search_folders(context, role_subfolder), &rehearsal::without_stand_ins(name))
    }

    /// Returns the folders in which Ansible looks for the files that a role keeps in `role_subfolder`, in order.
    pub(super) fn search_folders(&self, context: &TaskContext, role_subfolder: &str) -> Vec<String> {
        let task_file_folders = || context.task_files.iter().rev().map(|file| path::parent(file));
        let mut folders = Vec::new();
        // An included task file is first looked for next to the files that include it.
        if role_subfolder == "tasks" {
            folders.extend(task_file_folders().map(str::to_owned));
        }

        let role_folders = context.role_folders.iter().rev().map(String::as_str);
        for folder in role_folders.chain(task_file_folders().take(1)).chain([self.playbook_folder.as_str()]) {
            folders.extend([path::child(folder, role_subfolder), folder.to_owned()]);
        }
        folders
    }

    /// Calls `read`. If `is_guess`, the files that it opens are recorded as ones that Ansible may never open.
    ///
    /// For example, `{{ ansible_os_family }}.yml` matches both `Debian.yml` and `RedHat.yml`.
    pub(super) fn read_as_guess_if<T>(&mut self, is_guess: bool, read: impl FnOnce(&mut Self) -> T) -> T {
        let first = self.repository.opened_files.len();
        let result = read(self);
        if is_guess {
            self.guessed_files.extend(first..self.repository.opened_files.len());
        }
        result
    }

    /// Returns the YAML files that the run has opened without a guess.
    pub(super) fn loaded_files(&self) -> impl Iterator<Item = FileId> {
        let files = self.repository.opened_files.iter().enumerate();
        files.filter(|(position, _)| !self.guessed_files.contains(position)).map(|(_, file)| *file)
    }
}

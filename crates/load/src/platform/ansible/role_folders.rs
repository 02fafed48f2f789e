//! An index of the folders in a repository that look like Ansible roles.

use crate::shared::prelude::*;

/// The folders that have a subfolder such as `tasks` or `defaults`.
pub(super) struct RoleFolders {
    /// The paths of the folders by their last part, which is the name of the role.
    by_name: HashMap<String, Vec<String>>,
}

impl RoleFolders {
    /// Finds the roles among the sorted `paths` of all files.
    pub(super) fn find(paths: &[String]) -> RoleFolders {
        let mut by_name: HashMap<String, Vec<String>> = HashMap::default();
        // Two levels cover both `defaults/main.yml` and `defaults/main/kafka.yml`.
        for folder in paths.iter().flat_map(|file| path::folders_above(file).take(2)) {
            if !matches!(path::file_name(folder), "tasks" | "defaults" | "meta" | "vars") {
                continue;
            }
            let role = path::parent(folder);
            let namesakes = by_name.entry(path::file_name(role).to_owned()).or_default();
            if namesakes.last().is_none_or(|last| last != role) {
                namesakes.push(role.to_owned());
            }
        }
        RoleFolders { by_name }
    }

    /// Returns the folders that a playbook may mean by `name`, such as `kafka`, `../roles/kafka` or `namespace.collection.kafka`.
    pub(super) fn candidates(&self, name: &str) -> Option<&[String]> {
        let last_part = path::file_name(name.trim_end_matches('/'));
        let without_collection = || self.by_name.get(last_part.splitn(3, '.').nth(2)?);
        self.by_name.get(last_part).or_else(without_collection).map(Vec::as_slice)
    }
}

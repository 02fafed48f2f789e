//! Infers from `.gitignore` that files in `group_vars` or `host_vars` exist where Ansible runs, although the checkout lacks them.

use super::data;
use super::repository::{AnsibleRepository, YAML_EXTENSIONS, is_data_file};
use super::variables::VariableLayer;
use crate::shared::prelude::*;
use crate::shared::search::kafka_signs;

impl AnsibleRepository<'_, '_> {
    /// Returns a layer for each variables file at `stem`, such as `group_vars/all`, that is missing because git ignores it.
    ///
    /// `tracked` are the layers that the checkout has at that path.
    pub(super) fn untracked_variables(
        &mut self,
        stem: &str,
        tracked: &[VariableLayer],
    ) -> Vec<VariableLayer> {
        let folder = path::parent(stem);
        if !self.caches.ignore_patterns.contains_key(folder) {
            self.caches.ignore_patterns.insert(folder.to_owned(), self.find_ignore_patterns(folder));
        }
        let Some(patterns) = self.caches.ignore_patterns.get(folder).filter(|patterns| !patterns.is_empty())
        else {
            return Vec::new();
        };

        // Guess the names of the missing files, and then keep those that git really ignores.
        let mut names = Vec::new();
        if tracked.is_empty() {
            names.extend(YAML_EXTENSIONS.map(|extension| [stem, extension].concat()));
        }
        let is_folder = self.path_kind(stem) == Kind::Directory;
        for pattern in patterns {
            // With `group_vars/all/vault.yml`, the whole folder `all` is missing if that is its only file.
            if is_folder || (tracked.is_empty() && pattern.contains("_vars/")) {
                names.push(path::child(stem, path::file_name(pattern)));
            }
        }

        names.retain(|name| {
            is_data_file(name) && self.path_kind(name) == Kind::Missing && self.is_ignored(name)
        });
        names.iter().map(|name| layer_for_untracked_file(name)).collect()
    }

    /// Returns the lines of the `.gitignore` files in and above `folder` that may keep files out of it.
    fn find_ignore_patterns(&self, folder: &str) -> Vec<String> {
        let mut patterns = Vec::new();
        for ancestor in path::upwards(folder) {
            let Ok(text) = self.reader.content(&path::child(ancestor, ".gitignore")) else { continue };
            // Further up, only lines such as `group_vars/all.yml` or `vault.yml` are considered.
            let may_apply = |line: &&str| {
                ancestor == folder || line.contains(path::file_name(folder)) || data::is_secrets_file(line)
            };
            patterns.extend(
                kafka_signs::lines(text.bytes()).map(|line| line.text).filter(may_apply).map(str::to_owned),
            );
        }

        if patterns.is_empty() || self.has_ignored_files(folder) {
            // A checkout that has some of the ignored files is the one in which Ansible runs, so nothing is missing.
            return Vec::new();
        }
        patterns
    }

    /// Returns `true` if `folder` has an ignored file, or exists although none of its files is listed.
    fn has_ignored_files(&self, folder: &str) -> bool {
        let is_unlisted =
            self.path_kind(folder) == Kind::Directory && self.files_below(folder).next().is_none();
        is_unlisted || self.files_below(folder).any(|file| self.is_ignored(file))
    }
}

/// Returns the layer for a missing file. The `name` comes from a pattern, so it may have a `*`.
fn layer_for_untracked_file(name: &str) -> VariableLayer {
    if data::is_secrets_file(&name.replace('*', "")) {
        VariableLayer::Vault(None)
    } else {
        VariableLayer::Unreadable
    }
}

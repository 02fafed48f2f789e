//! Loads the variables that are written in the inventory, `group_vars` and `host_vars`, in Ansible's order of precedence.

use std::collections::BTreeSet;

use super::inventory::ALL_GROUP;
use super::repository::AnsibleRepository;
use super::run::{PlaybookRun, STEPS_PER_MEMBER};
use super::variables::VariableLayer;
use crate::shared::prelude::*;
use kraftlint_reading::jinja::JinjaValue;

impl PlaybookRun<'_, '_, '_> {
    /// Loads or reloads the variables of each host. Files next to the playbook override those next to the inventory.
    pub(super) fn load_inventory_variables(&mut self) {
        let mut folders = self.state.inventory.folders.clone();
        folders.push(self.playbook_folder.clone());
        folders.dedup();
        let uncertain_group_variables = self.uncertain_group_variables(&folders);

        let inventory = &self.state.inventory;
        // A plugin in `vars_plugins` may set any variable.
        let has_plugins =
            self.repository.files_below(&path::child(&self.playbook_folder, "vars_plugins")).next().is_some();
        let has_unknown_source = inventory.is_dynamic || self.config.has_unsupported_setting || has_plugins;
        let group_variables = Vec::from_iter(inventory.groups.iter().map(|group| {
            WrittenVariables::read(
                self.repository,
                &folders,
                "group_vars",
                group.name.as_str(),
                &group.variables,
            )
        }));

        for (number, host) in self.state.hosts.iter_mut().enumerate() {
            // `localhost` is not in the inventory.
            let (groups, inline_variables) = inventory
                .hosts
                .get(number)
                .map_or((&[][..], &[][..]), |listed| (&listed.groups, &listed.variables));

            let layers = &mut host.inventory_vars;
            layers.clear();
            if inventory.is_missing {
                layers.push(VariableLayer::Missing);
            }
            add_group_layers(layers, &group_variables, groups, folders.len());
            let possible_groups =
                host.possible_groups.iter().filter_map(|name| uncertain_group_variables.get(name));
            layers.extend(possible_groups.flatten().cloned());
            let host_variables = WrittenVariables::read(
                self.repository,
                &folders,
                "host_vars",
                host.name.as_str(),
                inline_variables,
            );
            layers.extend(host_variables.into_layers());
            if has_unknown_source {
                layers.push(VariableLayer::Unreadable);
            }

            if !self.budget.spend_steps(STEPS_PER_MEMBER + layers.len() + inline_variables.len()) {
                return;
            }
        }
    }

    /// Returns, for each group that hosts may have joined, the variables of all groups that match its name, as uncertain layers.
    fn uncertain_group_variables(&mut self, folders: &[String]) -> HashMap<String, Vec<VariableLayer>> {
        let (inventory, mut layers_by_pattern) = (&self.state.inventory, HashMap::default());
        if self.state.uncertain_groups.is_empty() {
            return layers_by_pattern;
        }

        let mut names =
            BTreeSet::from_iter(inventory.groups.iter().map(|group| group.name.as_str().to_owned()));
        for folder in folders.iter().map(|folder| path::child(folder, "group_vars")) {
            let files = self.repository.files_below(&folder).filter_map(|file| file.get(folder.len() + 1..));
            names.extend(files.filter_map(|file| file.split(['/', '.']).next()).map(str::to_owned));
        }
        if !self.budget.spend_steps(names.len() * self.state.uncertain_groups.len()) {
            return layers_by_pattern;
        }

        for pattern in &self.state.uncertain_groups {
            let mut layers = Vec::new();
            for name in names.iter().filter(|name| inventory.may_mean_group(pattern, name)) {
                let inline_variables = inventory.group(name).map_or(&[][..], |group| &group.variables);
                let variables =
                    WrittenVariables::read(self.repository, folders, "group_vars", name, inline_variables);
                layers.extend(variables.into_layers().map(|layer| layer.to_uncertain()));
            }
            layers_by_pattern.insert(pattern.clone(), layers);
        }
        layers_by_pattern
    }
}

/// The variables of one group or host.
struct WrittenVariables {
    /// The variables in the inventory itself.
    inline: VariableLayer,
    /// The variables in `group_vars` or `host_vars`, for each folder that was searched.
    by_folder: Vec<Vec<VariableLayer>>,
}

impl WrittenVariables {
    /// Reads the variables of the group or host `name` from the `subfolder` of each of the `folders`.
    fn read(
        repository: &mut AnsibleRepository<'_, '_>,
        folders: &[String],
        subfolder: &str,
        name: &str,
        inline_variables: &[(JinjaValue, JinjaValue)],
    ) -> WrittenVariables {
        let inline = VariableLayer::Known(JinjaValue::map(inline_variables.iter().cloned()));
        let mut by_folder = Vec::new();
        for folder in folders {
            let stem = path::child(&path::child(folder, subfolder), name);
            let mut layers = repository.read_variables_at(&stem);
            layers.extend(repository.untracked_variables(&stem, &layers));
            by_folder.push(layers);
        }
        WrittenVariables { inline, by_folder }
    }

    fn into_layers(self) -> impl Iterator<Item = VariableLayer> {
        std::iter::once(self.inline).chain(self.by_folder.into_iter().flatten())
    }
}

/// Appends the variables of `all` and of a host's `groups`: first those in the inventory, then those in `group_vars`.
///
/// `variables` has an entry for each group of the inventory.
fn add_group_layers(
    layers: &mut Vec<VariableLayer>,
    variables: &[WrittenVariables],
    groups: &[usize],
    folder_count: usize,
) {
    for group in [ALL_GROUP].iter().chain(groups) {
        layers.extend(variables.get(*group).map(|group| group.inline.clone()));
    }
    // The files for `all` in every folder have a lower precedence than those for any other group.
    for groups in [&[ALL_GROUP], groups] {
        for folder in 0..folder_count {
            let in_folder = groups.iter().filter_map(|group| variables.get(*group)?.by_folder.get(folder));
            layers.extend(in_folder.flatten().cloned());
        }
    }
}

//! The variables that hosts have from the inventory, and from `group_vars` and `host_vars`.

use std::collections::BTreeSet;

use super::inventory::ALL;
use super::repository::AnsibleRepository;
use super::run::{PlaybookRun, STEPS_OF_MEMBER};
use super::variables::VariableLayer;
use crate::shared::prelude::*;
use kraftlint_reading::jinja::JinjaValue;

impl PlaybookRun<'_, '_, '_> {
    /// Those beside the playbook count more than those beside the inventory.
    pub(super) fn read_written_variables(&mut self) {
        let mut folders = self.world.inventory.folders.clone();
        folders.push(self.home.clone());
        folders.dedup();
        let possible = self.of_possible_groups(&folders);

        let inventory = &self.world.inventory;
        let has_plugins = self.repository.below(&path::child(&self.home, "vars_plugins")).next().is_some();
        let is_open = inventory.is_open || self.config.is_open || has_plugins;
        let of_groups = Vec::from_iter(inventory.groups.iter().map(|group| {
            sources(self.repository, &folders, "group_vars", group.name.as_str(), &group.variables)
        }));

        for (number, host) in self.world.hosts.iter_mut().enumerate() {
            let (groups, variables) =
                inventory.hosts.get(number).map_or((&[][..], &[][..]), |own| (&own.groups, &own.variables));
            let (inside, beside, all) = (0..=0, 1..=folders.len(), &[ALL][..]);

            host.written.clear();
            if inventory.is_missing {
                host.written.push(VariableLayer::Unseen);
            }
            for (places, groups) in
                [(inside.clone(), all), (inside, groups), (beside.clone(), all), (beside, groups)]
            {
                for place in places {
                    let layers = groups.iter().filter_map(|group| of_groups.get(*group)?.get(place));
                    host.written.extend(layers.flatten().cloned());
                }
            }
            host.written
                .extend(host.may_join.iter().filter_map(|name| possible.get(name)).flatten().cloned());
            let own = sources(self.repository, &folders, "host_vars", host.name.as_str(), variables);
            host.written
                .extend(own.into_iter().flatten().chain(is_open.then_some(VariableLayer::Unreadable)));

            if !self.budget.spend(STEPS_OF_MEMBER + host.written.len() + variables.len()) {
                return;
            }
        }
    }

    /// For each name of a group that hosts may have joined, the variables of all groups that fit, as unknown.
    fn of_possible_groups(&mut self, folders: &[String]) -> HashMap<String, Vec<VariableLayer>> {
        let (inventory, mut found) = (&self.world.inventory, HashMap::default());
        if self.world.open_groups.is_empty() {
            return found;
        }

        let mut names =
            BTreeSet::from_iter(inventory.groups.iter().map(|group| group.name.as_str().to_owned()));
        for folder in folders.iter().map(|folder| path::child(folder, "group_vars")) {
            let files = self.repository.below(&folder).filter_map(|file| file.get(folder.len() + 1..));
            names.extend(files.filter_map(|file| file.split(['/', '.']).next()).map(str::to_owned));
        }
        if !self.budget.spend(names.len() * self.world.open_groups.len()) {
            return found;
        }

        for pattern in &self.world.open_groups {
            let mut layers = Vec::new();
            for name in names.iter().filter(|name| inventory.may_mean(pattern, name)) {
                let variables = inventory.group(name).map_or(&[][..], |group| &group.variables);
                let all = sources(self.repository, folders, "group_vars", name, variables).concat();
                layers.extend(all.iter().map(VariableLayer::doubted));
            }
            found.insert(pattern.clone(), layers);
        }
        found
    }
}

/// The `variables` of a group or a host in the inventory, then those in each of the `folders`.
fn sources(
    repository: &mut AnsibleRepository<'_, '_>,
    folders: &[String],
    kind: &str,
    name: &str,
    variables: &[(JinjaValue, JinjaValue)],
) -> Vec<Vec<VariableLayer>> {
    let mut found = vec![vec![VariableLayer::Known(JinjaValue::map(variables.iter().cloned()))]];
    for folder in folders {
        let stem = path::child(&path::child(folder, kind), name);
        let mut layers = repository.layers(&stem);
        layers.extend(repository.kept_out_of_git(&stem, layers.is_empty()));
        found.push(layers);
    }
    found
}

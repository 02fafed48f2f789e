//! Simulates `add_host` and `group_by`, which put the hosts of the inventory into further groups.

use std::borrow::Cow;

use super::inventory::Inventory;
use super::run::{PlaybookRun, TaskContext, TaskHosts};
use super::task::{AnsibleTask, TaskCertainty};
use super::{rehearsal, variables};
use kraftlint_reading::budget::Budget;
use kraftlint_reading::jinja::{JinjaValue, TracedText};
use kraftlint_reading::source::Span;
use kraftlint_reading::text::HOLE;

/// The spellings of the two options of `add_host`. Any other option is a variable for the host.
const HOST_OPTIONS: [&str; 3] = ["name", "hostname", "host"];
const GROUP_OPTIONS: [&str; 3] = ["groupname", "groups", "group"];

impl PlaybookRun<'_, '_, '_> {
    /// Changes the inventory as an `add_host` or `group_by` task says, and reloads the variables of all hosts.
    pub(super) fn regroup(
        &mut self,
        task_yaml: &JinjaValue,
        task: &AnsibleTask<'_>,
        hosts: &TaskHosts,
        context: &TaskContext,
    ) {
        // `add_host` only runs for the first host of a batch.
        let acting_count = if is_add_host(task) { 1 } else { hosts.len() };
        let mut changes = Vec::new();
        for &(host, certainty) in hosts.iter().take(acting_count) {
            self.for_each_round(task_yaml, (host, certainty), context, |run, context, certainty| {
                changes.push(run.evaluate_group_change(task, host, context, certainty));
            });
        }
        if changes.is_empty() || !self.spend(self.state.inventory.size()) {
            return;
        }

        let mut inventory = self.state.inventory.reopened();
        for change in &changes {
            if !change.apply(&mut inventory, self.budget) {
                self.mark_groups_uncertain(change);
            }
        }

        let Some(inventory) = inventory.finish(self.budget) else { return };
        let unknown_groups = self.uncertain_groups_as_unknown(&inventory);
        self.state.groups = variables::groups_variable(&inventory).combine(&unknown_groups, false);
        self.state.inventory = Cow::Owned(inventory);
        self.load_inventory_variables();
    }

    fn evaluate_group_change(
        &self,
        task: &AnsibleTask<'_>,
        host: usize,
        context: &TaskContext,
        certainty: TaskCertainty,
    ) -> GroupChange {
        let options = self.evaluate(host, context, |evaluator| evaluator.render_value(&task.options));
        self.budget.spend_bytes(options.estimated_bytes());
        let option =
            |names: &[&str]| names.iter().find_map(|name| options.get(name)).unwrap_or(&JinjaValue::Null);
        let inventory = &self.state.inventory;

        if !is_add_host(task) {
            return GroupChange {
                host: Some(host),
                is_certain: certainty == TaskCertainty::Always,
                groups: group_names(option(&["key"]), inventory.place),
                parents: group_names(option(&["parents"]), inventory.place),
                variables: Vec::new(),
            };
        }

        // `add_host` runs once for each batch, so the batches must be known.
        let is_certain = certainty == TaskCertainty::Always && self.play.is_exact_batch;
        let mut variables = Vec::new();
        for (key, value) in options.entries() {
            if !HOST_OPTIONS.contains(&key.raw_text()) && !GROUP_OPTIONS.contains(&key.raw_text()) {
                variables.push((key.clone(), if is_certain { value.clone() } else { JinjaValue::Unknown }));
            }
        }
        GroupChange {
            host: inventory.host_index(option(&HOST_OPTIONS).raw_text()),
            is_certain,
            groups: group_names(option(&GROUP_OPTIONS), inventory.place),
            parents: Vec::new(),
            variables,
        }
    }

    /// Records that the groups of a change that could not be applied, and the groups above them, may have gained a host.
    fn mark_groups_uncertain(&mut self, change: &GroupChange) {
        let inventory = &self.state.inventory;
        let mut names = Vec::new();
        if change.host.is_none() {
            names.push("all".to_owned());
        }
        for name in change.groups.iter().chain(&change.parents) {
            if self.spend(inventory.groups.len()) {
                names.push(name.as_str().to_owned());
                names.extend(inventory.ancestor_group_names(name.as_str()));
            }
        }

        if let Some(host) = change.host
            && let Some(variables) = self.state.hosts.get_mut(host)
        {
            let current_groups = inventory.group_names(host);
            names.retain(|name| current_groups.iter().all(|group| group.as_str() != name));
            variables.possible_groups.extend(names.iter().cloned());
        }
        self.state.uncertain_groups.extend(names);
    }

    /// Returns a dictionary with an unknown value for each group that may have gained a host.
    fn uncertain_groups_as_unknown(&self, inventory: &Inventory) -> JinjaValue {
        let patterns = &self.state.uncertain_groups;
        self.spend(patterns.len() * inventory.groups.len());

        let existing = inventory.groups.iter().map(|group| group.name.as_str());
        let matching =
            existing.filter(|name| patterns.iter().any(|pattern| inventory.may_mean_group(pattern, name)));
        let literal = patterns.iter().map(String::as_str).filter(|name| !name.contains(HOLE));
        JinjaValue::map(
            matching
                .chain(literal)
                .map(|name| (JinjaValue::string(name, inventory.place), JinjaValue::Unknown)),
        )
    }
}

/// The change that one round of `add_host` or `group_by` makes to the inventory.
struct GroupChange {
    /// The host that joins the groups, or `None` if it is unknown or not in the inventory.
    host: Option<usize>,
    is_certain: bool,
    groups: Vec<TracedText>,
    /// The groups that get `groups` as children.
    parents: Vec<TracedText>,
    variables: Vec<(JinjaValue, JinjaValue)>,
}

impl GroupChange {
    /// Gives the host its variables, and adds it to the groups. Returns `false` if the latter is uncertain or exceeds the budget.
    fn apply(&self, inventory: &mut Inventory, budget: &Budget) -> bool {
        let Some(host) = self.host else { return false };
        let Some(inventory_host) = inventory.hosts.get_mut(host) else { return false };
        inventory_host.variables.extend_from_slice(&self.variables);

        let has_known_names = self.groups.iter().chain(&self.parents).all(|name| name.known().is_some());
        if !self.is_certain || !has_known_names {
            return false;
        }
        for name in &self.groups {
            let Some(number) = inventory.add_group(name, budget) else { return false };
            let Some(group) = inventory.groups.get_mut(number) else { return false };
            group.hosts.push(host);
            for parent_name in &self.parents {
                let Some(parent) = inventory.add_group(parent_name, budget) else { return false };
                inventory.add_child(parent, number);
            }
        }
        true
    }
}

fn is_add_host(task: &AnsibleTask<'_>) -> bool {
    task.module_key.raw_text().ends_with("add_host")
}

/// Returns the names in a list or in a comma-separated string, with `-` for each inner space. The names may have holes.
fn group_names(groups: &JinjaValue, fallback_place: Span) -> Vec<TracedText> {
    let mut names = Vec::new();
    for item in groups.as_list() {
        let place = item.place().unwrap_or(fallback_place);
        let text = rehearsal::without_stand_ins(item.to_traced_text(place).as_str());
        let parts = text.split(',').map(str::trim).filter(|name| !name.is_empty());
        names.extend(parts.map(|name| TracedText::new(name.replace(' ', "-"), place)));
    }
    names
}

//! `add_host` and `group_by` put the hosts of the inventory into further groups.

use std::borrow::Cow;

use super::inventory::Inventory;
use super::run::{PlaybookRun, TaskContext, TaskHosts};
use super::task::{AnsibleTask, TaskCertainty};
use super::{rehearsal, variables};
use kraftlint_reading::budget::Budget;
use kraftlint_reading::jinja::{JinjaValue, TracedText};
use kraftlint_reading::source::Span;
use kraftlint_reading::text::HOLE;

const FOR_HOST: [&str; 3] = ["name", "hostname", "host"];
const FOR_GROUPS: [&str; 3] = ["groupname", "groups", "group"];

/// What one round of such a task asks for.
struct Joining {
    /// `None` if it is unknown, or not in the inventory.
    host: Option<usize>,
    is_certain: bool,
    groups: Vec<TracedText>,
    parents: Vec<TracedText>,
    variables: Vec<(JinjaValue, JinjaValue)>,
}

impl PlaybookRun<'_, '_, '_> {
    pub(super) fn regroup(
        &mut self,
        written: &JinjaValue,
        task: &AnsibleTask<'_>,
        hosts: &TaskHosts,
        context: &TaskContext,
    ) {
        // `add_host` only runs for the first host of a batch.
        let acting = if adds_host(task) { 1 } else { hosts.len() };
        let mut all = Vec::new();
        for (host, chance) in hosts.iter().copied().take(acting) {
            self.each_round(written, (host, chance), context, |run, context, chance| {
                all.push(run.joining(task, host, context, chance));
            });
        }
        if all.is_empty() || !self.spend(self.world.inventory.size()) {
            return;
        }

        let mut inventory = self.world.inventory.reopened();
        for joining in &all {
            if joining.apply(&mut inventory, self.budget).is_none() {
                self.leave_open(joining);
            }
        }

        let Some(inventory) = inventory.finish(self.budget) else { return };
        let open = &self.world.open_groups;
        self.spend(open.len() * inventory.groups.len());
        let listed = inventory.groups.iter().map(|group| group.name.as_str());
        let listed = listed.filter(|name| open.iter().any(|pattern| inventory.may_mean(pattern, name)));
        let names = listed.chain(open.iter().map(String::as_str).filter(|name| !name.contains(HOLE)));
        let unknown = JinjaValue::map(
            names.map(|name| (JinjaValue::string(name, inventory.place), JinjaValue::Unknown)),
        );

        self.world.groups = variables::groups(&inventory).combine(&unknown, false);
        self.world.inventory = Cow::Owned(inventory);
        self.read_written_variables();
    }

    /// The groups may have gained a host, and so may those above them.
    fn leave_open(&mut self, joining: &Joining) {
        let inventory = &self.world.inventory;
        let mut names = Vec::from_iter(joining.host.is_none().then(|| "all".to_owned()));
        for name in joining.groups.iter().chain(&joining.parents) {
            if self.spend(inventory.groups.len()) {
                names.push(name.as_str().to_owned());
                names.extend(inventory.groups_above(name.as_str()));
            }
        }

        if let Some(host) = joining.host
            && let Some(variables) = self.world.hosts.get_mut(host)
        {
            let own = inventory.group_names(host);
            names.retain(|name| own.iter().all(|own| own.as_str() != name));
            variables.may_join.extend(names.iter().cloned());
        }
        self.world.open_groups.extend(names);
    }

    fn joining(
        &self,
        task: &AnsibleTask<'_>,
        host: usize,
        context: &TaskContext,
        chance: TaskCertainty,
    ) -> Joining {
        let options = self.evaluate(host, context, |evaluator| evaluator.value(&task.options));
        self.budget.keep(options.bytes());
        let first = |keys: &[&str]| keys.iter().find_map(|key| options.get(key)).unwrap_or(&JinjaValue::Null);
        let inventory = &self.world.inventory;
        let names = |groups: &JinjaValue| names(groups, inventory.place);
        let is_certain = chance == TaskCertainty::Always;

        if !adds_host(task) {
            return Joining {
                host: Some(host),
                is_certain,
                groups: names(first(&["key"])),
                parents: names(first(&["parents"])),
                variables: Vec::new(),
            };
        }

        let mut variables = Vec::from_iter(options.entries().cloned());
        variables.retain(|(key, _)| !FOR_HOST.contains(&key.source()) && !FOR_GROUPS.contains(&key.source()));
        let is_certain = is_certain && self.play.is_exact_batch;
        if !is_certain {
            variables.iter_mut().for_each(|(_, value)| *value = JinjaValue::Unknown);
        }
        Joining {
            host: inventory.host(first(&FOR_HOST).source()),
            is_certain,
            groups: names(first(&FOR_GROUPS)),
            parents: Vec::new(),
            variables,
        }
    }
}

impl Joining {
    fn apply(&self, inventory: &mut Inventory, budget: &Budget) -> Option<()> {
        let host = self.host?;
        inventory.hosts.get_mut(host)?.variables.extend_from_slice(&self.variables);
        let has_names = self.groups.iter().chain(&self.parents).all(|name| name.known().is_some());
        if !self.is_certain || !has_names {
            return None;
        }

        for name in &self.groups {
            let group = inventory.add_group(name, budget)?;
            inventory.groups.get_mut(group)?.hosts.push(host);
            for name in &self.parents {
                let parent = inventory.add_group(name, budget)?;
                inventory.add_child(parent, group);
            }
        }
        Some(())
    }
}

fn adds_host(task: &AnsibleTask<'_>) -> bool {
    task.name.source().ends_with("add_host")
}

/// The names in a list, or in a string with commas. They may have holes.
fn names(groups: &JinjaValue, place_of_unknown: Span) -> Vec<TracedText> {
    let mut found = Vec::new();
    for one in groups.listed() {
        let place = one.place().unwrap_or(place_of_unknown);
        let text = one.text(place);
        let text = rehearsal::with_plain_holes(text.as_str());
        let names = text.split(',').map(str::trim).filter(|name| !name.is_empty());
        found.extend(names.map(|name| TracedText::new(name.replace(' ', "-"), place)));
    }
    found
}

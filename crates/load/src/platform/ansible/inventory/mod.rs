//! The hosts and groups of an Ansible inventory, with the variables that it gives them.

mod host_ranges;
mod membership;

use std::collections::BTreeSet;

use crate::shared::prelude::*;
use kraftlint_reading::budget::{Budget, BudgetLimit};
use kraftlint_reading::jinja::{JinjaValue, TracedText};

/// An inventory with more groups than this is not read.
const MAX_GROUPS: usize = 5_000;
const TOO_MANY_GROUPS: BudgetLimit = "it has more than 5,000 groups, which is the limit";

/// The approximate memory for a host in one group, or for one of its variables, including what each play derives from it.
const BYTES_PER_ENTRY: usize = 256;

/// The index of the implicit group `all`.
pub(super) const ALL_GROUP: usize = 0;
/// The index of the implicit group `ungrouped`. The user's groups follow it.
pub(super) const UNGROUPED: usize = 1;

/// An inventory. Hosts and groups are identified by their index, in the order in which they are first named.
#[derive(Clone)]
pub(super) struct Inventory {
    pub(super) files: Vec<FileId>,
    /// The folders that may contain the inventory's `group_vars` and `host_vars`.
    pub(super) folders: Vec<String>,
    /// Whether a plugin or a script may add hosts, groups and variables.
    pub(super) is_dynamic: bool,
    /// The assumed hosts of the play for Kafka, if the files do not name them.
    pub(super) likely_hosts: Option<LikelyHosts>,
    /// Whether the repository has no inventory file, so that the hosts were inferred from `host_vars` or from the plays.
    pub(super) is_missing: bool,
    /// Set if not even `host_vars` names the hosts. Each entry of `hosts` then represents all hosts of a play.
    pub(super) unlisted: Option<MissingInventory>,
    /// The location that represents the whole inventory.
    pub(super) place: Span,
    pub(super) hosts: Vec<InventoryHost>,
    pub(super) groups: Vec<InventoryGroup>,
    host_indices: HashMap<String, usize>,
    group_indices: HashMap<String, usize>,
}

/// The hosts on which a play is assumed to run.
#[derive(Clone)]
pub(super) struct LikelyHosts {
    /// The value of the play's `hosts`, as it is written.
    pub(super) pattern: String,
    /// The location of `pattern`.
    pub(super) place: Span,
    pub(super) hosts: Vec<usize>,
}

/// What the templates and tasks expect of an inventory that is not in the repository.
#[derive(Clone, Default)]
pub(super) struct MissingInventory {
    /// The groups that they refer to, as in `groups['kafka']`.
    pub(super) groups: BTreeSet<String>,
    /// The variables from which node ids are made. The inventory must set them for each host, so their defaults are ignored.
    pub(super) id_variables: BTreeSet<String>,
}

#[derive(Clone)]
pub(super) struct InventoryHost {
    pub(super) name: TracedText,
    pub(super) variables: Vec<(JinjaValue, JinjaValue)>,
    /// All groups that contain the host directly or indirectly, except `all`. The variables of a later group take precedence.
    pub(super) groups: Vec<usize>,
}

#[derive(Clone)]
pub(super) struct InventoryGroup {
    pub(super) name: TracedText,
    pub(super) variables: Vec<(JinjaValue, JinjaValue)>,
    /// The hosts of the group. [`Inventory::finish`] appends those of its descendants.
    pub(super) hosts: Vec<usize>,
    /// The value that `hosts` had before [`Inventory::finish`].
    direct_hosts: Vec<usize>,
    pub(super) children: Vec<usize>,
}

impl Inventory {
    /// Returns an inventory that only has the groups `all` and `ungrouped`. Call [`Inventory::finish`] after adding the rest.
    pub(super) fn new(files: Vec<FileId>, place: Span) -> Inventory {
        let mut inventory = Inventory {
            files,
            folders: Vec::new(),
            is_dynamic: false,
            likely_hosts: None,
            is_missing: false,
            unlisted: None,
            place,
            hosts: Vec::new(),
            groups: Vec::new(),
            host_indices: HashMap::default(),
            group_indices: HashMap::default(),
        };
        for name in ["all", "ungrouped"] {
            inventory.find_or_insert_group(&TracedText::new(name, place));
        }
        inventory.add_child(ALL_GROUP, UNGROUPED);
        inventory
    }

    pub(super) fn host_index(&self, name: &str) -> Option<usize> {
        self.host_indices.get(name).copied()
    }

    pub(super) fn group(&self, name: &str) -> Option<&InventoryGroup> {
        self.groups.get(*self.group_indices.get(name)?)
    }

    /// Returns the names of all groups of `host` except `all`, sorted.
    pub(super) fn group_names(&self, host: usize) -> Vec<&TracedText> {
        let groups = self.hosts.get(host).into_iter().flat_map(|host| &host.groups);
        let mut names = Vec::from_iter(groups.filter_map(|group| Some(&self.groups.get(*group)?.name)));
        names.order_by_key(|name| name.as_str());
        names
    }

    /// Returns `true` if a task such as `group_by` may mean the group `name` by `pattern`, which may have holes.
    ///
    /// A pattern with holes does not match a group that already has hosts, because tasks are assumed not to add to such a group.
    pub(super) fn may_mean_group(&self, pattern: &str, name: &str) -> bool {
        pattern == name
            || (script::may_expand_to(pattern, name)
                && self.group(name).is_none_or(|group| group.hosts.is_empty()))
    }

    /// Returns the names of the ancestors of the groups that `pattern` may mean, except `all`.
    pub(super) fn ancestor_group_names(&self, pattern: &str) -> Vec<String> {
        let user_groups = || self.groups.iter().enumerate().skip(UNGROUPED + 1);
        let matching = user_groups().filter(|(_, group)| self.may_mean_group(pattern, group.name.as_str()));
        let mut level = BTreeSet::from_iter(matching.map(|(index, _)| index));

        let mut names = Vec::new();
        while !level.is_empty() {
            let mut parents = BTreeSet::new();
            for (index, group) in user_groups() {
                if group.children.iter().any(|child| level.contains(child)) {
                    names.push(group.name.as_str().to_owned());
                    parents.insert(index);
                }
            }
            level = parents;
        }
        names
    }

    /// Returns the number of hosts, groups, memberships and variables, as a measure of the work to go through the inventory.
    pub(super) fn size(&self) -> usize {
        let host_sizes = self.hosts.iter().map(|host| 1 + host.groups.len() + host.variables.len());
        let group_sizes = self.groups.iter().map(|group| 1 + group.variables.len());
        host_sizes.chain(group_sizes).sum()
    }

    /// Adds the group `name` unless it exists, and returns its index. Returns `None` if a limit is reached.
    pub(super) fn add_group(&mut self, name: &TracedText, budget: &Budget) -> Option<usize> {
        let index = self.find_or_insert_group(name);
        if index >= MAX_GROUPS {
            budget.stop(TOO_MANY_GROUPS);
        }
        budget.spend_steps(1).then_some(index)
    }

    fn find_or_insert_group(&mut self, name: &TracedText) -> usize {
        let index = *self.group_indices.entry(name.as_str().to_owned()).or_insert(self.groups.len());
        if index == self.groups.len() {
            self.groups.push(InventoryGroup {
                name: name.clone(),
                variables: Vec::new(),
                hosts: Vec::new(),
                direct_hosts: Vec::new(),
                children: Vec::new(),
            });
        }
        index
    }

    pub(super) fn add_child(&mut self, parent: usize, child: usize) {
        if let Some(parent) = self.groups.get_mut(parent) {
            parent.children.push(child);
        }
    }

    /// Adds the hosts of a `pattern` such as `broker[01:03]:2222` to `group`. Returns `None` if it is invalid or a limit is reached.
    pub(super) fn add_hosts(
        &mut self,
        group: usize,
        pattern: &TracedText,
        variables: &[(JinjaValue, JinjaValue)],
        budget: &Budget,
    ) -> Option<()> {
        let place = pattern.place();
        let (name_pattern, port) = host_ranges::split_port(pattern.known()?);
        let port_variable = port
            .map(|port| (JinjaValue::string("ansible_port", place), JinjaValue::Integer(port.into(), place)));

        for name in host_ranges::expand(name_pattern, budget)? {
            if !budget.spend_bytes((1 + variables.len()) * BYTES_PER_ENTRY) {
                return None;
            }

            let index = *self.host_indices.entry(name.clone()).or_insert(self.hosts.len());
            if index == self.hosts.len() {
                host_ranges::enforce_host_limit(index + 1, budget)?;
                self.hosts.push(InventoryHost {
                    name: TracedText::new(name, place),
                    variables: Vec::from_iter(port_variable.clone()),
                    groups: Vec::new(),
                });
            }
            self.hosts.get_mut(index)?.variables.extend_from_slice(variables);
            self.groups.get_mut(group)?.hosts.push(index);
        }
        Some(())
    }

    /// Adds a group of a YAML inventory with its descendants, and returns its index. Returns `None` if it is invalid or a limit is reached.
    pub(super) fn add_yaml_group(
        &mut self,
        name: &JinjaValue,
        contents: &JinjaValue,
        budget: &Budget,
    ) -> Option<usize> {
        let group = self.add_group(&key_text(name)?, budget)?;
        for (key, value) in contents.entries() {
            match (key.as_str()?, value) {
                (_, JinjaValue::Null) => {}
                ("vars", _) => self.groups.get_mut(group)?.variables.extend(value.entries().cloned()),
                ("hosts", JinjaValue::Text(pattern)) => self.add_hosts(group, pattern, &[], budget)?,
                ("hosts", JinjaValue::Map(_)) => {
                    for (pattern, variables) in value.entries() {
                        let variables = Vec::from_iter(variables.entries().cloned());
                        self.add_hosts(group, &key_text(pattern)?, &variables, budget)?;
                    }
                }
                ("children", JinjaValue::Map(_)) => {
                    for (name, contents) in value.entries() {
                        let child = self.add_yaml_group(name, contents, budget)?;
                        self.add_child(group, child);
                    }
                }
                ("hosts" | "children", _) => return None,
                // Ansible skips other keys with a warning.
                _ => {}
            }
        }
        Some(group)
    }
}

/// Returns the text of a YAML key, which may also be a number.
fn key_text(key: &JinjaValue) -> Option<TracedText> {
    Some(key.to_traced_text(key.place()?).into_owned())
}

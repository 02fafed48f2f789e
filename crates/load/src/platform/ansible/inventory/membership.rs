//! Resolves the nested groups of an inventory: which hosts each group contains, and in which order the groups of a host apply.

use std::collections::BTreeSet;

use super::{ALL_GROUP, BYTES_PER_ENTRY, Inventory, InventoryGroup, UNGROUPED};
use crate::shared::prelude::*;
use kraftlint_reading::budget::{Budget, BudgetLimit};

/// The limit for the nesting of groups. Groups that contain each other always exceed it.
const MAX_DEPTH: usize = 32;
const TOO_DEEP: BudgetLimit = "its groups are nested beyond the limit of 32 levels, which usually means that a group lists itself under `children`. Remove or rename that child";

/// The default of `ansible_group_priority`.
const DEFAULT_PRIORITY: i64 = 1;

impl Inventory {
    /// Fills in the hosts of each group and the groups of each host. Returns `None` if a limit is reached.
    pub(in super::super) fn finish(mut self, budget: &Budget) -> Option<Inventory> {
        self.add_top_level_groups_to_all();
        self.fill_ungrouped()?;
        let Some(depths) = self.group_depths() else {
            budget.stop(TOO_DEEP);
            return None;
        };

        let mut members = Vec::new();
        for group in 0..self.groups.len() {
            members.push(self.transitive_hosts(group, budget)?);
        }
        for (group, hosts) in self.groups.iter_mut().zip(members) {
            group.direct_hosts = std::mem::replace(&mut group.hosts, hosts);
        }

        // This is the order in which Ansible merges the variables of groups.
        let mut by_precedence = Vec::from_iter(self.groups.iter().enumerate().skip(UNGROUPED));
        by_precedence
            .order_by_key(|(index, group)| (depths.get(*index), priority(group), group.name.as_str()));
        for (index, group) in by_precedence {
            for host in &group.hosts {
                self.hosts.get_mut(*host)?.groups.push(index);
            }
        }
        Some(self)
    }

    /// Returns a copy to which groups and hosts can be added, and on which [`Inventory::finish`] must then be called again.
    pub(in super::super) fn reopened(&self) -> Inventory {
        let mut copy = self.clone();
        for host in &mut copy.hosts {
            host.groups.clear();
        }
        for group in &mut copy.groups {
            group.hosts = std::mem::take(&mut group.direct_hosts);
        }
        copy
    }

    fn add_top_level_groups_to_all(&mut self) {
        let children: HashSet<usize> =
            self.groups.iter().flat_map(|group| group.children.iter().copied()).collect();
        for group in UNGROUPED..self.groups.len() {
            if !children.contains(&group) {
                self.add_child(ALL_GROUP, group);
            }
        }
    }

    /// Makes `ungrouped` contain exactly the hosts that are in none of the user's groups.
    fn fill_ungrouped(&mut self) -> Option<()> {
        let user_groups = self.groups.get(UNGROUPED + 1..)?;
        let grouped: HashSet<usize> =
            user_groups.iter().flat_map(|group| group.hosts.iter().copied()).collect();

        let ungrouped = &mut self.groups.get_mut(UNGROUPED)?.hosts;
        ungrouped.extend(0..self.hosts.len());
        ungrouped.retain(|host| !grouped.contains(host));
        Some(())
    }

    /// Returns the length of the longest path from `all` to each group, or `None` if the groups have a cycle or are nested too deeply.
    fn group_depths(&self) -> Option<Vec<usize>> {
        let mut depths = vec![0; self.groups.len()];
        let mut level = BTreeSet::from([ALL_GROUP]);
        for depth in 1..MAX_DEPTH {
            let parents = level.iter().filter_map(|group| self.groups.get(*group));
            level = parents.flat_map(|group| &group.children).copied().collect();
            for group in &level {
                *depths.get_mut(*group)? = depth;
            }
        }

        // Groups that are only children of each other are never reached from `all`.
        let are_all_reached = depths.iter().skip(UNGROUPED).all(|depth| *depth > 0);
        (level.is_empty() && are_all_reached).then_some(depths)
    }

    /// Returns the hosts of `group` and of its descendants in breadth-first order, or `None` if the budget runs out.
    fn transitive_hosts(&self, group: usize, budget: &Budget) -> Option<Vec<usize>> {
        let mut queue = vec![group];
        let mut next = 0;
        let mut hosts = Vec::new();
        let (mut seen_groups, mut seen_hosts) = (HashSet::default(), HashSet::default());

        while let Some(group) = queue.get(next).and_then(|group| self.groups.get(*group)) {
            if !budget.spend_steps(1 + group.hosts.len() + group.children.len()) {
                return None;
            }
            hosts.extend(group.hosts.iter().filter(|host| seen_hosts.insert(**host)));
            queue.extend(group.children.iter().filter(|child| seen_groups.insert(**child)));
            next += 1;
        }

        budget.spend_bytes(hosts.len() * BYTES_PER_ENTRY).then_some(hosts)
    }
}

/// Returns the `ansible_group_priority` of `group`, which orders groups of the same depth.
fn priority(group: &InventoryGroup) -> i64 {
    let variable = group.variables.iter().rfind(|(name, _)| name.raw_text() == "ansible_group_priority");
    let Some((_, value)) = variable else { return DEFAULT_PRIORITY };
    value.as_integer().or_else(|| value.raw_text().parse().ok()).unwrap_or(DEFAULT_PRIORITY)
}

//! What the Ansible reader returns, and how it chooses among the playbooks that put nodes on the same host.

use std::cmp::Reverse;
use std::collections::BTreeMap;

use super::beside::PlaybookResult;
use super::inventory::Inventory;
use crate::platform::machines::TemplatedMachines;
use crate::shared::prelude::*;
use kraftlint_model::Variant;

/// How `--show-files` describes the files that were used.
pub(super) const PLAYBOOK_DESCRIPTION: &str = "Ansible plays, tasks or variables";
const INVENTORY_DESCRIPTION: &str = "an Ansible inventory";

const PROCESS_ROLES: [&str; 2] = ["broker", "controller"];

/// Everything that was read from the Ansible files of a repository.
#[derive(Default)]
pub(crate) struct AnsibleResults {
    pub(crate) machines: TemplatedMachines,
    /// The files that contributed to a node or a client, each with a description for the user.
    pub(crate) used_files: HashMap<FileId, &'static str>,
    /// A place in each inventory that gave no node.
    pub(crate) unused_inventories: Vec<Span>,
    /// The inventories that were simulated, by the folder that represents each.
    pub(crate) variants: BTreeMap<String, Variant>,
}

/// The nodes of one inventory.
pub(super) struct InventoryNodes {
    pub(super) machines: TemplatedMachines,
    /// The files from which the nodes were made, possibly with duplicates.
    pub(super) input_files: Vec<FileId>,
}

impl AnsibleResults {
    /// Moves the nodes of an inventory out of `playbook_results`, and records their files as used.
    ///
    /// If several playbooks give a host a node with the same role, the playbook with the most nodes wins.
    pub(super) fn take_nodes(
        &mut self,
        sources: &Sources,
        playbook_results: &mut [PlaybookResult],
        inventory: &Inventory,
    ) -> InventoryNodes {
        let mut nodes =
            InventoryNodes { machines: TemplatedMachines::default(), input_files: inventory.files.clone() };
        playbook_results.order_by_key(|result| {
            Reverse(result.machines_by_host.iter().flat_map(TemplatedMachines::server_roles).count())
        });

        let mut taken_roles: HashSet<(usize, &str)> = HashSet::default();
        for result in playbook_results {
            for (host, machines) in result.machines_by_host.iter_mut().enumerate() {
                let roles = PROCESS_ROLES.into_iter().filter(|role| may_have_role(machines, role));
                let host_roles = Vec::from_iter(roles.map(|role| (host, role)));
                if host_roles.is_empty() || host_roles.iter().any(|role| taken_roles.contains(role)) {
                    continue;
                }
                taken_roles.extend(host_roles);
                nodes.input_files.extend(machines.templates(sources));
                nodes.machines.append(std::mem::take(machines));
                result.has_chosen_nodes = true;
            }

            if result.has_chosen_nodes {
                nodes.input_files.extend(result.files.iter());
                self.used_files.extend(result.files.iter().map(|file| (*file, PLAYBOOK_DESCRIPTION)));
                self.used_files.extend(inventory.files.iter().map(|file| (*file, INVENTORY_DESCRIPTION)));
            }
        }
        nodes
    }
}

/// Returns `true` if there is a node, or a container that looks like one.
pub(super) fn has_nodes(machines: &TemplatedMachines) -> bool {
    machines.server_roles().next().is_some()
}

/// Returns `true` if a node has `role` in its `process.roles`, or has no known role.
fn may_have_role(machines: &TemplatedMachines, role: &str) -> bool {
    machines.server_roles().any(|roles| roles.contains(role) || !contains_any(roles, &PROCESS_ROLES))
}

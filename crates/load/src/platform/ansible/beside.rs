//! Collects what the playbooks of an inventory set up in addition to the Kafka nodes: clients, tools and firewalls.

use std::sync::Arc;

use super::programs::{HostPrograms, PlayedHost};
use super::setup::HostSetup;
use crate::platform::machines::TemplatedMachines;
use crate::shared::firewall::changes::{self, FirewallStep};
use crate::shared::firewall::{reloads, replay, tasks};
use crate::shared::prelude::*;
use kraftlint_model::Host;

/// What one playbook sets up on the hosts of an inventory.
#[derive(Default)]
pub(super) struct PlaybookResult {
    pub(super) hosts: Vec<Arc<Host>>,
    /// The nodes and containers of each host, in the order of `hosts`. For cp-ansible, a single entry has those of all hosts.
    pub(super) machines_by_host: Vec<TemplatedMachines>,
    /// What the tasks did to each host, in the order of `hosts`, followed by an entry for `localhost`.
    pub(super) setups: Vec<HostSetup>,
    /// The YAML files that were read for the playbook.
    pub(super) files: Vec<FileId>,
    /// Whether nodes of this playbook were chosen for the model. Several playbooks may set up a node on the same host.
    pub(super) has_chosen_nodes: bool,
}

impl PlaybookResult {
    /// Returns `true` if the playbook sets up nodes, but those of another playbook were chosen.
    fn is_unused_alternative(&self) -> bool {
        !self.has_chosen_nodes
            && self.machines_by_host.iter().any(|machines| machines.server_roles().next().is_some())
    }

    fn changes_firewall(&self) -> bool {
        self.setups.iter().any(|setup| !setup.firewall.is_empty())
    }
}

/// Returns the clients, scripts and tools that the playbooks set up for the inventory in `folder`, whose chosen nodes are `nodes`.
pub(super) fn read_programs(
    reader: &mut Reader<'_>,
    results: Vec<PlaybookResult>,
    nodes: &TemplatedMachines,
    folder: &str,
) -> HostPrograms {
    let mut programs = HostPrograms::new(nodes, &reader.sources);
    let localhost = Host::new("localhost", folder);

    for result in results {
        // The clients of such a playbook are configured for nodes that are not in the model.
        if result.is_unused_alternative() {
            continue;
        }
        let source_count = programs.source_files.len();
        let changes_firewall = result.changes_firewall();

        let hosts = result.hosts.iter().map(Arc::as_ref).chain([&localhost]);
        for (host, setup) in hosts.zip(&result.setups) {
            programs.read_host(reader, PlayedHost { host, setup });
        }
        for (host, machines) in result.hosts.iter().zip(result.machines_by_host) {
            // Only hosts without a node are searched for client containers.
            if machines.server_roles().next().is_none() {
                for deployment in machines.deployments {
                    programs.add_containers(&reader.sources, host, deployment);
                }
            }
        }

        let has_added_programs = programs.source_files.len() > source_count;
        if has_added_programs || changes_firewall {
            programs.source_files.extend(result.files);
        }
    }
    programs
}

/// Adds the firewalls that the playbooks configure to `machines`.
///
/// `unknown_change` is the location of something that may change any of these firewalls, such as a script that runs `ufw`.
pub(super) fn add_firewalls(
    machines: &mut TemplatedMachines,
    results: &[PlaybookResult],
    unknown_change: Option<Span>,
) {
    let initial_steps = unknown_change.map(changes::unknown_steps).unwrap_or_default();
    let mut steps_by_machine: HashMap<&str, Vec<FirewallStep>> = HashMap::default();

    // The playbook of the nodes is first in `results`. It is replayed last, so that it decides whether a firewall is on.
    for result in results.iter().rev() {
        for (host, setup) in result.hosts.iter().zip(&result.setups) {
            if !setup.firewall.is_empty() {
                let steps = firewall_steps(result, setup);
                steps_by_machine.entry(&host.machine).or_insert_with(|| initial_steps.clone()).extend(steps);
            }
        }
    }

    for (machine, steps) in steps_by_machine {
        machines.firewalls.insert(machine.to_owned(), replay::final_firewalls(&steps));
    }
}

/// Returns the changes that a playbook makes to the firewall of one host.
fn firewall_steps(result: &PlaybookResult, setup: &HostSetup) -> Vec<FirewallStep> {
    let mut steps = setup.firewall.clone();
    // Something else may reload the firewall after this playbook.
    let is_final = false;
    reloads::apply_reloads(&mut steps, is_final);

    // A playbook that closes a port and does not set up the nodes may only be for a failure test, or for removing the cluster.
    for step in &mut steps {
        step.is_conditional |= !result.has_chosen_nodes && step.change.may_close_ports();
    }
    steps
}

/// Returns the location of the first `ufw` or `firewall-cmd` command in each script. A task or a person may run the script on any host.
pub(super) fn find_firewall_scripts(reader: &Reader<'_>, candidates: &[(Candidate, FileId)]) -> Vec<Span> {
    let mut places = Vec::new();
    for (candidate, file) in candidates {
        if candidate.role != Role::Script || !reader.mentions(*file, &tasks::FIREWALL_WORDS) {
            continue;
        }
        let script = reader.script(*file);
        let command =
            script.commands.iter().find(|command| matches!(command.program(), "ufw" | "firewall-cmd"));
        places.extend(command.map(|command| command.span));
    }
    places
}

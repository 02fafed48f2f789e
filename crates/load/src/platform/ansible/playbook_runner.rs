//! Simulates playbooks against one inventory, and collects what each of them leaves on each host.

use std::sync::Arc;

use super::beside::PlaybookResult;
use super::inventory::{Inventory, InventoryHost};
use super::repository::AnsibleRepository;
use super::run::{PlaybookRun, TaskContext};
use super::setup::HostSetup;
use super::{confluent, first_ids, nodes, slips};
use crate::platform::machines::TemplatedMachines;
use crate::shared::prelude::*;
use kraftlint_model::Host;
use kraftlint_model::deployments::template_mistakes::TemplateMistake;
use kraftlint_reading::budget::Budget;

/// Runs playbooks against one inventory, each from a fresh state, within one budget.
pub(super) struct PlaybookRunner<'i, 'r, 'a> {
    pub(super) repository: &'i mut AnsibleRepository<'r, 'a>,
    pub(super) inventory: &'i Inventory,
    /// The folder that represents the inventory in the model.
    pub(super) folder: &'i str,
    pub(super) budget: &'i Budget,
}

impl PlaybookRunner<'_, '_, '_> {
    /// Returns a result for each playbook, until the budget runs out. Only looks for `mistakes` if a list is given.
    pub(super) fn run_playbooks(
        &mut self,
        playbooks: &[&str],
        mut mistakes: Option<&mut Vec<TemplateMistake>>,
    ) -> Vec<PlaybookResult> {
        let mut results = Vec::new();
        for playbook in playbooks {
            let Some(result) = self.run_playbook(playbook, mistakes.as_deref_mut()) else { break };
            results.push(result);
        }
        results
    }

    fn run_playbook(
        &mut self,
        playbook: &str,
        mistakes: Option<&mut Vec<TemplateMistake>>,
    ) -> Option<PlaybookResult> {
        self.repository.opened_files.clear();
        let mut run = PlaybookRun::new(self.repository, self.inventory, path::parent(playbook), self.budget)?;
        let hosts = model_hosts(&run, self.folder);
        run.run_playbook(playbook, &TaskContext::default());
        if let Some(mistakes) = mistakes {
            mistakes.extend(slips::played::find_mistakes(&mut run));
        }

        let mut setups = std::mem::take(&mut run.setups);
        let machines_by_host =
            hosts.iter().zip(&mut setups).map_while(|(host, setup)| self.read_host(host, setup)).collect();
        let files = std::mem::take(&mut self.repository.opened_files);
        Some(PlaybookResult { hosts, machines_by_host, setups, files, has_chosen_nodes: false })
    }

    /// Returns the nodes and containers on a host, or `None` if the budget runs out.
    fn read_host(&mut self, host: &Arc<Host>, setup: &mut HostSetup) -> Option<TemplatedMachines> {
        if !self.budget.spend_steps(setup.steps_to_read()) {
            return None;
        }
        let mut machines = nodes::read(self.repository.reader, host, setup);
        machines.deliveries.push((host.folder.clone(), std::mem::take(&mut setup.deliveries)));
        machines.outcomes.push((host.folder.clone(), std::mem::take(&mut setup.outcomes)));
        self.budget.spend_bytes(machines.estimated_bytes()).then_some(machines)
    }

    /// Returns the nodes that cp-ansible, Confluent's collection, makes of the inventory, or `None` if the budget has run out.
    ///
    /// `callers` are the user's playbooks. Any of them may call cp-ansible with further variables.
    pub(super) fn run_cp_ansible(
        &mut self,
        callers: &[&str],
        mistakes: &mut Vec<TemplateMistake>,
    ) -> Option<PlaybookResult> {
        let sources = &self.repository.reader.sources;
        let inventory_folder =
            self.inventory.files.first().map_or("", |file| path::parent(sources.name(*file))).to_owned();
        let caller_variables = Vec::from_iter(
            callers.iter().flat_map(|caller| confluent::variables_of_caller(self.repository, caller)),
        );

        self.repository.opened_files.clear();
        let mut run = PlaybookRun::new(self.repository, self.inventory, &inventory_folder, self.budget)?;
        let hosts = model_hosts(&run, self.folder);
        mistakes.extend(slips::played::find_mistakes(&mut run));
        for host in &mut run.state.hosts {
            host.inventory_vars.extend_from_slice(&caller_variables);
        }

        let machines = confluent::read(&mut run, &hosts);
        let files = std::mem::take(&mut self.repository.opened_files);
        Some(PlaybookResult { machines_by_host: vec![machines], files, ..PlaybookResult::default() })
    }

    /// Simulates each playbook that leaves a cluster id unknown once more, as its first run on empty machines.
    ///
    /// `results` has the result of each playbook, in the same order, and receives the ids.
    pub(super) fn rehearse(&mut self, playbooks: &[&str], results: &mut [PlaybookResult]) {
        for (playbook, result) in playbooks.iter().zip(results) {
            if result.machines_by_host.iter().any(first_ids::has_unknown_cluster_id)
                && let Some(run) =
                    PlaybookRun::new(self.repository, self.inventory, path::parent(playbook), self.budget)
            {
                first_ids::add_first_ids(run, playbook, &mut result.machines_by_host);
            }
        }
    }
}

/// Converts the hosts of the inventory to those of the model. Hosts with the same IP address and SSH port are one machine.
fn model_hosts(run: &PlaybookRun<'_, '_, '_>, folder: &str) -> Vec<Arc<Host>> {
    let inventory = &run.state.inventory;
    let mut machine_by_endpoint: HashMap<[String; 2], String> = HashMap::default();
    let mut hosts = Vec::with_capacity(inventory.hosts.len());
    for (number, InventoryHost { name, .. }) in inventory.hosts.iter().enumerate() {
        let [address, port] = run.evaluate(number, &TaskContext::default(), |evaluator| {
            ["ansible_host", "ansible_port"].map(|variable| {
                evaluator.evaluate_variable(variable).to_traced_text(name.place()).as_str().to_owned()
            })
        });

        let mut host = Host::new(name.as_str(), folder);
        host.place = Some(name.place());
        host.groups = inventory.group_names(number).iter().map(|group| group.as_str().to_owned()).collect();
        // An address such as `127.0.0.1` or `0.0.0.0` may be the end of a tunnel, or a placeholder.
        if address::is_ip(&address) && !address::is_loopback(&address) && !address::is_wildcard(&address) {
            let machine =
                machine_by_endpoint.entry([address.clone(), port]).or_insert_with(|| host.folder.clone());
            host.machine.clone_from(machine);
            host.address = Some(address);
        }
        hosts.push(Arc::new(host));
    }
    hosts
}

//! Turns each inventory into a deployment: its nodes, the clients and firewalls beside them, and the mistakes in its playbooks.

use super::beside::{self, PlaybookResult};
use super::inventory::Inventory;
use super::output::{AnsibleResults, InventoryNodes, PLAYBOOK_DESCRIPTION, has_nodes};
use super::playbook_runner::PlaybookRunner;
use super::project::AnsibleProject;
use super::repository::AnsibleRepository;
use super::{confluent, inventories, likely_hosts, slips, unknown_filter};
use crate::shared::prelude::*;
use crate::shared::search::kafka_signs;
use kraftlint_model::deployments::template_mistakes::{TemplateMistake, TemplateMistakes};
use kraftlint_model::{Variant, VariantKind};
use kraftlint_reading::budget::Budget;

/// Simulates the playbooks against each inventory, and adds the deployments to `results`.
///
/// Returns the files of the inventories that failed for a logged reason, such as a syntax error in a playbook.
pub(super) fn read_all(
    repository: &mut AnsibleRepository<'_, '_>,
    inventories: Vec<Inventory>,
    project: &AnsibleProject<'_>,
    guess_budget: &Budget,
    results: &mut AnsibleResults,
) -> HashSet<FileId> {
    let mut reader = DeploymentReader {
        repository,
        results,
        guess_budget,
        node_budget: &Budget::shared_by(inventories.len()),
        surroundings_budget: &Budget::shared_by(inventories.len()),
        rehearsal_budget: &Budget::shared_by(inventories.len()),
        taken_folders: HashSet::default(),
        failed_files: HashSet::default(),
    };
    for inventory in inventories {
        reader.read_inventory(inventory, project);
    }
    reader.failed_files
}

/// Reads the inventories one by one, within budgets that they share.
struct DeploymentReader<'d, 'r, 'a> {
    repository: &'d mut AnsibleRepository<'r, 'a>,
    results: &'d mut AnsibleResults,
    /// Pays for guessing the hosts of a play.
    guess_budget: &'d Budget,
    /// Pays for the playbooks that set up nodes.
    node_budget: &'d Budget,
    /// Pays for the other playbooks, so that they cannot cost an inventory its nodes.
    surroundings_budget: &'d Budget,
    /// Pays for rehearsals, which simulate the first run again to find the cluster ids. If it runs out, only those ids stay unknown.
    rehearsal_budget: &'d Budget,
    /// The folders that already represent an inventory.
    taken_folders: HashSet<String>,
    /// The files of the inventories whose failure has been logged.
    failed_files: HashSet<FileId>,
}

/// An inventory with the playbooks that are run against it.
#[derive(Clone, Copy)]
struct InventoryWithPlaybooks<'t> {
    inventory: &'t Inventory,
    /// The folder that represents the inventory in the model.
    folder: &'t str,
    project: &'t AnsibleProject<'t>,
}

impl<'r, 'a> DeploymentReader<'_, 'r, 'a> {
    /// Chooses the playbooks, the representing folder and the hosts for `inventory`, and adds its deployment.
    fn read_inventory(&mut self, inventory: Inventory, whole_repository: &AnsibleProject<'_>) {
        let Some(first_file) = inventory.files.first() else { return };
        let sources = &self.repository.reader.sources;
        let file = sources.name(*first_file);
        let project = whole_repository.nearest_to(file, sources);

        let mut folder = representative_folder(&inventory, file);
        // `live.ini` and `live.yml` cannot both be `live`.
        if !self.taken_folders.insert(folder.clone()) {
            file.clone_into(&mut folder);
        }

        if let Some(inventory) = self.with_likely_hosts(inventory, &project) {
            self.add_deployment(InventoryWithPlaybooks {
                inventory: &inventory,
                folder: &folder,
                project: &project,
            });
        }
    }

    /// Guesses the hosts of the play for Kafka, where the files do not name them.
    ///
    /// Returns `None` if the inventory was made up from `host_vars` and allows no guess.
    fn with_likely_hosts(&mut self, inventory: Inventory, project: &AnsibleProject<'_>) -> Option<Inventory> {
        let budget = self.guess_budget;
        let guess = budget.run_part(|| {
            likely_hosts::guess_hosts(
                self.repository,
                &inventory,
                &project.node_playbooks,
                &project.all_playbooks,
                budget,
            )
        });
        match guess {
            Ok((Some(with_hosts), _)) => Some(with_hosts),
            _ if inventory.is_missing => None,
            _ => Some(inventory),
        }
    }

    /// Simulates the playbooks of an inventory, and adds its nodes and its variant to the results.
    fn add_deployment(&mut self, target: InventoryWithPlaybooks<'_>) {
        let InventoryWithPlaybooks { inventory, folder, project } = target;
        let Some((kind, mut playbook_results)) = self.run_node_playbooks(target) else { return };
        if matches!(kind, VariantKind::Inventory) {
            let budget = self.rehearsal_budget;
            _ = budget.run_part(|| {
                self.runner(target, budget).rehearse(&project.node_playbooks, &mut playbook_results)
            });
        }

        let sources = &self.repository.reader.sources;
        let mut nodes = self.results.take_nodes(sources, &mut playbook_results, inventory);
        if has_nodes(&nodes.machines) {
            likely_hosts::report_guess(self.repository.reader, inventory, folder);
            self.add_surroundings(target, playbook_results, &mut nodes);
        } else if let Some(unread) = unknown_filter::find(sources, &playbook_results) {
            self.repository.reader.log.unread.push(unread);
            self.failed_files.extend(inventory.files.iter().copied());
        }

        let InventoryNodes { machines, mut input_files } = nodes;
        input_files.order();
        input_files.dedup();
        self.results.machines.append(machines);
        self.results
            .variants
            .insert(folder.to_owned(), Variant::new(kind, folder, inventory.place.file, input_files));
    }

    /// Simulates the playbooks that set up nodes, and then cp-ansible if they give none. Returns `None` if a limit is reached.
    ///
    /// Logs the mistakes and the limit. A mistake at which Ansible stops adds the inventory to `failed_files`.
    fn run_node_playbooks(
        &mut self,
        target: InventoryWithPlaybooks<'_>,
    ) -> Option<(VariantKind, Vec<PlaybookResult>)> {
        let InventoryWithPlaybooks { inventory, folder, project } = target;
        let (budget, mut mistakes) = (self.node_budget, Vec::new());
        let outcome = budget.run_part(|| {
            let mut runner = self.runner(target, budget);
            let mut results = runner.run_playbooks(&project.node_playbooks, Some(&mut mistakes));
            let has_own_nodes = || results.iter().flat_map(|result| &result.machines_by_host).any(has_nodes);
            let needs_cp_ansible = confluent::is_kraft_inventory(inventory) && !has_own_nodes();
            if !needs_cp_ansible {
                return (VariantKind::Inventory, results);
            }
            results.extend(runner.run_cp_ansible(&project.all_playbooks, &mut mistakes));
            (VariantKind::CpAnsible, results)
        });

        if log_mistakes(self.repository.reader, Some(folder.to_owned()), mistakes) {
            self.failed_files.extend(inventory.files.iter().copied());
        }
        self.repository.reader.log.left_out.extend(inventories::gap_for_limit(&outcome, inventory.place));
        let (result, _) = outcome.ok()?;
        Some(result)
    }

    /// Simulates the other playbooks, and adds the firewalls, clients and tools of all playbooks to `nodes`.
    fn add_surroundings(
        &mut self,
        target: InventoryWithPlaybooks<'_>,
        mut playbook_results: Vec<PlaybookResult>,
        nodes: &mut InventoryNodes,
    ) {
        let InventoryWithPlaybooks { inventory, folder, project } = target;
        let mut unknown_firewall_change = project.firewall_scripts.first().copied();
        let budget = self.surroundings_budget;
        match budget.run_part(|| self.runner(target, budget).run_playbooks(&project.other_playbooks, None)) {
            Ok((other_results, _)) => playbook_results.extend(other_results),
            Err(limit) => {
                let reason = format!("some playbooks for this Ansible inventory were not checked: {limit}");
                self.repository.reader.log.left_out.push(InputGap::new(
                    inventory.place,
                    GapCause::OverLimit,
                    reason,
                ));
                // The playbooks that were skipped may change any firewall.
                unknown_firewall_change = Some(inventory.place);
            }
        }
        beside::add_firewalls(&mut nodes.machines, &playbook_results, unknown_firewall_change);

        let reader = &mut *self.repository.reader;
        let programs = beside::read_programs(reader, playbook_results, &nodes.machines, folder);
        nodes.machines.append(programs.machines);
        for file in &programs.source_files {
            // A file that also has server settings is not marked as used, because those settings have not been read.
            if kafka_signs::first_server_setting(reader.sources.file(*file).bytes()).is_none() {
                self.results.used_files.entry(*file).or_insert(PLAYBOOK_DESCRIPTION);
            }
        }
        nodes.input_files.extend(programs.source_files);
    }

    fn runner<'i>(
        &'i mut self,
        target: InventoryWithPlaybooks<'i>,
        budget: &'i Budget,
    ) -> PlaybookRunner<'i, 'r, 'a> {
        PlaybookRunner {
            repository: self.repository,
            inventory: target.inventory,
            folder: target.folder,
            budget,
        }
    }
}

/// Logs one mistake for each place. Returns `true` if Ansible would stop at one, which explains why hosts have no nodes.
pub(super) fn log_mistakes(
    reader: &mut Reader<'_>,
    inventory: Option<String>,
    mut mistakes: Vec<TemplateMistake>,
) -> bool {
    let mut places = HashSet::default();
    mistakes.retain(|mistake| places.insert(mistake.span));
    slips::files::hide_secrets(&mut reader.sources, &mistakes);

    let stops_ansible = mistakes.iter().any(TemplateMistake::is_fatal);
    reader.log.template_mistakes.push(TemplateMistakes { program: "Ansible", inventory, mistakes });
    stops_ansible
}

/// Returns the folder that represents an inventory in the model: `live` for both `live/hosts.ini` and `live.ini`.
fn representative_folder(inventory: &Inventory, first_file: &str) -> String {
    if inventory.is_missing
        && let Some(folder) = inventory.folders.first()
    {
        return folder.clone();
    }

    let name = path::file_name(first_file);
    let stem = name.rsplit_once('.').map_or(name, |(stem, _)| stem);
    let has_generic_name = matches!(stem, "hosts" | "inventory" | "");
    if inventory.files.len() > 1 || has_generic_name {
        return path::parent(first_file).to_owned();
    }
    path::child(path::parent(first_file), stem)
}

//! Finds the inventories and playbooks of a repository, and has the playbooks simulated against each inventory.

use super::inventories::{self, InventoryFile};
use super::output::AnsibleResults;
use super::per_inventory::{self, log_mistakes};
use super::playbooks::{entry_points, is_playbook};
use super::project::AnsibleProject;
use super::repository::{AnsibleRepository, PlaybookGoal};
use super::role_tests::is_in_test_folder;
use super::{beside, config, confluent, inventory_folders, likely_hosts, slips};
use crate::shared::prelude::*;
use kraftlint_reading::budget::Budget;
use kraftlint_reading::jinja::{self, TracedText};

/// Returns the nodes of all inventories. If there is no inventory, the file names in `host_vars` are taken as the hosts.
pub(super) fn read(reader: &mut Reader<'_>, candidates: &[(Candidate, FileId)]) -> AnsibleResults {
    let mut inventory_files = inventories::find_inventory_files(reader, candidates);
    let unused_inventories = inventory_files.iter().map(|file| file.anchor).collect();
    let mut results = AnsibleResults { unused_inventories, ..AnsibleResults::default() };
    inventory_files.retain(|file| {
        let name = reader.sources.name(file.anchor.file);
        !is_test_file(reader, name) && !jinja::has_jinja_extension(name)
    });

    let host_vars =
        if inventory_files.is_empty() { hosts_in_host_vars(reader, candidates) } else { Vec::new() };
    if inventory_files.is_empty() && host_vars.is_empty() {
        return results;
    }

    let all_playbooks = find_playbooks(reader, candidates);
    let repository = &mut AnsibleRepository::new(reader);
    let mut node_playbooks = entry_points(repository, PlaybookGoal::Server, &all_playbooks);
    if node_playbooks.is_empty() {
        // Only an inventory for cp-ansible gives nodes without a playbook.
        inventory_files
            .retain(|file| repository.reader.mentions(file.anchor.file, &[confluent::CONTROLLER_GROUP]));
    }
    node_playbooks.retain(|playbook| !confluent::is_collection_playbook(repository, playbook));
    let can_guess_inventory = !host_vars.is_empty() && !node_playbooks.is_empty();
    if inventory_files.is_empty() && !can_guess_inventory {
        return results;
    }

    add_extra_variables(repository, candidates);
    let other_playbooks = playbooks_without_nodes(repository, &all_playbooks);
    let firewall_scripts = beside::find_firewall_scripts(repository.reader, candidates);
    let project = AnsibleProject { all_playbooks, node_playbooks, other_playbooks, firewall_scripts };

    let mut inventories = inventory_folders::read_inventories(repository, &inventory_files);
    // If this budget runs out, the templates are checked without hosts, and rule KL903 tells the user so.
    let guess_budget = Budget::for_guesses();
    for (folder, hosts) in &host_vars {
        inventories.extend(likely_hosts::substitute_inventory(folder, "all", hosts, &guess_budget));
    }
    let mut failed_files =
        per_inventory::read_all(repository, inventories, &project, &guess_budget, &mut results);

    failed_files.extend(check_inventory_files(reader, &inventory_files, &results));
    results
        .unused_inventories
        .retain(|place| !results.used_files.contains_key(&place.file) && !failed_files.contains(&place.file));
    results
}

fn is_test_file(reader: &Reader<'_>, file: &str) -> bool {
    is_in_test_folder(reader.names.below_root(file))
}

/// Returns each folder that contains a `host_vars`, with the hosts that have variables there.
fn hosts_in_host_vars<'c>(
    reader: &Reader<'_>,
    candidates: &'c [(Candidate, FileId)],
) -> Vec<(&'c str, Vec<TracedText>)> {
    let is_in_host_vars = |file: &str| file.contains("host_vars/") && !is_test_file(reader, file);
    likely_hosts::hosts_in_host_vars(
        candidates.iter().filter(|(candidate, _)| is_in_host_vars(&candidate.path)),
    )
}

fn find_playbooks<'c>(reader: &Reader<'_>, candidates: &'c [(Candidate, FileId)]) -> Vec<&'c str> {
    let playbooks = candidates.iter().filter(|(candidate, file)| {
        candidate.role == Role::Yaml && !is_test_file(reader, &candidate.path) && is_playbook(reader, *file)
    });
    playbooks.map(|(candidate, _)| candidate.path.as_str()).collect()
}

/// Records the names of the variables that scripts and pipelines pass to `ansible-playbook` with `--extra-vars`.
fn add_extra_variables(repository: &mut AnsibleRepository<'_, '_>, candidates: &[(Candidate, FileId)]) {
    for (candidate, file) in candidates {
        if !is_test_file(repository.reader, &candidate.path)
            && repository.reader.mentions(*file, &["ansible-playbook"])
        {
            let code = repository.reader.code(*file);
            repository.extra_variables.extend(config::extra_variable_names(code.as_str().as_bytes()));
        }
    }
}

/// Returns the entry points that may set up clients, topics or a firewall, but no node.
fn playbooks_without_nodes<'p>(
    repository: &mut AnsibleRepository<'_, '_>,
    all_playbooks: &[&'p str],
) -> Vec<&'p str> {
    let mut playbooks = entry_points(repository, PlaybookGoal::Surroundings, all_playbooks);
    playbooks.retain(|playbook| {
        !repository.playbook_may_set_up(PlaybookGoal::Server, playbook)
            && !confluent::is_collection_playbook(repository, playbook)
    });
    playbooks
}

/// Logs the mistakes in the inventory files that are meant for Kafka, and returns the files that Ansible would reject.
fn check_inventory_files(
    reader: &mut Reader<'_>,
    files: &[InventoryFile],
    results: &AnsibleResults,
) -> Vec<FileId> {
    let is_only_inventory = files.len() == 1;
    let mut rejected = Vec::new();
    for inventory in files {
        let file = inventory.anchor.file;
        if !results.used_files.contains_key(&file)
            && !slips::files::is_meant_as_kafka_inventory(reader, inventory, is_only_inventory)
        {
            continue;
        }
        let mistakes = slips::files::mistakes_in_inventory(reader, inventory);
        if log_mistakes(reader, None, mistakes) {
            rejected.push(file);
        }
    }
    rejected
}

//! Reads Ansible: simulates which files and containers the playbooks put on the hosts of each inventory, and makes nodes of them.
//!
//! Each inventory is a deployment of its own. Nothing is executed, so a value that only a real run knows becomes a hole.

// Inventories and variables.
mod batches;
mod config;
mod data;
mod followed;
mod ini;
pub(crate) mod inventories;
mod inventory;
mod inventory_folders;
mod inventory_supplements;
mod patterns;
mod rehearsal;
mod used_words;
mod variables;
mod visible_variables;
mod words;

// The simulation of a playbook on each host.
mod deliveries;
mod facts;
mod flow;
mod handlers;
mod marks;
mod modules;
mod play_hosts;
mod playbook_goal;
mod plays;
mod progress;
mod references;
mod regroup;
mod rehearsal_tasks;
mod repository;
mod restarts;
mod role_folders;
mod roles;
mod run;
mod search_paths;
mod setup;
mod shell_module;
mod task;
mod task_context;
mod task_firewall;
mod task_includes;
mod task_lists;
mod task_rounds;
mod template_module;
mod untracked_variables;
mod written_variables;

// The nodes, clients and mistakes that result from it.
mod beside;
mod confluent;
mod confluent_archive;
mod confluent_clients;
mod confluent_release;
mod confluent_variables;
pub(crate) mod containers;
mod first_ids;
mod likely_hosts;
mod nodes;
mod programs;
mod removals;
mod rendered;
mod rendered_clients;
mod rendered_compose;
mod rendered_containers;
mod rendered_host;
mod slips;
mod units;
mod unknown_filter;
mod unlisted_hosts;
mod written_ports;

// The choice of playbooks and inventories to simulate.
mod output;
mod per_inventory;
mod playbook_runner;
mod playbooks;
mod project;
mod role_tests;
mod with_inventory;
mod without_inventory;

use crate::shared::prelude::*;
pub(crate) use output::AnsibleResults;
pub(crate) use role_tests::is_test_of_role;

/// Simulates the playbooks that set up Kafka. If no inventory gives a node, tries again with made-up hosts.
pub(crate) fn read(reader: &mut Reader<'_>, candidates: &[(Candidate, FileId)]) -> AnsibleResults {
    let mut results = with_inventory::read(reader, candidates);
    if output::has_nodes(&results.machines) {
        return results;
    }

    // Made-up hosts are of no use if the lack of nodes is already explained by a mistake or a limit.
    let are_inventories_explained = !results.variants.is_empty() && results.unused_inventories.is_empty();
    let has_reached_limit = !reader.log.left_out.is_empty();
    if !are_inventories_explained && !has_reached_limit {
        without_inventory::read(reader, candidates, &mut results);
    }
    results
}

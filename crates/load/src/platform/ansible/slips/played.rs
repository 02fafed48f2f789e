//! Collects the mistakes in the files that an evaluated playbook has used, as far as they affect Kafka.

use std::collections::BTreeSet;

use super::{files, variables};
use crate::platform::ansible::run::PlaybookRun;
use crate::platform::ansible::setup::HostSetup;
use crate::shared::prelude::*;
use crate::shared::search::kafka_signs::mentions_kafka_or_kraft;
use kraftlint_model::deployments::template_mistakes::{TemplateMistake, TemplateMistakeKind};

/// Returns the mistakes in the YAML files, templates and variables that `run` has used for the hosts of Kafka.
pub(in super::super) fn find_mistakes(run: &mut PlaybookRun<'_, '_, '_>) -> Vec<TemplateMistake> {
    let hosts = hosts_for_kafka(run);
    let names = host_and_group_names(run, &hosts);
    let written_files = setups_of(run, &hosts).flat_map(|setup| &setup.files);
    let mut templates = BTreeSet::from_iter(written_files.map(|file| file.source_file));
    let mut yaml_files = BTreeSet::from_iter(run.loaded_files());
    templates.retain(|file| may_affect_nodes(run, *file, &names));
    yaml_files.retain(|file| may_affect_nodes(run, *file, &names));

    let mut mistakes = Vec::new();
    for file in &yaml_files {
        mistakes.extend(files::mistakes_in_yaml_file(run.repository, *file));
    }

    let mut relevant_files = yaml_files;
    relevant_files.extend(templates.iter().chain(&run.state.inventory.files));
    for &(span, message) in setups_of(run, &hosts).flat_map(|setup| &setup.syntax_errors) {
        if relevant_files.contains(&span.file) {
            mistakes.push(TemplateMistake { span, kind: TemplateMistakeKind::Jinja(message) });
        }
    }

    // A file that Ansible rejects may set or use any variable, and guessed hosts may not run the play at all.
    let can_check_variables =
        !mistakes.iter().any(TemplateMistake::is_fatal) && run.state.inventory.likely_hosts.is_none();
    if can_check_variables {
        mistakes.extend(variables::missing_variables(run, &hosts, &relevant_files));
        mistakes.extend(variables::misspelt_variables(run, &hosts, &relevant_files));
    }
    mistakes
}

fn setups_of<'r>(run: &'r PlaybookRun<'_, '_, '_>, hosts: &[usize]) -> impl Iterator<Item = &'r HostSetup> {
    hosts.iter().filter_map(|host| run.setups.get(*host))
}

/// Returns the hosts for which files or tasks were recorded, or that are in a group for Kafka. If there are none, returns all hosts.
///
/// The groups are considered because a mistake may keep a host from getting its files.
fn hosts_for_kafka(run: &PlaybookRun<'_, '_, '_>) -> Vec<usize> {
    let inventory = &run.state.inventory;
    let has_files_or_tasks =
        |setup: &HostSetup| !setup.files.is_empty() || !setup.container_and_edit_tasks.is_empty();
    let is_for_kafka = |host: &usize| {
        run.setups.get(*host).is_some_and(has_files_or_tasks)
            || inventory.group_names(*host).iter().any(|group| mentions_kafka_or_kraft(group.as_str()))
    };

    let all_hosts = 0..inventory.hosts.len();
    let kafka_hosts = Vec::from_iter(all_hosts.clone().filter(is_for_kafka));
    if kafka_hosts.is_empty() { all_hosts.collect() } else { kafka_hosts }
}

/// Returns the names of `hosts` and of their groups, including `all`.
fn host_and_group_names(run: &PlaybookRun<'_, '_, '_>, hosts: &[usize]) -> HashSet<String> {
    let inventory = &run.state.inventory;
    let group_names = hosts.iter().flat_map(|host| inventory.group_names(*host));
    let host_names = hosts.iter().filter_map(|host| Some(&inventory.hosts.get(*host)?.name));
    group_names.chain(host_names).map(|name| name.as_str()).chain(["all"]).map(str::to_owned).collect()
}

/// Returns `false` if `file` has the variables of a host or group that is not in `kafka_names`, or is in a role that sets up no node.
fn may_affect_nodes(run: &mut PlaybookRun<'_, '_, '_>, file: FileId, kafka_names: &HashSet<String>) -> bool {
    let reader = &*run.repository.reader;
    let file_path = reader.sources.name(file).to_owned();
    // Folders above the checked root are ignored.
    let depth = reader.names.below_root(&file_path).matches('/').count();

    for entry in path::upwards(&file_path).take(depth) {
        match path::file_name(path::parent(entry)) {
            "group_vars" | "host_vars" => {
                let name = path::file_name(entry);
                let stem = name.rsplit_once('.').map_or(name, |(stem, _)| stem);
                return kafka_names.contains(name) || kafka_names.contains(stem);
            }
            "roles" => {
                return run.repository.role_may_set_up_server(entry, &run.playbook_folder);
            }
            _ => {}
        }
    }
    true
}

//! The mistakes that a playbook has met, as far as they concern Kafka.

use std::collections::BTreeSet;

use super::{files, variables};
use crate::platform::ansible::repository::PlaybookGoal;
use crate::platform::ansible::run::PlaybookRun;
use crate::platform::ansible::setup::HostSetup;
use crate::shared::prelude::*;
use crate::shared::search::kafka_signs::says_kafka;
use kraftlint_model::deployments::template_mistakes::{TemplateMistake, TemplateMistakeKind};

/// Those of a finished run.
pub(in super::super) fn find(run: &mut PlaybookRun<'_, '_, '_>) -> Vec<TemplateMistake> {
    let hosts = hosts_for_kafka(run);
    let owners = owners(run, &hosts);
    let setups = hosts.iter().filter_map(|host| run.setups.get(*host));
    let mut templates = BTreeSet::from_iter(setups.flat_map(|setup| &setup.files).map(|file| file.template));
    let mut feeding = BTreeSet::from_iter(run.loaded_files());
    for files in [&mut templates, &mut feeding] {
        files.retain(|file| feeds_node(run, *file, &owners));
    }

    let mut found = Vec::from_iter(feeding.iter().flat_map(|file| files::of_yaml(run.repository, *file)));
    feeding.extend(templates.iter().chain(&run.world.inventory.files));
    for setup in hosts.iter().filter_map(|host| run.setups.get(*host)) {
        let own = setup.syntax_errors.iter().filter(|(span, _)| feeding.contains(&span.file));
        found.extend(
            own.map(|(span, why)| TemplateMistake { span: *span, mistake: TemplateMistakeKind::Jinja(why) }),
        );
    }

    // What was not read may set or use any variable.
    if !found.iter().any(TemplateMistake::is_refused) && run.world.inventory.likely.is_none() {
        found.extend(variables::lacking(run, &hosts, &feeding));
        found.extend(variables::misspelt(run, &hosts, &feeding));
    }
    found
}

/// A mistake may keep a host from getting its files, so the names of its groups count, too.
fn hosts_for_kafka(run: &PlaybookRun<'_, '_, '_>) -> Vec<usize> {
    let inventory = &run.world.inventory;
    let has_work = |setup: &HostSetup| !setup.files.is_empty() || !setup.tasks.is_empty();
    let is_for_kafka = |host: &usize| {
        run.setups.get(*host).is_some_and(has_work)
            || inventory.group_names(*host).iter().any(|group| says_kafka(group.as_str()))
    };

    let all = 0..inventory.hosts.len();
    let found = Vec::from_iter(all.clone().filter(is_for_kafka));
    if found.is_empty() { all.collect() } else { found }
}

/// The names of these hosts and of their groups.
fn owners(run: &PlaybookRun<'_, '_, '_>, hosts: &[usize]) -> HashSet<String> {
    let inventory = &run.world.inventory;
    let groups = hosts.iter().flat_map(|host| inventory.group_names(*host));
    let names = hosts.iter().filter_map(|host| Some(&inventory.hosts.get(*host)?.name));
    groups.chain(names).map(|name| name.as_str()).chain(["all"]).map(str::to_owned).collect()
}

/// False for the variables of other hosts, and for the roles of other programs.
fn feeds_node(run: &mut PlaybookRun<'_, '_, '_>, file: FileId, owners: &HashSet<String>) -> bool {
    let reader = &*run.repository.reader;
    let name = reader.sources.name(file).to_owned();
    let depth = reader.names.below_root(&name).matches('/').count();
    for part in path::upwards(&name).take(depth) {
        let own = path::file_name(part);
        match path::file_name(path::parent(part)) {
            "group_vars" | "host_vars" => {
                let stem = own.rsplit_once('.').map_or(own, |(stem, _)| stem);
                return owners.contains(own) || owners.contains(stem);
            }
            "roles" => return run.repository.role_leads_to(PlaybookGoal::Server, part, &run.home, 0),
            _ => {}
        }
    }
    true
}

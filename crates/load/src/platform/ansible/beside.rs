//! What the playbooks of an inventory set up beside its nodes: programs and firewalls.

use std::sync::Arc;

use super::programs::{HostPrograms, PlayedHost};
use super::setup::HostSetup;
use crate::platform::machines::TemplatedMachines;
use crate::shared::firewall::changes::{self, FirewallStep};
use crate::shared::firewall::{reloads, replay, tasks};
use crate::shared::prelude::*;
use kraftlint_model::Host;

/// What one playbook gives the hosts. The lists are by host.
#[derive(Default)]
pub(super) struct PlaybookResult {
    pub(super) hosts: Vec<Arc<Host>>,
    pub(super) each: Vec<TemplatedMachines>,
    /// The last one is that of `localhost`.
    pub(super) setups: Vec<HostSetup>,
    /// The files that it has used.
    pub(super) files: Vec<FileId>,
    /// Its nodes are those that count.
    pub(super) gives_nodes: bool,
}

impl PlaybookResult {
    /// It is another way to set up the nodes, so its clients are for other settings.
    fn is_alternative(&self) -> bool {
        !self.gives_nodes && self.each.iter().any(|one| one.servers().next().is_some())
    }
}

/// `nodes` is what the playbooks have given the hosts of the inventory in `folder`.
pub(super) fn programs(
    reader: &mut Reader<'_>,
    all: Vec<PlaybookResult>,
    nodes: &TemplatedMachines,
    folder: &str,
) -> HostPrograms {
    let mut programs = HostPrograms::beside(nodes, &reader.sources);
    let local = Host::new("localhost", folder);
    for played in all.into_iter().filter(|played| !played.is_alternative()) {
        let before = programs.sources.len();
        for (host, setup) in played.hosts.iter().map(Arc::as_ref).chain([&local]).zip(&played.setups) {
            programs.read(reader, PlayedHost { host, setup });
        }
        for (host, machines) in played.hosts.iter().zip(played.each) {
            if machines.servers().next().is_none() {
                for deployment in machines.deployments {
                    programs.add_containers(&reader.sources, host, deployment);
                }
            }
        }

        if programs.sources.len() > before || played.setups.iter().any(|setup| !setup.firewall.is_empty()) {
            programs.sources.extend(played.files);
        }
    }
    programs
}

/// Gives the machines their firewalls. What is at `doubt` may change any of them.
pub(super) fn add_firewalls(machines: &mut TemplatedMachines, all: &[PlaybookResult], doubt: Option<Span>) {
    let elsewhere = doubt.map(changes::unknown).unwrap_or_default();
    let mut by_machine: HashMap<&str, Vec<FirewallStep>> = HashMap::default();
    // The playbook of the nodes has the last word on whether a firewall is on.
    for played in all.iter().rev() {
        for (host, setup) in
            played.hosts.iter().zip(&played.setups).filter(|(_, setup)| !setup.firewall.is_empty())
        {
            let mut steps = setup.firewall.clone();
            reloads::settle(&mut steps, false);

            // Another playbook that closes a port may be for a drill, or take the cluster down.
            for step in &mut steps {
                step.is_conditional |= !played.gives_nodes && step.change.closes();
            }
            by_machine.entry(&host.machine).or_insert_with(|| elsewhere.clone()).extend(steps);
        }
    }
    for (machine, all) in by_machine {
        machines.firewalls.insert(machine.to_owned(), replay::firewalls(&all));
    }
}

/// A task or a person may run a script that changes a firewall, and it is unknown where.
pub(super) fn firewall_scripts(reader: &Reader<'_>, candidates: &[(Candidate, FileId)]) -> Vec<Span> {
    let mut places = Vec::new();
    for (candidate, file) in candidates {
        if candidate.role != Role::Script || !reader.mentions(*file, &tasks::SIGNS) {
            continue;
        }
        let script = reader.script(*file);
        let command =
            script.commands.iter().find(|command| matches!(command.program(), "ufw" | "firewall-cmd"));
        places.extend(command.map(|command| command.span));
    }
    places
}

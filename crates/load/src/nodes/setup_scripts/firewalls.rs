//! Works out the firewalls that scripts and cloud-init files set up on the machines of nodes.

use std::collections::BTreeMap;
use std::sync::Arc;

use super::firewall_changes::{self, ScriptFirewallChanges};
use super::nearby::is_named_in;
use super::script_nodes::{self, ScriptNodeFinder};
use crate::shared::firewall::changes::FirewallStep;
use crate::shared::firewall::{replay, tasks};
use crate::shared::prelude::*;
use crate::shared::shell::cloud_init;
use kraftlint_model::network::firewall::{Firewall, FirewallRule};

const DEFAULT_KAFKA_PORT: u16 = 9092;

/// Gives each node the firewalls that the scripts among `files` set up on its machine.
pub(crate) fn read(reader: &mut Reader<'_>, model: &mut Model, files: &[(Candidate, FileId)]) {
    let mut scripts = find_scripts(reader, model, files);
    // A script in a folder such as `old` only applies to a machine that has no other, so it is matched last.
    scripts.order_by_key(|script| script.is_in_side_folder);

    let mut finder = ScriptNodeFinder::new(model);
    let mut machines: BTreeMap<NodeRef, MachineScripts> = BTreeMap::new();
    let mut changes_by_script = HashMap::default();
    for script in scripts {
        let is_used = script.add_to_machines(reader, &mut finder, &mut machines);
        // A script with commands for Kafka is already logged as used.
        if is_used && model.scripts.get(script.file).is_some_and(|file| !file.is_for_kafka) {
            let parsed = reader.script(script.file);
            reader.log.note(reader.sources.name(script.file), true, "commands for a firewall");
            reader.log.comments.extend(&parsed.comments);
        }
        changes_by_script.insert(script.file, script.changes);
    }

    // Machines with the same scripts share the result.
    let mut replayed = HashMap::default();
    for (node_ref, machine) in machines.into_iter().filter(|(_, machine)| !machine.likely.is_empty()) {
        let firewalls =
            replayed.entry(machine).or_insert_with_key(|machine| machine.replay(&changes_by_script));
        let Some(node) = model.nodes.get_mut(node_ref) else { continue };
        node.machine_setup.firewalls.clone_from(firewalls);
    }
}

/// Returns the scripts among `files` that change a firewall.
fn find_scripts(reader: &Reader<'_>, model: &Model, files: &[(Candidate, FileId)]) -> Vec<FirewallScript> {
    let mut scripts = Vec::new();
    for (candidate, file) in files {
        let Some(script) = host_commands(reader, candidate.role, *file) else { continue };
        scripts.push(FirewallScript {
            file: *file,
            starts_kafka: script.commands.iter().any(firewall_changes::starts_kafka),
            is_in_side_folder: script_nodes::is_in_side_folder(reader, model, *file),
            changes: ScriptFirewallChanges::new(&script),
        });
    }
    scripts.retain(|script| !script.changes.is_empty());
    scripts
}

/// Returns the commands of a host's script that mentions a firewall, or of a cloud-init file that mentions Kafka.
fn host_commands(reader: &Reader<'_>, role: Role, file: FileId) -> Option<Script> {
    match role {
        Role::Script
            if reader.script_mentions(file, &tasks::FIREWALL_WORDS)
                && !reader.scripts_in_containers.contains(&file) =>
        {
            Some(script_nodes::unrolled(reader, file))
        }
        Role::Yaml => {
            let lines = cloud_init::runcmd_script(reader, file, "kafka")?;
            Some(script::ShellOptions::default().unrolled(lines.slice()).without_messages())
        }
        _ => None,
    }
}

/// A script that changes a firewall.
struct FirewallScript {
    file: FileId,
    starts_kafka: bool,
    /// Whether the script is in a folder such as `old` or `examples`.
    is_in_side_folder: bool,
    changes: ScriptFirewallChanges,
}

impl FirewallScript {
    /// Adds this script to the machine of each node that it may affect. Returns `true` if it is likely to run on any of them.
    ///
    /// The script is likely to run on the machine of a target node if that is its only target, if it starts Kafka, or if it has a rule
    /// for a Kafka port. A script in a side folder is only possible there if the machine already has a likely script.
    fn add_to_machines(
        &self,
        reader: &mut Reader<'_>,
        finder: &mut ScriptNodeFinder<'_>,
        machines: &mut BTreeMap<NodeRef, MachineScripts>,
    ) -> bool {
        let targets = finder.target_nodes(reader, self.file);
        let has_targets = !targets.is_empty();
        let is_for_kafka_machine = targets.len() == 1 || self.starts_kafka;
        // A script whose machine is unknown may still open a port on any nearby machine.
        let nodes = if has_targets { targets } else { finder.nearby_nodes(reader, self.file) };

        let mut is_used = false;
        for node in nodes {
            let hosts =
                self.changes.remote_hosts.iter().filter(|host| is_named_in(node, host)).cloned().collect();
            let run = ScriptRun { script: self.file, hosts };
            let machine = machines.entry(node.node_ref).or_default();
            let is_superseded = self.is_in_side_folder && !machine.likely.is_empty();

            let ports = node.listener_ports();
            let concerns_node = |step: FirewallStep| is_for_kafka_machine || names_kafka_port(&step, &ports);
            if has_targets && !is_superseded && self.changes.steps_on_machine(&run.hosts).any(concerns_node) {
                machine.likely.push(run);
                is_used = true;
            } else {
                machine.possible.push(run);
            }
        }
        is_used
    }
}

/// Returns `true` if `step` adds or removes a rule for Kafka's default port or for one of `listener_ports`.
fn names_kafka_port(step: &FirewallStep, listener_ports: &[u16]) -> bool {
    let covers_kafka_port = |rule: &FirewallRule| {
        listener_ports.iter().chain(&[DEFAULT_KAFKA_PORT]).any(|port| rule.ports.contains(port))
    };
    let mut rules = step.change.added_rules().iter().chain(step.change.removed_rules());
    // A rule for all ports starts at 0, and says nothing about Kafka.
    let is_for_all_ports = |rule: &FirewallRule| *rule.ports.start() == 0;
    rules.any(|rule| !is_for_all_ports(rule) && covers_kafka_port(rule))
}

/// A script as it affects one machine.
#[derive(PartialEq, Eq, Hash)]
struct ScriptRun {
    script: FileId,
    /// The script's remote hosts that are names of this machine.
    hosts: Vec<String>,
}

/// The firewall scripts of one machine.
#[derive(Default, PartialEq, Eq, Hash)]
struct MachineScripts {
    /// The scripts that are assumed to run on this machine.
    likely: Vec<ScriptRun>,
    /// The scripts that may be for another machine. They can open a port, but are not assumed to close one.
    possible: Vec<ScriptRun>,
}

impl MachineScripts {
    /// Returns the firewalls that are active after the scripts have run, or `None` if there are none.
    fn replay(&self, changes_by_script: &HashMap<FileId, ScriptFirewallChanges>) -> Option<Arc<[Firewall]>> {
        let steps_of = |runs: &[ScriptRun]| {
            let mut steps = Vec::new();
            for run in runs {
                let Some(changes) = changes_by_script.get(&run.script) else { continue };
                steps.extend(changes.steps_on_machine(&run.hosts));
            }
            steps
        };
        let mut steps =
            Vec::from_iter(steps_of(&self.possible).iter().filter_map(firewall_changes::as_uncertain));
        steps.extend(steps_of(&self.likely));

        let firewalls = replay::final_firewalls(&steps);
        (!firewalls.is_empty()).then(|| firewalls.into())
    }
}

//! Collects the side effects of deploying and starting each node, for the review of a change.
//!
//! These are the settings that pause a rollout, and the start commands that delete data or are not understood. With only one revision,
//! only the commands that delete data are collected.

mod commands;
mod data_dirs;
mod pod_commands;
mod unknown_commands;
mod variables;

use crate::platform::kubernetes::objects::KubernetesObjects;
use crate::shared::files::ansible_delivery::DeliveredItem;
use crate::shared::prelude::*;
use commands::NodeCommandReader;
use data_dirs::{
    erasure_by_removal, first_erasure, path_in_init_container, visible_dirs, visible_in_kafka_container,
    visible_on_host,
};
use kraftlint_model::diff::deploy_effects::{DataErasure, DeployEffects};
use pod_commands::PodWorkloads;

/// Fills in the [`DeployEffects`] of each node from its start commands and its Ansible tasks.
pub(crate) fn collect(reader: &Reader<'_>, model: &mut Model, objects: &KubernetesObjects) {
    let workloads = &PodWorkloads::new(&reader.sources, objects);
    for node_ref in Vec::from_iter(model.nodes.iter().map(|node| node.node_ref)) {
        // The effects are moved out of the node, so that they can be changed while the model is borrowed.
        let Some(node) = model.nodes.get_mut(node_ref) else { continue };
        let mut effects = std::mem::take(&mut node.deploy_effects);

        let Some(node) = model.node(node_ref) else { continue };
        NodeCommandReader { reader, model, workloads, node, effects: &mut effects }.read();
        add_ansible_effects(reader, model, node, &mut effects);

        let Some(node) = model.nodes.get_mut(node_ref) else { continue };
        node.deploy_effects = effects;
    }
}

/// Records the commands that delete a node's data each time that its container starts, which is a problem even without a change.
pub(crate) fn find_erasures_at_start(model: &mut Model) {
    let erasures =
        model.nodes.iter().filter_map(|node| Some((node.node_ref, erasure_at_start(model, node)?)));
    model.update_nodes(erasures.collect(), |node, erasure| {
        node.deploy_effects.erasure_at_start = Some(erasure)
    });
}

/// Returns the first command that deletes the node's data at each start, in an init container or else in Kafka's own container.
fn erasure_at_start(model: &Model, node: &Node) -> Option<DataErasure> {
    let process = model.process_of(node)?;
    let kafka_commands = commands_run_at_each_start(&process.started().script);
    if kafka_commands.is_empty() && process.init_containers.is_empty() {
        return None;
    }

    let data_dirs = model.data_dirs(node);
    for init in &process.init_containers {
        let init_commands = commands_run_at_each_start(init.actions());
        let dirs = visible_dirs(&data_dirs, |dir| path_in_init_container(process, init, dir));
        if let Some(erasure) = first_erasure(init_commands, &dirs) {
            return Some(erasure);
        }
    }
    first_erasure(kafka_commands, &visible_in_kafka_container(&data_dirs))
}

/// Returns the commands before the first one with which the script may end successfully.
///
/// The later ones may only run once, as after `[ -f meta.properties ] && exit 0`.
fn commands_run_at_each_start(script: &Script) -> &[Command] {
    let may_end_script = |command: &Command| {
        script::is_successful_end(command) || (command.program() == "exec" && command.is_conditional)
    };
    script.commands.split(may_end_script).next().unwrap_or_default()
}

/// Records whether the playbook for the node's host skips restarts, or has a task that deletes a data directory.
fn add_ansible_effects(reader: &Reader<'_>, model: &Model, node: &Node, effects: &mut DeployEffects) {
    let Some(deliveries) = node.host.as_ref().and_then(|host| reader.deliveries.get(&host.folder)) else {
        return;
    };
    let dirs = visible_on_host(model, node);
    let role = if node.is_controller() { "controller" } else { "broker" };

    for delivery in deliveries {
        for item in &delivery.items {
            match item {
                DeliveredItem::SkipsRestarts if delivery.role == role => effects.is_on_hold = true,
                DeliveredItem::Removal(folder) if effects.erasure.is_none() => {
                    effects.erasure = erasure_by_removal(folder.as_str(), folder.span(), &dirs);
                }
                _ => {}
            }
        }
    }
}

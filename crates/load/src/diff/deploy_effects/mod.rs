//! Collects the side effects of deploying and starting each node, for the review of a change.
//!
//! These are the settings that pause a rollout, and the start commands that delete data or are not understood. With only one revision,
//! only the commands that delete data are collected.

mod commands;
mod dirs;
mod pod_commands;
mod unknown;
mod variables;

use crate::platform::kubernetes::objects::KubernetesObjects;
use crate::shared::files::ansible_delivery::DeliveredItem;
use crate::shared::prelude::*;
use commands::NodeCommandReader;
use dirs::{erased_by, first_erasure, in_init_container, on_machine, seen};
use kraftlint_model::diff::deploy_effects::{DataErasure, DeployEffects};
use pod_commands::PodWorkloads;

pub(crate) fn collect(reader: &Reader<'_>, model: &mut Model, objects: &KubernetesObjects) {
    let workloads = &PodWorkloads::new(&reader.sources, objects);
    for at in Vec::from_iter(model.nodes.iter().map(|node| node.at)) {
        let Some(node) = model.nodes.get_mut(at) else { continue };
        let mut handling = std::mem::take(&mut node.handling);
        let Some(node) = model.node(at) else { continue };

        NodeCommandReader { reader, model, workloads, node, found: &mut handling }.read();
        add_tasks(reader, model, node, &mut handling);
        let Some(node) = model.nodes.get_mut(at) else { continue };
        node.handling = handling;
    }
}

/// This is a fault even without a change.
pub(crate) fn find_erasures_at_start(model: &mut Model) {
    let found = model.nodes.iter().filter_map(|node| Some((node.at, erasure_at_start(model, node)?)));
    model.update_nodes(found.collect(), |node, erasure| node.handling.erasure_at_start = Some(erasure));
}

fn erasure_at_start(model: &Model, node: &Node) -> Option<DataErasure> {
    let process = model.process_of(node)?;
    let own = at_each_start(&process.started().script);
    if own.is_empty() && process.preparations.is_empty() {
        return None;
    }

    let dirs = model.data_dirs(node);
    let by_init = process.preparations.iter().find_map(|init| {
        first_erasure(
            at_each_start(init.actions()),
            &seen(&dirs, |dir| in_init_container(process, init, dir)),
        )
    });
    by_init.or_else(|| first_erasure(own, &seen(&dirs, |dir| Some(dir.path.to_owned()))))
}

/// The commands before the first one with which the script may end well. It often does so if there is data already.
fn at_each_start(script: &Script) -> &[Command] {
    let may_end = |command: &Command| {
        script::ends_well(command) || command.program() == "exec" && command.is_conditional
    };
    script.commands.split(may_end).next().unwrap_or_default()
}

fn add_tasks(reader: &Reader<'_>, model: &Model, node: &Node, handling: &mut DeployEffects) {
    let Some(deliveries) = node.host.as_ref().and_then(|host| reader.deliveries.get(&host.folder)) else {
        return;
    };
    let dirs = on_machine(model, node);
    let role = if node.is_controller() { "controller" } else { "broker" };

    for delivery in deliveries {
        for item in &delivery.items {
            match item {
                DeliveredItem::SkipsRestarts if delivery.role == role => handling.is_on_hold = true,
                DeliveredItem::Removal(folder) if handling.erasure.is_none() => {
                    handling.erasure = erased_by(folder.as_str(), folder.span(), &dirs);
                }
                _ => {}
            }
        }
    }
}

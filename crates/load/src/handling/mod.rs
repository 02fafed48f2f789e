//! Collects how each node is deployed and started, for the review of a change.

mod commands;
mod dirs;
mod pod_commands;
mod unknown;
mod variables;

use crate::platform::kubernetes::objects::Objects;
use crate::shared::delivery::Item;
use crate::shared::prelude::*;
use commands::Commands;
use dirs::{erased_by, on_machine};
use model::handling::Handling;
use pod_commands::Workloads;

pub(crate) fn collect(reader: &Reader<'_>, model: &mut Model, objects: &Objects) {
    let workloads = &Workloads::new(&reader.sources, objects);
    for at in Vec::from_iter(model.nodes.iter().map(|node| node.at)) {
        let mut handling = std::mem::take(Handling::of_mut(model, at));
        let Some(node) = model.node(at) else { continue };

        Commands { reader, model, workloads, node, found: &mut handling }.read();
        add_tasks(reader, model, node, &mut handling);
        *Handling::of_mut(model, at) = handling;
    }
}

fn add_tasks(reader: &Reader<'_>, model: &Model, node: &Node, handling: &mut Handling) {
    let Some(deliveries) = node.host.as_ref().and_then(|host| reader.deliveries.get(&host.folder)) else {
        return;
    };
    let dirs = on_machine(model, node);
    let role = if node.is_controller() { "controller" } else { "broker" };

    for delivery in deliveries {
        for item in &delivery.items {
            match item {
                Item::SkipsRestarts if delivery.role == role => handling.is_on_hold = true,
                Item::Removal(folder) if handling.erasure.is_none() => {
                    handling.erasure = erased_by(folder.as_str(), folder.span(), &dirs);
                }
                _ => {}
            }
        }
    }
}

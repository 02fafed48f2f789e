//! Collects the inputs of a node from the files, values and tasks that Ansible delivers to its host.

use std::collections::BTreeMap;

use super::parts::{add_digests, add_file, add_value};
use super::paths::{is_non_server_file, paths_in_settings};
use super::starts;
use crate::diff::node_inputs::files::InputOpener;
use crate::shared::files::ansible_delivery::{AnsibleDelivery, DeliveredItem};
use crate::shared::prelude::*;
use kraftlint_model::diff::node_inputs::{
    ENCRYPTED_VARIABLES_PART, InputContent, InputPart, InputParts, TakesEffect,
};
use kraftlint_model::diff::subject::InputSubject;

/// Adds those `deliveries` to the host of `node` that affect the node.
pub(in crate::diff::node_inputs) fn add_inputs(
    opener: &InputOpener<'_>,
    node: &Node,
    deliveries: &[AnsibleDelivery],
    parts: &mut InputParts,
) {
    let filter = DeliveryFilter::new(&opener.reader.sources, node, deliveries);

    // The text of each systemd unit, followed by its drop-in files.
    let mut units: BTreeMap<&str, Vec<Text>> = BTreeMap::new();
    // Several tasks may use one encrypted variable, so these are deduplicated by their location.
    let mut encrypted = BTreeMap::new();
    for AnsibleDelivery { items, takes_effect, .. } in
        deliveries.iter().filter(|delivery| filter.affects_node(delivery))
    {
        for item in items {
            match item {
                DeliveredItem::Rendered { path, text } if path.ends_with(".service") => {
                    units.entry(path::file_name(path)).or_default().insert(0, text.clone());
                }
                DeliveredItem::Rendered { path, text } => match script::unit_of_drop_in(path) {
                    Some(unit) => units.entry(path::file_name(unit)).or_default().push(text.clone()),
                    None => {
                        add_file(parts, path, InputPart::new(InputContent::Text(text.clone()), *takes_effect))
                    }
                },
                DeliveredItem::Copied { path, source, variable } => {
                    let Some(file) = opener.open_part(source, node.anchor, *takes_effect) else { continue };
                    let referrers = Vec::from_iter(variable.clone());
                    add_file(parts, path, InputPart { referrers, ..file });
                }
                DeliveredItem::Value { name, value } => {
                    add_value(parts, InputSubject::field(name), value, *takes_effect)
                }
                DeliveredItem::Digests { subject: InputSubject::Other(ENCRYPTED_VARIABLES_PART), marks } => {
                    encrypted.extend(marks.iter().map(|digest| (digest.place, *digest)));
                }
                DeliveredItem::Digests { subject, marks } => {
                    add_digests(parts, subject.clone(), marks, *takes_effect)
                }
                DeliveredItem::Removal(_) | DeliveredItem::SkipsRestarts => {}
            }
        }
    }

    for unit_files in units.values() {
        starts::add_unit(parts, unit_files);
    }
    let encrypted = Vec::from_iter(encrypted.into_values());
    add_digests(parts, InputSubject::Other(ENCRYPTED_VARIABLES_PART), &encrypted, TakesEffect::Restart);
}

/// Decides which of the deliveries to a host affect one node there.
struct DeliveryFilter<'d> {
    /// The file that defines the node, and the template from which that was rendered.
    node_files: [FileId; 2],
    /// The Ansible role that sets up the node, if it is known.
    node_role: Option<&'d str>,
    /// The names of the files that the node's settings mention, without their folders.
    mentioned_files: HashSet<&'d str>,
}

impl<'d> DeliveryFilter<'d> {
    fn new(sources: &Sources, node: &'d Node, deliveries: &'d [AnsibleDelivery]) -> DeliveryFilter<'d> {
        let node_files = [node.anchor.file, sources.template_of(node.anchor.file)];
        let node_delivery = deliveries.iter().find(|delivery| node_files.contains(&delivery.source));
        DeliveryFilter {
            node_files,
            node_role: node_delivery.map(|delivery| delivery.role.as_str()),
            mentioned_files: paths_in_settings(node).map(path::file_name).collect(),
        }
    }

    /// Returns `true` if `delivery` is part of the node's setup, or writes a file that the node's settings mention.
    fn affects_node(&self, delivery: &AnsibleDelivery) -> bool {
        let written_files = || delivery.items.iter().filter_map(path_on_host);
        let is_node_setup = delivery.is_for_kafka || self.node_role.is_none_or(|role| role == delivery.role);
        // All variables of cp-ansible form one delivery, which must be kept even if its only file is for clients.
        let only_writes_non_server_file = !self.node_files.contains(&delivery.source)
            && written_files().count() == 1
            && written_files().all(is_non_server_file);

        if is_node_setup && !only_writes_non_server_file {
            return true;
        }
        written_files().any(|file| self.mentioned_files.contains(path::file_name(file)))
    }
}

fn path_on_host(item: &DeliveredItem) -> Option<&str> {
    match item {
        DeliveredItem::Rendered { path, .. } | DeliveredItem::Copied { path, .. } => Some(path),
        _ => None,
    }
}

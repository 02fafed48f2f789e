//! Which of the things that Ansible gives a host reach a node there.

use std::collections::BTreeMap;

use super::{add_file, add_marks, add_value, is_for_others, paths_of, starts};
use crate::diff::node_inputs::files::InputOpener;
use crate::shared::files::ansible_delivery::{AnsibleDelivery, DeliveredItem};
use crate::shared::prelude::*;
use kraftlint_model::diff::node_inputs::{ENCRYPTED, InputContent, InputPart, InputParts, TakesEffect};
use kraftlint_model::diff::subject::InputSubject;

pub(in crate::diff::node_inputs) fn add(
    opener: &InputOpener<'_>,
    node: &Node,
    deliveries: &[AnsibleDelivery],
    parts: &mut InputParts,
) {
    let sources = [node.anchor.file, opener.reader.sources.template_of(node.anchor.file)];
    let own_role = deliveries.iter().find(|one| sources.contains(&one.source)).map(|one| &one.role);
    let named: HashSet<&str> = paths_of(node).map(path::file_name).collect();
    let reaches_node = |delivery: &&AnsibleDelivery| {
        let files = || delivery.items.iter().filter_map(path_of);
        let is_own = delivery.is_for_kafka || own_role.is_none_or(|role| *role == delivery.role);
        // All variables of cp-ansible are one delivery.
        let is_for_others =
            !sources.contains(&delivery.source) && files().count() == 1 && files().all(is_for_others);
        (is_own && !is_for_others) || files().any(|file| named.contains(path::file_name(file)))
    };

    let mut units: BTreeMap<&str, Vec<Text>> = BTreeMap::new();
    let mut encrypted = BTreeMap::new();
    for AnsibleDelivery { items, takes, .. } in deliveries.iter().filter(reaches_node) {
        for item in items {
            match item {
                DeliveredItem::Rendered { path, text } if path.ends_with(".service") => {
                    units.entry(path::file_name(path)).or_default().insert(0, text.clone());
                }
                DeliveredItem::Rendered { path, text } => match script::unit_of_drop_in(path) {
                    Some(unit) => units.entry(path::file_name(unit)).or_default().push(text.clone()),
                    None => add_file(parts, path, InputPart::new(InputContent::Text(text.clone()), *takes)),
                },
                DeliveredItem::Copied { path, source, variable } => {
                    if let Some(file) = opener.part(source, node.anchor, *takes) {
                        add_file(
                            parts,
                            path,
                            InputPart { referrers: Vec::from_iter(variable.clone()), ..file },
                        );
                    }
                }
                DeliveredItem::Value { name, value } => {
                    add_value(parts, InputSubject::field(name), value, *takes)
                }
                DeliveredItem::Marks { subject: InputSubject::Other(ENCRYPTED), marks } => {
                    encrypted.extend(marks.iter().map(|mark| (mark.place, *mark)));
                }
                DeliveredItem::Marks { subject, marks } => add_marks(parts, subject.clone(), marks, *takes),
                DeliveredItem::Removal(_) | DeliveredItem::SkipsRestarts => {}
            }
        }
    }

    units.values().for_each(|texts| starts::add_unit(parts, texts));
    add_marks(
        parts,
        InputSubject::Other(ENCRYPTED),
        &Vec::from_iter(encrypted.into_values()),
        TakesEffect::Restart,
    );
}

fn path_of(item: &DeliveredItem) -> Option<&str> {
    match item {
        DeliveredItem::Rendered { path, .. } | DeliveredItem::Copied { path, .. } => Some(path),
        _ => None,
    }
}

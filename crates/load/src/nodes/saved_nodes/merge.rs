//! Completes a node of the model with its saved `server.properties`.
//!
//! The saved file may be older than the other files, and must not hide an edit in them. So what they say for certain stays. A
//! difference in a key of the founding checks is reported, and the saved values are then judged in a view of their own.

use crate::shared::prelude::*;
use kraftlint_model::snapshots::nodes::{FOUNDING_KEYS, SnapshotDifference, SnapshotView};

pub(super) fn complete(model: &mut Model, at: NodeRef, saved: Node, view: SnapshotView) {
    let Some(node) = model.nodes.get_mut(at) else { return };
    let mut differences = Vec::new();
    match node.member {
        Some(_) => fill_resource(node, &saved),
        None if view == SnapshotView::Saved => overwrite(node, &saved),
        None => differences = fill_node(node, &saved),
    }
    node.files.extend(saved.files);
    node.is_finished = true;
    model.finished.differences.extend(differences);
}

/// What an operator adds is right, and not the user's to change. So only the values of the resource are filled in.
fn fill_resource(node: &mut Node, saved: &Node) {
    let kept =
        node.settings.iter().filter(|own| own.origin == SettingOrigin::Image || !is_left_unset(own, saved));
    node.settings = kept.cloned().collect();

    for setting in saved.settings.iter() {
        let is_open = match node.settings.get(setting.key()) {
            Some(own) => own.origin != SettingOrigin::Image && own.value.known().is_none(),
            None => node.incomplete.is_some() && setting.key() == "message.max.bytes",
        };
        if is_open {
            node.settings.set(setting.clone());
        }
    }
    node.forget_answers();
}

fn fill_node(node: &mut Node, saved: &Node) -> Vec<SnapshotDifference> {
    let differences = Vec::from_iter(FOUNDING_KEYS.iter().filter_map(|key| difference(node, saved, key)));

    let kept = node.settings.iter().filter(|own| stays(node, own, saved));
    let mut settings: KafkaSettings = kept.cloned().collect();
    for setting in saved.settings.iter() {
        let key = setting.key();
        let is_open = !node.is_complete() || node.settings.get(key).is_some();
        if is_open && settings.get(key).is_none() {
            settings.set(setting.clone());
        }
    }

    finish(node, settings);
    differences
}

/// Only the options of the start command stay, because they are not in the file.
fn overwrite(node: &mut Node, saved: &Node) {
    let mut settings: KafkaSettings = saved.settings.iter().cloned().collect();
    for option in
        node.settings.iter().filter(|own| own.origin == SettingOrigin::Override && is_certain(node, own))
    {
        settings.set(option.clone());
    }
    node.anchor = saved.anchor;
    finish(node, settings);
}

fn finish(node: &mut Node, settings: KafkaSettings) {
    node.replace_settings(settings);
    (node.incomplete, node.never_added, node.is_written_by_script) = (None, &[], false);
    (node.unknown_image, node.image_known) = (None, true);
}

fn stays(node: &Node, own: &Setting, saved: &Node) -> bool {
    match saved.settings.get(own.key()) {
        Some(other) => is_certain(node, own) || is_same(own, other),
        // Whatever makes the file may have dropped it. An unknown image may not even take the variable for a setting.
        None => {
            let is_passed =
                own.origin == SettingOrigin::Override || (node.is_complete() && !is_left_unset(own, saved));
            is_passed || (is_certain(node, own) && FOUNDING_KEYS.contains(&own.key()))
        }
    }
}

/// An unknown value of a founding key may have been empty, or not for this node.
fn is_left_unset(own: &Setting, saved: &Node) -> bool {
    own.value.known().is_none()
        && FOUNDING_KEYS.contains(&own.key())
        && saved.settings.get(own.key()).is_none()
}

/// Has the user written this value for the node? A file may be the draft that a script edits.
fn is_certain(node: &Node, own: &Setting) -> bool {
    let is_final = match own.origin {
        SettingOrigin::Image => false,
        SettingOrigin::File => node.incomplete.is_none(),
        SettingOrigin::Environment | SettingOrigin::EnvFile | SettingOrigin::Override => true,
    };
    is_final && own.value.known().is_some()
}

fn is_same(own: &Setting, other: &Setting) -> bool {
    own.value.as_str().trim() == other.value.as_str().trim()
}

fn difference(node: &Node, saved: &Node, key: &'static str) -> Option<SnapshotDifference> {
    let other = saved.settings.get(key);
    let written = match node.settings.get(key) {
        // An option of the start command is not in the file.
        Some(own) if own.origin == SettingOrigin::Override || !is_certain(node, own) => return None,
        Some(own) if other.is_some_and(|other| is_same(own, other)) => return None,
        Some(own) => own.value.span(),
        None if other.is_some() && node.is_complete() => node.anchor,
        None => return None,
    };
    let saved = other.map_or(saved.anchor, |other| other.value.span());
    Some(SnapshotDifference { node: node.at, key, written, saved })
}

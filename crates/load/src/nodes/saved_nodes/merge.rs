//! Completes a node of the model with the `server.properties` that was saved from the running node.
//!
//! The saved file may be older than the source files, and must not hide an edit in them. So the values that are certain in the source
//! files stay. A difference in one of the [`CORE_KEYS`] is reported, and the saved values are then checked separately, in
//! [`SnapshotView::Saved`].

use super::saved::SavedNode;
use crate::shared::prelude::*;
use crate::shared::properties::standalone;
use kraftlint_knowledge::kafka::cluster_id::IdValue;
use kraftlint_model::compose::stage::StageKind;
use kraftlint_model::snapshots::nodes::{CORE_KEYS, SnapshotDifference, SnapshotView};

/// Merges the settings of `saved` into the node `node_ref`, adds the saved file to its files, and marks it as completed.
///
/// Outside [`SnapshotView::Saved`], the differences in the [`CORE_KEYS`] are recorded too, except for an operator's node.
pub(super) fn complete_node(model: &mut Model, node_ref: NodeRef, saved: &Node, view: SnapshotView) {
    let Some(node) = model.nodes.get_mut(node_ref) else { return };
    if node.operator_member.is_some() {
        fill_operator_node(node, saved);
    } else if view == SnapshotView::Saved {
        overwrite_settings(node, saved);
    } else {
        model
            .snapshots
            .differences
            .extend(CORE_KEYS.iter().filter_map(|key| find_difference(node, saved, key)));
        fill_unknown_settings(node, saved);
    }
    node.files.extend(&saved.files);
    node.is_completed_by_snapshot = true;
}

/// Fills in the unknown settings and cluster id of the node `node_ref` from `saved`, which is the same service in another stage.
///
/// The stages may differ on purpose, so no difference is recorded. A stage with an overlay that differs from the copy is left as it is.
pub(super) fn complete_counterpart(model: &mut Model, node_ref: NodeRef, saved: &SavedNode) {
    let stage = model.node(node_ref).and_then(|node| model.stage_of(node.process));
    let has_overlay = stage.is_some_and(|stage| stage.kind == StageKind::Trial);
    let Some(node) = model.nodes.get_mut(node_ref) else { return };
    if let Some(server) = &saved.server {
        if has_overlay && CORE_KEYS.iter().any(|key| find_difference(node, server, key).is_some()) {
            return;
        }
        fill_unknown_settings(node, server);
        node.files.extend(&server.files);
        node.is_completed_by_snapshot = true;
    }

    let has_cluster_id = node.cluster_ids.iter().any(|id| matches!(id.value, IdValue::Known(_)));
    if !has_cluster_id && node.id() == saved.id() {
        for meta in &saved.meta_files {
            standalone::add_meta(node, meta.clone());
        }
    }
}

/// Fills in the unknown values that come from an operator's resource. The user cannot change what the operator adds, so that stays.
fn fill_operator_node(node: &mut Node, saved: &Node) {
    let kept = node
        .settings
        .iter()
        .filter(|setting| setting.origin == SettingOrigin::Image || !turned_out_unset(setting, saved));
    node.settings = kept.cloned().collect();

    for saved_setting in saved.settings.iter() {
        let is_unknown = match node.settings.get(saved_setting.key()) {
            Some(setting) => setting.origin != SettingOrigin::Image && setting.value.known_str().is_none(),
            // Of the keys that an incomplete resource does not show, only the message size limit is taken over.
            None => node.settings_gap.is_some() && saved_setting.key() == "message.max.bytes",
        };
        if is_unknown {
            node.settings.set(saved_setting.clone());
        }
    }
    node.clear_cache();
}

/// Replaces the uncertain settings of `node` with the saved ones. An incomplete node also gets the saved keys that it lacks.
fn fill_unknown_settings(node: &mut Node, saved: &Node) {
    let kept = node.settings.iter().filter(|setting| keeps_setting(node, setting, saved));
    let mut settings: KafkaSettings = kept.cloned().collect();
    for saved_setting in saved.settings.iter() {
        let key = saved_setting.key();
        let may_have_key = !node.is_complete() || node.settings.get(key).is_some();
        if may_have_key && settings.get(key).is_none() {
            settings.set(saved_setting.clone());
        }
    }
    set_complete_settings(node, settings);
}

/// Replaces all settings of `node` with the saved ones. Only the `--override` arguments stay, because they are not in the file.
///
/// The node's anchor moves to the saved file.
fn overwrite_settings(node: &mut Node, saved: &Node) {
    let mut settings: KafkaSettings = saved.settings.iter().cloned().collect();
    for setting in node.settings.iter() {
        if setting.origin == SettingOrigin::Override && is_certain(node, setting) {
            settings.set(setting.clone());
        }
    }
    node.anchor = saved.anchor;
    set_complete_settings(node, settings);
}

/// Gives `node` its final `settings`, and clears everything that marks them as incomplete or guessed.
fn set_complete_settings(node: &mut Node, settings: KafkaSettings) {
    node.replace_settings(settings);
    node.settings_gap = None;
    node.keys_never_added_by_installer = &[];
    node.is_written_by_script = false;
    node.unknown_image_span = None;
    node.is_image_known = true;
}

/// Returns `true` if a `setting` from the source files stays, whatever the saved file has for its key.
fn keeps_setting(node: &Node, setting: &Setting, saved: &Node) -> bool {
    if let Some(saved_setting) = saved.settings.get(setting.key()) {
        return is_certain(node, setting) || has_same_value(setting, saved_setting);
    }

    // The saved file lacks the key. If the node is incomplete, an unknown script or image may have dropped the setting.
    let reaches_kafka = setting.origin == SettingOrigin::Override
        || (node.is_complete() && !turned_out_unset(setting, saved));
    reaches_kafka || (is_certain(node, setting) && CORE_KEYS.contains(&setting.key()))
}

/// Returns `true` if `setting` is one of the [`CORE_KEYS`], has an unknown value and is missing from the saved file. The value was
/// probably empty, or not meant for this node.
fn turned_out_unset(setting: &Setting, saved: &Node) -> bool {
    setting.value.known_str().is_none()
        && CORE_KEYS.contains(&setting.key())
        && saved.settings.get(setting.key()).is_none()
}

/// Returns `true` if the user has written a known value for the node. The file of an incomplete node may be a draft that a script edits.
fn is_certain(node: &Node, setting: &Setting) -> bool {
    let is_final = match setting.origin {
        SettingOrigin::Image => false,
        SettingOrigin::File => node.settings_gap.is_none(),
        SettingOrigin::Environment | SettingOrigin::EnvFile | SettingOrigin::Override => true,
    };
    is_final && setting.value.known_str().is_some()
}

fn has_same_value(setting: &Setting, other: &Setting) -> bool {
    setting.value.as_str().trim() == other.value.as_str().trim()
}

/// Returns the difference if the source files and the saved file certainly disagree about `key`.
fn find_difference(node: &Node, saved: &Node, key: &'static str) -> Option<SnapshotDifference> {
    let saved_setting = saved.settings.get(key);
    let source_span = match node.settings.get(key) {
        // An `--override` argument is not in the saved file.
        Some(setting) if setting.origin == SettingOrigin::Override || !is_certain(node, setting) => {
            return None;
        }
        Some(setting) if saved_setting.is_some_and(|other| has_same_value(setting, other)) => return None,
        Some(setting) => setting.value.span(),
        None if saved_setting.is_some() && node.is_complete() => node.anchor,
        None => return None,
    };
    let saved_span = saved_setting.map_or(saved.anchor, |setting| setting.value.span());
    Some(SnapshotDifference { node: node.node_ref, key, written: source_span, saved: saved_span })
}

//! Records the assumption that a node runs with settings that only stand in for an unread file. Because of this doubt, such
//! settings give at most warnings, and never make a check hold.

use crate::shared::files::assumed::ProvisionalSettings;
use crate::shared::prelude::*;
use crate::shared::search::name_uses::NameSearch;
use kraftlint_model::DoubtAspect;
use kraftlint_model::uncertainty::doubts::{Doubt, DoubtTarget, DoubtedClaim, Doubts};

/// The keys that decide what a node is, and thus what its other settings mean. A doubt about one of them applies to all settings.
const DEFINING_KEYS: [&str; 3] =
    ["process.roles", "controller.quorum.voters", "controller.quorum.bootstrap.servers"];

/// Adds the doubts for each container with provisional settings, unless a snapshot shows its real settings.
pub(super) fn find(search: &NameSearch<'_>, doubts: &mut Doubts) {
    let settings_by_process = &search.reader.assumed.provisional;
    if settings_by_process.is_empty() {
        return;
    }
    for node in search.model.nodes.iter().filter(|node| !node.is_completed_by_snapshot) {
        if let Some(provisional) = node.process.and_then(|process| settings_by_process.get(&process)) {
            add_doubts(node, provisional, doubts);
        }
    }
}

/// Records that each provisional setting of `node` may differ.
fn add_doubts(node: &Node, provisional: &ProvisionalSettings, doubts: &mut Doubts) {
    let gets_files = Doubt::assumed(DoubtedClaim::NodeGetsFiles, provisional.assumption.clone());
    let may_differ = Doubt {
        about: DoubtedClaim::Aspect(DoubtAspect::Settings),
        place: Some(provisional.place),
        ..gets_files.clone()
    };

    let mut node_doubts = Vec::new();
    let is_provisional =
        |setting: &&Setting| !matches!(setting.origin, SettingOrigin::Image | SettingOrigin::Override);
    for key in node.settings.iter().filter(is_provisional).map(Setting::key) {
        node_doubts.push(may_differ.clone().with_subject(Some(key)));
        let subject = if DEFINING_KEYS.contains(&key) { None } else { Some(key) };
        node_doubts.push(gets_files.clone().with_subject(subject));
    }
    doubts.add_all(node_doubts, [DoubtTarget::Node(node.node_ref)]);
}

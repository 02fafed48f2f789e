//! Records the assumption that a node runs with settings that only stand in for an unread file. Such settings give at most warnings,
//! and never make a check hold.

use crate::shared::files::assumed::ProvisionalSettings;
use crate::shared::prelude::*;
use crate::shared::search::name_uses::NameSearch;
use kraftlint_model::uncertainty::doubts::{Doubt, DoubtTarget, DoubtedClaim, Doubts};
use kraftlint_model::{Clusters, DoubtAspect};

/// The keys that decide what a node is, and thus what its other settings mean. A doubt about one of them applies to all settings.
const DEFINING_KEYS: [&str; 3] =
    ["process.roles", "controller.quorum.voters", "controller.quorum.bootstrap.servers"];

pub(super) fn find(search: &NameSearch<'_>, _: &Clusters, doubts: &mut Doubts) {
    let all = &search.reader.assumed.provisional;
    if all.is_empty() {
        return;
    }
    for node in search.model.nodes.iter().filter(|node| !node.is_completed_by_snapshot) {
        for provisional in node.process.and_then(|at| all.get(&at)).into_iter().flatten() {
            add_doubts(node, provisional, doubts);
        }
    }
}

fn add_doubts(node: &Node, provisional: &ProvisionalSettings, doubts: &mut Doubts) {
    let placed = Doubt::assumed(DoubtedClaim::NodeGetsFiles, provisional.assumption.clone());
    let may_differ = Doubt {
        about: DoubtedClaim::Aspect(DoubtAspect::Settings),
        place: Some(provisional.place),
        ..placed.clone()
    };

    let mut own = Vec::new();
    for key in provisional_keys(node, provisional) {
        own.push(may_differ.clone().with_subject(Some(key)));
        own.push(placed.clone().with_subject(Some(key).filter(|key| !DEFINING_KEYS.contains(key))));
    }
    doubts.add_all(own, [DoubtTarget::Node(node.node_ref)]);
    doubts.add(
        Doubt { about: DoubtedClaim::ExampleIsLiteral, ..placed.clone() },
        provisional.file.map(DoubtTarget::File),
    );
    doubts.add(placed, provisional.file.map(DoubtTarget::File));
}

fn provisional_keys<'n>(node: &'n Node, provisional: &ProvisionalSettings) -> Vec<&'n str> {
    let is_provisional = |setting: &&Setting| match provisional.file {
        Some(file) => setting.name.file() == file,
        None => !matches!(setting.origin, SettingOrigin::Image | SettingOrigin::Override),
    };
    let has_id = node.cluster_ids.iter().any(|id| Some(id.span.file) == provisional.file);
    let settings = node.settings.iter().filter(is_provisional).map(Setting::key);
    settings.chain(has_id.then_some("cluster.id")).collect()
}

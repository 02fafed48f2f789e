//! Works out from which stage of a Compose project, such as `prod` or `test`, the files of running nodes were saved.

use std::cmp::Reverse;
use std::collections::BTreeMap;

use super::saved::SavedNode;
use crate::shared::prelude::*;
use kraftlint_knowledge::kafka::cluster_id::IdValue;
use kraftlint_model::compose::stage::StageKind;

/// Returns the `nodes` that are in no stage, or in a stage from which the nodes were saved. Different stages have nodes of the same names.
///
/// These are the stages after which a saved folder is named, or else the stage that is most like the saved nodes.
pub(super) fn nodes_of_saved_stages(
    model: &Model,
    nodes: &[NodeRef],
    saved_nodes: &[SavedNode],
) -> Vec<NodeRef> {
    let scores = score_stages(model, nodes, saved_nodes);
    let names_saved_folder =
        |stage: &&str| saved_nodes.iter().any(|saved| saved.name.split('/').any(|part| part == *stage));
    let mut stages = Vec::from_iter(scores.keys().copied().filter(names_saved_folder));
    if stages.is_empty() {
        // `max_by_key` returns the last maximum, so `rev` makes the first name win a tie.
        stages.extend(scores.iter().rev().max_by_key(|(_, score)| **score).map(|(stage, _)| *stage));
    }

    let is_in_stages =
        |node: &&Node| model.stage_of(node.process).is_none_or(|stage| stages.contains(&stage.name.as_str()));
    nodes
        .iter()
        .filter_map(|node_ref| model.node(*node_ref))
        .filter(is_in_stages)
        .map(|node| node.node_ref)
        .collect()
}

/// Maps each of the `matches` to the same service in the other stage that its saved files fill in.
///
/// Saved files do not show whether an assumed base runs alone. So they apply to that base, and to its most similar trial stage.
pub(super) fn counterparts(
    model: &Model,
    nodes: &[NodeRef],
    saved_nodes: &[SavedNode],
    matches: &[Option<NodeRef>],
) -> HashMap<NodeRef, NodeRef> {
    let matched: HashSet<NodeRef> = matches.iter().flatten().copied().collect();
    let mut by_service = Groups::default();
    for node in nodes.iter().filter_map(|node_ref| model.node(*node_ref)) {
        if let Some((stage, process)) = model.stage_of(node.process).zip(model.process_of(node))
            && stage.kind != StageKind::Ordinary
        {
            by_service.add((stage.first_project, process.name.as_str()), (node.node_ref, stage));
        }
    }

    let scores = score_stages(model, nodes, saved_nodes);
    let mut counterparts = HashMap::default();
    for service in by_service.into_values() {
        let (saved, mut others): (Vec<_>, Vec<_>) =
            service.into_iter().partition(|(node, _)| matched.contains(node));
        others.retain(|(_, other)| saved.iter().all(|(_, stage)| stage.kind != other.kind));
        let best =
            others.iter().max_by_key(|(_, stage)| (scores.get(stage.name.as_str()), Reverse(&stage.name)));
        counterparts.extend(saved.first().zip(best).map(|((node, _), (other, _))| (*node, *other)));
    }
    counterparts
}

/// How similar a stage is to the saved nodes. The derived order compares the fields from first to last.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
struct StageScore {
    /// The number of settings and cluster ids in the stage's nodes that a saved node also has.
    shared_values: usize,
    is_production: bool,
}

/// Returns the score of each stage of the `nodes`, by its name.
fn score_stages<'m>(
    model: &'m Model,
    nodes: &[NodeRef],
    saved_nodes: &[SavedNode],
) -> BTreeMap<&'m str, StageScore> {
    let mut saved_values: HashSet<(&str, &str)> = HashSet::default();
    for saved in saved_nodes {
        saved_values.extend(saved.server.iter().flat_map(keys_and_values));
        let cluster_ids = saved.meta_files.iter().filter_map(|meta| meta.cluster_id.as_ref());
        saved_values.extend(cluster_ids.map(|id| ("cluster.id", id.as_str())));
    }

    let mut scores = BTreeMap::new();
    for node in nodes.iter().filter_map(|node_ref| model.node(*node_ref)) {
        let Some(stage) = model.stage_of(node.process) else { continue };
        let cluster_ids = node.cluster_ids.iter().filter_map(|id| match &id.value {
            IdValue::Known(id) => Some(("cluster.id", id.as_str())),
            _ => None,
        });
        let score = scores
            .entry(stage.name.as_str())
            .or_insert(StageScore { shared_values: 0, is_production: stage.is_production() });
        score.shared_values +=
            keys_and_values(node).chain(cluster_ids).filter(|pair| saved_values.contains(pair)).count();
    }
    scores
}

fn keys_and_values(node: &Node) -> impl Iterator<Item = (&str, &str)> {
    node.settings.iter().map(|setting| (setting.key(), setting.value.as_str()))
}

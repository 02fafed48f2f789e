//! Records the assumption that a value is final, although something that kraftlint did not follow may replace it.

use std::cell::LazyCell;

use super::settings::no_other_settings;
use super::start_variables::{find_values_set_by_missing_env_files, find_values_set_by_start_scripts};
use crate::shared::prelude::*;
use crate::uncertainty::doubts::collector::{DoubtCollector, DoubtReach};
use kraftlint_model::uncertainty::doubts::{Doubt, DoubtTarget, DoubtedClaim, DoubtedProgram, Doubts};
use kraftlint_model::{UnreadKind, cluster_by_node};

/// The commands with which scripts and templates edit a file.
const EDITORS: [&str; 5] = ["sed ", "perl ", "awk ", "crudini ", "tee -a"];

pub(super) fn find(collector: &mut DoubtCollector<'_>) {
    find_values_replaced_by_overlays(collector.model, &mut collector.doubts);
    find_values_set_by_start_scripts(collector.search, &mut collector.doubts);
    find_values_set_by_missing_env_files(collector.search, &mut collector.doubts);
    find_edits_by_unread_files(collector);
}

/// Adds a doubt about the values that Kustomize overlays replace. Such a value stays known, because the base may also be applied on its
/// own, and a change to it may then lose data.
fn find_values_replaced_by_overlays(model: &Model, doubts: &mut Doubts) {
    let text = "kraftlint assumes that you apply the file as it is, but Kustomize replaces a value here. Add \
        --render to check the result.";
    doubts.add(
        Doubt::assumed(DoubtedClaim::AsWritten, text),
        model.replaced_values.iter().copied().map(DoubtTarget::Text),
    );
}

/// Adds doubts about the nodes whose property file an unread file edits. For example, a Terraform template may complete the file of a
/// machine image on each machine.
fn find_edits_by_unread_files(collector: &mut DoubtCollector<'_>) {
    let DoubtCollector { reader, model, search, clusters, .. } = *collector;
    let unread = model
        .unread_deployments
        .iter()
        .filter(|unread| matches!(unread.kind, UnreadKind::Template | UnreadKind::Settings));
    let node_clusters = LazyCell::new(|| cluster_by_node(clusters, model));

    for file in unread.map(|unread| unread.span.file) {
        let (name, code) = (reader.sources.name(file), reader.code(file));
        let has_in_code = |word: &str| {
            let mut starts = code.as_str().match_indices(word).map(|(offset, _)| offset);
            starts.any(|offset| search.is_in_effect(Span::new(file, offset..offset + word.len())))
        };
        let appends = has_in_code(">>") && code.as_str().split(">>").skip(1).any(may_name_settings);
        if !appends && !EDITORS.into_iter().any(has_in_code) {
            continue;
        }

        let has_edited_file = |node: &&Node| {
            node.process.is_none() && has_in_code(path::file_name(reader.sources.name(node.anchor.file)))
        };
        for node in
            collector.nodes_near(&DoubtReach::All, Span::new(file, 0..0)).into_iter().filter(has_edited_file)
        {
            if !collector.budget.spend_steps(code.as_str().len()) {
                return;
            }
            let doubts = &mut collector.doubts;
            let why = format!("{} changes its file and was not read", path::file_name(name));
            let changed = node.settings.iter().filter(|setting| has_in_code(setting.key()));
            let text = format!("kraftlint assumes that {node} keeps this value, but {why}.");
            let values = changed.map(|setting| DoubtTarget::Text(setting.value.place()));
            doubts.add(Doubt::assumed(DoubtedClaim::AsWritten, text), values);
            doubts.add(
                no_other_settings(DoubtedProgram::Node(node.node_ref), &node.name, &why),
                [DoubtTarget::Node(node.node_ref)],
            );

            // If the id or the quorum is edited, the file may be the basis for several nodes.
            if ["node.id", "broker.id", "controller.quorum."].into_iter().any(has_in_code) {
                let text = format!("kraftlint assumes that {node} runs on one machine only, but {why}.");
                let cluster = node_clusters.get(node.node_ref).copied().flatten().map(DoubtTarget::Cluster);
                doubts.add(Doubt::assumed(DoubtedClaim::AllNodes { is_likely: false }, text), cluster);
            }
        }
    }
}

/// Returns `true` if the first word of `text`, which follows a `>>`, may be a node's property file, and not a log or a report.
fn may_name_settings(text: &str) -> bool {
    let file = text.split_whitespace().next().unwrap_or_default().trim_matches(['"', '\'', ';']);
    !matches!(by_name::extension(file), "csv" | "log" | "md" | "out" | "tsv" | "txt")
}

//! Records the assumption that a value is final, although something that kraftlint did not follow may replace it.

use std::cell::LazyCell;

use super::settings::no_other_settings;
use super::start_variables::{find_values_set_by_missing_env_files, find_values_set_by_start_scripts};
use crate::shared::prelude::*;
use crate::shared::search::name_uses::NameSearch;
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
        let code = reader.code(file);
        let editor = UnreadEditor { search, file, code: code.as_str() };
        if !editor.edits_files() {
            continue;
        }

        let why = format!("{} changes its file and was not read", path::file_name(reader.sources.name(file)));
        for node in collector.nodes_near(&DoubtReach::All, Span::new(file, 0..0)) {
            let is_edited =
                node.process.is_none() && editor.uses(path::file_name(reader.sources.name(node.anchor.file)));
            if !is_edited {
                continue;
            }
            if !collector.budget.spend_steps(editor.code.len()) {
                return;
            }
            add_setting_doubts(node, &editor, &why, &mut collector.doubts);

            // If the id or the quorum is edited, the file may be the basis for several nodes.
            if ["node.id", "broker.id", "controller.quorum."].into_iter().any(|key| editor.uses(key)) {
                let text = format!("kraftlint assumes that {node} runs on one machine only, but {why}.");
                let cluster = node_clusters.get(node.node_ref).copied().flatten().map(DoubtTarget::Cluster);
                collector
                    .doubts
                    .add(Doubt::assumed(DoubtedClaim::AllNodes { is_likely: false }, text), cluster);
            }
        }
    }
}

/// Records the assumptions that `node` keeps the value of each key that `editor` names, and gains no other settings.
fn add_setting_doubts(node: &Node, editor: &UnreadEditor<'_, '_>, why: &str, doubts: &mut Doubts) {
    let changed = node.settings.iter().filter(|setting| editor.uses(setting.key()));
    let text = format!("kraftlint assumes that {node} keeps this value, but {why}.");
    let values = changed.map(|setting| DoubtTarget::Text(setting.value.place()));
    doubts.add(Doubt::assumed(DoubtedClaim::AsWritten, text), values);
    doubts.add(
        no_other_settings(DoubtedProgram::Node(node.node_ref), &node.name, why),
        [DoubtTarget::Node(node.node_ref)],
    );
}

/// An unread script or template, which may edit the property file of a node.
struct UnreadEditor<'a, 'c> {
    search: &'a NameSearch<'a>,
    file: FileId,
    /// The [code](Reader::code) of the file.
    code: &'c str,
}

impl UnreadEditor<'_, '_> {
    /// Returns `true` if the code has `word` in a place where it has an effect.
    fn uses(&self, word: &str) -> bool {
        let mut starts = self.code.match_indices(word).map(|(offset, _)| offset);
        starts.any(|offset| self.search.is_in_effect(Span::new(self.file, offset..offset + word.len())))
    }

    /// Returns `true` if the code appends to a file that may have settings, or runs one of the [`EDITORS`].
    fn edits_files(&self) -> bool {
        let appends = self.uses(">>") && self.code.split(">>").skip(1).any(may_name_settings);
        appends || EDITORS.into_iter().any(|editor| self.uses(editor))
    }
}

/// Returns `true` if the first word of `text`, which follows a `>>`, may be a node's property file, and not a log or a report.
fn may_name_settings(text: &str) -> bool {
    let file = text.split_whitespace().next().unwrap_or_default().trim_matches(['"', '\'', ';']);
    !matches!(by_name::extension(file), "csv" | "log" | "md" | "out" | "tsv" | "txt")
}

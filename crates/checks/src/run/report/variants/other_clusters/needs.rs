//! The changes that a finding asks for, in a form that can be compared between clusters.

use super::blocks::{block_around, block_of, line_around};
use super::users::VariantsByFile;
use crate::base::advice::new_lines::{SampleEntry, written};
use crate::base::finding::advice::NewValues;
use crate::base::prelude::*;
use crate::base::survey::{NeededAction, NeededChange, NeededChanges, SharedMistake};
use crate::base::wording::set_key::KeySpelling;

/// What each cluster needs because of `findings`.
pub(crate) fn needs_of_all(cx: &Context<'_>, findings: &[&Finding]) -> NeededChanges {
    let (mut all, users) = (NeededChanges::default(), VariantsByFile::new(cx.model));
    for finding in findings {
        let mut needs = vec![need_of_mark(finding)];
        needs.extend(finding.fixes.iter().flat_map(|fix| &fix.edits).map(|edit| need_of_edit(cx, edit)));
        needs.extend(finding.new_values().flat_map(|new| needs_of_values(cx, new)));

        let slip = slip_of_finding(cx, finding);
        for cluster in clusters_of_finding(cx, finding) {
            needs.iter().for_each(|need| all.insert(cluster, need));
            all.of_clusters.insert((cluster, slip.clone()));
        }
        for variant in users.of_finding(cx, finding) {
            all.of_variants.insert((variant.name.clone(), slip.clone()));
        }
    }
    all
}

/// What the finding corrects, as other clusters would have it. Theirs may have the same advice, but no fix.
pub(super) fn slip_of_finding(cx: &Context<'_>, finding: &Finding) -> SharedMistake {
    let mut new_values = Vec::from_iter(advised_values(finding).cloned());
    if new_values.is_empty() {
        new_values.extend(fixed_values(finding).cloned());
    }
    SharedMistake { code: finding.code, place: cx.sources.origin(need_of_mark(finding).place), new_values }
}

/// The values that its advice and its fixes write.
pub(crate) fn new_values(finding: &Finding) -> Vec<String> {
    advised_values(finding).chain(fixed_values(finding)).cloned().collect()
}

fn advised_values(finding: &Finding) -> impl Iterator<Item = &String> {
    finding.new_values().flat_map(|new| &new.values).map(|(_, value)| value)
}

fn fixed_values(finding: &Finding) -> impl Iterator<Item = &String> {
    finding.fixes.iter().filter_map(|fix| fix.edits.first()).map(|edit| &edit.replacement)
}

/// The clusters with nodes that a finding is about. A fault may split one in two.
pub(super) fn clusters_of_finding(cx: &Context<'_>, finding: &Finding) -> Vec<ClusterRef> {
    let of_nodes = finding.nodes.iter().filter_map(|at| cx.cluster_of(cx.model.node(*at)?));
    let mut all = distinct(of_nodes.chain(finding.cluster));
    all.retain(|at| cx.cluster_at(*at).is_some_and(|cluster| !cluster.nodes.is_empty()));

    // A client with a wrong address is in no cluster, and is probably meant for one that it is deployed with.
    match client_process(cx, finding) {
        Some(client) if all.is_empty() => {
            distinct(cx.model.nodes_of(client.deployment).filter_map(|node| cx.cluster_of(node)))
        }
        _ => all,
    }
}

/// The container of the client that a finding is about.
pub(super) fn client_process(cx: &Context<'_>, finding: &Finding) -> Option<ProcessRef> {
    cx.model.clients.get(finding.client?)?.process
}

/// The need to correct the line that the finding marks.
pub(super) fn need_of_mark(finding: &Finding) -> NeededChange {
    let place = finding.causes().first().copied().or(finding.to_change).unwrap_or(finding.primary.span);
    NeededChange { place, action: NeededAction::Correct(finding.code) }
}

/// The need behind one edit of a fix.
pub(super) fn need_of_edit(cx: &Context<'_>, edit: &Edit) -> NeededChange {
    let write = |place| NeededChange { place, action: NeededAction::Write(edit.replacement.clone()) };
    if !edit.span.is_empty() {
        return write(edit.span);
    }
    if !edit.replacement.contains('\n') {
        return write(line_around(cx.sources, edit.span));
    }

    let lines = Vec::from_iter(edit.replacement.lines().filter(|line| !line.trim().is_empty()));
    let depth = lines.first().map_or(0, |first| first.len() - first.trim_start().len());
    let action = NeededAction::Add(lines.into_iter().map(name_and_value).collect());
    NeededChange { place: block_around(cx.sources, edit.span, depth), action }
}

/// The same for `KEY: "1"` and `- KEY=1`, because each cluster may write its variables in another way.
fn name_and_value(line: &str) -> (String, String) {
    let (name, value) = line.split_once([':', '=']).unwrap_or((line, ""));
    let name = name.rsplit([' ', '"', '\'']).next().unwrap_or(name);
    (name.to_owned(), value.trim_matches([' ', '"', '\'', '\\']).to_owned())
}

/// What pasting the lines of this advice would change, on each node that it is for.
pub(super) fn needs_of_values(cx: &Context<'_>, new: &NewValues) -> Vec<NeededChange> {
    let mut needs = Vec::new();
    for node in addressed_nodes(cx, new) {
        needs.extend(new.values.iter().filter_map(|(key, value)| need_of_setting(cx, node, key, value)));
    }
    needs
}

/// The nodes that should get the values, starting with the one that the advice was worded for.
pub(super) fn addressed_nodes<'m>(cx: &Context<'m>, new: &NewValues) -> Vec<&'m Node> {
    let Some(first) = cx.model.node(new.node) else { return Vec::new() };
    let mut nodes = vec![first];
    if new.is_for_several() {
        nodes.extend(cx.cluster_around(first).into_iter().filter(|node| *node != first && new.is_for(node)));
    }
    nodes
}

fn need_of_setting(cx: &Context<'_>, node: &Node, key: &str, value: &str) -> Option<NeededChange> {
    let spelling = KeySpelling::of(cx, node, key);
    let Some(setting) = written(node, key) else {
        let place = block_of(cx.sources, SampleEntry::of_node(cx, node)?.name);
        return Some(NeededChange {
            place,
            action: NeededAction::Add(vec![name_and_value(&spelling.line(value))]),
        });
    };

    // A script may write the setting from a variable, whose line is then the one to replace.
    let variable = cx.process_of(node).and_then(|process| process.variable(&spelling.name));
    let name = variable.map_or(&setting.name, |variable| &variable.name);
    Some(NeededChange { place: name.span(), action: NeededAction::Write(value.to_owned()) })
}

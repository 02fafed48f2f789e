//! Which stage a finding is about, and whether its overlay is the file to change.

use crate::base::prelude::*;
use kraftlint_model::compose::stage::Stage;

/// The stage that a finding is about.
pub(crate) fn stage_of<'m>(cx: &Context<'m>, finding: &Finding) -> Option<&'m Stage> {
    let stages = &cx.model.compose.stages;
    if stages.by_project.is_empty() {
        return None;
    }
    let node = finding.culprits().first().or(finding.nodes.first()).and_then(|at| cx.model.node(*at));
    let process =
        node.and_then(|node| node.process).or_else(|| cx.model.clients.get(finding.client?)?.process);
    cx.model
        .stage_of(process)
        .or_else(|| stages.by_project.get(stages.cluster_projects.get(&finding.cluster?)?))
}

/// If an overlay replaces a variable of the other nodes, it is the overlay that lacks a line. The base may be right by itself.
pub(super) fn keep_off_base(cx: &Context<'_>, finding: &mut Finding) -> Option<String> {
    let node = cx.model.node(*finding.culprits().first()?)?;
    let project = cx
        .model
        .deployment_of(node.process)
        .filter(|one| one.files.len() > 1 && cx.model.variant_of(node).is_none())?;
    let is_edited = |value: &Text| {
        finding.fixes.iter().flat_map(|fix| &fix.edits).any(|edit| value.place().contains(edit.span))
    };
    let own = cx
        .model
        .process_of(node)?
        .environment
        .iter()
        .find(|one| one.value.as_ref().is_some_and(is_edited))?;

    let base = own.name.file();
    let mut of_peers = project.processes.iter().filter_map(|process| process.variable(own.name.as_str()));
    let replaced =
        of_peers.find(|one| one.name.file() != base && one.overrides.iter().any(|old| old.file == base))?;
    if !finding.is_founding() && finding.assessment.blame.is_none() {
        return None;
    }
    finding.fixes.clear();
    Some(format!(
        "Make the change in {}, which sets {} for the other nodes.",
        cx.sources.name(replaced.name.file()),
        own.name
    ))
}

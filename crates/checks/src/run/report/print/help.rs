//! The help of a finding: its advice in the words of the platform, then the precaution.

use std::borrow::Cow;
use std::cell::OnceCell;

use super::names::for_workload;
use crate::base::advice::existing_data::{self, NEW_SHARED_NODE_ID, SHARED_NODE_ID};
use crate::base::diagnostic::HelpPart;
use crate::base::prelude::*;
use crate::base::wording;
use crate::base::wording::bitnami_keys::key_in_values;
use crate::run::report::merge::{MergedFindings, numbered_node};
use kraftlint_model::diff::change;
use kraftlint_model::mention::unmarked;

/// The earlier node of each node, if there are two revisions. They are only paired when a help asks.
#[derive(Default)]
pub(super) struct EarlierNodes(OnceCell<HashMap<NodeRef, NodeRef>>);

impl EarlierNodes {
    /// Does the change bring this fault, so that no node has run with it?
    fn is_new_fault(&self, cx: &Context<'_>, finding: &Finding) -> bool {
        let Some(before) = cx.running else { return false };
        let earlier = self.0.get_or_init(|| {
            change::pair_nodes(&before.model, cx.model)
                .into_iter()
                .map(|(new, old)| (new, old.node_ref))
                .collect()
        });
        let mut old_nodes = finding.nodes.iter().filter_map(|at| earlier.get(at));
        !old_nodes.any(|old| before.health.has_any(*old, &[finding.code]))
    }
}

/// Do all pods or hosts get the same advice?
pub(super) fn is_same_for_all(cx: &Context<'_>, fault: &MergedFindings) -> bool {
    if fault.copies.iter().all(|copy| copy.advice == fault.first.advice) {
        return true;
    }
    let general = |finding: &Finding| {
        let (help, _) = print(cx, finding);
        Some(unmarked(&for_workload(cx.model, &help, numbered_node(cx.model, finding)?)).into_owned())
    };
    let first = general(&fault.first);
    fault.copies.iter().all(|copy| general(copy) == first)
}

/// Adds what a rule cannot know.
pub(super) fn complete(
    cx: &Context<'_>,
    fault: &mut MergedFindings,
    is_same_for_all: bool,
    earlier: &EarlierNodes,
) {
    let finding = &mut fault.first;
    finding.advice.extend(key_in_values(cx.model, finding).map(Advice::from));
    finding.precaution = finding.precaution.take().or_else(|| existing_data::precaution(cx.model, finding));
    if finding.precaution == Some(SHARED_NODE_ID) && earlier.is_new_fault(cx, finding) {
        finding.precaution = Some(NEW_SHARED_NODE_ID.into());
    }
    if finding.precaution.as_ref().is_some_and(existing_data::stops_node) {
        let nodes = finding.nodes.iter().filter_map(|at| cx.model.node(*at));
        finding.advice.extend(wording::old_disks::retain_claims(cx.model, nodes).map(Advice::from));
    }

    if !is_same_for_all && let Some(node) = numbered_node(cx.model, finding) {
        let what = if node.host.is_some() { "values" } else { "name and id" };
        finding.advice.push(
            format!("This example is for {node}; each of the other nodes needs its own {what}.").into(),
        );
    }
}

pub(super) fn print(cx: &Context<'_>, finding: &Finding) -> (Cow<'static, str>, Vec<HelpPart>) {
    if let ([Advice::Text(only)], None) = (finding.advice.as_slice(), &finding.precaution) {
        return (only.clone(), Vec::new());
    }

    let precaution =
        finding.precaution.as_ref().map(|own| own.advice(finding.code, is_known_to_run(cx, finding)));
    let all = finding.advice.iter().chain(&precaution);
    let mut parts = Vec::from_iter(all.flat_map(|advice| wording::word(cx, advice)));
    parts.retain(|part| !matches!(part, HelpPart::Text(text) if text.is_empty()));
    (HelpPart::join(&parts).into(), parts)
}

/// An earlier revision or a saved state shows that the cluster runs.
fn is_known_to_run(cx: &Context<'_>, finding: &Finding) -> bool {
    let of_node = || cx.cluster_of(cx.model.node(*finding.nodes.first()?)?);
    let cluster = finding.cluster.or_else(of_node).and_then(|at| cx.cluster_at(at));
    cx.running.is_some() || cluster.is_some_and(|cluster| cluster.state.is_some())
}

//! Moves a finding to the line that it is blamed on.

use crate::base::diagnostic::{BlamedMistakes, Label};
use crate::base::prelude::*;

/// The rule's own primary label stays as a related one, so that comments and baselines still know the finding.
pub(super) fn move_label(cx: &Context<'_>, finding: &mut Finding) {
    let Some(blame) = finding.assessment.blame.as_deref_mut() else { return };
    let mut labels = std::mem::take(&mut blame.labels).into_iter();
    let Some(first) = labels.next() else { return };

    let line = |span: Span| cx.sources.line(cx.sources.origin(span));
    let is_there = |label: &Label, span: Span| {
        line(label.span) == line(span) && (label.span.contains(span) || span.contains(label.span))
    };
    if !is_there(&finding.primary, first.span) {
        finding.related.retain(|label| !is_there(label, first.span));
        let old = std::mem::replace(&mut finding.primary, first);
        finding.identity.fingerprint_file.get_or_insert(cx.sources.origin(old.span).file);
        finding.related.insert(0, old);
    }

    let mut marked = HashSet::from_iter(finding.labels().map(|(label, _)| line(label.span)));
    finding.related.extend(labels.filter(|label| marked.insert(line(label.span))));
}

pub(super) fn print(cx: &Context<'_>, finding: &Finding) -> Option<Box<BlamedMistakes>> {
    let blame = finding.assessment.blame.as_deref()?;
    let nodes = blame.nodes.iter().filter_map(|at| Some(cx.model.node(*at)?.name.clone()));
    Some(Box::new(BlamedMistakes {
        causes: blame.causes.clone(),
        nodes: nodes.collect(),
        is_founding: finding.is_founding(),
    }))
}

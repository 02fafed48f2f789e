//! Cause and consequence: hides findings that only follow from another one, as `hidden-by` on their rules' pages says.

use super::joined_lines;
use crate::base::diagnostic::code::{Cause, Code, Near};
use crate::base::prelude::*;
use reading::source::Sources;

/// Takes out the findings that only follow from others, and returns them.
pub(crate) fn silence(found: &mut Sink, sources: &Sources) -> Sink {
    let mut hidden = Sink::new();
    // A finding never hides a more severe one: that would turn a failing check into a passing one.
    for severity in [Severity::Info, Severity::Warning, Severity::Error] {
        hidden.extend(hide(found, sources, severity));
    }
    hidden.extend(found.extract_if(.., |finding| finding.hidden_by.is_some()));
    joined_lines::keep_causes(found, sources);
    hidden
}

/// Those of the `hidden` findings that no selected rule hides.
pub(crate) fn uncover(mut hidden: Sink, found: &[Finding], cx: &Context<'_>) -> Sink {
    if found.iter().all(|finding| cx.is_selected(finding)) {
        return Sink::new();
    }
    hidden.retain(|one| {
        cx.is_selected(one) && one.hidden_by.is_some_and(|cause| !cx.settings_for(one).wants(cause))
    });
    if hidden.is_empty() {
        return hidden;
    }

    let mut selected = Vec::from_iter(found.iter().filter(|finding| cx.is_selected(finding)).cloned());
    selected.extend(hidden.into_iter().map(|finding| Finding {
        is_uncovered: true,
        hidden_by: None,
        ..finding
    }));
    silence(&mut selected, cx.sources);
    selected.retain(|finding| finding.is_uncovered);
    selected
}

/// Takes out the findings of this severity that follow from one that is at least as severe.
fn hide(found: &mut Sink, sources: &Sources, severity: Severity) -> Sink {
    // Only the findings that can hide another one matter.
    let causes = found.iter().filter(|d| d.severity == severity).flat_map(|d| d.code.meta().hidden_by);
    let causes = HashSet::from_iter(causes.map(|cause| cause.code));

    // Each place of a rule, with the slips that its findings there are blamed on.
    let mut known: HashMap<(Code, Place), HashSet<Option<Span>>> = HashMap::default();
    for finding in found.iter().filter(|d| causes.contains(&d.code) && d.severity >= severity) {
        for near in [Near::Line, Near::Cluster, Near::Key, Near::Node] {
            for place in places(finding, near, sources) {
                known.entry((finding.code, place)).or_default().insert(finding.causes().first().copied());
            }
        }
        for slip in finding.causes() {
            known.entry((finding.code, Place::Slip(*slip))).or_default();
        }
    }

    let follows = |finding: &Finding, &Cause { code, near, .. }: &Cause| {
        let mut there =
            places(finding, near, sources).into_iter().filter_map(|place| known.get(&(code, place)));
        let is_far = matches!(near, Near::Cluster);
        if finding.causes().is_empty() {
            // If it followed from a known slip elsewhere, it would be blamed on that.
            let needs_no_slip = is_far && !finding.code.meta().follows_from.is_empty();
            return there.any(|slips| !needs_no_slip || slips.contains(&None));
        }

        // A second slip is a second finding.
        let has_same_slips =
            finding.causes().iter().all(|slip| known.contains_key(&(code, Place::Slip(*slip))));
        has_same_slips || !is_far && there.any(|slips| slips.contains(&None))
    };
    let is_hidden = |finding: &mut Finding| {
        let cause = finding.code.meta().hidden_by.iter().find(|cause| follows(finding, cause));
        cause.inspect(|cause| finding.hidden_by = Some(cause.code)).is_some()
    };
    found.extract_if(.., |finding| finding.severity == severity && is_hidden(finding)).collect()
}

/// What two findings can have in common.
#[derive(PartialEq, Eq, Hash)]
enum Place {
    Line((FileId, usize)),
    Cluster(ClusterRef),
    Key(Owner, String),
    Node(NodeRef),
    Slip(Span),
}

fn places(finding: &Finding, near: Near, sources: &Sources) -> Vec<Place> {
    let nodes = finding.nodes.iter().copied().map(Place::Node);
    match (near, finding.keys.first()) {
        (Near::Line, _) => vec![Place::Line(sources.line(finding.primary.span))],
        (Near::Cluster, _) => Vec::from_iter(finding.cluster.map(Place::Cluster)),
        (Near::Key, Some(key)) => owners(finding).map(|owner| Place::Key(owner, key.clone())).collect(),
        (Near::Key, None) => Vec::new(),
        (Near::Node, _) => nodes.collect(),
        (Near::Subject, _) => nodes.take(1).collect(),
    }
}

/// Whose key it is.
#[derive(Clone, Copy, PartialEq, Eq, Hash)]
pub(super) enum Owner {
    Node(NodeRef),
    File(FileId),
}

/// The nodes of a finding, or its file if it is about a client.
pub(super) fn owners(d: &Finding) -> impl Iterator<Item = Owner> {
    let file = d.nodes.is_empty().then_some(Owner::File(d.primary.span.file));
    d.nodes.iter().copied().map(Owner::Node).chain(file)
}

/// Adds what the checks of an operator have found. They know better than a general check that reports the same rule on one of their lines.
pub(crate) fn prefer(mut own: Sink, found: &mut Sink, sources: &Sources) {
    let line = |code: Code, span: Span| (code, sources.line(span));
    let lines: HashSet<_> =
        own.iter().flat_map(|d| d.labels().map(|(label, _)| line(d.code, label.span))).collect();
    found.retain(|d| lines.is_empty() || !lines.contains(&line(d.code, d.primary.span)));
    found.append(&mut own);
}

/// Adds the `fallbacks` whose lines have no error or warning yet.
pub(crate) fn fall_back(mut fallbacks: Sink, found: &mut Sink, sources: &Sources) {
    if fallbacks.is_empty() {
        return;
    }
    let faults = found.iter().filter(|d| d.severity > Severity::Info);
    let lines: HashSet<_> = faults.map(|d| sources.line(d.primary.span)).collect();
    fallbacks.retain(|d| !d.labels().any(|(label, _)| lines.contains(&sources.line(label.span))));
    found.append(&mut fallbacks);
}

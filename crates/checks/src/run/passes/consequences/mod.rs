//! Cause and consequence: marks the findings that only follow from another one. They stay in the list until `choose.rs` hides them.

pub(crate) mod garbled;

use crate::base::diagnostic::code::{Code, HidingCondition, HidingRule};
use crate::base::prelude::*;
use kraftlint_reading::source::Sources;

/// Marks what `hidden-by` on the pages of the rules says.
pub(crate) fn mark(found: &mut [Finding], sources: &Sources) {
    // A finding never hides a more severe one: that would turn a failing check into a passing one.
    for severity in [Severity::Info, Severity::Warning, Severity::Error] {
        mark_severity(found, sources, severity);
    }
}

/// Marks the findings of this severity that follow from one that is at least as severe.
fn mark_severity(found: &mut [Finding], sources: &Sources, severity: Severity) {
    // Only the findings that can hide another one matter.
    let causes =
        found.iter().filter(|d| d.current_severity() == severity).flat_map(|d| d.code.meta().hidden_by);
    let causes = HashSet::from_iter(causes.map(|cause| cause.code));

    // Each place of a rule, with the slips that its findings there are blamed on.
    let mut known: HashMap<(Code, Place), HashSet<Option<Span>>> = HashMap::default();
    for finding in found.iter().filter(|d| {
        causes.contains(&d.code) && d.current_severity() >= severity && !d.assessment.hides_nothing
    }) {
        for near in
            [HidingCondition::Line, HidingCondition::Cluster, HidingCondition::Key, HidingCondition::Node]
        {
            for place in places(finding, near, sources) {
                known.entry((finding.code, place)).or_default().insert(finding.causes().first().copied());
            }
        }
        for slip in finding.causes() {
            known.entry((finding.code, Place::Slip(*slip))).or_default();
        }
    }

    let follows = |finding: &Finding, &HidingRule { code, near, .. }: &HidingRule| {
        let mut there =
            places(finding, near, sources).into_iter().filter_map(|place| known.get(&(code, place)));
        let is_far = matches!(near, HidingCondition::Cluster);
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
    for finding in found.iter_mut().filter(|finding| finding.current_severity() == severity) {
        let causes = finding.code.meta().hidden_by.iter().filter(|cause| follows(finding, cause));
        let rules = Vec::from_iter(causes.map(|cause| cause.code));
        finding.assessment.hidden_by.splice(..0, rules);
    }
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

fn places(finding: &Finding, near: HidingCondition, sources: &Sources) -> Vec<Place> {
    let nodes = finding.nodes.iter().copied().map(Place::Node);
    match (near, finding.keys.first()) {
        (HidingCondition::Line, _) => vec![Place::Line(sources.line(finding.primary.span))],
        (HidingCondition::Cluster, _) => Vec::from_iter(finding.cluster.map(Place::Cluster)),
        (HidingCondition::Key, Some(key)) => {
            owners(finding).map(|owner| Place::Key(owner, key.clone())).collect()
        }
        (HidingCondition::Key, None) => Vec::new(),
        (HidingCondition::Node, _) => nodes.collect(),
        (HidingCondition::Subject, _) => nodes.take(1).collect(),
    }
}

/// Whose key it is.
#[derive(Clone, Copy, PartialEq, Eq, Hash)]
enum Owner {
    Node(NodeRef),
    File(FileId),
}

/// The nodes of a finding, or its file if it is about a client.
fn owners(d: &Finding) -> impl Iterator<Item = Owner> {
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
    let faults = found.iter().filter(|d| d.is_serious());
    let lines: HashSet<_> = faults.map(|d| sources.line(d.primary.span)).collect();
    fallbacks.retain(|d| !d.labels().any(|(label, _)| lines.contains(&sources.line(label.span))));
    found.append(&mut fallbacks);
}

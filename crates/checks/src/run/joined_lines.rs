//! Two lines that became one spoil one setting and lose another. Only that cause is reported.
//! The same goes for a list that was not joined, or that a line break cuts short.

use std::cmp::Reverse;

use crate::base::prelude::*;
use reading::source::Sources;

/// The place in a template that joins the lines, for the nodes of one cluster.
type Cause = (Span, Option<ClusterRef>);

/// Drops what follows from joined lines. If that is an error, the cause takes over its rule, so that a log
/// with Kafka's complaint still leads to it.
pub(super) fn keep_causes(found: &mut Sink, sources: &Sources) {
    let mut by_line = HashMap::default();
    let mut by_key: HashMap<NodeRef, HashMap<String, Cause>> = HashMap::default();
    for finding in found.iter() {
        let Some(line) = finding.joined_line else { continue };
        let cause = (finding.primary.span, finding.cluster);
        by_line.entry(sources.line(line)).or_insert(cause);
        let Some(node) = finding.nodes.first() else { continue };
        by_key.entry(*node).or_default().extend(finding.keys.iter().map(|key| (key.clone(), cause)));
    }
    if by_line.is_empty() {
        return;
    }

    let on_line = |finding: &Finding| by_line.get(&sources.line(finding.primary.span));
    let mut errors: HashMap<Cause, Finding> = HashMap::default();
    for finding in std::mem::take(found) {
        let cause = on_line(&finding).or_else(|| about_key(&finding, &by_key));
        let (Some(cause), None, None) = (cause, finding.joined_line, &finding.policy) else {
            found.push(finding);
            continue;
        };

        let rank =
            |one: &Finding| (one.effect == Effect::RefusesStart, on_line(one).is_some(), Reverse(one.code));
        let is_worst = errors.get(cause).is_none_or(|other| rank(&finding) > rank(other));
        if finding.severity == Severity::Error && is_worst {
            errors.insert(*cause, finding);
        }
    }

    for finding in found.iter_mut().filter(|finding| finding.joined_line.is_some()) {
        let Some(error) = errors.get(&(finding.primary.span, finding.cluster)) else { continue };
        finding.code = error.code;
        finding.severity = error.severity;
        finding.effect = error.effect;
        finding.refused_by = error.refused_by;
        finding.keys.retain(|key| !error.keys.contains(key));
        finding.keys.splice(..0, error.keys.iter().cloned());
    }
}

/// What has joined one of the keys of `finding` on one of its nodes.
fn about_key<'c>(
    finding: &Finding,
    by_key: &'c HashMap<NodeRef, HashMap<String, Cause>>,
) -> Option<&'c Cause> {
    let mut joined = finding.nodes.iter().filter_map(|node| by_key.get(node));
    joined.find_map(|causes| finding.keys.iter().find_map(|key| causes.get(key)))
}

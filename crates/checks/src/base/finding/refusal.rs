//! Faults that only some releases reject: decides how certain a finding is, and reports each fault once.
//!
//! Each check names the releases that refuse to start. Whether that is an error, a warning or not worth reporting depends on the releases
//! that the node may run, and on the other findings in the same place.

use crate::base::diagnostic::{Code, Effect, RefusedBy, Severity};
use crate::base::finding::Finding;
use kraftlint_knowledge::kafka::version::VersionSet;
use kraftlint_model::{Client, Model, Node};
use kraftlint_reading::hash::HashMap;
use kraftlint_reading::sort::StableSort as _;

/// A finding that stops the releases in `refusing`: an error if the node can only run these, a warning if it may run others too, and `None`
/// if it cannot run any of them.
pub(crate) fn refusal(node: &Node, refusing: VersionSet, by: RefusedBy, finding: Finding) -> Option<Finding> {
    let hit = node.versions.and(refusing);
    if hit.is_empty() {
        return None;
    }
    let mut finding = finding.node(node).effect(Effect::RefusesStart, Some(by));
    finding.impact.refused_in = hit;
    Some(finding.severity(if node.versions.is_subset_of(hit) { Severity::Error } else { Severity::Warning }))
}

/// Like [`refusal`], but for a client; `index` is its position in the model.
pub(crate) fn refusal_of_client(
    index: usize,
    client: &Client,
    refusing: VersionSet,
    mut finding: Finding,
) -> Option<Finding> {
    let hit = client.releases().and(refusing);
    if hit.is_empty() {
        return None;
    }
    finding.client = Some(index);
    finding.impact.refused_in = hit;
    // A placeholder would be rejected, but someone will fill it in before the client starts.
    finding.assessment.quiet |= finding.keys.iter().any(|key| client.is_left_to_fill_in(key));
    let severity = if client.releases().is_subset_of(hit) { Severity::Error } else { Severity::Warning };
    // A hint stays a hint.
    let severity = severity.min(finding.severity);
    Some(finding.effect(Effect::RefusesStart, Some(RefusedBy::Client)).severity(severity))
}

/// Reports each fault once, even if releases name it differently, and drops faults that only matter to releases hardly anyone runs.
pub(crate) fn settle(found: &mut Vec<Finding>, model: &Model) {
    let mut places: HashMap<_, Vec<usize>> = HashMap::default();
    let by_release = |d: &Finding| !d.assessment.quiet && !d.impact.refused_in.is_empty();
    for (i, d) in found.iter().enumerate().filter(|(_, d)| by_release(d)) {
        let node = d.nodes.first().copied();
        places.entry((d.code, d.primary.span, node, d.client)).or_default().push(i);
    }
    let mut settled: HashMap<usize, Settled> = HashMap::default();
    for ((code, _, node, client), mut all) in places {
        let node = node.and_then(|at| model.node(at));
        let client = client.and_then(|c| model.clients.get(c));
        let Some(versions) = client.map(|c| c.releases()).or_else(|| Some(node?.versions)) else { continue };
        let weight = |i: &usize| found.get(*i).map(|d| (d.severity, d.impact.refused_in.iter().count()));
        all.order_by_key(|i| (std::cmp::Reverse(weight(i)), *i));
        // If one release rejects both, they are two separate faults.
        let mut kept: Vec<(usize, VersionSet)> = Vec::new();
        for i in all {
            let Some(refusing) = found.get(i).map(|d| d.impact.refused_in) else { continue };
            match kept.iter_mut().find(|(_, by)| !by.intersects(refusing)) {
                Some((_, by)) => {
                    *by = by.or(refusing);
                    settled.insert(i, Settled::Dropped);
                }
                None => kept.push((i, refusing)),
            }
        }
        for (i, refusing) in kept {
            let is_known = node.is_some_and(|n| n.is_release_stated() && n.versions != VersionSet::all());
            // Nothing says which library a container has, not even --kafka-version, so a recent one counts.
            let is_past = client.is_some_and(|c| c.versions.is_empty())
                && refusing.is_subset_of(VersionSet::before((3, 9, 0)));
            let verdict = if versions.is_subset_of(refusing) {
                let alone = found.get(i).is_some_and(|d| d.impact.refused_in == refusing);
                if alone { Settled::AsFound } else { Settled::Sure }
            } else if is_past || node.is_some_and(Node::is_before_3_0) || !is_known && is_odd(refusing) {
                Settled::Dropped
            } else if code == Code::KL505
                && client.is_some()
                && versions == VersionSet::all()
                && !VersionSet::since((3, 9, 0)).is_subset_of(refusing)
            {
                Settled::ByLibrary(refusing)
            } else {
                Settled::Perhaps(refusing)
            };
            settled.insert(i, verdict);
        }
    }
    let mut at = 0..;
    found.retain_mut(|d| match at.next().and_then(|i| settled.get(&i)) {
        Some(Settled::Dropped) => false,
        Some(Settled::Sure) => {
            d.raise(d.code.meta().severity);
            true
        }
        Some(Settled::Perhaps(refusing)) => {
            d.assessment.only_in = Some(*refusing);
            true
        }
        Some(Settled::ByLibrary(refusing)) => {
            d.assessment.only_in = Some(*refusing);
            // The client's library is probably none of the releases that refuse it.
            d.lower(Severity::Info, "");
            true
        }
        Some(Settled::AsFound) | None => true,
    });
}

/// What happens to a finding.
enum Settled {
    /// Another finding covers it, or it does not matter.
    Dropped,
    /// Every release that may run refuses to start for this reason.
    AsFound,
    /// Every release that may run refuses to start, though for different reasons.
    Sure,
    /// Only these releases refuse to start, so the message names them.
    Perhaps(VersionSet),
    /// The same for the value of a client, if nothing says which release its library has, and a recent one would do. That is only worth a hint.
    ByLibrary(VersionSet),
}

/// If the release is unknown, a fault that affects a single release or only very old ones is not worth reporting.
fn is_odd(refusing: VersionSet) -> bool {
    refusing.is_single() || refusing.is_subset_of(VersionSet::before((3, 3, 0)))
}

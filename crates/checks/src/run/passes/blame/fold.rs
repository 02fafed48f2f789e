//! Of the findings of one slip, the worst leads, and the others become its notes.

use std::cmp::Reverse;

use crate::base::diagnostic::Diagnostic;
use crate::base::prelude::*;

/// Higher leads.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
struct Rank {
    severity: Severity,
    stops_node: bool,
    is_founding: bool,
    /// Its message starts from the node to change.
    is_about_culprit: bool,
    code: Reverse<Code>,
}

fn rank(finding: &Diagnostic) -> Rank {
    let blamed = finding.blamed.as_deref();
    Rank {
        severity: finding.severity,
        stops_node: finding.effect == Effect::RefusesStart,
        is_founding: blamed.is_some_and(|blamed| blamed.is_founding),
        is_about_culprit: blamed.is_some_and(|blamed| blamed.nodes.first() == finding.nodes.first()),
        code: Reverse(finding.code),
    }
}

fn causes(finding: &Diagnostic) -> &[Span] {
    finding.blamed.as_ref().map_or(&[], |blamed| &blamed.causes)
}

/// The findings that lead, in their order.
pub(crate) fn fold(all: Vec<Diagnostic>) -> Vec<Diagnostic> {
    if all.iter().all(|finding| causes(finding).is_empty()) {
        return all;
    }
    let mut ranked = Vec::from_iter(all.into_iter().enumerate());
    ranked.order_by_key(|(_, finding)| Reverse(rank(finding)));

    let mut leaders: Vec<(usize, Diagnostic)> = Vec::new();
    let mut leader_of: HashMap<Span, usize> = HashMap::default();
    for (position, finding) in ranked {
        let own = causes(&finding);
        if own.iter().all(|cause| leader_of.contains_key(cause))
            && let Some((_, leader)) = own.first().and_then(|cause| leaders.get_mut(*leader_of.get(cause)?))
        {
            leader.notes.push(finding);
            continue;
        }

        for cause in own {
            leader_of.entry(*cause).or_insert(leaders.len());
        }
        leaders.push((position, finding));
    }

    leaders.order_by_key(|(position, _)| *position);
    leaders.into_iter().map(|(_, leader)| leader).collect()
}

/// The slips that the user has accepted, each with the worst finding for which they did.
pub(crate) struct AcceptedMistakes(HashMap<Span, Rank>);

impl AcceptedMistakes {
    pub(crate) fn new<'d>(findings: impl Iterator<Item = &'d Diagnostic>) -> AcceptedMistakes {
        let mut worst = HashMap::default();
        for finding in findings {
            for cause in causes(finding) {
                let known = worst.entry(*cause).or_insert(rank(finding));
                *known = rank(finding).max(*known);
            }
        }
        AcceptedMistakes(worst)
    }

    /// Would it be a note on an accepted finding?
    pub(crate) fn has_leader_of(&self, finding: &Diagnostic) -> bool {
        self.has_all(finding, |accepted| accepted >= rank(finding))
    }

    /// Is its slip accepted, under whichever rule? Accepting a warning accepts no error.
    pub(crate) fn has_slip_of(&self, finding: &Diagnostic) -> bool {
        self.has_all(finding, |accepted| accepted.severity >= finding.severity)
    }

    fn has_all(&self, finding: &Diagnostic, is_enough: impl Fn(Rank) -> bool) -> bool {
        let own = causes(finding);
        !own.is_empty() && own.iter().all(|cause| self.0.get(cause).is_some_and(|rank| is_enough(*rank)))
    }
}

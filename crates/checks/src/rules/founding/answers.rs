//! Puts findings and proofs together into six answers for each cluster.

use std::collections::BTreeSet;

use super::proof::{Lack, LooseLimits, Missing, Proof, Proven, Reliance, Subject};
use super::{
    cluster_id, controller_listener, controller_port, guard, loose_limits, message_sizes, node_ids, voters,
};
use crate::report::{Answer, FoundingCheck, Status};
use crate::rules::files::partly_seen::reported::Reported;
use crate::rules::prelude::*;
use model::{Clusters, Doubt};
use reading::parallel;

struct Row {
    check: FoundingCheck,
    is_broken_by: fn(&Finding) -> bool,
    prove: fn(&Subject<'_>) -> Proof,
    relies_on: Reliance,
}

macro_rules! row {
    ($check:ident, $file:ident) => {
        Row {
            check: FoundingCheck::$check,
            is_broken_by: $file::is_broken_by,
            prove: $file::prove,
            relies_on: $file::RELIES_ON,
        }
    };
}

const CHECKS: [Row; 6] = [
    row!(NodeIds, node_ids),
    row!(Voters, voters),
    row!(ClusterId, cluster_id),
    row!(ControllerPort, controller_port),
    row!(MessageSizes, message_sizes),
    row!(ControllerListener, controller_listener),
];

/// Does it report a fault that one of the six checks is about?
pub(crate) fn is_founding(finding: &Finding) -> bool {
    CHECKS.iter().any(|row| (row.is_broken_by)(finding))
}

/// The rules and places of the errors and warnings that break each check.
pub(crate) struct Faults(HashMap<(ClusterRef, FoundingCheck), Vec<(Code, Span)>>);

impl Faults {
    pub(crate) fn among(cx: &Context<'_>, found: &[Finding]) -> Faults {
        let mut faults: HashMap<_, Vec<_>> = HashMap::default();
        for finding in found.iter().filter(|finding| finding.severity > Severity::Info) {
            for row in CHECKS.iter().filter(|row| (row.is_broken_by)(finding)) {
                for cluster in clusters_of(cx, finding) {
                    faults
                        .entry((cluster, row.check))
                        .or_default()
                        .push((finding.code, finding.primary.span));
                }
            }
        }
        for own in faults.values_mut() {
            own.order_by_key(|(code, span)| (*code, cx.sources.name(span.file), span.start));
        }
        Faults(faults)
    }
}

fn clusters_of(cx: &Context<'_>, finding: &Finding) -> BTreeSet<ClusterRef> {
    let nodes = finding.nodes.iter().filter_map(|at| cx.model.node(*at));
    nodes.filter_map(|node| cx.cluster_of(node)).chain(finding.cluster).collect()
}

/// The answers for one cluster.
#[derive(Default)]
pub(crate) struct Answers {
    pub(crate) all: Vec<Answer>,
    /// With `--strict`: KL903 for what is missing, unless that gap has a finding already.
    pub(crate) gaps: Sink,
}

/// One for each cluster. `suspected` also has the findings that only follow from those that were `found`.
pub(crate) fn of(
    cx: &Context<'_>,
    clusters: &Clusters,
    found: &[Finding],
    suspected: &Faults,
) -> Vec<Answers> {
    let judge = Judge {
        cx,
        faults: Faults::among(cx, found),
        suspected,
        loose_limits: loose_limits::by_cluster(cx),
        reported: Reported::among(cx, found),
    };

    let clusters = Vec::from_iter(clusters.entries());
    parallel::in_parts(&clusters, |part| {
        part.iter().map(|(at, cluster)| judge.cluster(*at, cluster)).collect()
    })
}

/// Has a check looked at the value behind this doubt, and found that it fits?
pub(crate) fn settle(answers: &[Answer], doubt: &Doubt) -> bool {
    let has_passed = |answer: &Answer| matches!(answer.status, Status::Holds | Status::NotApplicable);
    CHECKS.iter().zip(answers).any(|(row, answer)| has_passed(answer) && guard::weighs(&row.relies_on, doubt))
}

struct Judge<'m> {
    cx: &'m Context<'m>,
    faults: Faults,
    suspected: &'m Faults,
    loose_limits: HashMap<ClusterRef, LooseLimits>,
    reported: Reported,
}

impl Judge<'_> {
    fn cluster(&self, at: ClusterRef, cluster: &Cluster) -> Answers {
        let mut answers = Answers::default();
        let members = Vec::from_iter(self.cx.nodes(cluster));
        let Some(&first) = members.first() else { return answers };
        let loose_limits = self.loose_limits.get(&at).copied().unwrap_or_default();
        let subject = Subject { context: self.cx, cluster, members, first, loose_limits };
        let mut own_gaps = Reported::default();

        for row in &CHECKS {
            if let Some(faults) = self.faults.0.get(&(at, row.check)) {
                answers.all.push(self.broken(row.check, faults));
                continue;
            }

            let proof = self.without_suspicion(at, row.check).and_then(|()| (row.prove)(&subject));
            let proof = proof.and_then(|proven| guard::pass(&subject, &row.relies_on).map(|()| proven));
            if let Err(missing) = &proof
                && missing.lack == Lack::ToSupply
                && self.cx.settings_for(&gap(missing).node(first)).strict
                && !self.reported.has(self.cx, missing.place)
                && own_gaps.add(self.cx, missing.place)
            {
                answers.gaps.push(gap(missing).node(first).cluster(at));
            }

            let lacks_verdict = proof.as_ref().is_err_and(|missing| missing.lack == Lack::Verdict);
            let rules = if lacks_verdict { self.broken_rules(at) } else { Vec::new() };
            answers.all.push(Answer { rules, ..self.answer(row.check, proof) });
        }
        answers
    }

    fn broken_rules(&self, at: ClusterRef) -> Vec<Code> {
        let faults = CHECKS.iter().filter_map(|row| self.faults.0.get(&(at, row.check))).flatten();
        distinct(faults.map(|(code, _)| *code))
    }

    fn without_suspicion(&self, at: ClusterRef, check: FoundingCheck) -> Result<(), Missing> {
        // The proof of the voters finds out by itself whether one of them has no node.
        let mut suspected = self.suspected.0.get(&(at, check)).into_iter().flatten();
        let Some((_, place)) = suspected.find(|(code, _)| *code != Code::KL118) else {
            return Ok(());
        };
        Err(Missing::undecided("it depends on another fault".to_owned(), *place))
    }

    fn broken(&self, check: FoundingCheck, faults: &[(Code, Span)]) -> Answer {
        let mut rules = Vec::from_iter(faults.iter().map(|(code, _)| *code));
        rules.dedup();

        // A summary names the fault first, and may explain it after a semicolon.
        let summary = rules.first().and_then(|code| code.meta().summary.split(';').next());
        let span = faults.first().map(|(_, span)| self.cx.sources.origin(*span));
        Answer {
            check,
            status: Status::Broken,
            reason: summary.unwrap_or_default().to_owned(),
            help: None,
            span,
            rules,
        }
    }

    fn answer(&self, check: FoundingCheck, proof: Proof) -> Answer {
        let plain =
            |status, reason| Answer { check, status, reason, help: None, span: None, rules: Vec::new() };
        match proof {
            Ok(Proven::Holds(compared)) => plain(Status::Holds, compared),
            Ok(Proven::NotApplicable(why)) => plain(Status::NotApplicable, why),
            Err(Missing { what, place, help, .. }) => Answer {
                help: Some(help),
                span: Some(self.cx.sources.origin(place)),
                ..plain(Status::Unknown, what)
            },
        }
    }
}

fn gap(missing: &Missing) -> Finding {
    Finding::new(Code::KL903, missing.place, missing.what.clone())
        .label("not known")
        .help("Some checks were skipped.")
        .advise(missing.help)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn loading_looks_for_each_key_that_a_check_relies_on() {
        let relied_on = distinct(CHECKS.iter().flat_map(|row| row.relies_on.keys).copied());
        assert_eq!(relied_on, model::loose_end::KEYS);
    }
}

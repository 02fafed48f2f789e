//! Puts findings and outcomes together into six answers for each cluster.

use std::collections::BTreeSet;
use std::sync::OnceLock;

use super::guard;
use super::results::FoundingResults;
use super::saved::{self, ShownBySource};
use crate::base::check::Check;
use crate::base::founding_rule::{
    FoundingOutcome, FoundingResult, FoundingRule, Inconclusive, InconclusiveReason,
};
use crate::base::prelude::*;
use crate::base::report::{Answer, FoundingCheck, Status};
use crate::base::wording::gap_kinds;
use crate::rules::files::partly_seen::reported::ReportedLines;
use crate::rules::files::partly_seen::skipped;
use crate::run::passes::unparsed::UnparsedFiles;
use crate::run::table;
use kraftlint_model::Clusters;
use kraftlint_model::uncertainty::doubts::Doubt;

const ANOTHER_FAULT: &str =
    "this value looks wrong, but the files do not prove that Kafka gets it as written";

/// The six checks, in the order of their answers.
fn checks() -> &'static [&'static FoundingRule] {
    // A `LazyLock` or a unit test here would compile every rule a second time, into the unit tests.
    static CHECKS: OnceLock<Vec<&FoundingRule>> = OnceLock::new();
    CHECKS.get_or_init(|| {
        let mut all = Vec::from_iter(table::CHECKS.into_iter().flatten().filter_map(Check::as_founding));
        all.order_by_key(|founding| founding.check);

        let relied_on = all.iter().flat_map(|row| row.relies_on.keys).copied();
        debug_assert_eq!(
            distinct(relied_on),
            kraftlint_model::uncertainty::doubts::CLUSTER_CRITICAL_KEYS,
            "loading must look for each of these keys"
        );
        all
    })
}

/// The rules and places of the errors and warnings that break each check.
pub(crate) struct FoundingFaults(HashMap<(ClusterRef, FoundingCheck), Vec<Fault>>);

struct Fault {
    code: Code,
    place: Span,
    summary: Option<String>,
}

impl FoundingFaults {
    pub(crate) fn among<'f>(cx: &Context<'_>, found: impl Iterator<Item = &'f Finding>) -> FoundingFaults {
        let mut faults: HashMap<_, Vec<_>> = HashMap::default();
        for finding in found.filter(|finding| finding.is_serious()) {
            let place = finding.causes().first().copied().unwrap_or(finding.primary.span);
            for check in finding.broken_checks() {
                for cluster in clusters_of(cx, finding) {
                    faults.entry((cluster, *check)).or_default().push(Fault {
                        code: finding.code,
                        place,
                        summary: finding.impact.summary.clone(),
                    });
                }
            }
        }
        for own in faults.values_mut() {
            own.order_by_key(|fault| (fault.code, cx.sources.name(fault.place.file), fault.place.start));
        }
        FoundingFaults(faults)
    }
}

fn clusters_of(cx: &Context<'_>, finding: &Finding) -> BTreeSet<ClusterRef> {
    let nodes = finding.nodes.iter().filter_map(|at| cx.model.node(*at));
    nodes.filter_map(|node| cx.cluster_of(node)).chain(finding.cluster).collect()
}

/// The answers for one cluster.
#[derive(Default)]
pub(crate) struct ClusterAnswers {
    pub(crate) all: Vec<Answer>,
    /// With `--strict`: KL903 for what is missing, unless that gap has a finding already.
    pub(crate) gaps: Sink,
}

/// One for each cluster. `suspected` also has the findings that only follow from those that were `found`.
pub(crate) fn of(
    cx: &Context<'_>,
    clusters: &Clusters,
    judgements: Vec<FoundingResults>,
    found: &[Finding],
    suspected: &FoundingFaults,
    shown: &ShownBySource,
    unparsed: &UnparsedFiles,
) -> Vec<ClusterAnswers> {
    let judge = Judge {
        cx,
        faults: FoundingFaults::among(cx, found.iter().filter(|finding| !finding.is_consequence())),
        suspected,
        shown,
        unparsed,
        reported: ReportedLines::among(cx, found),
    };

    clusters.entries().zip(judgements).map(|((at, cluster), own)| judge.cluster(at, cluster, own)).collect()
}

/// Has a check looked at the value behind this doubt, and found that it fits?
pub(crate) fn settle(answers: &[Answer], doubt: &Doubt) -> bool {
    let has_passed = |answer: &Answer| matches!(answer.status, Status::Holds | Status::NotApplicable);
    checks()
        .iter()
        .zip(answers)
        .any(|(row, answer)| has_passed(answer) && guard::weighs(&row.relies_on, doubt))
}

struct Judge<'m> {
    cx: &'m Context<'m>,
    faults: FoundingFaults,
    suspected: &'m FoundingFaults,
    shown: &'m ShownBySource,
    unparsed: &'m UnparsedFiles,
    reported: ReportedLines,
}

impl Judge<'_> {
    fn cluster(
        &self,
        at: ClusterRef,
        cluster: &Cluster,
        FoundingResults(mut judgements): FoundingResults,
    ) -> ClusterAnswers {
        let mut answers = ClusterAnswers::default();
        let Some(first) = self.cx.nodes(cluster).next() else { return answers };
        let mut own_gaps = ReportedLines::default();

        judgements.order_by_key(|(check, _)| *check);
        for (check, judgement) in judgements {
            if let Some(faults) = self.faults.0.get(&(at, check)) {
                answers.all.push(self.broken(check, faults));
                continue;
            }

            let mut judgement =
                self.unparsed.gap(self.cx, cluster).and(self.without_suspicion(at, check)).and(judgement);
            if let Err(missing) = &mut judgement {
                missing.kind = gap_kinds::at(self.cx, missing.place, missing.kind.clone());
            }
            let saved_file = self.shown.needed_file(self.cx, cluster, check);
            if let Some(place) = saved_file {
                judgement = judgement.and_then(|outcome| saved::qualify(self.cx, check, outcome, place));
            }

            // `show` only sees one revision, so it cannot give this reason.
            let is_outdated = saved_file.is_some_and(|place| saved::edited_source(self.cx, place).is_some());
            if let Err(missing) = &judgement
                && missing.lack == InconclusiveReason::ToSupply
                && (is_outdated || self.cx.settings_for(&gap(missing).node(first)).strict)
                && !self.reported.has(self.cx, missing.place)
                && own_gaps.add(self.cx, missing.place)
            {
                answers.gaps.push(gap(missing).node(first).cluster(at));
            }

            let lacks_verdict =
                judgement.as_ref().is_err_and(|missing| missing.lack == InconclusiveReason::Verdict);
            let rules = if lacks_verdict { self.broken_rules(at) } else { Vec::new() };
            let waits_for_fix = lacks_verdict || matches!(judgement, Ok(FoundingOutcome::Broken));
            let answer = self.answer(check, judgement);
            answers.all.push(Answer { rules, waits_for_fix, span: answer.span.or(saved_file), ..answer });
        }
        answers
    }

    fn broken_rules(&self, at: ClusterRef) -> Vec<Code> {
        let faults = checks().iter().filter_map(|row| self.faults.0.get(&(at, row.check))).flatten();
        distinct(faults.map(|fault| fault.code))
    }

    fn without_suspicion(&self, at: ClusterRef, check: FoundingCheck) -> Result<(), Inconclusive> {
        // The check of the voters finds out by itself whether one of them has no node.
        let mut suspected = self.suspected.0.get(&(at, check)).into_iter().flatten();
        let Some(Fault { place, .. }) = suspected.find(|fault| fault.code != Code::KL118) else {
            return Ok(());
        };
        Err(Inconclusive::undecided(ANOTHER_FAULT.to_owned(), *place))
    }

    fn broken(&self, check: FoundingCheck, faults: &[Fault]) -> Answer {
        let mut rules = Vec::from_iter(faults.iter().map(|fault| fault.code));
        rules.dedup();

        let fault =
            faults.first().map_or("", |first| first.summary.as_deref().unwrap_or(first.code.meta().fault));
        let span = faults.first().map(|first| self.cx.sources.origin(first.place));
        Answer { span, rules, ..Answer::new(check, Status::Broken, fault.to_owned()) }
    }

    fn answer(&self, check: FoundingCheck, judgement: FoundingResult) -> Answer {
        let plain = |status, reason| Answer::new(check, status, reason);
        match judgement {
            Ok(FoundingOutcome::Holds(compared)) => plain(Status::Holds, compared),
            Ok(FoundingOutcome::Broken) => plain(Status::Unknown, ANOTHER_FAULT.to_owned()),
            Ok(FoundingOutcome::DoesNotApply(why)) => plain(Status::NotApplicable, why),
            Err(Inconclusive { what, place, kind, .. }) => Answer {
                help: Some(kind.action()),
                gap: Some(kind),
                span: Some(self.cx.sources.origin(place)),
                ..plain(Status::Unknown, what)
            },
        }
    }
}

fn gap(missing: &Inconclusive) -> Finding {
    skipped(missing.place, missing.what.clone(), missing.kind.clone()).label("not known")
}

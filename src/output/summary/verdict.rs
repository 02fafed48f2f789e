//! The verdict on a cluster in words: its forecast, held to what its findings and checks allow.

use super::facts::ClusterFacts;
use super::problems::ProblemRows;
use super::standing::ClusterStanding;
use super::{ChecklistRow, Grade, SummaryDepth};
use crate::output::{all_of, plain};
use kraftlint_checks::diagnostic::Code;
use kraftlint_checks::report::{ClusterFate, FateReason, Forecast};

#[derive(Default, PartialEq)]
pub(super) struct VerdictText {
    /// `should form a cluster, but has 1 warning`
    pub(super) for_one: String,
    /// The same for clusters that share it.
    pub(super) for_several: String,
    /// It begins with "cannot tell", so the cluster is not its subject.
    pub(super) is_unknown: bool,
    /// The kind of gap that it names.
    pub(super) gap_title: Option<&'static str>,
    /// It also lists the checks that this gap kept from running.
    pub(super) names_checks: bool,
}

impl VerdictText {
    fn add(&mut self, text: &str) {
        self.add_either(text, text);
    }

    fn add_either(&mut self, for_one: &str, for_several: &str) {
        self.for_one += for_one;
        self.for_several += for_several;
    }

    fn add_cause(&mut self, cause: &str) {
        self.add_either(": ", "; in each case, ");
        self.add(cause);
    }

    fn add_gap(&mut self, title: &'static str) {
        self.gap_title = Some(title);
        self.add(&format!(" ({title})"));
    }

    /// Adds what speaks against a cluster that starts, after this `link`. Returns `false` if nothing does.
    fn add_objection(&mut self, link: &str, forecast: &Forecast, problems: &mut ProblemRows<'_, '_>) -> bool {
        if let Some(limit) = problems.size_limit_if_worst() {
            self.add(link);
            self.add(&limit);
        } else if forecast.lacks_image && !problems.has_worse_than(Code::KL606) {
            problems.mention_if_printed(Code::KL606);
            self.add(link);
            self.add_either("its image", "their images");
            self.add(" can no longer be pulled (KL606), so every host needs a cached copy");
        } else if let Some(found) = problems.count_all() {
            self.add(link);
            self.add_either("has ", "each has ");
            self.add(&found);
        } else if problems.standing.grade == Grade::Note {
            self.add(link);
            self.add_either("has a problem", "each has a problem");
        } else {
            return false;
        }
        true
    }
}

/// Words the verdict. The rules that it names count as said.
pub(super) fn of(facts: ClusterFacts<'_, '_>, problems: &mut ProblemRows<'_, '_>) -> VerdictText {
    let mut verdict = VerdictText::default();
    let Some(forecast) = facts.standing.forecast() else {
        verdict.add_either("has no verdict", "have no verdict");
        return verdict;
    };

    match forecast.fate {
        ClusterFate::Forms | ClusterFate::NeedsImage => forms(forecast, facts, problems),
        ClusterFate::ZooKeeper => uses_zookeeper(forecast, facts, problems),
        ClusterFate::Unknown => unknown(forecast, facts, problems),
        _ => with_cause(forecast, problems),
    }
}

/// The rows that qualify a verdict: further conditions, what no file can show, and releases that are newer than the catalog.
pub(super) fn further_rows(standing: &ClusterStanding<'_>) -> Vec<ChecklistRow> {
    let Some(forecast) = standing.forecast() else { return Vec::new() };
    let mut rows = Vec::new();
    for condition in standing.conditions().iter().skip(1) {
        rows.push(ChecklistRow::new(Grade::Unknown, format!("assumes that {condition}")));
    }
    if let Some((_, place)) = forecast.unchecked.first() {
        let needs = all_of(forecast.unchecked.iter().map(|(what, _)| what));
        let row = ChecklistRow::new(Grade::Skipped, format!("kraftlint does not check {needs}"));
        rows.push(ChecklistRow { place: Some(*place), ..row });
    }
    rows.extend(
        forecast.newer_releases.iter().map(|release| ChecklistRow::new(Grade::Skipped, release.note())),
    );
    rows
}

fn forms(
    forecast: &Forecast,
    facts: ClusterFacts<'_, '_>,
    problems: &mut ProblemRows<'_, '_>,
) -> VerdictText {
    let (mut verdict, standing) = (VerdictText::default(), facts.standing);
    verdict.add_either(&forecast.outlook(), &forecast.shared_outlook());
    if let Some(condition) = standing.conditions().first() {
        verdict.add(&format!(" if {condition}"));
        return verdict;
    }
    if verdict.add_objection(", but ", forecast, problems) {
        return verdict;
    }

    if let Some((title, checks)) = facts.unchecked().first() {
        verdict.add(&format!(", but the {} could not be checked", all_of(checks)));
        verdict.add_gap(title);
        verdict.names_checks = true;
    } else if let Some(gap) = facts.own_gaps.all.first() {
        verdict.add_either(", but was only partly checked", ", but were only partly checked");
        verdict.add_gap(facts.gaps.title(*gap));
    } else if let Some(operator) = forecast.operator {
        verdict.add(&format!(" ({operator} manages the quorum)"));
    } else if problems.reader.depth == SummaryDepth::Glance && standing.rests_on_saved_files() {
        verdict.add(", according to the saved files");
    }
    verdict
}

fn uses_zookeeper(
    forecast: &Forecast,
    facts: ClusterFacts<'_, '_>,
    problems: &mut ProblemRows<'_, '_>,
) -> VerdictText {
    let mut verdict = VerdictText::default();
    verdict.add_either("uses ZooKeeper", "use ZooKeeper");
    if verdict.add_objection(", and ", forecast, problems) {
        return verdict;
    }
    match facts.own_gaps.all.first() {
        Some(gap) => {
            verdict.add_either(", and was only partly checked", ", and were only partly checked");
            verdict.add_gap(facts.gaps.title(*gap));
        }
        None => verdict.add("; the broker settings look fine (ZooKeeper itself is not checked)"),
    }
    verdict
}

fn unknown(forecast: &Forecast, facts: ClusterFacts<'_, '_>, problems: &ProblemRows<'_, '_>) -> VerdictText {
    let mut verdict = VerdictText { is_unknown: true, ..VerdictText::default() };
    verdict.add_either("cannot tell whether it ", "cannot tell whether they ");
    verdict.add_either(&forecast.outlook(), &forecast.shared_outlook());
    match (facts.own_gaps.of_verdict, &forecast.reason) {
        (Some(gap), _) => verdict.add_gap(facts.gaps.title(gap)),
        (None, Some(FateReason::Brief(why) | FateReason::Outcome(why))) => {
            verdict.add(&format!("; {}", problems.short(why)))
        }
        _ => {}
    }
    verdict
}

fn with_cause(forecast: &Forecast, problems: &mut ProblemRows<'_, '_>) -> VerdictText {
    let mut verdict = VerdictText::default();
    if let Some(lack) = problems.lack_of_brokers() {
        verdict.add(&format!("should start, but {lack}"));
        return verdict;
    }

    verdict.add_either(&forecast.outlook(), &forecast.shared_outlook());
    if let Some(condition) = forecast.conditions.first() {
        verdict.add(&format!(" if {condition}"));
    }
    if let Some(FateReason::Outcome(why)) = &forecast.reason {
        verdict.add_cause(&plain(&problems.names.shorten(why)));
    } else if let Some(cause) = problems.cause() {
        verdict.add_cause(&cause);
    }
    verdict
}

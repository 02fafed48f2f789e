//! Puts one cluster into words: its verdict, a row for each check, and rows for what else is wrong or unknown.

use super::facts::ClusterFacts;
use super::gaps::{GapId, is_about_quorum};
use super::problems::ProblemRows;
use super::standing::ClusterStanding;
use super::verdict::{self, VerdictText};
use super::{Checklist, ChecklistRow, Grade, SummaryDepth, SummaryOptions};
use crate::names::ShortNames;
use crate::output::{all_of, count, plain};
use kraftlint_checks::diagnostic::{RuleTopic, UnsetVariableUse};
use kraftlint_checks::join_names;
use kraftlint_checks::report::{Answer, Cluster, ClusterFate, FoundingCheck, Status};
use kraftlint_knowledge::kafka::version::VersionSet;
use kraftlint_reading::hash::HashSet;
use kraftlint_reading::jinja;
use kraftlint_reading::sort::distinct;

/// What is checked even if no node can be compared with another.
const SINGLE_SETTINGS: &str = "the spelling of keys and values";
const AFTER_FIX: &str = "can only be checked once the other problems are fixed";

struct Writer<'w, 'r> {
    facts: ClusterFacts<'w, 'r>,
    problems: ProblemRows<'w, 'r>,
}

/// A cluster `is_alone` if the run has no other.
pub(super) fn of(
    facts: ClusterFacts<'_, '_>,
    name: &str,
    reader: SummaryOptions,
    is_alone: bool,
) -> Checklist {
    let ClusterFacts { standing, views, .. } = facts;
    let names = ShortNames::for_summary(standing.cluster);
    let problems = ProblemRows { standing, names: &names, views, reader, said: HashSet::default() };
    let mut writer = Writer { facts, problems };

    let has_every_check = reader.depth > SummaryDepth::Glance
        || is_alone && standing.cluster.nodes.len() > 1 && !standing.is_unchecked();
    let mut rows = if has_every_check { writer.every_check() } else { writer.broken_checks() };
    let verdict = verdict::of(facts, &mut writer.problems);
    rows.extend(writer.problems.rest());
    if !has_every_check {
        rows.extend(writer.passed_checks(is_alone));
        rows.extend(writer.skipped_checks(&verdict));
    }
    rows.extend(writer.other_gaps(&verdict));
    rows.extend(writer.needless_checks().filter(|_| reader.depth == SummaryDepth::Glance));
    rows.extend(verdict::further_rows(standing));

    Checklist {
        at: standing.at,
        grade: standing.grade,
        name: plain(name).into_owned(),
        others: Vec::new(),
        size: size(standing),
        release: release(standing),
        verdict,
        rows,
        entries: Vec::new(),
        tolerance: tolerance(standing).iter().map(|line| writer.problems.short(line)).collect(),
    }
}

/// `3 nodes`. A template that was not filled in stands for any number of them.
fn size(standing: &ClusterStanding<'_>) -> String {
    let noun = if is_template(standing) { "template" } else { "node" };
    count(standing.cluster.nodes.len(), noun) + if standing.is_test_data() { " in test data" } else { "" }
}

fn is_template(standing: &ClusterStanding<'_>) -> bool {
    standing.cluster.nodes.iter().all(|node| jinja::has_jinja_extension(&node.name))
}

/// What does not work today survives no failure.
fn tolerance<'s>(standing: &ClusterStanding<'s>) -> &'s [String] {
    let works = matches!(standing.fate(), Some(ClusterFate::Forms | ClusterFate::NeedsImage))
        || standing.grade != Grade::Error && standing.obstacles().is_empty();
    standing.cluster.tolerance.as_ref().filter(|_| works).map_or(&[], |tolerance| &tolerance.sentences)
}

/// `3.3 and later, because KAFKA_VERSION has no value`
fn release(standing: &ClusterStanding<'_>) -> String {
    if let Some(forecast) = standing.forecast().filter(|forecast| forecast.are_all_newer) {
        return all_of(&forecast.newer_releases);
    }
    let releases = releases(standing.cluster).describe();
    let in_tags =
        standing.faults.iter().filter(|fault| fault.first.variable_use == Some(UnsetVariableUse::ImageTag));
    let variables = distinct(in_tags.filter_map(|fault| fault.first.keys.first()));
    if releases.is_empty() || variables.is_empty() {
        return releases;
    }
    let has = if variables.len() == 1 { "has" } else { "have" };
    format!("{releases}, because {} {has} no value", plain(&join_names(&variables)))
}

/// Kafka 4 has no ZooKeeper mode, so it is only named if nothing else is possible.
fn releases(cluster: &Cluster) -> VersionSet {
    let all = cluster.versions();
    if cluster.forecast.as_ref().is_none_or(|forecast| !forecast.uses_zookeeper) {
        return all;
    }
    Some(all.and(VersionSet::before((4, 0, 0)))).filter(|older| !older.is_empty()).unwrap_or(all)
}

impl Writer<'_, '_> {
    fn every_check(&mut self) -> Vec<ChecklistRow> {
        let has_all = self.problems.reader.depth == SummaryDepth::Everything;
        let checks = self.facts.standing.checks();
        let applying = checks.filter(|answer| has_all || answer.status != Status::NotApplicable);
        applying.map(|answer| self.check(answer)).collect()
    }

    fn broken_checks(&mut self) -> Vec<ChecklistRow> {
        let broken = self.facts.standing.checks().filter(|answer| answer.status == Status::Broken);
        let mut rows = Vec::from_iter(broken.map(|answer| self.check(answer)));
        rows.retain(|row| row.grade != Grade::Unknown);
        rows.dedup_by(|row, above| row.text == above.text);
        rows
    }

    /// Says what was checked, if something was not. A single node that `is_alone` shows its message sizes instead.
    fn passed_checks(&mut self, is_alone: bool) -> Option<ChecklistRow> {
        let standing = self.facts.standing;
        let mut passed = standing.checks().filter(|answer| answer.status == Status::Holds);
        if self.facts.own_gaps.all.is_empty() && standing.grade != Grade::Unknown {
            let sizes = passed.find(|answer| is_alone && answer.check == FoundingCheck::MessageSizes)?;
            return Some(self.check(sizes));
        }

        let mut titles = Vec::from_iter(passed.map(|answer| answer.check.title()));
        // A finding may be about one of the single settings.
        if standing.grade >= Grade::Unknown {
            titles.push(SINGLE_SETTINGS.to_owned());
        }
        (!titles.is_empty()).then(|| ChecklistRow::new(Grade::Good, format!("checked: {}", all_of(titles))))
    }

    /// Accounts for the other checks of a cluster that was only partly checked, so that none seems to be forgotten.
    fn needless_checks(&mut self) -> Option<ChecklistRow> {
        let (standing, forecast) = (self.facts.standing, self.facts.standing.forecast()?);
        if self.facts.own_gaps.all.is_empty() || forecast.uses_zookeeper {
            return None;
        }

        // The message sizes do not apply for another reason: no producer has a limit.
        let is_needless = |answer: &&Answer| {
            answer.status == Status::NotApplicable && answer.check != FoundingCheck::MessageSizes
        };
        let needless = Vec::from_iter(standing.checks().filter(is_needless));
        let lead = match (needless.as_slice(), forecast.operator) {
            ([], _) => return None,
            ([only], _) => return Some(self.check(only)),
            (_, Some(operator)) => format!("left to {operator}"),
            // A template stands for any number of nodes.
            _ if is_template(standing) => return None,
            _ if standing.cluster.nodes.len() == 1 => "not needed for one node".to_owned(),
            _ => "not needed".to_owned(),
        };
        let titles = all_of(needless.iter().map(|answer| answer.check.title()));
        Some(ChecklistRow::new(Grade::Skipped, format!("{lead}: {titles}")))
    }

    fn check(&mut self, answer: &Answer) -> ChecklistRow {
        let (grade, reason) =
            (self.facts.standing.grade_of(answer), self.problems.short(&answer.marked_reason));
        let row = match answer.status {
            Status::Holds => {
                ChecklistRow::new(grade, reason + &self.hint_about(answer.check).unwrap_or_default())
            }
            Status::Broken => self.broken(answer, grade, reason),
            Status::Unknown => ChecklistRow::new(grade, self.not_checked(answer.check, &reason)),
            _ => ChecklistRow::new(grade, format!("does not apply: {reason}")),
        };
        ChecklistRow { title: answer.check.title(), place: answer.span, ..row }
    }

    fn broken(&mut self, answer: &Answer, grade: Grade, reason: String) -> ChecklistRow {
        self.problems.said.extend(&answer.rules);
        if self.facts.standing.follows_from_other_check(answer) {
            return ChecklistRow::new(grade, AFTER_FIX.to_owned());
        }
        let row = match self.facts.standing.finding_of(&answer.rules) {
            Some(finding) => self.problems.row_of_check(finding),
            None => self.problems.ignored(&answer.rules, reason, answer.span),
        };
        ChecklistRow { grade, rules: answer.rules.clone(), ..row }
    }

    /// A reader who has set two limits that differ expects to hear of it.
    fn hint_about(&self, check: FoundingCheck) -> Option<String> {
        let mut rules = self.facts.standing.faults.iter().map(|fault| fault.first.code);
        let rule = rules
            .find(|rule| check == FoundingCheck::MessageSizes && rule.is_about(RuleTopic::MessageSize))?;
        Some(format!("; see also the hint {}", rule.id()))
    }

    fn not_checked(&self, check: FoundingCheck, reason: &str) -> String {
        let Some(gap) = self.facts.gap_of(check) else { return AFTER_FIX.to_owned() };
        let title = self.facts.gaps.title(gap);
        match self.problems.reader.depth {
            SummaryDepth::Everything => format!("not checked ({title}): {reason}"),
            _ => format!("not checked ({title})"),
        }
    }

    /// One row for the checks that have the same kind of gap, unless the verdict lists them.
    fn skipped_checks(&self, verdict: &VerdictText) -> Vec<ChecklistRow> {
        let mut rows = Vec::new();
        for (title, checks) in self.facts.unchecked() {
            let checks = format!("not checked: {}", all_of(checks));
            match verdict.gap_title == Some(title) {
                true if verdict.names_checks => {}
                true => rows.push(ChecklistRow::new(Grade::Unknown, checks)),
                false => rows.push(ChecklistRow::new(Grade::Unknown, format!("{checks} ({title})"))),
            }
        }
        rows
    }

    /// The row for a gap that may hide any setting, unless the rows of the checks already show that.
    fn other_gaps(&self, verdict: &VerdictText) -> Option<ChecklistRow> {
        let ClusterFacts { own_gaps, gaps, .. } = self.facts;
        if own_gaps.of_checks.iter().any(|(check, _)| is_about_quorum(*check)) {
            return None;
        }

        let of_checks = HashSet::from_iter(own_gaps.of_checks.iter().map(|(_, gap)| gaps.title(*gap)));
        let is_needed =
            |gap: &&GapId| !of_checks.contains(gaps.title(**gap)) || own_gaps.of_verdict == Some(**gap);
        let kind = &gaps.get(*own_gaps.all.iter().find(is_needed)?)?.kind;
        let title = if verdict.gap_title == Some(kind.title()) {
            String::new()
        } else {
            format!(" ({})", kind.title())
        };
        Some(ChecklistRow::new(Grade::Unknown, format!("not checked: {}{title}", kind.hidden_part())))
    }
}

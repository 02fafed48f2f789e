//! Puts one cluster into words: its verdict, a row for each check, and rows for what else is wrong or unknown.

use super::notes::Notes;
use super::standing::Standing;
use super::verdict::{self, Verdict};
use super::{Checklist, Depth, Grade, Row};
use crate::names::Names;
use crate::output::{all_of, count, plain};
use engine::diagnostic::{Code, Diagnostic, Effect, ProgramOption, Severity, layout};
use engine::kafka::version::VersionSet;
use engine::mention::{Mention, renamed};
use engine::report::{
    Answer, Cluster, Forecast, FoundingCheck, Reason, Status, forecast, marked_reason, supply, waits_for_fix,
};
use engine::rules::join_names;
use reading::hash::HashSet;

/// At a glance: the rules outside the six checks that get a row, and the gaps that no check needs.
const MOST_RULES: usize = 3;
const MOST_GAPS: usize = 2;

/// Up to this length, a verdict takes in its only row.
const LONGEST_VERDICT: usize = 90;

const AFTER_FIX: &str = "can only be checked once the other problems are fixed";

struct Writer<'w, 'r> {
    standing: &'w Standing<'w>,
    forecast: Option<&'w Forecast>,
    names: Names<'w>,
    notes: &'w mut Notes<'r>,
    depth: Depth,
    /// The rules and the gaps that have a row.
    rules: HashSet<Code>,
    gaps: Vec<usize>,
}

/// A cluster `is_alone` if the run has no other.
pub(super) fn of(
    standing: &Standing<'_>,
    name: &str,
    depth: Depth,
    is_alone: bool,
    notes: &mut Notes<'_>,
) -> Checklist {
    let Standing { at, cluster, grade, .. } = *standing;
    let first_note = notes.all().end;
    let (forecast, names) = (forecast(cluster), Names::of(cluster));
    let mut writer =
        Writer { standing, forecast, names, notes, depth, rules: HashSet::default(), gaps: Vec::new() };

    let mut verdict = verdict::of(standing, &writer.names);
    let mut rows = match depth > Depth::Glance || is_alone && cluster.nodes.len() > 1 {
        true => writer.in_full(),
        false => writer.in_brief(&mut verdict),
    };
    if depth == Depth::Glance && is_alone && cluster.nodes.len() == 1 {
        rows.splice(..0, writer.compared_sizes());
    }
    rows.append(&mut verdict.rows);

    // What is broken today survives no failure.
    let sound = forecast.filter(|_| grade != Grade::Error && standing.obstacles().is_empty());
    Checklist {
        at,
        grade,
        name: plain(name).into_owned(),
        size: count(cluster.nodes.len(), "node"),
        release: releases(cluster).describe(),
        verdict: verdict.text + &verdict.assumption,
        rows,
        tolerance: sound
            .iter()
            .flat_map(|forecast| &forecast.tolerance)
            .map(|line| writer.short(line))
            .collect(),
        notes: first_note..notes.all().end,
    }
}

/// Kafka 4 has no ZooKeeper mode, so it is only named if nothing else is possible.
fn releases(cluster: &Cluster) -> VersionSet {
    let all = cluster.versions();
    if forecast(cluster).is_none_or(|forecast| !forecast.uses_zookeeper) {
        return all;
    }
    Some(all.and(VersionSet::before((4, 0, 0)))).filter(|older| !older.is_empty()).unwrap_or(all)
}

impl Writer<'_, '_> {
    fn in_full(&mut self) -> Vec<Row> {
        let mut rows = self.every_check();
        rows.extend(self.other_problems());

        let gaps = self.other_gaps();
        if !gaps.is_empty() {
            rows.push(gap_row(&[], &self.notes.refer_to(&gaps)));
        }
        rows
    }

    /// Only what needs attention. If that is little, it goes into the `verdict`.
    fn in_brief(&mut self, verdict: &mut Verdict) -> Vec<Row> {
        let mut rows = self.broken_checks();
        rows.extend(self.other_problems());
        if self.standing.grade == Grade::Good && self.standing.rests_on_saved_files() {
            verdict.text += ", according to the saved files";
        }

        let (unchecked, others) = (self.unchecked(), self.other_gaps());
        if !unchecked.is_empty() {
            rows.push(gap_row(&unchecked, &self.notes.refer_to(&self.gaps)));
        }
        if !others.is_empty() {
            let see = self.notes.refer_to(&others);
            match unchecked.is_empty() && self.standing.grade == Grade::Unknown {
                true => verdict.text += &format!(" ({see})"),
                false => rows.push(gap_row(&[], &see)),
            }
        } else if unchecked.is_empty()
            && let [only] = rows.as_slice()
            && !verdict.has_reason
            && verdict.text.len() + only.text.len() <= LONGEST_VERDICT
        {
            verdict.text += &format!(": {}", only.with_rules());
            rows.clear();
        }
        rows
    }

    fn every_check(&mut self) -> Vec<Row> {
        let has_all = self.depth == Depth::Everything;
        let checks =
            self.standing.checks().filter(|answer| has_all || answer.status != Status::NotApplicable);
        checks.map(|answer| self.check(answer)).collect()
    }

    /// Even a single node is compared with its producers.
    fn compared_sizes(&mut self) -> Option<Row> {
        let answer = self.standing.checks().find(|answer| answer.check == FoundingCheck::MessageSizes)?;
        (answer.status == Status::Holds).then(|| self.check(answer))
    }

    fn broken_checks(&mut self) -> Vec<Row> {
        let broken = self.standing.checks().filter(|answer| answer.status == Status::Broken);
        let mut rows = Vec::from_iter(broken.map(|answer| self.check(answer)));
        rows.retain(|row| row.grade < Grade::Unknown);
        rows.dedup_by(|row, above| row.text == above.text);
        rows
    }

    fn check(&mut self, answer: &Answer) -> Row {
        let reason = self.short(marked_reason(answer));
        let (text, rules) = match answer.status {
            Status::Holds => (reason + &self.hint_about(answer.check).unwrap_or_default(), Vec::new()),
            Status::Broken if self.standing.follows_from_other_check(answer) => {
                self.rules.extend(&answer.rules);
                (AFTER_FIX.to_owned(), Vec::new())
            }
            Status::Broken => {
                self.rules.extend(&answer.rules);
                let finding = self.standing.finding_of(&answer.rules);
                (
                    finding.map_or_else(
                        || format!("{reason}; this finding is ignored or not selected"),
                        |found| self.message(found),
                    ),
                    answer.rules.clone(),
                )
            }
            Status::Unknown => (self.not_checked(answer, &reason), Vec::new()),
            _ => (format!("does not apply: {reason}"), Vec::new()),
        };
        Row {
            grade: self.standing.grade_of(answer),
            title: answer.check.title(),
            text,
            rules,
            place: answer.span,
        }
    }

    /// A reader who has set two limits that differ expects to hear of it.
    fn hint_about(&self, check: FoundingCheck) -> Option<String> {
        let mut rules = self.standing.faults.iter().map(|fault| fault.first.code);
        let rule = rules.find(|rule| {
            check == FoundingCheck::MessageSizes && layout::is_about(*rule, layout::About::MessageSize)
        })?;
        Some(format!("; see also the hint {}", rule.id()))
    }

    fn not_checked(&mut self, answer: &Answer, reason: &str) -> String {
        let Some(gap) = self.gap_behind(answer) else {
            return AFTER_FIX.to_owned();
        };
        let see = self.notes.refer_to(&[gap]);
        let adds_nothing = self
            .notes
            .gaps
            .all
            .get(gap)
            .is_some_and(|gap| gap.cause.replace('`', "") == reason.replace('`', ""));
        match self.depth == Depth::Glance || adds_nothing {
            true => format!("not checked ({see})"),
            false => format!("not checked: {reason} ({see})"),
        }
    }

    /// `None` if it only waits for another fault to be fixed.
    fn gap_behind(&mut self, answer: &Answer) -> Option<usize> {
        if waits_for_fix(answer) && self.standing.grade < Grade::Unknown {
            return None;
        }
        let gap = self.notes.gaps.behind(
            self.standing.at,
            &self.names,
            marked_reason(answer),
            answer.span?,
            supply(answer)?,
        );
        self.gaps.push(gap);
        Some(gap)
    }

    /// One row for each rule that breaks none of the six checks. Those behind the verdict come first.
    fn other_problems(&mut self) -> Vec<Row> {
        let mut rows = self.obstacles();
        for fault in self.standing.problems() {
            if self.rules.insert(fault.first.code) {
                rows.push(self.problem(fault.first));
            }
        }

        if self.depth == Depth::Glance && rows.len() > MOST_RULES + 1 {
            let rest = rows.split_off(MOST_RULES);
            let grade = rest.iter().map(|row| row.grade).fold(Grade::Warning, Grade::min);
            let rules = all_of(rest.iter().flat_map(|row| &row.rules).map(|code| code.id()));
            rows.push(Row::new(grade, format!("more problems: see {rules}")));
        }
        rows
    }

    fn obstacles(&mut self) -> Vec<Row> {
        let mut rows = Vec::new();
        let has_shown_cause = self.standing.problems().any(|fault| stops_node(fault.first));
        for obstacle in self.standing.obstacles() {
            let code = obstacle.code;
            if !self.rules.insert(code) || self.standing.is_only_a_note(code) {
                continue;
            }
            if let Some(finding) = self.standing.finding_of(&[code]) {
                rows.extend(
                    (finding.severity > Severity::Info || !has_shown_cause)
                        .then(|| self.cause(finding, obstacle.severity)),
                );
            } else if !has_shown_cause {
                let nodes = Vec::from_iter(obstacle.nodes.iter().map(|node| plain(self.names.get(node))));
                let on = if nodes.is_empty() { String::new() } else { format!(" on {}", join_names(&nodes)) };
                let text = format!("the finding {}{on} is ignored, but not fixed", code.name());
                rows.push(Row { rules: vec![code], ..Row::new(Grade::of(obstacle.severity), text) });
            }
        }
        rows
    }

    /// A finding that was made a hint keeps the mark of the `harm` that it does.
    fn cause(&self, finding: &Diagnostic, harm: Severity) -> Row {
        let severity = if finding.severity == Severity::Info { harm } else { finding.severity };
        Row { grade: Grade::of(severity), ..self.problem(finding) }
    }

    fn problem(&self, finding: &Diagnostic) -> Row {
        let row = Row::new(Grade::of(finding.severity), self.message(finding));
        Row { rules: vec![finding.code], place: Some(finding.primary.span), ..row }
    }

    /// The checks that lack something.
    fn unchecked(&mut self) -> Vec<String> {
        let unknown = self.standing.checks().filter(|answer| answer.status == Status::Unknown);
        unknown
            .filter(|answer| self.gap_behind(answer).is_some())
            .map(|answer| answer.check.title())
            .collect()
    }

    /// The gaps of the cluster that none of its checks needs.
    fn other_gaps(&mut self) -> Vec<usize> {
        let at = self.standing.at;
        let mut gaps = Vec::new();
        if let Some(Reason::Gap { what, place, supply }) =
            self.forecast.and_then(|forecast| forecast.reason.as_ref())
        {
            gaps.push(self.notes.gaps.behind(at, &self.names, what, *place, *supply));
        }
        gaps.extend(self.notes.gaps.of_cluster(at));

        let rule_of = |gap: &usize| self.notes.gaps.all.get(*gap)?.printed_as;
        gaps.retain(|gap| {
            !self.gaps.contains(gap) && rule_of(gap).is_none_or(|code| !self.rules.contains(&code))
        });
        if self.depth == Depth::Glance {
            gaps.truncate(MOST_GAPS);
        }
        gaps
    }

    fn message(&self, finding: &Diagnostic) -> String {
        let message = self.short(layout::marked(finding, &finding.message));
        if finding.severity == Severity::Info {
            let is_test_data = layout::options(finding).any(|option| option == ProgramOption::Folder);
            let why = if is_test_data {
                "because the file is test data"
            } else {
                "and --hints shows where and why"
            };
            return format!("{message}; this is only a hint, {why}");
        }

        let same = self.standing.problems().filter(|fault| fault.first.code == finding.code);
        match same.map(|fault| fault.all().count()).sum() {
            0 | 1 => message,
            all => format!("{message}; similar problem in {}", count(all - 1, "more place")),
        }
    }

    /// With short names, and without the ids behind them. A mention without a name is a part of an address.
    fn short(&self, text: &str) -> String {
        let short = renamed(text, |one| {
            if one.name.is_empty() { one } else { Mention { name: self.names.in_sentence(one.name), id: "" } }
        });
        plain(&short).into_owned()
    }
}

/// For the `checks` that lack something, if there are any.
fn gap_row(checks: &[String], see: &str) -> Row {
    let what = match checks {
        [] => "some of its settings or files were not checked".to_owned(),
        titles => format!("not checked: {}", all_of(titles)),
    };
    Row::new(Grade::Unknown, format!("{what} ({see})"))
}

/// Such an error may be reported in place of those that it causes.
fn stops_node(finding: &Diagnostic) -> bool {
    finding.severity == Severity::Error && matches!(finding.effect, Effect::RefusesStart | Effect::CannotJoin)
}

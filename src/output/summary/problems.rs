//! What a checklist says about findings: it counts those that the reader has just read, and quotes the others.

use super::standing::ClusterStanding;
use super::totals::FindingCounts;
use super::{ChecklistRow, FindingsPosition, Grade, SummaryDepth, SummaryOptions, UnprintedReason};
use crate::names::ShortNames;
use crate::output::full::sections::FindingGroup;
use crate::output::{Views, count, noun, plain};
use kraftlint_checks::diagnostic::{Code, Diagnostic, Effect, Severity};
use kraftlint_checks::join_names;
use kraftlint_checks::report::{ClusterFate, Obstacle};
use kraftlint_model::mention::{Mention, names_in, renamed};
use kraftlint_reading::hash::HashSet;
use kraftlint_reading::source::Span;

/// At a glance, the findings of further rules are only counted.
const MOST_SENTENCES: usize = 4;

pub(super) struct ProblemRows<'p, 'r> {
    pub(super) standing: &'p ClusterStanding<'p>,
    pub(super) names: &'p ShortNames<'p>,
    pub(super) views: &'p Views<'r>,
    pub(super) reader: SummaryOptions,
    /// The rules that the verdict or a row covers.
    pub(super) said: HashSet<Code>,
}

impl<'p> ProblemRows<'p, '_> {
    /// The rows for all problems that were not said yet.
    pub(super) fn rest(&mut self) -> Vec<ChecklistRow> {
        let mut rows = self.unprinted_obstacles();
        let most = if self.reader.depth == SummaryDepth::Glance { MOST_SENTENCES } else { usize::MAX };
        if self.reader.findings == FindingsPosition::Elsewhere {
            let firsts =
                self.standing.problems().filter(|fault| self.said.insert(fault.first.code)).take(most);
            let firsts = Vec::from_iter(firsts);
            rows.extend(firsts.iter().map(|fault| self.sentence_row(fault.first)));
        }

        let unsaid = self.unsaid();
        let is_all = unsaid.len() == self.standing.problems().count();
        if let Some((worst, found)) = unsaid.first().zip(FindingCounts::of(unsaid.iter().copied()).problems())
        {
            let lead = if is_all { "has" } else { "other findings:" };
            let text = format!("{lead} {found}{}", self.pointer());
            rows.push(ChecklistRow::new(Grade::of(worst.first.severity), text));
        }
        rows
    }

    fn unsaid(&self) -> Vec<&'p FindingGroup<'p>> {
        let is_said =
            |fault: &&FindingGroup<'_>| fault.first.with_notes().any(|one| self.said.contains(&one.code));
        self.standing.problems().filter(|fault| !is_said(fault)).collect()
    }

    fn pointer(&self) -> &'static str {
        if self.reader.findings == FindingsPosition::Above { ", see above" } else { "" }
    }

    /// The rows for what speaks against the cluster, but is only a hint or is ignored.
    fn unprinted_obstacles(&mut self) -> Vec<ChecklistRow> {
        // Such an error may be reported in place of those that it causes.
        if self.standing.problems().any(|fault| stops_node(fault.first)) {
            return Vec::new();
        }

        let mut rows = Vec::new();
        for obstacle in self.standing.obstacles() {
            let finding = self.standing.finding_of(&[obstacle.code]);
            let is_printed = finding.is_some_and(|finding| finding.severity > Severity::Info);
            if is_printed || self.standing.is_only_a_note(obstacle.code) || !self.said.insert(obstacle.code) {
                continue;
            }
            rows.push(match finding {
                Some(hint) if self.reader.sees_hints && self.reader.findings == FindingsPosition::Above => {
                    ChecklistRow { text: "see the finding above".to_owned(), ..self.sentence_row(hint) }
                }
                Some(hint) => self.sentence_row(hint),
                None => self.ignored(&[obstacle.code], self.describe(obstacle), None),
            });
        }
        rows
    }

    /// `kafka1 has a wrong node id`, for a finding that cannot be quoted.
    fn describe(&self, obstacle: &Obstacle) -> String {
        let nodes = Vec::from_iter(obstacle.nodes.iter().map(|node| plain(self.names.in_sentence(node))));
        let fault = obstacle.fault();
        match nodes.as_slice() {
            [] => format!("it has {fault}"),
            [only] => format!("{only} has {fault}"),
            several => format!("{} have {fault}", join_names(several)),
        }
    }

    /// The row for a finding of these `rules` that the user hides. `reason` and `place` stand in if it may show a secret.
    pub(super) fn ignored(&self, rules: &[Code], reason: String, place: Option<Span>) -> ChecklistRow {
        let errors = self.standing.forecast().map_or(&[][..], |forecast| &forecast.errors);
        let error = errors.iter().find(|error| rules.contains(&error.code));
        let (text, place) = match error.and_then(|error| error.read(self.views.sources, &self.views.secrets))
        {
            Some((message, place)) => (self.short(message), Some(place)),
            None => (reason, place),
        };
        ChecklistRow {
            rules: rules.to_vec(),
            place,
            location: place.map(|place| self.views.line(place)),
            unprinted: Some(UnprintedReason::Ignored),
            ..ChecklistRow::new(Grade::Note, text)
        }
    }

    /// The message of a finding that the reader has not read, with its place.
    fn sentence_row(&self, finding: &Diagnostic) -> ChecklistRow {
        let mut text = self.short(finding.marked(&finding.message));
        let alike = self.standing.problems().filter(|fault| fault.first.code == finding.code);
        if let all @ 2.. = alike.map(|fault| fault.all().count()).sum() {
            text += &format!("; a similar problem occurs in {}", count(all - 1, "more place"));
        }
        ChecklistRow {
            rules: vec![finding.code],
            place: Some(finding.primary.span),
            location: Some(self.views.line(finding.primary.span)),
            unprinted: (finding.severity == Severity::Info).then_some(UnprintedReason::Hint),
            ..ChecklistRow::new(Grade::of(finding.severity), text)
        }
    }

    /// The row of a check that `finding` breaks, with the other nodes that break its rule.
    pub(super) fn row_of_check(&self, finding: &Diagnostic) -> ChecklistRow {
        let row = self.sentence_row(finding);
        if self.reader.findings == FindingsPosition::Elsewhere || finding.severity == Severity::Info {
            return row;
        }

        let message = finding.marked(&finding.message);
        // A message such as "this comment becomes part of the value" needs its place.
        let location = row.location.clone().filter(|_| names_in(message).next().is_none());
        let faults =
            Vec::from_iter(self.standing.problems().filter(|fault| fault.first.code == finding.code));
        let which = if faults.len() == 1 { "the same" } else { "a similar" };
        let text = match self.other_nodes(finding, &faults).as_slice() {
            [] => self.short(message),
            [only] => format!("{}; {only} has {which} problem", self.short(message)),
            several => format!("{}; {} have {which} problem", self.short(message), join_names(several)),
        };
        ChecklistRow { text, location, ..row }
    }

    /// The nodes with one of these `faults` that `finding` does not name.
    fn other_nodes(&self, finding: &Diagnostic, faults: &[&FindingGroup<'_>]) -> Vec<String> {
        let mut named = HashSet::from_iter(names_in(finding.marked(&finding.message)));
        named.extend(finding.nodes.first().map(String::as_str));

        let repeats = faults.first().into_iter().flat_map(|fault| &fault.others);
        let of_repeats = repeats.filter_map(|other| other.nodes.first());
        let nodes = of_repeats.chain(faults.iter().flat_map(|fault| fault.all()).filter_map(own_node));
        nodes
            .filter(|node| named.insert(node))
            .map(|node| plain(self.names.in_sentence(node)).into_owned())
            .collect()
    }

    /// `2 warnings, see above`, for a verdict that counts all errors and warnings.
    pub(super) fn count_all(&mut self) -> Option<String> {
        let found = FindingCounts::of(self.standing.problems()).problems()?;
        if self.reader.findings != FindingsPosition::Elsewhere {
            self.said.extend(self.standing.problems().map(|fault| fault.first.code));
        }
        Some(found + self.pointer())
    }

    /// Records that the verdict covers `rule`. One that is only a hint, or is ignored, still needs a row that says so.
    pub(super) fn mention_if_printed(&mut self, rule: Code) {
        self.said.extend(self.printed(rule).map(|finding| finding.code));
    }

    fn printed(&self, rule: Code) -> Option<&'p Diagnostic> {
        self.standing.problems().map(|fault| fault.first).find(|finding| finding.code == rule)
    }

    /// What the finding that has decided the verdict does, or else where it is. `None` if a row says that.
    pub(super) fn cause(&mut self) -> Option<String> {
        let forecast =
            self.standing.forecast().filter(|_| self.reader.findings != FindingsPosition::Elsewhere)?;
        let finding = self.printed(forecast.cause?).filter(|finding| self.said.insert(finding.code))?;
        let cause = match &forecast.cause_summary {
            Some(summary) => self.short(summary),
            None => {
                format!("see the {} at {}", noun(finding.severity), self.views.line(finding.primary.span))
            }
        };
        Some(format!("{cause} ({})", finding.code.id()))
    }

    /// Whether it has an error of another rule, while this one only warns.
    pub(super) fn has_worse_than(&self, rule: Code) -> bool {
        let own = self.standing.finding_of(&[rule]).map_or(Severity::Warning, |finding| finding.severity);
        self.standing.problems().any(|fault| fault.first.severity > own.max(Severity::Warning))
    }

    /// `Kafka rejects messages above 2 MiB (KL401)`, if no finding is worse than that one.
    pub(super) fn size_limit_if_worst(&self) -> Option<String> {
        self.printed(Code::KL401)?;
        let fault = self.standing.forecast()?.size_fault.as_ref()?;
        (!self.has_worse_than(Code::KL401)).then(|| format!("{fault} (KL401)"))
    }

    /// What fails, if the cluster only has too few brokers and the reader has read which settings ask for more.
    pub(super) fn lack_of_brokers(&mut self) -> Option<String> {
        let forecast = self.standing.forecast()?;
        if (forecast.fate, forecast.cause) == (ClusterFate::Unusable, Some(Code::KL310)) {
            self.cause()
        } else {
            None
        }
    }

    /// With short names, and without the ids behind them. A mention without a name is a part of an address.
    pub(super) fn short(&self, text: &str) -> String {
        let short = renamed(text, |one| {
            if one.name.is_empty() { one } else { Mention { name: self.names.in_sentence(one.name), id: "" } }
        });
        plain(&short).into_owned()
    }
}

/// The first node of a finding, if its message is about that node and not about a client.
fn own_node(finding: &Diagnostic) -> Option<&String> {
    finding.nodes.first().filter(|node| names_in(finding.marked(&finding.message)).any(|name| name == *node))
}

fn stops_node(finding: &Diagnostic) -> bool {
    finding.severity == Severity::Error && matches!(finding.effect, Effect::RefusesStart | Effect::CannotJoin)
}

//! What a checklist says about findings: only the names of those that the reader has just read, and the sentences of others.

use super::standing::Standing;
use super::{Depth, Grade, Reader, Row};
use crate::names::Names;
use crate::output::{Views, all_of, count, plain};
use engine::diagnostic::{Code, Diagnostic, Effect, ProgramOption, Severity};
use engine::mention::{Mention, names_in, renamed};
use engine::report::{Fate, Obstacle, Reason};
use engine::rules::join_names;
use reading::hash::HashSet;

/// At a glance, further rules get no sentence.
const MOST_SENTENCES: usize = 3;

pub(super) const IS_HIDDEN: &str = "this finding is ignored or not selected";

pub(super) struct Problems<'p> {
    pub(super) standing: &'p Standing<'p>,
    pub(super) names: &'p Names<'p>,
    pub(super) reader: Reader,
    /// The rules that the verdict or a row has.
    pub(super) said: HashSet<Code>,
}

/// The first finding of a rule, with its mark.
type Marked<'p> = (Grade, &'p Diagnostic);

impl<'p> Problems<'p> {
    /// The rows for all rules that were not said yet. Those behind the verdict come first.
    pub(super) fn rest(&mut self, views: &Views<'_>) -> Vec<Row> {
        let is_first = self.said.is_empty();
        let (mut rows, mut all) = self.obstacles(views);
        let unsaid =
            self.standing.problems().map(|fault| fault.first).filter(|one| self.said.insert(one.code));
        all.extend(unsaid.map(|finding| (Grade::of(finding.severity), finding)));

        let (mut named, mut quoted): (Vec<_>, Vec<_>) =
            all.into_iter().partition(|(_, one)| self.reader.has_read(one));
        if self.reader.depth == Depth::Glance && quoted.len() > MOST_SENTENCES + 1 {
            named.extend(quoted.split_off(MOST_SENTENCES));
        }
        for (grade, finding) in quoted {
            let row = Row::new(grade, self.message(finding));
            rows.push(Row { rules: vec![finding.code], place: Some(finding.primary.span), ..row });
        }

        let cause = self.standing.forecast().and_then(|forecast| forecast.cause).filter(|_| is_first);
        let (causes, others): (Vec<_>, Vec<_>) =
            named.into_iter().partition(|(_, one)| Some(one.code) == cause);
        rows.splice(..0, by_name("caused by", &causes));
        rows.extend(by_name(if is_first && rows.is_empty() { "found" } else { "also found" }, &others));
        rows
    }

    /// The rows for those that the user hides, and the findings of the others.
    fn obstacles(&mut self, views: &Views<'_>) -> (Vec<Row>, Vec<Marked<'p>>) {
        let (mut hidden, mut shown) = (Vec::new(), Vec::new());
        let has_shown_cause = self.standing.problems().any(|fault| stops_node(fault.first));
        for obstacle in self.standing.obstacles() {
            if !self.said.insert(obstacle.code) || self.standing.is_only_a_note(obstacle.code) {
                continue;
            }
            match self.standing.finding_of(&[obstacle.code]) {
                Some(finding) if finding.severity > Severity::Info => {
                    shown.push((Grade::of(finding.severity), finding))
                }
                _ if has_shown_cause => {}
                // A finding that was made a hint keeps the mark of the harm that it does.
                Some(hint) => shown.push((Grade::of(obstacle.severity), hint)),
                None => hidden.push(self.hidden(obstacle, views)),
            }
        }
        (hidden, shown)
    }

    fn hidden(&self, obstacle: &Obstacle, views: &Views<'_>) -> Row {
        let text = self.quote(&[obstacle.code], views).unwrap_or_else(|| {
            let nodes = Vec::from_iter(obstacle.nodes.iter().map(|node| plain(self.names.get(node))));
            let on = if nodes.is_empty() { String::new() } else { format!(" on {}", join_names(&nodes)) };
            format!("the finding {}{on} is ignored, but not fixed", obstacle.code.name())
        });
        Row { rules: vec![obstacle.code], ..Row::new(Grade::of(obstacle.severity), text) }
    }

    /// The sentence and the place of an error of these `rules` that the user hides.
    pub(super) fn quote(&self, rules: &[Code], views: &Views<'_>) -> Option<String> {
        let error = self.standing.forecast()?.errors.iter().find(|error| rules.contains(&error.code))?;
        let (message, place) = error.read(views.sources, &views.secrets)?;
        Some(format!("{} ({}); {IS_HIDDEN}", self.short(message), views.line(place)))
    }

    /// `name (KL304)` for all its errors and warnings, if the reader has read them and none was said yet.
    pub(super) fn all_by_name(&mut self) -> Option<String> {
        let all = || self.standing.problems().map(|fault| fault.first);
        if self.reader.depth > Depth::Glance
            || !self.said.is_empty()
            || !all().all(|one| self.reader.has_read(one))
        {
            return None;
        }
        let firsts = all().filter(|one| self.said.insert(one.code));
        Some(all_of(firsts.map(name)))
    }

    /// The sentence of the finding that has decided the verdict, unless a row has it.
    pub(super) fn cause(&mut self) -> Option<String> {
        let code = self.standing.forecast()?.cause.filter(|_| self.reader.depth == Depth::Glance)?;
        let finding = self.standing.problems().find(|fault| fault.first.code == code)?.first;
        let message = self.message(finding);
        let reason = if self.reader.has_read(finding) { first_clause(&message) } else { &message };
        self.said.insert(code).then(|| format!("{reason} ({})", code.id()))
    }

    /// Why the cluster may not be usable, if only a hint says so. The reader does not see that hint.
    pub(super) fn risk_in_hint(&self) -> Option<String> {
        let forecast = self.standing.forecast()?;
        let (Fate::MayBeUnusable, Some(Reason::Brief(what))) = (forecast.fate, &forecast.reason) else {
            return None;
        };
        let finding = self.standing.finding_of(&[forecast.cause?])?;
        (!self.reader.has_read(finding) && finding.severity == Severity::Info).then(|| self.short(what))
    }

    /// Whether it has an error of another rule, while this one only warns.
    pub(super) fn has_worse_than(&self, rule: Code) -> bool {
        let own = self.standing.finding_of(&[rule]).map_or(Severity::Warning, |finding| finding.severity);
        self.standing.problems().any(|fault| fault.first.severity > own.max(Severity::Warning))
    }

    /// `Kafka rejects messages above 2 MiB (KL401)`, if no finding is worse than that one.
    pub(super) fn size_limit_if_worst(&self) -> Option<String> {
        self.standing.problems().find(|fault| fault.first.code == Code::KL401)?;
        let fault = self.standing.forecast()?.size_fault.as_ref()?;
        (!self.has_worse_than(Code::KL401)).then(|| format!("{fault} (KL401)"))
    }

    /// The sentence of a finding, with the other nodes that break its rule.
    pub(super) fn message_for_all_nodes(&self, finding: &Diagnostic) -> String {
        let message = self.message(finding);
        if !self.reader.has_read(finding) || finding.severity == Severity::Info {
            return message;
        }

        let mut named = HashSet::from_iter(names_in(finding.marked(&finding.message)));
        named.extend(finding.nodes.first().map(String::as_str));
        let faults =
            Vec::from_iter(self.standing.problems().filter(|fault| fault.first.code == finding.code));
        let alike = faults
            .first()
            .into_iter()
            .flat_map(|fault| &fault.others)
            .filter_map(|other| other.nodes.first());
        let nodes = alike.chain(faults.iter().flat_map(|fault| fault.all()).filter_map(own_node));
        let others = Vec::from_iter(
            nodes.filter(|node| named.insert(node)).map(|node| plain(self.names.in_sentence(node))),
        );

        let which = if faults.len() == 1 { "the same" } else { "a similar" };
        match others.len() {
            0 => message,
            1 => format!("{message}; {} has {which} problem", join_names(&others)),
            _ => format!("{message}; {} have {which} problem", join_names(&others)),
        }
    }

    /// What fails, if the cluster only has too few brokers and the reader has read which settings ask for more.
    pub(super) fn lack_of_brokers(&mut self) -> Option<String> {
        let forecast = self.standing.forecast().filter(|_| self.reader.depth == Depth::Glance)?;
        let (Fate::Unusable, Some(Code::KL310), Some(Reason::Brief(what))) =
            (forecast.fate, forecast.cause, &forecast.reason)
        else {
            return None;
        };
        let finding = self.standing.problems().find(|fault| fault.first.code == Code::KL310)?.first;
        (self.reader.has_read(finding) && self.said.insert(Code::KL310)).then(|| self.short(what))
    }

    pub(super) fn message(&self, finding: &Diagnostic) -> String {
        let message = self.short(finding.marked(&finding.message));
        if self.reader.has_read(finding) && finding.severity > Severity::Info {
            return message;
        }
        if finding.severity == Severity::Info {
            let is_test_data = finding.needed_options().any(|option| option == ProgramOption::Folder);
            let why =
                if is_test_data { ", because the file is test data" } else { "; add --hints for details" };
            return format!("{message}. This is only a hint{why}");
        }

        let same = self.standing.problems().filter(|fault| fault.first.code == finding.code);
        match same.map(|fault| fault.all().count()).sum() {
            0 | 1 => message,
            all => format!("{message}; a similar problem occurs in {}", count(all - 1, "more place")),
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

/// `message` without the details and advice that follow a colon or a semicolon, also in brackets.
fn first_clause(message: &str) -> &str {
    let (mut is_quoted, mut bracket) = (false, None);
    for (at, sign) in message.char_indices() {
        let (before, rest) = message.split_at(at);
        match sign {
            '`' | '"' => is_quoted = !is_quoted,
            _ if is_quoted => {}
            '(' => bracket = bracket.or(Some(before)),
            ')' => bracket = None,
            _ if rest.starts_with(": ") || rest.starts_with("; ") => {
                return bracket.unwrap_or(before).trim_end();
            }
            _ => {}
        }
    }
    message
}

fn by_name(lead: &str, findings: &[Marked<'_>]) -> Option<Row> {
    let grade = findings.iter().map(|(grade, _)| *grade).min()?;
    let names = all_of(findings.iter().map(|(_, finding)| name(finding)));
    Some(Row::new(grade, format!("{lead}: {names}")))
}

/// `volume-misses-log-dirs (KL304)`
fn name(finding: &Diagnostic) -> String {
    format!("{} ({})", plain(finding.rule_name()), finding.code.id())
}

/// Such an error may be reported in place of those that it causes.
fn stops_node(finding: &Diagnostic) -> bool {
    finding.severity == Severity::Error && matches!(finding.effect, Effect::RefusesStart | Effect::CannotJoin)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_verdict_has_one_reason() {
        assert_eq!(
            first_clause("Compose rejects the file: `a` is a service: indent it"),
            "Compose rejects the file"
        );
        assert_eq!(first_clause("k (id 1) is wrong (on 3.9; pass --kafka-version)"), "k (id 1) is wrong");
        assert_eq!(first_clause("`a: b` leads to c:9092"), "`a: b` leads to c:9092");
    }
}

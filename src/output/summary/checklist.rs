//! Puts one cluster into words: its verdict, a row for each check, and rows for what else is wrong or unknown.

use super::draft::Draft;
use super::gaps::{Gap, Gaps};
use super::problems::{IS_HIDDEN, Problems};
use super::standing::Standing;
use super::verdict::{self, Verdict};
use super::{Checklist, Depth, Grade, Reader, Row};
use crate::names::Names;
use crate::output::{all_of, count, plain};
use engine::diagnostic::{About, Remedy};
use engine::kafka::version::VersionSet;
use engine::report::{Answer, Cluster, Fate, FoundingCheck, Reason, Status};
use engine::rules::join_names;
use reading::hash::HashSet;
use reading::jinja;
use reading::sort::{Groups, distinct};
use reading::source::path;

/// At a glance, so many of the gaps that no check needs get a row.
const MOST_GAPS: usize = 2;

const AFTER_FIX: &str = "can only be checked once the other problems are fixed";
const NOT_CHECKED: &str = "not checked";

struct Writer<'w, 'r> {
    standing: &'w Standing<'w>,
    problems: Problems<'w>,
    gaps: &'w mut Gaps<'r>,
    depth: Depth,
    /// The checks that lack something, each with its gap.
    lacks: Vec<(FoundingCheck, usize)>,
}

/// A cluster `is_alone` if the run has no other.
pub(super) fn of(
    standing: &Standing<'_>,
    name: &str,
    reader: Reader,
    is_alone: bool,
    gaps: &mut Gaps<'_>,
) -> Draft {
    let Standing { at, cluster, grade, .. } = *standing;
    let (names, depth) = (Names::of(cluster), reader.depth);
    let problems = Problems { standing, names: &names, reader, said: HashSet::default() };
    let mut writer = Writer { standing, problems, gaps, depth, lacks: Vec::new() };
    writer.find_lacks();

    let is_all = depth == Depth::Glance && standing.is_unchecked();
    let has_every_check = depth > Depth::Glance || is_alone && cluster.nodes.len() > 1 && !is_all;
    let mut rows = if has_every_check { writer.every_check() } else { writer.notable_checks(is_alone) };

    let mut verdict = Verdict { is_all, ..verdict::of(&mut writer.problems, &writer.gaps.views) };
    writer.say_why_unknown(&mut verdict);
    rows.extend(writer.problems.rest(&writer.gaps.views));
    if !is_all || verdict.gap.is_none() {
        rows.extend(if has_every_check { writer.other_files() } else { writer.unchecked(verdict.gap) });
        rows.extend(writer.other_gaps(verdict.gap));
    }
    rows.extend(verdict::assumptions(standing));
    rows.extend(verdict::notes_on_releases(standing));

    let list = Checklist {
        at,
        grade,
        name: plain(name).into_owned(),
        others: Vec::new(),
        size: size(standing),
        release: release(standing),
        lead: "",
        verdict: String::new(),
        gist: String::new(),
        rows,
        tolerance: tolerance(standing).iter().map(|line| writer.problems.short(line)).collect(),
        notes: 0..0,
    };
    Draft { list, verdict, has_own_line: false }
}

/// `3 nodes`. A template that was not filled in stands for any number of them.
fn size(standing: &Standing<'_>) -> String {
    let nodes = &standing.cluster.nodes;
    let noun = if nodes.iter().all(|node| jinja::is_template(&node.name)) { "template" } else { "node" };
    count(nodes.len(), noun) + if standing.is_test_data() { " in test data" } else { "" }
}

/// What does not work today survives no failure.
fn tolerance<'s>(standing: &Standing<'s>) -> &'s [String] {
    let works = matches!(standing.fate(), Some(Fate::Forms | Fate::NeedsImage))
        || standing.grade != Grade::Error && standing.obstacles().is_empty();
    standing.cluster.tolerance.as_ref().filter(|_| works).map_or(&[], |tolerance| &tolerance.sentences)
}

/// `3.3 and later, because KAFKA_VERSION has no value`
fn release(standing: &Standing<'_>) -> String {
    if let Some(forecast) = standing.forecast().filter(|forecast| forecast.are_all_newer) {
        return all_of(&forecast.newer_releases);
    }
    let releases = releases(standing.cluster).describe();
    let in_tags = standing.faults.iter().filter(|fault| fault.first.remedy == Some(Remedy::ImageTag));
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
    fn find_lacks(&mut self) {
        for answer in self.standing.checks().filter(|answer| answer.status == Status::Unknown) {
            let only_waits = answer.waits_for_fix && self.standing.grade < Grade::Unknown;
            let Some((place, supply)) = answer.span.zip(answer.supply).filter(|_| !only_waits) else {
                continue;
            };
            // Only running nodes have the answer, and these do not run yet.
            if supply.first.is_none()
                && matches!(self.standing.fate(), Some(Fate::Fails | Fate::NodesDoNotStart))
            {
                continue;
            }
            let gap =
                self.gaps.behind(self.standing.at, self.problems.names, &answer.marked_reason, place, supply);
            self.lacks.push((answer.check, gap));
        }
    }

    fn is_lacked(&self, gap: usize) -> bool {
        self.lacks.iter().any(|(_, own)| *own == gap)
    }

    fn every_check(&mut self) -> Vec<Row> {
        let has_all = self.depth == Depth::Everything;
        let checks =
            self.standing.checks().filter(|answer| has_all || answer.status != Status::NotApplicable);
        checks.map(|answer| self.check(answer)).collect()
    }

    /// The broken ones. Even a single node is compared with its producers, and says so if it `is_alone`.
    fn notable_checks(&mut self, is_alone: bool) -> Vec<Row> {
        let is_notable = |answer: &&Answer| match answer.status {
            Status::Holds => is_alone && answer.check == FoundingCheck::MessageSizes,
            status => status == Status::Broken,
        };
        let mut rows =
            Vec::from_iter(self.standing.checks().filter(is_notable).map(|answer| self.check(answer)));
        rows.retain(|row| row.grade != Grade::Unknown);
        rows.dedup_by(|row, above| row.text == above.text);
        rows
    }

    fn check(&mut self, answer: &Answer) -> Row {
        let (grade, reason) = (self.standing.grade_of(answer), self.problems.short(&answer.marked_reason));
        let row = match answer.status {
            Status::Holds => Row::new(grade, reason + &self.hint_about(answer.check).unwrap_or_default()),
            Status::Broken => self.broken(answer, grade, &reason),
            Status::Unknown => self.not_checked(answer.check, &reason),
            _ => Row::new(grade, format!("does not apply: {reason}")),
        };
        Row { title: answer.check.title(), place: answer.span, ..row }
    }

    fn broken(&mut self, answer: &Answer, grade: Grade, reason: &str) -> Row {
        self.problems.said.extend(&answer.rules);
        if self.standing.follows_from_other_check(answer) {
            return Row::new(grade, AFTER_FIX.to_owned());
        }
        let shown = self
            .standing
            .finding_of(&answer.rules)
            .map(|finding| self.problems.message_for_all_nodes(finding));
        let sentence = shown.or_else(|| self.problems.quote(&answer.rules, &self.gaps.views));
        let text = sentence.unwrap_or_else(|| format!("{reason}; {IS_HIDDEN}"));
        Row { rules: answer.rules.clone(), ..Row::new(grade, text) }
    }

    /// A reader who has set two limits that differ expects to hear of it.
    fn hint_about(&self, check: FoundingCheck) -> Option<String> {
        let mut rules = self.standing.faults.iter().map(|fault| fault.first.code);
        let rule =
            rules.find(|rule| check == FoundingCheck::MessageSizes && rule.is_about(About::MessageSize))?;
        Some(format!("; see also the hint {}", rule.id()))
    }

    fn not_checked(&self, check: FoundingCheck, reason: &str) -> Row {
        let Some(&(_, gap)) = self.lacks.iter().find(|(own, _)| *own == check) else {
            return Row::new(Grade::Unknown, AFTER_FIX.to_owned());
        };
        // A finding says what was not read, and only the answer says which setting the check needs of that.
        let differs = |own: &Gap| own.cause.replace('`', "") != reason.replace('`', "");
        let adds_something = gap < self.gaps.reported && self.gaps.all.get(gap).is_some_and(differs);
        match self.other_file(gap) {
            Some(file) => Row::new(
                Grade::Unknown,
                format!("{NOT_CHECKED}, because {} may change the settings", path::file_name(&file)),
            ),
            None if adds_something && self.depth == Depth::Everything => {
                gap_row(format!("{NOT_CHECKED}: {reason}"), vec![gap])
            }
            None => gap_row(NOT_CHECKED.to_owned(), vec![gap]),
        }
    }

    /// The file of a gap that is outside the cluster, and only casts doubt on it.
    fn other_file(&self, gap: usize) -> Option<String> {
        let name = self.gaps.views.sources.name(self.gaps.all.get(gap)?.other_file?);
        let is_own = self.gaps.of_cluster(self.standing.at).contains(&gap)
            || self.standing.cluster.nodes.iter().flat_map(|node| &node.files).any(|own| own == name);
        (!is_own).then(|| plain(name).into_owned())
    }

    fn other_files(&self) -> Vec<Row> {
        distinct(self.lacks.iter().map(|(_, gap)| *gap))
            .into_iter()
            .filter_map(|gap| self.row_of_file(gap))
            .collect()
    }

    fn row_of_file(&self, gap: usize) -> Option<Row> {
        Some(gap_row(
            format!(
                "{} could not be fully checked, and may add nodes or change their settings",
                self.other_file(gap)?
            ),
            vec![gap],
        ))
    }

    /// One row for the checks that lack the same, unless the verdict has `said` that.
    fn unchecked(&self, said: Option<usize>) -> Vec<Row> {
        let mut by_gap = Groups::default();
        for (check, gap) in self.lacks.iter().filter(|(_, gap)| Some(*gap) != said) {
            by_gap.add(*gap, check.title());
        }

        let mut rows = Vec::new();
        for (gap, titles) in by_gap {
            rows.push(self.row_of_file(gap).unwrap_or_else(|| match titles.as_slice() {
                [only] => Row { title: only.clone(), ..gap_row(NOT_CHECKED.to_owned(), vec![gap]) },
                several => gap_row(format!("the {} were not checked", all_of(several)), vec![gap]),
            }));
        }
        rows
    }

    /// For the gaps of the cluster that none of its checks needs, unless the verdict has `said` them.
    fn other_gaps(&self, said: Option<usize>) -> Option<Row> {
        let is_named = |gap: usize| {
            let rule = self.gaps.all.get(gap).and_then(|gap| gap.printed_as);
            rule.is_some_and(|rule| self.problems.said.contains(&rule))
        };
        let mut gaps = distinct(self.gaps.of_cluster(self.standing.at).iter().copied());
        gaps.retain(|gap| Some(*gap) != said && !self.is_lacked(*gap) && !is_named(*gap));
        if self.depth == Depth::Glance {
            gaps.truncate(MOST_GAPS);
        }
        let subjects = distinct(gaps.iter().filter_map(|gap| self.gaps.all.get(*gap)).map(Gap::subject));
        (!gaps.is_empty()).then(|| gap_row(format!("kraftlint did not check {}", all_of(subjects)), gaps))
    }

    /// Gives an unknown verdict its cause. A file outside the cluster has a row of its own.
    fn say_why_unknown(&mut self, verdict: &mut Verdict) {
        let Standing { at, cluster, .. } = *self.standing;
        let Some(forecast) = cluster.forecast.as_ref().filter(|_| !verdict.lead.is_empty()) else { return };
        let mut of_quorum = self
            .lacks
            .iter()
            .filter(|(check, _)| !matches!(check, FoundingCheck::ClusterId | FoundingCheck::MessageSizes));

        let (gap, otherwise) = match (&forecast.reason, of_quorum.next()) {
            (Some(Reason::Gap { what, place, supply }), _) => (
                Some(self.gaps.behind(at, self.problems.names, what, *place, *supply)),
                self.problems.short(what),
            ),
            (Some(Reason::Brief(_)), Some((_, gap))) if cluster.lacks_nodes() => {
                (Some(*gap), "some nodes are not in these files".to_owned())
            }
            (Some(Reason::Brief(_)), Some((check, gap))) => {
                (Some(*gap), format!("the {} could not be checked", check.title()))
            }
            (Some(Reason::Brief(why)), None) => (None, self.problems.short(why)),
            _ => return,
        };
        let brief = gap.and_then(|gap| self.gaps.all.get(gap)).and_then(Gap::in_brief);
        verdict.unknown = brief.map_or(otherwise, str::to_owned);
        let has_row = |gap| self.is_lacked(gap) && self.other_file(gap).is_some();
        verdict.gap = gap.filter(|gap| !has_row(*gap));
    }
}

fn gap_row(text: String, gaps: Vec<usize>) -> Row {
    Row { gaps, ..Row::new(Grade::Unknown, text) }
}

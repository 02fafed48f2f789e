//! Makes the summary of a report: ranks the clusters, and chooses those that get a checklist.

use std::ops::Range;

use super::gaps::Gaps;
use super::notes::Notes;
use super::standing::Standing;
use super::totals::{self, Counts, Totals};
use super::{Checklist, Depth, Grade, Reader, Row, checklist, draft};
use crate::names::ClusterNames;
use crate::output::full::sections::{Fault, Section, by_cluster, sections};
use crate::output::{count, list, plain};
use engine::diagnostic::Severity;
use engine::report::{Fate, Report, Status};
use reading::sort::{Order as _, distinct};

/// At a glance, further clusters are only counted, and so are further gaps that belong to none of those shown.
pub(super) const MOST_CLUSTERS: usize = 10;
const MOST_OTHER_GAPS: usize = 3;
const MOST_FILES: usize = 2;

pub(in crate::output) struct Summary<'r> {
    /// The worst first, and test data last.
    pub(in crate::output) clusters: Vec<Checklist>,
    /// The clusters that are only counted, and the problems outside of all clusters.
    pub(in crate::output) rest: Vec<Row>,
    pub(in crate::output) notes: Notes<'r>,
    /// The notes that no checklist refers to.
    pub(in crate::output) other_notes: Range<usize>,
    pub(in crate::output) totals: Totals,
    /// All findings, in the order in which they are printed.
    pub(in crate::output) sections: Vec<Section<'r>>,
}

impl<'r> Summary<'r> {
    /// Beside it, the reader sees the findings from the severity `printed` on.
    pub(in crate::output) fn of(report: &'r Report, depth: Depth, printed: Option<Severity>) -> Summary<'r> {
        Summary::for_reader(report, Reader::new(depth, printed))
    }

    pub(in crate::output) fn for_reader(report: &'r Report, reader: Reader) -> Summary<'r> {
        let Reader { depth, printed, .. } = reader;
        let sections = sections(report, true);
        let faults = by_cluster(&sections);
        let mut notes = Notes::new(Gaps::of(report, printed), reader);

        let mut ranking = Vec::new();
        for (at, cluster) in report.clusters.entries().filter(|(_, cluster)| !cluster.nodes.is_empty()) {
            let own = faults.get(&Some(at)).map_or(&[][..], Vec::as_slice);
            ranking.push(Standing::of(at, cluster, own, !notes.gaps.of_cluster(at).is_empty()));
        }
        ranking.order_by_key(|standing| {
            (
                standing.is_test_data(),
                standing.grade,
                standing.problems().next().is_none(),
                standing.verdict(),
            )
        });

        let (most_clusters, most_gaps) =
            if depth == Depth::Glance { (MOST_CLUSTERS, MOST_OTHER_GAPS) } else { (usize::MAX, usize::MAX) };
        let (shown, others) = ranking.split_at(ranking.len().min(most_clusters));
        let names = ClusterNames::new(report);
        let mut drafts = Vec::new();
        for standing in shown {
            let by_nodes = names.by_nodes(standing.cluster).filter(|_| depth == Depth::Glance);
            let is_long = by_nodes.is_some();
            let name = by_nodes.unwrap_or_else(|| names.of(standing.cluster));
            let draft = checklist::of(standing, &name, reader, ranking.len() == 1, &mut notes.gaps);
            // Rows would be repeated for each.
            drafts.push(draft::Draft { has_own_line: is_long && draft.list.rows.is_empty(), ..draft });
        }
        if depth == Depth::Glance {
            drafts = draft::join_alike(drafts);
        }
        let clusters = draft::finish(drafts, &mut notes, most_gaps);
        let other_notes = clusters.last().map_or(0, |last| last.notes.end)..notes.all().end;

        let mut grades = Vec::from_iter(others.iter().map(|standing| standing.grade));
        grades.order_by_key(|grade| *grade);
        let mut rest = Vec::from_iter(grades.chunk_by(Grade::eq).filter_map(counted));
        rest.extend(outside_clusters(report, &sections));
        let totals = Totals {
            counts: Counts::of(sections.iter().flat_map(|section| &section.faults)),
            files: totals::checked_files(report),
            hidden: totals::hidden(report),
            has_nodes: !ranking.is_empty(),
            clients: report.client_count(),
            has_gaps: !notes.gaps.all.is_empty() || ranking.iter().any(is_partly_checked),
            is_unchecked: !ranking.is_empty() && ranking.iter().all(Standing::is_unchecked),
            has_bad_cluster: ranking.iter().any(|standing| standing.grade < Grade::Unknown),
        };
        Summary { clusters, rest, other_notes, notes, totals, sections }
    }

    pub(in crate::output) fn faults(&self) -> impl Iterator<Item = &Fault<'r>> {
        self.sections.iter().flat_map(|section| &section.faults)
    }
}

fn is_partly_checked(standing: &Standing<'_>) -> bool {
    standing.forecast().is_some_and(|own| own.fate == Fate::Unknown || !own.unchecked.is_empty())
        || standing.checks().any(|answer| answer.status == Status::Unknown && !answer.waits_for_fix)
}

/// One row for clusters with the same mark.
fn counted(clusters: &[Grade]) -> Option<Row> {
    let grade = *clusters.first()?;
    let (one, several) = match grade {
        Grade::Error => ("has errors", "have errors"),
        Grade::Warning => ("has warnings", "have warnings"),
        Grade::Unknown => ("was not fully checked", "were not fully checked"),
        Grade::Good => ("passed all checks", "passed all checks"),
        Grade::Skipped => (
            "uses ZooKeeper, so only its broker settings were checked",
            "use ZooKeeper, so only their broker settings were checked",
        ),
    };
    let what = if clusters.len() == 1 { one } else { several };
    Some(Row::new(grade, format!("{} {what}", count(clusters.len(), "other cluster"))))
}

/// Without this row, a list of ticks could stand above "Found 1 error".
fn outside_clusters(report: &Report, sections: &[Section<'_>]) -> Option<Row> {
    let has_nodes = |at| report.clusters.get(at).is_some_and(|cluster| !cluster.nodes.is_empty());
    let outside = sections.iter().filter(|section| !section.clusters.iter().copied().any(has_nodes));
    let faults =
        outside.flat_map(|section| &section.faults).filter(|fault| fault.first.severity > Severity::Info);

    let worst = faults.clone().map(|fault| fault.first.severity).max().filter(|_| report.node_count() > 0)?;
    let files =
        distinct(faults.clone().flat_map(Fault::all).map(|one| report.sources.name(one.primary.span.file)));
    let files = list(files.into_iter().map(|name| plain(name).into_owned()), MOST_FILES);
    let text = format!("other findings: {} in {files}", Counts::of(faults.clone()).problems()?);
    Some(Row { rules: distinct(faults.map(|fault| fault.first.code)), ..Row::new(Grade::of(worst), text) })
}

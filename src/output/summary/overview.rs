//! Makes the summary of a report: ranks the clusters, and chooses those that get a checklist.

use super::entries::{self, GapEntry};
use super::facts::ClusterFacts;
use super::gaps::{GapId, RankedCluster, SkippedChecks};
use super::standing::ClusterStanding;
use super::totals::{FindingCounts, Totals};
use super::{Checklist, ChecklistRow, Grade, SummaryDepth, SummaryOptions, checklist};
use crate::names::ClusterNames;
use crate::output::full::sections::{FindingGroup, FindingSection, by_cluster, sections};
use crate::output::{Views, count, list, plain};
use kraftlint_checks::diagnostic::Severity;
use kraftlint_checks::report::Report;
use kraftlint_checks::save_state::quoted;
use kraftlint_model::ClusterRef;
use kraftlint_reading::by_name;
use kraftlint_reading::hash::{HashMap, HashSet};
use kraftlint_reading::sort::{StableSort as _, distinct};
use kraftlint_reading::source::path;

/// At a glance, further clusters are only counted.
pub(super) const MOST_CLUSTERS: usize = 10;
const MOST_FILES: usize = 2;

pub(in crate::output) struct Summary<'r> {
    /// The worst first, and test data last.
    pub(in crate::output) clusters: Vec<Checklist>,
    /// The clusters that are only counted, and the problems outside of all clusters.
    pub(in crate::output) rest: Vec<ChecklistRow>,
    /// At a glance, all that could not be checked. Otherwise only what belongs to no checklist.
    pub(in crate::output) entries: Vec<GapEntry>,
    pub(in crate::output) totals: Totals,
    /// All findings, in the order in which they are printed.
    pub(in crate::output) sections: Vec<FindingSection<'r>>,
}

impl<'r> Summary<'r> {
    pub(in crate::output) fn of(report: &'r Report, reader: SummaryOptions) -> Summary<'r> {
        let sections = sections(report, true);
        let faults = by_cluster(&sections);
        let (views, mut gaps) = (Views::new(&report.sources), SkippedChecks::of(report));

        let ranking = rank(report, &faults, &mut gaps);
        let (real, test_data) =
            ranking.split_at(ranking.partition_point(|(standing, _)| !standing.is_test_data()));
        let other_gaps = gaps_outside_clusters(report, &ranking, &gaps);

        let writer = Writer { report, reader, gaps: &gaps, views: &views };
        let (clusters, mut rest, entries) = match reader.depth {
            SummaryDepth::Glance => writer.glance(real, &other_gaps),
            _ => (writer.pages(&ranking), Vec::new(), writer.entries(&other_gaps)),
        };
        rest.extend(outside_clusters(report, &sections));
        rest.extend(test_data_row(test_data, report).filter(|_| reader.depth == SummaryDepth::Glance));

        let of_clusters = gaps.files(real.iter().flat_map(|(_, own)| &own.all));
        let other_files = gaps.files(&other_gaps).difference(&of_clusters).count();
        let counts = FindingCounts::of(sections.iter().flat_map(|section| &section.faults));
        let totals = Totals::of(report, counts, real, test_data, other_files);
        Summary { clusters, rest, entries, totals, sections }
    }

    pub(in crate::output) fn faults(&self) -> impl Iterator<Item = &FindingGroup<'r>> {
        self.sections.iter().flat_map(|section| &section.faults)
    }
}

/// The clusters that have nodes: the worst first, and test data last.
fn rank<'s>(
    report: &'s Report,
    faults: &'s HashMap<Option<ClusterRef>, Vec<FindingGroup<'s>>>,
    gaps: &mut SkippedChecks<'_>,
) -> Vec<RankedCluster<'s>> {
    let mut ranking = Vec::new();
    for (at, cluster) in report.clusters.entries().filter(|(_, cluster)| !cluster.nodes.is_empty()) {
        let own = faults.get(&Some(at)).map_or(&[][..], Vec::as_slice);
        let standing = ClusterStanding::of(at, cluster, own, gaps.are_in(at));
        let own_gaps = gaps.of_cluster(&standing);
        ranking.push((standing, own_gaps));
    }
    ranking.order_by_key(|(standing, _)| (standing.is_test_data(), standing.grade, standing.verdict()));
    ranking
}

/// The gaps that belong to none of the `clusters`, and are not in a folder of test data.
fn gaps_outside_clusters(
    report: &Report,
    clusters: &[RankedCluster<'_>],
    gaps: &SkippedChecks<'_>,
) -> Vec<GapId> {
    let in_clusters = HashSet::from_iter(clusters.iter().flat_map(|(_, own)| &own.all));
    let test_data = clusters.iter().filter(|(standing, _)| standing.is_test_data());
    let test_folders =
        HashSet::from_iter(test_data.filter_map(|(standing, _)| test_data_folder(standing, report)));
    let is_test_data = |id: &GapId| {
        let file = gaps.get(*id).map_or("", |gap| report.sources.name(gap.place.file));
        path::folders_above(file).any(|folder| test_folders.contains(folder))
    };
    gaps.ids().filter(|id| !in_clusters.contains(id) && !is_test_data(id)).collect()
}

struct Writer<'w, 'r> {
    report: &'w Report,
    reader: SummaryOptions,
    gaps: &'w SkippedChecks<'w>,
    views: &'w Views<'r>,
}

impl Writer<'_, '_> {
    /// The checklists of the worst clusters, the rows that count the others, and the entries of all.
    fn glance(
        &self,
        ranking: &[RankedCluster<'_>],
        other_gaps: &[GapId],
    ) -> (Vec<Checklist>, Vec<ChecklistRow>, Vec<GapEntry>) {
        let (shown, counted) = ranking.split_at(ranking.len().min(MOST_CLUSTERS));
        let names = ClusterNames::new(self.report);
        let mut lists: Vec<Checklist> = Vec::new();
        for ranked @ (standing, _) in shown {
            let name = names.by_nodes(standing.cluster).unwrap_or_else(|| names.of(standing.cluster));
            let list = self.checklist(ranked, &name, ranking.len() == 1);
            match lists.iter_mut().find(|earlier| earlier.has_same_result(&list)) {
                Some(earlier) => earlier.absorb(list),
                None => lists.push(list),
            }
        }

        let alike = counted.chunk_by(|(one, _), (next, _)| one.grade == next.grade);
        let rows = alike.filter_map(|clusters| self.counted(clusters)).collect();
        let in_clusters = ranking.iter().flat_map(|(_, own)| &own.all);
        (lists, rows, self.entries(&distinct(in_clusters.chain(other_gaps).copied())))
    }

    /// A checklist for each cluster, with its own entries.
    fn pages(&self, ranking: &[RankedCluster<'_>]) -> Vec<Checklist> {
        let names = ClusterNames::new(self.report);
        let page = |ranked @ (standing, own_gaps): &RankedCluster<'_>| Checklist {
            entries: self.entries(&own_gaps.all),
            ..self.checklist(ranked, &names.of(standing.cluster), ranking.len() == 1)
        };
        ranking.iter().map(page).collect()
    }

    fn checklist(&self, (standing, own_gaps): &RankedCluster<'_>, name: &str, is_alone: bool) -> Checklist {
        let facts = ClusterFacts { standing, own_gaps, gaps: self.gaps, views: self.views };
        checklist::of(facts, name, self.reader, is_alone)
    }

    fn entries(&self, ids: &[GapId]) -> Vec<GapEntry> {
        entries::of(ids, self.gaps, self.views, self.reader.sees_hints)
    }

    /// One row for `clusters` with the same mark.
    fn counted(&self, clusters: &[RankedCluster<'_>]) -> Option<ChecklistRow> {
        let grade = clusters.first()?.0.grade;
        let (one, several) = match grade {
            Grade::Error => ("has errors", "have errors"),
            Grade::Warning => ("has warnings", "have warnings"),
            Grade::Note => (
                "has a problem that is ignored or only a hint",
                "have problems that are ignored or only hints",
            ),
            Grade::Unknown => ("was not fully checked", "were not fully checked"),
            Grade::Good => ("passed all checks", "passed all checks"),
            Grade::Skipped => (
                "uses ZooKeeper, so only its broker settings were checked",
                "use ZooKeeper, so only their broker settings were checked",
            ),
        };
        let what = if clusters.len() == 1 { one } else { several };
        let mut text = format!("{} {what}", count(clusters.len(), "other cluster"));

        let titles = distinct(clusters.iter().flat_map(|(_, own)| &own.all).map(|gap| self.gaps.title(*gap)));
        if grade == Grade::Unknown && !titles.is_empty() {
            text += &format!(" ({})", titles.join(", "));
        }
        Some(ChecklistRow::new(grade, text))
    }
}

/// The row that all `clusters` in test data share.
fn test_data_row(clusters: &[RankedCluster<'_>], report: &Report) -> Option<ChecklistRow> {
    let with_hints = Vec::from_iter(clusters.iter().filter(|(standing, _)| !standing.faults.is_empty()));
    let Some((first, _)) = with_hints.first() else {
        let has = if clusters.len() == 1 { "has" } else { "have" };
        let text = format!("{} in test data {has} no findings", count(clusters.len(), "cluster"));
        return (!clusters.is_empty()).then(|| ChecklistRow::new(Grade::Skipped, text));
    };

    let folder = plain(&quoted(test_data_folder(first, report)?)).into_owned();
    let (has, it) = if with_hints.len() == 1 {
        ("has", "it like a real cluster")
    } else {
        ("have", "them like real clusters")
    };
    let subject = match with_hints.len() {
        all if all == clusters.len() => count(all, "cluster"),
        some => format!("{some} of {} clusters", clusters.len()),
    };
    let text = format!("{subject} in test data {has} hints. To check {it}, run `kraftlint {folder}`.");
    Some(ChecklistRow::new(Grade::Skipped, text))
}

/// The outermost folder of test data that has this cluster: `pkg/testdata` for `pkg/testdata/dup/compose.yml`.
fn test_data_folder<'r>(standing: &ClusterStanding<'_>, report: &'r Report) -> Option<&'r str> {
    let file = report.sources.name(standing.cluster.node_places.first()?.file);
    let is_for_tests = |folder: &&str| {
        by_name::is_test_data_folder(path::file_name(folder), path::file_name(path::parent(folder)))
    };
    Some(path::folders_above(file).filter(is_for_tests).last().unwrap_or(path::parent(file)))
}

/// Without this row, a list of ticks could stand above "Found 1 error".
fn outside_clusters(report: &Report, sections: &[FindingSection<'_>]) -> Option<ChecklistRow> {
    let has_nodes = |at| report.clusters.get(at).is_some_and(|cluster| !cluster.nodes.is_empty());
    let outside = sections.iter().filter(|section| !section.clusters.iter().copied().any(has_nodes));
    let faults =
        outside.flat_map(|section| &section.faults).filter(|fault| fault.first.severity > Severity::Info);

    let worst = faults.clone().map(|fault| fault.first.severity).max().filter(|_| report.node_count() > 0)?;
    let files = distinct(
        faults.clone().flat_map(FindingGroup::all).map(|one| report.sources.name(one.primary.span.file)),
    );
    let files = list(files.into_iter().map(|name| plain(name).into_owned()), MOST_FILES);
    let text = format!("other findings: {} in {files}", FindingCounts::of(faults).problems()?);
    Some(ChecklistRow::new(Grade::of(worst), text))
}

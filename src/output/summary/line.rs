//! The summary in one line, for the formats that have a line for each finding.

use std::collections::BTreeMap;

use super::overview::Summary;
use super::totals::used_files;
use super::{ChecklistRow, FindingsPosition, Grade, SummaryDepth, SummaryOptions};
use crate::names::{ClusterNames, ShortNames};
use crate::output::{count, list, noun, plain};
use kraftlint_checks::diagnostic::Severity;
use kraftlint_checks::report::{Cluster, FoundingCheck, Report, Status};

/// Names of clusters, nodes and files beyond these are counted.
const CLUSTERS: usize = 4;
const NODES: usize = 6;
const FILES: usize = 4;

/// What was found and what was read, in one line without its end.
pub fn summary(report: &Report) -> String {
    // The formats for programs have a result for each finding.
    line(
        found(&|severity| report.count(severity)),
        &Summary::of(report, SummaryOptions::new(SummaryDepth::Glance, FindingsPosition::Above)),
        report,
    )
}

/// The same line for people, to whom a fault that several nodes share counts once.
pub(crate) fn summary_of_faults(report: &Report) -> String {
    line_with_faults(
        &Summary::of(report, SummaryOptions::new(SummaryDepth::Glance, FindingsPosition::Above)),
        report,
    )
}

fn line_with_faults(summary: &Summary<'_>, report: &Report) -> String {
    let faults = found(&|severity| summary.faults().filter(|fault| fault.first.severity == severity).count());
    line(faults, summary, report)
}

/// That line, and one for each cluster and each gap.
pub(crate) fn with_verdicts(report: &Report) -> Vec<String> {
    let summary = Summary::of(report, SummaryOptions::new(SummaryDepth::Glance, FindingsPosition::Above));
    let mut lines = vec![line_with_faults(&summary, report)];
    for list in &summary.clusters {
        lines.push(list.headline());
        for row in list.rows.iter().filter(|row| row.grade == Grade::Unknown) {
            let colon = if row.title.is_empty() { "" } else { ": " };
            lines.push(format!("  {}{colon}{}", row.title, row.in_full()));
        }
    }
    lines.extend(summary.rest.iter().map(ChecklistRow::in_full));
    for entry in &summary.entries {
        lines.push(format!("{} {}", entry.title, entry.text));
        lines.push(format!("  {}", entry.help()));
    }
    lines
}

fn line(found: String, summary: &Summary<'_>, report: &Report) -> String {
    let (totals, names) = (&summary.totals, ClusterNames::new(report));
    let mut line = found;
    if !totals.hidden.is_empty() {
        line += &format!(" ({})", totals.hidden.join(", "));
    }
    line += &format!(" -- {}{}", count(used_files(report), "file"), checked(report, &names));

    if !totals.has_nodes && totals.counts.problems().is_none() {
        line += "; no Kafka node was found, so no cluster was checked";
    }
    for (what, all) in
        [("not known", unknown_checks(report, &names)), ("not fully checked", unread_files(report))]
    {
        if !all.is_empty() {
            line += &format!("; {what}: {all}");
        }
    }
    plain(&line).into_owned()
}

fn found(number_of: &dyn Fn(Severity) -> usize) -> String {
    let mut found = Vec::new();
    for severity in [Severity::Error, Severity::Warning, Severity::Info] {
        // The lines of `concise` and JSON have the severity's name.
        let name = if severity == Severity::Info { " (info)" } else { "" };
        let number = number_of(severity);
        found.extend((number > 0).then(|| count(number, noun(severity)) + name));
    }
    if found.is_empty() { "no findings".to_owned() } else { found.join(", ") }
}

/// The counts, then the clusters or the nodes of the only one, so that a reader notices when one is missing.
fn checked(report: &Report, names: &ClusterNames<'_>) -> String {
    let counts = [
        (report.cluster_count(), "cluster"),
        (report.node_count(), "node"),
        (report.client_count(), "client"),
    ];
    let mut text = String::new();
    for (number, what) in counts.into_iter().filter(|(number, _)| *number > 0) {
        text.extend([", ", &count(number, what)]);
    }

    let open = |cluster: &Cluster| if cluster.lacks_nodes() { " (not all of its nodes)" } else { "" };
    match Vec::from_iter(report.clusters.iter().filter(|cluster| !cluster.nodes.is_empty())).as_slice() {
        [] => text,
        [only] => format!("{text}: {}{}", nodes(only), open(only)),
        all => {
            format!("{text}: {}", list(all.iter().map(|cluster| names.of(cluster) + open(cluster)), CLUSTERS))
        }
    }
}

fn nodes(cluster: &Cluster) -> String {
    let names = ShortNames::of(cluster);
    let titles = cluster.nodes.iter().map(|node| {
        let name = names.get(&node.name);
        node.id.map_or_else(|| name.to_owned(), |id| format!("{name} id {id}"))
    });
    list(titles, NODES)
}

/// `cluster id, message sizes`, each with its clusters if there are several.
fn unknown_checks(report: &Report, names: &ClusterNames<'_>) -> String {
    let mut open: BTreeMap<FoundingCheck, Vec<&Cluster>> = BTreeMap::new();
    for cluster in report.clusters.iter() {
        // Nothing is missing for a check that only waits for a fault to be fixed.
        for answer in
            cluster.answers.iter().filter(|one| one.status == Status::Unknown && one.rules.is_empty())
        {
            open.entry(answer.check).or_default().push(cluster);
        }
    }

    let titles = open.iter().map(|(check, clusters)| match clusters.as_slice() {
        _ if clusters.len() == report.cluster_count() => check.title(),
        [only] => format!("{} ({})", check.title(), names.of(only)),
        several => format!("{} ({} clusters)", check.title(), several.len()),
    });
    Vec::from_iter(titles).join(", ")
}

fn unread_files(report: &Report) -> String {
    let mut files =
        Vec::from_iter(report.unread.iter().map(|gap| report.sources.name(gap.primary.span.file)));
    files.dedup();
    list(files.into_iter().map(str::to_owned), FILES)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn says_what_was_found() {
        assert_eq!(summary(&crate::output::tests::two_hosts()), "1 error -- 2 files");
    }
}

//! One line that says what was read and found, so that a reader notices when a node is missing.

use super::{answers, count, plain};
use crate::names::{ClusterNames, Names};
use engine::diagnostic::Severity;
use engine::report::{Cluster, Report};

/// Names of clusters, nodes and files beyond these are counted.
const CLUSTERS: usize = 4;
const NODES: usize = 6;
const FILES: usize = 4;

/// How many files were used.
pub(super) fn files(report: &Report) -> usize {
    if report.files.is_empty() {
        report.sources.len()
    } else {
        report.files.iter().filter(|f| f.used).count()
    }
}

/// What was found and what was read, in one line without its end.
pub fn summary(report: &Report) -> String {
    let found: Vec<String> = [Severity::Error, Severity::Warning, Severity::Info]
        .into_iter()
        .map(|s| (report.count(s), s))
        .filter(|(n, _)| *n > 0)
        // The lines of `concise` and JSON have the severity's name.
        .map(|(n, s)| count(n, noun(s)) + if s == Severity::Info { " (info)" } else { "" })
        .collect();
    let found = if found.is_empty() { "no findings".to_owned() } else { found.join(", ") };
    format!("{found}{} -- {}{}", left_out(report), checked(report), not_checked(report))
}

/// `; not fully checked: chart/Chart.yaml`; nothing if all was read and there are nodes.
pub(super) fn not_checked(report: &Report) -> String {
    let mut out = String::new();
    if report.node_count() == 0 && report.diagnostics.iter().all(|d| d.severity == Severity::Info) {
        out.push_str("; no Kafka node was found, so no cluster was checked");
    }
    if let Some(checks) = answers::not_known(report) {
        out.extend(["; not known: ", &checks]);
    }
    let mut files: Vec<&str> =
        report.unread.iter().map(|d| report.sources.name(d.primary.span.file)).collect();
    files.dedup();
    if !files.is_empty() {
        out.push_str("; not fully checked: ");
        out.push_str(&plain(&list(files.into_iter().map(str::to_owned), FILES)));
    }
    out
}

/// What people call a finding of `severity`.
pub(super) fn noun(severity: Severity) -> &'static str {
    if severity == Severity::Info { "hint" } else { severity.name() }
}

/// `3 files, 1 cluster, 3 nodes`
pub(super) fn counts(report: &Report) -> String {
    let others = [
        (report.cluster_count(), "cluster"),
        (report.node_count(), "node"),
        (report.client_count(), "client"),
    ];
    let mut counts = vec![count(files(report), "file")];
    counts.extend(
        others.into_iter().filter(|(number, _)| *number > 0).map(|(number, what)| count(number, what)),
    );
    counts.join(", ")
}

/// What was read: the counts, then the clusters, or the nodes of the only one.
pub(super) fn checked(report: &Report) -> String {
    let clusters: Vec<_> = report.clusters.iter().filter(|c| !c.nodes.is_empty()).collect();
    let short = ClusterNames::new(report);
    let open = |cluster: &Cluster| if cluster.lacks_nodes() { " (not all of its nodes)" } else { "" };
    let names = match clusters.as_slice() {
        [] => return counts(report),
        [only] => nodes(only) + open(only),
        all => {
            list(all.iter().map(|cluster| format!("{}{}", short.get(&cluster.name), open(cluster))), CLUSTERS)
        }
    };
    format!("{}: {}", counts(report), plain(&names))
}

fn nodes(cluster: &Cluster) -> String {
    let names = Names::of(cluster);
    let titles = cluster.nodes.iter().map(|node| {
        let name = names.get(&node.name);
        node.id.map_or_else(|| name.to_owned(), |id| format!("{name} id {id}"))
    });
    list(titles, NODES)
}

/// How many findings are not listed, and why: ` (2 ignored by comments)`; nothing if all are.
pub(super) fn left_out(report: &Report) -> String {
    let left_out = report.suppressed;
    let left_out = [
        (left_out.by_comments, "ignored by comments"),
        (left_out.by_baseline, "in the baseline"),
        (left_out.not_new, "not new"),
    ];
    let left_out: Vec<String> =
        left_out.into_iter().filter(|(n, _)| *n > 0).map(|(n, why)| format!("{n} {why}")).collect();
    if left_out.is_empty() { String::new() } else { format!(" ({})", left_out.join(", ")) }
}

/// The first `most` of `items`, and how many more there are.
pub(super) fn list(items: impl ExactSizeIterator<Item = String>, most: usize) -> String {
    let all = items.len();
    // Naming the last one takes no more space than "and 1 more".
    let shown = if all <= most + 1 { all } else { most };
    let mut out = items.take(shown).collect::<Vec<_>>().join(", ");
    if shown < all {
        out.push_str(&format!(" and {} more", all - shown));
    }
    out
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn lists_are_cut() {
        let names = |n: usize| (0..n).map(|i| i.to_string()).collect::<Vec<_>>().into_iter();
        assert_eq!(list(names(3), 2), "0, 1, 2");
        assert_eq!(list(names(30), 2), "0, 1 and 28 more");
    }

    #[test]
    fn says_what_was_found() {
        let report = super::super::tests::two_hosts();
        assert_eq!(summary(&report), "1 error -- 2 files");
    }
}

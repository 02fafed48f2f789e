//! Sorts the findings of the later revision into its clusters.

use std::cell::LazyCell;
use std::cmp::Reverse;
use std::collections::{BTreeMap, BTreeSet};

use crate::members::ClusterMembers;
use kraftlint_checks::Revision;
use kraftlint_checks::diagnostic::{Diagnostic, Severity};
use kraftlint_checks::report::Report;
use kraftlint_model::ClusterRef;
use kraftlint_model::diff::change::ClusterChange;
use kraftlint_reading::sort::StableSort as _;

/// The findings of one cluster, the most severe first.
#[derive(Clone, Default)]
pub(crate) struct PlanFindings<'r> {
    /// The findings about the change, and the new ones about the files.
    pub(crate) reported: Vec<&'r Diagnostic>,
    /// The findings about the change that a comment accepts.
    pub(crate) accepted: Vec<&'r Diagnostic>,
}

impl PlanFindings<'_> {
    pub(super) fn is_empty(&self) -> bool {
        self.reported.is_empty() && self.accepted.is_empty()
    }
}

/// A cluster of the later revision, or one that only the earlier revision has.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
enum Owner {
    Later(ClusterRef),
    Removed(ClusterRef),
}

impl Owner {
    fn of(change: &ClusterChange<'_>) -> Option<Owner> {
        change.after.map(Owner::Later).or(change.before.map(Owner::Removed))
    }
}

/// All findings of the later revision.
pub(super) struct ByCluster<'r> {
    clusters: BTreeMap<Owner, PlanFindings<'r>>,
    /// The findings that belong to no cluster with nodes.
    pub(super) outside: Vec<&'r Diagnostic>,
    /// One of those is an error. A broken file has no nodes, so they look as if they were removed.
    pub(super) has_broken_file: bool,
    /// A file that was not read has changed, which has the same effect.
    pub(super) has_unread_file: bool,
}

impl<'r> ByCluster<'r> {
    pub(super) fn new(
        after: &'r Revision,
        changes: &[ClusterChange<'_>],
        has_unread_file: bool,
    ) -> ByCluster<'r> {
        let report = &after.report;
        let mut reported = group(&report.diagnostics, report);
        let mut accepted = group(&after.accepted, report);

        let mut clusters = BTreeMap::new();
        for cluster in changes.iter().filter_map(Owner::of) {
            let findings = PlanFindings {
                reported: reported.remove(&Some(cluster)).unwrap_or_default(),
                accepted: accepted.remove(&Some(cluster)).unwrap_or_default(),
            };
            clusters.insert(cluster, findings);
        }

        let outside: Vec<_> = reported.into_values().flatten().collect();
        ByCluster { clusters, has_broken_file: has_errors(&outside), has_unread_file, outside }
    }

    /// The findings of one cluster.
    pub(super) fn of(&self, change: &ClusterChange<'_>) -> PlanFindings<'r> {
        Owner::of(change).and_then(|cluster| self.clusters.get(&cluster)).cloned().unwrap_or_default()
    }
}

/// Is one of the findings an error in the files themselves, and not in the change?
pub(super) fn has_errors(findings: &[&Diagnostic]) -> bool {
    findings.iter().any(|finding| finding.severity == Severity::Error && !finding.code.is_about_change())
}

fn group<'r>(findings: &'r [Diagnostic], report: &Report) -> BTreeMap<Option<Owner>, Vec<&'r Diagnostic>> {
    let mut sorted: Vec<&Diagnostic> = findings.iter().collect();
    sorted.order_by_key(|finding| Reverse(finding.severity));

    let members = LazyCell::new(|| ClusterMembers::new(report));
    let mut groups: BTreeMap<_, Vec<_>> = BTreeMap::new();
    for finding in sorted {
        for cluster in clusters_of(finding, &members, report) {
            groups.entry(cluster).or_default().push(finding);
        }
    }
    groups
}

/// The deployments of one chart share a finding in its templates, and it counts for the verdict of each.
fn clusters_of(
    finding: &Diagnostic,
    members: &ClusterMembers<'_>,
    report: &Report,
) -> BTreeSet<Option<Owner>> {
    // The names in such a finding are those of the earlier revision.
    if let Some(deletion) = &finding.deletion {
        return BTreeSet::from([deletion.cluster.map(Owner::Removed).or(finding.cluster.map(Owner::Later))]);
    }

    let mut clusters = BTreeSet::from([members.cluster(finding, report).map(Owner::Later)]);
    for node in &finding.nodes {
        if let Some(cluster) = members.names.get(node.as_str()) {
            clusters.insert(Some(Owner::Later(*cluster)));
        }
    }
    clusters
}

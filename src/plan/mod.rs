//! What the step from one revision of the files to another does to each cluster, and how to roll it out. The data for
//! `kraftlint changes`; it holds no secrets.
//!
//! The rules judge the change. A plan only lists the differences, and puts the nodes in order.

mod container;
mod difference;
mod rollout;
mod settings;

use std::collections::{BTreeMap, BTreeSet};

use crate::members::Members;
use difference::{Pair, State};
use engine::change::{ClusterChange, compare};
use engine::cluster::{ClusterRef, Node};
use engine::diagnostic::{Diagnostic, Secrets};
use engine::effective::programs;
use engine::report::Report;
use engine::rules::{Revision, join_names};

pub(crate) use difference::{Difference, Kind, Shown};
pub(crate) use rollout::{Action, Rollout, Step, Verdict};

/// The plan for all clusters.
pub(crate) struct Plan<'r> {
    /// The report of the later revision, into which all findings point.
    pub(crate) report: &'r Report,
    /// Every cluster, also those that stay as they are.
    pub(crate) clusters: Vec<Cluster<'r>>,
    /// The new findings that belong to none of them.
    pub(crate) findings: Vec<&'r Diagnostic>,
    /// What was not read in one of the revisions, and may define more.
    pub(crate) unknown: Vec<String>,
}

/// The plan for one cluster.
#[derive(Default)]
pub(crate) struct Cluster<'r> {
    pub(crate) name: &'r str,
    /// The nodes of both revisions, as they are in the later one.
    pub(crate) kept: Vec<&'r Node>,
    pub(crate) added: Vec<&'r Node>,
    pub(crate) removed: Vec<&'r Node>,
    /// These are all of its nodes, and none stands for several copies.
    is_counted: bool,
    /// What differs for the kept nodes, each with the nodes that it concerns.
    pub(crate) differences: BTreeMap<Difference, Vec<&'r str>>,
    /// The kept nodes that must restart.
    pub(crate) restarts: Vec<&'r Node>,
    /// The findings about the change, and the new ones about the files.
    pub(crate) findings: Vec<&'r Diagnostic>,
    /// The findings about the change that a comment accepts.
    pub(crate) accepted: Vec<&'r Diagnostic>,
    /// Why there may be more differences.
    pub(crate) unknown: Vec<String>,
    pub(crate) rollout: Rollout<'r>,
}

impl<'r> Plan<'r> {
    /// `after` must have been checked against `before`, and only have its new findings.
    pub(crate) fn new(before: &'r Revision, after: &'r Revision) -> Plan<'r> {
        let report = &after.report;
        let (mut findings, mut accepted) =
            (by_cluster(&report.diagnostics, report), by_cluster(&after.accepted, report));
        let states = [before, after].map(|revision| State {
            model: &revision.model,
            sources: &revision.report.sources,
            secrets: Secrets::new(&revision.report.sources),
            programs: programs(&revision.model, &revision.report.sources),
        });
        let mut clusters = Vec::new();
        for change in compare(before.side(), after.side()) {
            let mut cluster = Cluster::compare(&change, &states);
            let now = change.after.and_then(|at| report.clusters.get(at));
            let Some(named) = now.or_else(|| before.report.clusters.get(change.before?)) else { continue };
            cluster.name = &named.name;
            let is_single = |node: &&Node| !node.is_for_each_voter() && after.model.copies(node) == Some(1);
            cluster.is_counted = !named.lacks_nodes() && cluster.kept.iter().all(is_single);
            if named.lacks_nodes() {
                cluster.unknown.push("some of its nodes are not in these files".to_owned());
            }
            if change.after.is_some() {
                cluster.findings = findings.remove(&change.after).unwrap_or_default();
                cluster.accepted = accepted.remove(&change.after).unwrap_or_default();
            }
            clusters.push(cluster);
        }
        let findings: Vec<&Diagnostic> = findings.into_values().flatten().collect();
        let unknown = unread(&before.report, report);
        // A file that is broken or not read has no nodes.
        let may_hide_nodes =
            rollout::has_errors(&findings) || report.unread.iter().any(|d| d.nodes.is_empty());
        for cluster in &mut clusters {
            if may_hide_nodes && !cluster.removed.is_empty() {
                cluster.unknown.push("the removed nodes may be in a file that was not read".to_owned());
            }
            cluster.rollout = Rollout::of(cluster, rollout::has_errors(&findings));
        }
        Plan { report, clusters, findings, unknown }
    }

    /// The most demanding verdict.
    pub(crate) fn verdict(&self) -> Verdict {
        let own = rollout::has_errors(&self.findings).then_some(Verdict::ManualSteps);
        self.clusters.iter().map(|cluster| cluster.rollout.verdict).chain(own).max().unwrap_or_default()
    }

    /// Is everything known?
    pub(crate) fn is_certain(&self) -> bool {
        self.unknown.is_empty() && self.clusters.iter().all(|cluster| cluster.unknown.is_empty())
    }

    /// Those of its clusters, then the others.
    pub(crate) fn all_findings(&self) -> impl Iterator<Item = &'r Diagnostic> {
        let mut seen = BTreeSet::new();
        let all = self.clusters.iter().flat_map(|cluster| &cluster.findings).chain(&self.findings).copied();
        all.filter(move |d| seen.insert(std::ptr::from_ref(*d)))
    }
}

impl<'r> Cluster<'r> {
    fn compare(change: &ClusterChange<'r>, [before, after]: &[State<'r>; 2]) -> Cluster<'r> {
        let mut cluster = Cluster::default();
        let mut unknown: BTreeMap<String, Vec<&str>> = BTreeMap::new();
        for node in &change.nodes {
            let Some((old, new)) = node.before.zip(node.after) else {
                cluster.added.extend(node.after);
                cluster.removed.extend(node.before);
                continue;
            };
            let mut pair = Pair::new((before, old), (after, new));
            settings::compare(&mut pair);
            container::compare(&mut pair);
            cluster.kept.push(new);
            if pair.differences.iter().any(|difference| difference.kind != Kind::Count) {
                cluster.restarts.push(new);
            }
            pair.gaps().into_iter().for_each(|gap| unknown.entry(gap).or_default().push(&new.name));
            for difference in pair.differences {
                cluster.differences.entry(difference).or_default().push(&new.name);
            }
        }
        cluster.unknown =
            unknown.iter().map(|(gap, nodes)| format!("{}: {gap}", join_names(nodes))).collect();
        cluster
    }

    /// Is there nothing to say about it?
    pub(crate) fn is_quiet(&self) -> bool {
        self.rollout.verdict == Verdict::Nothing
            && self.findings.is_empty()
            && self.accepted.is_empty()
            && self.unknown.is_empty()
    }
}

fn by_cluster<'r>(
    findings: &'r [Diagnostic],
    report: &Report,
) -> BTreeMap<Option<ClusterRef>, Vec<&'r Diagnostic>> {
    let members = std::cell::LazyCell::new(|| Members::new(report));
    let mut sorted: Vec<&Diagnostic> = findings.iter().collect();
    sorted.sort_by_key(|d| std::cmp::Reverse(d.severity));
    let mut all: BTreeMap<_, Vec<_>> = BTreeMap::new();
    for d in sorted {
        // The deployments of one chart share a finding in its templates, and it counts for the verdict of each.
        let of_nodes = d.nodes.iter().filter_map(|name| members.names.get(name.as_str())).map(|at| Some(*at));
        let clusters: BTreeSet<_> = of_nodes.chain([members.cluster(d, report)]).collect();
        clusters.into_iter().for_each(|at| all.entry(at).or_default().push(d));
    }
    all
}

/// What is unknown about a node is with its cluster.
fn unread(before: &Report, after: &Report) -> Vec<String> {
    let of = |report: &Report| -> BTreeSet<String> {
        let all = report.unread.iter().filter(|d| d.nodes.is_empty());
        all.map(|d| format!("{}: {}", report.sources.name(d.primary.span.file), d.message)).collect()
    };
    let (old, new) = (of(before), of(after));
    let only_old = old.difference(&new).map(|gap| format!("before the change, {gap}"));
    new.iter().cloned().chain(only_old).collect()
}

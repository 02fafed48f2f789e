//! What a change does to each cluster, and how to roll it out: the data for `kraftlint changes`.
//!
//! A plan holds no secrets. Each cluster goes through three steps:
//!
//! 1. `nodes` compares both revisions of each node: its `settings`, its `container`, then all other `inputs`.
//!    `meaning` tells which of the differences are understood.
//! 2. `findings` picks out what the rules have found for the cluster.
//! 3. `rollout` simulates the steps in the model, and gives the verdict with its `notes`.

mod container;
mod data_location;
mod deployers;
mod difference;
mod document;
mod doubts;
mod findings;
mod follow_ups;
mod handlers;
mod holes;
mod inputs;
mod meaning;
mod node_differences;
mod nodes;
mod notes;
mod parts;
mod project;
mod reviews;
mod rollout;
mod settings;
mod side;
mod trust;
mod unfollowed;

use std::collections::BTreeSet;

use crate::invocation::{Invocation, SuggestedCommand};
use findings::{ByCluster, PlanFindings, has_errors};
use kraftlint_checks::diagnostic::{Diagnostic, Severity};
use kraftlint_checks::report::Report;
use kraftlint_checks::rollout::{ClusterTransition, ComparableClusters};
use kraftlint_checks::{Revision, join_names};
use kraftlint_model::diff::change::ClusterChange;
use kraftlint_model::mention::marking;
use kraftlint_reading::hash::HashSet;
use nodes::ComparedNodes;
use rollout::RolloutPlanner;
use side::IndexedRevision;

pub(crate) use difference::{BeforeAndAfter, DifferenceKind, PlanDifference, PrintableValue};
pub(crate) use nodes::SharedDifference;
pub(crate) use rollout::{PlanStep, PlanVerdict, Rollout};

const NOT_COMPARED: &str = "cannot be parsed in one of the revisions, so its nodes were not compared";

/// The plan for all clusters.
pub(crate) struct ChangePlan<'r> {
    /// The report of the later revision, into which all findings point.
    pub(crate) report: &'r Report,
    /// Every cluster, including those that stay as they are.
    pub(crate) clusters: Vec<ClusterPlan<'r>>,
    /// The new findings that belong to no cluster.
    pub(crate) findings: Vec<&'r Diagnostic>,
    /// The files that were not read, and have changed.
    pub(crate) unknown: Vec<String>,
    /// The comment that accepts an edited command among those.
    pub(crate) review_comment: Option<String>,
    /// Why the two revisions may not be those that the user means.
    pub(crate) notes: Vec<String>,
    /// The findings that a check reports too are only to be named.
    pub(crate) is_brief: bool,
    /// The command that is printed in place of the steps, if a brief plan leaves them out.
    pub(crate) command_for_steps: Option<SuggestedCommand>,
    /// The earlier report, which has the clusters that are gone.
    pub(crate) earlier: &'r Report,
    /// The folder of the later revision, if each has its own. It is no part of a cluster's name.
    pub(crate) root: String,
    /// What the commands in the output are made of.
    pub(crate) invocation: Invocation,
}

/// The plan for one cluster.
pub(crate) struct ClusterPlan<'r> {
    pub(crate) name: &'r str,
    pub(crate) nodes: ComparedNodes<'r>,
    pub(crate) findings: PlanFindings<'r>,
    pub(crate) rollout: Rollout,
    /// Why there may be more differences.
    pub(crate) unknown: Vec<String>,
}

impl<'r> ChangePlan<'r> {
    /// `after` must have been checked against `before`, and only have its new findings.
    pub(crate) fn new(before: &'r Revision, after: &'r Revision) -> ChangePlan<'r> {
        let ComparableClusters { clusters: changes, left_out } = ComparableClusters::of(before, after);
        let (old, new) = (IndexedRevision::new(before), IndexedRevision::new(after));
        let mut unknown = doubts::about_files(&old, &new);
        let findings = ByCluster::new(after, &changes, !unknown.is_empty());

        let clusters = changes.iter().filter_map(|change| ClusterPlan::new(change, &old, &new, &findings));
        let clusters = Vec::from_iter(clusters);
        let mut review_comment = None;
        if !clusters.iter().any(|cluster| cluster.rollout.is_refused()) {
            let (mut by_file, of_deployers) =
                (unfollowed::doubts(&old, &new, &changes), deployers::doubts(&old, &new));
            let with_commands = of_deployers.keys().filter(|file| deployers::has_commands(&new, file));
            review_comment =
                with_commands.chain(by_file.keys()).find_map(|file| reviews::comment_for(&new, file));
            by_file.extend(of_deployers);
            unknown.extend(by_file.into_values());
        }
        unknown.extend(left_out.iter().map(|file| format!("{file} {NOT_COMPARED}")));
        unknown.extend(doubts::about_tools(&old, &new));
        unknown.extend(switched_off(before, after));
        ChangePlan {
            report: &after.report,
            clusters,
            findings: findings.outside,
            unknown,
            review_comment,
            notes: Vec::new(),
            is_brief: false,
            command_for_steps: None,
            earlier: &before.report,
            root: String::new(),
            invocation: Invocation::default(),
        }
    }

    /// The most demanding verdict.
    pub(crate) fn verdict(&self) -> PlanVerdict {
        if self.harm_outside().next().is_some() {
            return PlanVerdict::ManualSteps;
        }
        self.clusters.iter().map(|cluster| cluster.rollout.verdict).max().unwrap_or(PlanVerdict::Nothing)
    }

    /// The findings of no cluster that need manual steps. A topic may be for a cluster that is not in the files.
    pub(crate) fn harm_outside(&self) -> impl Iterator<Item = &'r Diagnostic> {
        let harms = |finding: &&Diagnostic| {
            has_errors(&[finding]) || (finding.code.is_about_change() && finding.severity > Severity::Info)
        };
        self.findings.iter().copied().filter(harms)
    }

    /// Is everything known?
    pub(crate) fn is_certain(&self) -> bool {
        self.unknown.is_empty() && self.clusters.iter().all(|cluster| cluster.unknown.is_empty())
    }

    /// The findings of its clusters, then the others. A finding that clusters share comes only once.
    pub(crate) fn all_findings(&self) -> impl Iterator<Item = &'r Diagnostic> {
        let of_clusters = self.clusters.iter().flat_map(|cluster| &cluster.findings.reported);
        let all = of_clusters.chain(&self.findings).copied();

        let mut seen = HashSet::default();
        all.filter(move |finding| seen.insert(std::ptr::from_ref(*finding)))
    }
}

impl<'r> ClusterPlan<'r> {
    fn new(
        change: &ClusterChange<'r>,
        old: &IndexedRevision<'r>,
        new: &IndexedRevision<'r>,
        all_findings: &ByCluster<'r>,
    ) -> Option<ClusterPlan<'r>> {
        let summary = match change.after {
            Some(cluster) => new.report.clusters.get(cluster)?,
            None => old.report.clusters.get(change.before?)?,
        };
        let nodes = ComparedNodes::compare(change, old, new, summary.may_lack_nodes());
        let findings = all_findings.of(change);
        let state = change.after.and_then(|cluster| new.revision.clusters.get(cluster)?.state.as_deref());
        let cluster =
            ClusterTransition { before: old.revision, model: new.model, nodes: &change.nodes, state };
        let planner = RolloutPlanner {
            cluster,
            order: cluster.choose_order(new.revision),
            old_cluster: change.before.and_then(|cluster| old.revision.clusters.get(cluster)),
            after: new.revision,
            nodes: &nodes,
            findings: &findings,
            has_broken_file: all_findings.has_broken_file,
        };
        let _marking = marking();
        let rollout = planner.rollout();

        let mut unknown = nodes.unknown();
        unknown.extend(trust::doubt(&nodes));
        unknown.extend(doubts::about_brokers_elsewhere(change));
        // No further harm could change a refusal.
        if !rollout.is_refused() {
            unknown.extend(nodes.unjudged());
        }
        if summary.may_lack_nodes() && nodes.is_any_touched() {
            unknown.push("some of its nodes are not in these files".to_owned());
        }
        if !nodes.removed.is_empty() && (all_findings.has_broken_file || all_findings.has_unread_file) {
            unknown.push("the removed nodes may be in a file that was not read".to_owned());
        }

        Some(ClusterPlan { name: &summary.name, nodes, findings, rollout, unknown })
    }

    /// Whether the change does, or may do, anything to the cluster.
    pub(crate) fn is_touched(&self) -> bool {
        self.rollout.verdict != PlanVerdict::Nothing || !self.unknown.is_empty()
    }

    /// Is there nothing to say about it?
    pub(crate) fn is_quiet(&self) -> bool {
        self.rollout.verdict == PlanVerdict::Nothing && self.findings.is_empty() && self.unknown.is_empty()
    }
}

/// The names of the nodes that the change restarts.
pub(crate) fn restarts(before: &Revision, after: &Revision) -> BTreeSet<String> {
    let (old, new) = (IndexedRevision::new(before), IndexedRevision::new(after));
    let changes = ComparableClusters::of(before, after).clusters;
    let nodes = changes.iter().flat_map(|change| ComparedNodes::compare(change, &old, &new, false).restarts);
    nodes.map(|node| node.name.clone()).collect()
}

/// All rules run, so the verdict only has a gap if one that is switched off has something new to say.
fn switched_off(before: &Revision, after: &Revision) -> Option<String> {
    let codes = Vec::from_iter(after.switched_off.difference(&before.switched_off).map(|code| code.id()));
    if codes.is_empty() {
        return None;
    }
    Some(format!("the verdict ignores new findings from disabled rules: {}", join_names(&codes)))
}

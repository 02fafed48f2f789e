//! Works out what a change does to each cluster, and how to roll it out. This is the data for `kraftlint changes`.
//!
//! Each cluster goes through three steps:
//!
//! 1. [`nodes`] compares both revisions of each node: its [`settings`], its [`container`], then all other [`inputs`].
//!    [`meaning`] decides which of the differences kraftlint can evaluate.
//! 2. [`findings`] selects the findings that belong to the cluster.
//! 3. [`rollout`] simulates the restarts, and gives the verdict with its [`notes`].
//!
//! A *doubt* is a sentence that tells the user why the plan may be incomplete, such as a changed file that kraftlint
//! cannot read. A plan with a doubt "needs review". Values that may be secrets are left out of a plan.

mod admin_calls;
mod container;
mod data_location;
mod deployers;
mod difference;
mod document;
mod findings;
mod follow_ups;
mod handlers;
mod holes;
mod inputs;
mod meaning;
mod multiset;
mod node_differences;
mod node_doubts;
mod nodes;
mod notes;
mod parts;
mod printable;
mod project;
mod reviews;
mod revision;
mod rollout;
mod settings;
mod tls_trust;
mod unfollowed_lines;
mod unread_files;

use std::collections::{BTreeMap, BTreeSet};

use crate::invocation::{Invocation, SuggestedCommand};
use findings::{FindingsByCluster, PlanFindings, has_configuration_errors};
use kraftlint_checks::diagnostic::{Diagnostic, Severity};
use kraftlint_checks::report::Report;
use kraftlint_checks::rollout::{ClusterTransition, ComparableClusters};
use kraftlint_checks::{Revision, join_names};
use kraftlint_model::diff::change::ClusterChange;
use kraftlint_model::mention::marking;
use kraftlint_reading::hash::HashSet;
use nodes::ComparedNodes;
use revision::IndexedRevision;
use rollout::RolloutPlanner;

pub(crate) use difference::{BeforeAndAfter, DifferenceKind, PlanDifference, PrintableValue};
pub(crate) use nodes::SharedDifference;
pub(crate) use rollout::{PlanStep, PlanVerdict, Rollout};

const NOT_COMPARED: &str = "cannot be parsed in one of the revisions, so its nodes were not compared";

/// The rollout plan for all clusters, with the options that decide how it is printed.
pub(crate) struct ChangePlan<'r> {
    /// The report of the later revision, into which all findings point.
    pub(crate) report: &'r Report,
    /// Every cluster that could be compared, including those that stay as they are.
    pub(crate) clusters: Vec<ClusterPlan<'r>>,
    /// The new findings that belong to no cluster.
    pub(crate) findings: Vec<&'r Diagnostic>,
    /// The doubts that belong to no cluster, such as a changed file that could not be read.
    pub(crate) unknown: Vec<String>,
    /// The ignore comment with which the user can accept an edited command that `unknown` lists.
    pub(crate) review_comment: Option<String>,
    /// Why the two revisions may not be those that the user means.
    pub(crate) notes: Vec<String>,
    /// Whether findings that `kraftlint check` also reports are only named, and not printed in full (`--brief`).
    pub(crate) is_brief: bool,
    /// The command that is printed in place of the steps, if a brief plan leaves them out.
    pub(crate) command_for_steps: Option<SuggestedCommand>,
    /// The report of the earlier revision, which still has the removed clusters.
    pub(crate) earlier: &'r Report,
    /// The folder of the later revision if each revision has its own, and otherwise empty. Cluster names omit it.
    pub(crate) root: String,
    /// The command line of this run, from which the suggested commands are built.
    pub(crate) invocation: Invocation,
}

/// The plan for one cluster.
pub(crate) struct ClusterPlan<'r> {
    pub(crate) name: &'r str,
    pub(crate) nodes: ComparedNodes<'r>,
    pub(crate) findings: PlanFindings<'r>,
    pub(crate) rollout: Rollout,
    /// The doubts about this cluster: why it may have more differences, or why a difference needs a review.
    pub(crate) unknown: Vec<String>,
}

impl<'r> ChangePlan<'r> {
    /// Compares the two revisions, and plans the rollout of each cluster.
    ///
    /// `after` must have been checked against `before`, and only have its new findings.
    pub(crate) fn new(before: &'r Revision, after: &'r Revision) -> ChangePlan<'r> {
        let ComparableClusters { clusters: changes, left_out } = ComparableClusters::between(before, after);
        let (old, new) = (IndexedRevision::new(before), IndexedRevision::new(after));
        let mut unknown = unread_files::doubts(&old, &new);
        let findings = FindingsByCluster::new(after, &changes, !unknown.is_empty());

        let clusters = changes.iter().filter_map(|change| ClusterPlan::new(change, &old, &new, &findings));
        let clusters = Vec::from_iter(clusters);
        let mut review_comment = None;
        // A refused change must not be applied, whatever a review of its commands would show.
        if !clusters.iter().any(|cluster| cluster.rollout.is_refused()) {
            let edits = DeploymentEdits::find(&old, &new, &changes);
            review_comment = edits.review_comment;
            unknown.extend(edits.doubts_by_file.into_values());
        }
        unknown.extend(left_out.iter().map(|file| format!("{file} {NOT_COMPARED}")));
        unknown.extend(doubt_about_disabled_rules(before, after));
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

    /// Returns the most demanding verdict of any cluster, or `ManualSteps` if a finding outside them blocks the change.
    pub(crate) fn verdict(&self) -> PlanVerdict {
        if self.blocking_findings().next().is_some() {
            return PlanVerdict::ManualSteps;
        }
        self.clusters.iter().map(|cluster| cluster.rollout.verdict).max().unwrap_or(PlanVerdict::Nothing)
    }

    /// Returns the findings that belong to no cluster, but must be resolved before the change is applied.
    ///
    /// An example is a removed topic whose cluster is not in the files.
    pub(crate) fn blocking_findings(&self) -> impl Iterator<Item = &'r Diagnostic> {
        let is_blocking = |finding: &&Diagnostic| {
            has_configuration_errors(&[finding])
                || (finding.code.is_about_change() && finding.severity > Severity::Info)
        };
        self.findings.iter().copied().filter(is_blocking)
    }

    /// Returns `true` if neither the plan nor any of its clusters has a doubt.
    pub(crate) fn is_certain(&self) -> bool {
        self.unknown.is_empty() && self.clusters.iter().all(|cluster| cluster.unknown.is_empty())
    }

    /// Returns the reported findings of all clusters, then the others. A finding that clusters share is returned once.
    pub(crate) fn all_findings(&self) -> impl Iterator<Item = &'r Diagnostic> {
        let of_clusters = self.clusters.iter().flat_map(|cluster| &cluster.findings.reported);
        let all = of_clusters.chain(&self.findings).copied();

        let mut seen = HashSet::default();
        all.filter(move |finding| seen.insert(std::ptr::from_ref(*finding)))
    }
}

impl<'r> ClusterPlan<'r> {
    /// Plans the rollout of one cluster. Returns `None` if the cluster is missing from its report.
    fn new(
        change: &ClusterChange<'r>,
        old: &IndexedRevision<'r>,
        new: &IndexedRevision<'r>,
        all_findings: &FindingsByCluster<'r>,
    ) -> Option<ClusterPlan<'r>> {
        let summary = match change.after {
            Some(cluster) => new.report.clusters.get(cluster)?,
            None => old.report.clusters.get(change.before?)?,
        };
        let nodes = ComparedNodes::compare(change, old, new, summary.may_lack_nodes());
        let findings = all_findings.for_cluster(change);
        let state = change.after.and_then(|cluster| new.revision.clusters.get(cluster)?.state.as_deref());
        let cluster =
            ClusterTransition { before: old.revision, model: new.model, nodes: &change.nodes, state };
        let planner = RolloutPlanner {
            cluster,
            change,
            order: cluster.choose_order(new.revision),
            manual_steps: follow_ups::manual_steps(&findings),
            old_cluster: change.before.and_then(|cluster| old.revision.clusters.get(cluster)),
            after: new.revision,
            nodes: &nodes,
            findings: &findings,
            has_broken_file: all_findings.has_broken_file,
        };
        // Marks node names in the texts below, so that the output can shorten them.
        let _marking = marking();
        let rollout = planner.rollout();

        let mut unknown = nodes.doubts();
        unknown.extend(tls_trust::doubt(&nodes));
        unknown.extend(doubt_about_external_brokers(change));
        unknown.extend(project::doubt_about_first_production_overlay(change, new.model));
        // A refused change stays refused, whatever the remaining differences do.
        if !rollout.is_refused() {
            unknown.extend(nodes.doubt_about_unevaluated_keys());
        }
        if summary.may_lack_nodes() && nodes.is_any_touched() {
            unknown.push("some of its nodes are not in these files".to_owned());
        }
        if !nodes.removed.is_empty() && (all_findings.has_broken_file || all_findings.has_unread_file) {
            unknown.push("the removed nodes may be in a file that was not read".to_owned());
        }

        Some(ClusterPlan { name: &summary.name, nodes, findings, rollout, unknown })
    }

    /// Returns `true` if the change affects the cluster, or may affect it.
    pub(crate) fn is_touched(&self) -> bool {
        self.rollout.verdict != PlanVerdict::Nothing || !self.unknown.is_empty()
    }

    /// Returns `true` if the plan has no steps, findings or doubts for the cluster.
    pub(crate) fn has_nothing_to_report(&self) -> bool {
        self.rollout.verdict == PlanVerdict::Nothing && self.findings.is_empty() && self.unknown.is_empty()
    }
}

/// Returns the names of the nodes that the change restarts.
pub(crate) fn restarted_node_names(before: &Revision, after: &Revision) -> BTreeSet<String> {
    let (old, new) = (IndexedRevision::new(before), IndexedRevision::new(after));
    let changes = ComparableClusters::between(before, after).clusters;
    let nodes = changes.iter().flat_map(|change| ComparedNodes::compare(change, &old, &new, false).restarts);
    nodes.map(|node| node.name.clone()).collect()
}

/// The edits to deployment commands and resources that the user must review.
struct DeploymentEdits {
    doubts_by_file: BTreeMap<String, String>,
    /// The ignore comment that accepts an edited command, in the syntax of the first file that can hold one.
    review_comment: Option<String>,
}

impl DeploymentEdits {
    fn find<'r>(old: &IndexedRevision<'r>, new: &IndexedRevision<'r>, changes: &[ClusterChange<'_>]) -> Self {
        let mut doubts_by_file = unfollowed_lines::doubts(old, new, changes);
        for place in admin_calls::unreviewed(old, new) {
            let doubt = format!("{place}: review this call, which changes the cluster and has new arguments");
            doubts_by_file.entry(place.file).or_insert(doubt);
        }
        let deployer_doubts = deployers::doubts(old, new);

        let files_with_commands = deployer_doubts.keys().filter(|file| deployers::has_commands(new, file));
        let review_comment =
            files_with_commands.chain(doubts_by_file.keys()).find_map(|file| reviews::comment_for(new, file));
        doubts_by_file.extend(deployer_doubts);
        DeploymentEdits { doubts_by_file, review_comment }
    }
}

/// Returns a doubt if a cluster whose files only have controllers gets a new voter.
///
/// A broker only finds a leader that is in its voter list, and the steps only cover the nodes in the files.
fn doubt_about_external_brokers(change: &ClusterChange<'_>) -> Option<String> {
    if change.nodes.iter().filter_map(|node| node.before).any(|old| old.serves_clients()) {
        return None;
    }

    let (old, new) = change.nodes.iter().find_map(|node| node.before.zip(node.after))?;
    let (old_voters, new_voters) = (old.voter_ids()?, new.voter_ids()?);
    let has_new_voter = new_voters.iter().any(|id| old_voters.binary_search(id).is_err());
    has_new_voter.then(|| {
        "its brokers are not in these files, and cannot find a leader that is not in their voter list; restart \
         each with the new list after the new voters have started, and before any old controller restarts"
            .to_owned()
    })
}

/// Returns a doubt if a disabled rule has findings after the change, but had none before.
fn doubt_about_disabled_rules(before: &Revision, after: &Revision) -> Option<String> {
    let codes = Vec::from_iter(after.silenced_rules.difference(&before.silenced_rules).map(|code| code.id()));
    if codes.is_empty() {
        return None;
    }
    Some(format!("the verdict ignores new findings from disabled rules: {}", join_names(&codes)))
}

//! Calls each check once for every item in its [`CheckScope`], such as a node, a cluster, a file or the whole run.
//!
//! [`run_checks`] checks the current files. The checks of a change and of a saved cluster state need more input, and
//! have their own entry points. If a scope has a node or a cluster, it is recorded in each finding.

use super::passes::changes::safeguard::{self, FileFindings};
use super::passes::changes::unproven;
use super::passes::precedence;
use super::passes::severity_by_doubt::catching_up;
use super::passes::unparsed::ComparableClusters;
use crate::base::changes::view::OneChange;
use crate::base::changes::whole::WholeChange;
use crate::base::check::{Check, CheckScope};
use crate::base::context::problem_counts::ProblemCounts;
use crate::base::context::revision::Revision;
use crate::base::context::state::OneState;
use crate::base::context::{Context, OneCluster, OneDeployment, OneFile, OneNode, WholeRun};
use crate::base::finding::{Finding, Sink};
use crate::base::lookups::brokers::Brokers;
use crate::base::settings::Settings;
use crate::run::checklist::results::FoundingResults;
use crate::run::verdict::link_summary::LinkSummary;
use kraftlint_model::diff::change::{RevisionModel, compare};
use kraftlint_model::mention::marking;
use kraftlint_model::{Cluster, ClusterRef, Clusters, Deployment, DeploymentRef, LoadedModel, Node};
use kraftlint_reading::parallel;

/// The number of deployments or clusters that one check handles before the next check runs. Small batches keep both
/// their data and the check's code in the CPU cache.
const BATCH_SIZE: usize = 8;

/// The result of [`run_checks`].
pub(crate) struct CheckResults {
    pub(crate) findings: Sink,
    /// For each cluster, the results of the six basic checks, such as "node ids" and "voters".
    pub(crate) founding_results: Vec<FoundingResults>,
    /// For each cluster, which of its nodes can connect to each other.
    pub(crate) link_summaries: Vec<LinkSummary>,
}

/// The part of [`CheckResults`] for one cluster.
struct ClusterResults {
    findings: Sink,
    founding_results: FoundingResults,
    link_summary: LinkSummary,
}

/// Runs the checks of the current files.
///
/// All checks run, whichever rules the user selects, because a finding can hide another one or decide a verdict.
/// `clusters` is `loaded.clusters`, unless the caller tries another grouping of the nodes.
pub(crate) fn run_checks(
    checks: &[&[Check]],
    loaded: &LoadedModel,
    clusters: &Clusters,
    settings: &Settings,
) -> CheckResults {
    let _marking = marking();
    let cx = Context::with_clusters(loaded, clusters, settings);
    let GlobalFindings { regular: mut findings, operator, fallback } = run_global_checks(checks, &cx);

    let deployments: Vec<_> = loaded.model.deployments.entries().collect();
    findings.extend(in_parallel(&deployments, |chunk| {
        chunk.chunks(BATCH_SIZE).flat_map(|batch| check_deployments(checks, &cx, batch)).collect()
    }));

    let clusters: Vec<_> = clusters.entries().collect();
    let cluster_results = in_parallel(&clusters, |chunk| {
        chunk.chunks(BATCH_SIZE).flat_map(|batch| check_clusters(checks, &cx, batch)).collect()
    });
    let (mut founding_results, mut link_summaries) = (Vec::new(), Vec::new());
    for results in cluster_results {
        findings.extend(results.findings);
        founding_results.push(results.founding_results);
        link_summaries.push(results.link_summary);
    }

    precedence::add_fallback_findings(fallback, &mut findings, &loaded.sources);
    precedence::add_operator_findings(operator, &mut findings, &loaded.sources);
    CheckResults { findings, founding_results, link_summaries }
}

/// Runs the checks of scope [`CheckScope::Node`] on a single node.
pub(super) fn run_node_checks(checks: &[&[Check]], cx: &Context<'_>, node: &Node) -> Sink {
    let _marking = marking();
    let view = OneNode::new(cx, node);
    let mut findings = Sink::new();
    for check in checks.iter().copied().flatten() {
        let CheckScope::Node(function) = check.scope else { continue };
        check.run(&mut findings, |out| function(&view, out), |finding| cx.attach_node(node, finding));
    }
    findings
}

/// Runs the checks that compare each cluster with the saved output of Kafka's tools (`--state`).
///
/// Returns no findings for the earlier revision of a change, so that a finding about a state always counts as new.
pub(crate) fn run_state_checks(
    checks: &[&[Check]],
    before: Option<&Revision>,
    cx: &Context<'_>,
    clusters: &Clusters,
) -> Sink {
    let mut findings = Sink::new();
    let is_earlier_revision = cx.settings.run.is_compared && before.is_none();
    if cx.model.states.is_empty() || is_earlier_revision {
        return findings;
    }

    let after = RevisionModel { model: cx.model, clusters };
    let changes = before.map(|before| compare(before.as_revision_model(), after)).unwrap_or_default();
    for (cluster_ref, cluster) in clusters.entries().filter(|(_, cluster)| cluster.state.is_some()) {
        let change =
            changes.iter().find(|change| change.after == Some(cluster_ref) && change.before.is_some());
        let Some(view) = OneState::new(cx, cluster, change) else { continue };
        for check in checks.iter().copied().flatten() {
            let CheckScope::State(function) = check.scope else { continue };
            check.run(
                &mut findings,
                |out| function(&view, out),
                |finding| finding.cluster = Some(cluster_ref),
            );
        }
    }
    findings
}

/// Runs the checks that compare two revisions. `loaded`, `health` and `files` describe the later revision.
pub(crate) fn run_change_checks(
    checks: &[&[Check]],
    before: &Revision,
    loaded: &LoadedModel,
    health: &ProblemCounts,
    files: &FileFindings<'_>,
    settings: &Settings,
) -> Sink {
    let cx = Context::new(loaded, settings);
    let after = RevisionModel { model: &loaded.model, clusters: &loaded.clusters };
    let changes = ComparableClusters::new(before, after, &loaded.sources, &health.unparsed_files).clusters;
    let mut findings = in_parallel(&changes, |chunk| {
        let mut findings = Sink::new();
        for change in chunk {
            let Some(view) = OneChange::new(&cx, before, health, &loaded.clusters, change) else { continue };
            findings.extend(check_cluster_change(checks, &view, change.after, files));
        }
        findings
    });

    let whole_change = WholeChange::new(&cx, before, &changes, health);
    for check in checks.iter().copied().flatten() {
        let CheckScope::Revisions(function) = check.scope else { continue };
        check.run(&mut findings, |out| function(&whole_change, out), |_| {});
    }
    findings
}

/// Runs the checks of scope [`CheckScope::Findings`], which may hide, raise or reword the findings of other checks.
pub(crate) fn review_findings(checks: &[&[Check]], cx: &Context<'_>, findings: &mut [Finding]) {
    for check in checks.iter().copied().flatten() {
        if let CheckScope::Findings(function) = check.scope {
            function(cx, findings);
        }
    }
}

/// The result of [`run_global_checks`]. The three lists are merged by [`precedence`].
#[derive(Default)]
struct GlobalFindings {
    regular: Sink,
    /// The findings of checks of scope [`CheckScope::Operator`].
    operator: Sink,
    /// The findings of checks of scope [`CheckScope::Fallback`].
    fallback: Sink,
}

/// Runs the checks of the whole run and of each property file.
fn run_global_checks(checks: &[&[Check]], cx: &Context<'_>) -> GlobalFindings {
    let mut findings = GlobalFindings::default();
    let whole_run = WholeRun::new(cx);
    for check in checks.iter().copied().flatten() {
        match check.scope {
            CheckScope::Operator(function) => {
                check.run(&mut findings.operator, |out| function(&whole_run, out), |_| {});
            }
            CheckScope::Fallback(function) => {
                check.run(&mut findings.fallback, |out| function(&whole_run, out), |_| {});
            }
            CheckScope::Run(function) => {
                check.run(&mut findings.regular, |out| function(&whole_run, out), |_| {});
            }
            CheckScope::File(function) => {
                for file in cx.model.property_files.iter().map(|document| OneFile::new(cx, document)) {
                    check.run(
                        &mut findings.regular,
                        |out| function(&file, out),
                        |finding| file.attach_configured_program(finding),
                    );
                }
            }
            CheckScope::Deployment(_)
            | CheckScope::Cluster(_)
            | CheckScope::Founding(_)
            | CheckScope::Brokers(_)
            | CheckScope::Clients(_)
            | CheckScope::Node(_)
            | CheckScope::Change(_)
            | CheckScope::Revisions(_)
            | CheckScope::State(_)
            | CheckScope::Findings(_) => {}
        }
    }
    findings
}

/// Runs the checks of scope [`CheckScope::Deployment`] on a batch of deployments.
fn check_deployments(
    checks: &[&[Check]],
    cx: &Context<'_>,
    deployments: &[(DeploymentRef, &Deployment)],
) -> Sink {
    let mut findings = Sink::new();
    for check in checks.iter().copied().flatten() {
        let CheckScope::Deployment(function) = check.scope else { continue };
        for (deployment_ref, deployment) in deployments {
            let view = OneDeployment::new(cx, *deployment_ref, deployment);
            check.run(&mut findings, |out| function(&view, out), |_| {});
        }
    }
    findings
}

/// Runs the checks of clusters and of their nodes on a batch of clusters. Returns one result for each cluster.
fn check_clusters(
    checks: &[&[Check]],
    cx: &Context<'_>,
    clusters: &[(ClusterRef, &Cluster)],
) -> Vec<ClusterResults> {
    let mut batch = Vec::with_capacity(clusters.len());
    for (cluster_ref, cluster) in clusters {
        batch.push((OneCluster::new(cx, *cluster_ref, cluster), Sink::new(), FoundingResults::default()));
    }
    for check in checks.iter().copied().flatten() {
        for (view, findings, founding_results) in &mut batch {
            check_cluster(check, view, findings, founding_results);
        }
    }
    batch
        .into_iter()
        .map(|(view, findings, founding_results)| ClusterResults {
            findings,
            founding_results,
            link_summary: LinkSummary::new(&view.links),
        })
        .collect()
}

/// Runs one check on a cluster or on each of its nodes. Does nothing if the check has another scope.
#[inline]
fn check_cluster(
    check: &Check,
    view: &OneCluster<'_>,
    findings: &mut Sink,
    founding_results: &mut FoundingResults,
) {
    let set_cluster = |finding: &mut Finding| finding.cluster = Some(view.cluster_ref);
    match check.scope {
        // A cluster without nodes only holds the clients that belong to no known cluster.
        CheckScope::Cluster(_) if view.cluster.nodes.is_empty() => {}
        CheckScope::Cluster(function) | CheckScope::Clients(function) => {
            check.run(findings, |out| function(view, out), set_cluster);
        }
        CheckScope::Founding(rule) => {
            check.run(findings, |out| founding_results.run_check(rule, view, out), set_cluster);
        }
        CheckScope::Brokers(function) => {
            let Some(brokers) = Brokers::all_in_cluster(view) else { return };
            let mark_finding = |finding: &mut Finding| {
                set_cluster(finding);
                finding.assessment.depends_on_broker_count = true;
            };
            check.run(findings, |out| function(view, &brokers, out), mark_finding);
        }
        CheckScope::Node(function) => {
            for node in view.node_views() {
                check.run(
                    findings,
                    |out| function(&node, out),
                    |finding| view.attach_node(node.node, finding),
                );
            }
        }
        CheckScope::Run(_)
        | CheckScope::Operator(_)
        | CheckScope::Fallback(_)
        | CheckScope::File(_)
        | CheckScope::Deployment(_)
        | CheckScope::Change(_)
        | CheckScope::Revisions(_)
        | CheckScope::State(_)
        | CheckScope::Findings(_) => {}
    }
}

/// Runs the checks of one cluster's change, and then the passes that need the cluster's old and new nodes.
fn check_cluster_change(
    checks: &[&[Check]],
    change: &OneChange<'_>,
    cluster: Option<ClusterRef>,
    files: &FileFindings<'_>,
) -> Sink {
    let mut findings = Sink::new();
    for check in checks.iter().copied().flatten() {
        let CheckScope::Change(function) = check.scope else { continue };
        check.run(&mut findings, |out| function(change, out), |finding| finding.cluster = cluster);
    }
    unproven::drop_or_lower(change, &mut findings);
    catching_up::lower(change, &mut findings);
    safeguard::make_steps_safe(change, files, &mut findings);
    findings
}

/// Calls `check_chunk` on chunks of `items` in several threads, and concatenates the results in order.
fn in_parallel<T: Sync, R: Send>(items: &[T], check_chunk: impl Fn(&[T]) -> Vec<R> + Sync) -> Vec<R> {
    parallel::map_chunks(items, |chunk| {
        // Marking the names of nodes in messages is enabled per thread.
        let _marking = marking();
        check_chunk(chunk)
    })
}

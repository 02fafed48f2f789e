//! Calls each check with what it sees.

use super::passes::changes::{safeguard, unproven};
use super::passes::consequences;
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

/// Runs the checks of states. An earlier revision gets none of their findings, so these are never old.
pub(crate) fn search_states(
    checks: &[&[Check]],
    before: Option<&Revision>,
    cx: &Context<'_>,
    clusters: &Clusters,
) -> Sink {
    let mut found = Sink::new();
    let is_earlier = cx.settings.run.is_compared && before.is_none();
    if cx.model.states.is_empty() || is_earlier {
        return found;
    }

    let now = RevisionModel { model: cx.model, clusters };
    let changes = before.map(|before| compare(before.side(), now)).unwrap_or_default();
    for (at, cluster) in clusters.entries().filter(|(_, cluster)| cluster.state.is_some()) {
        let change = changes.iter().find(|change| change.after == Some(at) && change.before.is_some());
        let Some(one) = OneState::new(cx, cluster, change) else { continue };
        for check in checks.iter().copied().flatten() {
            let CheckScope::State(look) = check.sees else { continue };
            check.run(&mut found, |out| look(&one, out), |finding| finding.cluster = Some(at));
        }
    }
    found
}

/// Runs the checks of changes. `health` is that of the later revision.
pub(crate) fn search_changes(
    checks: &[&[Check]],
    before: &Revision,
    loaded: &LoadedModel,
    health: &ProblemCounts,
    settings: &Settings,
) -> Sink {
    let cx = Context::new(loaded, settings);
    let now = RevisionModel { model: &loaded.model, clusters: &loaded.clusters };
    let changes = ComparableClusters::new(before, now, &loaded.sources, &health.unparsed).clusters;
    let mut found = in_parts(&changes, |part| {
        let mut found = Sink::new();
        for change in part {
            let Some(one) = OneChange::new(&cx, before, health, &loaded.clusters, change) else { continue };
            found.extend(in_change(checks, &one, change.after));
        }
        found
    });

    let whole = WholeChange::new(&cx, before, &changes, health);
    for check in checks.iter().copied().flatten() {
        let CheckScope::Revisions(look) = check.sees else { continue };
        check.run(&mut found, |out| look(&whole, out), |_| {});
    }
    found
}

fn in_change(checks: &[&[Check]], one: &OneChange<'_>, cluster: Option<ClusterRef>) -> Sink {
    let mut found = Sink::new();
    for check in checks.iter().copied().flatten() {
        let CheckScope::Change(look) = check.sees else { continue };
        check.run(&mut found, |out| look(one, out), |finding| finding.cluster = cluster);
    }
    unproven::weigh(one, &mut found);
    catching_up::weigh(one, &mut found);
    safeguard::try_steps(one, &mut found);
    found
}

/// Runs the checks that only see one node.
pub(super) fn search_node(checks: &[&[Check]], cx: &Context<'_>, node: &Node) -> Sink {
    let _marking = marking();
    let (one, mut found) = (OneNode::new(cx, node), Sink::new());
    for check in checks.iter().copied().flatten() {
        let CheckScope::Node(look) = check.sees else { continue };
        check.run(&mut found, |out| look(&one, out), |finding| cx.blame(node, finding));
    }
    found
}

/// What the checks of one revision give.
pub(crate) struct CheckResults {
    pub(crate) found: Sink,
    /// One for each cluster.
    pub(crate) judgements: Vec<FoundingResults>,
    /// Also one for each cluster.
    pub(crate) wirings: Vec<LinkSummary>,
}

/// Runs all other checks. A finding can hide another one or stop a node, so they run whatever rules are selected.
///
/// The `clusters` are those of `loaded`, unless the caller tries another assumption.
pub(crate) fn search(
    checks: &[&[Check]],
    loaded: &LoadedModel,
    clusters: &Clusters,
    settings: &Settings,
) -> CheckResults {
    let _marking = marking();
    let cx = Context::with_clusters(loaded, clusters, settings);
    let (mut found, mut of_operators, mut fallbacks) = (Sink::new(), Sink::new(), Sink::new());
    for check in checks.iter().copied().flatten() {
        match check.sees {
            CheckScope::Operator(look) => {
                check.run(&mut of_operators, |out| look(&WholeRun::new(&cx), out), |_| {})
            }
            CheckScope::Fallback(look) => {
                check.run(&mut fallbacks, |out| look(&WholeRun::new(&cx), out), |_| {})
            }
            CheckScope::Run(look) => check.run(&mut found, |out| look(&WholeRun::new(&cx), out), |_| {}),
            CheckScope::File(look) => {
                for file in loaded.model.property_files.iter().map(|document| OneFile::new(&cx, document)) {
                    check.run(&mut found, |out| look(&file, out), |finding| file.about_it(finding));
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
    let deployments: Vec<_> = loaded.model.deployments.entries().collect();
    found.extend(in_parts(&deployments, |part| {
        part.chunks(BATCH).flat_map(|batch| in_deployments(checks, &cx, batch)).collect()
    }));
    let clusters: Vec<_> = clusters.entries().collect();
    let results = in_parts(&clusters, |part| {
        part.chunks(BATCH).flat_map(|batch| in_clusters(checks, &cx, batch)).collect()
    });
    let (mut judgements, mut wirings) = (Vec::new(), Vec::new());
    for (own, judged, wiring) in results {
        found.extend(own);
        judgements.push(judged);
        wirings.push(wiring);
    }

    consequences::fall_back(fallbacks, &mut found, &loaded.sources);
    consequences::prefer(of_operators, &mut found, &loaded.sources);
    CheckResults { found, judgements, wirings }
}

/// Lets rules look at their findings beside those of the others.
pub(crate) fn review(checks: &[&[Check]], cx: &Context<'_>, found: &mut [Finding]) {
    for check in checks.iter().copied().flatten() {
        if let CheckScope::Findings(look) = check.sees {
            look(cx, found);
        }
    }
}

/// Spreads checks over threads, each of which marks its mentions.
fn in_parts<T: Sync, R: Send>(items: &[T], check: impl Fn(&[T]) -> Vec<R> + Sync) -> Vec<R> {
    parallel::map_chunks(items, |part| {
        let _marking = marking();
        check(part)
    })
}

/// How many projects or clusters a check sees before the next one runs. Both their data and its code then stay in the processor's cache.
const BATCH: usize = 8;

fn in_deployments(
    checks: &[&[Check]],
    cx: &Context<'_>,
    deployments: &[(DeploymentRef, &Deployment)],
) -> Sink {
    let mut found = Sink::new();
    for check in checks.iter().copied().flatten() {
        let CheckScope::Deployment(look) = check.sees else { continue };
        for (at, deployment) in deployments {
            check.run(&mut found, |out| look(&OneDeployment::new(cx, *at, deployment), out), |_| {});
        }
    }
    found
}

fn in_clusters(
    checks: &[&[Check]],
    cx: &Context<'_>,
    clusters: &[(ClusterRef, &Cluster)],
) -> Vec<(Sink, FoundingResults, LinkSummary)> {
    let mut all: Vec<_> = clusters
        .iter()
        .map(|(at, cluster)| (OneCluster::new(cx, *at, cluster), Sink::new(), FoundingResults::default()))
        .collect();
    for check in checks.iter().copied().flatten() {
        for (one, found, judgements) in &mut all {
            match check.sees {
                CheckScope::Cluster(_) if one.cluster.nodes.is_empty() => {}
                CheckScope::Cluster(look) | CheckScope::Clients(look) => {
                    check.run(found, |out| look(one, out), |finding| finding.cluster = Some(one.at));
                }
                CheckScope::Founding(founding) => {
                    let look = |out: &mut Sink| judgements.add(founding, one, out);
                    check.run(found, look, |finding| finding.cluster = Some(one.at));
                }
                CheckScope::Brokers(look) => {
                    let Some(brokers) = Brokers::of(one) else { continue };
                    let whose = |finding: &mut Finding| {
                        (finding.cluster, finding.assessment.counts_brokers) = (Some(one.at), true)
                    };
                    check.run(found, |out| look(one, &brokers, out), whose);
                }
                CheckScope::Node(look) => {
                    for node in one.each() {
                        check.run(found, |out| look(&node, out), |finding| cx.blame(node.node, finding));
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
    }
    all.into_iter().map(|(one, found, judgements)| (found, judgements, LinkSummary::of(&one.links))).collect()
}

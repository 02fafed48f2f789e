//! A row in the table of checks. Each theme has its part of the table, `CHECKS`, beside its `mod` lines.
//!
//! The type of a check's function says what it sees, and [`search`] calls it accordingly.

use crate::diagnostic::code::Code;
pub(crate) use crate::diagnostic::code::Code::*;
use crate::finding::Finding;
use crate::finding::Sink;
use crate::rules::changes::view::OneChange;
use crate::rules::changes::whole::WholeChange;
use crate::rules::changes::{safeguard, unproven};
use crate::rules::engine::consequences;
use crate::rules::engine::context::{Context, OneCluster, OneDeployment, OneFile, OneNode, WholeRun};
use crate::rules::engine::health::Health;
use crate::rules::engine::revision::Revision;
use crate::rules::founding::judgements::Judgements;
use crate::rules::founding::outcome::Founding;
use crate::rules::lookups::brokers::Brokers;
use crate::rules::state::catching_up;
use crate::rules::state::view::OneState;
use crate::rules::verdict::wiring::Wiring;
use crate::settings::Settings;
use model::change::{Side, compare};
use model::{Cluster, ClusterRef, Clusters, Deployment, DeploymentRef, Loaded};
use reading::parallel;

/// A check, and the rules that it reports. Several rules share a check if they need the same parsed values.
pub(crate) struct Check {
    sees: Sees,
    pub(crate) rules: &'static [Code],
}

/// What a check sees.
#[derive(Clone, Copy)]
enum Sees {
    Run(fn(&WholeRun<'_>, &mut Sink)),
    Operator(fn(&WholeRun<'_>, &mut Sink)),
    Fallback(fn(&WholeRun<'_>, &mut Sink)),
    File(fn(&OneFile<'_>, &mut Sink)),
    Deployment(fn(&OneDeployment<'_>, &mut Sink)),
    Cluster(fn(&OneCluster<'_>, &mut Sink)),
    Founding(&'static Founding),
    Brokers(fn(&OneCluster<'_>, &Brokers<'_>, &mut Sink)),
    Clients(fn(&OneCluster<'_>, &mut Sink)),
    Node(fn(&OneNode<'_>, &mut Sink)),
    Change(fn(&OneChange<'_>, &mut Sink)),
    Revisions(fn(&WholeChange<'_>, &mut Sink)),
    State(fn(&OneState<'_>, &mut Sink)),
}

/// Sees everything at once, for example to compare clusters.
pub(crate) const fn run(check: fn(&WholeRun<'_>, &mut Sink), rules: &'static [Code]) -> Check {
    Check { sees: Sees::Run(check), rules }
}

/// The same for the resources of an operator. Its findings replace those of the same rule that other checks have on their lines.
pub(crate) const fn operator(check: fn(&WholeRun<'_>, &mut Sink), rules: &'static [Code]) -> Check {
    Check { sees: Sees::Operator(check), rules }
}

/// The same for a check that knows less than the others. Its findings only count on lines where they have none.
pub(crate) const fn fallback(check: fn(&WholeRun<'_>, &mut Sink), rules: &'static [Code]) -> Check {
    Check { sees: Sees::Fallback(check), rules }
}

/// Sees one properties file at a time.
pub(crate) const fn file(check: fn(&OneFile<'_>, &mut Sink), rules: &'static [Code]) -> Check {
    Check { sees: Sees::File(check), rules }
}

/// Sees one project at a time.
pub(crate) const fn deployment(check: fn(&OneDeployment<'_>, &mut Sink), rules: &'static [Code]) -> Check {
    Check { sees: Sees::Deployment(check), rules }
}

/// Sees one cluster at a time.
pub(crate) const fn cluster(check: fn(&OneCluster<'_>, &mut Sink), rules: &'static [Code]) -> Check {
    Check { sees: Sees::Cluster(check), rules }
}

/// Like [`cluster`], for one of the six checks that also give an answer.
pub(crate) const fn founding(check: &'static Founding, rules: &'static [Code]) -> Check {
    Check { sees: Sees::Founding(check), rules }
}

/// Like [`cluster`], for a check that needs the number of brokers. It does not run if that is unknown.
pub(crate) const fn brokers(
    check: fn(&OneCluster<'_>, &Brokers<'_>, &mut Sink),
    rules: &'static [Code],
) -> Check {
    Check { sees: Sees::Brokers(check), rules }
}

/// Like [`cluster`], and also sees the clients that belong to no cluster, as a cluster without nodes.
pub(crate) const fn cluster_or_clients(
    check: fn(&OneCluster<'_>, &mut Sink),
    rules: &'static [Code],
) -> Check {
    Check { sees: Sees::Clients(check), rules }
}

/// Sees one node at a time.
pub(crate) const fn node(check: fn(&OneNode<'_>, &mut Sink), rules: &'static [Code]) -> Check {
    Check { sees: Sees::Node(check), rules }
}

/// Sees one cluster in two revisions, if there are two.
pub(crate) const fn change(check: fn(&OneChange<'_>, &mut Sink), rules: &'static [Code]) -> Check {
    Check { sees: Sees::Change(check), rules }
}

/// Sees both revisions at once, also the clusters that only one of them has.
pub(crate) const fn revisions(check: fn(&WholeChange<'_>, &mut Sink), rules: &'static [Code]) -> Check {
    Check { sees: Sees::Revisions(check), rules }
}

/// Sees one cluster and its saved state, if it has one.
pub(crate) const fn state(check: fn(&OneState<'_>, &mut Sink), rules: &'static [Code]) -> Check {
    Check { sees: Sees::State(check), rules }
}

/// Runs the checks of states. An earlier revision gets none of their findings, so these are never old.
pub(crate) fn search_states(
    checks: &[&[Check]],
    before: Option<&Revision>,
    cx: &Context<'_>,
    clusters: &Clusters,
) -> Sink {
    let mut found = Sink::new();
    let is_earlier = cx.settings.is_compared && before.is_none();
    if cx.model.states.is_empty() || is_earlier {
        return found;
    }

    let now = Side { model: cx.model, clusters };
    let changes = before.map(|before| compare(before.side(), now)).unwrap_or_default();
    for (at, cluster) in clusters.entries().filter(|(_, cluster)| cluster.state.is_some()) {
        let change = changes.iter().find(|change| change.after == Some(at) && change.before.is_some());
        let Some(one) = OneState::new(cx, cluster, change) else { continue };
        for check in checks.iter().copied().flatten() {
            let Sees::State(look) = check.sees else { continue };
            check.run(&mut found, |out| look(&one, out), |finding| finding.cluster = Some(at));
        }
    }
    found
}

/// Runs the checks of changes. `health` is that of the later revision.
pub(crate) fn search_changes(
    checks: &[&[Check]],
    before: &Revision,
    loaded: &Loaded,
    health: &Health,
    settings: &Settings,
) -> Sink {
    let cx = Context::new(loaded, settings);
    let changes = compare(before.side(), Side { model: &loaded.model, clusters: &loaded.clusters });
    let mut found = parallel::in_parts(&changes, |part| {
        let mut found = Sink::new();
        for change in part {
            let Some(one) = OneChange::new(&cx, before, health, &loaded.clusters, change) else { continue };
            found.extend(in_change(checks, &one, change.after));
        }
        found
    });

    let whole = WholeChange::new(&cx, before, &changes, health);
    for check in checks.iter().copied().flatten() {
        let Sees::Revisions(look) = check.sees else { continue };
        check.run(&mut found, |out| look(&whole, out), |_| {});
    }
    found
}

fn in_change(checks: &[&[Check]], one: &OneChange<'_>, cluster: Option<ClusterRef>) -> Sink {
    let mut found = Sink::new();
    for check in checks.iter().copied().flatten() {
        let Sees::Change(look) = check.sees else { continue };
        check.run(&mut found, |out| look(one, out), |finding| finding.cluster = cluster);
    }
    unproven::weigh(one, &mut found);
    catching_up::weigh(one, &mut found);
    safeguard::try_steps(one, &mut found);
    found
}

/// What the checks of one revision give.
pub(crate) struct Searched {
    pub(crate) found: Sink,
    /// One for each cluster.
    pub(crate) judgements: Vec<Judgements>,
    /// Also one for each cluster.
    pub(crate) wirings: Vec<Wiring>,
}

/// Runs all other checks. A finding can hide another one or stop a node, so they run whatever rules are selected.
pub(crate) fn search(checks: &[&[Check]], loaded: &Loaded, settings: &Settings) -> Searched {
    let cx = Context::new(loaded, settings);
    let (mut found, mut of_operators, mut fallbacks) = (Sink::new(), Sink::new(), Sink::new());
    for check in checks.iter().copied().flatten() {
        match check.sees {
            Sees::Operator(look) => {
                check.run(&mut of_operators, |out| look(&WholeRun::new(&cx, loaded), out), |_| {})
            }
            Sees::Fallback(look) => {
                check.run(&mut fallbacks, |out| look(&WholeRun::new(&cx, loaded), out), |_| {})
            }
            Sees::Run(look) => check.run(&mut found, |out| look(&WholeRun::new(&cx, loaded), out), |_| {}),
            Sees::File(look) => {
                for file in loaded.model.documents.iter().map(|document| OneFile::new(&cx, document)) {
                    check.run(&mut found, |out| look(&file, out), |finding| file.about_it(finding));
                }
            }
            Sees::Deployment(_)
            | Sees::Cluster(_)
            | Sees::Founding(_)
            | Sees::Brokers(_)
            | Sees::Clients(_)
            | Sees::Node(_)
            | Sees::Change(_)
            | Sees::Revisions(_)
            | Sees::State(_) => {}
        }
    }
    let deployments: Vec<_> = loaded.model.deployments.entries().collect();
    found.extend(parallel::in_parts(&deployments, |part| {
        part.chunks(BATCH).flat_map(|batch| in_deployments(checks, &cx, batch)).collect()
    }));
    let clusters: Vec<_> = loaded.clusters.entries().collect();
    let results = parallel::in_parts(&clusters, |part| {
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
    Searched { found, judgements, wirings }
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
        let Sees::Deployment(look) = check.sees else { continue };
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
) -> Vec<(Sink, Judgements, Wiring)> {
    let mut all: Vec<_> = clusters
        .iter()
        .map(|(at, cluster)| (OneCluster::new(cx, *at, cluster), Sink::new(), Judgements::default()))
        .collect();
    for check in checks.iter().copied().flatten() {
        for (one, found, judgements) in &mut all {
            match check.sees {
                Sees::Cluster(_) if one.cluster.nodes.is_empty() => {}
                Sees::Cluster(look) | Sees::Clients(look) => {
                    check.run(found, |out| look(one, out), |finding| finding.cluster = Some(one.at));
                }
                Sees::Founding(founding) => {
                    let look = |out: &mut Sink| judgements.add(founding, one, out);
                    check.run(found, look, |finding| finding.cluster = Some(one.at));
                }
                Sees::Brokers(look) => {
                    let Some(brokers) = Brokers::of(one) else { continue };
                    let whose = |finding: &mut Finding| {
                        (finding.cluster, finding.counts_brokers) = (Some(one.at), true)
                    };
                    check.run(found, |out| look(one, &brokers, out), whose);
                }
                Sees::Node(look) => {
                    for node in one.each() {
                        check.run(found, |out| look(&node, out), |finding| cx.blame(node.node, finding));
                    }
                }
                Sees::Run(_)
                | Sees::Operator(_)
                | Sees::Fallback(_)
                | Sees::File(_)
                | Sees::Deployment(_)
                | Sees::Change(_)
                | Sees::Revisions(_)
                | Sees::State(_) => {}
            }
        }
    }
    all.into_iter().map(|(one, found, judgements)| (found, judgements, Wiring::of(&one.links))).collect()
}

impl Check {
    pub(crate) fn as_founding(&self) -> Option<&'static Founding> {
        let Sees::Founding(founding) = self.sees else { return None };
        Some(founding)
    }

    /// Lets the check `look`, and adds `whose` each finding is, which a check could forget. Makes sure in tests that the row names every
    /// rule that the check reports.
    fn run(&self, out: &mut Sink, look: impl FnOnce(&mut Sink), whose: impl Fn(&mut Finding)) {
        let start = out.len();
        look(out);
        for finding in out.iter_mut().skip(start) {
            whose(finding);
            debug_assert!(
                self.rules.contains(&finding.code),
                "{} is not in the row of its check",
                finding.code.id()
            );
        }
    }
}

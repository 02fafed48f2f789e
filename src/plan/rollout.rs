//! The verdict on the change of one cluster, and the order in which its nodes get it.

use super::{Cluster, Kind};
use engine::cluster::Node;
use engine::diagnostic::{Code, Diagnostic, Severity};

/// What a change takes, the least first.
#[derive(Debug, Default, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) enum Verdict {
    #[default]
    Nothing,
    /// Nodes come or go, and the others keep running.
    NoRestart,
    RollingRestart,
    StopAll,
    /// The files must not be applied as they are.
    ManualSteps,
}

/// What to do with nodes.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) enum Action {
    Stop,
    Restart,
    Start,
    /// Apply the new number of copies.
    Scale,
}

/// One step. Its nodes need not wait for each other.
pub(crate) struct Step<'r> {
    pub(crate) action: Action,
    pub(crate) nodes: Vec<&'r Node>,
}

/// How to roll out the change of one cluster.
#[derive(Default)]
pub(crate) struct Rollout<'r> {
    pub(crate) verdict: Verdict,
    /// There are none before the manual steps are done, because these may replace them.
    pub(crate) steps: Vec<Step<'r>>,
    /// The reasons for the verdict and the order, in sentences.
    pub(crate) notes: Vec<String>,
}

impl<'r> Rollout<'r> {
    /// With `has_other_errors`, a file outside all clusters has a new error.
    pub(super) fn of(cluster: &Cluster<'r>, has_other_errors: bool) -> Rollout<'r> {
        let mut notes = obstacles(cluster, has_other_errors);
        if !notes.is_empty() {
            notes.insert(0, "Do not apply these files yet.".to_owned());
            return Rollout { verdict: Verdict::ManualSteps, steps: Vec::new(), notes };
        }
        // A comment accepts the downtime, but old and new nodes still cannot talk.
        if cluster.findings.iter().chain(&cluster.accepted).any(|d| needs_full_stop(d)) {
            return stop_all(cluster);
        }
        rolling(cluster)
    }
}

/// That does not help a dynamic quorum, whose log has the old addresses.
fn needs_full_stop(finding: &Diagnostic) -> bool {
    finding.code == Code::KL961
        && !finding.keys.iter().any(|key| key == "controller.quorum.bootstrap.servers")
}

/// Is one of them an error in the files themselves?
pub(super) fn has_errors(findings: &[&Diagnostic]) -> bool {
    findings.iter().any(|d| d.severity == Severity::Error && !d.code.is_about_change())
}

/// What must be done before the files are applied.
fn obstacles(cluster: &Cluster<'_>, has_other_errors: bool) -> Vec<String> {
    let of_change =
        cluster.findings.iter().filter(|d| d.code.is_about_change() && d.severity > Severity::Info);
    let mut codes: Vec<&str> = of_change.filter(|d| !needs_full_stop(d)).map(|d| d.code.id()).collect();
    codes.sort_unstable();
    codes.dedup();
    let mut notes = Vec::new();
    if !codes.is_empty() {
        notes.push(format!("Follow the help of {}.", engine::rules::join_names(&codes)));
    }
    // The nodes may only seem to be removed, because their file is broken.
    if has_errors(&cluster.findings) || has_other_errors && !cluster.removed.is_empty() {
        notes.push("Fix the new errors in the files.".to_owned());
    }
    notes
}

fn stop_all<'r>(cluster: &Cluster<'r>) -> Rollout<'r> {
    let by_role = |others: &[&'r Node]| -> (Vec<&'r Node>, Vec<&'r Node>) {
        cluster.kept.iter().chain(others).partition(|node| node.is_controller())
    };
    let ((old_controllers, old_brokers), (controllers, brokers)) =
        (by_role(&cluster.removed), by_role(&cluster.added));
    let mut notes = vec![
        "Nodes with the old and the new listeners cannot talk to each other, so clients are down until all nodes have started again. \
         The help of KL961 shows a way without downtime."
            .to_owned(),
    ];
    if !brokers.is_empty() {
        notes.push(
            "Brokers stop first and start last, because they need the controllers for both.".to_owned(),
        );
    }
    let all = [
        (Action::Stop, old_brokers),
        (Action::Stop, old_controllers),
        (Action::Start, controllers),
        (Action::Start, brokers),
    ];
    Rollout { verdict: Verdict::StopAll, steps: steps(all), notes }
}

fn rolling<'r>(cluster: &Cluster<'r>) -> Rollout<'r> {
    let mut order = cluster.restarts.clone();
    order.sort_by_key(|node| (!node.is_controller(), node.is_broker(), node.id()));
    let counted = cluster.differences.iter().filter(|(difference, _)| difference.kind == Kind::Count);
    let counted: std::collections::BTreeSet<&str> = counted.flat_map(|(_, nodes)| nodes).copied().collect();
    let scaled = cluster.kept.iter().copied().filter(|node| counted.contains(node.name.as_str()));
    let steps = steps(order.iter().map(|node| (Action::Restart, vec![*node])).chain([
        (Action::Scale, scaled.collect()),
        (Action::Start, cluster.added.clone()),
        (Action::Stop, cluster.removed.clone()),
    ]));
    let verdict = match (order.is_empty(), steps.is_empty()) {
        (false, _) => Verdict::RollingRestart,
        (true, false) => Verdict::NoRestart,
        (true, true) => Verdict::Nothing,
    };
    Rollout { verdict, steps, notes: reasons(cluster, &order).into_iter().map(str::to_owned).collect() }
}

/// Why the nodes restart in this `order`, and what that costs.
fn reasons(cluster: &Cluster<'_>, order: &[&Node]) -> Vec<&'static str> {
    if order.is_empty() {
        return Vec::new();
    }
    if cluster.kept.len() == 1 && cluster.is_counted {
        return vec!["There is only one node, so clients are down while it restarts."];
    }
    let controllers = order.iter().filter(|node| node.is_controller()).count();
    let is_small = cluster.is_counted && cluster.kept.iter().filter(|node| node.is_controller()).count() < 3;
    let all = [
        (
            true,
            "Restart one node at a time, so that the others keep serving. Go on when it is back and no partition is under-replicated.",
        ),
        (
            controllers > 0 && controllers < order.len(),
            "Controllers go first, so that the brokers register with a quorum that already has the change.",
        ),
        (
            controllers > 1,
            "If you can, move the active controller behind the other controllers: that saves elections.",
        ),
        (
            controllers > 0 && is_small,
            "With fewer than three controllers, the quorum is down while one of them restarts.",
        ),
    ];
    all.into_iter().filter_map(|(applies, reason)| applies.then_some(reason)).collect()
}

fn steps<'r>(all: impl IntoIterator<Item = (Action, Vec<&'r Node>)>) -> Vec<Step<'r>> {
    all.into_iter()
        .filter(|(_, nodes)| !nodes.is_empty())
        .map(|(action, nodes)| Step { action, nodes })
        .collect()
}

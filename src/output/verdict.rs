//! What `show`, the HTML page and the picture say first about a cluster: whether it forms, and what may fail.

use super::summary::list;
use super::{capital, count};
use crate::members::Members;
use crate::names::{ClusterNames, Names, UNNAMED};
use engine::cluster::{ClusterRef, Table};
use engine::diagnostic::{Code, Severity};
use engine::report::{Cluster, ClusterVerdict, Obstacle, Report, Tolerance};
use engine::rules::join_names;
use reading::sort::distinct;
use std::collections::BTreeSet;

/// The verdict on one cluster.
pub(super) struct Verdict<'r> {
    /// Whether it forms, in one sentence.
    pub(super) summary: String,
    /// How bad that is; `None` if it forms and has no errors.
    pub(super) severity: Option<Severity>,
    pub(super) obstacles: &'r [Obstacle],
    /// Its other errors, and what still works if nodes fail.
    pub(super) lines: Vec<String>,
}

/// The verdict on each cluster that has nodes.
pub(super) fn all(report: &Report) -> Table<ClusterRef, Option<Verdict<'_>>> {
    let members = Members::new(report);
    let mut errors: Table<ClusterRef, BTreeSet<Code>> = vec![BTreeSet::new(); report.clusters.len()].into();
    for error in report.diagnostics.iter().filter(|d| d.severity == Severity::Error) {
        for cluster in members.clusters(error, report) {
            if let Some(known) = errors.get_mut(cluster) {
                known.insert(error.code);
            }
        }
    }
    report.clusters.iter().zip(errors.iter()).map(|(cluster, errors)| of(cluster, errors)).collect()
}

fn of<'r>(cluster: &'r Cluster, errors: &BTreeSet<Code>) -> Option<Verdict<'r>> {
    let formation = cluster.formation.as_ref()?;
    let (obstacles, names) = (formation.obstacles.as_slice(), Names::of(cluster));
    let others = errors.iter().filter(|code| obstacles.iter().all(|obstacle| obstacle.code != **code));
    let others: Vec<String> = others.map(|code| format!("{} {}", code.id(), code.name())).collect();
    let verdict = ClusterVerdict::of(formation);
    let mut lines = Vec::new();
    if !others.is_empty() {
        let but = if verdict == ClusterVerdict::Forms { "But it has" } else { "It also has" };
        lines.push(format!("{but} errors: {}.", join_names(&others)));
    }
    // What is broken today survives no failure.
    if obstacles.is_empty() && others.is_empty() {
        lines.extend(cluster.tolerance.iter().flat_map(tolerance));
    }
    let severity = match verdict {
        ClusterVerdict::Fails | ClusterVerdict::Partly | ClusterVerdict::Unusable => Some(Severity::Error),
        ClusterVerdict::AtRisk => Some(Severity::Warning),
        _ if !others.is_empty() => Some(Severity::Warning),
        ClusterVerdict::Unknown => Some(Severity::Info),
        ClusterVerdict::Forms => None,
    };
    let lines = Vec::from_iter(lines.iter().map(|line| names.in_answer(line).into_owned()));
    Some(Verdict { summary: names.in_answer(&formation.summary).into_owned(), severity, obstacles, lines })
}

/// `Cluster prod (vm1, vm2, vm3) does not form: no broker can join it.`
pub(super) fn sentence(cluster: &Cluster, name: &str) -> String {
    const MOST_NODES: usize = 8;
    let names = Names::of(cluster);
    let nodes = list(cluster.nodes.iter().map(|node| names.get(&node.name).to_owned()), MOST_NODES);
    let title = match name {
        UNNAMED => format!("the cluster of {nodes}"),
        _ if cluster.nodes.iter().all(|node| node.name == name) => format!("the cluster of {name}"),
        _ => format!("cluster {name} ({nodes})"),
    };

    let Some(formation) = &cluster.formation else { return capital(&title) };
    let summary = names.in_answer(&formation.summary);
    match summary.strip_prefix("This cluster") {
        Some(rest) => capital(&title) + rest,
        None => summary.replacen("this cluster", &title, 1),
    }
}

/// The verdict in one word.
pub(super) fn kind(cluster: &Cluster) -> ClusterVerdict {
    cluster.formation.as_ref().map_or(ClusterVerdict::Unknown, ClusterVerdict::of)
}

/// `: vm1 and vm2`, the nodes that are at fault.
pub(super) fn at_fault(obstacle: &Obstacle, names: &Names<'_>) -> String {
    let nodes = Vec::from_iter(obstacle.nodes.iter().map(|node| names.get(node)));
    if nodes.is_empty() { String::new() } else { format!(": {}", join_names(&nodes)) }
}

/// What a cluster is called above its verdict.
pub(super) fn title(cluster: &Cluster, names: &ClusterNames<'_>) -> String {
    let open = if cluster.lacks_nodes() { " (not all of its nodes are here)" } else { "" };
    match names.get(&cluster.name) {
        _ if cluster.nodes.is_empty() => "clients of clusters that are not here".to_owned(),
        UNNAMED => format!("cluster of {}{open}", count(cluster.nodes.len(), "node")),
        name => format!("cluster {name}{open}"),
    }
}

/// What still works if nodes fail, a line for each number of them.
fn tolerance(of: &Tolerance) -> Vec<String> {
    if of.nodes == 1 {
        return vec!["It is a single node: if it fails, everything stops.".to_owned()];
    }
    let down = |number: usize, all: usize, what: &str| match (number, all) {
        (_, 1) => format!("If the only {what} fails"),
        (0 | 1, _) => format!("If 1 of {all} {what}s fails"),
        _ => format!("If {number} of {all} {what}s fail"),
    };
    let quorum = if of.controllers_may_fail == 0 { "stops" } else { "still works" };
    let voters = of.controllers.saturating_sub(of.observers.len());
    let mut lines = Vec::new();
    if !of.observers.is_empty() {
        let (all, observers) = (of.controllers, join_names(&of.observers));
        let vote = if voters == 1 { "votes" } else { "vote" };
        lines.push(format!(
            "Only {voters} of {all} controllers {vote} until `add-controller` has run for {observers}."
        ));
    }
    let noun = if of.observers.is_empty() { "controller" } else { "voter" };
    lines.push(format!("{}, the quorum {quorum}.", down(of.controllers_may_fail, voters, noun)));

    let numbers = distinct(of.brokers_may_fail.iter().map(|m| m.number));
    for number in numbers.into_iter().rev() {
        let uses = of.brokers_may_fail.iter().filter(|m| m.number == number);
        let uses: Vec<&str> = uses.map(|m| m.what.as_str()).collect();
        let s = if matches!(uses.as_slice(), [only] if only.starts_with("topic ")) { "s" } else { "" };
        let result = if number == 0 { format!("stop{s}, all or in part") } else { format!("still work{s}") };
        let uses = join_names(&uses);
        lines.push(format!("{}, {uses} {result}.", down(number, of.brokers, "broker")));
    }
    lines
}

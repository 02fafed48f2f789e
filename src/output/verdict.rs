//! What `show`, the HTML page and the picture say first about a cluster: whether it forms, and what may fail.

use super::summary::list;
use super::{capital, count};
use crate::members::Members;
use crate::names::{ClusterNames, Names, UNNAMED};
use engine::cluster::{ClusterRef, Table};
use engine::diagnostic::{Code, Severity};
use engine::report::{Cluster, ClusterVerdict, Obstacle, Report, marked_summary, marked_tolerance};
use engine::rules::join_names;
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
        lines.extend(marked_tolerance(cluster).iter().map(|line| names.shorten(line)));
    }
    let severity = match verdict {
        ClusterVerdict::Fails | ClusterVerdict::Partly | ClusterVerdict::Unusable => Some(Severity::Error),
        ClusterVerdict::AtRisk => Some(Severity::Warning),
        _ if !others.is_empty() => Some(Severity::Warning),
        ClusterVerdict::Unknown => Some(Severity::Info),
        ClusterVerdict::Forms => None,
    };
    Some(Verdict {
        summary: names.shorten(&marked_summary(cluster, "this cluster")?),
        severity,
        obstacles,
        lines,
    })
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

    marked_summary(cluster, &title).map_or_else(|| capital(&title), |summary| names.shorten(&summary))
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

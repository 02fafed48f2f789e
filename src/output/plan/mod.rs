//! The output of `kraftlint changes`, one format a file. Here are the words that the formats for people share.

mod concise;
mod json;
mod markdown;
mod text;

use super::full::sections::{FindingGroup, alike_among};
use super::key::shown;
use super::{count, list};
use crate::members::ClusterMembers;
use crate::names::ClusterNames;
use crate::plan::{ChangePlan, ClusterPlan, DifferenceKind, PlanVerdict, PrintableValue, SharedDifference};
use kraftlint_checks::diagnostic::{Diagnostic, Severity};
use kraftlint_checks::join_names;
use kraftlint_model::Node;
use kraftlint_model::mention::{marking, mention};
use kraftlint_reading::hash::HashMap;
use kraftlint_reading::sort::distinct;

pub(crate) use concise::write as concise;
pub(crate) use json::write as json;
pub(crate) use markdown::write as markdown;
pub(crate) use text::write as text;

/// The lists of differences, in their order.
const SECTIONS: [(&str, &[DifferenceKind]); 4] = [
    ("Deployment", &[DifferenceKind::Count, DifferenceKind::Runtime]),
    ("Settings", &[DifferenceKind::Setting]),
    ("Variables", &[DifferenceKind::Variable]),
    ("New defaults", &[DifferenceKind::Default]),
];

const MUST_RESTART: &str = "Must restart";

/// Further places of one difference are only counted.
const MOST_PLACES: usize = 1;

fn verdict(verdict: PlanVerdict, is_certain: bool) -> String {
    let words = match verdict {
        PlanVerdict::Nothing if !is_certain => {
            return "needs review: kraftlint cannot evaluate this change".to_owned();
        }
        PlanVerdict::Nothing => "nothing to do",
        PlanVerdict::NoRestart => "no restart",
        PlanVerdict::RollingRestart => "rolling restart",
        PlanVerdict::StopAll => "stop all nodes",
        PlanVerdict::ManualSteps => "manual steps first",
    };
    if is_certain { words.to_owned() } else { format!("{words}, but needs review") }
}

/// The short names of the clusters in both revisions, by their long ones.
struct Titles<'r> {
    earlier: HashMap<&'r str, String>,
    later: HashMap<&'r str, String>,
}

impl<'r> Titles<'r> {
    fn of(plan: &ChangePlan<'r>) -> Titles<'r> {
        let [earlier, later] =
            [plan.earlier, plan.report].map(|report| ClusterNames::inside(report, &plan.root).all());
        Titles { earlier, later }
    }
}

/// `Cluster shop: 1 node, 3 after the change`
fn heading(cluster: &ClusterPlan<'_>, titles: &Titles<'_>) -> String {
    let (before, after) = (
        cluster.nodes.kept.len() + cluster.nodes.removed.len(),
        cluster.nodes.kept.len() + cluster.nodes.added.len(),
    );
    let size = match (before, after) {
        (0, _) => "new".to_owned(),
        (_, 0) => "removed from the files".to_owned(),
        _ if before == after => count(after, "node"),
        _ => format!("from {before} to {}", count(after, "node")),
    };
    let names = if after == 0 { &titles.earlier } else { &titles.later };
    format!("Cluster {}: {size}", names.get(cluster.name).map_or(cluster.name, String::as_str))
}

/// The nodes that are added, are removed and must restart, each list with its title.
fn node_lists(cluster: &ClusterPlan<'_>) -> impl Iterator<Item = (&'static str, String)> {
    let all = [
        ("Added", &cluster.nodes.added),
        ("Removed", &cluster.nodes.removed),
        (MUST_RESTART, &cluster.nodes.restarts),
    ];
    all.into_iter().filter(|(_, nodes)| !nodes.is_empty()).map(|(title, nodes)| (title, titles(nodes)))
}

fn titles(nodes: &[&Node]) -> String {
    let _marking = marking();
    Vec::from_iter(nodes.iter().map(|node| node.title())).join(", ")
}

/// ` on kafka-1`; nothing for all nodes.
fn on(nodes: &[&str], cluster: &ClusterPlan<'_>) -> String {
    let _marking = marking();
    let names = Vec::from_iter(nodes.iter().copied().map(mention));
    if nodes.len() == cluster.nodes.kept.len() {
        String::new()
    } else {
        format!(" on {}", join_names(&names))
    }
}

/// ` (kafka.yaml:12, no restart)`
fn remark(SharedDifference { difference, places, .. }: &SharedDifference<'_, '_>) -> String {
    let Some(place) = places.first() else {
        let is_live = difference.kind == DifferenceKind::Setting && !difference.needs_restart;
        return if is_live { " (no restart)" } else { "" }.to_owned();
    };
    let start = if place.is_earlier { "was at " } else { "" };
    let end = if difference.needs_restart { "" } else { ", no restart" };
    format!(" ({start}{}{end})", list(places.iter().map(ToString::to_string), MOST_PLACES))
}

fn value(key: &str, value: &PrintableValue, kind: DifferenceKind) -> String {
    match value {
        PrintableValue::Default(text) if kind != DifferenceKind::Default => {
            format!("the default {}", shown(key, text))
        }
        PrintableValue::Default(text) => shown(key, text),
        PrintableValue::Set(text) => shown(key, text),
        PrintableValue::Unset => "not set".to_owned(),
        PrintableValue::Unknown => "unknown".to_owned(),
    }
}

/// The faults to print, and a sentence that names the others: a brief plan leaves those to the check.
fn shortened<'r>(
    findings: impl Iterator<Item = &'r Diagnostic>,
    members: &ClusterMembers<'_>,
    plan: &ChangePlan<'_>,
) -> (Vec<FindingGroup<'r>>, Option<String>) {
    let faults = alike_among(members, plan.report, findings).into_iter();
    let (printed, named): (Vec<_>, Vec<_>) =
        faults.partition(|fault| !plan.is_brief || fault.first.code.is_about_change());
    if named.is_empty() {
        return (printed, None);
    }

    let codes = distinct(named.iter().map(|fault| fault.first.code));
    let rules = Vec::from_iter(codes.into_iter().map(|code| format!("{} ({})", code.id(), code.meta().name)));
    let number = count(named.len(), "new finding");
    let has_hints = named.iter().any(|fault| fault.first.severity == Severity::Info);
    let check = plan.invocation.command(if has_hints { &["check", "--hints"] } else { &["check"] });
    (printed, Some(format!("{number}: {}. For details, run {check}.", rules.join(", "))))
}

/// Says where the steps are that a brief plan leaves out.
fn how_to_see_steps(plan: &ChangePlan<'_>) -> Option<String> {
    Some(format!("To see the steps, run {}.", plan.command_for_steps.as_ref()?))
}

/// Says how to accept an edited command that no rule can judge.
fn how_to_record_review(plan: &ChangePlan<'_>) -> Option<String> {
    Some(format!(
        "With `strict`, an edit that kraftlint cannot evaluate fails the run. After reviewing a changed command, \
         add `{}` above it. For a removed command, add the comment in its place.",
        plan.review_comment.as_ref().filter(|_| !plan.invocation.disregards_comments())?
    ))
}

/// What is said in place of the clusters that stay as they are.
fn quiet(plan: &ChangePlan<'_>) -> Option<String> {
    match plan.clusters.iter().filter(|cluster| cluster.is_quiet()).count() {
        0 if plan.clusters.is_empty() => Some("No Kafka nodes were found in either revision.".to_owned()),
        0 => None,
        n if n < plan.clusters.len() => Some(format!("No changes to {}.", count(n, "other cluster"))),
        n => {
            let nodes = plan.clusters.iter().map(|cluster| cluster.nodes.kept.len()).sum();
            Some(format!("No changes to {} with {}.", count(n, "cluster"), count(nodes, "node")))
        }
    }
}

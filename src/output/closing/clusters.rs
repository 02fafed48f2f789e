//! The answer that a run ends with: whether each cluster forms, and which of the six checks hold. Many clusters are counted.

use std::collections::BTreeMap;

use super::super::answers::{from_saved_files, style};
use super::super::summary::list;
use super::super::{BOLD, GOOD, capital, paint, plain};
use super::lines::Lines;
use crate::names::{ClusterNames, Names, UNNAMED};
use engine::diagnostic::Severity;
use engine::report::{Answer, Cluster, Forms, FoundingCheck, Report, Status};

/// Clusters that get their own lines, and how many of their nodes are named.
const MOST_CLUSTERS: usize = 4;
const MOST_NODES: usize = 8;

const CHECKS: usize = 6;

/// The worst comes first.
const STATUSES: [Status; 4] = [Status::Broken, Status::Unknown, Status::Holds, Status::NotApplicable];

pub(super) fn write(report: &Report, lines: &mut Lines) {
    let clusters = Vec::from_iter(report.clusters.iter().filter(|cluster| !cluster.nodes.is_empty()));
    if clusters.len() > MOST_CLUSTERS {
        return counted(&clusters, lines);
    }

    let names = ClusterNames::new(report);
    for cluster in &clusters {
        lines.line(&verdict(cluster, names.get(&cluster.name), lines));
        lines.detail(&checks(&cluster.answers, lines));
    }
    if clusters.iter().any(|cluster| has_open_question(cluster)) {
        lines.line("`kraftlint show` gives the reasons.");
    }
}

/// Nothing is missing for a check that only waits for a fault to be fixed.
fn has_open_question(cluster: &Cluster) -> bool {
    let is_open = |answer: &Answer| answer.status == Status::Unknown && answer.rules.is_empty();
    let may_not_form = cluster.formation.as_ref().is_some_and(|formation| formation.forms == Forms::Unknown);
    may_not_form || cluster.answers.iter().any(is_open)
}

fn forms(cluster: &Cluster) -> Forms {
    cluster.formation.as_ref().map_or(Forms::Unknown, |formation| formation.forms)
}

fn style_of(forms: Forms) -> &'static str {
    match forms {
        Forms::Yes => GOOD,
        Forms::No | Forms::NotFully => paint(Severity::Error),
        Forms::Unknown => BOLD,
    }
}

/// `Cluster prod (vm1, vm2, vm3) does not form: no broker can join it.`
fn verdict(cluster: &Cluster, name: &str, lines: &Lines) -> String {
    let names = Names::of(cluster);
    let nodes = list(cluster.nodes.iter().map(|node| names.get(&node.name).to_owned()), MOST_NODES);
    let title = match name {
        UNNAMED => format!("the cluster of {nodes}"),
        _ if cluster.nodes.iter().all(|node| node.name == name) => format!("the cluster of {name}"),
        _ => format!("cluster {name} ({nodes})"),
    };

    let Some(formation) = &cluster.formation else { return plain(&capital(&title)).into_owned() };
    let summary = names.in_answer(&formation.summary);
    let sentence = match summary.strip_prefix("This cluster") {
        Some(rest) => capital(&title) + rest,
        None => summary.replacen("this cluster", &title, 1),
    };
    lines.painted(style_of(formation.forms), &plain(&sentence))
}

/// `Broken: node ids. Holds: voters, cluster id.`
fn checks(answers: &[Answer], lines: &Lines) -> String {
    let mut sentences = Vec::new();
    for status in STATUSES {
        let same =
            Vec::from_iter(answers.iter().filter(|one| one.status == status).map(|one| one.check.title()));
        let which = if same.len() == CHECKS { "all six checks".to_owned() } else { same.join(", ") };
        if !same.is_empty() {
            sentences.push(format!("{} {which}.", word(status, lines)));
        }
    }
    sentences.extend(from_saved_files(answers));
    sentences.join(" ")
}

fn word(status: Status, lines: &Lines) -> String {
    lines.painted(style(status), &format!("{}:", capital(status.title())))
}

fn counted(clusters: &[&Cluster], lines: &mut Lines) {
    let mut text = format!("Do the {} clusters form, as far as the files show?", clusters.len());
    for (which, answer) in [
        (Forms::No, "No"),
        (Forms::NotFully, "Not with all nodes"),
        (Forms::Unknown, "Not known"),
        (Forms::Yes, "Yes"),
    ] {
        let number = clusters.iter().filter(|cluster| forms(cluster) == which).count();
        if number > 0 {
            text.extend([" ", &lines.painted(style_of(which), &format!("{answer}: {number}."))]);
        }
    }
    lines.line(&text);

    let answers = || clusters.iter().flat_map(|cluster| &cluster.answers);
    for status in [Status::Broken, Status::Unknown] {
        let mut numbers: BTreeMap<FoundingCheck, usize> = BTreeMap::new();
        for answer in answers().filter(|answer| answer.status == status) {
            *numbers.entry(answer.check).or_default() += 1;
        }
        let each =
            Vec::from_iter(numbers.iter().map(|(check, number)| format!("{} in {number}", check.title())));
        if !each.is_empty() {
            lines.detail(&format!("{} {}.", word(status, lines), each.join(", ")));
        }
    }

    let is_fine = |answer: &Answer| matches!(answer.status, Status::Holds | Status::NotApplicable);
    let fine = clusters.iter().filter(|cluster| cluster.answers.iter().all(is_fine)).count();
    if fine > 0 {
        lines.detail(&format!("{} every check that applies, in {fine}.", word(Status::Holds, lines)));
    }
    lines.line("`kraftlint show` has the answers for each cluster.");
}

//! Builds the [`Forecast`] of a cluster: its expected outcome, with everything that the summary needs to explain it.

use std::cmp::Reverse;

use super::fault::VerdictFault;
use super::impact::FaultImpact;
use super::roster::ClusterRoster;
use super::{conditions, fate};
use crate::base::platform::operators::quorum_operator_name;
use crate::base::prelude::*;
use crate::base::report::{Answer, ClusterFate, Forecast};
use crate::base::wording::gap_kinds::for_missing_env_file;
use crate::run::report::print::quotes;
use kraftlint_knowledge::kafka::newer::NewerRelease;

/// Returns the forecast for one cluster.
///
/// `faults` are those `findings` that harm the cluster, the most important first. `answers` are the results of the six
/// basic checks, such as "node ids" and "voters".
pub(super) fn build_forecast(
    roster: &ClusterRoster<'_>,
    findings: &[&Finding],
    faults: &[VerdictFault<'_>],
    answers: &[Answer],
) -> Forecast {
    let (fate, reason) = match fate::predict_problem(roster, faults, answers) {
        Some((fate, reason)) => (fate, Some(reason)),
        None if roster.is_zookeeper_cluster() => (ClusterFate::ZooKeeper, None),
        None => (ClusterFate::Forms, None),
    };
    let cause = deciding_fault(fate, faults);
    let (unchecked, conditions) = match fate {
        ClusterFate::Forms | ClusterFate::NeedsImage => {
            (conditions::unchecked_requirements(roster), conditions::conditions_of_success(roster, answers))
        }
        _ => (Vec::new(), Vec::from_iter(condition_of_failure(roster, fate, faults))),
    };
    let nodes = &roster.nodes;
    let missing_values = nodes.iter().flat_map(|node| &node.values_in_missing_env_files);
    Forecast {
        fate,
        reason,
        cause: cause.map(VerdictFault::reported_rule),
        cause_summary: cause.and_then(VerdictFault::summary),
        errors: quotes::quote_errors(faults.iter().map(|fault| fault.finding)),
        unnamed_faults: unnamed_faults(roster, faults),
        unchecked,
        conditions,
        is_single_node: roster.is_single_node(),
        uses_zookeeper: roster.is_zookeeper_cluster(),
        lacks_image: faults.iter().any(|fault| matches!(fault.impact, FaultImpact::NoImage)),
        size_fault: worst_size_limit_effect(findings),
        newer_releases: newer_releases(roster),
        are_all_newer: nodes.iter().all(|node| node.newer_release().is_some()),
        operator: nodes.first().and_then(|node| quorum_operator_name(node)),
        missing_env_files: missing_values.map(|(span, file)| (*span, for_missing_env_file(file))).collect(),
    }
}

/// Returns the most important fault of the kind that leads to `fate`, or `None` if no fault leads to that fate.
fn deciding_fault<'f, 'm>(fate: ClusterFate, faults: &'f [VerdictFault<'m>]) -> Option<&'f VerdictFault<'m>> {
    match fate {
        ClusterFate::Forms | ClusterFate::NeedsImage | ClusterFate::ZooKeeper | ClusterFate::Unknown => None,
        ClusterFate::Unusable | ClusterFate::UnusableIfItForms | ClusterFate::MayBeUnusable => {
            faults.iter().find(|fault| fault.makes_cluster_unusable())
        }
        _ => faults.iter().find(|fault| fault.affects_joining()),
    }
}

/// Returns the assumption on which a bad `fate` depends: the values of an example that causes one of the `faults`, or
/// else the assumption shared by all errors that certainly keep the cluster from forming.
fn condition_of_failure(
    roster: &ClusterRoster<'_>,
    fate: ClusterFate,
    faults: &[VerdictFault<'_>],
) -> Option<&'static str> {
    let has_example_fault = faults.iter().any(|fault| fault.finding.assessment.example_ceiling.is_some());
    if has_example_fault && !matches!(fate, ClusterFate::Unknown | ClusterFate::ZooKeeper) {
        return conditions::example_condition(roster);
    }
    if !matches!(fate, ClusterFate::Fails | ClusterFate::Partly | ClusterFate::PartlyAtBest) {
        return None;
    }
    let errors = faults.iter().filter(|fault| fault.is_certain && fault.affects_joining());
    match *distinct(errors.map(|fault| fault.finding.impact.condition)) {
        [shared] => shared,
        _ => None,
    }
}

/// Returns the rule and location of each fault that names neither a node nor a cluster, such as a YAML syntax error.
fn unnamed_faults(roster: &ClusterRoster<'_>, faults: &[VerdictFault<'_>]) -> Vec<(Code, Span)> {
    faults
        .iter()
        .map(|fault| fault.finding)
        .filter(|finding| finding.nodes.is_empty() && finding.cluster.is_none())
        .map(|finding| (finding.code, roster.cx.sources.origin(finding.primary.span)))
        .collect()
}

/// Returns the effect of the most severe reported finding about message sizes (KL401), if that finding states one.
fn worst_size_limit_effect(findings: &[&Finding]) -> Option<String> {
    let worst = findings
        .iter()
        .filter(|finding| finding.code == Code::KL401 && !finding.is_consequence())
        .min_by_key(|finding| Reverse(finding.current_severity()))?;
    worst.impact.size_limit_effect.clone()
}

/// Returns the distinct Kafka releases of the nodes that are newer than any release that kraftlint knows.
fn newer_releases(roster: &ClusterRoster<'_>) -> Vec<NewerRelease> {
    let mut releases = Vec::new();
    for release in roster.nodes.iter().filter_map(|node| node.newer_release()) {
        if !releases.contains(&release) {
            releases.push(release);
        }
    }
    releases
}

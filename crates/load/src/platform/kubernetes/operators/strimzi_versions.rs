//! Works out which Kafka releases a Strimzi cluster may run.

use super::members::OperatorPodRelease;
use crate::shared::prelude::*;
use kraftlint_knowledge::kafka::newer::NewerRelease;
use kraftlint_knowledge::strimzi::StrimziRelease;
use kraftlint_model::StrimziCluster;

/// Returns the Kafka releases that `cluster` may run: its `version`, or else the operator's default, or else all that its API allows.
pub(super) fn possible_releases(cluster: &StrimziCluster) -> OperatorPodRelease {
    let versions = match &cluster.version {
        Some(version) => Some(parse_version(version.as_str())),
        None => operator_default_version(cluster),
    };
    if let Some(versions) = versions
        && !versions.is_empty()
    {
        return OperatorPodRelease { versions, named_by: cluster.version.clone() };
    }

    // The operators that serve the API `v1` only run Kafka 4.0 or later.
    let is_v1 = cluster.api_version.as_ref().is_some_and(|api| api.as_str() == "v1");
    let versions = if is_v1 { VersionSet::since((4, 0, 0)) } else { VersionSet::all() };
    OperatorPodRelease { versions, named_by: None }
}

/// Returns the newest Kafka release of the installed operator, unless a template or a patch may choose another.
fn operator_default_version(cluster: &StrimziCluster) -> Option<VersionSet> {
    if !cluster.is_applied_as_written {
        return None;
    }
    let operator = StrimziRelease::named(cluster.operator_version.as_ref()?.as_str())?;
    Some(VersionSet::parse(operator.kafka_releases().last()?))
}

/// Returns the releases that `spec.kafka.version` stands for. A release that is too new to be known is treated as a known one.
fn parse_version(version: &str) -> VersionSet {
    NewerRelease::parse(version).map_or_else(|| VersionSet::parse(version), |newer| newer.judged_as.into())
}

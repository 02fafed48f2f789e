//! What the pods of Bitnami's chart get: its version, and all values that are not for other pods.

use super::fields::{self, Exceptions, is_among};
use super::index::Applied;
use super::references::{Context, References};
use crate::platform::kubernetes::objects::ChartInput;
use knowledge::bitnami_chart;
use model::inputs::{Content, Part, Parts, Takes};

/// Those without a restart only reach other objects, or a StatefulSet outside its template. What they do to
/// the settings, as the addresses of `externalAccess` do, is compared there.
const VALUES: Exceptions = Exceptions {
    // If `heapOpts` at the top reaches a pod, it is compared as its variable.
    left_out: &[
        "broker.replicaCount",
        "controller.replicaCount",
        "replicaCount",
        "global.security",
        "heapOpts",
    ],
    no_restart: &[
        "*autoscaling",
        "*pdb",
        "*persistence.size",
        "*persistentVolumeClaimRetentionPolicy",
        "*minReadySeconds",
        "*podManagementPolicy",
        "*updateStrategy",
        "externalAccess*.annotations",
        "externalAccess*.labels",
        "externalAccess*.loadBalancerSourceRanges",
        "extraDeploy",
        "metrics.jmx.service",
        "metrics.kafka",
        "metrics.prometheusRule",
        "metrics.serviceMonitor",
        "networkPolicy",
        "provisioning",
        "rbac",
        "service",
        "zookeeper",
    ],
};

/// `set` is the sketch of the StatefulSet of one role.
pub(super) fn parts<'o>(cx: &Context<'_, 'o>, set: &Applied<'o>, chart: &'o ChartInput) -> Parts {
    let other_role: &[&str] = match set.object.name().ends_with("-controller") {
        true => &["broker", "externalAccess.broker"],
        false => &["controller", "externalAccess.controller"],
    };
    let takes = |path: &str| if is_among(path, other_role) { None } else { VALUES.takes(path) };

    let mut parts = fields::of(&chart.values, takes);
    parts.retain(|path, part| !is_default(chart, path, part));
    // A label of the pods has it.
    if let Some(version) = &chart.version {
        parts.insert("chart version".to_owned(), Part::value(version.clone(), Takes::Restart));
    }

    let mut references = References::default();
    for (key, value) in chart.values.entries() {
        if takes(key.as_str()) == Some(Takes::Restart) {
            references.find(key.as_str(), value);
        }
    }
    references.add(cx, set, Takes::ManualRestart, &mut parts);
    parts
}

/// Helm merges mappings, so an empty one changes nothing either.
fn is_default(chart: &ChartInput, path: &str, part: &Part) -> bool {
    let Content::Values(values) = &part.content else { return false };
    let [only] = values.as_slice() else { return false };
    [bitnami_chart::default(path, chart.newest), "{}"].contains(&only.as_str())
}

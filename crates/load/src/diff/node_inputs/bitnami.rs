//! What the pods of Bitnami's chart get: its version, and all values that are not for other pods.

use super::fields::{self, RestartExceptions, is_among};
use super::index::AppliedObject;
use super::references::{ObjectReferences, ReferenceContext};
use crate::platform::kubernetes::objects::ChartInput;
use crate::shared::prelude::*;
use crate::shared::yaml::value::YamlValue;
use kraftlint_knowledge::bitnami_chart;
use kraftlint_model::diff::node_inputs::{InputContent, InputPart, InputParts, TakesEffect};
use kraftlint_model::diff::subject::InputSubject;

/// Those without a restart only reach other objects, or a StatefulSet outside its template. What they do to
/// the settings, as the addresses of `externalAccess` do, is compared there.
const VALUES: RestartExceptions = RestartExceptions {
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
        "*logPersistence.size",
        "*pdb",
        "*persistence.size",
        "*persistentVolumeClaimRetentionPolicy",
        "*minReadySeconds",
        "*podManagementPolicy",
        "*updateStrategy",
        "externalAccess*.annotations",
        "externalAccess*.labels",
        "externalAccess*.allocateLoadBalancerNodePorts",
        "externalAccess*.loadBalancerAnnotations",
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
        "serviceAccount.annotations",
        "serviceAccount.automountServiceAccountToken",
        "zookeeper",
    ],
};

/// The pods mount these, and have no checksum of them.
const UNWATCHED: [&str; 3] = ["log4j", "log4j2", "secretConfig"];

/// These go into `server.properties`, of which the pods have a checksum.
const SETTINGS: [&str; 4] = ["config", "extraConfig", "extraConfigYaml", "overrideConfiguration"];

/// `set` is the sketch of the StatefulSet of one role.
pub(super) fn parts<'o>(
    cx: &ReferenceContext<'_, 'o>,
    set: &AppliedObject<'o>,
    chart: &'o ChartInput,
) -> InputParts {
    let (role, other_role) = match set.object.name().ends_with("-controller") {
        true => ("controller.", ["broker", "externalAccess.broker"]),
        false => ("broker.", ["controller", "externalAccess.controller"]),
    };
    let takes = |path: &str| {
        if is_among(path.strip_prefix(role).unwrap_or(path), &UNWATCHED) {
            return Some(TakesEffect::ManualRestart);
        }
        if is_among(path, &other_role) { None } else { VALUES.takes(path) }
    };

    let mut parts = fields::of(&chart.values, takes);
    parts.retain(|path, part| !is_default(chart, path, part));
    // A label of the pods has it.
    if let Some(version) = &chart.version {
        InputSubject::field("chart version")
            .add_to(&mut parts, InputPart::value(version.clone(), TakesEffect::Restart));
    }

    // It stands apart, because it says nothing about the other values.
    let mut template = InputParts::new();
    fields::add_definition(in_template(&chart.values, role, set.object.kind.span()), &mut template);
    parts.insert("pod template".to_owned(), InputPart::shared(template));

    let mut references = ObjectReferences::default();
    for (key, value) in chart.values.entries() {
        if takes(key.as_str()) == Some(TakesEffect::Restart) {
            references.find(key.as_str(), value);
        }
    }
    references.add(cx, set, TakesEffect::ManualRestart, &mut parts);
    parts
}

/// What changes the template of the pods even if Kafka gets the same settings.
fn in_template(values: &YamlValue, role: &str, place: Span) -> Vec<Text> {
    let both = |key: &str| [values.at(&format!("{role}{key}")), values.at(key)];

    let mut lines = Vec::new();
    for settings in SETTINGS.into_iter().flat_map(both).filter(|settings| settings.kind().is_some()) {
        lines.extend(settings.as_str().lines().map(str::to_owned));
        lines.extend(settings.entries().iter().map(|(key, value)| format!("{key}={}", value.as_str())));
    }
    lines.retain(|line| line.contains('=') && !line.starts_with('#'));
    lines.order();
    lines.dedup();

    for variable in both("extraEnvVars").into_iter().flat_map(YamlValue::list) {
        lines.push(format!("{}={}", variable.str("name"), variable.str("value")));
    }
    // The first content brings a volume.
    for key in UNWATCHED {
        if both(key).iter().any(|value| value.kind().is_some() && !value.as_str().is_empty()) {
            lines.push(key.to_owned());
        }
    }
    lines.into_iter().map(|line| Text::decoded(line, place)).collect()
}

/// Helm merges mappings, so an empty one changes nothing either.
fn is_default(chart: &ChartInput, path: &str, part: &InputPart) -> bool {
    let InputContent::Values(values) = &part.content else { return false };
    let [only] = values.as_slice() else { return false };
    [bitnami_chart::default(path, chart.newest), "{}"].contains(&only.as_str())
}

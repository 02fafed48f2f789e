//! Collects the inputs of the pods of Bitnami's Kafka chart: the chart version, and all values except those for the other role.

use super::fields::{self, RestartExceptions, is_at_or_below};
use super::index::AppliedObject;
use super::references::{ObjectReferences, ReferenceContext};
use crate::platform::kubernetes::objects::ChartInput;
use crate::shared::prelude::*;
use crate::shared::yaml::value::YamlValue;
use kraftlint_knowledge::bitnami_chart;
use kraftlint_model::diff::node_inputs::{InputContent, InputPart, InputParts, TakesEffect};
use kraftlint_model::diff::subject::InputSubject;

/// The chart values that are ignored, or that only affect other objects or a StatefulSet outside its pod template.
///
/// If such a value also changes Kafka's settings, as the addresses of `externalAccess` do, the plan sees that in the settings.
const VALUE_EXCEPTIONS: RestartExceptions = RestartExceptions {
    // If the top-level `heapOpts` applies to a pod, it is compared as an environment variable.
    ignored: &[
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

/// The values that the pods mount as files without a checksum annotation, so that changing them does not roll the pods.
const UNWATCHED_VALUES: [&str; 3] = ["log4j", "log4j2", "secretConfig"];

/// The values that go into `server.properties`, for which the pod template has a checksum annotation.
const SETTINGS_VALUES: [&str; 4] = ["config", "extraConfig", "extraConfigYaml", "overrideConfiguration"];

/// Where the chart's values distinguish the pods of one role, controller or broker, from those of the other.
struct RolePaths {
    /// The prefix of the values for this role.
    prefix: &'static str,
    /// The paths that only apply to the other role.
    other_role: [&'static str; 2],
}

impl RolePaths {
    fn for_stateful_set(name: &str) -> RolePaths {
        if name.ends_with("-controller") {
            RolePaths { prefix: "controller.", other_role: ["broker", "externalAccess.broker"] }
        } else {
            RolePaths { prefix: "broker.", other_role: ["controller", "externalAccess.controller"] }
        }
    }

    /// Returns how a change to the value at `path` takes effect for this role, or `None` if it is ignored.
    fn effect_of_change(&self, path: &str) -> Option<TakesEffect> {
        if is_at_or_below(path.strip_prefix(self.prefix).unwrap_or(path), &UNWATCHED_VALUES) {
            return Some(TakesEffect::ManualRestart);
        }
        if is_at_or_below(path, &self.other_role) {
            return None;
        }
        VALUE_EXCEPTIONS.effect_of_change(path)
    }
}

/// Returns the inputs of the pods of `stateful_set`, which kraftlint has derived from the values of the `chart` for one role.
///
/// These are the values that differ from the defaults, the chart version, the pod template, and the referenced objects.
pub(super) fn inputs<'o>(
    cx: &ReferenceContext<'_, 'o>,
    stateful_set: &AppliedObject<'o>,
    chart: &'o ChartInput,
) -> InputParts {
    let role = RolePaths::for_stateful_set(stateful_set.object.name());
    let mut parts = fields::to_parts(&chart.values, |path| role.effect_of_change(path));
    parts.retain(|path, part| !is_chart_default(chart, path, part));

    // The chart version is in a label of the pods.
    if let Some(version) = &chart.version {
        InputSubject::field("chart version")
            .add_to(&mut parts, InputPart::value(version.clone(), TakesEffect::Restart));
    }

    // An unchanged definition hides changes to its sibling parts. This one only covers some values, so it gets its own group.
    let mut template = InputParts::new();
    fields::add_definition(
        pod_template_lines(&chart.values, &role, stateful_set.object.kind.span()),
        &mut template,
    );
    parts.insert("pod template".to_owned(), InputPart::shared(template));

    // Kubernetes does not restart a pod when a ConfigMap or Secret that the values name changes.
    let mut references = ObjectReferences::default();
    for (key, value) in chart.values.entries() {
        if role.effect_of_change(key.as_str()) == Some(TakesEffect::Restart) {
            references.scan(key.as_str(), value);
        }
    }
    references.add_to_parts(cx, stateful_set, TakesEffect::ManualRestart, &mut parts);
    parts
}

/// Returns a line for each value that changes the pod template even if Kafka's effective settings stay the same.
fn pod_template_lines(values: &YamlValue, role: &RolePaths, span: Span) -> Vec<Text> {
    let role_and_global = |key: &str| [values.lookup(&format!("{}{key}", role.prefix)), values.lookup(key)];

    // Settings are given either as the text of a property file or as a mapping.
    let mut lines = Vec::new();
    for settings in
        SETTINGS_VALUES.into_iter().flat_map(role_and_global).filter(|settings| settings.kind().is_some())
    {
        lines.extend(settings.as_str().lines().map(str::to_owned));
        lines.extend(settings.entries().iter().map(|(key, value)| format!("{key}={}", value.as_str())));
    }
    lines.retain(|line| line.contains('=') && !line.starts_with('#'));
    lines.order();
    lines.dedup();

    for variable in role_and_global("extraEnvVars").into_iter().flat_map(YamlValue::list) {
        lines.push(format!("{}={}", variable.str("name"), variable.str("value")));
    }

    // Setting an unwatched value for the first time adds a volume to the pods.
    for key in UNWATCHED_VALUES {
        if role_and_global(key).iter().any(|value| value.kind().is_some() && !value.as_str().is_empty()) {
            lines.push(key.to_owned());
        }
    }
    lines.into_iter().map(|line| Text::decoded(line, span)).collect()
}

/// Returns `true` if `part` repeats the chart's default for `path`, or is `{}`, which changes nothing because Helm merges mappings.
fn is_chart_default(chart: &ChartInput, path: &str, part: &InputPart) -> bool {
    let InputContent::Values(values) = &part.content else { return false };
    let [value] = values.as_slice() else { return false };
    [bitnami_chart::default_value(path, chart.newest_version), "{}"].contains(&value.as_str())
}

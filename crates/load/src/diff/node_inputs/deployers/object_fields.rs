//! Selects the fields that a plan compares of a kustomization, of a Flux or Argo CD object, or of an object that these depend on.

use crate::diff::node_inputs::fields::{self, is_at_or_below};
use crate::diff::node_inputs::unrelated::UnrelatedParts;
use crate::platform::kubernetes::objects::{KubernetesObject, KubernetesObjects};
use crate::shared::prelude::*;
use crate::shared::yaml::value::YamlValue;
use kraftlint_model::diff::node_inputs::{InputContent, InputPart, InputParts, TakesEffect};

/// The fields that cannot harm a node, such as schedules, timeouts, retries and descriptions.
const HARMLESS_FIELDS: [&str; 20] = [
    "allowVolumeExpansion",
    "metadata.annotations.argocd.argoproj.io/sync-wave",
    "metadata.annotations.notifications",
    "metadata.annotations.reconcile",
    "spec.*.interval",
    "spec.*.timeout",
    "spec.capacity",
    "spec.dependsOn",
    "spec.description",
    "spec.healthChecks",
    "spec.info",
    "spec.install.remediation.retries",
    "spec.interval",
    "spec.maxHistory",
    "spec.retryInterval",
    "spec.revisionHistoryLimit",
    "spec.syncPolicy.retry",
    "spec.timeout",
    "spec.upgrade.remediation.retries",
    "spec.wait",
];

/// The fields with the values of a chart.
const CHART_VALUE_FIELDS: [&str; 6] = [
    "spec.source*.helm.parameters",
    "spec.source*.helm.valueFiles",
    "spec.source*.helm.values",
    "spec.source*.helm.valuesObject",
    "spec.values",
    "spec.valuesFrom",
];

/// The fields with the version of a chart from a repository.
const CHART_VERSION_FIELDS: [&str; 2] = ["spec.chart.spec.version", "spec.source*.targetRevision"];

/// Whether kraftlint has generated objects from a chart that a Flux or Argo CD object installs.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum ChartExpansion {
    /// The plan compares the generated objects, so the chart's values need no comparison as text.
    Expanded,
    /// The chart was not expanded, or the object installs none.
    NotExpanded,
}

/// Returns the compared fields of an `object` that is not a kustomization file, and the paths from which the object is applied.
pub(super) fn object_parts(
    sources: &Sources,
    model: &Model,
    object: &KubernetesObject,
    expansion: ChartExpansion,
) -> InputParts {
    let is_expanded = expansion == ChartExpansion::Expanded;
    // The version of an expanded chart or an operator is already among the inputs of the nodes.
    // Without a `chart` key, `targetRevision` is a Git revision, which must still be compared.
    let is_version_compared =
        (is_expanded || installs_operator(object)) && chart_names(object).next().is_some();
    let mut parts = fields::to_parts(&object.root, |path| {
        let is_compared_elsewhere = (is_expanded && is_at_or_below(path, &CHART_VALUE_FIELDS))
            || (is_version_compared && is_at_or_below(path, &CHART_VERSION_FIELDS));
        if is_compared_elsewhere || is_at_or_below(path, &HARMLESS_FIELDS) {
            None
        } else {
            Some(TakesEffect::NoRestart)
        }
    });

    // `to_parts` skips the namespace, but here it may decide where Kafka is deployed.
    if let Some(namespace) = object.root.text("metadata.namespace") {
        parts.insert("metadata.namespace".to_owned(), InputPart::value(namespace, TakesEffect::NoRestart));
    }

    // The object may be pruned once nothing applies it, so its appliers are compared too.
    let appliers = model.applied.files.get(sources.name(object.file()));
    let applied_paths = distinct(appliers.into_iter().flatten().map(|applier| applier.path.as_str()));
    let applied_paths =
        applied_paths.into_iter().map(|path| Text::decoded(path, object.name_text().span())).collect();
    parts.insert(
        "(who applies it)".to_owned(),
        InputPart::new(InputContent::Values(applied_paths), TakesEffect::NoRestart),
    );
    parts
}

/// Returns the compared fields of a `kustomization`. There are none if Kustomize has built it, because the plan compares the result.
pub(super) fn kustomization_parts(
    sources: &Sources,
    objects: &KubernetesObjects,
    unrelated: &UnrelatedParts<'_>,
    kustomization: &KubernetesObject,
) -> InputParts {
    if objects.is_excluded(kustomization.file()) {
        return InputParts::new();
    }
    let folder = path::parent(sources.name(kustomization.file()));

    let mut sections = kustomization.root.entries().to_vec();
    for (key, value) in &mut sections {
        let YamlValue::List(entries, _) = value else { continue };
        let key = key.as_str();
        entries.retain(|entry| {
            !includes_loaded_kustomization(sources, folder, key, entry)
                && !unrelated.is_unrelated_entry(folder, key, entry)
        });
    }
    fields::to_parts(&YamlValue::Map(sections, kustomization.kind.span()), |_| Some(TakesEffect::NoRestart))
}

/// Returns `true` if an `entry` under `key` of the kustomization in `folder` includes another kustomization that was read.
fn includes_loaded_kustomization(sources: &Sources, folder: &str, key: &str, entry: &YamlValue) -> bool {
    if !matches!(key, "bases" | "components" | "resources") {
        return false;
    }
    let target = path::join(folder, entry.as_str());
    by_name::KUSTOMIZATIONS.iter().any(|name| sources.find(&path::child(&target, name)).is_some())
}

/// Returns `true` if `object` installs the chart of a Kafka operator.
pub(super) fn installs_operator(object: &KubernetesObject) -> bool {
    chart_names(object).any(is_operator_chart)
}

/// Returns `true` if `name` refers to the chart of Strimzi or of Confluent for Kubernetes.
pub(super) fn is_operator_chart(name: &str) -> bool {
    name.contains("strimzi-kafka") || name.contains("confluent-for-kubernetes")
}

/// Returns the scalar values of all `chart` keys in `object`.
fn chart_names(object: &KubernetesObject) -> impl Iterator<Item = &str> {
    let values = object.root.walk().filter(|(key, _)| *key == "chart");
    values.filter_map(|(_, value)| value.scalar()).map(Text::as_str)
}

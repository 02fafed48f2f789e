//! Collects the inputs of the pods of a Kubernetes workload, such as a StatefulSet: its fields, the objects that it refers to,
//! and the objects that select its pods.

use super::fields::{self, is_at_or_below};
use super::index::{AppliedObject, BY_SELECTED_LABEL, selected_labels};
use super::pod_template;
use super::references::{ObjectReferences, ReferenceContext};
use crate::shared::yaml::value::YamlValue;
use kraftlint_model::diff::node_inputs::{InputPart, InputParts, TakesEffect};
use kraftlint_model::diff::subject::InputSubject;

/// Returns the inputs that all pods of `workload` share.
pub(super) fn inputs<'o>(cx: &ReferenceContext<'_, 'o>, workload: &AppliedObject<'o>) -> InputParts {
    let Some(pod) = workload.object.pod_template() else { return InputParts::new() };
    let pod_spec = pod.lookup("spec");

    let mut parts = fields::to_parts(pod_spec, |_| Some(TakesEffect::Restart));
    parts.append(&mut fields::to_parts(workload.root, |path| effect_outside_pod_spec(workload, path)));
    InputSubject::field("kind")
        .add_to(&mut parts, InputPart::value(workload.object.kind.clone(), TakesEffect::Restart));
    fields::add_definition(pod_template::normalised_words(workload.object, pod), &mut parts);

    // Kubernetes does not restart a pod when its ConfigMap or Secret changes.
    find_references(pod_spec).add_to_parts(cx, workload, TakesEffect::ManualRestart, &mut parts);
    add_selecting_objects(cx, workload, pod.lookup("metadata.labels"), &mut parts);
    add_objects_linked_by_name(cx, workload, pod_spec, &mut parts);
    parts
}

/// Returns how a change to a field of `workload` takes effect. Kubernetes only replaces pods whose template has changed.
///
/// Returns `None` for the pod spec and the number of replicas, which are compared separately.
fn effect_outside_pod_spec(workload: &AppliedObject<'_>, path: &str) -> Option<TakesEffect> {
    let pod_spec_path = if workload.object.is_kind("Pod") { "spec" } else { "spec.template.spec" };
    if is_at_or_below(path, &[pod_spec_path, "spec.replicas"]) {
        None
    } else if is_at_or_below(path, &["spec.template"]) {
        Some(TakesEffect::Restart)
    } else {
        Some(TakesEffect::NoRestart)
    }
}

/// Returns the references to ConfigMaps and Secrets in the containers and volumes of a pod.
fn find_references(pod_spec: &YamlValue) -> ObjectReferences<'_> {
    let containers = || pod_spec.items("initContainers").iter().chain(pod_spec.items("containers"));
    let mut references = ObjectReferences::default();
    for container in containers() {
        references.scan("containers", container);
    }

    // A mount with a `subPath` only uses that key of the ConfigMap or Secret.
    for volume in pod_spec.items("volumes") {
        let all_mounts = containers().flat_map(|container| container.items("volumeMounts"));
        let mounts = all_mounts.filter(|mount| mount.str("name") == volume.str("name"));
        let sub_paths = Vec::from_iter(mounts.map(|mount| mount.str("subPath")));
        references.scan_with_default_keys("volumes", volume, &sub_paths);
    }
    references
}

/// Adds the Services, NetworkPolicies and PodDisruptionBudgets that select pods with these `labels`.
fn add_selecting_objects<'o>(
    cx: &ReferenceContext<'_, 'o>,
    workload: &AppliedObject<'o>,
    labels: &'o YamlValue,
    parts: &mut InputParts,
) {
    // The empty value finds the objects that require no label, such as a NetworkPolicy with `podSelector: {}`.
    let label_values = labels.entries().iter().map(|(_, value)| value.as_str()).chain([""]);
    for label_value in label_values {
        for candidate in cx.index.find_nearest(workload, BY_SELECTED_LABEL, label_value) {
            // A Service without a selector selects no pods.
            if candidate.object.is_kind("Service") && !candidate.root.has("spec.selector") {
                continue;
            }
            if selected_labels(candidate.root).all(|(key, value)| labels.get(key).as_str() == value) {
                candidate.add_without_restart(parts);
            }
        }
    }
}

/// Adds the autoscaler, the service account and the volume claims of `workload`.
fn add_objects_linked_by_name<'o>(
    cx: &ReferenceContext<'_, 'o>,
    workload: &AppliedObject<'o>,
    pod_spec: &YamlValue,
    parts: &mut InputParts,
) {
    let mut add = |kind: &str, name: &str| {
        for linked in cx.index.find_nearest(workload, kind, name) {
            linked.add_without_restart(parts);
        }
    };

    add("HorizontalPodAutoscaler", workload.object.name());
    add("ServiceAccount", pod_spec.str("serviceAccountName"));
    for volume in pod_spec.items("volumes") {
        add("PersistentVolumeClaim", volume.str("persistentVolumeClaim.claimName"));
    }
}

//! What the pods of a workload get: their template, what it refers to, and the objects that select them.

use super::fields::{self, is_among};
use super::index::{AppliedObject, SELECTING, selector};
use super::pod_template;
use super::references::{ObjectReferences, ReferenceContext};
use crate::shared::yaml::value::YamlValue;
use kraftlint_model::diff::node_inputs::{InputPart, InputParts, TakesEffect};
use kraftlint_model::diff::subject::InputSubject;

pub(super) fn parts<'o>(cx: &ReferenceContext<'_, 'o>, workload: &AppliedObject<'o>) -> InputParts {
    let Some(pod) = workload.object.pod() else { return InputParts::new() };
    let spec = pod.at("spec");
    let mut parts = fields::of(spec, |_| Some(TakesEffect::Restart));
    parts.append(&mut fields::of(workload.root, |path| takes(workload, path)));
    InputSubject::field("kind")
        .add_to(&mut parts, InputPart::value(workload.object.kind.clone(), TakesEffect::Restart));
    fields::add_definition(pod_template::stored(workload.object, pod), &mut parts);

    references(spec).add(cx, workload, TakesEffect::ManualRestart, &mut parts);
    add_selecting(cx, workload, pod.at("metadata.labels"), &mut parts);

    let mut named = vec![
        ("HorizontalPodAutoscaler", workload.object.name()),
        ("ServiceAccount", spec.str("serviceAccountName")),
    ];
    for volume in spec.items("volumes") {
        named.push(("PersistentVolumeClaim", volume.str("persistentVolumeClaim.claimName")));
    }
    for one in named.into_iter().flat_map(|(kind, name)| cx.index.nearest(workload, kind, name)) {
        one.add_without_restart(&mut parts);
    }
    parts
}

/// For a field outside the `spec` of the pods. Kubernetes only replaces pods whose template has changed.
fn takes(workload: &AppliedObject<'_>, path: &str) -> Option<TakesEffect> {
    let of_pods = if workload.object.is("Pod") { "spec" } else { "spec.template.spec" };
    if is_among(path, &[of_pods, "spec.replicas"]) {
        return None;
    }
    Some(if is_among(path, &["spec.template"]) { TakesEffect::Restart } else { TakesEffect::NoRestart })
}

fn references(spec: &YamlValue) -> ObjectReferences<'_> {
    let containers = || spec.items("initContainers").iter().chain(spec.items("containers"));
    let mut references = ObjectReferences::default();
    containers().for_each(|container| references.find("containers", container));

    for volume in spec.items("volumes") {
        let mounts = containers().flat_map(|container| container.items("volumeMounts"));
        let own = mounts.filter(|mount| mount.str("name") == volume.str("name"));
        references.find_files("volumes", volume, &Vec::from_iter(own.map(|mount| mount.str("subPath"))));
    }
    references
}

/// Adds the Services, NetworkPolicies and PodDisruptionBudgets of the pods with these labels.
fn add_selecting<'o>(
    cx: &ReferenceContext<'_, 'o>,
    workload: &AppliedObject<'o>,
    labels: &'o YamlValue,
    parts: &mut InputParts,
) {
    let values = labels.entries().iter().map(|(_, value)| value.as_str());
    for one in values.chain([""]).flat_map(|value| cx.index.nearest(workload, SELECTING, value)) {
        let selects_nothing = one.object.is("Service") && !one.root.has("spec.selector");
        if !selects_nothing && selector(one.root).all(|(key, value)| labels.get(key).as_str() == value) {
            one.add_without_restart(parts);
        }
    }
}

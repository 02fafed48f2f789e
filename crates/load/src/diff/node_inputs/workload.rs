//! What the pods of a workload get: their template, what it refers to, and the objects that select them.

use super::fields::{self, is_among};
use super::index::{Applied, SELECTING, selector};
use super::pod_template;
use super::references::{Context, References};
use crate::shared::yaml::value::Value;
use kraftlint_model::diff::node_inputs::{Part, Parts, Takes};
use kraftlint_model::diff::subject::Subject;

pub(super) fn parts<'o>(cx: &Context<'_, 'o>, workload: &Applied<'o>) -> Parts {
    let Some(pod) = workload.object.pod() else { return Parts::new() };
    let spec = pod.at("spec");
    let mut parts = fields::of(spec, |_| Some(Takes::Restart));
    parts.append(&mut fields::of(workload.root, |path| takes(workload, path)));
    Subject::field("kind").add_to(&mut parts, Part::value(workload.object.kind.clone(), Takes::Restart));
    fields::add_definition(pod_template::stored(workload.object, pod), &mut parts);

    references(spec).add(cx, workload, Takes::ManualRestart, &mut parts);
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
fn takes(workload: &Applied<'_>, path: &str) -> Option<Takes> {
    let of_pods = if workload.object.is("Pod") { "spec" } else { "spec.template.spec" };
    if is_among(path, &[of_pods, "spec.replicas"]) {
        return None;
    }
    Some(if is_among(path, &["spec.template"]) { Takes::Restart } else { Takes::NoRestart })
}

fn references(spec: &Value) -> References<'_> {
    let containers = || spec.items("initContainers").iter().chain(spec.items("containers"));
    let mut references = References::default();
    containers().for_each(|container| references.find("containers", container));

    for volume in spec.items("volumes") {
        let mounts = containers().flat_map(|container| container.items("volumeMounts"));
        let own = mounts.filter(|mount| mount.str("name") == volume.str("name"));
        references.find_files("volumes", volume, &Vec::from_iter(own.map(|mount| mount.str("subPath"))));
    }
    references
}

/// Adds the Services, NetworkPolicies and PodDisruptionBudgets of the pods with these labels.
fn add_selecting<'o>(cx: &Context<'_, 'o>, workload: &Applied<'o>, labels: &'o Value, parts: &mut Parts) {
    let values = labels.entries().iter().map(|(_, value)| value.as_str());
    for one in values.chain([""]).flat_map(|value| cx.index.nearest(workload, SELECTING, value)) {
        let selects_nothing = one.object.is("Service") && !one.root.has("spec.selector");
        if !selects_nothing && selector(one.root).all(|(key, value)| labels.get(key).as_str() == value) {
            one.add_without_restart(parts);
        }
    }
}

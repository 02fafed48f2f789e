//! Finds the objects that the pods of Kafka depend on, and reads the fields that limit their updates.

use super::fixed::{self, or_default, uniform};
use super::groups::ObjectGroup;
use super::objects::KubernetesObject;
use super::operators::kinds;
use super::ordinals;
use super::services::GroupServices;
use super::workload::WorkloadObject;
use crate::shared::prelude::*;
use crate::shared::yaml::value::YamlValue;
use kraftlint_knowledge::kubernetes::decoded;
use kraftlint_model::ObjectField;
use kraftlint_model::kubernetes::updates::{FixedObject, UpdateLimits};

/// By the name of the workload, or of the resource that Confluent's operator makes one of.
pub(super) fn read<'m>(
    group: &'m ObjectGroup<'m>,
    workloads: &[WorkloadObject<'m>],
    services: &GroupServices<'m>,
) -> HashMap<String, UpdateLimits> {
    let mut found = HashMap::default();
    for workload in workloads.iter().filter(|workload| ordinals::may_be_node(workload)) {
        let objects =
            objects_of(workload, services).into_iter().filter_map(|object| fixed_object(group, object));
        let updates =
            UpdateLimits { objects: objects.collect(), first_updated: first_updated(workload).unwrap_or(0) };
        found.insert(workload.name.as_str().to_owned(), updates);
    }

    for object in group
        .own
        .iter()
        .filter(|object| kinds::has_nodes(object) && object.root.has("spec.dataVolumeCapacity"))
    {
        let objects = Vec::from_iter(fixed_object(group, object));
        found.insert(object.name().to_owned(), UpdateLimits { objects, first_updated: 0 });
    }
    found
}

/// The workload itself, its Services, and the claims, ConfigMaps and Secrets that its pods name.
pub(super) fn objects_of<'m>(
    workload: &WorkloadObject<'m>,
    services: &GroupServices<'m>,
) -> Vec<&'m KubernetesObject> {
    let WorkloadObject { group, object, spec, .. } = *workload;
    let mut named = Vec::new();
    for (key, value) in spec.walk() {
        named.push(match key {
            "persistentVolumeClaim" => ("PersistentVolumeClaim", value.str("claimName")),
            "configMap" | "configMapKeyRef" | "configMapRef" => ("ConfigMap", value.str("name")),
            "secret" if value.has("secretName") => ("Secret", value.str("secretName")),
            "secret" | "secretKeyRef" | "secretRef" => ("Secret", value.str("name")),
            _ => continue,
        });
    }

    let mut objects = vec![object];
    objects.extend(services.of_pod(object, None).map(|(service, _)| *service));
    for (kind, name) in distinct(named) {
        objects.extend(group.get(kind, name).or_else(|| group.all.only(kind, name)));
    }
    objects
}

fn first_updated(&WorkloadObject { group, object, .. }: &WorkloadObject<'_>) -> Option<u32> {
    let partition: u32 = object.root.str("spec.updateStrategy.rollingUpdate.partition").parse().ok()?;
    if group.all.may_set(object, "updateStrategy") {
        return None;
    }
    ordinals::first(object)?.checked_add(partition)
}

fn fixed_object(group: &ObjectGroup<'_>, object: &KubernetesObject) -> Option<FixedObject> {
    if !object.is_whole() || is_recreated(object) {
        return None;
    }

    let name = fixed::name_of(group, object);
    let mut fields = fields_of(object, &name.name)?;
    let gets_labels = group.all.overlays.of([object.file()]).iter().any(|overlay| overlay.adds_labels);
    for (key, value) in &mut fields {
        if group.all.may_set(object, key) || (*key == "selector" && gets_labels) {
            *value = Text::hole(value.span());
        }
    }
    Some(FixedObject { kind: object.kind.to_string(), object: name, fields })
}

/// Helm, Flux or Argo CD deletes it instead of updating it. For a claim, that is no way out.
fn is_recreated(object: &KubernetesObject) -> bool {
    let annotation = |name: &str| object.root.at("metadata.annotations").get(name).as_str();
    let is_forced = !annotation("helm.sh/hook").is_empty()
        || annotation("kustomize.toolkit.fluxcd.io/force").eq_ignore_ascii_case("enabled")
        || annotation("argocd.argoproj.io/sync-options").contains("Force=true");
    is_forced && !object.is("PersistentVolumeClaim")
}

/// `None` for other kinds, and for a patch, which lacks what each object of its kind has.
fn fields_of(object: &KubernetesObject, name: &Text) -> Option<Vec<ObjectField>> {
    let (root, spec) = (&object.root, object.root.at("spec"));
    let field = |key: &'static str| (key, uniform(spec.at(key), name));

    Some(match object.kind.as_str() {
        "PersistentVolumeClaim" if spec.has("accessModes") => {
            let mut fields = fixed::of_claim(spec, name);
            fields.push(("storage", uniform(spec.at("resources.requests.storage"), name)));
            fields
        }
        "Service" => vec![field("clusterIP"), field("type")],
        "DaemonSet" | "Deployment" if spec.has("selector") => vec![field("selector")],
        "StatefulSet" if spec.has("selector") => {
            vec![("updateStrategy", strategy(spec.at("updateStrategy"), name))]
        }
        "ConfigMap" | "Secret" => vec![
            ("type", or_default(uniform(root.at("type"), name), "Opaque")),
            ("immutable", Text::decoded(root.is_true("immutable").to_string(), name.span())),
            ("data", Text::decoded(immutable_data(object), name.span())),
        ],
        "KRaftController" | "Kafka" => vec![field("dataVolumeCapacity")],
        _ => return None,
    })
}

/// Its type only matters while the files leave `rollingUpdate` to the server.
fn strategy(strategy: &YamlValue, owner: &Text) -> Text {
    match strategy.span("rollingUpdate") {
        Some(place) => Text::hole(place),
        None => uniform(strategy.at("type"), owner),
    }
}

/// It is only compared, and never shown.
fn immutable_data(object: &KubernetesObject) -> String {
    if !object.root.is_true("immutable") {
        return String::new();
    }

    let mut entries = Vec::new();
    for field in ["binaryData", "data", "stringData"] {
        for (key, value) in object.root.labels(field) {
            let plain = if field == "data" && object.is("Secret") { decoded(&value) } else { None };
            entries.push(format!("{key}={}", plain.unwrap_or(value)));
        }
    }
    entries.order();
    entries.join("\n")
}

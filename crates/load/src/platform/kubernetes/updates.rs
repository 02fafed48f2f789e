//! Finds the objects that Kafka's pods depend on, and reads the fields that limit how these objects can be updated.

use super::canonical::{canonical_text, or_default};
use super::fixed;
use super::groups::ObjectGroup;
use super::identity::object_identity;
use super::objects::KubernetesObject;
use super::operators::kinds;
use super::ordinals;
use super::services::GroupServices;
use super::workload::WorkloadObject;
use crate::shared::prelude::*;
use crate::shared::yaml::value::YamlValue;
use kraftlint_knowledge::kubernetes::decode_secret_value;
use kraftlint_model::ObjectField;
use kraftlint_model::kubernetes::updates::{RestrictedObject, UpdateLimits};

/// Returns the update limits of each workload that may run nodes, and of each cluster resource of Confluent's operator, by name.
pub(super) fn read<'m>(
    group: &'m ObjectGroup<'m>,
    workloads: &[WorkloadObject<'m>],
    services: &GroupServices<'m>,
) -> HashMap<String, UpdateLimits> {
    let mut limits_by_name = HashMap::default();
    for workload in workloads.iter().filter(|workload| ordinals::may_be_node(workload)) {
        let objects = related_objects(workload, services)
            .into_iter()
            .filter_map(|object| restricted_object(group, object));
        let limits = UpdateLimits {
            objects: objects.collect(),
            first_updated_ordinal: first_updated_ordinal(workload).unwrap_or(0),
        };
        limits_by_name.insert(workload.name.as_str().to_owned(), limits);
    }

    for object in &group.members {
        // Only the resources of Confluent's operator have `dataVolumeCapacity`.
        if kinds::defines_nodes(object) && object.root.has("spec.dataVolumeCapacity") {
            let objects = Vec::from_iter(restricted_object(group, object));
            limits_by_name
                .insert(object.name().to_owned(), UpdateLimits { objects, first_updated_ordinal: 0 });
        }
    }
    limits_by_name
}

/// Returns the workload itself, its Services, and the claims, ConfigMaps and Secrets that its pods refer to.
pub(super) fn related_objects<'m>(
    workload: &WorkloadObject<'m>,
    services: &GroupServices<'m>,
) -> Vec<&'m KubernetesObject> {
    let WorkloadObject { group, object, spec, .. } = *workload;
    let mut references = Vec::new();
    for (key, value) in spec.walk() {
        references.push(match key {
            "persistentVolumeClaim" => ("PersistentVolumeClaim", value.str("claimName")),
            "configMap" | "configMapKeyRef" | "configMapRef" => ("ConfigMap", value.str("name")),
            // A plain Secret volume has `secretName`, whereas a projected source has `name`.
            "secret" if value.has("secretName") => ("Secret", value.str("secretName")),
            "secret" | "secretKeyRef" | "secretRef" => ("Secret", value.str("name")),
            _ => continue,
        });
    }

    let mut objects = vec![object];
    objects.extend(services.selecting_pod(object, None).map(|entry| entry.object));
    for (kind, name) in distinct(references) {
        objects.extend(group.get_in_any_folder(kind, name));
    }
    objects
}

/// Returns the lowest ordinal that a rolling update reaches, if the workload has a `partition` that no patch may change.
fn first_updated_ordinal(&WorkloadObject { group, object, .. }: &WorkloadObject<'_>) -> Option<u32> {
    let partition: u32 = object.root.str("spec.updateStrategy.rollingUpdate.partition").parse().ok()?;
    if group.context.may_set_key(object, "updateStrategy") {
        return None;
    }
    ordinals::first_ordinal(object)?.checked_add(partition)
}

/// Returns the identity and the restricted fields of `object`. A field that an overlay or a script may change is a hole.
///
/// Returns `None` if the object is incomplete, is recreated rather than updated, or has no such fields.
fn restricted_object(group: &ObjectGroup<'_>, object: &KubernetesObject) -> Option<RestrictedObject> {
    if !object.is_complete() || is_recreated_on_change(object) {
        return None;
    }

    let identity = object_identity(group, object);
    let mut fields = restricted_fields(object, &identity.name)?;
    let gets_labels = group.context.gets_labels(object);
    for (key, value) in &mut fields {
        if group.context.may_set_key(object, key) || (*key == "selector" && gets_labels) {
            *value = Text::hole(value.span());
        }
    }
    Some(RestrictedObject { kind: object.kind.to_string(), object: identity, fields })
}

/// Returns `true` if an annotation makes Helm, Flux or Argo CD delete and recreate `object` instead of updating it.
///
/// This is never true for a claim, because recreating it would lose its data.
fn is_recreated_on_change(object: &KubernetesObject) -> bool {
    let annotation = |name: &str| object.root.lookup("metadata.annotations").get(name).as_str();
    let is_forced = !annotation("helm.sh/hook").is_empty()
        || annotation("kustomize.toolkit.fluxcd.io/force").eq_ignore_ascii_case("enabled")
        || annotation("argocd.argoproj.io/sync-options").contains("Force=true");
    is_forced && !object.is_kind("PersistentVolumeClaim")
}

/// Returns the fields of `object` whose changes Kubernetes or an operator may reject. Missing fields get the location of `name`.
///
/// Returns `None` for other kinds, and for a patch, which is recognised by its lack of a required field such as `selector`.
fn restricted_fields(object: &KubernetesObject, name: &Text) -> Option<Vec<ObjectField>> {
    let (root, spec) = (&object.root, object.root.lookup("spec"));
    let field = |key: &'static str| (key, canonical_text(spec.lookup(key), name));

    Some(match object.kind.as_str() {
        "PersistentVolumeClaim" if spec.has("accessModes") => {
            let mut fields = fixed::claim_fields(spec, name);
            fields.push(("storage", canonical_text(spec.lookup("resources.requests.storage"), name)));
            fields
        }
        "Service" => vec![field("clusterIP"), field("type")],
        "DaemonSet" | "Deployment" if spec.has("selector") => vec![field("selector")],
        "StatefulSet" if spec.has("selector") => {
            vec![("updateStrategy", update_strategy_type(spec.lookup("updateStrategy"), name))]
        }
        "ConfigMap" | "Secret" => vec![
            ("type", or_default(canonical_text(root.lookup("type"), name), "Opaque")),
            ("immutable", Text::decoded(root.is_true("immutable").to_string(), name.span())),
            ("data", Text::decoded(immutable_data(object), name.span())),
        ],
        "KRaftController" | "Kafka" => vec![field("dataVolumeCapacity")],
        _ => return None,
    })
}

/// Returns the `type` of an `updateStrategy`, or a hole if the manifest sets `rollingUpdate`.
///
/// A change of the type only matters if `rollingUpdate` is left for the API server to fill in.
fn update_strategy_type(strategy: &YamlValue, owner: &Text) -> Text {
    match strategy.span("rollingUpdate") {
        Some(place) => Text::hole(place),
        None => canonical_text(strategy.lookup("type"), owner),
    }
}

/// Returns the entries of an immutable ConfigMap or Secret as sorted `KEY=VALUE` lines, or `""` if the object is mutable.
///
/// The result may contain secrets. It is only compared, and never shown.
fn immutable_data(object: &KubernetesObject) -> String {
    if !object.root.is_true("immutable") {
        return String::new();
    }

    let mut entries = Vec::new();
    for field in ["binaryData", "data", "stringData"] {
        for (key, value) in object.root.string_pairs(field) {
            // Decoding makes a value in a Secret's `data` equal to the same value in `stringData`.
            let decoded_value =
                if field == "data" && object.is_kind("Secret") { decode_secret_value(&value) } else { None };
            entries.push(format!("{key}={}", decoded_value.unwrap_or(value)));
        }
    }
    entries.order();
    entries.join("\n")
}

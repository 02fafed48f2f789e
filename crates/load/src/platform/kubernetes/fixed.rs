//! Reads the immutable fields of StatefulSets, claims and node pools, in a canonical form in which two revisions can be compared.
//!
//! Also provides that form for any YAML value, and the name and namespace that identify an object across revisions.

use super::groups::ObjectGroup;
use super::objects::KubernetesObject;
use super::substitution::is_literal;
use super::workload::WorkloadObject;
use crate::shared::prelude::*;
use crate::shared::yaml::value::YamlValue;
use kraftlint_model::{ClaimTemplate, ImmutableSpec, ObjectField, ObjectName, PoolStorage, PoolVolume};

/// Returns the immutable fields of a StatefulSet.
///
/// Returns `None` for other workloads, and if Kubernetes could not create the StatefulSet because its selector is missing,
/// as in a patch, or does not match its pods.
pub(super) fn stateful_set_spec(workload: &WorkloadObject<'_>) -> Option<ImmutableSpec> {
    let WorkloadObject { group, object, .. } = *workload;
    let spec = object.root.lookup("spec");
    if !object.is_kind("StatefulSet") || !spec.has("selector") {
        return None;
    }

    // Labels that an overlay adds also go into the selector, so they may repair a mismatch and make the selector unknown.
    let gets_labels = group.context.gets_labels(object);
    let pod_labels = spec.string_pairs("template.metadata.labels");
    if !gets_labels
        && !spec.string_pairs("selector.matchLabels").iter().all(|label| pod_labels.contains(label))
    {
        return None;
    }

    let identity = object_identity(group, object);
    let field = |key: &'static str, default: &str| {
        let value = or_default(canonical_text(spec.lookup(key), &identity.name), default);
        let may_change = group.context.may_set_key(object, key) || (key == "selector" && gets_labels);
        (key, if may_change { Text::hole(value.span()) } else { value })
    };
    let mut fields =
        vec![field("selector", ""), field("serviceName", ""), field("podManagementPolicy", "OrderedReady")];
    // `whenScaled` is not immutable. It is only listed, as a hole, to record that the claims may or may not be kept.
    if !is_retention_when_scaled_known(workload) {
        fields.push(("whenScaled", Text::hole(identity.name.span())));
    }

    let claims = spec.lookup("volumeClaimTemplates");
    let are_claims_known = matches!(claims, YamlValue::List(..) | YamlValue::Missing)
        && !group.context.may_set_key(object, "volumeClaimTemplates");
    let templates = if are_claims_known {
        claims.list().iter().map(|template| claim_template(template, gets_labels)).collect()
    } else {
        None
    };

    Some(ImmutableSpec {
        first_pod: first_pod_name(&identity, object),
        object: identity,
        fields,
        templates,
        deletes_claims_with_set: deletes_claims(workload, "whenDeleted"),
        deletes_claims_with_pods: deletes_claims(workload, "whenScaled"),
    })
}

/// Returns `true` if the files determine what happens to the claims of a StatefulSet when it is scaled down.
fn is_retention_when_scaled_known(&WorkloadObject { group, object, .. }: &WorkloadObject<'_>) -> bool {
    let policy = object.root.lookup("spec").lookup("persistentVolumeClaimRetentionPolicy");
    matches!(policy, YamlValue::Missing | YamlValue::Map(..))
        && policy.text("whenScaled").is_none_or(|value| ["Retain", "Delete"].contains(&value.as_str()))
        && !group.context.may_set_key(object, "whenScaled")
}

/// Returns `true` if a StatefulSet is certain to delete its claims on `event`, which is `whenDeleted` or `whenScaled`.
fn deletes_claims(&WorkloadObject { group, object, .. }: &WorkloadObject<'_>, event: &str) -> bool {
    let spec = object.root.lookup("spec");
    spec.lookup("persistentVolumeClaimRetentionPolicy").str(event) == "Delete"
        && !spec.items("volumeClaimTemplates").is_empty()
        && !group.context.may_set_key(object, event)
}

/// Reads an entry of `volumeClaimTemplates`. Returns `None` if its name is unknown.
fn claim_template(template: &YamlValue, gets_labels: bool) -> Option<ClaimTemplate> {
    let name = template.text("metadata.name").filter(|name| is_literal(name.as_str()))?;
    let value_at = |path: &str| canonical_text(template.lookup(path), &name);

    let mut fields = claim_fields(template.lookup("spec"), &name);
    fields.extend([
        ("labels", if gets_labels { Text::hole(name.span()) } else { value_at("metadata.labels") }),
        ("annotations", value_at("metadata.annotations")),
        ("namespace", value_at("metadata.namespace")),
        ("finalizers", value_at("metadata.finalizers")),
        ("volumeAttributesClassName", value_at("spec.volumeAttributesClassName")),
    ]);
    Some(ClaimTemplate { size: value_at("spec.resources.requests.storage"), fields, name })
}

/// Returns the immutable fields in the `spec` of the claim called `name`.
pub(super) fn claim_fields(spec: &YamlValue, name: &Text) -> Vec<ObjectField> {
    let value_at = |path: &str| canonical_text(spec.lookup(path), name);
    // `storageClassName: ""` means no class, whereas a missing key means the default class, so the two must not compare equal.
    let class = match spec.lookup("storageClassName") {
        YamlValue::Scalar(class, Some(_)) if class.as_str().is_empty() => {
            Text::decoded("\"\"", class.place())
        }
        _ => value_at("storageClassName"),
    };
    vec![
        ("storageClassName", class),
        ("accessModes", value_at("accessModes")),
        ("volumeMode", or_default(value_at("volumeMode"), "Filesystem")),
        ("selector", value_at("selector")),
        ("volumeName", value_at("volumeName")),
        ("dataSource", value_at("dataSource")),
        ("dataSourceRef", value_at("dataSourceRef")),
        ("limits", value_at("resources.limits")),
    ]
}

/// Reads the `storage` of a Strimzi node pool. Returns `None` if it has no volumes, or if its type or a volume's id is unknown.
pub(super) fn pool_storage(storage: &YamlValue) -> Option<PoolStorage> {
    let kind = storage.text("type").filter(|kind| is_literal(kind.as_str()))?;
    if kind.as_str() != "jbod" {
        return Some(PoolStorage { volumes: vec![pool_volume(storage, None, kind.clone())], kind });
    }

    let mut volumes = Vec::new();
    for volume in storage.items("volumes") {
        let id = volume.text("id")?;
        volumes.push(pool_volume(volume, Some(id.number()?), id));
    }
    if volumes.is_empty() {
        return None;
    }
    Some(PoolStorage { kind, volumes })
}

fn pool_volume(volume: &YamlValue, id: Option<u32>, anchor: Text) -> PoolVolume {
    PoolVolume {
        id,
        size: canonical_text(volume.lookup("size"), &anchor),
        fields: ["type", "class", "selector"]
            .map(|key| (key, canonical_text(volume.lookup(key), &anchor)))
            .into(),
        is_persistent: volume.str("type") == "persistent-claim",
        deletes_claim: volume.is_true("deleteClaim"),
        metadata: volume.text("kraftMetadata"),
        anchor,
    }
}

/// Returns the name and namespace that `object` has in the cluster. If an overlay may rename it, the name ends in a hole.
pub(super) fn object_identity(group: &ObjectGroup<'_>, object: &KubernetesObject) -> ObjectName {
    let overlays = group.context.overlays.including_object(object);
    let mut name = canonical_text(object.root.lookup("metadata.name"), &object.kind);
    if overlays.iter().any(|overlay| overlay.renaming_entry.is_some()) {
        name.push_hole(name.span());
    }

    let mut with_namespace =
        overlays.iter().filter_map(|overlay| Some((overlay, overlay.namespace.as_ref()?)));
    let namespace = match (with_namespace.next(), with_namespace.next()) {
        (None, _) => object.root.text("metadata.namespace"),
        // The kustomization in the object's own folder overrides the object's namespace.
        (Some((overlay, namespace)), None) if overlay.is_in_folder(group.folder) => {
            Some(Text::decoded(namespace, name.span()))
        }
        // Any other overlay is only one of the ways to apply the object.
        _ => None,
    };
    let namespace =
        namespace.filter(|namespace| is_literal(namespace.as_str()) && !namespace.as_str().is_empty());
    ObjectName { name, namespace }
}

/// Returns the name of the first pod of a StatefulSet, such as `kafka-0`.
pub(super) fn first_pod_name(identity: &ObjectName, stateful_set: &KubernetesObject) -> String {
    let ordinal =
        or_default(canonical_text(stateful_set.root.lookup("spec.ordinals.start"), &identity.name), "0");
    format!("{}-{}", identity.name.as_str(), ordinal.as_str())
}

/// Returns `value` in canonical form, or a hole if any part of it is unknown.
///
/// A missing value becomes an empty text at the location of `owner`.
pub(super) fn canonical_text(value: &YamlValue, owner: &Text) -> Text {
    let span = value.scalar().map(Text::span).or(value.place()).unwrap_or(owner.span());
    match canonical_string(value) {
        Some(string) => Text::decoded(string, span),
        None => Text::hole(span),
    }
}

/// Serialises `value` in flow style, such as `{a: 1, b: [x, y]}`. Returns `None` if any part of it is unknown.
///
/// As in Kubernetes, order matters in a list but not in a mapping, and an empty collection equals a missing one.
fn canonical_string(value: &YamlValue) -> Option<String> {
    let mut parts = Vec::new();
    let (open, close) = match value {
        YamlValue::Missing | YamlValue::Scalar(_, None) => return Some(String::new()),
        YamlValue::Unknown(_) => return None,
        YamlValue::Scalar(text, _) => return is_literal(text.as_str()).then(|| text.as_str().to_owned()),
        YamlValue::List(items, _) => {
            for item in items {
                parts.push(canonical_string(item)?);
            }
            ('[', ']')
        }
        YamlValue::Map(entries, _) => {
            for (key, value) in entries {
                let string = canonical_string(value)?;
                if !string.is_empty() || value.scalar().is_some() {
                    parts.push(format!("{key}: {string}"));
                }
            }
            parts.order();
            ('{', '}')
        }
    };
    Some(if parts.is_empty() { String::new() } else { format!("{open}{}{close}", parts.join(", ")) })
}

/// Returns `value`, or `default` at the same location if `value` is empty.
pub(super) fn or_default(value: Text, default: &str) -> Text {
    if value.as_str().is_empty() { Text::decoded(default, value.span()) } else { value }
}

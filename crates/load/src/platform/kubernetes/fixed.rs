//! Reads the immutable fields of StatefulSets, claims and node pools, in a canonical form in which two revisions can be compared.

use super::canonical::{canonical_text, or_default};
use super::identity::{first_pod_name, object_identity};
use super::substitution::is_literal;
use super::workload::WorkloadObject;
use crate::shared::prelude::*;
use crate::shared::yaml::value::YamlValue;
use kraftlint_model::{ClaimTemplate, ImmutableSpec, ObjectField, PoolStorage, PoolVolume};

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
    let selects_own_pods =
        || spec.string_pairs("selector.matchLabels").iter().all(|label| pod_labels.contains(label));
    if !gets_labels && !selects_own_pods() {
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

    Some(ImmutableSpec {
        first_pod: first_pod_name(&identity, object),
        object: identity,
        fields,
        templates: claim_templates(workload, gets_labels),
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

/// Reads `volumeClaimTemplates`. Returns `None` if the list or the name of an entry is unknown, or if a patch may set the list.
fn claim_templates(
    &WorkloadObject { group, object, .. }: &WorkloadObject<'_>,
    gets_labels: bool,
) -> Option<Vec<ClaimTemplate>> {
    let claims = object.root.lookup("spec").lookup("volumeClaimTemplates");
    let is_readable = matches!(claims, YamlValue::List(..) | YamlValue::Missing);
    if !is_readable || group.context.may_set_key(object, "volumeClaimTemplates") {
        return None;
    }
    claims.list().iter().map(|template| claim_template(template, gets_labels)).collect()
}

/// Reads an entry of `volumeClaimTemplates`. Returns `None` if its name is unknown.
///
/// If the StatefulSet `gets_labels` from an overlay, the labels of the claim are a hole.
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

/// Reads one volume of a pool. Only a JBOD volume has an `id`. Missing fields get the location of `anchor`.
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

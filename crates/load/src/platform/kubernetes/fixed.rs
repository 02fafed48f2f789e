//! What cannot change once an object exists, in a form that two revisions can be compared in.

use super::groups::ObjectGroup;
use super::objects::KubernetesObject;
use super::substitution::is_plain;
use super::workload::WorkloadObject;
use crate::shared::prelude::*;
use crate::shared::yaml::value::YamlValue;
use kraftlint_model::{ClaimTemplate, FixedSpec, ObjectField, ObjectName, PoolStorage, PoolVolume};

pub(super) fn name_of(group: &ObjectGroup<'_>, object: &KubernetesObject) -> ObjectName {
    let overlays = group.all.overlays.of([object.file()]);
    let mut name = uniform(object.root.at("metadata.name"), &object.kind);
    if overlays.iter().any(|overlay| overlay.renames.is_some()) {
        name.push_hole(name.span());
    }
    // The kustomization beside an object overrides its namespace. Any other is only one way to apply it.
    let own = object.root.text("metadata.namespace");
    let mut moving = overlays.iter().filter_map(|overlay| Some((overlay, overlay.namespace.as_ref()?)));
    let namespace = match (moving.next(), moving.next()) {
        (None, _) => own,
        (Some((overlay, space)), None) if overlay.folder.as_deref() == Some(group.folder) => {
            Some(Text::decoded(space, name.span()))
        }
        _ => None,
    };
    ObjectName {
        name,
        namespace: namespace.filter(|space| is_plain(space.as_str()) && !space.as_str().is_empty()),
    }
}

/// The name of the first pod of a StatefulSet.
pub(super) fn first_pod(set: &ObjectName, object: &KubernetesObject) -> String {
    let start = or_default(uniform(object.root.at("spec.ordinals.start"), &set.name), "0");
    format!("{}-{}", set.name.as_str(), start.as_str())
}

/// `None` unless Kubernetes can create a StatefulSet of the object. A patch has no selector.
pub(super) fn of_stateful_set(
    &WorkloadObject { group, object, .. }: &WorkloadObject<'_>,
) -> Option<FixedSpec> {
    let spec = object.root.at("spec");
    if !object.is("StatefulSet") || !spec.has("selector") {
        return None;
    }
    let gets_labels = group.all.overlays.of([object.file()]).iter().any(|overlay| overlay.adds_labels);
    let labels = spec.labels("template.metadata.labels");
    if !gets_labels && !spec.labels("selector.matchLabels").iter().all(|label| labels.contains(label)) {
        return None;
    }

    let name = name_of(group, object);
    let field = |key: &'static str, default: &str| {
        let value = or_default(uniform(spec.at(key), &name.name), default);
        let is_open = group.all.may_set(object, key) || key == "selector" && gets_labels;
        (key, if is_open { Text::hole(value.span()) } else { value })
    };
    let mut fields =
        vec![field("selector", ""), field("serviceName", ""), field("podManagementPolicy", "OrderedReady")];

    let claims = spec.at("volumeClaimTemplates");
    let are_claims_known = matches!(claims, YamlValue::List(..) | YamlValue::Missing)
        && !group.all.may_set(object, "volumeClaimTemplates");
    let templates = if are_claims_known {
        claims.list().iter().map(|template| claim_template(template, gets_labels)).collect()
    } else {
        None
    };

    let deletes_claims = |when: &str| {
        spec.at("persistentVolumeClaimRetentionPolicy").str(when) == "Delete"
            && !spec.items("volumeClaimTemplates").is_empty()
            && !group.all.may_set(object, when)
    };
    let policy = spec.at("persistentVolumeClaimRetentionPolicy");
    let is_written = matches!(policy, YamlValue::Missing | YamlValue::Map(..))
        && policy.text("whenScaled").is_none_or(|value| ["Retain", "Delete"].contains(&value.as_str()));
    if !is_written || group.all.may_set(object, "whenScaled") {
        fields.push(("whenScaled", Text::hole(name.name.span())));
    }

    Some(FixedSpec {
        first_pod: first_pod(&name, object),
        object: name,
        fields,
        templates,
        deletes_claims_with_set: deletes_claims("whenDeleted"),
        deletes_claims_with_pods: deletes_claims("whenScaled"),
    })
}

fn claim_template(template: &YamlValue, gets_labels: bool) -> Option<ClaimTemplate> {
    let name = template.text("metadata.name").filter(|name| is_plain(name.as_str()))?;
    let at = |path: &str| uniform(template.at(path), &name);

    let mut fields = of_claim(template.at("spec"), &name);
    fields.extend([
        ("labels", if gets_labels { Text::hole(name.span()) } else { at("metadata.labels") }),
        ("annotations", at("metadata.annotations")),
        ("namespace", at("metadata.namespace")),
        ("finalizers", at("metadata.finalizers")),
        ("volumeAttributesClassName", at("spec.volumeAttributesClassName")),
    ]);
    Some(ClaimTemplate { size: at("spec.resources.requests.storage"), fields, name })
}

/// What cannot change in the `spec` of a claim.
pub(super) fn of_claim(spec: &YamlValue, name: &Text) -> Vec<ObjectField> {
    let at = |path: &str| uniform(spec.at(path), name);
    // An empty class means none, and a missing one means the default.
    let class = match spec.at("storageClassName") {
        YamlValue::Scalar(class, Some(_)) if class.as_str().is_empty() => {
            Text::decoded("\"\"", class.place())
        }
        _ => at("storageClassName"),
    };
    vec![
        ("storageClassName", class),
        ("accessModes", at("accessModes")),
        ("volumeMode", or_default(at("volumeMode"), "Filesystem")),
        ("selector", at("selector")),
        ("volumeName", at("volumeName")),
        ("dataSource", at("dataSource")),
        ("dataSourceRef", at("dataSourceRef")),
        ("limits", at("resources.limits")),
    ]
}

/// `storage` of a node pool.
pub(super) fn of_pool(storage: &YamlValue) -> Option<PoolStorage> {
    let kind = storage.text("type").filter(|kind| is_plain(kind.as_str()))?;
    let volume = |volume: &YamlValue, id: Option<u32>, anchor: Text| PoolVolume {
        id,
        size: uniform(volume.at("size"), &anchor),
        fields: ["type", "class", "selector"].map(|key| (key, uniform(volume.at(key), &anchor))).into(),
        is_persistent: volume.str("type") == "persistent-claim",
        deletes_claim: volume.is_true("deleteClaim"),
        metadata: volume.text("kraftMetadata"),
        anchor,
    };
    let numbered = |one: &YamlValue| one.text("id").and_then(|id| Some(volume(one, Some(id.number()?), id)));
    let volumes = match kind.as_str() {
        "jbod" => storage.items("volumes").iter().map(numbered).collect::<Option<_>>()?,
        _ => vec![volume(storage, None, kind.clone())],
    };
    Some(PoolStorage { kind, volumes }).filter(|storage| !storage.volumes.is_empty())
}

/// A value as one line. If it is missing, it has the place of its `owner`.
pub(super) fn uniform(value: &YamlValue, owner: &Text) -> Text {
    let span = value.scalar().map(Text::span).or(value.place()).unwrap_or(owner.span());
    line(value).map_or_else(|| Text::hole(span), |line| Text::decoded(line, span))
}

/// As Kubernetes compares: order counts in a list but not in a mapping, and an empty one is as good as none.
fn line(value: &YamlValue) -> Option<String> {
    let (open, parts, close) = match value {
        YamlValue::Missing | YamlValue::Scalar(_, None) => return Some(String::new()),
        YamlValue::Unknown(_) => return None,
        YamlValue::Scalar(text, _) => return is_plain(text.as_str()).then(|| text.as_str().to_owned()),
        YamlValue::List(items, _) => ('[', items.iter().map(line).collect::<Option<Vec<_>>>()?, ']'),
        YamlValue::Map(entries, _) => {
            let mut parts = Vec::new();
            for (key, value) in entries {
                let text = line(value)?;
                if !text.is_empty() || value.scalar().is_some() {
                    parts.push(format!("{key}: {text}"));
                }
            }
            parts.order();
            ('{', parts, '}')
        }
    };
    Some(if parts.is_empty() { String::new() } else { format!("{open}{}{close}", parts.join(", ")) })
}

pub(super) fn or_default(value: Text, default: &str) -> Text {
    if value.as_str().is_empty() { Text::decoded(default, value.span()) } else { value }
}

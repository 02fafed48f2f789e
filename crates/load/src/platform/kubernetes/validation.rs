//! Collects the invalid objects among those that mention Kafka: objects with schema violations, misspelt or repeated keys or a selector
//! that misses their own pods, and duplicates.

use super::field_paths::for_each_match;
use super::groups::ObjectGroup;
use super::node_dependencies::NodeDependencies;
use super::objects::KubernetesObject;
use super::substitution::is_literal;
use super::{duplicate_objects, schema_violations};
use crate::shared::prelude::*;
use crate::shared::yaml::value::YamlValue;
use kraftlint_knowledge::{field_names, spelling};
use kraftlint_model::{FieldFlaw, InvalidField, InvalidObject};

/// Returns the objects of `group` that have invalid or misspelt fields, followed by those that duplicate an earlier object.
pub(super) fn invalid_objects(group: &ObjectGroup<'_>) -> Vec<InvalidObject> {
    if !group.mentions_kafka {
        return Vec::new();
    }

    let dependencies = NodeDependencies::default();
    let complete_objects = group.members.iter().filter(|object| object.is_complete());
    let mut invalid =
        Vec::from_iter(complete_objects.filter_map(|object| validate(group, &dependencies, object)));
    invalid.extend(duplicate_objects::find(group, &dependencies));
    invalid
}

/// Returns the problems of `object`, or `None` if it has none, does not mention Kafka, or has no known schema.
fn validate<'m>(
    group: &ObjectGroup<'m>,
    dependencies: &NodeDependencies<'m>,
    object: &KubernetesObject,
) -> Option<InvalidObject> {
    let mut fields = schema_violations::find(object)?;
    fields.extend(check_selector_matches_pods(&object.root));

    // A patch may supply or correct a field, but a wrong type is always reported.
    let overlays = group.context.overlays.including_object(object);
    let is_patched = is_patch_or_patched(group, object);
    let gets_labels = overlays.iter().any(|overlay| overlay.adds_labels);
    fields.retain(|field| match field.flaw {
        FieldFlaw::Type { .. } => true,
        FieldFlaw::SelectorMismatch(_) => !is_patched && !gets_labels,
        _ => !is_patched,
    });

    fields.extend(object.repeated_keys.iter().map(|key| InvalidField {
        path: key.second.as_str().to_owned(),
        place: key.second.place(),
        flaw: FieldFlaw::Repeated(key.first),
    }));

    let misspelt = misspelt_keys(object);
    let is_valid = fields.is_empty() && misspelt.is_empty();
    if is_valid || !object.root.mentions_kafka() {
        return None;
    }
    Some(InvalidObject {
        misspelt,
        duplicate_of: None,
        is_for_nodes: dependencies.contains(group, object),
        kind: object.kind.clone(),
        name: object.name_text(),
        span: object.root.place().unwrap_or(object.kind.span()),
        is_kustomized: !overlays.is_empty(),
        fields,
    })
}

/// Returns `true` if a patch may change `object`, or if its file is named like a patch, such as `kafka-patch.yaml`.
pub(super) fn is_patch_or_patched(group: &ObjectGroup<'_>, object: &KubernetesObject) -> bool {
    let file_name = path::file_name(group.context.reader.sources.name(object.file()));
    group.context.may_be_patched(object) || file_name.split(['-', '_', '.']).any(|word| word == "patch")
}

/// Returns the first label in a workload's selector that its own pod template lacks, or has with another value.
///
/// Labels with placeholders are skipped, and so is a pod template without any labels.
fn check_selector_matches_pods(root: &YamlValue) -> Option<InvalidField> {
    let pod_labels = root.lookup("spec.template.metadata.labels");
    if pod_labels.entries().is_empty() {
        return None;
    }

    for (key, value) in root.lookup("spec.selector.matchLabels").entries() {
        let (selected, actual) = (value.as_str(), pod_labels.get(key.as_str()).as_str());
        if selected != actual && [key.as_str(), selected, actual].into_iter().all(is_literal) {
            let flaw = FieldFlaw::SelectorMismatch(format!("{key}: {selected}"));
            return Some(InvalidField { path: "spec.selector".to_owned(), place: value.place()?, flaw });
        }
    }
    None
}

/// Returns the keys of `object` that closely resemble a valid field, each with the name of that field.
///
/// Other unknown keys are not reported, because they may be newer than kraftlint's lists of fields.
fn misspelt_keys(object: &KubernetesObject) -> Vec<(Text, &'static str)> {
    let root = &object.root;
    let kind_fields = field_names::fields_of_kind(root.str("apiVersion"), object.kind.as_str());
    let mut sections = vec![(root, field_names::OBJECT), (root, kind_fields)];
    if let Some(pod) = object.pod_template() {
        sections.push((pod, field_names::POD));
        sections.extend(object.all_containers().map(|container| (container, field_names::CONTAINER)));
    }

    let mut misspelt = Vec::new();
    for (section, fields_by_pattern) in sections {
        for (pattern, valid_fields) in fields_by_pattern {
            for_each_match(section, pattern, &mut Vec::new(), &mut |_, mapping| {
                for (key, _) in mapping.entries() {
                    misspelt.extend(
                        spelling::intended_word(key.as_str(), valid_fields)
                            .map(|intended| (key.clone(), intended)),
                    );
                }
            });
        }
    }
    misspelt
}

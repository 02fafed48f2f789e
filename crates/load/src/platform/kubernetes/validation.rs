//! Validates the objects that mention Kafka against the schemas of Kubernetes and of the operators, and finds their misspelt keys,
//! repeated keys and selectors that miss their own pods.

use super::duplicate_objects;
use super::field_paths::{PathStep, for_each_match, format_path};
use super::groups::ObjectGroup;
use super::node_dependencies::NodeDependencies;
use super::objects::KubernetesObject;
use super::substitution::is_literal;
use crate::shared::prelude::*;
use crate::shared::yaml::value::YamlValue;
use kraftlint_knowledge::schema::{self, FieldRequirement, KubernetesType, SchemaField};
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
    let mut fields = schema_violations(object)?;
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

/// Returns the fields of `object` that violate its schema, or `None` if no schema is known for its kind and API version.
fn schema_violations(object: &KubernetesObject) -> Option<Vec<InvalidField>> {
    let root = &object.root;
    let kind_schemas = schema::requirements_of_kind(root.str("apiVersion"), object.kind.as_str())?;

    let mut violations = Vec::new();
    for fields in [schema::METADATA].into_iter().chain(kind_schemas) {
        check_fields(root, "", fields, &mut violations);
    }
    if let Some(pod) = object.pod_template() {
        check_fields(pod, "", schema::POD, &mut violations);
        // The metadata of a bare Pod was checked above.
        if !object.is_kind("Pod") {
            check_fields(pod, "template", schema::METADATA, &mut violations);
        }
        for container in all_containers(pod) {
            check_fields(container, "", schema::CONTAINER, &mut violations);
        }
    }
    Some(violations)
}

/// Adds the values below `parent` that violate one of `fields` to `violations`. Their reported paths start with `path_prefix`.
fn check_fields(
    parent: &YamlValue,
    path_prefix: &str,
    fields: &[SchemaField],
    violations: &mut Vec<InvalidField>,
) {
    for (pattern, requirement) in fields {
        for_each_match(parent, pattern, &mut vec![PathStep::Prefix(path_prefix)], &mut |path, value| {
            if let Some(flaw) = check_requirement(*requirement, value) {
                violations.extend(invalid_field(path, value, flaw));
            }
        });
    }
}

/// Returns how `value` violates `requirement`. Null values, unknown values and likely placeholders are accepted.
fn check_requirement(requirement: FieldRequirement, value: &YamlValue) -> Option<FieldFlaw> {
    let (actual_type, text) = (value.kind()?, value.as_str());
    match requirement {
        FieldRequirement::Is(expected_type) => {
            if actual_type == expected_type || may_be_placeholder(text, actual_type, expected_type) {
                return None;
            }
            Some(FieldFlaw::Type { found: actual_type, wanted: expected_type })
        }
        FieldRequirement::Has(keys) => {
            let missing = Vec::from_iter(keys.iter().copied().filter(|key| !value.has(key)));
            if actual_type != KubernetesType::Mapping || missing.is_empty() {
                return None;
            }
            Some(FieldFlaw::MissingFields(missing))
        }
        FieldRequirement::OneOf(allowed) => {
            // Text such as `SERVICE_TYPE` or `${type}` may be a placeholder.
            let is_plain_word = text.contains(char::is_lowercase)
                && text.chars().all(|c| c.is_alphanumeric() || "-, ".contains(c));
            if !is_plain_word || allowed.contains(&text) {
                return None;
            }
            Some(FieldFlaw::NotOneOf(text.to_owned(), allowed))
        }
        FieldRequirement::Removed(advice) => Some(FieldFlaw::Removed(advice)),
    }
}

/// Returns `true` if a value of the wrong type may be replaced before it is applied.
///
/// Where a number is expected, `"9092"` is a mistake, but a script may replace `KAFKA_PORT`. The same holds for booleans.
fn may_be_placeholder(text: &str, actual_type: KubernetesType, expected_type: KubernetesType) -> bool {
    match (actual_type, expected_type) {
        (KubernetesType::Text, KubernetesType::Number) if text.parse::<i64>().is_err() => true,
        (KubernetesType::Text, KubernetesType::Boolean) if schema::parse_yaml_boolean(text).is_none() => true,
        _ => !is_literal(text),
    }
}

/// Describes the `flaw` of the `value` at `path`, and chooses the location to point to.
fn invalid_field(path: &[PathStep<'_>], value: &YamlValue, flaw: FieldFlaw) -> Option<InvalidField> {
    // A list or a mapping spans many lines, so its key is marked instead. For a list item, this is the item's first key.
    let key = match path.last() {
        Some(PathStep::Key(key)) => Some(*key),
        _ => value.entries().first().map(|(key, _)| key),
    };
    let is_about_value = value.scalar().is_some() && !matches!(flaw, FieldFlaw::Removed(_));
    let place = match key {
        Some(key) if !is_about_value => key.place(),
        _ => value.place()?,
    };
    Some(InvalidField { path: format_path(path), place, flaw })
}

/// Returns the first label in a workload's selector that its own pod template lacks, or has with another value.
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
        sections.extend(all_containers(pod).map(|container| (container, field_names::CONTAINER)));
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

fn all_containers(pod: &YamlValue) -> impl Iterator<Item = &YamlValue> {
    pod.items("spec.initContainers").iter().chain(pod.items("spec.containers"))
}

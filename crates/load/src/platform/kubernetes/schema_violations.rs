//! Checks the types, required fields and allowed values in an object against the schemas of Kubernetes and of the operators.

use super::field_paths::{PathStep, for_each_match, format_path};
use super::objects::KubernetesObject;
use super::substitution::is_literal;
use crate::shared::yaml::value::YamlValue;
use kraftlint_knowledge::schema::{self, FieldRequirement, KubernetesType, SchemaField};
use kraftlint_model::{FieldFlaw, InvalidField};

/// Returns the fields of `object` that violate its schema, or `None` if no schema is known for its kind and API version.
pub(super) fn find(object: &KubernetesObject) -> Option<Vec<InvalidField>> {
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
        for container in object.all_containers() {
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

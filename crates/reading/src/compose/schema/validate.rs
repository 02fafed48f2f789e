//! Walks a YAML value together with its schema, and stops at the first violation.

use super::cursor::{SchemaCursor, SchemaOwner};
use super::table::{CastTime, JsonType, LIST_ITEM, Schema};
use super::{SchemaViolation, casts, strings};
use crate::hash::HashSet;
use crate::yaml::{MappingEntry, NodeId, ScalarType};

/// Up to this length, Compose's validator compares list items directly, and not by hash (jsonschema v6 `util.go`, `duplicates`).
const MAX_DIRECTLY_COMPARED_ITEMS: usize = 20;

type Outcome = Result<(), SchemaViolation>;

/// Checks the value at the cursor, and everything in it, against `schema`.
pub(super) fn check_node(cursor: &mut SchemaCursor<'_>, schema: Schema, node: NodeId) -> Outcome {
    if cursor.is_merged_into_list() {
        return check_items_are_strings(cursor, node);
    }
    let json_type = casts::type_after_cast(cursor, node)?;
    if json_type == JsonType::Unknown || (json_type == JsonType::Null && is_null_dropped_by_merge(cursor)) {
        return Ok(());
    }

    let schema = choose_schema(cursor, schema, node, json_type)?;
    match json_type {
        JsonType::Object => check_mapping(cursor, schema, node),
        JsonType::Array => check_sequence(cursor, schema, node),
        _ => check_scalar(cursor, schema, node, json_type),
    }
}

/// Checks that a list has only strings. Any value other than a list passes.
fn check_items_are_strings(cursor: &SchemaCursor<'_>, node: NodeId) -> Outcome {
    let values = cursor.values;
    for &item in values.tree().items(node) {
        if values.scalar_type(item) != Some(ScalarType::String) && !values.is_template(item) {
            return Err((item, format!("an entry of `{}` is not a string", cursor.display_path())));
        }
    }
    Ok(())
}

/// Returns `true` if a null at the cursor gives way to the value of another layer (`override/merge.go`, `MergeYaml`).
fn is_null_dropped_by_merge(cursor: &SchemaCursor<'_>) -> bool {
    // Null as a service's whole field is handled where that field is read.
    let is_whole_field = cursor.owner == SchemaOwner::Service && cursor.path.len() < 2;
    let is_never_merged = cursor.owner == SchemaOwner::Hook
        || matches!(cursor.path.as_slice(), ["healthcheck", "test"])
        || cursor.is_inside_list();
    !is_whole_field && !is_never_merged && cursor.is_set_in_other_layer()
}

/// Returns the schema for a value of `json_type`: one of the `oneOf` alternatives if there are any, and otherwise `schema` itself.
fn choose_schema(
    cursor: &SchemaCursor<'_>,
    schema: Schema,
    node: NodeId,
    json_type: JsonType,
) -> Result<Schema, SchemaViolation> {
    let alternatives = match schema.node().one_of() {
        [] => std::slice::from_ref(&schema),
        one_of => one_of,
    };
    if let Some(chosen) = alternatives.iter().find(|alternative| alternative.allows_type(json_type)) {
        return Ok(*chosen);
    }

    let allowed_types = alternatives.iter().flat_map(|alternative| alternative.node().types.iter());
    let nouns: Vec<&str> = allowed_types.filter_map(JsonType::noun).collect();
    let complaint = match nouns.as_slice() {
        [] => "must have no value".to_owned(),
        [only] => format!("is not a {only}"),
        [leading @ .., last] => format!("is neither a {} nor a {last}", leading.join(", a ")),
    };
    Err(cursor.violation(node, &complaint))
}

/// Checks a scalar against the `enum`, `pattern`, `minimum` and `maximum` of its schema.
fn check_scalar(cursor: &SchemaCursor<'_>, schema: Schema, node: NodeId, json_type: JsonType) -> Outcome {
    let schema = schema.node();
    let is_string = json_type == JsonType::String;
    if schema.allows_any_text() && (is_string || schema.allows_any_number()) {
        return Ok(());
    }
    let Some(text) = cursor.values.text(node) else { return Ok(()) };
    let text = text.as_str();

    let violates_pattern = is_string && schema.pattern.is_some_and(|pattern| !pattern.matches(text));
    let is_out_of_range = matches!(json_type, JsonType::Integer | JsonType::Number)
        && text.parse().is_ok_and(|number| !schema.allows_number(number));
    if !schema.enum_allows(text) || violates_pattern || is_out_of_range {
        return Err(cursor.violation(node, &format!("cannot be `{text}`")));
    }
    Ok(())
}

fn check_mapping(cursor: &mut SchemaCursor<'_>, schema: Schema, node: NodeId) -> Outcome {
    let tree = cursor.values.tree();
    let entries = tree.entries(node);
    for entry in &entries {
        let Some(key) = tree.str(entry.key) else { continue };
        let key = resolve_legacy_key(cursor, key, &entries);
        match schema.for_key(key) {
            Some(value_schema) => {
                cursor.enter_key(key);
                check_node(cursor, value_schema, entry.value)?;
                cursor.path.pop();
            }
            None => check_unknown_entry(cursor, schema, key, entry)?,
        }
    }

    let has_key = |key: &str| entries.iter().any(|entry| tree.str(entry.key) == Some(key));
    let is_device_request = matches!(
        cursor.path.as_slice(),
        ["gpus", LIST_ITEM] | ["deploy", "resources", "reservations", "devices", LIST_ITEM]
    );
    if is_device_request && has_key("count") && has_key("device_ids") && cursor.is_final_value() {
        return Err(cursor.violation(node, "has both `count` and `device_ids`"));
    }

    // Another layer may supply a required key, except to a list item, because items are never merged.
    let is_supplied =
        |key: &str| !cursor.is_inside_list() && (cursor.other_layers.has_key)(&cursor.path, key);
    match schema.node().required().find(|key| !has_key(key) && !is_supplied(key)) {
        Some(key) => Err(cursor.violation(node, &format!("needs `{key}`"))),
        None => Ok(()),
    }
}

/// Checks an entry whose key the schema of its mapping does not mention.
fn check_unknown_entry<'v>(
    cursor: &mut SchemaCursor<'v>,
    schema: Schema,
    key: &'v str,
    entry: &MappingEntry,
) -> Outcome {
    if schema.node().rejects_unknown_keys {
        let path = cursor.display_path();
        let subject = if path.is_empty() { "this".to_owned() } else { format!("`{path}`") };
        return Err((entry.key, format!("{subject} has no `{key}`")));
    }

    // Compose casts strings before it checks the schema, even those that the schema does not mention.
    let casts_until = std::mem::replace(&mut cursor.casts_until, CastTime::AtOnce);
    cursor.path.push(key);
    casts::check_all_below(cursor, entry.value)?;
    cursor.path.pop();
    cursor.casts_until = casts_until;
    Ok(())
}

/// Replaces `x-initialSync` in `develop.watch` with its current name, unless that is also set (`loader/aliases.go`).
fn resolve_legacy_key<'k>(cursor: &SchemaCursor<'_>, key: &'k str, entries: &[MappingEntry]) -> &'k str {
    const CURRENT_KEY: &str = "initial_sync";
    let values = cursor.values;
    let sets_current_key = |entry: &MappingEntry| {
        values.tree().str(entry.key) == Some(CURRENT_KEY) && !values.is_null(entry.value)
    };
    match cursor.path.as_slice() {
        ["develop", "watch", LIST_ITEM]
            if key == "x-initialSync" && !entries.iter().any(sets_current_key) =>
        {
            CURRENT_KEY
        }
        _ => key,
    }
}

fn check_sequence(cursor: &mut SchemaCursor<'_>, schema: Schema, node: NodeId) -> Outcome {
    let schema = schema.node();
    let items = cursor.values.tree().items(node);
    let must_be_unique = items.len() > 1 && schema.needs_unique_items && !cursor.is_deduplicated_list();
    let mut unique_items = must_be_unique.then(|| UniqueItems::new(items.len()));
    let is_whole_field = cursor.path.len() == 1;

    for &item in items {
        if is_whole_field {
            cursor.field_item = Some(item);
        }
        let is_overridden =
            cursor.other_layers.overridden_items.is_some_and(|overridden| overridden.contains(&item));
        if let Some(item_schema) = schema.items
            && !is_overridden
        {
            cursor.path.push(LIST_ITEM);
            match cursor.path.as_slice() {
                ["pre_start", LIST_ITEM] => check_hook(cursor, item_schema, item)?,
                _ => check_node(cursor, item_schema, item)?,
            }
            cursor.path.pop();
        }
        if let Some(unique_items) = &mut unique_items {
            unique_items.check(cursor, item)?;
        }
    }

    if is_whole_field {
        cursor.field_item = None;
    }
    Ok(())
}

/// Checks an entry of `pre_start`. A hook has the same fields as a service, so paths start afresh inside it.
fn check_hook(cursor: &mut SchemaCursor<'_>, schema: Schema, hook: NodeId) -> Outcome {
    let path = std::mem::take(&mut cursor.path);
    let field_casts = std::mem::take(&mut cursor.field_casts);
    let owner = std::mem::replace(&mut cursor.owner, SchemaOwner::Hook);
    let outcome = check_node(cursor, schema, hook);
    (cursor.path, cursor.field_casts, cursor.owner) = (path, field_casts, owner);
    outcome
}

/// The items so far of a list whose schema has `uniqueItems`.
struct UniqueItems {
    /// For each item, whether it is a string, and its text.
    scalars: HashSet<(bool, String)>,
    /// Whether the list is so short that Compose treats the number `1` as equal to an earlier string `"1"`.
    compares_numbers: bool,
    numbers: Vec<f64>,
}

impl UniqueItems {
    fn new(list_length: usize) -> UniqueItems {
        let compares_numbers = list_length <= MAX_DIRECTLY_COMPARED_ITEMS;
        UniqueItems { scalars: HashSet::default(), compares_numbers, numbers: Vec::new() }
    }

    /// Records an item of the list at the cursor, and fails if it repeats an earlier one. Only known scalars are compared.
    fn check(&mut self, cursor: &SchemaCursor<'_>, item: NodeId) -> Outcome {
        let Some(text) = casts::known_text(cursor, item) else { return Ok(()) };
        let is_string = cursor.values.scalar_type(item) == Some(ScalarType::String);
        let number = if self.compares_numbers { strings::parse_rational(text.as_str()) } else { None };

        let repeats_text = !self.scalars.insert((is_string, text.as_str().to_owned()));
        // Appending a list to that of an earlier layer drops duplicates (`override/merge.go`, `appendWithoutDuplicates`).
        if repeats_text && (cursor.other_layers.has_earlier_value)(&cursor.path) {
            return Ok(());
        }
        let repeats_number = !is_string && number.is_some_and(|number| self.numbers.contains(&number));
        if repeats_text || repeats_number {
            return Err((item, format!("`{text}` is repeated in `{}`", cursor.display_path())));
        }
        self.numbers.extend(number);
        Ok(())
    }
}

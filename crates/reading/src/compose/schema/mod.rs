//! Validates values against Compose's schema, and checks that Compose can decode the strings in them.
//!
//! Before Compose checks a value against the schema, it *casts* certain strings to numbers or booleans (`loader/interpolate.go`).
//! Some strings must also be a duration or a size (`types/duration.go`, `types/bytes.go`). Compose validates the merged files,
//! whereas this module sees one layer at a time, so the caller says what the other layers contain. References between
//! resources are checked in `consistency`.

mod casts;
mod cursor;
mod dates;
mod strings;
mod table;
mod validate;

use super::values::InterpolatedFile;
use crate::yaml::{NodeId, ScalarType};
use cursor::{SchemaCursor, SchemaOwner};
use smallvec::SmallVec;
use table::CastTime;

pub(super) use cursor::OtherLayers;
pub(super) use strings::{is_host_name, is_valid_name};

/// An invalid node, and the message that says what is wrong with it.
pub(super) type SchemaViolation = (NodeId, String);

/// Returns the first violation in one layer of the service field `name`.
pub(super) fn check_service_field(
    values: &InterpolatedFile,
    name: &str,
    node: NodeId,
    other_layers: OtherLayers<'_>,
) -> Option<SchemaViolation> {
    let schema = table::service().property(name)?;
    let mut cursor = SchemaCursor::new(values, SchemaOwner::Service, other_layers, CastTime::Late);
    cursor.enter_key(name);
    validate::check_node(&mut cursor, schema, node).err()
}

/// Returns the first string in the service field `name` that Compose fails to cast while it loads the file.
pub(super) fn check_service_field_casts(
    values: &InterpolatedFile,
    name: &str,
    node: NodeId,
) -> Option<SchemaViolation> {
    let mut cursor = SchemaCursor::new(values, SchemaOwner::Service, OtherLayers::none(), CastTime::AtOnce);
    cursor.enter_key(name);
    if cursor.field_casts.iter().all(|row| row.time == CastTime::Late) {
        return None;
    }
    casts::check_all_below(&mut cursor, node).err()
}

/// Returns the first violation in one layer of a top-level item. `kind` names its schema, such as `network`.
///
/// `has_earlier_value` says whether an earlier layer has a value at a path.
pub(super) fn check_resource(
    values: &InterpolatedFile,
    kind: &str,
    node: NodeId,
    has_earlier_value: &dyn Fn(&[&str]) -> bool,
    is_last_layer: bool,
) -> Option<SchemaViolation> {
    let schema = table::definition(kind)?;
    let has_key = |parent: &[&str], key: &str| {
        let path: SmallVec<[&str; 8]> = parent.iter().copied().chain([key]).collect();
        has_earlier_value(&path)
    };
    let other_layers = OtherLayers {
        has_key: &has_key,
        overrides_later: &|_, _| !is_last_layer,
        overridden_items: None,
        has_earlier_value,
    };
    let mut cursor =
        SchemaCursor::new(values, SchemaOwner::from_resource_kind(kind), other_layers, CastTime::Late);
    validate::check_node(&mut cursor, schema, node).err()
}

/// Returns the first string in a top-level item that Compose fails to cast while it loads the file, such as `external: maybe`.
///
/// Compose checks nothing else about the top-level items of an extended file.
pub(super) fn check_resource_casts(values: &InterpolatedFile, node: NodeId) -> Option<SchemaViolation> {
    for entry in values.tree().entries(node) {
        let Some(key) = values.tree().str(entry.key) else { continue };
        let mut cursor =
            SchemaCursor::new(values, SchemaOwner::OtherResource, OtherLayers::none(), CastTime::AtOnce);
        cursor.enter_key(key);
        if !cursor.field_casts.is_empty()
            && let Err(violation) = casts::check_all_below(&mut cursor, entry.value)
        {
            return Some(violation);
        }
    }
    None
}

/// Returns the first violation in an entry of `include`, whose paths must be strings (`loader/include.go`, `loadIncludeConfig`).
pub(super) fn check_include(values: &InterpolatedFile, item: NodeId) -> Option<SchemaViolation> {
    let tree = values.tree();
    if tree.is_sequence(item) {
        return Some((item, "an entry of `include` is neither a string nor a mapping".to_owned()));
    }

    let is_valid_path = |node: NodeId| {
        matches!(values.scalar_type(node), Some(ScalarType::String | ScalarType::Null))
            || values.is_template(node)
    };
    for key in ["path", "env_file"] {
        let Some(entry) = tree.get(item, key) else { continue };
        let paths = if tree.is_sequence(entry.value) { tree.items(entry.value) } else { &[entry.value] };
        if let Some(invalid) = paths.iter().find(|node| !is_valid_path(**node)) {
            return Some((*invalid, format!("`{key}` is not a string")));
        }
    }
    None
}

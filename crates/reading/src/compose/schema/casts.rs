//! Determines the JSON type of a value after Compose has cast it, and rejects the values that Compose cannot cast.

use super::cursor::{SchemaCursor, SchemaOwner};
use super::table::{CastTarget, CastTime, JsonType, LIST_ITEM};
use super::{SchemaViolation, dates, strings};
use crate::compose::scalar;
use crate::text::Text;
use crate::yaml::{NodeId, ScalarType, YamlKind};
use crate::{duration, size};

/// Checks the casts of all scalars in `node`, without consulting the schema.
pub(super) fn check_all_below(cursor: &mut SchemaCursor<'_>, node: NodeId) -> Result<(), SchemaViolation> {
    let tree = cursor.values.tree();
    match tree.resolve(node).map(|id| tree.kind(id)) {
        Some(YamlKind::Mapping(_)) => {
            for entry in tree.entries(node) {
                cursor.path.push(tree.str(entry.key).unwrap_or(""));
                check_all_below(cursor, entry.value)?;
                cursor.path.pop();
            }
        }
        Some(YamlKind::Sequence(items)) => {
            cursor.path.push(LIST_ITEM);
            for item in items {
                check_all_below(cursor, *item)?;
            }
            cursor.path.pop();
        }
        _ => {
            type_after_cast(cursor, node)?;
        }
    }
    Ok(())
}

/// Returns the type that the schema sees for `node`, or a violation if the cast at the cursor fails.
pub(super) fn type_after_cast(cursor: &SchemaCursor<'_>, node: NodeId) -> Result<JsonType, SchemaViolation> {
    let values = cursor.values;
    if values.is_template(node) {
        return Ok(JsonType::Unknown);
    }
    let Some(scalar_type) = values.scalar_type(node) else {
        let tree = values.tree();
        return Ok(match tree.resolve(node).map(|id| tree.kind(id)) {
            Some(YamlKind::Mapping(_)) => JsonType::Object,
            Some(YamlKind::Sequence(_)) => JsonType::Array,
            _ => JsonType::Unknown,
        });
    };

    let target = cast_target(cursor);
    match scalar_type {
        ScalarType::Null | ScalarType::Bool | ScalarType::Integer if target == Some(CastTarget::Text) => {
            Err(cursor.violation(node, "is not a string"))
        }
        ScalarType::Null => Ok(JsonType::Null),
        ScalarType::Bool => Ok(JsonType::Boolean),
        ScalarType::Integer => integer_type(cursor, node, target),
        ScalarType::Float => float_type(cursor, node, target),
        // The schema accepts a date as a string, but the decoder does not.
        ScalarType::Timestamp if cursor.is_final_value() && !dates::are_accepted_at(&cursor.path) => {
            Err(cursor.violation(node, "is a date, not a string; put it in quotes"))
        }
        ScalarType::Timestamp | ScalarType::Merge => Ok(JsonType::String),
        ScalarType::String => string_type(cursor, node, target),
    }
}

/// Returns the type to which the value at the cursor is cast. A late cast only applies to a value that is not overridden.
fn cast_target(cursor: &SchemaCursor<'_>) -> Option<CastTarget> {
    let (target, time) = match (cursor.owner, cursor.path.as_slice()) {
        (_, []) => return None,
        // Unlike the driver options of a network, those of a secret are not converted to strings.
        (SchemaOwner::Secret, ["driver_opts", _]) => (CastTarget::TextOrWhole, CastTime::Late),
        // The `extra_hosts` of a service are checked where they are read, but those of a hook are never read.
        (SchemaOwner::Hook, ["extra_hosts", LIST_ITEM]) => (CastTarget::Host, CastTime::Late),
        (_, [_, below_field @ ..]) => {
            let row = cursor.field_casts.iter().find(|row| row.applies_to(below_field))?;
            (row.cast, row.time)
        }
    };
    if time == CastTime::AtOnce || cursor.is_final_value() { Some(target) } else { None }
}

fn integer_type(
    cursor: &SchemaCursor<'_>,
    node: NodeId,
    target: Option<CastTarget>,
) -> Result<JsonType, SchemaViolation> {
    let is_negative = || known_text(cursor, node).is_some_and(|text| text.as_str().starts_with('-'));
    let is_too_large = || known_text(cursor, node).is_some_and(|text| !is_in_range::<i64>(text.as_str()));
    match target {
        // The sign only matters when the merged project is decoded.
        Some(CastTarget::Count | CastTarget::Weight) if cursor.is_final_value() && is_negative() => {
            Err(cursor.violation(node, "is negative"))
        }
        Some(CastTarget::Limit | CastTarget::Whole | CastTarget::TextOrWhole | CastTarget::Devices)
            if is_too_large() =>
        {
            Err(cursor.violation(node, "is too large"))
        }
        _ => Ok(JsonType::Integer),
    }
}

fn float_type(
    cursor: &SchemaCursor<'_>,
    node: NodeId,
    target: Option<CastTarget>,
) -> Result<JsonType, SchemaViolation> {
    if let Some(
        CastTarget::Limit
        | CastTarget::Whole
        | CastTarget::TextOrWhole
        | CastTarget::Text
        | CastTarget::Devices,
    ) = target
    {
        return Err(cursor.violation(node, "is not a whole number"));
    }
    let number = known_text(cursor, node).and_then(|text| text.as_str().parse().ok());
    Ok(number.map_or(JsonType::Number, number_type))
}

fn string_type(
    cursor: &SchemaCursor<'_>,
    node: NodeId,
    target: Option<CastTarget>,
) -> Result<JsonType, SchemaViolation> {
    // Most strings need neither a cast nor interpolation.
    if target.is_none() && cursor.values.is_literal(node) {
        return Ok(JsonType::String);
    }
    let Some(text) = known_text(cursor, node) else { return Ok(JsonType::Unknown) };
    let Some(target) = target else { return Ok(JsonType::String) };

    let text = text.as_str();
    if target == CastTarget::NotEmpty && text.is_empty() {
        return Err(cursor.violation(node, "is empty"));
    }
    cast_string(cursor, text, target)
        .map_err(|reason| cursor.violation(node, &format!("is {reason}: `{text}`")))
}

/// Returns the type of `text` after the cast to `target`, or the reason why the cast fails, such as "not a boolean".
fn cast_string(cursor: &SchemaCursor<'_>, text: &str, target: CastTarget) -> Result<JsonType, &'static str> {
    match target {
        CastTarget::Bool if scalar::parse_bool(text).is_some() => Ok(JsonType::Boolean),
        CastTarget::Bool => Err("not a boolean"),
        CastTarget::Int | CastTarget::Count | CastTarget::Limit => match scalar::parse_decimal(text) {
            Some(..0) if target == CastTarget::Count && cursor.is_final_value() => Err("negative"),
            Some(_) => Ok(JsonType::Integer),
            None => Err("not a whole number"),
        },
        CastTarget::Umask if is_in_range::<u32>(text) => Ok(JsonType::Integer),
        CastTarget::Umask | CastTarget::Whole | CastTarget::Weight => Err("not a whole number"),
        CastTarget::Devices if text == "all" || scalar::parse_decimal(text).is_some() => Ok(JsonType::String),
        CastTarget::Devices => Err("neither a whole number nor `all`"),
        CastTarget::Host if strings::is_host_with_address(text) => Ok(JsonType::String),
        CastTarget::Host => Err("not a host name with an address"),
        CastTarget::Float => text.parse().map(number_type).map_err(|_| "not a number"),
        CastTarget::Duration if duration::seconds(text).is_some() => Ok(JsonType::String),
        CastTarget::Duration => Err("not a duration such as `10s`"),
        CastTarget::Mode if i64::from_str_radix(text, 8).is_ok() => Ok(JsonType::String),
        CastTarget::Mode => Err("not a file mode such as `0440`"),
        CastTarget::Bytes if size::parse_docker_size(text).is_some() => Ok(JsonType::String),
        CastTarget::Bytes => Err("not a size such as `512m`"),
        CastTarget::Text | CastTarget::NotEmpty | CastTarget::TextOrWhole => Ok(JsonType::String),
    }
}

/// Returns the JSON type of a number. JSON Schema treats `1.0` as an integer.
fn number_type(number: f64) -> JsonType {
    if number.fract() == 0.0 { JsonType::Integer } else { JsonType::Number }
}

/// Returns `true` if `text` is an integer in Go's notation that fits into `T`.
fn is_in_range<T: TryFrom<i128>>(text: &str) -> bool {
    scalar::parse_go_integer(text).is_some_and(|number| T::try_from(number).is_ok())
}

/// Returns the interpolated text of a scalar, unless a part of it is unknown.
pub(super) fn known_text(cursor: &SchemaCursor<'_>, node: NodeId) -> Option<Text> {
    cursor.values.text(node).filter(|text| !text.slice().has_hole())
}

//! Classifies YAML values by the types that Compose distinguishes when it expands and merges them.

use crate::compose::values::InterpolatedFile;
use crate::yaml::{NodeId, ScalarType, YamlKind};

/// The type of a value after interpolation.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum ComposeValueKind {
    Null,
    String,
    Integer,
    Mapping,
    List,
    /// Any other scalar, such as a boolean or a float.
    OtherScalar,
    /// A value that cannot be checked, such as a template or a string with a variable whose value is unknown.
    Unknown,
}

/// Returns the type of the value at `node`, following an alias.
pub(super) fn kind_of(values: &InterpolatedFile, node: NodeId) -> ComposeValueKind {
    if values.is_template(node) {
        return ComposeValueKind::Unknown;
    }

    let tree = values.tree();
    match tree.resolve(node).map(|resolved| tree.kind(resolved)) {
        Some(YamlKind::Mapping(_)) => ComposeValueKind::Mapping,
        Some(YamlKind::Sequence(_)) => ComposeValueKind::List,
        _ => scalar_kind(values, node),
    }
}

fn scalar_kind(values: &InterpolatedFile, node: NodeId) -> ComposeValueKind {
    match values.scalar_type(node) {
        Some(ScalarType::Null) => ComposeValueKind::Null,
        Some(ScalarType::String) if has_unknown_part(values, node) => ComposeValueKind::Unknown,
        Some(ScalarType::String | ScalarType::Merge) => ComposeValueKind::String,
        Some(ScalarType::Integer) => ComposeValueKind::Integer,
        Some(_) => ComposeValueKind::OtherScalar,
        None => ComposeValueKind::Unknown,
    }
}

fn has_unknown_part(values: &InterpolatedFile, string: NodeId) -> bool {
    // The first test saves interpolating the many strings that have no variables.
    !values.is_literal(string) && values.string(string).is_some_and(|text| text.slice().has_hole())
}

/// Returns `true` if the value has one of the `allowed` types, or if its type is unknown.
pub(super) fn may_be_one_of(values: &InterpolatedFile, node: NodeId, allowed: &[ComposeValueKind]) -> bool {
    let kind = kind_of(values, node);
    kind == ComposeValueKind::Unknown || allowed.contains(&kind)
}

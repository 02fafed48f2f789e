//! Finds values that Compose cannot merge: a list must stay a list, and a mapping a mapping (compose-go `override/merge.go`,
//! `MergeYaml`).

use super::value_kind::{ComposeValueKind as Kind, kind_of};
use crate::compose::schema::SchemaViolation;
use crate::compose::values::InterpolatedFile;
use crate::yaml::NodeId;

/// One of the two values in a merge.
#[derive(Clone, Copy)]
pub(in crate::compose) struct MergeOperand<'v> {
    pub(in crate::compose) values: &'v InterpolatedFile,
    pub(in crate::compose) node: NodeId,
    /// Whether Compose expands the value to its long form before the merge.
    pub(in crate::compose) is_expanded: bool,
}

impl<'v> MergeOperand<'v> {
    /// Returns an operand that is merged without being expanded first.
    pub(in crate::compose) fn unexpanded(values: &'v InterpolatedFile, node: NodeId) -> MergeOperand<'v> {
        MergeOperand { values, node, is_expanded: false }
    }

    /// Returns the type that the value at `dotted_path` has when it is merged. Expansion turns `gpus: all` into a list, and
    /// `ssh: [default]` into a mapping.
    fn kind_when_merged(self, dotted_path: &str) -> Kind {
        match (dotted_path, kind_of(self.values, self.node)) {
            ("gpus", Kind::String) if self.is_expanded => Kind::List,
            ("build.ssh", Kind::List) if self.is_expanded => Kind::Mapping,
            (_, kind) => kind,
        }
    }
}

/// Returns the part of `later` that cannot be merged with `earlier`.
///
/// `path` has the keys that lead to both values, starting with the name of the field.
pub(in crate::compose) fn find_merge_conflict(
    earlier: MergeOperand<'_>,
    later: MergeOperand<'_>,
    path: &mut Vec<String>,
) -> Option<NodeId> {
    let dotted_path = path.join(".");
    if is_exempt_from_type_check(&dotted_path, earlier, later) {
        return None;
    }

    match (earlier.kind_when_merged(&dotted_path), later.kind_when_merged(&dotted_path)) {
        (_, Kind::Null | Kind::Unknown) | (Kind::List, Kind::List) => None,
        (Kind::Mapping, Kind::Mapping) => find_conflict_in_mappings(earlier, later, path),
        (Kind::List | Kind::Mapping, _) => Some(later.node),
        _ => None,
    }
}

/// Returns a violation for the part of `later` that cannot be merged with `earlier`, where both are values of the same `x-` key.
pub(in crate::compose) fn find_extension_conflict(
    key: &str,
    earlier: MergeOperand<'_>,
    later: MergeOperand<'_>,
) -> Option<SchemaViolation> {
    let node = find_merge_conflict(earlier, later, &mut vec![key.to_owned()])?;
    Some((node, format!("this value of `{key}` cannot be merged with the earlier one")))
}

/// Returns `true` if Compose converts or replaces the values at `dotted_path`, so that their types need not match.
fn is_exempt_from_type_check(dotted_path: &str, earlier: MergeOperand<'_>, later: MergeOperand<'_>) -> bool {
    let are_mappings = kind_of(earlier.values, earlier.node) == Kind::Mapping
        && kind_of(later.values, later.node) == Kind::Mapping;

    match dotted_path {
        "build.args"
        | "build.additional_contexts"
        | "build.extra_hosts"
        | "build.labels"
        | "deploy.labels"
        | "healthcheck.test" => true,
        // `nofile: 1024` and `nofile: {soft: 1024, hard: 2048}` replace each other.
        _ if dotted_path.starts_with("ulimits.") => !are_mappings,
        // `build: ./app` is short for `build: {context: ./app}`.
        "build" => !are_mappings,
        // The options of different logging drivers are not merged.
        "logging" => are_mappings && have_different_drivers(earlier, later),
        _ => false,
    }
}

/// Returns `true` if both `logging` mappings name a driver, and the drivers differ.
fn have_different_drivers(earlier: MergeOperand<'_>, later: MergeOperand<'_>) -> bool {
    let driver = |logging: MergeOperand<'_>| {
        let entry = logging.values.tree().get(logging.node, "driver")?;
        Some(logging.values.comparison_key(entry.value))
    };
    match (driver(earlier), driver(later)) {
        (Some(earlier_driver), Some(later_driver)) => earlier_driver != later_driver,
        _ => false,
    }
}

/// Returns the first conflict below a key that both mappings have.
fn find_conflict_in_mappings(
    earlier: MergeOperand<'_>,
    later: MergeOperand<'_>,
    path: &mut Vec<String>,
) -> Option<NodeId> {
    for later_entry in later.values.tree().entries(later.node) {
        let Some(key) = later.values.tree().str(later_entry.key) else { continue };
        let Some(earlier_entry) = earlier.values.tree().get(earlier.node, key) else { continue };
        if earlier.values.is_override(earlier_entry.value) || later.values.is_override(later_entry.value) {
            continue;
        }

        path.push(key.to_owned());
        let conflict = find_merge_conflict(
            MergeOperand { node: earlier_entry.value, ..earlier },
            MergeOperand { node: later_entry.value, ..later },
            path,
        );
        path.pop();
        if conflict.is_some() {
            return conflict;
        }
    }
    None
}

//! The errors that Compose finds in a service's field while it converts the field to its canonical form.
//!
//! Compose expands short forms (compose-go `transform/`), finds entries that override each other (`override/uncity.go`), converts
//! strings to numbers (`loader/interpolate.go`) and makes paths absolute (`paths/resolve.go`). These steps are separate from the
//! schema validation in `schema`. In an extended file, they are the only checks on the services that no service extends.

mod entry_keys;
mod invalid_entries;
mod merge_conflicts;
mod short_forms;
mod value_kind;

pub(super) use entry_keys::{env_file_key, list_entry_key, overridden_entries};
pub(super) use merge_conflicts::{MergeOperand, find_extension_conflict, find_merge_conflict};

use super::merged_files::{FieldLayer, RawService};
use super::project_loader::ProjectLoader;
use super::schema::{self, SchemaViolation};
use super::values::InterpolatedFile;
use crate::hash::HashSet;
use crate::yaml::NodeId;

/// Returns the first error in the structure of a field's value, or else the first string that cannot be converted to the type
/// that the field needs.
///
/// The list entries in `overridden` are not expanded to their long form. A file with a template is not checked.
pub(super) fn find_violation(
    values: &InterpolatedFile,
    field: &str,
    node: NodeId,
    overridden: Option<&HashSet<NodeId>>,
) -> Option<SchemaViolation> {
    if values.file.is_template {
        return None;
    }
    find_structural_violation(values, field, node, overridden)
        .or_else(|| schema::check_service_field_casts(values, field, node))
}

/// Like [`find_violation`], but without the conversion of strings, for values that the schema validation has already converted.
pub(super) fn find_structural_violation(
    values: &InterpolatedFile,
    field: &str,
    node: NodeId,
    overridden: Option<&HashSet<NodeId>>,
) -> Option<SchemaViolation> {
    if values.file.is_template {
        return None;
    }
    invalid_entries::find_entry_without_key(values, field, node)
        .or_else(|| short_forms::find_unexpandable_value(values, field, node, overridden))
}

/// Returns the first bind mount in `volumes` that has no `source`, for which Compose cannot make an absolute path.
///
/// This check is for extended files. In a project's own files, a later file may still supply the source.
pub(super) fn find_bind_without_source(
    values: &InterpolatedFile,
    field: &str,
    node: NodeId,
) -> Option<SchemaViolation> {
    if field != "volumes" || values.file.is_template {
        return None;
    }

    let tree = values.tree();
    for &mount in tree.items(node) {
        let is_bind = tree.get(mount, "type").is_some_and(|entry| tree.str(entry.value) == Some("bind"));
        if is_bind && tree.get(mount, "source").is_none() {
            return Some((mount, "a bind mount without `source`".to_owned()));
        }
    }
    None
}

/// Runs `check` on one layer of a field, and returns the first violation that is not in an overridden list entry.
///
/// `check` receives the entries to skip. Most layers are valid, so these entries are only computed after a first run has failed.
pub(super) fn check_unless_overridden(
    loader: &mut ProjectLoader<'_, '_>,
    service: &RawService,
    layer: &FieldLayer,
    check: impl Fn(Option<&HashSet<NodeId>>) -> Option<SchemaViolation>,
) -> Option<SchemaViolation> {
    let violation = check(None)?;
    let overridden = overridden_entries(loader, service, layer);
    if overridden.is_empty() { Some(violation) } else { check(Some(&overridden)) }
}

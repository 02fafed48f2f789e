//! Finds values that Compose cannot expand from their short form to their long form (compose-go `transform/`).

use super::value_kind::{ComposeValueKind as Kind, kind_of, may_be_one_of};
use crate::compose::port_syntax::{self, ParsedPort};
use crate::compose::schema::SchemaViolation;
use crate::compose::values::InterpolatedFile;
use crate::hash::HashSet;
use crate::yaml::NodeId;

/// The types of a value whose short form is a string and whose long form is a mapping.
const STRING_OR_MAPPING: &[Kind] = &[Kind::String, Kind::Mapping];

/// A device is written as `source:target:permissions` at most.
const MAX_COLONS_IN_DEVICE: usize = 2;

/// Returns the first part of a field's value that has no long form. The list entries in `overridden` are skipped.
pub(super) fn find_unexpandable_value(
    values: &InterpolatedFile,
    field: &str,
    node: NodeId,
    overridden: Option<&HashSet<NodeId>>,
) -> Option<SchemaViolation> {
    let value = FieldValue { values, field, node, overridden };
    match field {
        "extends" => value.check_type(STRING_OR_MAPPING),
        "env_file" | "gpus" => value.check_type(&[Kind::String, Kind::List]),
        "networks" | "models" => value.check_item_types(&[Kind::String]),
        "secrets" | "configs" | "volumes" => value.check_item_types(STRING_OR_MAPPING),
        "devices" => value.check_devices(),
        "ulimits" => check_ulimits(values, node),
        "depends_on" => value.check_depends_on(),
        "ports" => value.check_type(&[Kind::List]).or_else(|| value.check_port_entries()),
        "build" => value.check_type(STRING_OR_MAPPING).or_else(|| check_build(values, node)),
        _ => None,
    }
}

/// The value of one field of a service. Each `check_` method returns the first violation that it finds.
struct FieldValue<'v> {
    values: &'v InterpolatedFile,
    field: &'v str,
    node: NodeId,
    /// The list entries that later ones override, which Compose never expands.
    overridden: Option<&'v HashSet<NodeId>>,
}

impl FieldValue<'_> {
    /// Returns the list entries that are not overridden, or nothing if the value is not a list.
    fn effective_items(&self) -> impl Iterator<Item = NodeId> {
        let items = self.values.tree().items(self.node).iter().copied();
        items.filter(|item| !self.overridden.is_some_and(|overridden| overridden.contains(item)))
    }

    fn violation_at(&self, node: NodeId) -> SchemaViolation {
        (node, format!("`{}` cannot have this value", self.field))
    }

    fn check_type(&self, allowed: &[Kind]) -> Option<SchemaViolation> {
        if may_be_one_of(self.values, self.node, allowed) { None } else { Some(self.violation_at(self.node)) }
    }

    fn check_item_types(&self, allowed: &[Kind]) -> Option<SchemaViolation> {
        let invalid = self.effective_items().find(|item| !may_be_one_of(self.values, *item, allowed))?;
        Some(self.violation_at(invalid))
    }

    fn check_devices(&self) -> Option<SchemaViolation> {
        if let Some(violation) = self.check_item_types(STRING_OR_MAPPING) {
            return Some(violation);
        }

        let invalid = self.effective_items().find(|device| {
            self.values
                .string(*device)
                .is_some_and(|text| text.as_str().matches(':').count() > MAX_COLONS_IN_DEVICE)
        })?;
        Some(self.violation_at(invalid))
    }

    /// Checks that `depends_on` is a list of names, or a mapping from names to mappings.
    fn check_depends_on(&self) -> Option<SchemaViolation> {
        let violation =
            self.check_type(&[Kind::List, Kind::Mapping]).or_else(|| self.check_item_types(&[Kind::String]));
        if violation.is_some() {
            return violation;
        }

        let entries = self.values.tree().entries(self.node);
        let invalid =
            entries.iter().find(|entry| !may_be_one_of(self.values, entry.value, &[Kind::Mapping]))?;
        Some(self.violation_at(invalid.value))
    }

    fn check_port_entries(&self) -> Option<SchemaViolation> {
        for port in self.effective_items() {
            match kind_of(self.values, port) {
                Kind::Mapping | Kind::Unknown => {}
                Kind::String | Kind::Integer => {
                    if let ParsedPort::Refused(message) = port_syntax::parse_port_entry(self.values, port) {
                        return Some((port, message));
                    }
                }
                _ => return Some(self.violation_at(port)),
            }
        }
        None
    }
}

fn check_ulimits(values: &InterpolatedFile, ulimits: NodeId) -> Option<SchemaViolation> {
    let entries = values.tree().entries(ulimits);
    let invalid = entries.iter().find(|entry| !is_valid_ulimit(values, entry.value))?;
    Some((invalid.value, "a limit must be a number or a mapping".to_owned()))
}

/// Returns `true` for a number, or for a mapping in which `soft` and `hard` are numbers, null or absent.
fn is_valid_ulimit(values: &InterpolatedFile, limit: NodeId) -> bool {
    // Strings pass, because their conversion to numbers is checked separately.
    if may_be_one_of(values, limit, &[Kind::Integer, Kind::String]) {
        return true;
    }
    if kind_of(values, limit) != Kind::Mapping {
        return false;
    }

    // `soft: null` keeps an earlier value. If there is none, the schema rejects it.
    let mut bounds = ["soft", "hard"].into_iter().filter_map(|key| values.tree().get(limit, key));
    bounds.all(|bound| may_be_one_of(values, bound.value, &[Kind::Integer, Kind::String, Kind::Null]))
}

/// Returns the first setting below `build` that has no long form.
fn check_build(values: &InterpolatedFile, build: NodeId) -> Option<SchemaViolation> {
    let get = |key: &str| values.tree().get(build, key).map(|entry| entry.value);
    get("ssh")
        .and_then(|ssh| check_build_ssh(values, ssh))
        .or_else(|| check_additional_contexts(values, get("additional_contexts")?))
        .or_else(|| check_build_secrets(values, get("secrets")?))
        .or_else(|| check_ulimits(values, get("ulimits")?))
}

fn check_build_ssh(values: &InterpolatedFile, ssh: NodeId) -> Option<SchemaViolation> {
    match kind_of(values, ssh) {
        Kind::Mapping | Kind::Unknown => None,
        Kind::List => {
            let invalid = find_invalid_string(values, ssh, |key| key.contains('=') || key == "default")?;
            Some((invalid, "not a valid key for `build.ssh`".to_owned()))
        }
        _ => Some((ssh, "`build.ssh` is neither a mapping nor a list".to_owned())),
    }
}

fn check_additional_contexts(values: &InterpolatedFile, contexts: NodeId) -> Option<SchemaViolation> {
    match kind_of(values, contexts) {
        Kind::Mapping | Kind::Unknown => None,
        Kind::List => {
            let invalid = find_invalid_string(values, contexts, |context| context.contains('='))?;
            Some((invalid, "an entry of `build.additional_contexts` has no `=`".to_owned()))
        }
        _ => Some((contexts, "`build.additional_contexts` is neither a mapping nor a list".to_owned())),
    }
}

fn check_build_secrets(values: &InterpolatedFile, secrets: NodeId) -> Option<SchemaViolation> {
    let items = values.tree().items(secrets);
    let invalid = items.iter().find(|secret| !may_be_one_of(values, **secret, STRING_OR_MAPPING))?;
    Some((*invalid, "an entry of `build.secrets` is neither a string nor a mapping".to_owned()))
}

/// Returns the first item of `list` that is not a string, or that `is_valid` rejects.
fn find_invalid_string(
    values: &InterpolatedFile,
    list: NodeId,
    is_valid: impl Fn(&str) -> bool,
) -> Option<NodeId> {
    let mut items = values.tree().items(list).iter().copied();
    items.find(|item| !values.string(*item).is_some_and(|text| is_valid(text.as_str())))
}

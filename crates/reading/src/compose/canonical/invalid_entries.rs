//! Finds list entries from which Compose cannot derive the key that it needs to remove duplicates (compose-go `override/uncity.go`).

use super::value_kind::{ComposeValueKind as Kind, kind_of, may_be_one_of};
use crate::compose::mount_syntax;
use crate::compose::schema::SchemaViolation;
use crate::compose::values::InterpolatedFile;
use crate::yaml::NodeId;

/// Returns the first list entry in a field's value that has no usable key, such as a number in `dns` or a port without `target`.
pub(super) fn find_entry_without_key(
    values: &InterpolatedFile,
    field: &str,
    node: NodeId,
) -> Option<SchemaViolation> {
    let tree = values.tree();
    let find_non_string_below =
        |mapping: NodeId, key: &str| find_non_string(values, field, tree.get(mapping, key)?.value);

    match field {
        "annotations" | "cap_add" | "cap_drop" | "dns" | "dns_opt" | "dns_search" | "environment"
        | "labels" | "links" | "profiles" | "sysctls" | "tmpfs" => find_non_string(values, field, node),
        "build" => ["args", "additional_contexts", "platform", "tags", "labels"]
            .iter()
            .find_map(|key| find_non_string_below(node, key)),
        "deploy" => find_non_string_below(node, "labels"),
        "networks" => tree.entries(node).iter().find_map(|network| {
            ["aliases", "link_local_ips"].iter().find_map(|key| find_non_string_below(network.value, key))
        }),
        "expose" => {
            let item = find_item_not_of(values, node, &[Kind::String, Kind::Integer])?;
            Some((item, "an entry of `expose` is not a port".to_owned()))
        }
        "devices" | "volumes" => {
            tree.items(node).iter().find_map(|mount| check_mount_target(values, field, *mount))
        }
        "ports" => {
            let item = find_mapping_without(values, node, "target")?;
            Some((item, "a port without `target`".to_owned()))
        }
        "env_file" => {
            let item = find_mapping_without(values, node, "path")?;
            Some((item, "an entry of `env_file` has no `path`".to_owned()))
        }
        _ => None,
    }
}

fn find_non_string(values: &InterpolatedFile, field: &str, list: NodeId) -> Option<SchemaViolation> {
    let item = find_item_not_of(values, list, &[Kind::String])?;
    Some((item, format!("an entry of `{field}` is not a string")))
}

/// Returns the first item of `list` that is known to have none of the `allowed` types.
fn find_item_not_of(values: &InterpolatedFile, list: NodeId, allowed: &[Kind]) -> Option<NodeId> {
    values.tree().items(list).iter().copied().find(|item| !may_be_one_of(values, *item, allowed))
}

/// Returns the first item of `list` that is a mapping without `required_key`.
fn find_mapping_without(values: &InterpolatedFile, list: NodeId, required_key: &str) -> Option<NodeId> {
    let tree = values.tree();
    tree.items(list)
        .iter()
        .copied()
        .find(|item| kind_of(values, *item) == Kind::Mapping && tree.get(*item, required_key).is_none())
}

/// Returns a violation if Compose cannot determine the target of an entry of `volumes` or `devices`.
fn check_mount_target(values: &InterpolatedFile, field: &str, mount: NodeId) -> Option<SchemaViolation> {
    match kind_of(values, mount) {
        Kind::Mapping => {
            let target = values.tree().get(mount, "target");
            if target.is_some_and(|target| may_be_one_of(values, target.value, &[Kind::String])) {
                return None;
            }
            Some((mount, format!("an entry of `{field}` has no `target`")))
        }
        Kind::String if field == "volumes" => {
            let text = values.string(mount)?;
            let message = mount_syntax::parse_short_form(&text, &values.scope.folder).err()?;
            Some((mount, message))
        }
        _ => None,
    }
}

//! The keys that identify list entries, such as the target of a mount, and the entries that later ones with the same key override
//! (compose-go `override/uncity.go`).

use crate::compose::merged_files::{FieldLayer, RawService};
use crate::compose::mount_syntax;
use crate::compose::port_syntax::{self, ParsedPort};
use crate::compose::project_loader::ProjectLoader;
use crate::compose::values::InterpolatedFile;
use crate::hash::HashSet;
use crate::source::path;
use crate::yaml::{NodeId, ScalarType};

/// Returns the entries of the list in `layer` that a later entry overrides before Compose validates either.
///
/// The later entry is in the same list or, if `extends` brought in the layer, in the list of an extending service.
pub(in crate::compose) fn overridden_entries(
    loader: &mut ProjectLoader<'_, '_>,
    service: &RawService,
    layer: &FieldLayer,
) -> HashSet<NodeId> {
    let field = layer.field.name();
    let mut later_keys = HashSet::default();
    let mut overridden = HashSet::default();

    for current in layers_merged_before_validation(service, layer).into_iter().rev() {
        let values = loader.interpolated_file(current.value.file, current.value.scope);
        for &item in values.tree().items(current.value.node).iter().rev() {
            let Some(item_key) = list_entry_key(&values, field, item) else { continue };
            let is_overridden = !later_keys.insert(item_key);
            if is_overridden && std::ptr::eq(current, layer) {
                overridden.insert(item);
            }
        }
    }
    overridden
}

/// Returns `layer`, and the layers of its field that follow it along the chain of `extends` up to the service's own.
fn layers_merged_before_validation<'s>(service: &'s RawService, layer: &FieldLayer) -> Vec<&'s FieldLayer> {
    let mut layers = Vec::new();
    for later in service.layers.iter().skip_while(|earlier| !std::ptr::eq(*earlier, layer)) {
        if later.field == layer.field && !later.is_reset() && later.document == layer.document {
            layers.push(later);
            if !later.is_base {
                break;
            }
        }
    }
    layers
}

/// Returns the key of a list entry in a field whose entries have a long form, such as `/data` for the volume `./kafka:/data`.
///
/// Of several entries with the same key, the last one wins, and Compose does not validate the others.
pub(in crate::compose) fn list_entry_key(
    values: &InterpolatedFile,
    field: &str,
    item: NodeId,
) -> Option<String> {
    if values.tree().is_mapping(item) {
        long_form_key(values, field, item)
    } else {
        short_form_key(values, field, item)
    }
}

fn short_form_key(values: &InterpolatedFile, field: &str, item: NodeId) -> Option<String> {
    let is_port_number = field == "ports" && values.scalar_type(item) == Some(ScalarType::Integer);
    let text = if is_port_number { values.text(item)? } else { values.string(item)? };

    match field {
        "volumes" => mount_syntax::short_form_merge_key(&text, &values.scope.folder),
        // A device is `source[:target[:permissions]]`, and its target defaults to its source.
        "devices" => Some(text.as_str().split(':').nth(1).unwrap_or(text.as_str()).to_owned()),
        "secrets" => Some(format!("/run/secrets/{text}")),
        "configs" => Some(format!("/{text}")),
        "env_file" => Some(env_file_key(text.as_str(), &values.scope.folder)),
        "ports" => Some(text.as_str().to_owned()),
        _ => None,
    }
}

fn long_form_key(values: &InterpolatedFile, field: &str, item: NodeId) -> Option<String> {
    let text_of = |key: &str| {
        let entry = values.tree().get(item, key)?;
        Some(values.text(entry.value)?.as_str().to_owned())
    };

    match field {
        "volumes" | "devices" => text_of("target"),
        "secrets" | "configs" => text_of("target").or_else(|| {
            let default_folder = if field == "secrets" { "/run/secrets" } else { "" };
            Some(format!("{default_folder}/{}", text_of("source").unwrap_or_default()))
        }),
        "env_file" => Some(env_file_key(&text_of("path")?, &values.scope.folder)),
        "ports" => long_port_key(values, item),
        _ => None,
    }
}

fn long_port_key(values: &InterpolatedFile, port: NodeId) -> Option<String> {
    // A port with a malformed part, such as `host_ip: []` or `protocol: null`, neither overrides nor is overridden.
    for part in ["published", "host_ip", "protocol"] {
        let Some(entry) = values.tree().get(port, part) else { continue };
        let is_scalar = values.text(entry.value).is_some();
        if !is_scalar || (values.is_null(entry.value) && part != "published") {
            return None;
        }
    }

    let ParsedPort::Ports { mappings, published_is_number } = port_syntax::parse_port_entry(values, port)
    else {
        return None;
    };
    Some(port_syntax::port_merge_key(mappings.first()?, published_is_number))
}

/// Returns the key of an `env_file` entry whose path is `written` relative to `folder` (compose-go `paths/resolve.go`).
///
/// Compose compares paths as they are written, so `a.env` and `./a.env` get different keys.
pub(in crate::compose) fn env_file_key(written: &str, folder: &str) -> String {
    let joined = path::join(folder, written);
    if path::normalise(written) == written { joined } else { format!("{joined}\0{written}") }
}

//! Reads a service's `networks`, merged from all files that set it.
//!
//! A list of names means the same as a mapping without settings (compose-go `transform/canonical.go`).

use crate::compose::field::Field;
use crate::compose::layers::is_base_in_other_file;
use crate::compose::lists::{
    refuse_bad_names, refuse_non_string, refuse_repeated, should_skip_list_layer, unique_key,
};
use crate::compose::merged_files::RawService;
use crate::compose::project::NetworkAttachment;
use crate::compose::project_loader::ProjectLoader;
use crate::compose::values::InterpolatedFile;
use crate::hash::{HashMap, HashSet};
use crate::text::Text;
use crate::yaml::NodeId;

/// Returns the networks in a service's `networks` and, in the same order, their names with the location where each first appears.
pub(in crate::compose) fn read_network_attachments(
    loader: &mut ProjectLoader<'_, '_>,
    service_name: &str,
    service: &RawService,
) -> (Vec<NetworkAttachment>, Vec<Text>) {
    if !service.has_field(Field::Networks) {
        return (Vec::new(), Vec::new());
    }

    let mut merged = MergedAttachments::default();
    let mut layers_read = 0;
    for layer in service.layers_of(Field::Networks) {
        let values = loader.interpolated_file(layer.value.file, layer.value.scope);
        if layer.is_reset() {
            merged.pending_resets.extend(values.tree().str(layer.key).map(str::to_owned));
            continue;
        }
        if !merged.pending_resets.is_empty() {
            merged.apply_pending_resets();
            merged.rebuild_indexes();
        }
        if should_skip_list_layer(loader, &values, service, layer, service_name, layers_read) {
            continue;
        }
        layers_read += 1;

        let entries = read_entries(loader, &values, layer.value.node, service_name);
        let names = entries.iter().map(|entry| &entry.name);
        let is_only_layer = service.layers_of(Field::Networks).nth(1).is_none();
        if values.tree().is_sequence(layer.value.node)
            && is_only_layer
            && !is_base_in_other_file(service, layer)
        {
            refuse_repeated(loader, names.clone(), service_name, Field::Networks);
        }
        refuse_bad_names(loader, service, layer, names, service_name);

        for entry in entries {
            merged.add(&values, entry);
        }
    }

    merged.apply_pending_resets();
    (merged.attachments, merged.names)
}

/// One network in one layer of `networks`.
struct NetworkEntry {
    name: Text,
    /// The value with `aliases` and the like, if the layer is a mapping.
    settings: Option<NodeId>,
}

/// Returns the entries of the mapping, list or single string at `node`, and reports list items that are not strings.
fn read_entries(
    loader: &mut ProjectLoader<'_, '_>,
    values: &InterpolatedFile,
    node: NodeId,
    service_name: &str,
) -> Vec<NetworkEntry> {
    let tree = values.tree();
    let mut entries = Vec::new();
    if tree.is_mapping(node) && !values.is_template(node) {
        for entry in tree.entries(node) {
            entries
                .extend(tree.text(entry.key).map(|name| NetworkEntry { name, settings: Some(entry.value) }));
        }
    } else if tree.is_sequence(node) {
        for item in tree.items(node) {
            match values.string(*item) {
                Some(name) => entries.push(NetworkEntry { name, settings: None }),
                None => refuse_non_string(loader, values, *item, service_name, Field::Networks),
            }
        }
    } else if let Some(name) = values.string(node) {
        entries.push(NetworkEntry { name, settings: None });
    }
    entries
}

/// The networks of the layers that have been read so far.
#[derive(Default)]
struct MergedAttachments {
    attachments: Vec<NetworkAttachment>,
    /// The name of each attachment, with the location where it first appears.
    names: Vec<Text>,
    index_by_name: HashMap<String, usize>,
    /// The position of each alias among those of its network, by [`alias_key`].
    alias_positions: HashMap<String, usize>,
    /// The names of the networks that a `!reset` or `!override` removes. Consecutive resets are applied in one pass.
    pending_resets: HashSet<String>,
}

impl MergedAttachments {
    /// Adds the network of `entry` if it is new, and merges its `aliases` and `ipv4_address` into the earlier ones.
    fn add(&mut self, values: &InterpolatedFile, entry: NetworkEntry) {
        let NetworkEntry { name, settings } = entry;
        let index = *self.index_by_name.entry(name.as_str().to_owned()).or_insert(self.attachments.len());
        if index == self.attachments.len() {
            let attachment =
                NetworkAttachment { name: name.as_str().to_owned(), aliases: Vec::new(), address: None };
            self.attachments.push(attachment);
            self.names.push(name);
        }
        let (Some(attachment), Some(settings)) = (self.attachments.get_mut(index), settings) else { return };

        let tree = values.tree();
        let aliases = tree.get(settings, "aliases").map(|entry| tree.items(entry.value)).unwrap_or_default();
        for alias in aliases.iter().filter_map(|item| values.string(*item)) {
            let position =
                *self.alias_positions.entry(alias_key(index, &alias)).or_insert(attachment.aliases.len());
            match attachment.aliases.get_mut(position) {
                Some(earlier) => *earlier = alias,
                None => attachment.aliases.push(alias),
            }
        }

        if let Some(address) = tree.get(settings, "ipv4_address").and_then(|entry| values.string(entry.value))
        {
            attachment.address = if address.as_str().is_empty() { None } else { Some(address) };
        }
    }

    /// Removes the networks that were reset. Call [`MergedAttachments::rebuild_indexes`] before adding more.
    fn apply_pending_resets(&mut self) {
        self.attachments.retain(|attachment| !self.pending_resets.contains(&attachment.name));
        self.names.retain(|name| !self.pending_resets.contains(name.as_str()));
        self.pending_resets.clear();
    }

    fn rebuild_indexes(&mut self) {
        self.index_by_name.clear();
        self.alias_positions.clear();
        for (index, attachment) in self.attachments.iter().enumerate() {
            self.index_by_name.insert(attachment.name.clone(), index);
            for (position, alias) in attachment.aliases.iter().enumerate() {
                self.alias_positions.insert(alias_key(index, alias), position);
            }
        }
    }
}

/// Returns the key under which an alias replaces an earlier alias of the same network.
fn alias_key(network_index: usize, alias: &Text) -> String {
    format!("{network_index} {}", unique_key(alias.as_str()))
}

//! Reads a service's `extra_hosts`, merged from all files that set it (compose-go `types/hostList.go`).
//!
//! The field is a list of `name=address` or `name:address`, with several addresses separated by commas, or a mapping from
//! each name to an address or a list of addresses.

use crate::compose::field::Field;
use crate::compose::lists::{refuse_non_string, should_skip_list_layer};
use crate::compose::merged_files::{FieldLayer, RawService};
use crate::compose::project_loader::ProjectLoader;
use crate::compose::schema;
use crate::compose::values::InterpolatedFile;
use crate::hash::HashSet;
use crate::source::Span;
use crate::text::{Slice, Text};
use crate::yaml::{MappingEntry, NodeId, ScalarType};

const NO_ADDRESS: &str = "a host in `extra_hosts` has no address";

/// Returns the `extra_hosts` of a service as pairs of a host name and an address.
pub(in crate::compose) fn read_extra_hosts(
    loader: &mut ProjectLoader<'_, '_>,
    service_name: &str,
    service: &RawService,
) -> Vec<(Text, Text)> {
    let mut reader = ExtraHostsReader {
        loader,
        service_name,
        has_several_layers: service.value_layers(Field::ExtraHosts).nth(1).is_some(),
        layers_read: 0,
        merges_to_null: true,
        known_entries: HashSet::default(),
        hosts: Vec::new(),
    };
    for layer in service.value_layers(Field::ExtraHosts) {
        reader.read_layer(service, layer);
    }

    if reader.has_several_layers
        && reader.layers_read > 0
        && reader.merges_to_null
        && let Some(last) = service.layers_of(Field::ExtraHosts).last()
    {
        let span = reader.loader.interpolated_file(last.value.file, last.value.scope).span(last.key);
        reader.refuse(span, "`extra_hosts` is empty in several places");
    }
    reader.hosts
}

struct ExtraHostsReader<'s, 'r, 'a> {
    loader: &'s mut ProjectLoader<'r, 'a>,
    service_name: &'s str,
    has_several_layers: bool,
    /// The number of layers that were not skipped, including the current one.
    layers_read: usize,
    /// Whether the layers so far are an empty mapping, followed only by empty mappings and lists. Compose merges these to null,
    /// which it then rejects (`override/merge.go`, `convertIntoSequence`).
    merges_to_null: bool,
    /// The entries so far, in the form of a list item. Later layers skip them (`override/merge.go`, `appendWithoutDuplicates`).
    known_entries: HashSet<String>,
    hosts: Vec<(Text, Text)>,
}

impl ExtraHostsReader<'_, '_, '_> {
    fn read_layer(&mut self, service: &RawService, layer: &FieldLayer) {
        let values = self.loader.interpolated_file(layer.value.file, layer.value.scope);
        if should_skip_list_layer(self.loader, &values, service, layer, self.service_name, self.layers_read) {
            return;
        }
        self.layers_read += 1;

        let (tree, node) = (values.tree(), layer.value.node);
        let is_later_layer = self.layers_read > 1;
        let entries = tree.entries(node);
        // On top of an earlier layer, `extra_hosts: "db:10.0.0.1"` is a list of one item.
        let is_single_item = is_later_layer && values.string(node).is_some();
        let items = if is_single_item { std::slice::from_ref(&node) } else { tree.items(node) };

        let is_empty_mapping = tree.is_mapping(node) && entries.is_empty();
        let is_empty_list = tree.is_sequence(node) && items.is_empty();
        self.merges_to_null &= is_empty_mapping || (is_later_layer && is_empty_list);

        for entry in &entries {
            self.read_mapping_entry(&values, entry);
        }
        for item in items {
            self.read_list_item(&values, *item);
        }
    }

    /// Reads `db: 10.0.0.1` or `db: [10.0.0.1, 10.0.0.2]`.
    fn read_mapping_entry(&mut self, values: &InterpolatedFile, entry: &MappingEntry) {
        let Some(host) = values.tree().text(entry.key) else { return };
        if !self.loader.is_partly_merged() {
            if !self.has_several_layers && !schema::is_host_name(host.as_str()) {
                self.refuse(host.span(), format!("`{host}` is not a valid host name"));
            }
            if self.has_several_layers && values.is_null(entry.value) {
                self.refuse(host.span(), NO_ADDRESS);
            }
        }

        for &node in values.tree().items_or_self(&entry.value) {
            // Merging converts all values to strings.
            let address = if self.has_several_layers { values.text(node) } else { values.string(node) };
            if let Some(address) = address
                && self.register_entry(format!("{host}={address}"))
            {
                self.add_host(host.slice(), address.slice());
            }
        }
    }

    /// Reads `db=10.0.0.1,10.0.0.2` or `db:10.0.0.1`.
    fn read_list_item(&mut self, values: &InterpolatedFile, item: NodeId) {
        // Compose converts a YAML timestamp to a string.
        let is_timestamp = values.scalar_type(item) == Some(ScalarType::Timestamp);
        let text = if is_timestamp { values.text(item) } else { values.string(item) };
        let Some(text) = text else {
            refuse_non_string(self.loader, values, item, self.service_name, Field::ExtraHosts);
            return;
        };
        if !self.register_entry(text.as_str().to_owned()) {
            return;
        }

        let is_fully_merged = !self.loader.is_partly_merged();
        let written = text.slice();
        let Some((host, addresses)) = written.split_once(b'=').or_else(|| written.split_once(b':')) else {
            if is_fully_merged && !written.has_hole() {
                self.refuse(text.span(), NO_ADDRESS);
            }
            return;
        };
        if is_fully_merged && !schema::is_host_name(host.as_str()) {
            self.refuse(text.span(), "an address in `extra_hosts` has no host name");
            return;
        }
        for address in addresses.split(b',') {
            self.add_host(host, address);
        }
    }

    /// Records `entry`, and returns `false` if merging skips it as a duplicate. The first layer keeps its duplicates.
    fn register_entry(&mut self, entry: String) -> bool {
        let is_new = self.known_entries.insert(entry);
        is_new || self.layers_read == 1
    }

    /// Adds a host, without the brackets around an address such as `[::1]`.
    fn add_host(&mut self, host: Slice<'_>, address: Slice<'_>) {
        let unbracketed = address.as_str().strip_prefix('[').and_then(|rest| rest.strip_suffix(']'));
        let address = unbracketed.map_or(address, |inner| address.range(1..1 + inner.len()));
        self.hosts.push((host.to_text(), address.to_text()));
    }

    fn refuse(&mut self, span: Span, message: impl Into<String>) {
        self.loader.problems.refuse(span, Some(self.service_name), message);
    }
}

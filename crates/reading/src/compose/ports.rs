//! Reads a service's `ports`, merged from all of its *layers*: the documents and extended services that set the field.

use std::net::IpAddr;

use super::canonical;
use super::field::Field;
use super::layers::{extending_service_has_value, is_merged_in_short_form, starts_new_include};
use super::lists::should_skip_list_layer;
use super::merge_identity::deduplicate_by_key;
use super::merged_files::{FieldLayer, RawService};
use super::port_entry::{PortEntry, PortItem, expand_and_deduplicate};
use super::port_syntax::{self, ParsedPort};
use super::project_loader::{MAIN_SCOPE, MergeStage, ProjectLoader};
use super::repeated_ports::{IncludeDefaults, refuse_repeated_ports};
use super::values::InterpolatedFile;
use crate::container::PortMapping;
use crate::hash::HashSet;
use crate::source::Span;

/// The limit for the ports on the fast path, which compares each with all others.
const MAX_FAST_PATH_PORTS: usize = 16;

/// Returns the merged `ports` of a service.
///
/// A port replaces an earlier one with the same key, and takes its position.
pub(super) fn read(
    loader: &mut ProjectLoader<'_, '_>,
    service_name: &str,
    service: &RawService,
) -> MergedPorts {
    read_without_merging(loader, service)
        .unwrap_or_else(|| PortMerger::new(loader, service_name, service).merge_layers())
}

/// The ports of one service.
#[derive(Default)]
pub(super) struct MergedPorts {
    pub(super) ports: Vec<PortMapping>,
    /// Whether a port may be missing, for example because an entry is invalid or has an unknown part.
    pub(super) is_incomplete: bool,
    /// The location of the last `ports` key.
    pub(super) key_span: Option<Span>,
}

/// The fast path for nearly all services: a single layer with a few valid, distinct ports in the short form. Returns `None`
/// for anything else.
fn read_without_merging(loader: &mut ProjectLoader<'_, '_>, service: &RawService) -> Option<MergedPorts> {
    let mut layers = service.layers_of(Field::Ports);
    let layer = layers.next()?;
    if layer.is_reset() || layers.next().is_some() {
        return None;
    }
    let values = loader.interpolated_file(layer.value.file, layer.value.scope);
    let items = values.tree().items(layer.value.node);
    if items.is_empty() || items.len() > MAX_FAST_PATH_PORTS {
        return None;
    }

    let mut ports: Vec<PortMapping> = Vec::with_capacity(items.len());
    for item in items {
        let ParsedPort::Ports { mappings, .. } = port_syntax::parse_port_entry(&values, *item) else {
            return None;
        };
        for port in mappings {
            if port.long_form.is_some()
                || ports.len() > MAX_FAST_PATH_PORTS
                || ports.iter().any(|earlier| may_have_same_key(earlier, &port))
            {
                return None;
            }
            ports.push(port);
        }
    }

    if !loader.spend_entries(&values, layer.value.node) {
        return Some(MergedPorts::default());
    }
    Some(MergedPorts { ports, is_incomplete: false, key_span: Some(values.tree().span(layer.key)) })
}

/// Returns `false` if the merge keys of two ports in the short form certainly differ.
fn may_have_same_key(a: &PortMapping, b: &PortMapping) -> bool {
    a.target == b.target && a.published == b.published && a.protocol == b.protocol
}

/// Merges the layers of `ports` with the same steps as Compose, since they decide which duplicates are removed or rejected.
struct PortMerger<'s, 'r, 'a> {
    loader: &'s mut ProjectLoader<'r, 'a>,
    service_name: &'s str,
    service: &'s RawService,
    has_several_layers: bool,
    /// The number of layers that were not skipped, including the current one.
    layers_read: usize,
    entries: Vec<PortEntry>,
    /// The values of the entries so far. Later layers skip them (`override/merge.go`, `appendWithoutDuplicates`).
    known_values: HashSet<String>,
    /// Whether the last layer was from an extended service, and the layer of the extending service is still to come.
    awaits_extending_service: bool,
    is_incomplete: bool,
    key_span: Option<Span>,
}

impl<'s, 'r, 'a> PortMerger<'s, 'r, 'a> {
    fn new(loader: &'s mut ProjectLoader<'r, 'a>, service_name: &'s str, service: &'s RawService) -> Self {
        PortMerger {
            loader,
            service_name,
            service,
            has_several_layers: service.layers_of(Field::Ports).nth(1).is_some(),
            layers_read: 0,
            entries: Vec::new(),
            known_values: HashSet::default(),
            awaits_extending_service: false,
            is_incomplete: false,
            key_span: None,
        }
    }

    fn merge_layers(mut self) -> MergedPorts {
        for layer in self.service.value_layers(Field::Ports) {
            let values = self.loader.interpolated_file(layer.value.file, layer.value.scope);
            if should_skip_list_layer(
                self.loader,
                &values,
                self.service,
                layer,
                self.service_name,
                self.layers_read,
            ) {
                continue;
            }
            self.layers_read += 1;
            self.key_span = Some(values.tree().span(layer.key));
            self.is_incomplete |= !values.tree().is_sequence(layer.value.node);
            self.merge_layer(&values, layer);
        }

        if self.loader.stage != MergeStage::Document {
            self.check_host_addresses();
        }
        // The ports of an include are validated again with their defaults, but only as part of the including file.
        if self.loader.stage != MergeStage::Included && self.has_only_included_entries() {
            refuse_repeated_ports(self.loader, self.service_name, &self.entries, IncludeDefaults::Added);
        }

        let ports = self.entries.into_iter().map(|entry| entry.port).collect();
        MergedPorts { ports, is_incomplete: self.is_incomplete, key_span: self.key_span }
    }

    fn merge_layer(&mut self, values: &InterpolatedFile, layer: &FieldLayer) {
        let is_included = is_from_include(layer);
        let starts_include = starts_new_include(self.loader, self.service, layer);
        let is_on_top_of_includes = !is_included && self.has_only_included_entries();

        // Any include that the earlier entries came from ends before this layer.
        if !is_included || starts_include {
            self.entries.iter_mut().for_each(PortEntry::finish_include);
        }
        if !self.awaits_extending_service {
            self.known_values =
                self.entries.iter().filter_map(|entry| entry.identity.value.clone()).collect();
        }

        let mut new_entries = self.parse_layer(values, layer);
        let is_expanded_base = layer.is_base && !is_merged_in_short_form(self.service, layer);
        if starts_include || is_expanded_base {
            new_entries = expand_and_deduplicate(new_entries);
        }
        if starts_include && is_included {
            new_entries.iter_mut().for_each(PortEntry::finish_include);
        }
        self.append_new(new_entries);

        // Compose validates a service only after it has been merged with its base.
        self.awaits_extending_service = extending_service_has_value(self.service, layer);
        if !self.awaits_extending_service {
            let defaults =
                if is_on_top_of_includes { IncludeDefaults::Added } else { IncludeDefaults::NotAdded };
            self.validate_and_expand(defaults);
        }
    }

    /// Parses the entries of one layer. Reports an invalid entry, unless a later one replaces it before Compose validates it.
    fn parse_layer(&mut self, values: &InterpolatedFile, layer: &FieldLayer) -> Vec<PortEntry> {
        let mut entries = Vec::new();
        // Only computed if an entry is invalid.
        let mut replaced_items = None;
        for &node in values.tree().items(layer.value.node) {
            match port_syntax::parse_port_entry(values, node) {
                ParsedPort::Ports { mappings, published_is_number } => {
                    let item = PortItem {
                        values,
                        node,
                        published_is_number,
                        is_included: is_from_include(layer),
                        is_compared_by_value: self.has_several_layers,
                    };
                    item.push_entries(mappings, &mut entries);
                }
                ParsedPort::Unknown => self.is_incomplete = true,
                ParsedPort::Refused(message) => {
                    self.is_incomplete = true;
                    let replaced_items = replaced_items.get_or_insert_with(|| {
                        canonical::overridden_entries(self.loader, self.service, layer)
                    });
                    if !values.file.is_template && !replaced_items.contains(&node) {
                        self.loader.problems.refuse(values.span(node), Some(self.service_name), message);
                    }
                }
            }
        }
        entries
    }

    /// Appends the entries whose value is new. The first layer keeps its duplicates, because it is not merged with anything.
    fn append_new(&mut self, new_entries: Vec<PortEntry>) {
        self.entries.reserve(new_entries.len());
        for entry in new_entries {
            let is_new = entry.identity.insert_value_into(&mut self.known_values);
            if is_new || self.layers_read == 1 {
                self.entries.push(entry);
            }
        }
    }

    /// Reports the duplicates that remain after merging, and then expands the entries to the long form.
    fn validate_and_expand(&mut self, defaults: IncludeDefaults) {
        let entries = deduplicate_by_key(std::mem::take(&mut self.entries), |entry| &entry.identity.key);
        refuse_repeated_ports(self.loader, self.service_name, &entries, defaults);
        self.entries = expand_and_deduplicate(entries);
    }

    /// Reports an invalid `host_ip` in a long form, which Compose checks once all documents are merged
    /// (`validation/validation.go`, `checkIPAddress`).
    fn check_host_addresses(&mut self) {
        for entry in &self.entries {
            if entry.port.long_form.is_some()
                && let Some(host) = &entry.port.host_ip
                && host.parse::<IpAddr>().is_err()
            {
                let message = format!("`{host}` is not an IP address");
                self.loader.problems.refuse(entry.span, Some(self.service_name), message);
            }
        }
    }

    fn has_only_included_entries(&self) -> bool {
        self.entries.iter().all(|entry| entry.is_included)
    }
}

/// Returns `true` if `layer` is in an included file, and did not come through `extends`.
fn is_from_include(layer: &FieldLayer) -> bool {
    layer.value.scope != MAIN_SCOPE && !layer.is_base
}

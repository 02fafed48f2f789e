//! Resolves `extends`, with which a service inherits from a base service in the same file or in another one.
//!
//! This follows compose-go (`loader/extends.go`). Without `file`, the base is looked up in the same document and its includes.

mod extended_file;
mod target;

pub(super) use target::{looks_like_file_path, outdented_service_key};

use std::rc::Rc;

use target::ExtendsTarget;

use super::field::Field;
use super::merged_files::{
    ExtendsState, FieldLayer, MergedFiles, RawService, ScopedNode, TagReset, apply_reset_to_layers,
};
use super::project_loader::ProjectLoader;
use super::values::InterpolatedFile;
use crate::gap::{GapCause, InputGap};
use crate::hash::HashMap;
use crate::source::Span;
use crate::text::Text;
use crate::yaml::NodeId;

/// The maximum length of a chain of `extends`. Real chains have about three links.
const MAX_CHAIN_LENGTH: u32 = 32;
const CHAIN_TOO_LONG: &str = "more than 32 services extend one another in a chain";

/// The fields and entries that `!reset` and `!override` tags remove, by the name of the service that has the tags.
type ResetsByService<'r> = HashMap<&'r str, Vec<&'r TagReset>>;

/// Identifies a service among the files that the loader has read.
#[derive(Clone, Copy)]
struct ServiceIndex {
    /// The index of the service's [`MergedFiles`] in the loader.
    source: usize,
    /// The position of the service in those files.
    position: usize,
}

/// What a service inherits from its base.
struct Inheritance {
    layers: Vec<FieldLayer>,
    /// The number of `extends` from the inheriting service to the end of the chain.
    chain_length: u32,
    /// Whether a base further along the chain is not available.
    has_missing_base: bool,
    /// The `file` of an `extends` further along the chain that could not be followed.
    unread_base: Option<Span>,
}

impl ProjectLoader<'_, '_> {
    /// Resolves `extends` in each service of a `document`, whose tags remove the inherited values in `resets`.
    pub(super) fn resolve_extends(&mut self, document: &mut MergedFiles, resets: &[TagReset]) {
        if !document.services.iter().any(|(_, service)| service.has_field(Field::Extends)) {
            return;
        }

        // The document is moved into the loader, so that its services are indexed like those of extended files.
        let service_count = document.services.slot_count();
        let source = self.extends_sources.len();
        self.extends_sources.push(std::mem::take(document));

        let resets = group_by_service(resets);
        for position in 0..service_count {
            self.extend_service(ServiceIndex { source, position }, 0, &resets);
        }

        // The slot stays, so that the indexes of the files read in the meantime remain valid for later documents.
        if let Some(resolved) = self.extends_sources.get_mut(source) {
            std::mem::swap(resolved, document);
        }
    }

    fn indexed_service(&self, index: ServiceIndex) -> Option<&RawService> {
        self.extends_sources.get(index.source)?.services.get_by_index(index.position)
    }

    fn indexed_service_mut(&mut self, index: ServiceIndex) -> Option<&mut RawService> {
        self.extends_sources.get_mut(index.source)?.services.get_by_index_mut(index.position)
    }

    /// Returns the last value of the service's `extends` field.
    fn extends_value(&self, index: ServiceIndex) -> Option<ScopedNode> {
        Some(self.indexed_service(index)?.layers_of(Field::Extends).last()?.value)
    }

    /// Replaces the `extends` field of a service with the layers of its base. `depth` counts the `extends` that led to the service.
    fn extend_service(&mut self, index: ServiceIndex, depth: u32, resets: &ResetsByService<'_>) {
        match self.indexed_service_mut(index) {
            Some(service) if service.extends_state == ExtendsState::Unresolved => {
                service.extends_state = ExtendsState::Resolving
            }
            _ => return,
        }

        let inheritance = self.resolve_inheritance(index, depth, resets);
        let file_span = self.extends_file_span(index);
        let Some(service) = self.indexed_service_mut(index) else { return };

        if let Some(inheritance) = inheritance {
            let own_layers = std::mem::replace(&mut service.layers, inheritance.layers);
            service.append_layers(&own_layers);
            service.extends_depth = inheritance.chain_length;
            service.may_lack_fields = inheritance.has_missing_base;
            service.unread_base = inheritance.unread_base;
        } else {
            service.may_lack_fields = service.has_field(Field::Extends);
            service.unread_base = file_span;
        }
        service.layers.retain(|layer| layer.field != Field::Extends);
        service.extends_state = ExtendsState::Resolved;
    }

    /// Returns the location of the path in the service's `extends.file`.
    fn extends_file_span(&mut self, index: ServiceIndex) -> Option<Span> {
        let extends = self.extends_value(index)?;
        let values = self.interpolated_file(extends.file, extends.scope);
        let file = values.tree().get(extends.node, "file")?;
        Some(values.string(file.value)?.span())
    }

    /// Returns what a service inherits. Returns `None` if it has no `extends`, or after reporting why its base is not available.
    fn resolve_inheritance(
        &mut self,
        index: ServiceIndex,
        depth: u32,
        resets: &ResetsByService<'_>,
    ) -> Option<Inheritance> {
        let extends = self.extends_value(index)?;
        let values = self.interpolated_file(extends.file, extends.scope);
        let span = values.span(extends.node);
        let target = ExtendsTarget::read(&values, extends.node, &mut self.problems)?;
        if depth >= MAX_CHAIN_LENGTH {
            self.report_chain_too_long(span);
            return None;
        }

        let base_source = match &target.file {
            Some(file) => extended_file::load_extended_file(self, file, extends.scope)?,
            None => index.source,
        };
        let base = self.find_base(&values, extends.node, &target.service, base_source)?;

        if base.source == index.source {
            self.extend_service(base, depth + 1, resets);
        } else {
            // In another file, the tags of that file's last document apply to what the base inherits.
            let file_resets = self.extended_resets.get(&base.source).map_or_else(Rc::default, Rc::clone);
            self.extend_service(base, depth + 1, &group_by_service(&file_resets));
        }

        let is_in_extended_file =
            self.source_index_by_extended_file.values().any(|source| *source == base.source);
        if is_in_extended_file {
            let base_key = self.indexed_service(base)?.key;
            extended_file::report_unknown_keys(self, base_key, target.service.as_str());
        }

        let mut inheritance = self.inherit_from(base, span)?;
        self.remove_reset_layers(index, &mut inheritance.layers, resets);
        Some(inheritance)
    }

    /// Looks up the service that `extends` names in the file or document with the index `source`, and records it as a base.
    /// Reports a service that is unknown, is missing, or would close a cycle.
    fn find_base(
        &mut self,
        values: &InterpolatedFile,
        extends: NodeId,
        base_name: &Text,
        source: usize,
    ) -> Option<ServiceIndex> {
        let span = values.span(extends);
        let Some(name) = base_name.known_str() else {
            let reason = "the name of the service in `extends` is unknown";
            self.problems.add_gap(Some(InputGap::new(span, GapCause::Placeholder, reason)));
            return None;
        };

        let Some(position) = self.extends_sources.get(source).and_then(|files| files.services.position(name))
        else {
            let message = if looks_like_file_path(values.tree(), extends) {
                format!("`extends: {name}` names a service, not a file; put `file` and `service` below it")
            } else {
                format!("the service `{name}` in `extends` does not exist")
            };
            self.problems.refuse(base_name.span(), None, message);
            return None;
        };

        let index = ServiceIndex { source, position };
        let base = self.indexed_service(index)?;
        if base.extends_state == ExtendsState::Resolving {
            self.problems.refuse(span, None, "this service extends itself, directly or through others");
            return None;
        }
        self.extended_services.insert((base.key.file, name.to_owned()));
        Some(index)
    }

    /// Copies the layers of a `base` whose own `extends` is resolved. A chain that is too long is reported at `extends_span`.
    fn inherit_from(&mut self, base: ServiceIndex, extends_span: Span) -> Option<Inheritance> {
        let base = self.indexed_service(base)?;
        let chain_length = base.extends_depth + 1;
        if chain_length > MAX_CHAIN_LENGTH {
            self.report_chain_too_long(extends_span);
            return None;
        }

        // The copies get their document numbers when the inheriting document is merged.
        let layers = base
            .layers
            .iter()
            .map(|layer| FieldLayer { is_base: true, document: 0, main_document: 0, ..*layer })
            .collect();
        Some(Inheritance {
            layers,
            chain_length,
            has_missing_base: base.may_lack_fields,
            unread_base: base.unread_base,
        })
    }

    /// Removes from the `inherited` layers what the tags of the service at `index` reset.
    fn remove_reset_layers(
        &mut self,
        index: ServiceIndex,
        inherited: &mut Vec<FieldLayer>,
        resets: &ResetsByService<'_>,
    ) {
        let Some(key) = self.indexed_service(index).map(|service| service.key) else { return };
        let values = self.interpolated_file(key.file, key.scope);
        let name = values.tree().str(key.node).unwrap_or("");
        for reset in resets.get(name).into_iter().flatten() {
            apply_reset_to_layers(inherited, reset);
        }
    }

    fn report_chain_too_long(&mut self, span: Span) {
        self.problems.add_gap(Some(InputGap::new(span, GapCause::TooManyFiles, CHAIN_TOO_LONG)));
    }
}

fn group_by_service(resets: &[TagReset]) -> ResetsByService<'_> {
    let mut by_service = ResetsByService::default();
    for reset in resets {
        if let TagReset::Field(service, _) | TagReset::Entry(service, _) = reset {
            by_service.entry(service).or_default().push(reset);
        }
    }
    by_service
}

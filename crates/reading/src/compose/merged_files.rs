//! Merged compose files before their values are read: which YAML nodes set which field of which service.
//!
//! Compose merges YAML trees, but kraftlint copies no values. For each field, a service keeps its *layers*: the places that set
//! the field, in merge order (includes, `extends`, later documents, later files). The `service` module reads them by the rules of
//! that field. The cost of a merge therefore depends on the number of fields, not on their size.

use super::field::Field;
use super::named::NamedItems;
use crate::source::{FileId, Span};
use crate::yaml::NodeId;

/// Merged compose files whose fields have not been read yet.
#[derive(Debug, Clone, Default)]
pub(super) struct MergedFiles {
    pub(super) services: NamedItems<RawService>,
    pub(super) networks: NamedItems<RawResource>,
    pub(super) volumes: NamedItems<RawResource>,
    pub(super) configs: NamedItems<RawResource>,
    pub(super) secrets: NamedItems<RawResource>,
    pub(super) models: NamedItems<RawResource>,
}

impl MergedFiles {
    /// Returns the sections other than `services`, each with the word for one of its items.
    pub(super) fn resources(&self) -> [(TopLevelSection, &'static str, &NamedItems<RawResource>); 5] {
        [
            (TopLevelSection::Networks, "network", &self.networks),
            (TopLevelSection::Volumes, "volume", &self.volumes),
            (TopLevelSection::Configs, "config", &self.configs),
            (TopLevelSection::Secrets, "secret", &self.secrets),
            (TopLevelSection::Models, "model", &self.models),
        ]
    }

    /// Returns the items of `section`. Callers handle `services` themselves, whose items have another type.
    pub(super) fn resources_mut(&mut self, section: TopLevelSection) -> &mut NamedItems<RawResource> {
        match section {
            TopLevelSection::Services | TopLevelSection::Networks => &mut self.networks,
            TopLevelSection::Volumes => &mut self.volumes,
            TopLevelSection::Configs => &mut self.configs,
            TopLevelSection::Secrets => &mut self.secrets,
            TopLevelSection::Models => &mut self.models,
        }
    }

    /// Merges `later` into `self`, so that the values of `later` take precedence.
    pub(super) fn merge_later(&mut self, later: MergedFiles) {
        // The first document needs no merging. The result must equal that of the loop below, which skips removed items
        // and starts each service with its `extends` unresolved.
        if self.is_empty() && !later.has_removed_items() {
            *self = later;
            for service in self.services.values_mut() {
                service.extends_state = ExtendsState::Unresolved;
                service.extends_depth = 0;
            }
            return;
        }

        for (name, service) in later.services.iter() {
            let without_layers = || RawService {
                is_null: service.is_null,
                may_lack_fields: service.may_lack_fields,
                unread_base: service.unread_base,
                ..RawService::new(service.key)
            };
            if let Some(merged) = self.services.get_or_insert_with(name, without_layers) {
                merged.append_layers(&service.layers);
            }
        }
        self.merge_resources(&later, |layers, later_layers| layers.extend_from_slice(later_layers));
    }

    /// Merges `earlier` into `self`, so that the values of `self` take precedence.
    pub(super) fn merge_earlier(&mut self, earlier: &MergedFiles) {
        for (name, service) in earlier.services.iter() {
            if let Some(merged) = self.services.get_or_insert_with(name, || RawService::new(service.key)) {
                merged.is_null &= service.is_null;
                merged.layers.splice(0..0, service.layers.iter().copied());
            }
        }
        self.merge_resources(earlier, |layers, earlier_layers| {
            layers.splice(0..0, earlier_layers.iter().copied());
        });
    }

    /// Removes what a later document marks with `!reset` or `!override` (compose-go `loader/reset.go`, `Apply`).
    pub(super) fn apply_resets(&mut self, resets: &[TagReset]) {
        for reset in resets {
            match reset {
                TagReset::Section(TopLevelSection::Services) => self.services.clear(),
                TagReset::Section(section) => self.resources_mut(*section).clear(),
                TagReset::Item(TopLevelSection::Services, name) => self.services.remove(name),
                TagReset::Item(section, name) => self.resources_mut(*section).remove(name),
                TagReset::Field(name, _) | TagReset::Entry(name, _) => {
                    if let Some(service) = self.services.get_mut(name) {
                        apply_reset_to_layers(&mut service.layers, reset);
                    }
                }
            }
        }
    }

    fn is_empty(&self) -> bool {
        self.services.slot_count() == 0
            && self.resources().iter().all(|(_, _, items)| items.slot_count() == 0)
    }

    fn has_removed_items(&self) -> bool {
        self.services.has_removed_items()
            || self.resources().iter().any(|(_, _, items)| items.has_removed_items())
    }

    /// Adds the resources of `other`. For each, `add_layers` gets the layers in `self` and those in `other`.
    fn merge_resources(
        &mut self,
        other: &MergedFiles,
        add_layers: impl Fn(&mut Vec<ScopedNode>, &[ScopedNode]),
    ) {
        for (section, _, resources) in other.resources() {
            for (name, resource) in resources.iter() {
                let without_layers = || RawResource { key: resource.key, layers: Vec::new() };
                if let Some(merged) = self.resources_mut(section).get_or_insert_with(name, without_layers) {
                    add_layers(&mut merged.layers, &resource.layers);
                }
            }
        }
    }
}

/// A top-level section with named items.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(super) enum TopLevelSection {
    Services,
    Networks,
    Volumes,
    Configs,
    Secrets,
    Models,
}

impl TopLevelSection {
    pub(super) fn from_key(key: &str) -> Option<TopLevelSection> {
        Some(match key {
            "services" => TopLevelSection::Services,
            "networks" => TopLevelSection::Networks,
            "volumes" => TopLevelSection::Volumes,
            "configs" => TopLevelSection::Configs,
            "secrets" => TopLevelSection::Secrets,
            "models" => TopLevelSection::Models,
            _ => return None,
        })
    }
}

/// A service whose fields have not been read yet.
#[derive(Debug, Clone)]
pub(super) struct RawService {
    /// The service's key in `services`, where it is first defined.
    pub(super) key: ScopedNode,
    /// The layers of all fields, in merge order.
    pub(super) layers: Vec<FieldLayer>,
    pub(super) extends_state: ExtendsState,
    /// The length of the service's chain of `extends`.
    pub(super) extends_depth: u32,
    /// Whether the first definition has no value, as in `kafka:`. Compose accepts that in later definitions.
    pub(super) is_null: bool,
    /// Whether fields may be missing, for example because the extended service could not be read.
    pub(super) may_lack_fields: bool,
    /// The location of the `file` in an `extends` that could not be followed.
    pub(super) unread_base: Option<Span>,
}

impl RawService {
    /// Above this number of layers, merging drops those that have no effect. A long chain of `extends` would keep them all.
    const MAX_LAYERS_WITHOUT_PRUNING: usize = 64;

    /// Creates a service without any fields.
    pub(super) fn new(key: ScopedNode) -> RawService {
        RawService {
            key,
            layers: Vec::new(),
            extends_state: ExtendsState::Unresolved,
            extends_depth: 0,
            is_null: false,
            may_lack_fields: false,
            unread_base: None,
        }
    }

    /// Returns the layers of `field` in merge order, including those that only reset an entry.
    pub(super) fn layers_of(&self, field: Field) -> impl Iterator<Item = &FieldLayer> {
        self.layers.iter().filter(move |layer| layer.field == field)
    }

    /// Returns the layers of `field` in merge order, without those that only reset an entry.
    pub(super) fn value_layers(&self, field: Field) -> impl Iterator<Item = &FieldLayer> {
        self.layers_of(field).filter(|layer| !layer.is_reset())
    }

    /// Like [`RawService::value_layers`], for the [`Field::Other`] called `name`.
    pub(super) fn value_layers_by_name<'s>(
        &'s self,
        name: &'s str,
    ) -> impl DoubleEndedIterator<Item = &'s FieldLayer> {
        self.layers.iter().filter(move |layer| {
            !layer.is_reset() && matches!(layer.field, Field::Other(_)) && layer.field.name() == name
        })
    }

    /// Returns `true` if any layer sets `field`, even to null.
    pub(super) fn has_field(&self, field: Field) -> bool {
        self.value_layers(field).next().is_some()
    }

    /// Adds the `later` layers, which take precedence over the existing ones.
    pub(super) fn append_layers(&mut self, later: &[FieldLayer]) {
        if self.layers.len() > Self::MAX_LAYERS_WITHOUT_PRUNING {
            let is_set_later = |field: Field| later.iter().any(|layer| layer.field == field);
            self.layers.retain(|layer| !(layer.field.is_replaced_on_merge() && is_set_later(layer.field)));
        }
        self.layers.extend_from_slice(later);
    }
}

/// The progress in resolving a service's `extends`.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Default)]
pub(super) enum ExtendsState {
    #[default]
    Unresolved,
    Resolving,
    Resolved,
}

/// One place that sets a field of a service, such as the `ports` in an override file.
#[derive(Debug, Clone, Copy)]
pub(super) struct FieldLayer {
    pub(super) field: Field,
    /// The key of the field or, in a layer that resets an entry, the key of that entry.
    pub(super) key: NodeId,
    pub(super) value: ScopedNode,
    /// Whether the value is null. For most fields, that keeps the earlier value.
    pub(super) is_null: bool,
    /// If the layer only resets an entry of a mapping (`A: !reset null`), the number of earlier layers that lose the entry.
    pub(super) reset_layer_count: Option<u32>,
    /// Whether the layer came through `extends`. Compose merges it with the extending service before it validates either.
    pub(super) is_base: bool,
    /// The number of the layer's YAML document, counted from 1 across all files; 0 until the document is merged.
    pub(super) document: u32,
    /// The number of the document in a main file that has or includes the layer; 0 until that document is merged.
    pub(super) main_document: u32,
}

impl FieldLayer {
    /// Returns `true` if the layer only resets an entry of a mapping, and has no value to read.
    pub(super) fn is_reset(&self) -> bool {
        self.reset_layer_count.is_some()
    }

    /// Returns a number that a document shares with all of its includes. Compose merges these with each other first, and
    /// then merges the result into the earlier documents.
    pub(super) fn merge_group(&self) -> u32 {
        if self.main_document == 0 { self.document } else { self.main_document }
    }
}

/// A top-level network, volume, config, secret or model whose fields have not been read yet.
#[derive(Debug, Clone)]
pub(super) struct RawResource {
    /// The resource's key in its section, where it is first defined.
    pub(super) key: ScopedNode,
    /// The definitions of the resource, in merge order.
    pub(super) layers: Vec<ScopedNode>,
}

/// A YAML node, with the scope (folder and variables) in which it is interpolated.
#[derive(Debug, Clone, Copy)]
pub(super) struct ScopedNode {
    pub(super) file: FileId,
    pub(super) node: NodeId,
    /// The index of the scope in its project.
    pub(super) scope: u32,
}

/// What a `!reset` or `!override` tag removes from earlier documents.
#[derive(Debug, Clone)]
pub(super) enum TagReset {
    /// A whole section, as in `networks: !reset {}`.
    Section(TopLevelSection),
    /// The item with this name in a section.
    Item(TopLevelSection, Box<str>),
    /// A field of the service with this name.
    Field(Box<str>, Field),
    /// An entry of a mapping in the service with this name. The layer has the field and the key of the entry.
    Entry(Box<str>, FieldLayer),
}

/// Applies the reset of a field or of an entry to the `layers` of one service. Ignores other resets.
pub(super) fn apply_reset_to_layers(layers: &mut Vec<FieldLayer>, reset: &TagReset) {
    match reset {
        TagReset::Field(_, field) => layers.retain(|layer| layer.field != *field),
        TagReset::Entry(_, reset_layer) => {
            let count =
                layers.iter().filter(|layer| layer.field == reset_layer.field && !layer.is_reset()).count();
            if count > 0 {
                layers.push(FieldLayer { reset_layer_count: u32::try_from(count).ok(), ..*reset_layer });
            }
        }
        TagReset::Section(_) | TagReset::Item(..) => {}
    }
}

//! Compose files before their values are read: which node of which file contributes to which field of which
//! service.
//!
//! Compose merges trees. Here, nothing is copied: for each field, a service keeps the list of places that
//! contribute, in merge order (include, `extends`, later documents, later files), and `service` reads them by
//! the rules of that field. The cost of a merge therefore depends on the number of fields, not on their size.

use super::field::Field;
use super::named::NamedItems;
use crate::source::{FileId, Span};
use crate::yaml::NodeId;

/// A node of a file, read in a scope.
#[derive(Debug, Clone, Copy)]
pub(super) struct ScopedNode {
    pub(super) file: FileId,
    pub(super) node: NodeId,
    /// Index of the scope in its project.
    pub(super) scope: u32,
}

/// A place that contributes to a field.
#[derive(Debug, Clone, Copy)]
pub(super) struct FieldLayer {
    pub(super) field: Field,
    /// The key of the field; in a [`FieldLayer::drops`], the key of the removed entry.
    pub(super) key: NodeId,
    pub(super) at: ScopedNode,
    /// The value is null, which keeps the earlier value.
    pub(super) is_null: bool,
    /// The layer only removes an entry of a mapping (`A: !reset null`), from this many earlier places.
    pub(super) drops: Option<u32>,
    /// It came through `extends`, and so was merged with the service's own values before Compose validated
    /// either.
    pub(super) is_base: bool,
    /// The number of the document that it came with, in any file; 0 while that document is being merged.
    pub(super) document: u32,
    /// The same for the document of a main file, which may have brought it in through includes.
    pub(super) main: u32,
}

impl FieldLayer {
    /// What is merged first, before it goes on top of earlier documents: a document with all of its includes.
    pub(super) fn group(&self) -> u32 {
        if self.main == 0 { self.document } else { self.main }
    }
}

/// The progress in resolving a service's `extends`.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Default)]
pub(super) enum ExtendsState {
    #[default]
    New,
    Busy,
    Done,
}

/// A service whose fields have not been read yet.
#[derive(Debug, Clone)]
pub(super) struct RawService {
    /// Its key, at its first place.
    pub(super) key: ScopedNode,
    pub(super) layers: Vec<FieldLayer>,
    pub(super) state: ExtendsState,
    /// The length of its chain of `extends`.
    pub(super) links: u32,
    /// It has no value at its first place. At later places that does not matter.
    pub(super) is_null: bool,
    /// Its base is not available, so it is unclear what the service lacks.
    pub(super) is_cut: bool,
    /// The file in an `extends` that could not be followed.
    pub(super) unread_base: Option<Span>,
}

impl RawService {
    /// A service without any fields yet.
    pub(super) fn new(key: ScopedNode) -> RawService {
        RawService {
            key,
            layers: Vec::new(),
            state: ExtendsState::New,
            links: 0,
            is_null: false,
            is_cut: false,
            unread_base: None,
        }
    }

    /// The places of `field`, in order.
    pub(super) fn of(&self, field: Field) -> impl Iterator<Item = &FieldLayer> {
        self.layers.iter().filter(move |l| l.field == field)
    }

    /// The places of the field with that name, one of [`Field::Other`], in order, without those that were
    /// removed.
    pub(super) fn named<'s>(&'s self, name: &'s str) -> impl DoubleEndedIterator<Item = &'s FieldLayer> {
        let is_it = move |l: &&FieldLayer| {
            l.drops.is_none() && matches!(l.field, Field::Other(_)) && l.field.name() == name
        };
        self.layers.iter().filter(is_it)
    }

    /// True if `field` is set anywhere.
    pub(super) fn has(&self, field: Field) -> bool {
        self.of(field).any(|l| l.drops.is_none())
    }

    /// Merges `later` on top.
    pub(super) fn over(&mut self, later: &[FieldLayer]) {
        // Drops places that are replaced; otherwise chains of `extends` would keep them all.
        let replaced = |l: &FieldLayer| l.field.is_replaced() && later.iter().any(|n| n.field == l.field);
        if self.layers.len() > 64 {
            self.layers.retain(|l| !replaced(l));
        }
        self.layers.extend_from_slice(later);
    }
}

/// A network, volume, config or secret whose fields have not been read yet.
#[derive(Debug, Clone)]
pub(super) struct RawTop {
    pub(super) key: ScopedNode,
    pub(super) layers: Vec<ScopedNode>,
}

/// The top-level sections with named items.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(super) enum TopLevelSection {
    Services,
    Networks,
    Volumes,
    Configs,
    Secrets,
    Models,
}

impl MergedFiles {
    /// The sections besides `services`, with the word for one of their items.
    pub(super) fn resources(&self) -> [(TopLevelSection, &'static str, &NamedItems<RawTop>); 5] {
        [
            (TopLevelSection::Networks, "network", &self.networks),
            (TopLevelSection::Volumes, "volume", &self.volumes),
            (TopLevelSection::Configs, "config", &self.configs),
            (TopLevelSection::Secrets, "secret", &self.secrets),
            (TopLevelSection::Models, "model", &self.models),
        ]
    }
}

impl TopLevelSection {
    /// The section with that top-level key.
    pub(super) fn named(key: &str) -> Option<TopLevelSection> {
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

/// What one of Compose's tags removes from earlier documents.
#[derive(Debug, Clone)]
pub(super) enum TagReset {
    Section(TopLevelSection),
    Item(TopLevelSection, Box<str>),
    Field(Box<str>, Field),
    /// An entry of a mapping in a field, given by the layer.
    Entry(Box<str>, FieldLayer),
}

/// Merged compose files whose fields have not been read yet.
#[derive(Debug, Clone, Default)]
pub(super) struct MergedFiles {
    pub(super) services: NamedItems<RawService>,
    pub(super) networks: NamedItems<RawTop>,
    pub(super) volumes: NamedItems<RawTop>,
    pub(super) configs: NamedItems<RawTop>,
    pub(super) secrets: NamedItems<RawTop>,
    pub(super) models: NamedItems<RawTop>,
}

impl MergedFiles {
    /// A section other than `services`.
    pub(super) fn top(&mut self, section: TopLevelSection) -> &mut NamedItems<RawTop> {
        match section {
            TopLevelSection::Services | TopLevelSection::Networks => &mut self.networks,
            TopLevelSection::Volumes => &mut self.volumes,
            TopLevelSection::Configs => &mut self.configs,
            TopLevelSection::Secrets => &mut self.secrets,
            TopLevelSection::Models => &mut self.models,
        }
    }

    /// Merges `later` on top: it overrides the values of this model.
    pub(super) fn over(&mut self, later: MergedFiles) {
        if self.is_empty() && later.is_complete() {
            *self = later;
            for service in self.services.each() {
                (service.state, service.links) = (ExtendsState::New, 0);
            }
            return;
        }
        for (name, service) in later.services.iter() {
            let new = || RawService {
                is_null: service.is_null,
                is_cut: service.is_cut,
                unread_base: service.unread_base,
                ..RawService::new(service.key)
            };
            if let Some(mine) = self.services.entry(name, new) {
                mine.over(&service.layers);
            }
        }
        self.tops(&later, |mine, theirs| mine.extend_from_slice(theirs));
    }

    /// Merges `earlier` below: this model overrides its values.
    pub(super) fn under(&mut self, earlier: &MergedFiles) {
        for (name, service) in earlier.services.iter() {
            let new = || RawService::new(service.key);
            if let Some(mine) = self.services.entry(name, new) {
                mine.is_null &= service.is_null;
                mine.layers.splice(0..0, service.layers.iter().copied());
            }
        }
        self.tops(earlier, |mine, theirs| {
            mine.splice(0..0, theirs.iter().copied());
        });
    }

    fn is_empty(&self) -> bool {
        self.services.places() == 0 && self.all_tops().iter().all(|section| section.places() == 0)
    }

    /// True if nothing was removed.
    fn is_complete(&self) -> bool {
        self.services.is_complete() && self.all_tops().iter().all(|section| section.is_complete())
    }

    fn all_tops(&self) -> [&NamedItems<RawTop>; 5] {
        [&self.networks, &self.volumes, &self.configs, &self.secrets, &self.models]
    }

    fn tops(&mut self, other: &MergedFiles, join: impl Fn(&mut Vec<ScopedNode>, &[ScopedNode])) {
        for (mine, theirs) in [
            (&mut self.networks, &other.networks),
            (&mut self.volumes, &other.volumes),
            (&mut self.configs, &other.configs),
            (&mut self.secrets, &other.secrets),
            (&mut self.models, &other.models),
        ] {
            for (name, item) in theirs.iter() {
                if let Some(mine) = mine.entry(name, || RawTop { key: item.key, layers: Vec::new() }) {
                    join(&mut mine.layers, &item.layers);
                }
            }
        }
    }

    /// Removes what the tags of a later document say (compose-go `loader/reset.go`, `Apply`).
    pub(super) fn apply(&mut self, resets: &[TagReset]) {
        for reset in resets {
            match reset {
                TagReset::Section(TopLevelSection::Services) => self.services.clear(),
                TagReset::Section(section) => self.top(*section).clear(),
                TagReset::Item(TopLevelSection::Services, name) => self.services.remove(name),
                TagReset::Item(section, name) => self.top(*section).remove(name),
                TagReset::Field(name, _) | TagReset::Entry(name, _) => {
                    if let Some(service) = self.services.get_mut(name) {
                        apply_one(&mut service.layers, reset);
                    }
                }
            }
        }
    }
}

/// Removes layers of one service.
pub(super) fn apply_one(layers: &mut Vec<FieldLayer>, reset: &TagReset) {
    match reset {
        TagReset::Field(_, field) => layers.retain(|l| l.field != *field),
        TagReset::Entry(_, drop) => {
            let earlier = layers.iter().filter(|l| l.field == drop.field && l.drops.is_none()).count();
            if earlier > 0 {
                layers.push(FieldLayer { drops: u32::try_from(earlier).ok(), ..*drop });
            }
        }
        _ => {}
    }
}

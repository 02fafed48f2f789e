//! Merges the layers of a service's `volumes`, `configs` or `tmpfs` in the same order as Compose.
//!
//! The order decides which duplicates survive. Compose first merges each *part* (an include, or the including document itself),
//! then all parts of a *group* (a document with its includes), and then the groups. Each step skips the entries whose value is
//! already there (`override/merge.go`, `appendWithoutDuplicates`). Entries with the same key are reduced to one at the end of each
//! include and document (`loader/loader.go`, `loadYamlFile`).

use std::rc::Rc;

use super::layers::{extending_service_has_value, is_merged_in_short_form, starts_new_include};
use super::merge_identity::deduplicate_by_key;
use super::merged_files::{FieldLayer, RawService};
use super::mount_syntax::ParsedMount;
use super::project_loader::{MAIN_SCOPE, ProjectLoader};
use crate::hash::HashSet;

/// The state of the merge. For each layer, call [`MountMerger::begin_layer`], and then [`MountMerger::add_layer`] if it is a list.
#[derive(Default)]
pub(super) struct MountMerger {
    /// The mounts of the finished parts.
    merged: MountList,
    /// The mounts of the current part.
    part: MountList,
    /// The number of the current group.
    group: Option<u32>,
    /// Whether the current part is a document of a main file, and not an include.
    is_main_part: bool,
    /// Whether the current layer is the first of an include that follows other layers.
    layer_starts_include: bool,
    /// Whether the last layer was from an extended service, and the layer of the extending service is still to come.
    awaits_extending_service: bool,
}

impl MountMerger {
    /// Finishes the current part and group if `layer` is not in them.
    pub(super) fn begin_layer(
        &mut self,
        loader: &ProjectLoader<'_, '_>,
        service: &RawService,
        layer: &FieldLayer,
    ) {
        self.layer_starts_include = starts_new_include(loader, service, layer);
        let is_main_part =
            Rc::ptr_eq(&loader.scope(layer.value.scope).variables, &loader.scope(MAIN_SCOPE).variables);
        let starts_group = self.group != Some(layer.merge_group());

        if starts_group || self.layer_starts_include || is_main_part != self.is_main_part {
            self.finish_part();
        }
        if starts_group {
            self.finish_group();
        }
        self.group = Some(layer.merge_group());
        self.is_main_part = is_main_part;

        if !self.awaits_extending_service {
            self.part.refresh_known_values();
        }
    }

    /// Adds the `mounts` of `layer` to the current part.
    pub(super) fn add_layer(
        &mut self,
        service: &RawService,
        layer: &FieldLayer,
        mut mounts: Vec<ParsedMount>,
    ) {
        let is_expanded_base = layer.is_base && !is_merged_in_short_form(service, layer);
        if self.layer_starts_include || is_expanded_base {
            mounts = expand_and_deduplicate(mounts);
        }
        self.part.append_new(mounts);

        self.awaits_extending_service = extending_service_has_value(service, layer);
        if !self.awaits_extending_service && !self.is_main_part {
            self.part.mounts = expand_and_deduplicate(std::mem::take(&mut self.part.mounts));
        }
    }

    /// Returns the merged mounts.
    pub(super) fn finish(mut self) -> Vec<ParsedMount> {
        self.finish_part();
        expand_and_deduplicate(self.merged.mounts)
    }

    fn finish_part(&mut self) {
        self.merged.append_new(std::mem::take(&mut self.part.mounts));
        self.awaits_extending_service = false;
    }

    fn finish_group(&mut self) {
        self.merged.mounts = expand_and_deduplicate(std::mem::take(&mut self.merged.mounts));
        self.merged.refresh_known_values();
    }
}

/// A list of mounts that skips the values that it already has.
#[derive(Default)]
struct MountList {
    mounts: Vec<ParsedMount>,
    /// The values that the mounts had at the last refresh, and those that were appended since.
    known_values: HashSet<String>,
}

impl MountList {
    /// Appends the `mounts` whose value is new. An empty list takes them all, because there is nothing to merge them with.
    fn append_new(&mut self, mut mounts: Vec<ParsedMount>) {
        let was_empty = self.mounts.is_empty();
        mounts.retain(|mount| {
            let is_new = mount.identity.insert_value_into(&mut self.known_values);
            is_new || was_empty
        });
        append_mounts(&mut self.mounts, mounts);
    }

    fn refresh_known_values(&mut self) {
        self.known_values = self.mounts.iter().filter_map(|mount| mount.identity.value.clone()).collect();
    }
}

/// Appends `mounts` to `list`, without allocating if `list` is empty.
pub(super) fn append_mounts(list: &mut Vec<ParsedMount>, mut mounts: Vec<ParsedMount>) {
    if list.is_empty() {
        *list = mounts;
    } else {
        list.append(&mut mounts);
    }
}

/// Expands `mounts` to the long form, and keeps one mount for each key, both before and after that.
fn expand_and_deduplicate(mounts: Vec<ParsedMount>) -> Vec<ParsedMount> {
    let mut mounts = deduplicate_by_key(mounts, |mount| &mount.identity.key);
    for mount in &mut mounts {
        mount.identity.expand();
    }
    deduplicate_by_key(mounts, |mount| &mount.identity.key)
}

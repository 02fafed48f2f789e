//! Reads what is mounted into a container: `volumes`, `configs` and `tmpfs`, merged from all files that set them.
//!
//! `secrets` are skipped, because kraftlint never reads what is in them.

use super::field::Field;
use super::layers::{extending_service_has_field, extending_service_has_value, refuse_null};
use super::merge_identity::MergeIdentity;
use super::merged_files::{FieldLayer, MergedFiles, RawService};
use super::mount_configs::parse_config_entry;
use super::mount_merger::{MountMerger, append_mounts};
use super::mount_syntax::{ParsedMount, clean_path, parse_tmpfs_entry, parse_volume_entry};
use super::project_loader::{MergeStage, ProjectLoader};
use super::values::InterpolatedFile;
use super::{canonical, scalar, windows_paths};
use crate::container::{Mount, MountKind, MountSource};
use crate::hash::HashSet;
use crate::source::Span;
use crate::text::Text;
use crate::yaml::NodeId;

/// Returns the `volumes`, `configs` and `tmpfs` of a service, in that order.
pub(super) fn read(
    loader: &mut ProjectLoader<'_, '_>,
    merged: &MergedFiles,
    service_name: &str,
    service: &RawService,
) -> Vec<ParsedMount> {
    let mut mounts = Vec::new();
    for field in [Field::Volumes, Field::Configs, Field::Tmpfs] {
        let has_several_layers = service.layers_of(field).nth(1).is_some();
        let mut reader =
            MountFieldReader { loader, merged, service_name, service, field, has_several_layers };
        append_mounts(&mut mounts, reader.read_field());
    }
    mounts
}

/// Returns the location of the first target that is mounted twice, and a message. Compose rejects this in an enabled
/// service (`loader/validate.go`).
pub(super) fn find_duplicate_target(mounts: &[Mount]) -> Option<(Span, String)> {
    let tmpfs_mounts = mounts.iter().filter(|mount| mount.kind == MountKind::Tmpfs);
    let volume_mounts = mounts.iter().filter(|mount| matches!(mount.kind, MountKind::Volume(_)));

    let mut targets = HashSet::default();
    for mount in tmpfs_mounts.chain(volume_mounts) {
        if mount.target.slice().has_hole() {
            continue;
        }
        // Compose only normalises the targets in `volumes`.
        let written = mount.target.as_str();
        let target = if mount.kind == MountKind::Tmpfs { written.to_owned() } else { clean_path(written) };
        if !targets.insert(target.clone()) {
            return Some((mount.target.span(), format!("`{target}` is already the target of another mount")));
        }
    }
    None
}

/// Reads one of the fields `volumes`, `configs` and `tmpfs` of one service.
struct MountFieldReader<'s, 'r, 'a> {
    loader: &'s mut ProjectLoader<'r, 'a>,
    merged: &'s MergedFiles,
    service_name: &'s str,
    service: &'s RawService,
    field: Field,
    has_several_layers: bool,
}

impl MountFieldReader<'_, '_, '_> {
    fn read_field(&mut self) -> Vec<ParsedMount> {
        let service = self.service;
        let mut merger = MountMerger::default();
        let mut layers_with_value = 0;
        for layer in service.value_layers(self.field) {
            let values = self.loader.interpolated_file(layer.value.file, layer.value.scope);
            if values.is_null(layer.value.node) {
                if layers_with_value == 0 {
                    refuse_null(&values, service, layer, self.service_name, &mut self.loader.problems);
                }
                continue;
            }
            layers_with_value += 1;
            if !self.loader.spend_entries(&values, layer.value.node) {
                continue;
            }

            merger.begin_layer(self.loader, service, layer);
            let is_first_layer = layers_with_value == 1;
            if let Some(items) = self.list_items(&values, layer, is_first_layer) {
                merger.add_layer(service, layer, self.parse_items(&values, layer, items));
            }
        }

        let mounts = merger.finish();
        // A later document may still replace or remove the mount.
        if self.loader.stage != MergeStage::Document {
            for span in mounts.iter().filter_map(|mount| mount.bind_without_source) {
                self.refuse(span, "a bind mount without `source`");
            }
        }
        mounts
    }

    /// Returns the entries of `layer`, or `None` if its value is not a list. Reports such a value if Compose rejects it.
    fn list_items<'v>(
        &mut self,
        values: &'v InterpolatedFile,
        layer: &'v FieldLayer,
        is_first_layer: bool,
    ) -> Option<&'v [NodeId]> {
        let node = layer.value.node;
        if values.tree().is_sequence(node) {
            return Some(values.tree().items(node));
        }

        if self.field == Field::Tmpfs {
            // `tmpfs: /run` is a single entry. Any other value is only validated if it is not merged, because merging
            // turns a mapping into a list of strings, and ignores the rest.
            let is_unmerged = is_first_layer && !extending_service_has_field(self.service, layer);
            if values.string(node).is_some() || is_unmerged {
                return Some(std::slice::from_ref(&layer.value.node));
            }
            return None;
        }

        // `volumes: 1` in a base is replaced by the `volumes` of the extending service.
        if extending_service_has_value(self.service, layer) && !values.tree().is_mapping(node) {
            return None;
        }
        let is_unknown =
            values.file.is_template || values.string(node).is_some_and(|text| text.slice().has_hole());
        if !is_unknown {
            self.refuse(values.span(node), format!("`{}` is not a list", self.field.name()));
        }
        None
    }

    /// Parses the entries of one layer. Reports an invalid entry, unless a later one replaces it before Compose validates it.
    fn parse_items(
        &mut self,
        values: &InterpolatedFile,
        layer: &FieldLayer,
        items: &[NodeId],
    ) -> Vec<ParsedMount> {
        let mut mounts = Vec::with_capacity(items.len());
        // Only computed if an entry is invalid.
        let mut replaced_items = None;
        for &item in items {
            match self.parse_item(values, item) {
                Ok(mount) => mounts.push(mount),
                Err(_) if values.file.is_template => {}
                Err(message) => {
                    let replaced_items = replaced_items.get_or_insert_with(|| {
                        canonical::overridden_entries(self.loader, self.service, layer)
                    });
                    if !replaced_items.contains(&item) {
                        self.refuse(values.span(item), message);
                    } else if let Some(key) = canonical::list_entry_key(values, self.field.name(), item) {
                        mounts.push(placeholder_mount(key, values.span(item)));
                    }
                }
            }
        }
        mounts
    }

    fn parse_item(&mut self, values: &InterpolatedFile, item: NodeId) -> Result<ParsedMount, String> {
        let mut parsed = match self.field {
            Field::Volumes => parse_volume_entry(values, item)?,
            Field::Configs => parse_config_entry(self.loader, self.merged, values, item)?,
            _ => parse_tmpfs_entry(values, item)?,
        };
        if let MountSource::Bind(source, path) = &mut parsed.mount.source {
            *path = self.locate_bind_source(values, source, path.take());
        }
        if self.field == Field::Volumes && self.has_several_layers {
            parsed.identity.value = Some(comparable_value(values, item, &parsed.mount));
        }
        Ok(parsed)
    }

    /// Returns the path that the `source` of a bind mount means, also if it is `$PWD/data` or `.\data`.
    ///
    /// `parsed_path` is the source joined to its folder, if the parser could do that.
    fn locate_bind_source(
        &mut self,
        values: &InterpolatedFile,
        source: &Text,
        parsed_path: Option<String>,
    ) -> Option<String> {
        let path = match parsed_path {
            Some(path) => path,
            None => values.resolve_pwd_path(source).filter(|path| self.loader.file_cache.exists(path))?,
        };
        Some(windows_paths::resolve_backslashes(self.loader, source, path, windows_paths::PathUse::Mount))
    }

    fn refuse(&mut self, span: Span, message: impl Into<String>) {
        self.loader.problems.refuse(span, Some(self.service_name), message);
    }
}

/// Returns a mount that holds the position of an invalid entry, until a later entry with the same `key` replaces it.
fn placeholder_mount(key: String, span: Span) -> ParsedMount {
    ParsedMount {
        identity: MergeIdentity::from_key(key),
        ..ParsedMount::new(Text::hole(span), MountSource::Other, MountKind::Tmpfs)
    }
}

/// Serialises an entry of `volumes`, so that the entries that are equal for Compose give equal strings.
fn comparable_value(values: &InterpolatedFile, item: NodeId, mount: &Mount) -> String {
    // `./data` in the files of two folders is not the same mount.
    let is_bind = matches!(mount.source, MountSource::Bind(..));
    let folder = if is_bind { values.scope.folder.as_str() } else { "" };

    // `read_only: "true"` equals `read_only: true`.
    let cast_boolean = |key: &str, text: &str| match key {
        "read_only" | "nocopy" => scalar::parse_bool(text).map(|value| value.to_string()),
        _ => None,
    };
    format!("{} {folder}", values.comparison_key_with_casts(item, cast_boolean))
}

//! Loads and checks a file that `extends.file` names (compose-go `loader/extends.go`).
//!
//! The file's own `include` and `.env` are ignored, and its relative paths start at its own folder.

use std::rc::Rc;

use crate::compose::field::Field;
use crate::compose::file_reference::FileReference;
use crate::compose::merged_files::{MergedFiles, ScopedNode, TagReset};
use crate::compose::project_loader::ProjectLoader;
use crate::compose::{canonical, file_checks};
use crate::source::{FileId, path};
use crate::text::Text;

/// Loads the file at `file_path`, once for each scope, and returns the index of its [`MergedFiles`] in the loader.
///
/// The `extends` of the file's own services are not resolved yet.
pub(super) fn load_extended_file(
    loader: &mut ProjectLoader<'_, '_>,
    file_path: &Text,
    extending_scope: u32,
) -> Option<usize> {
    let outer = loader.scope(extending_scope);
    let file = loader.open_referenced_file(file_path, &outer.folder, FileReference::Extends)?;
    let folder = path::parent(loader.file_cache.sources.name(file)).to_owned();
    let scope = loader.add_scope(folder, Rc::clone(&outer.variables));
    if let Some(index) = loader.source_index_by_extended_file.get(&(file, scope)) {
        return Some(*index);
    }

    let (merged, last_resets) = merge_documents(loader, file, scope);
    let index = loader.extends_sources.len();
    loader.extends_sources.push(merged);
    if !last_resets.is_empty() {
        loader.extended_resets.insert(index, Rc::new(last_resets));
    }
    loader.source_index_by_extended_file.insert((file, scope), index);
    Some(index)
}

/// Merges the documents of an extended file. Also returns what the tags of its last document remove.
fn merge_documents(
    loader: &mut ProjectLoader<'_, '_>,
    file: FileId,
    scope: u32,
) -> (MergedFiles, Vec<TagReset>) {
    loader.file_cache.record_use(file, "compose file");
    let values = loader.interpolated_file(file, scope);
    file_checks::report_syntax_errors(loader.file_cache.sources, &values.file, &mut loader.problems);

    let mut merged = MergedFiles::default();
    let mut last_resets = Vec::new();
    for &root in values.tree().documents() {
        if values.is_null(root) {
            continue;
        }
        let (document, resets) = loader.read_extended_document(&values, root, scope);
        check_canonical_form(loader, &document);
        merged.apply_resets(&resets);
        merged.merge_later(document);
        last_resets = resets;
    }
    (merged, last_resets)
}

/// Reports values that have no canonical form. Compose checks this for all services of the file, even those that are not extended.
fn check_canonical_form(loader: &mut ProjectLoader<'_, '_>, document: &MergedFiles) {
    for (name, service) in document.services.iter() {
        for layer in service.layers.iter().filter(|layer| !layer.is_reset()) {
            let values = loader.interpolated_file(layer.value.file, layer.value.scope);
            let field = layer.field.name();
            let violation = canonical::check_unless_overridden(loader, service, layer, |overridden| {
                canonical::find_violation(&values, field, layer.value.node, overridden)
                    .or_else(|| canonical::find_bind_without_source(&values, field, layer.value.node))
            });

            if let Some((node, message)) = violation {
                loader.problems.refuse(values.span(node), Some(name), message);
            }
        }
    }
}

/// Reports the keys of the service `name` that are not fields. In an extended file, Compose only rejects them in a service that is
/// extended.
pub(super) fn report_unknown_keys(loader: &mut ProjectLoader<'_, '_>, service_key: ScopedNode, name: &str) {
    let values = loader.interpolated_file(service_key.file, service_key.scope);
    if values.file.is_template {
        return;
    }

    let tree = values.tree();
    let sections = tree.documents().iter().filter_map(|root| tree.get(*root, "services"));
    for service in sections.filter_map(|section| tree.get(section.value, name)) {
        for entry in tree.entries(service.value) {
            if let Some(key) = tree.str(entry.key)
                && Field::named(key).is_none()
            {
                loader.problems.refuse(values.span(entry.key), Some(name), Field::unknown_key_message(key));
            }
        }
    }
}

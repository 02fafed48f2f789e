//! The `build` field of a service, which says how its image is built.

use super::field::Field;
use super::merged_files::RawService;
use super::project::ServiceBuild;
use super::project_loader::ProjectLoader;
use super::values::InterpolatedFile;
use super::windows_paths;
use crate::source::path;
use crate::text::Text;
use crate::yaml::NodeId;

/// Merges the `build` values of a service, with later ones overriding earlier ones. Returns `None` if the service is not built.
pub(super) fn read(loader: &mut ProjectLoader<'_, '_>, service: &RawService) -> Option<ServiceBuild> {
    let mut build: Option<ServiceBuild> = None;
    for layer in service.value_layers(Field::Build) {
        let values = loader.interpolated_file(layer.value.file, layer.value.scope);
        let node = layer.value.node;

        if values.tree().is_mapping(node) {
            // Without a `context`, Compose builds the folder in which relative paths start.
            let build = build.get_or_insert_with(|| ServiceBuild {
                folder: Some(path::normalise(&values.scope.folder)),
                ..ServiceBuild::default()
            });
            merge_mapping(loader, &values, node, build);
        } else if let Some(context) = values.string(node) {
            // `build: ./app` is short for `build: {context: ./app}`.
            build.get_or_insert_default().folder = context_folder(loader, &values, &context);
        }
    }
    build
}

/// Overrides the settings in `build` with those that `mapping` has.
fn merge_mapping(
    loader: &mut ProjectLoader<'_, '_>,
    values: &InterpolatedFile,
    mapping: NodeId,
    build: &mut ServiceBuild,
) {
    let get = |key: &str| values.tree().get(mapping, key).map(|entry| entry.value);

    if let Some(context) = get("context").and_then(|node| values.string(node)) {
        build.folder = context_folder(loader, values, &context);
    }

    for (key, setting) in [
        ("dockerfile", &mut build.dockerfile),
        ("dockerfile_inline", &mut build.inline),
        ("target", &mut build.target),
    ] {
        if let Some(text) = get(key).and_then(|node| values.text(node)) {
            *setting = Some(text);
        }
    }

    if let Some(args) = get("args") {
        for (name, value) in build_arguments(values, args) {
            build.args.retain(|(earlier_name, _)| earlier_name.as_str() != name.as_str());
            build.args.push((name, value));
        }
    }
}

/// Returns the folder that a build context names, or `None` if the context is remote or unknown.
fn context_folder(
    loader: &mut ProjectLoader<'_, '_>,
    values: &InterpolatedFile,
    context: &Text,
) -> Option<String> {
    // `$PWD/app` can be resolved although the value of the variable is unknown.
    let Some(written) = context.known_str() else { return values.resolve_pwd_path(context) };
    if written.contains("://") || written.starts_with("git@") {
        return None;
    }

    let folder = path::join(&values.scope.folder, written);
    Some(windows_paths::resolve_backslashes(loader, context, folder, windows_paths::PathUse::Reference))
}

/// Returns the names and values in `build.args`, which is a mapping or a list of `NAME=value`. A name may have no value.
fn build_arguments(values: &InterpolatedFile, args: NodeId) -> Vec<(Text, Option<Text>)> {
    let tree = values.tree();
    let mut arguments = Vec::new();

    if tree.is_mapping(args) {
        for entry in tree.entries(args) {
            let value = if values.is_null(entry.value) { None } else { values.text(entry.value) };
            if let Some(name) = tree.text(entry.key) {
                arguments.push((name, value));
            }
        }
        return arguments;
    }

    for text in tree.items(args).iter().filter_map(|item| values.text(*item)) {
        arguments.push(match text.slice().split_once(b'=') {
            Some((name, value)) => (name.to_text(), Some(value.to_text())),
            None => (text, None),
        });
    }
    arguments
}

//! `build`: how a service's image is built.

use super::field::Field;
use super::merged_files::RawService;
use super::project::ServiceBuild;
use super::project_loader::ProjectLoader;
use super::values::InterpolatedFile;
use super::windows_paths;
use crate::source::path;
use crate::text::Text;
use crate::yaml::NodeId;

pub(super) fn read(state: &mut ProjectLoader<'_, '_>, raw: &RawService) -> Option<ServiceBuild> {
    let mut found: Option<ServiceBuild> = None;
    for layer in raw.of(Field::Build).filter(|l| l.drops.is_none()) {
        let values = state.values(layer.at.file, layer.at.scope);
        let node = layer.at.node;
        let tree = values.tree();
        if !tree.is_mapping(node) {
            if let Some(text) = values.string(node) {
                found.get_or_insert_default().folder = context(state, &values, &text);
            }
            continue;
        }
        let get = |key: &str| tree.get(node, key).map(|e| e.value);
        let here = || ServiceBuild {
            folder: Some(path::normalise(&values.scope.folder)),
            ..ServiceBuild::default()
        };
        let build = found.get_or_insert_with(here);
        if let Some(text) = get("context").and_then(|n| values.string(n)) {
            build.folder = context(state, &values, &text);
        }
        let text = |key: &str, old: &mut Option<Text>| {
            if let Some(text) = get(key).and_then(|n| values.text(n)) {
                *old = Some(text);
            }
        };
        text("dockerfile", &mut build.dockerfile);
        text("dockerfile_inline", &mut build.inline);
        text("target", &mut build.target);
        if let Some(args) = get("args") {
            for (name, value) in arguments(&values, args) {
                build.args.retain(|(old, _)| old.as_str() != name.as_str());
                build.args.push((name, value));
            }
        }
    }
    found
}

/// The folder that is built; `None` if it is remote or unknown.
fn context(state: &mut ProjectLoader<'_, '_>, values: &InterpolatedFile, text: &Text) -> Option<String> {
    let Some(known) = text.known() else { return values.below_working_directory(text) };
    if known.contains("://") || known.starts_with("git@") {
        return None;
    }
    let joined = path::join(&values.scope.folder, known);
    Some(windows_paths::follow(state, text, joined, windows_paths::PathUse::Reference))
}

/// A mapping, or a list of `NAME=value`.
fn arguments(values: &InterpolatedFile, node: NodeId) -> Vec<(Text, Option<Text>)> {
    let tree = values.tree();
    if tree.is_mapping(node) {
        let entries = tree.entries(node).into_iter();
        let pair = |key, value| {
            let value = if values.is_null(value) { None } else { values.text(value) };
            Some((tree.text(key)?, value))
        };
        return entries.filter_map(|e| pair(e.key, e.value)).collect();
    }
    let texts = tree.items(node).iter().filter_map(|item| values.text(*item));
    texts
        .map(|text| match text.slice().split_once(b'=') {
            Some((name, value)) => (name.to_text(), Some(value.to_text())),
            None => (text, None),
        })
        .collect()
}

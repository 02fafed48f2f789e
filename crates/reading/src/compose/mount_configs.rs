//! Turns an entry of a service's `configs` into a mount, whose content comes from the top-level `configs` section.

use super::merged_files::{MergedFiles, RawResource};
use super::mount_syntax::{ParsedMount, resolve_host_path};
use super::project_loader::ProjectLoader;
use super::values::InterpolatedFile;
use crate::container::{MountKind, MountSource};
use crate::interpolate::VariableValue;
use crate::source::Span;
use crate::text::{Text, VariableReference};
use crate::yaml::NodeId;

/// Parses an entry of a service's `configs`: the name of a config, or a mapping with `source` and `target`.
pub(super) fn parse_config_entry(
    loader: &mut ProjectLoader<'_, '_>,
    model: &MergedFiles,
    values: &InterpolatedFile,
    item: NodeId,
) -> Result<ParsedMount, String> {
    let (name, target) = if values.tree().is_mapping(item) {
        let text_of = |key: &str| values.tree().get(item, key).and_then(|entry| values.text(entry.value));
        // Without `source`, the name is empty, and is later reported as undeclared.
        (text_of("source").unwrap_or_else(|| Text::empty_at(values.span(item))), text_of("target"))
    } else {
        (values.string(item).ok_or("an entry of `configs` is not a string")?, None)
    };

    let target = target.unwrap_or_else(|| default_target(&name));
    let source = match name.known_str().and_then(|name| model.configs.get(name)) {
        Some(config) => read_config_source(loader, config),
        None => MountSource::Other,
    };
    Ok(ParsedMount { config: Some(name), ..ParsedMount::new(target, source, MountKind::Config) })
}

/// Returns `/NAME`, where a config is mounted if its entry has no `target`.
fn default_target(name: &Text) -> Text {
    let before_name = Span { end: name.span().start, ..name.span() };
    let mut target = Text::empty_at(name.place());
    target.push_decoded("/", before_name);
    target.push(name.slice());
    target
}

/// Returns where the content of a top-level `config` comes from. A later definition overrides an earlier one.
fn read_config_source(loader: &mut ProjectLoader<'_, '_>, config: &RawResource) -> MountSource {
    let mut source = MountSource::Other;
    for layer in &config.layers {
        let values = loader.interpolated_file(layer.file, layer.scope);
        let text_of =
            |key: &str| values.tree().get(layer.node, key).and_then(|entry| values.text(entry.value));

        if let Some(file) = text_of("file") {
            let path = resolve_host_path(&file, &values.scope.folder);
            source = MountSource::Bind(file, path);
        }
        if let Some(content) = text_of("content") {
            source = MountSource::Content(content);
        }
        if let Some(variable) = text_of("environment")
            && let VariableValue::Set(value) = values.scope.variables.lookup(variable.as_str())
        {
            let reference = VariableReference { span: variable.span(), name: variable.as_str().into() };
            let mut content = Text::empty_at(variable.place());
            content.push_variable_value(value.slice(), reference);
            source = MountSource::Content(content);
        }
        if text_of("external").is_some_and(|external| external.as_str() != "false") {
            source = MountSource::Other;
        }
    }
    source
}

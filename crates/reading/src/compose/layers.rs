//! How a layer of a field relates to the layers around it, when several files or an extended service set the field.
//!
//! A *layer* is one place that sets a field, and a *base* is a service that another one `extends`.

use super::merged_files::{FieldLayer, RawService};
use super::problem::ComposeProblems;
use super::project_loader::ProjectLoader;
use super::values::InterpolatedFile;
use super::variables::ComposeVariables;

/// Returns `true` if `layer` is from an included file, and the previous layer of its field is from outside that include.
///
/// Compose loads each include separately, so it expands such a layer to the long form before it merges the two.
pub(super) fn starts_new_include(
    loader: &ProjectLoader<'_, '_>,
    service: &RawService,
    layer: &FieldLayer,
) -> bool {
    if layer.is_base {
        return false;
    }
    let earlier_layers = service.layers_of(layer.field).take_while(|other| !std::ptr::eq(*other, layer));
    let Some(previous) = earlier_layers.last() else { return false };

    // Each include has its own variables, nested in those of the including file.
    let (previous_scope, scope) = (loader.scope(previous.value.scope), loader.scope(layer.value.scope));
    !ComposeVariables::is_inside(&previous_scope.variables, &scope.variables)
}

/// Returns `true` if `layer` is from a base, and the extending service sets the field in the same file.
///
/// Compose merges the two values as they are written, without expanding short forms first.
pub(super) fn is_merged_in_short_form(service: &RawService, layer: &FieldLayer) -> bool {
    extending_service_has_value(service, layer)
        && next_layer_in_document(service, layer).is_some_and(|next| next.value.file == layer.value.file)
}

/// Returns `true` if `layer` is from a base, and the extending service gives the field a value other than null.
pub(super) fn extending_service_has_value(service: &RawService, layer: &FieldLayer) -> bool {
    layer.is_base && next_layer_in_document(service, layer).is_some_and(|next| !next.is_null)
}

/// Returns `true` if `layer` is from a base, and the extending service has the field too, even as null.
pub(super) fn extending_service_has_field(service: &RawService, layer: &FieldLayer) -> bool {
    layer.is_base && next_layer_in_document(service, layer).is_some()
}

/// Returns `true` if `layer` is from a base in another file than the one that first defines `service`.
///
/// Compose expands such a layer to the long form before it validates the layer against the schema.
pub(super) fn is_base_in_other_file(service: &RawService, layer: &FieldLayer) -> bool {
    layer.is_base && layer.value.file != service.key.file
}

/// Reports a null `layer`, such as `ports:` without a value (`schema/compose-spec.json`). The caller checks that no
/// earlier layer has a value.
///
/// A null in a base is allowed if the extending service has the field too.
pub(super) fn refuse_null(
    values: &InterpolatedFile,
    service: &RawService,
    layer: &FieldLayer,
    service_name: &str,
    problems: &mut ComposeProblems,
) {
    if extending_service_has_field(service, layer) {
        return;
    }
    let message = format!("`{}` has no value", layer.field.name());
    problems.refuse(values.span(layer.key), Some(service_name), message);
}

/// Returns the next layer of the same field, if it was merged as part of the same YAML document.
fn next_layer_in_document<'l>(service: &'l RawService, layer: &FieldLayer) -> Option<&'l FieldLayer> {
    let next = service.layers_of(layer.field).skip_while(|other| !std::ptr::eq(*other, layer)).nth(1);
    next.filter(|next| next.document == layer.document)
}

//! Traces each field of an object that Kustomize built to its source: the last base or patch with the same value at the same path.

use super::super::objects::KubernetesObject;
use super::overlay_patches::{BaseManifest, OverlayPatches};
use super::trace_values::exactly_one;
use crate::shared::prelude::*;
use crate::shared::yaml::value::YamlValue;
use kraftlint_reading::source::render::RenderedOrigin;

/// Returns the origins of the fields of `object`.
///
/// `base_file` is the file that Kustomize names as the origin of the object, and `overlay_file` is the kustomization that was built.
pub(super) fn origins(
    overlay: &OverlayPatches,
    object: &KubernetesObject,
    base_file: Option<FileId>,
    overlay_file: FileId,
) -> Vec<RenderedOrigin> {
    let base = base_file.and_then(|file| overlay.bases.get(&file));
    let layers = object_layers(overlay, object, base);

    let mut tracer =
        FieldTracer { image_overrides: &overlay.image_overrides, overlay_file, origins: Vec::new() };
    tracer.trace("", &object.root, &layers);
    tracer.origins
}

/// Returns the definition of `object` in its `base`, followed by the patches that may apply to it.
fn object_layers<'p>(
    overlay: &'p OverlayPatches,
    object: &KubernetesObject,
    base: Option<&'p BaseManifest>,
) -> Vec<Layer<'p>> {
    let definition = base.and_then(|base| find_definition(base, object));
    let resource_indices = base.map_or(&[][..], |base| &base.resource_indices);
    let names = [object.name(), definition.map_or("", |definition| definition.str("metadata.name"))];
    // If the base is included twice, a patch may have applied to the other copy.
    let is_included_repeatedly = resource_indices.len() > 1;

    let mut layers =
        Vec::from_iter(definition.map(|value| Layer { remaining_path: &[], value, is_certain: true }));
    for patch in &overlay.patches {
        // An object without a base, such as a generated ConfigMap, may be in the scope of any patch.
        let is_in_scope = resource_indices.is_empty()
            || resource_indices.iter().any(|index| patch.resource_indices.contains(index));
        if is_in_scope && patch.selector.matches(object.kind.as_str(), &names) {
            let is_certain = !patch.selector.has_unchecked_conditions && !is_included_repeatedly;
            layers.push(Layer { remaining_path: &patch.path, value: &patch.value, is_certain });
        }
    }
    layers
}

/// Returns the document of `base` that `object` was built from. The name of the object may have gained a prefix or a suffix.
fn find_definition<'p>(base: &'p BaseManifest, object: &KubernetesObject) -> Option<&'p YamlValue> {
    let candidates = base.documents.iter().filter(|document| {
        document.str("kind") == object.kind.as_str() && object.name().contains(document.str("metadata.name"))
    });
    candidates.max_by_key(|document| document.str("metadata.name").len())
}

/// Walks a built object and its layers in step, and collects the origins.
struct FieldTracer<'p> {
    image_overrides: &'p [Text],
    /// The origin of the scalars that no layer accounts for.
    overlay_file: FileId,
    origins: Vec<RenderedOrigin>,
}

impl<'p> FieldTracer<'p> {
    /// Adds the origins in `built`. `key` is the nearest key above it, which is empty for the root.
    fn trace(&mut self, key: &str, built: &YamlValue, layers: &[Layer<'p>]) {
        match built {
            YamlValue::Scalar(text, _) => self.trace_scalar(key, text, layers),
            YamlValue::List(items, span) => self.trace_list(key, items, *span, layers),
            _ => {
                for (key, value) in built.entries() {
                    self.trace_entry(key, value, layers);
                }
            }
        }
    }

    fn trace_scalar(&mut self, key: &str, built: &Text, layers: &[Layer<'p>]) {
        let Some(source) = self.find_scalar_source(key, built, layers) else {
            self.add_origin(built.place(), Span::new(self.overlay_file, 0..0));
            return;
        };
        self.add_origin(built.place(), source.span());

        // Each line of an unchanged text, such as a properties file in a ConfigMap, also gets its own origin.
        if source.as_str() == built.as_str() {
            for (built_line, source_line) in built.slice().split(b'\n').zip(source.slice().split(b'\n')) {
                if !built_line.is_empty() {
                    self.add_origin(built_line.span(), source_line.span());
                }
            }
        }
    }

    fn trace_list(&mut self, key: &str, items: &[YamlValue], span: Span, layers: &[Layer<'p>]) {
        if let Some(source) = current_layers(layers).find_map(|layer| layer.value.place()) {
            // Only the start of the list is traced here, because its items may come from other layers.
            let first_byte = Span { end: span.start + 1, ..span };
            self.add_origin(first_byte, source);
        }
        for (index, item) in items.iter().enumerate() {
            let item_layers: Vec<_> =
                layers.iter().filter_map(|layer| layer.enter_item(index, item)).collect();
            self.trace(key, item, &item_layers);
        }
    }

    fn trace_entry(&mut self, key: &Text, value: &YamlValue, layers: &[Layer<'p>]) {
        let value_layers: Vec<_> =
            layers.iter().filter_map(|layer| layer.enter_field(key.as_str())).collect();

        let mut entries = current_layers(layers).flat_map(|layer| layer.value.entries());
        let source = match entries.find(|(source_key, _)| source_key.as_str() == key.as_str()) {
            Some((source_key, _)) => Some(source_key.span()),
            // A JSON patch has the key only in its `path`, so the key is traced to the value of the patch.
            None => current_layers(&value_layers)
                .find(|layer| layer.is_certain)
                .and_then(|layer| layer.value.place()),
        };
        if let Some(source) = source {
            self.add_origin(key.place(), source);
        }
        self.trace(key.as_str(), value, &value_layers);
    }

    /// Returns the text that set the scalar `built`, or `None` if that is unknown or ambiguous.
    fn find_scalar_source(&self, key: &str, built: &Text, layers: &[Layer<'p>]) -> Option<&'p Text> {
        let layers_with_value: Vec<&Layer<'p>> = current_layers(layers)
            .filter(|layer| layer.value.scalar().is_some_and(|text| text.as_str() == built.as_str()))
            .collect();
        match layers_with_value.as_slice() {
            // A patch only repeats these keys to identify its target.
            [first, ..] if matches!(key, "name" | "kind" | "apiVersion") => first.value.scalar(),
            [only] => only.value.scalar(),
            // Of several layers with this value, the last one wins, provided that it is known to apply.
            [.., last] if last.is_certain => last.value.scalar(),
            [] if key == "image" => self.find_image_override(built),
            // A `name`, or a reference such as `serviceName`, may have gained a prefix or a suffix. `ame` matches either case.
            [] if key.ends_with("ame") => {
                let original = current_layers(layers).find_map(|layer| layer.value.scalar())?;
                if built.as_str().contains(original.as_str()) { Some(original) } else { None }
            }
            _ => None,
        }
    }

    /// Returns the only entry of `images` that has the name or the tag of `image`.
    fn find_image_override(&self, image: &Text) -> Option<&'p Text> {
        let (name, tag) = image.as_str().rsplit_once(':')?;
        exactly_one(self.image_overrides.iter().filter(|text| [name, tag].contains(&text.as_str())))
    }

    fn add_origin(&mut self, rendered: Span, source: Span) {
        self.origins.push(RenderedOrigin { rendered, source, use_in_template: None });
    }
}

/// What a base or a patch sets at or below the field that is being traced.
#[derive(Clone, Copy)]
struct Layer<'p> {
    /// The keys and list indices that lead from the field to `value`. Empty if `value` is the value of the field itself.
    remaining_path: &'p [String],
    value: &'p YamlValue,
    /// Whether the layer is known to apply to the field.
    is_certain: bool,
}

impl<'p> Layer<'p> {
    /// Returns the layer for the entry `key` of the current mapping, if this layer sets anything there.
    fn enter_field(self, key: &str) -> Option<Layer<'p>> {
        match self.remaining_path {
            [] => match self.value.get(key) {
                YamlValue::Missing => None,
                value => Some(Layer { value, ..self }),
            },
            [next_key, remaining_path @ ..] if next_key == key => Some(Layer { remaining_path, ..self }),
            _ => None,
        }
    }

    /// Returns the layer for the item `built` at `index` of the current list, if this layer may set anything there.
    ///
    /// Items are matched by name where they have one, because a patch may have moved them.
    fn enter_item(self, index: usize, built: &YamlValue) -> Option<Layer<'p>> {
        let name = built.str("name");
        match self.remaining_path {
            [] => {
                let items = self.value.list();
                let at_same_index = items.get(index).filter(|item| item.str("name") == name);
                let value = at_same_index
                    .or_else(|| items.iter().find(|item| !name.is_empty() && item.str("name") == name))?;
                Some(Layer { value, ..self })
            }
            // A JSON patch sets a whole named item, for example at `/env/-`.
            [_] if self.value.has("name") => {
                if self.value.str("name") == name {
                    Some(Layer { remaining_path: &[], ..self })
                } else {
                    None
                }
            }
            // Other patches may have moved the item, so a different index only makes the layer uncertain.
            [patched_index, remaining_path @ ..] => {
                let is_certain = self.is_certain && patched_index.parse() == Ok(index);
                Some(Layer { remaining_path, is_certain, ..self })
            }
        }
    }
}

/// Returns the layers that have a value for the current field itself, rather than for something below it.
fn current_layers<'l, 'p>(layers: &'l [Layer<'p>]) -> impl Iterator<Item = &'l Layer<'p>> {
    layers.iter().filter(|layer| layer.remaining_path.is_empty())
}

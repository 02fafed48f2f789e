//! A layer of a field, paired with the file that has its value.

use crate::compose::field::Field;
use crate::compose::merged_files::FieldLayer;
use crate::compose::project_loader::ProjectLoader;
use crate::compose::values::InterpolatedFile;
use crate::yaml::NodeId;

/// The value that one file or extended service gives to a field, ready to be read.
pub(super) struct LoadedLayer<'s> {
    pub(super) layer: &'s FieldLayer,
    pub(super) values: InterpolatedFile,
}

impl<'s> LoadedLayer<'s> {
    pub(super) fn new(loader: &mut ProjectLoader<'_, '_>, layer: &'s FieldLayer) -> LoadedLayer<'s> {
        LoadedLayer { layer, values: loader.interpolated_file(layer.value.file, layer.value.scope) }
    }

    /// Loads those of `layers` that give `field` a value, leaving out the ones that only remove an entry.
    pub(super) fn all_of_field(
        loader: &mut ProjectLoader<'_, '_>,
        layers: &'s [FieldLayer],
        field: Field,
    ) -> Vec<LoadedLayer<'s>> {
        let of_field = layers.iter().filter(|layer| layer.field == field && !layer.is_reset());
        of_field.map(|layer| LoadedLayer::new(loader, layer)).collect()
    }

    /// Returns the node of the field's value.
    pub(super) fn node(&self) -> NodeId {
        self.layer.value.node
    }

    /// Returns `true` if the layer has a value other than null at `path`, which starts with the name of the field.
    pub(super) fn has_value_at(&self, path: &[&str]) -> bool {
        self.values.has_value_at(self.node(), path.get(1..).unwrap_or_default())
    }
}

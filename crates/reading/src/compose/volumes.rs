//! Reads the volumes that a project declares at the top level.

use super::merged_files::{MergedFiles, RawResource};
use super::project::ComposeVolume;
use super::project_loader::ProjectLoader;
use super::scalar;
use super::values::InterpolatedFile;
use crate::text::Text;
use crate::yaml::NodeId;

/// Reads each entry of the top-level `volumes` section.
pub(super) fn read_declared(loader: &mut ProjectLoader<'_, '_>, merged: &MergedFiles) -> Vec<ComposeVolume> {
    let mut volumes = Vec::with_capacity(merged.volumes.slot_count());
    volumes.extend(merged.volumes.iter().filter_map(|(_, raw)| read_volume(loader, raw)));
    volumes
}

/// Merges all declarations of one volume. Later values override earlier ones.
fn read_volume(loader: &mut ProjectLoader<'_, '_>, raw: &RawResource) -> Option<ComposeVolume> {
    let name = loader.interpolated_file(raw.key.file, raw.key.scope).tree().text(raw.key.node)?;
    let mut starts_empty = true;
    let (mut file_system, mut device, mut fixed_name) = (None, None, None);

    for layer in &raw.layers {
        let declaration =
            Declaration { values: loader.interpolated_file(layer.file, layer.scope), node: layer.node };
        let is_external = declaration.is_external();
        starts_empty &=
            !is_external && declaration.has_local_driver() && declaration.get("driver_opts").is_none();
        file_system = declaration.nested_text("driver_opts", "type").or(file_system);
        device = declaration.nested_text("driver_opts", "device").or(device);

        fixed_name = declaration.explicit_name().or(fixed_name);
        // Compose does not prefix the name of an external volume with that of the project.
        if is_external && fixed_name.is_none() {
            fixed_name = Some(name.clone());
        }
    }
    Some(ComposeVolume { name, starts_empty, file_system, device, fixed_name })
}

/// The declaration of a volume in one document.
struct Declaration {
    values: InterpolatedFile,
    node: NodeId,
}

impl Declaration {
    /// Returns `true` if `external` is present and not false. This includes the old form `external: {name: data}`.
    fn is_external(&self) -> bool {
        let Some(external) = self.get("external") else { return false };
        self.values.text(external).is_none_or(|text| scalar::parse_bool(text.as_str()) != Some(false))
    }

    fn has_local_driver(&self) -> bool {
        let Some(driver) = self.get("driver") else { return true };
        self.values
            .text(driver)
            .is_some_and(|text| matches!(text.known_str(), Some("" | "local" | "default")))
    }

    /// Returns the value of `name`, or else that of `external.name`.
    fn explicit_name(&self) -> Option<Text> {
        let name = self.get("name").and_then(|node| self.values.text(node));
        name.or_else(|| self.nested_text("external", "name"))
    }

    fn nested_text(&self, outer_key: &str, inner_key: &str) -> Option<Text> {
        let entry = self.values.tree().get(self.get(outer_key)?, inner_key)?;
        self.values.text(entry.value)
    }

    fn get(&self, key: &str) -> Option<NodeId> {
        self.values.tree().get(self.node, key).map(|entry| entry.value)
    }
}

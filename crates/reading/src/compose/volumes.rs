//! The volumes that a project declares at the top level.

use super::merged_files::{MergedFiles, RawTop};
use super::project::ComposeVolume;
use super::project_loader::ProjectLoader;
use super::scalar;

pub(super) fn declared(state: &mut ProjectLoader<'_, '_>, model: &MergedFiles) -> Vec<ComposeVolume> {
    let mut volumes = Vec::with_capacity(model.volumes.places());
    volumes.extend(model.volumes.iter().filter_map(|(_, raw)| volume(state, raw)));
    volumes
}

fn volume(state: &mut ProjectLoader<'_, '_>, raw: &RawTop) -> Option<ComposeVolume> {
    let key = state.values(raw.key.file, raw.key.scope);
    let name = key.tree().text(raw.key.node)?;
    let mut starts_empty = true;
    let (mut file_system, mut device, mut fixed_name) = (None, None, None);
    for at in &raw.layers {
        let values = state.values(at.file, at.scope);
        let get = |key: &str| values.tree().get(at.node, key).map(|e| e.value);
        let text = |key: &str| get(key).map(|node| values.text(node));
        let is_external =
            text("external").is_some_and(|t| t.is_none_or(|t| scalar::boolean(t.as_str()).unwrap_or(true)));
        let is_local = text("driver")
            .is_none_or(|t| t.is_some_and(|t| matches!(t.known(), Some("" | "local" | "default"))));
        starts_empty &= !is_external && is_local && get("driver_opts").is_none();
        let below = |key: &str, inner: &str| values.text(values.tree().get(get(key)?, inner)?.value);
        file_system = below("driver_opts", "type").or(file_system);
        device = below("driver_opts", "device").or(device);
        let written = text("name").flatten().or_else(|| below("external", "name"));
        fixed_name = written.or(fixed_name).or_else(|| is_external.then(|| name.clone()));
    }
    Some(ComposeVolume { name, starts_empty, file_system, device, fixed_name })
}

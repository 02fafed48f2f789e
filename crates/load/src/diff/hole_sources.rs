//! Records the source text, such as `${DATA_DIR}`, of each unknown part (hole) in a node's data location.
//!
//! This allows comparing the locations in two revisions without knowing the values of their variables.

use crate::shared::prelude::*;
use kraftlint_reading::text::HOLE;

/// Fills in `model.hole_sources`.
pub(crate) fn add(sources: &Sources, model: &mut Model) {
    let mut hole_sources = HashMap::default();
    for value in model.nodes.iter().flat_map(|node| location_values(model, node)) {
        for (offset, hole) in value.as_str().match_indices(HOLE) {
            let span = value.slice().range(offset..offset + hole.len()).span();
            hole_sources.entry(span).or_insert_with(|| sources.text(sources.origin(span)).into_owned());
        }
    }
    model.hole_sources = hole_sources;
}

/// Returns the settings, volumes and mounts that may decide where the node keeps its data.
fn location_values<'m>(model: &'m Model, node: &'m Node) -> Vec<&'m Text> {
    let settings = ["log.dirs", "log.dir", "metadata.log.dir"].map(|key| node.settings.get(key));
    let mut values = Vec::from_iter(settings.into_iter().flatten().map(|setting| &setting.value));
    values.extend(&node.run_volumes);
    if let Some(pod) = model.pod(node) {
        values.extend(
            pod.volumes.iter().flat_map(|volume| volume.unknown_source.iter().chain(&volume.unknown_folder)),
        );
    }

    let Some((process, deployment)) = model.process_of(node).zip(model.deployment_of(node.process)) else {
        return values;
    };
    values.extend(&deployment.unknown_name);
    for mount in &process.mounts {
        values.push(&mount.target);
        match &mount.source {
            MountSource::Bind(source, _) | MountSource::Variable(source) => values.push(source),
            MountSource::Volume(key) => {
                values.push(key);
                if let Some(volume) = deployment.volume(key) {
                    values.extend(volume.fixed_name.iter().chain(&volume.device));
                }
            }
            _ => {}
        }
    }
    values
}

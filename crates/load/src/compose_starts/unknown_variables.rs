//! Records which unknown Compose variable a node's id, cluster id or controller list comes from. Nodes that use the same variable can
//! then be compared without its value.

use crate::shared::prelude::*;
use crate::shared::search::variable_references::is_in_name;
use kraftlint_knowledge::kafka::cluster_id::IdValue;
use kraftlint_model::Platform;
use kraftlint_model::compose::unknown_variable::UnknownVariable;
use kraftlint_reading::text::HOLE;

pub(crate) fn add_unknown_variables(sources: &Sources, model: &mut Model) {
    let mut all = HashMap::default();
    for node in &model.nodes {
        let project = model.deployment_of(node.process);
        let Some(project) = project.filter(|own| matches!(own.platform, Platform::Compose)) else { continue };
        for place in holes(node).into_iter().filter(|place| project.files.contains(&place.file)) {
            all.extend(variable_at(sources, place).map(|variable| (place, variable)));
        }
    }
    model.compose.unknown_variables = all;
}

fn holes(node: &Node) -> Vec<Span> {
    let unknown_ids = node.cluster_ids.iter().filter(|id| matches!(id.value, IdValue::Unknown));
    let mut places = Vec::from_iter(unknown_ids.map(|id| id.span));
    for value in node.id_setting().map(|id| &id.value).into_iter().chain(node.quorum_list()) {
        let holes = value.as_str().match_indices(HOLE);
        places.extend(holes.map(|(at, hole)| value.slice().range(at..at + hole.len()).span()));
    }
    places
}

/// The variable in `${NAME}`, `$NAME` or `${NAME:?…}`.
fn variable_at(sources: &Sources, place: Span) -> Option<UnknownVariable> {
    let written = sources.text(place);
    let reference = written.trim_matches(['"', '\'']).strip_prefix('$')?;
    let name = match reference.strip_prefix('{') {
        Some(braced) => braced.strip_suffix('}')?.split('?').next()?.trim_end_matches(':'),
        None => reference,
    };

    let folder = path::parent(sources.name(place.file)).to_owned();
    (!name.is_empty() && name.chars().all(is_in_name))
        .then(|| UnknownVariable { name: name.to_owned(), folder })
}

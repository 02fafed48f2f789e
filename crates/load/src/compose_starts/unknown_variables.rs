//! Records which unknown Compose variable a node's id, cluster id or controller list comes from. Nodes that use the same variable can
//! then be compared without its value.

use crate::shared::prelude::*;
use crate::shared::search::variable_references::is_variable_name_char;
use kraftlint_knowledge::kafka::cluster_id::IdValue;
use kraftlint_model::Platform;
use kraftlint_model::compose::unknown_variable::UnknownVariable;
use kraftlint_reading::text::HOLE;

/// Maps each hole in the identity of a Compose node to the variable that causes it, in `model.compose.unknown_variables`.
pub(crate) fn add_unknown_variables(sources: &Sources, model: &mut Model) {
    let mut variables_by_hole = HashMap::default();
    for node in &model.nodes {
        let Some(project) = model.deployment_of(node.process) else { continue };
        if !matches!(project.platform, Platform::Compose) {
            continue;
        }
        for hole in identity_holes(node).into_iter().filter(|hole| project.files.contains(&hole.file)) {
            if let Some(variable) = variable_at(sources, hole) {
                variables_by_hole.insert(hole, variable);
            }
        }
    }
    model.compose.unknown_variables = variables_by_hole;
}

/// Returns the spans of the unknown parts of a node's cluster ids, node id and controller list.
fn identity_holes(node: &Node) -> Vec<Span> {
    let unknown_ids = node.cluster_ids.iter().filter(|id| matches!(id.value, IdValue::Unknown));
    let mut places = Vec::from_iter(unknown_ids.map(|id| id.span));
    for value in node.id_setting().map(|id| &id.value).into_iter().chain(node.quorum_list()) {
        let holes = value.as_str().match_indices(HOLE);
        places.extend(holes.map(|(offset, hole)| value.slice().range(offset..offset + hole.len()).span()));
    }
    places
}

/// Returns the variable if the text at `place` is `${NAME}`, `$NAME` or `${NAME:?…}`.
fn variable_at(sources: &Sources, place: Span) -> Option<UnknownVariable> {
    let written = sources.text(place);
    let reference = written.trim_matches(['"', '\'']).strip_prefix('$')?;
    let name = match reference.strip_prefix('{') {
        Some(braced) => braced.strip_suffix('}')?.split('?').next()?.trim_end_matches(':'),
        None => reference,
    };
    if name.is_empty() || !name.chars().all(is_variable_name_char) {
        return None;
    }

    let folder = path::parent(sources.name(place.file)).to_owned();
    Some(UnknownVariable { name: name.to_owned(), folder })
}

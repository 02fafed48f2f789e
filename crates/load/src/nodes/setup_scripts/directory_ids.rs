//! Lists of initial controllers whose directory ids are drawn each time that the command runs.

use crate::shared::prelude::*;
use kraftlint_knowledge::kafka::storage_tool;
use kraftlint_knowledge::script::FormatCall;
use kraftlint_model::scripts::machine_setup::DrawnDirectories;

pub(crate) fn find(sources: &Sources, model: &mut Model) {
    let found = model.nodes.iter().filter_map(|node| Some((node.at, drawn(sources, model, node)?)));
    model.update_nodes(found.collect(), |node, drawn| node.scripted.drawn_directories = Some(drawn));
}

fn drawn(sources: &Sources, model: &Model, node: &Node) -> Option<DrawnDirectories> {
    let [format] = node.likely_formats() else { return None };
    let list = format.initial_controllers.as_ref()?;
    let voters = storage_tool::initial_controllers(list.slice()).ok()?;
    let [first, _, ..] = voters.as_slice() else { return None };

    let mut ids = voters.iter().map(|voter| voter.directory);
    if !ids.all(|id| id.is_all_hole() && is_draw(&sources.text(id.span()))) {
        return None;
    }
    Some(DrawnDirectories {
        place: first.directory.span(),
        list: list.place(),
        command: format.span,
        runs_on_node: runs_on(node, format, model),
    })
}

/// `$(cat id || kafka-storage random-uuid)` and `${ID:-$(…)}` may give an old id.
fn is_draw(unknown: &str) -> bool {
    unknown.trim_start_matches('$').starts_with(['(', '`'])
        && unknown.trim_end_matches([')', '`', ' ']).ends_with(" random-uuid")
        && !unknown.contains(['|', ';'])
}

fn runs_on(node: &Node, format: &FormatCall, model: &Model) -> bool {
    let is_in_service =
        model.deployment_of(node.process).is_some_and(|own| !own.platform.starts_one_by_one());
    let is_for_one_file = format.config.as_ref().is_some_and(|file| file.known().is_some());
    format.host.is_none() && is_for_one_file && (is_in_service || node.scripted.format.is_some())
}

//! Finds `--initial-controllers` lists whose directory ids are generated anew each time that the format command runs.

use crate::shared::prelude::*;
use kraftlint_knowledge::kafka::storage_tool;
use kraftlint_knowledge::script::FormatCall;
use kraftlint_model::scripts::machine_setup::RandomDirectoryIds;

/// Records the generated directory ids on each node whose format command has them.
pub(crate) fn record_generated_ids(sources: &Sources, model: &mut Model) {
    let updates =
        model.nodes.iter().filter_map(|node| Some((node.node_ref, generated_ids(sources, model, node)?)));
    model.update_nodes(updates.collect(), |node, ids| node.machine_setup.random_directories = Some(ids));
}

/// Describes the list in the only format command of `node`, if it has several controllers and generates all their directory ids.
fn generated_ids(sources: &Sources, model: &Model, node: &Node) -> Option<RandomDirectoryIds> {
    let [format] = node.likely_formats() else { return None };
    let list = format.initial_controllers.as_ref()?;
    let voters = storage_tool::initial_controllers(list.slice()).ok()?;
    let [first, _, ..] = voters.as_slice() else { return None };

    let mut ids = voters.iter().map(|voter| voter.directory);
    if !ids.all(|id| id.is_all_hole() && always_generates_id(&sources.text(id.span()))) {
        return None;
    }
    Some(RandomDirectoryIds {
        place: first.directory.span(),
        list: list.place(),
        command: format.span,
        runs_on_node: runs_on_node(node, format, model),
    })
}

/// Returns `true` for a command substitution such as `$(kafka-storage random-uuid)`.
///
/// Returns `false` for `$(cat id || kafka-storage random-uuid)` and `${ID:-$(…)}`, which may reuse an old id.
fn always_generates_id(expansion: &str) -> bool {
    expansion.trim_start_matches('$').starts_with(['(', '`'])
        && expansion.trim_end_matches([')', '`', ' ']).ends_with(" random-uuid")
        && !expansion.contains(['|', ';'])
}

/// Returns `true` if `format` runs on `node` itself: when its service starts, or in a script that each host runs.
fn runs_on_node(node: &Node, format: &FormatCall, model: &Model) -> bool {
    let is_in_service =
        model.deployment_of(node.process).is_some_and(|deployment| !deployment.platform.starts_one_by_one());
    let has_fixed_config = format.config.as_ref().is_some_and(|file| file.known_str().is_some());
    format.host.is_none() && has_fixed_config && (is_in_service || node.machine_setup.format.is_some())
}

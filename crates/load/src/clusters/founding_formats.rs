//! Finds the format commands with `--initial-controllers` in scripts. Format commands are only assigned to nodes once the clusters are
//! known, but these lists help to find the clusters.

use crate::shared::prelude::*;
use crate::shared::shell::command_kinds::LocatedScript;
use kraftlint_knowledge::script::FormatCall;

pub(super) type FormatsByNode<'s> = HashMap<NodeRef, Vec<&'s FormatCall>>;

/// Returns the commands for each node outside a container. A command is for the node whose file it names, or else for a file with
/// the same name next to the script. Commands that run on another host or in a container are skipped.
pub(super) fn find<'s>(model: &Model, sources: &Sources, scripts: &'s [LocatedScript]) -> FormatsByNode<'s> {
    let on_hosts = model.nodes.iter().filter(|node| node.process.is_none());
    let by_file = HashMap::from_iter(on_hosts.map(|node| (sources.name(node.anchor.file), node.node_ref)));

    let mut formats_by_node = FormatsByNode::default();
    for LocatedScript { folder, script } in scripts {
        for format in &script.formats {
            let Some(config) = &format.config else { continue };
            let runs_elsewhere = format.host.is_some();
            if format.initial_controllers.is_none() || runs_elsewhere {
                continue;
            }

            let names = [config.as_str(), path::file_name(config.as_str())];
            if let Some(node) = names.iter().find_map(|name| by_file.get(path::join(folder, name).as_str())) {
                formats_by_node.entry(*node).or_default().push(format);
            }
        }
    }
    formats_by_node
}

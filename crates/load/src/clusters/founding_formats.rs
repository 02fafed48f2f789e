//! The format commands with `--initial-controllers` in scripts. They only get their nodes once the clusters are known, but their
//! lists help to find those.

use crate::shared::prelude::*;
use crate::shared::shell::command_kinds::LocatedScript;
use kraftlint_knowledge::script::FormatCall;

pub(super) type ByNode<'s> = HashMap<NodeRef, Vec<&'s FormatCall>>;

/// Those that name the file of a node, or that stand beside a file with the same name.
pub(super) fn find<'s>(model: &Model, sources: &Sources, scripts: &'s [LocatedScript]) -> ByNode<'s> {
    let on_hosts = model.nodes.iter().filter(|node| node.process.is_none());
    let by_file = HashMap::from_iter(on_hosts.map(|node| (sources.name(node.anchor.file), node.at)));

    let mut found = ByNode::default();
    for LocatedScript { folder, script } in scripts {
        for format in &script.formats {
            let (Some(config), Some(_), None) = (&format.config, &format.initial_controllers, &format.host)
            else {
                continue;
            };
            let names = [config.as_str(), path::file_name(config.as_str())];
            if let Some(node) = names.iter().find_map(|name| by_file.get(path::join(folder, name).as_str())) {
                found.entry(*node).or_default().push(format);
            }
        }
    }
    found
}

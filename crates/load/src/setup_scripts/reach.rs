//! The nodes on whose machines a script runs.

use crate::shared::file_names::shared_end;
use crate::shared::prelude::*;
use model::{Stack, machine};
use reading::text::HOLE;

/// A folder with more nodes has many setups.
const MAX_NODES: usize = 128;

/// How the names of folders start that only sort the files of a setup.
const PLAIN_FOLDERS: [&str; 19] = [
    "bin",
    "common",
    "conf",
    "deploy",
    "etc",
    "firewall",
    "install",
    "kafka",
    "lib",
    "local",
    "ops",
    "provision",
    "root",
    "script",
    "service",
    "setup",
    "system",
    "unit",
    "usr",
];

/// The nodes near a script that use the network of a host. Those of an inventory have their playbooks.
pub(super) fn near<'m>(model: &'m Model, script: &str) -> Vec<&'m Node> {
    let mut nodes = Vec::from_iter(model.nodes_near(script).take(MAX_NODES + 1));
    if nodes.len() > MAX_NODES {
        return Vec::new();
    }
    nodes.retain(|node| matches!(node.stack, Stack::SomeHost | Stack::Host(_) | Stack::HostOfProject(_)));
    nodes.retain(|node| node.host.as_ref().is_none_or(|host| host.place.is_none()));
    nodes
}

/// The nearby nodes that the script writes or is named after, or else all nearby nodes.
pub(super) fn nodes<'m>(model: &'m Model, sources: &Sources, file: FileId) -> Vec<&'m Node> {
    let name = sources.name(file);
    let mut nodes = near(model, name);
    if narrow(&mut nodes, |node| node.anchor.file == file) {
        return nodes;
    }

    let below_setup = name.strip_prefix(model.setup(name)).unwrap_or(name).to_lowercase();
    keep_role(&mut nodes, path::file_name(&below_setup));
    if narrow(&mut nodes, |node| is_named_in(node, &below_setup)) {
        return nodes;
    }

    let is_plain =
        |folder: &str| folder.is_empty() || PLAIN_FOLDERS.iter().any(|start| folder.starts_with(start));
    let may_be_for_container =
        model.nodes_near(name).take(MAX_NODES).any(|node| node.stack == Stack::Container);
    if may_be_for_container || !path::parent(&below_setup).split('/').all(is_plain) {
        return Vec::new();
    }

    // A number in the script's name selects a node, as in `setup-3.sh`.
    if nodes.len() > 1
        && let Some(number) = last_number(&below_setup)
    {
        nodes.retain(|node| last_number(&node.name) == Some(number));
    }
    nodes
}

/// Keeps the nodes that fit. If none does, it keeps all and returns false.
pub(super) fn narrow(nodes: &mut Vec<&Node>, fits: impl Fn(&Node) -> bool) -> bool {
    let has_any = nodes.iter().any(|node| fits(node));
    if has_any {
        nodes.retain(|node| fits(node));
    }
    has_any
}

/// Keeps the nodes with the role that the name of a file has in it.
pub(super) fn keep_role(nodes: &mut Vec<&Node>, name: &str) {
    match (name.contains("controller"), name.contains("broker")) {
        (true, false) => nodes.retain(|node| node.is_controller()),
        (false, true) if !narrow(nodes, |node| !node.is_controller()) => {
            nodes.retain(|node| node.is_broker())
        }
        _ => {}
    }
}

/// Does `text` have the address of the node, or a numbered part of its name, as a whole word?
pub(super) fn is_named_in(node: &Node, text: &str) -> bool {
    let address = machine::address(node);
    let short = address.filter(|host| !address::is_ip(host)).and_then(|host| host.split('.').next());
    let numbered =
        node.name.split('/').chain(short).filter(|part| part.ends_with(|c: char| c.is_ascii_digit()));

    numbered.chain(address).any(|name| {
        text.split_once(name).is_some_and(|(before, after)| {
            !before.ends_with(char::is_alphanumeric) && !after.starts_with(char::is_alphanumeric)
        })
    })
}

/// The last number of a path, unless it only gives an order, as in `02-format.sh`.
fn last_number(name: &str) -> Option<u32> {
    let parts = name.split('/').map(|part| part.trim_start_matches(|c: char| c.is_ascii_digit()));
    parts
        .flat_map(|part| part.split(|c: char| !c.is_ascii_digit()))
        .rev()
        .find_map(|digits| digits.parse().ok())
}

/// How many parts at the end of the path `written` fit the file of a node.
pub(super) fn likeness(sources: &Sources, written: &str, node: &Node) -> usize {
    let Some(file) = node.files.first() else { return 0 };
    shared_end(written, sources.name(*file))
}

/// Keeps the nodes whose files are most like the path `written`. False if none has its name.
pub(super) fn keep_likeliest(sources: &Sources, nodes: &mut Vec<&Node>, written: &str) -> bool {
    let best = nodes.iter().map(|node| likeness(sources, written, node)).max().unwrap_or(0);
    nodes.retain(|node| likeness(sources, written, node) == best);
    best > 0
}

/// Is this a path on the machine, rather than one in the repository?
pub(super) fn is_installed(written: &str) -> bool {
    written.starts_with(['/', '~', HOLE]) && !written.starts_with("/tmp/")
}

/// The commands of a script, with those of its loops and functions repeated.
pub(super) fn unrolled(reader: &Reader<'_>, file: FileId) -> Script {
    let source = reader.sources.file(file);
    if !script::is_shell_script(source.name()) {
        return Script::clone(&reader.script(file));
    }
    script::Shell::default().unrolled(script::text_of(file, source.bytes()).slice()).without_messages()
}

//! The nodes on whose machines a script runs.

use crate::shared::likeness::shared_end;
use crate::shared::pipelines;
use crate::shared::prelude::*;
use model::{Stack, machine};
use reading::source::Kind;
use reading::text::HOLE;

/// The steps for comparing a script with one node.
pub(super) const PER_NODE: usize = 10;

/// The nodes near a script that use the network of a host. Those of an inventory have their playbooks.
pub(super) fn near<'m>(reader: &mut Reader<'_>, model: &'m Model, script: FileId) -> Vec<&'m Node> {
    let mut nodes = Vec::from_iter(model.nodes_near(reader.sources.name(script)));
    if !reader.log.affords(script, nodes.len() * PER_NODE) {
        return Vec::new();
    }
    nodes.retain(|node| matches!(node.stack, Stack::SomeHost | Stack::Host(_) | Stack::HostOfProject(_)));
    nodes.retain(|node| node.host.as_ref().is_none_or(|host| host.place.is_none()));
    nodes
}

/// The nearby nodes that the script writes or is named after, or else all nearby nodes.
pub(super) fn nodes<'m>(reader: &mut Reader<'_>, model: &'m Model, file: FileId) -> Vec<&'m Node> {
    let mut nodes = near(reader, model, file);
    if nodes.is_empty() || narrow(&mut nodes, |node| node.anchor.file == file) {
        return nodes;
    }

    let below_setup = below_setup(reader, model, file);
    let (folder, own_name) = (path::parent(&below_setup), path::file_name(&below_setup));
    keep_role(&mut nodes, own_name);
    keep_role(&mut nodes, path::file_name(folder));
    if narrow(&mut nodes, |node| is_named_in(node, &below_setup)) {
        return nodes;
    }

    // It may be for a container.
    let name = reader.sources.name(file);
    let dockerfile = path::child(path::parent(name), "Dockerfile");
    let is_for_image = !folder.is_empty() && reader.files.kind(&dockerfile) == Kind::File;
    if is_for_image || model.nodes_near(name).any(|node| node.stack == Stack::Container) {
        return Vec::new();
    }

    // A number selects a node, as in `setup-3.sh` or `host3/setup.sh`.
    let mut names = [own_name].into_iter().chain(folder.rsplit('/').filter(|name| by_name::names_host(name)));
    if nodes.len() > 1
        && let Some(number) = names.find_map(by_name::host_number)
    {
        nodes.retain(|node| by_name::host_number(&node.name) == Some(number));
    }
    nodes
}

/// The part of a script's path that its nodes do not share, in lower case.
pub(super) fn below_setup(reader: &Reader<'_>, model: &Model, file: FileId) -> String {
    let name = reader.sources.name(file);
    name.strip_prefix(model.setup(name)).unwrap_or(name).trim_start_matches('/').to_lowercase()
}

/// Is the script in a folder such as `old` or `examples`?
pub(super) fn is_aside(reader: &Reader<'_>, model: &Model, file: FileId) -> bool {
    by_name::narrowing_word(path::parent(&below_setup(reader, model, file))).is_some()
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
    if pipelines::top(source.name()).is_some() {
        return pipelines::remote_formats(reader, file, |lines| script::Shell::default().unrolled(lines));
    }
    if !script::is_shell_script(source.name()) {
        return Script::clone(&reader.script(file));
    }
    script::Shell::default().unrolled(script::text_of(file, source.bytes()).slice()).without_messages()
}

//! The nodes on whose machines a script runs.

use std::rc::Rc;

use super::nearby::{NearbyNodes, is_named_in};
use crate::shared::prelude::*;
use crate::shared::properties::same_node::shared_end;
use crate::shared::shell::pipelines;
use kraftlint_model::NetworkStack;
use kraftlint_reading::text::HOLE;

/// The steps for comparing a script with one node.
pub(super) const PER_NODE: usize = 10;

/// Finds the nodes of scripts. It goes through the nodes of a setup once, however many scripts that has.
pub(super) struct ScriptNodeFinder<'m> {
    model: &'m Model,
    /// By setup, and by the roles in the names of a script and its folder.
    nearby: HashMap<(String, [&'static str; 2]), Rc<NearbyNodes<'m>>>,
    has_containers: HashMap<String, bool>,
}

impl<'m> ScriptNodeFinder<'m> {
    pub(super) fn new(model: &'m Model) -> ScriptNodeFinder<'m> {
        ScriptNodeFinder { model, nearby: HashMap::default(), has_containers: HashMap::default() }
    }

    /// The nodes near a script that use the network of a host. Those of an inventory have their playbooks.
    pub(super) fn near(&mut self, reader: &mut Reader<'_>, script: FileId) -> Vec<&'m Node> {
        let nearby = self.nearby(reader.sources.name(script), ["", ""]);
        paid(reader, script, &nearby.all).unwrap_or_default()
    }

    /// The nearby nodes that the script writes or is named after, or else all nearby nodes.
    pub(super) fn nodes(&mut self, reader: &mut Reader<'_>, file: FileId) -> Vec<&'m Node> {
        let name = &reader.sources.name(file).to_owned();
        if let Some(written) = self.nearby(name, ["", ""]).by_file.get(&file) {
            return written.clone();
        }

        let below_setup = below_setup(reader, self.model, file);
        let (folder, own_name) = (path::parent(&below_setup), path::file_name(&below_setup));
        let nearby = self.nearby(name, [own_name, path::file_name(folder)].map(role_in));
        let Some(mut named) = paid(reader, file, &nearby.candidates(&below_setup)) else { return Vec::new() };
        named.retain(|node| is_named_in(node, &below_setup));
        if !named.is_empty() || nearby.all.is_empty() {
            return named;
        }

        // It may be for a container.
        let dockerfile = by_name::find_in(reader.files, path::parent(name), &by_name::DOCKERFILES);
        if !folder.is_empty() && dockerfile.is_some() || self.has_containers(name) {
            return Vec::new();
        }

        // A number selects a node, as in `setup-3.sh` or `host3/setup.sh`.
        let hosts = folder.rsplit('/').filter(|name| by_name::names_host(name));
        let nodes = match [own_name].into_iter().chain(hosts).find_map(by_name::host_number) {
            Some(number) if nearby.all.len() > 1 => nearby.by_number.get(&number),
            _ => Some(&nearby.all),
        };
        nodes.and_then(|nodes| paid(reader, file, nodes)).unwrap_or_default()
    }

    fn nearby(&mut self, script: &str, roles: [&'static str; 2]) -> Rc<NearbyNodes<'m>> {
        let model = self.model;
        let known = self.nearby.entry((model.setup(script).to_owned(), roles)).or_insert_with(|| {
            let mut nodes = Vec::from_iter(model.nodes_near(script).filter(|node| is_on_plain_host(node)));
            roles.iter().for_each(|role| keep_role(&mut nodes, role));
            Rc::new(NearbyNodes::new(nodes))
        });
        Rc::clone(known)
    }

    fn has_containers(&mut self, script: &str) -> bool {
        let known = self.has_containers.entry(self.model.setup(script).to_owned());
        *known.or_insert_with(|| {
            self.model.nodes_near(script).any(|node| node.stack == NetworkStack::Container)
        })
    }
}

fn is_on_plain_host(node: &Node) -> bool {
    matches!(node.stack, NetworkStack::SomeHost | NetworkStack::Host(_) | NetworkStack::HostOfProject(_))
        && node.host.as_ref().is_none_or(|host| host.place.is_none())
}

/// `nodes`, if the budget is enough to compare the script with them.
fn paid<'m>(reader: &mut Reader<'_>, script: FileId, nodes: &[&'m Node]) -> Option<Vec<&'m Node>> {
    reader.log.affords(script, nodes.len() * PER_NODE).then(|| nodes.to_vec())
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
fn narrow(nodes: &mut Vec<&Node>, fits: impl Fn(&Node) -> bool) -> bool {
    let has_any = nodes.iter().any(|node| fits(node));
    if has_any {
        nodes.retain(|node| fits(node));
    }
    has_any
}

/// Keeps the nodes with the role that the name of a file has in it.
pub(super) fn keep_role(nodes: &mut Vec<&Node>, name: &str) {
    match role_in(name) {
        "controller" => nodes.retain(|node| node.is_controller()),
        "broker" if !narrow(nodes, |node| !node.is_controller()) => nodes.retain(|node| node.is_broker()),
        _ => {}
    }
}

/// Empty if the name has both roles, or neither.
fn role_in(name: &str) -> &'static str {
    match (name.contains("controller"), name.contains("broker")) {
        (true, false) => "controller",
        (false, true) => "broker",
        _ => "",
    }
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
        return pipelines::remote_formats(reader, file, |lines| {
            script::ShellOptions::default().unrolled(lines)
        });
    }
    if !script::is_shell_script(source.name()) {
        return Script::clone(&reader.script(file));
    }
    script::ShellOptions::default()
        .unrolled(script::text_of(file, source.as_str()).slice())
        .without_messages()
}

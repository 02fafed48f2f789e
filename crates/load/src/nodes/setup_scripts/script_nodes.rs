//! Works out on which nodes' machines a script runs, from the script's location and from the hosts and roles in its path.
//!
//! Also provides the script's commands as they run there, with loops unrolled.

use std::rc::Rc;

use super::nearby::{NearbyNodes, is_named_in};
use crate::shared::prelude::*;
use crate::shared::shell::pipelines;
use kraftlint_model::NetworkStack;

/// The budget that comparing a script with one node costs.
pub(super) const STEPS_PER_NODE: usize = 10;

/// Finds the nodes of scripts. It caches the nodes of each setup, which many scripts may share.
pub(super) struct ScriptNodeFinder<'m> {
    model: &'m Model,
    nearby_by_setup: HashMap<(String, RoleFilter), Rc<NearbyNodes<'m>>>,
    has_containers_by_setup: HashMap<String, bool>,
}

impl<'m> ScriptNodeFinder<'m> {
    pub(super) fn new(model: &'m Model) -> ScriptNodeFinder<'m> {
        ScriptNodeFinder {
            model,
            nearby_by_setup: HashMap::default(),
            has_containers_by_setup: HashMap::default(),
        }
    }

    /// Returns all nodes in the setup of `script` that a script on a host may affect.
    pub(super) fn nearby_nodes(&mut self, reader: &mut Reader<'_>, script: FileId) -> Vec<&'m Node> {
        let nearby = self.index(reader.sources.name(script), RoleFilter::default());
        charge_budget(reader, script, &nearby.all).unwrap_or_default()
    }

    /// Returns the nearby nodes that `script` defines or is named after, or else all nearby nodes with the role in its name.
    ///
    /// Returns none if the script names no node and may be for a container.
    pub(super) fn target_nodes(&mut self, reader: &mut Reader<'_>, script: FileId) -> Vec<&'m Node> {
        let script_path = &reader.sources.name(script).to_owned();
        if let Some(defined_nodes) = self.index(script_path, RoleFilter::default()).by_file.get(&script) {
            return defined_nodes.clone();
        }

        let relative_path = path_below_setup(reader, self.model, script);
        let (folder, file_name) = (path::parent(&relative_path), path::file_name(&relative_path));
        let roles = RoleFilter {
            in_file_name: role_in_name(file_name),
            in_folder_name: role_in_name(path::file_name(folder)),
        };
        let nearby = self.index(script_path, roles);

        let Some(mut named_nodes) = charge_budget(reader, script, &nearby.possibly_named_in(&relative_path))
        else {
            return Vec::new();
        };
        named_nodes.retain(|node| is_named_in(node, &relative_path));
        if !named_nodes.is_empty() || nearby.all.is_empty() {
            return named_nodes;
        }

        let dockerfile = by_name::find_in(reader.files, path::parent(script_path), &by_name::DOCKERFILES);
        let is_in_image_folder = !folder.is_empty() && dockerfile.is_some();
        if is_in_image_folder || self.setup_has_containers(script_path) {
            return Vec::new();
        }

        // A number selects a node, as in `setup-3.sh` or `host3/setup.sh`.
        let host_folders = folder.rsplit('/').filter(|name| by_name::is_host_name(name));
        let nodes = match [file_name].into_iter().chain(host_folders).find_map(by_name::host_number) {
            Some(number) if nearby.all.len() > 1 => nearby.by_number.get(&number),
            _ => Some(&nearby.all),
        };
        nodes.and_then(|nodes| charge_budget(reader, script, nodes)).unwrap_or_default()
    }

    /// Returns the index of the nodes that are in the setup of `script` and pass the `roles` filter.
    fn index(&mut self, script: &str, roles: RoleFilter) -> Rc<NearbyNodes<'m>> {
        let model = self.model;
        let nearby =
            self.nearby_by_setup.entry((model.setup(script).to_owned(), roles)).or_insert_with(|| {
                let mut nodes =
                    Vec::from_iter(model.nodes_near(script).filter(|node| is_on_unmanaged_host(node)));
                for role in [roles.in_file_name, roles.in_folder_name].into_iter().flatten() {
                    retain_role(&mut nodes, role);
                }
                Rc::new(NearbyNodes::new(nodes))
            });
        Rc::clone(nearby)
    }

    fn setup_has_containers(&mut self, script: &str) -> bool {
        let entry = self.has_containers_by_setup.entry(self.model.setup(script).to_owned());
        *entry.or_insert_with(|| {
            self.model.nodes_near(script).any(|node| node.stack == NetworkStack::Container)
        })
    }
}

/// Returns `true` if `node` uses the network of a host that is not in an Ansible inventory. Playbooks set up the hosts of an inventory.
fn is_on_unmanaged_host(node: &Node) -> bool {
    matches!(node.stack, NetworkStack::UnknownHost | NetworkStack::Host(_) | NetworkStack::HostOfProject(_))
        && node.host.as_ref().is_none_or(|host| host.place.is_none())
}

/// Returns `true` if `node` belongs to no container, known host or image.
pub(super) fn is_standalone(node: &Node) -> bool {
    node.process.is_none() && node.host.is_none() && node.built_image.is_none()
}

/// Charges the budget for comparing `script` with `nodes`, and returns the nodes unless the budget has run out.
fn charge_budget<'m>(reader: &mut Reader<'_>, script: FileId, nodes: &[&'m Node]) -> Option<Vec<&'m Node>> {
    reader.log.try_charge_comparison(script, nodes.len() * STEPS_PER_NODE).then(|| nodes.to_vec())
}

/// Returns the path of `file` relative to its setup folder, in lower case.
pub(super) fn path_below_setup(reader: &Reader<'_>, model: &Model, file: FileId) -> String {
    let name = reader.sources.name(file);
    name.strip_prefix(model.setup(name)).unwrap_or(name).trim_start_matches('/').to_lowercase()
}

/// Returns `true` if `file` is in a subfolder of its setup such as `old` or `examples`, which suggests that not every host runs it.
pub(super) fn is_in_side_folder(reader: &Reader<'_>, model: &Model, file: FileId) -> bool {
    by_name::host_restricting_word(path::parent(&path_below_setup(reader, model, file))).is_some()
}

#[derive(Clone, Copy, PartialEq, Eq, Hash)]
enum NamedRole {
    Broker,
    Controller,
}

/// The roles that the path of a script names, as in `brokers/setup.sh`. The default keeps all nodes.
#[derive(Clone, Copy, Default, PartialEq, Eq, Hash)]
struct RoleFilter {
    in_file_name: Option<NamedRole>,
    in_folder_name: Option<NamedRole>,
}

/// Returns the role that `name` contains, or `None` if it contains both or neither.
fn role_in_name(name: &str) -> Option<NamedRole> {
    match (name.contains("controller"), name.contains("broker")) {
        (true, false) => Some(NamedRole::Controller),
        (false, true) => Some(NamedRole::Broker),
        _ => None,
    }
}

/// Keeps the nodes with the role in a file name such as `controller.properties`. Keeps all nodes if the name has no single role.
pub(super) fn retain_role_in_name(nodes: &mut Vec<&Node>, name: &str) {
    if let Some(role) = role_in_name(name) {
        retain_role(nodes, role);
    }
}

fn retain_role(nodes: &mut Vec<&Node>, role: NamedRole) {
    match role {
        NamedRole::Controller => nodes.retain(|node| node.is_controller()),
        // "broker" only refers to combined nodes if there are no dedicated brokers.
        NamedRole::Broker if nodes.iter().all(|node| node.is_controller()) => {
            nodes.retain(|node| node.is_broker())
        }
        NamedRole::Broker => nodes.retain(|node| !node.is_controller()),
    }
}

/// Returns the commands of a script or CI pipeline, with shell loops unrolled and function calls expanded.
pub(super) fn unrolled(reader: &Reader<'_>, file: FileId) -> Script {
    let source = reader.sources.file(file);
    if pipelines::checkout_root(source.name()).is_some() {
        return pipelines::remote_format_steps(reader, file, |lines| {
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

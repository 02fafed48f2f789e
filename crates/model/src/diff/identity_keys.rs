//! The keys by which a node is recognised in another revision: its position in a pool, its disks, its names and its addresses.

use crate::kafka::node::Node;
use crate::kubernetes::operator::OperatorMember;
use crate::model::Model;
use crate::storage::disks::Disk;
use kraftlint_knowledge::kafka::address;
use kraftlint_reading::source::path;
use kraftlint_reading::text::Text;

/// Returns keys that a node may have in common with itself in another revision.
pub(super) type IdentityKeys = fn(&Model, &Node) -> Vec<String>;

/// The ways to recognise a node, the most reliable first. A key only matches if exactly one node has it in each revision.
pub(super) const IDENTITY_KEYS: [IdentityKeys; 14] = [
    // An operator numbers the pods of a pool, and may name them after ids that are not known.
    |_, node| position_in_pool(node, |member| &member.cluster),
    |_, node| position_in_pool(node, |member| path::file_name(&member.cluster)),
    |_, node| position_in_pool(node, |_| &node.folder),
    disks_with_node_name,
    Model::disks_of,
    |_, node| vec![node.name.clone()],
    name_in_stage,
    name_in_folder,
    |_, node| listener_addresses(node).collect(),
    // The files may have moved, as from `prod/kafka` to `deploy/prod/kafka`.
    |model, node| name_in_last_folders(model, node, 2),
    |model, node| name_in_last_folders(model, node, 1),
    machine_with_roles,
    data_dirs_in_folder,
    kind_of_pod_in_folder,
];

/// The pool and ordinal of a node that an operator runs, prefixed with what `cluster_key` returns for its cluster.
fn position_in_pool<'n>(node: &'n Node, cluster_key: impl Fn(&'n OperatorMember) -> &'n str) -> Vec<String> {
    let Some(member) = &node.operator_member else { return Vec::new() };
    vec![format!("{} {} {}", cluster_key(member), member.pool, member.ordinal)]
}

/// Each disk together with the name of the node, because each host may have a volume of the same name.
fn disks_with_node_name(model: &Model, node: &Node) -> Vec<String> {
    model.disks_of(node).into_iter().map(|disk| format!("{disk} {}", node.name)).collect()
}

/// Recognises a node whose stage has moved to another folder.
fn name_in_stage(model: &Model, node: &Node) -> Vec<String> {
    let Some(stage) = model.stage_of(node.process) else { return Vec::new() };
    vec![format!("{} {}", stage.name, name_without_folder(model, node))]
}

/// Recognises a node that another file has renamed: `Node::name` only has as much of the path as it needs to be unique.
fn name_in_folder(model: &Model, node: &Node) -> Vec<String> {
    vec![format!("{} {}", node.folder, name_without_folder(model, node))]
}

/// Recognises a node that stays on its machine, but is deployed by another tool that gives it another name.
fn machine_with_roles(_: &Model, node: &Node) -> Vec<String> {
    node.machine_names().iter().map(|name| format!("{name} {:?}", node.roles())).collect()
}

/// Recognises a node whose file name and address have both changed.
fn data_dirs_in_folder(model: &Model, node: &Node) -> Vec<String> {
    let dirs = model.data_dirs(node);
    dirs.iter().filter(|dir| dir.is_persistent()).map(|dir| format!("{} {dir}", node.folder)).collect()
}

/// Recognises a pod whose Kubernetes object was renamed. Claims and addresses are named after the object, so they all change with it.
fn kind_of_pod_in_folder(model: &Model, node: &Node) -> Vec<String> {
    let kind = match &node.operator_member {
        Some(member) if member.first_node == node.node_ref => format!("{:?}", member.operator),
        None if model.is_pod(node) => {
            format!("{:?}", (node.is_broker(), node.is_controller(), model.ordinal(node).unwrap_or(0)))
        }
        _ => return Vec::new(),
    };
    vec![format!("{} {kind}", node.folder)]
}

/// The name of the node, prefixed with the last `count` components of its folder.
fn name_in_last_folders(model: &Model, node: &Node, count: usize) -> Vec<String> {
    let folders = Vec::from_iter(node.folder.rsplit('/').take(count));
    let ordinal = node.operator_member.as_ref().map(|member| member.ordinal);
    vec![format!("{folders:?} {} {ordinal:?}", name_without_folder(model, node))]
}

impl Model {
    /// A name for each persistent data directory of a node, or one for all claims of an operator's node. Outside a container, the name
    /// includes the machine, since a path alone does not identify a disk.
    pub fn disks_of(&self, node: &Node) -> Vec<String> {
        if let Some(member) = node.operator_member.as_ref().filter(|member| member.keeps_data) {
            let namespace = member.object.namespace.as_ref().map_or("", Text::as_str);
            return vec![format!(
                "the claims of {namespace}/{} {}",
                name_without_folder(self, node),
                member.ordinal
            )];
        }

        let machine = || listener_addresses(node).next().map(|socket| address::host_of(&socket).to_owned());
        let persistent = self.data_dirs(node).into_iter().filter(|dir| dir.is_persistent());
        let named = persistent.map(|dir| match dir.disk {
            Disk::Machine if node.process.is_none() => {
                format!("{dir} on {}", machine().unwrap_or_else(|| node.folder.clone()))
            }
            _ => dir.to_string(),
        });
        named.collect()
    }
}

/// The `host:port` addresses at which the node's listeners say that other machines reach it.
pub(super) fn listener_addresses(node: &Node) -> impl Iterator<Item = String> {
    let listeners = node.advertised_and_opened_listeners();
    listeners.filter_map(|listener| {
        let host = listener.host().filter(|host| identifies_machine(host))?;
        Some(format!("{}:{}", address::to_lower_case(host), listener.port()?))
    })
}

impl Node {
    /// The names of the node's machine, according to its listeners, its own entry among the voters and its inventory.
    pub fn machine_names(&self) -> Vec<String> {
        let as_voter = if self.is_controller() { self.host_as_voter() } else { None };
        let mut other_names = Vec::from_iter(as_voter);
        other_names.extend(self.host.as_ref().and_then(|host| host.address.as_deref()));
        other_names.retain(|name| identifies_machine(name));
        other_names.extend(self.host.as_ref().map(|host| host.name.as_str()));

        let from_listeners = listener_addresses(self).map(|socket| address::host_of(&socket).to_owned());
        from_listeners
            .chain(other_names.into_iter().map(|name| address::to_lower_case(name).into_owned()))
            .collect()
    }
}

fn identifies_machine(host: &str) -> bool {
    !host.is_empty() && !address::is_wildcard(host) && !address::is_loopback(host)
}

/// The name of the node without any folder.
pub(super) fn name_without_folder(model: &Model, node: &Node) -> String {
    match model.process_of(node) {
        Some(process) => process.instance.numbered_name().unwrap_or_else(|| process.name.to_string()),
        None => path::file_name(&node.name).to_owned(),
    }
}

//! Splits the nodes into sets that never share a cluster, such as those of different overlays or inventories.

use crate::options::LoadOptions;
use crate::select::server_files::ServerFileSelection;
use crate::shared::prelude::*;
use kraftlint_knowledge::kafka::list;

/// Splits `nodes` by setup, and each setup into its alternatives.
pub(super) fn split(
    model: &Model,
    nodes: Vec<NodeRef>,
    sources: &Sources,
    options: &LoadOptions<'_>,
    selected: &ServerFileSelection,
) -> impl Iterator<Item = Vec<NodeRef>> {
    by_setup(model, nodes, sources, options).flat_map(move |nodes| by_alternative(model, nodes, selected))
}

/// Returns the name of the node's Compose stage, or an empty string.
pub(super) fn compose_stage(model: &Model, node: NodeRef) -> &str {
    model.node(node).and_then(|node| model.stage_of(node.process)).map_or("", |stage| &stage.name)
}

/// Splits the nodes by the setup that the caller has assigned to their files. Files on a disk all have the same, empty setup.
fn by_setup(
    model: &Model,
    members: Vec<NodeRef>,
    sources: &Sources,
    options: &LoadOptions<'_>,
) -> impl Iterator<Item = Vec<NodeRef>> {
    let mut setups = Groups::default();
    for node in members.into_iter().filter_map(|at| model.node(at)) {
        let caveat = options.partial_input.files.get(sources.name(node.anchor.file));
        setups.add(caveat.map_or("", |caveat| &caveat.setup), node.node_ref);
    }
    setups.into_values()
}

/// Splits the nodes into one set for each Helm release, overlay, inventory, variant or Compose stage.
///
/// Each step of a migration is also a set, if several hosts have a folder for it: `host1/step-2` and `host2/step-2`.
/// The nodes that belong to none of these come first.
fn by_alternative(
    model: &Model,
    members: Vec<NodeRef>,
    selected: &ServerFileSelection,
) -> impl Iterator<Item = Vec<NodeRef>> {
    let nodes = || members.iter().filter_map(|at| model.node(*at));
    let mut folders_by_step: HashMap<&str, HashSet<&str>> = HashMap::default();
    for folder in nodes().filter_map(step_folder) {
        folders_by_step.entry(path::file_name(folder)).or_default().insert(folder);
    }
    let shared_inventories = inventories_with_several_clusters(model);

    let mut sets = Groups::default();
    for node in nodes() {
        // In an inventory with several clusters, the groups of a host tell them apart.
        let inventory = node.host.as_deref().map(|host| {
            (
                without_roles(&host.inventory),
                shared_inventories.contains(&host.inventory).then_some(&host.groups),
            )
        });
        let step = step_folder(node)
            .map(path::file_name)
            .filter(|name| folders_by_step.get(name).is_some_and(|folders| folders.len() > 1));
        let variant = selected.variant_groups.get(&node.anchor.file);
        let alternative =
            (inventory, generator(model, node), step, variant, compose_stage(model, node.node_ref));
        sets.add(alternative, node.node_ref);
    }
    sets.into_values()
}

/// Returns the nearest folder around the node that is named like a step, such as `host1/step-2`.
fn step_folder(node: &Node) -> Option<&str> {
    path::upwards(&node.folder).find(|folder| by_name::is_migration_step(path::file_name(folder)))
}

/// Returns the Helm release or overlay that produced the node's pod, or its ConfigMap if nothing else is known about the node.
fn generator<'m>(model: &'m Model, node: &'m Node) -> Option<&'m str> {
    match model.deployment_of(node.process) {
        Some(deployment) => deployment.generator_name(),
        None if model.variants.generated.contains_key(&node.folder) => Some(&node.folder),
        None => None,
    }
}

/// Splits the path of an inventory into its names, except those of roles: the hosts in `broker/` and `controller/` are not alternatives.
fn without_roles(inventory: &str) -> Vec<&str> {
    let is_role = |folder: &str| {
        ["broker", "controller"].contains(&folder.trim_start_matches("kafka-").trim_end_matches('s'))
    };
    inventory.split('/').filter(|folder| !folder.is_empty() && !is_role(folder)).collect()
}

/// Returns the inventories that contain several clusters whose voters are unknown. The evidence is that controllers in different
/// groups have the same id, and that the controllers do not [fill one quorum](fill_one_quorum).
fn inventories_with_several_clusters(model: &Model) -> HashSet<&String> {
    let mut controllers: HashMap<&String, Vec<&Node>> = HashMap::default();
    for node in model.nodes.iter() {
        if let Some(host) = &node.host
            && node.is_controller()
            && node.quorum_list().is_none_or(|list| list.known_str().is_none())
        {
            controllers.entry(&host.inventory).or_default().push(node);
        }
    }
    controllers.retain(|_, nodes| repeat_id_across_groups(nodes) && !fill_one_quorum(nodes));
    controllers.into_keys().collect()
}

/// Returns `true` if two of the `nodes` have the same id, but their hosts are in different Ansible groups.
fn repeat_id_across_groups(nodes: &[&Node]) -> bool {
    let mut groups = HashMap::default();
    let mut ids = nodes.iter().filter_map(|node| node.host.as_deref().zip(node.id()));
    ids.any(|(host, id)| *groups.entry(id).or_insert(&host.groups) != &host.groups)
}

/// Returns `true` if each controller lists as many voters as there are controllers. A repeated id is then a mistake, not a second cluster.
fn fill_one_quorum(controllers: &[&Node]) -> bool {
    let entries = |node: &Node| Some(list::non_empty_elements(node.quorum_list()?.slice()).count());
    controllers.iter().all(|node| entries(node) == Some(controllers.len()))
}

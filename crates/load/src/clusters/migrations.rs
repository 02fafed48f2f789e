//! Brokers that belong to a migration from ZooKeeper, although they do not name its controllers.

use crate::shared::prelude::*;

/// Each such broker, and a node of its migration. A name without a domain may mean another ZooKeeper on each host. But if the folders of
/// one migration share it, so does a folder beside them.
pub(crate) fn left_out(model: &Model) -> Vec<(NodeRef, NodeRef)> {
    let mut migrations: HashMap<_, (_, HashSet<&str>, HashSet<_>)> = HashMap::default();
    for node in model.nodes.iter().filter(|node| migrates(node)) {
        let Some(place) = place(node) else { continue };
        let (first, folders, ids) =
            migrations.entry(place).or_insert_with(|| (node, HashSet::default(), HashSet::default()));
        // The controllers are a complete cluster by themselves, which only the brokers that name them join.
        if first.is_controller() && !node.is_controller() {
            *first = node;
        }
        folders.insert(&node.folder);
        ids.insert(node.id());
    }
    let brokers = model.nodes.iter().filter(|node| !migrations.is_empty() && !node.is_kraft());
    let pairs = brokers.filter_map(|broker| {
        let (first, folders, ids) = migrations.get(&place(broker)?)?;
        // With the same id, it is the same broker at an earlier step.
        (folders.len() > 1 && !ids.contains(&broker.id())).then_some((broker.at, first.at))
    });
    pairs.collect()
}

/// The folder above that of the node, and its ZooKeeper.
fn place(node: &Node) -> Option<(&str, &str)> {
    if node.process.is_some() {
        return None;
    }

    let servers = node.lookup("zookeeper.connect").known()?;
    let host = servers.split([':', ',', '/']).next()?;
    (!address::is_loopback(host)).then(|| (path::parent(&node.folder), servers))
}

/// Is the node migrating from ZooKeeper to KRaft?
pub(crate) fn migrates(node: &Node) -> bool {
    let flag = node.settings.get("zookeeper.metadata.migration.enable");
    flag.is_some_and(|s| s.value.known().is_none_or(|v| v.trim().eq_ignore_ascii_case("true")))
}

//! Finds the brokers that belong to a migration from ZooKeeper, although they do not name its controllers.

use crate::shared::prelude::*;

/// The migrating nodes that share a parent folder and a ZooKeeper.
struct Migration<'m> {
    /// The first node that is not a controller, or else the first node.
    representative: &'m Node,
    folders: HashSet<&'m str>,
    ids: HashSet<Option<i32>>,
}

/// Returns each ZooKeeper-mode broker that belongs to a migration, paired with a node of that migration.
///
/// A name without a domain may mean another ZooKeeper on each host. But if several folders of one migration share the name, so does
/// a folder next to them.
pub(crate) fn unmigrated_brokers(model: &Model) -> Vec<(NodeRef, NodeRef)> {
    let mut migrations = HashMap::default();
    for node in model.nodes.iter().filter(|node| migrates(node)) {
        let Some(key) = migration_key(node) else { continue };
        let migration = migrations.entry(key).or_insert_with(|| Migration {
            representative: node,
            folders: HashSet::default(),
            ids: HashSet::default(),
        });
        // The controllers are a complete cluster by themselves, which only the brokers that name them join.
        if migration.representative.is_controller() && !node.is_controller() {
            migration.representative = node;
        }
        migration.folders.insert(&node.folder);
        migration.ids.insert(node.id());
    }
    if migrations.is_empty() {
        return Vec::new();
    }

    let mut pairs = Vec::new();
    for broker in model.nodes.iter().filter(|node| !node.is_kraft()) {
        let Some(migration) = migration_key(broker).and_then(|key| migrations.get(&key)) else { continue };
        // A broker with the id of a migrating node is that node at an earlier step.
        if migration.folders.len() > 1 && !migration.ids.contains(&broker.id()) {
            pairs.push((broker.node_ref, migration.representative.node_ref));
        }
    }
    pairs
}

/// Returns the parent of the node's folder and its `zookeeper.connect`, or `None` for a container or a ZooKeeper on loopback.
fn migration_key(node: &Node) -> Option<(&str, &str)> {
    if node.process.is_some() {
        return None;
    }

    let servers = node.lookup("zookeeper.connect").known()?;
    let host = servers.split([':', ',', '/']).next()?;
    (!address::is_loopback(host)).then(|| (path::parent(&node.folder), servers))
}

/// Returns `true` if the node is migrating from ZooKeeper to KRaft, or may be because the value of the setting is unknown.
pub(crate) fn migrates(node: &Node) -> bool {
    let flag = node.settings.get("zookeeper.metadata.migration.enable");
    flag.is_some_and(|flag| {
        flag.value.known_str().is_none_or(|value| value.trim().eq_ignore_ascii_case("true"))
    })
}

//! The resources of Strimzi for Connect and MirrorMaker.

use crate::shared::yaml_fields::{at, items};
use model::{OperatedConnector, OperatedMirror, OperatedWorker};
use reading::yaml::{NodeId, Tree};

pub(crate) fn worker(tree: &Tree, root: NodeId) -> Option<OperatedWorker> {
    let text = |keys: &[&str]| tree.text(at(tree, root, keys)?);
    let factor = |topic: &str| {
        let key = format!("{topic}.storage.replication.factor");
        let value = text(&["spec", "config", &key]);
        (key, value)
    };
    Some(OperatedWorker {
        name: text(&["metadata", "name"])?,
        namespace: text(&["metadata", "namespace"]).map(|name| name.as_str().to_owned()),
        servers: text(&["spec", "bootstrapServers"]),
        takes_resources: text(&["metadata", "annotations", "strimzi.io/use-connector-resources"])
            .is_some_and(|value| value.as_str() != "false"),
        factors: ["config", "offset", "status"].map(factor).into(),
        group: text(&["spec", "groupId"]).or_else(|| text(&["spec", "config", "group.id"])),
    })
}

pub(crate) fn connector(tree: &Tree, root: NodeId) -> Option<OperatedConnector> {
    let text = |keys: &[&str]| tree.text(at(tree, root, keys)?);
    Some(OperatedConnector {
        name: text(&["metadata", "name"])?,
        worker: text(&["metadata", "labels", "strimzi.io/cluster"])?,
    })
}

pub(crate) fn mirror(tree: &Tree, root: NodeId) -> OperatedMirror {
    let each = |list: &str, key: &'static str| {
        items(tree, at(tree, root, &["spec", list]))
            .into_iter()
            .filter_map(move |item| at(tree, item, &[key]))
    };
    let used = at(tree, root, &["spec", "connectCluster"])
        .into_iter()
        .chain(each("mirrors", "sourceCluster"))
        .chain(each("mirrors", "targetCluster"));
    OperatedMirror {
        aliases: each("clusters", "alias").filter_map(|alias| tree.text(alias)).collect(),
        used: used.filter_map(|alias| tree.text(alias)).collect(),
    }
}

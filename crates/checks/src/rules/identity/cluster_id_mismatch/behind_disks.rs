//! KL130: the files give the nodes different cluster ids, but their disks already have one and the same.
//!
//! Up to 3.6, and with Bitnami's images, the id on the disk wins without a message. Otherwise KL134 reports the node.

use super::{given, values};
use crate::base::prelude::*;
use crate::rules::identity::cluster_ids::{comparable, configured, effective};
use kraftlint_knowledge::kafka::cluster_id::NodeClusterId;

pub(super) fn check(cx: &OneCluster<'_>) -> Option<Finding> {
    if cx.members().all(|node| node.meta_properties.is_empty()) {
        return None;
    }
    let in_files = given::all(cx, configured);
    if distinct(in_files.iter().filter_map(|given| given.value())).len() < 2 {
        return None;
    }

    let finding = values::check(cx, &given::all(cx, unless_on_disk))?;
    let caveat = "For now, the id in meta.properties takes precedence, so this only fails once a node starts with \
         an empty data directory.";
    Some(finding.severity(Severity::Warning).advise(caveat))
}

/// The id in the files if the disk has another one. Otherwise that of the disk, which shows who is right.
fn unless_on_disk(node: &Node) -> Option<&NodeClusterId> {
    let (on_disk, Some(in_files)) = (effective(node)?, configured(node)) else { return effective(node) };
    let value = comparable(in_files, node.versions);
    Some(if value.is_some() && value != comparable(on_disk, node.versions) { in_files } else { on_disk })
}

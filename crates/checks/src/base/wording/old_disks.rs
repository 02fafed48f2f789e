//! What each platform does with the disks of a node that is stopped or removed.

use std::collections::BTreeSet;

use super::config_form::ConfigForm;
use crate::base::prelude::*;

/// Says so if they are deleted when the node's workload is.
pub(crate) fn deleted_with_workload(model: &Model, node: &Node) -> Option<&'static str> {
    if let (Some(cluster), Some(member)) = (model.strimzi_cluster(node), &node.operator_member) {
        let pool = cluster.pools.iter().find(|pool| pool.name.as_str() == member.pool)?;
        let sentence =
            "deleteClaim is true, so deleting the resources also deletes the claims and their data.";
        return pool.deletes_claims().then_some(sentence);
    }

    let sentence =
        "whenDeleted is Delete, so deleting the StatefulSet also deletes the claims and their data.";
    model.pod(node)?.fixed_spec.as_ref()?.deletes_claims_with_set.then_some(sentence)
}

/// Says so if they are deleted when the workload gets fewer replicas.
pub(crate) fn deleted_with_replicas(model: &Model, node: &Node) -> Option<&'static str> {
    let sentence = "whenScaled is Delete, so Kubernetes deletes the claims of these pods and their data.";
    model.pod(node)?.fixed_spec.as_ref()?.deletes_claims_with_pods.then_some(sentence)
}

/// What must come before these nodes are stopped, which means that their workloads are scaled to zero.
///
/// They must be the earlier nodes: only the policy that is deployed counts.
pub(crate) fn retain_claims<'m>(model: &Model, nodes: impl IntoIterator<Item = &'m Node>) -> Option<String> {
    const POLICY: &str = "persistentVolumeClaimRetentionPolicy.whenScaled";

    let (mut places, mut is_certain) = (BTreeSet::new(), false);
    for node in nodes {
        let Some(set) = model.pod(node).and_then(|pod| pod.fixed_spec.as_ref()) else { continue };
        let has_unknown_policy = set.fields.iter().any(|(key, _)| *key == "whenScaled");
        if !set.deletes_claims_with_pods && !has_unknown_policy {
            continue;
        }

        is_certain |= set.deletes_claims_with_pods;
        places.insert(match ConfigForm::in_revision(model, node) {
            ConfigForm::BitnamiValues if node.is_controller() => format!("controller.{POLICY}"),
            ConfigForm::BitnamiValues => format!("broker.{POLICY}"),
            _ => format!("{POLICY} of the StatefulSet {}", set.object.name),
        });
    }
    if places.is_empty() {
        return None;
    }

    let cause = if is_certain { "Because" } else { "If" };
    let places = Vec::from_iter(places).join(" and ");
    Some(format!(
        "{cause} whenScaled is Delete, stopping the pods deletes their claims and data. First set {places} to \
         Retain in the deployed and the new files, and apply the deployed ones."
    ))
}

/// What must come before these later nodes start again, perhaps on a disk whose files have been moved.
pub(crate) fn lift_partition<'m>(model: &Model, nodes: impl IntoIterator<Item = &'m Node>) -> Option<String> {
    let sentence = "Set rollingUpdate.partition to 0 in the new files, or pods with a lower ordinal restart with \
         their old settings.";
    nodes.into_iter().any(|node| model.is_held_back(node)).then(|| sentence.to_owned())
}

/// Where the data is if the files do not say that it is deleted.
pub(crate) fn left_behind(model: &Model, node: &Node) -> &'static str {
    match ConfigForm::in_revision(model, node) {
        ConfigForm::ConfluentOperator => "The operator may delete the claims and their data.",
        _ if model.is_pod(node) => {
            "The data stays behind in the old claims, until they or their namespace are deleted."
        }
        _ => "The data stays behind on the old disks.",
    }
}

//! KL632: a node pool that its cluster needs, but never gets.

use super::resources::clusters;
use crate::base::prelude::*;
use kraftlint_knowledge::strimzi::CLUSTER_LABEL;
use kraftlint_model::StrimziCluster;
use kraftlint_model::kubernetes::strimzi_details::{OmittedPool, OmittedPoolReason};

pub(super) fn check(cx: &WholeRun<'_>, out: &mut Sink) {
    for cluster in clusters(cx) {
        let (mut found, mut unlabelled) = (Vec::new(), Vec::new());
        for OmittedPool { name, reason: omission } in &cluster.details.omitted_pools {
            match omission {
                OmittedPoolReason::MissingLabel => unlabelled.push(name),
                OmittedPoolReason::NotInKustomization { path, after } => {
                    found.push(not_listed(name, &cluster.name, path, after))
                }
            }
        }
        if let Some((first, others)) = unlabelled.split_first() {
            let finding = without_label(first, cluster);
            found.push(
                others.iter().fold(finding, |all, pool| all.related_text(pool, "needs the label, too")),
            );
        }
        out.extend(found.into_iter().map(|finding| cx.about(cx.model.node(cluster.node), finding)));
    }
}

fn without_label(pool: &Text, owner: &StrimziCluster) -> Finding {
    let cluster = &owner.name;
    let message =
        format!("the node pool {pool} has no label {CLUSTER_LABEL}, so {cluster} does not get its nodes");
    let finding = Finding::at(Code::KL632, pool.slice(), message)
        .label("belongs to no cluster")
        .related_text(cluster, "needs this pool")
        .help(format!(
            "Add `{CLUSTER_LABEL}: {cluster}` to the pool's metadata.labels. Strimzi finds the pools of a cluster \
             by this label, and creates no pods until it has both controllers and brokers."
        ));
    match owner.pools.first() {
        // Baselines know this problem as a role that the other pools lack.
        Some(first) => finding.key("roles").fingerprinted_in(first.name.file()),
        None => finding.key(format!("{pool} {CLUSTER_LABEL}")),
    }
}

fn not_listed(pool: &Text, cluster: &Text, path: &str, after: &Text) -> Finding {
    let message = format!("this kustomization deploys the cluster {cluster}, but not its node pool {pool}");
    Finding::at(Code::KL632, after.slice(), message)
        .label(format!("{path} is missing from this list"))
        .related_text(pool, "not deployed")
        .help(format!(
            "Add `{path}` to `resources`, unless the pool is deployed from outside these files. Strimzi creates no \
             pods until the cluster has both controllers and brokers."
        ))
        .precaution("If the cluster already runs, first make sure that this file matches its running pool.")
        .key(format!("{pool} resources"))
}

//! KL968: a cluster of Strimzi loses volumes that have data: alone, with their pool, or with the name
//! of the cluster.
//!
//! Source: strimzi-kafka-operator `PvcReconciler.java`, `PersistentVolumeClaimUtils.java` and `kafka_run.sh`.

use super::differences::{kubectl, report};
use super::pools::{self, ComparedPools};
use super::storage_ignored::forbidden;
use crate::base::prelude::*;
use crate::base::wording::command::{explained, object_name};
use crate::rules::changes::advice::NEW_CLUSTER;
use kraftlint_model::{NodePool, PoolStorage, PoolVolume};

pub(crate) fn check(cx: &OneChange<'_>, out: &mut Sink) {
    for pools in pools::of(cx).filter(|pools| pools.has_data) {
        let mut found = Vec::from_iter(replaced_cluster(&pools));
        found.extend(pools.removed.iter().filter_map(|pool| removed_pool(&pools, pool)));
        for (old, new) in pools.kept.iter().filter(|(old, _)| old.keeps_data()) {
            let both = old.storage.as_ref().zip(new.storage.as_ref());
            let Some((was, is)) = both.filter(|(was, is)| forbidden(was, is).is_empty()) else { continue };
            if let Some(finding) = lost_metadata(&pools, old, was, is) {
                found.push(finding);
                continue;
            }
            let gone = was.claims().filter(|volume| is.volume(volume.id).is_none());
            found.extend(gone.filter_map(|volume| removed_volume(&pools, old, volume, is)));
        }
        out.extend(found.into_iter().map(|finding| finding.node(pools.node)));
    }
}

fn fate(is_deleted: bool) -> &'static str {
    match is_deleted {
        true => "deleteClaim is true, so the claims are deleted with their data",
        false => "the data stays behind in claims that nothing uses",
    }
}

fn severity(is_certain: bool) -> Severity {
    if is_certain { Severity::Error } else { Severity::Warning }
}

fn replaced_cluster(pools: &ComparedPools<'_>) -> Option<Finding> {
    let difference = pools::replacement(pools.old_cluster, pools.cluster)?;
    let is_deleted = pools.old_cluster.known_pools()?.into_iter().any(NodePool::deletes_claims);
    let help = format!(
        "The claims are named after the cluster, and belong to its namespace. When the old resources are \
         deleted, {}. Keep the {}. If the cluster needs another one, {NEW_CLUSTER}",
        fate(is_deleted),
        difference.key
    );

    let outcome = format!("Strimzi creates an empty cluster in place of {}", pools.old_cluster.name);
    Some(report(Code::KL968, &outcome, &[difference])?.severity(Severity::Error).help(help))
}

fn removed_pool(pools: &ComparedPools<'_>, pool: &NodePool) -> Option<Finding> {
    let (name, cluster) = (&pool.name, &pools.cluster.name);
    let is_controller = pool.role("controller").is_some();
    let has_same_roles = |new: &&&NodePool| {
        ["broker", "controller"].iter().all(|role| new.role(role).is_some() == pool.role(role).is_some())
    };
    let finding = match pools.added.iter().find(has_same_roles) {
        _ if !pool.keeps_data() => return None,
        Some(new) => {
            let message = format!(
                "the node pool {name} of {cluster} is replaced by {}, which starts with empty disks",
                new.name
            );
            Finding::at(Code::KL968, new.name.slice(), message).label(format!("was {name}"))
        }
        None => {
            let message = format!("the node pool {name} of {cluster} is removed with its disks");
            Finding::at(Code::KL968, cluster.slice(), message).label(format!("had the pool {name}"))
        }
    };

    let way = if is_controller {
        Advice::from(
            "Its controllers have the cluster's metadata, and Strimzi cannot replace them. Keep the pool \
             and its name.",
        )
    } else {
        let (kubectl, pool) = (kubectl(&pools.cluster.object), object_name(name.as_str()));
        Advice::from("Empty the pool first:").then(Advice::Steps(vec![
            format!("Keep {name} in the files, alongside any new pool.").into(),
            explained(format!("To look up its ids, run `{kubectl} get kafkanodepool {pool}`.")).into(),
            pools.empty_brokers("these brokers"),
            "Set its replicas to 0, and remove it when its pods are gone.".into(),
        ]))
    };

    let help = format!("Its pods are deleted with it, and {}.", fate(pool.deletes_claims()));
    Some(
        finding
            .severity(severity(is_controller || pool.deletes_claims()))
            .help(help)
            .advise(way)
            .key(name.as_str()),
    )
}

/// A controller that gets another volume for the metadata log fetches that log from the other controllers.
fn lost_metadata(
    pools: &ComparedPools<'_>,
    pool: &NodePool,
    old: &PoolStorage,
    new: &PoolStorage,
) -> Option<Finding> {
    if pools.old_controllers()? != 1 || pool.nodes_with("controller")? != 1 {
        return None;
    }

    let (from, to) = (old.metadata_volume()?, new.metadata_volume()?);
    let (was, id) = (from.id?, to.id?);
    if !from.is_persistent || was == id {
        return None;
    }

    let message = format!(
        "the metadata log of the only controller of {} changes from volume {was} to volume {id}",
        pools.cluster.name
    );
    let finding = Finding::at(Code::KL968, to.metadata.as_ref().unwrap_or(&to.anchor).slice(), message)
        .label("starts without metadata")
        .severity(Severity::Error)
        .help(format!(
            "Strimzi does not copy the log, and no other controller has it, so all topics are lost. \
             Keep volume {was}, and write `kraftMetadata: shared` only there."
        ));
    Some(finding.key("kraftMetadata"))
}

/// A node that is only a controller has no partitions.
fn removed_volume(
    pools: &ComparedPools<'_>,
    pool: &NodePool,
    volume: &PoolVolume,
    storage: &PoolStorage,
) -> Option<Finding> {
    let id = volume.id?;
    let is_broker = pool.role("broker").is_some();
    if !is_broker {
        return None;
    }

    let message = format!("volume {id} of the node pool {} is removed, with the partitions on it", pool.name);
    let finding = Finding::at(Code::KL968, storage.kind.slice(), message)
        .label(format!("had volume {id}"))
        .severity(severity(volume.deletes_claim))
        .help(format!("Strimzi does not move them, and {}.", fate(volume.deletes_claim)))
        .advise(empty_volume(pools, id));
    Some(finding.key(format!("{} volume {id}", pool.name)))
}

fn empty_volume(pools: &ComparedPools<'_>, id: u32) -> Advice {
    let rebalance = "Move its partitions with a KafkaRebalance in the mode remove-disks.".to_owned();
    let describe = pools.tools.run(AdminTask::command("log-dirs", "--describe"));

    Advice::from("Empty the volume first:").then(Advice::Steps(vec![
        "Keep it in the files, alongside any new volume.".into(),
        pools.or_reassign(rebalance, "whose log_dirs are on other volumes"),
        describe.then(format!("Only continue if /var/lib/kafka/data-{id} has no partition on any broker.")),
        "Remove the volume.".into(),
    ]))
}

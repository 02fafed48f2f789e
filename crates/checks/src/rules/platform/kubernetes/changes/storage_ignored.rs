//! KL967: a change to the storage of a node pool that Strimzi ignores.
//!
//! Source: strimzi-kafka-operator `StorageDiff.java` and `KafkaPool.java`.

use std::cmp::Ordering;

use super::differences::{ObjectChange, growth, in_fields, report};
use super::pools::{self, ComparedPools};
use crate::base::prelude::*;
use kraftlint_model::{NodePool, PoolStorage};

pub(crate) fn check(cx: &OneChange<'_>, out: &mut Sink) {
    for pools in pools::of(cx) {
        let found = pools.kept.iter().filter_map(|(old, new)| judge(&pools, old, new));
        out.extend(found.map(|finding| finding.node(pools.node)));
    }
}

/// The changes that are not allowed. With one of them, Strimzi ignores all others, too.
pub(super) fn forbidden<'m>(old: &PoolStorage, new: &'m PoolStorage) -> Vec<ObjectChange<'m>> {
    if let Some(kind) = ObjectChange::of("type", "", &old.kind, &new.kind) {
        return vec![kind];
    }
    let mut all = Vec::new();
    for (was, is) in new.volumes.iter().filter_map(|is| Some((old.volume(is.id)?, is))) {
        let owner = is.id.map(|id| format!(" of volume {id}")).unwrap_or_default();
        all.extend(in_fields(&owner, &was.fields, &is.fields));
        if growth(&was.size, &is.size) == Some(Ordering::Less) {
            all.extend(ObjectChange::of("size", &owner, &was.size, &is.size));
        }
    }
    all
}

fn judge(pools: &ComparedPools<'_>, old: &NodePool, new: &NodePool) -> Option<Finding> {
    let (was, is) = (old.storage.as_ref()?, new.storage.as_ref()?);
    let outcome = format!("Strimzi ignores the new storage of the node pool {}", new.name);
    let finding = report(Code::KL967, &outcome, &forbidden(was, is))?;
    let help = "The pods keep their old storage, and every other change to it is ignored, too. Go back to \
                the old value.";
    Some(finding.help(help).advise(other_disks(pools, old)))
}

fn other_disks(pools: &ComparedPools<'_>, pool: &NodePool) -> Advice {
    if pool.role("controller").is_some() {
        return Advice::from(
            "Strimzi cannot replace a pool of controllers. For other disks, create a new cluster and copy \
             the topics with MirrorMaker 2; storage of the type jbod can also get a new volume with another \
             id.",
        );
    }

    Advice::from("To get other disks:").then(Advice::Steps(vec![
        "Add a node pool with the new storage.".into(),
        pools.empty_brokers("the old brokers"),
        "Set replicas of the old pool to 0, and remove it when its pods are gone.".into(),
    ]))
}

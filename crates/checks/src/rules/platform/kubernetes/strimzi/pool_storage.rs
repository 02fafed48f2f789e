//! KL632: storage that Strimzi's schema allows, but that the operator refuses or no longer changes.
//!
//! Source: strimzi-kafka-operator `StorageUtils.java`, `VolumeUtils.java` and `StorageDiff.java`.

use super::resources::clusters;
use crate::base::prelude::*;
use kraftlint_model::NodePool;
use kraftlint_model::kubernetes::strimzi_details::{MissingStorageField, StorageField};

const FROZEN: &str = "Strimzi ignores every change to the storage of such a pool.";

pub(super) fn check(cx: &WholeRun<'_>, out: &mut Sink) {
    for cluster in clusters(cx) {
        let mut found = Vec::from_iter(cluster.details.missing_storage_fields.iter().map(missing_field));
        for pool in &cluster.pools {
            found.extend(repeated_id(pool).or_else(|| second_metadata_volume(pool)));
        }
        for finding in found {
            out.push(cx.about(cx.model.node(cluster.node), finding.key("storage")));
        }
    }
}

fn missing_field(gap: &MissingStorageField) -> Finding {
    let (what, advice) = match gap.field {
        StorageField::Volumes => ("jbod storage without volumes", "List at least one under `volumes`."),
        StorageField::Id => ("a volume without an id", "Give each volume its own `id`."),
        StorageField::Size => ("a claim without a size", "Set its `size`."),
    };
    Finding::new(Code::KL632, gap.place, format!("the node pool {} has {what}", gap.pool))
        .label("refused by Strimzi")
        .help(format!("Strimzi will not create or update the cluster. {advice}"))
        .precaution("If the pool has data, use the ids and sizes of its claims.")
}

fn repeated_id(pool: &NodePool) -> Option<Finding> {
    let mut seen = HashSet::default();
    let second = pool.storage.as_ref()?.volumes.iter().find(|volume| !seen.insert(volume.id))?;

    let message = format!("two volumes of the node pool {} have the id {}", pool.name, second.id?);
    let finding = Finding::at(Code::KL632, second.anchor.slice(), message)
        .label("already in use")
        .help(format!("{FROZEN} Give the new volume its own id."))
        .precaution("A volume that has data must keep its id.");
    Some(finding)
}

fn second_metadata_volume(pool: &NodePool) -> Option<Finding> {
    let mut marks = pool.storage.as_ref()?.volumes.iter().filter_map(|volume| volume.metadata.as_ref());
    let (first, second) = (marks.next()?, marks.next()?);

    let message = format!("two volumes of the node pool {} have kraftMetadata", pool.name);
    let finding = Finding::at(Code::KL632, second.slice(), message)
        .effect(Effect::Misbehaves, None)
        .label("only one volume may have it")
        .related_text(first, "here too")
        .help(format!("{FROZEN} Remove one of them."))
        .precaution("If the pool has data, keep it on the volume that has the metadata log.");
    Some(finding)
}

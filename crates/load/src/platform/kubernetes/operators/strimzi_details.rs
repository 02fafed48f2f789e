//! Reads the details of a Strimzi cluster that only some rules need: the hosts of its listeners, whether it enables node pools,
//! and missing fields of its storage.

use super::resource::OperatorResource;
use super::strimzi_pools::{ClusterPool, ClusterPools};
use crate::shared::yaml::value::YamlValue;
use kraftlint_model::kubernetes::strimzi_details::{
    BrokerEntry, ListenerHosts, MissingStorageField, StorageField, StrimziDetails,
};

/// Reads the details of `cluster` and its `pools`, skipping resources that a template or a patch may change.
pub(super) fn read_details(cluster: &OperatorResource<'_>, pools: &ClusterPools<'_, '_>) -> StrimziDetails {
    let mut details = StrimziDetails::default();
    if cluster.is_final() {
        details.listeners.extend(cluster.spec.items("kafka.listeners").iter().filter_map(listener_hosts));
        details.enables_pools = cluster.annotation("strimzi.io/node-pools").as_str() == "enabled";
    }

    for ClusterPool { resource, pool } in &pools.all {
        if resource.is_final()
            && let Some((section, field)) = missing_storage_field(resource.spec.lookup("storage"))
            && let Some(storage_type) = section.text("type")
        {
            details.missing_storage_fields.push(MissingStorageField {
                pool: pool.name.clone(),
                place: storage_type.span(),
                field,
            });
        }
    }
    details
}

/// Returns which hosts a listener configures, or `None` if a section is a placeholder, or the port or a broker id is not a number.
fn listener_hosts(listener: &YamlValue) -> Option<ListenerHosts> {
    let configuration = listener.lookup("configuration");
    let sections = [configuration, configuration.lookup("bootstrap"), configuration.lookup("brokers")];
    if sections.into_iter().any(is_placeholder) {
        return None;
    }

    let mut brokers = Vec::new();
    for entry in configuration.items("brokers") {
        let written = entry.text("broker")?;
        brokers.push(BrokerEntry { id: written.number()?, written, has_host: entry.has("host") });
    }
    Some(ListenerHosts {
        port: listener.port("port")?,
        has_bootstrap: configuration.has("bootstrap.host"),
        has_template: configuration.has("hostTemplate"),
        brokers,
    })
}

/// Returns the first section that lacks a required field, which is `storage` or one of its volumes, together with that field.
fn missing_storage_field(storage: &YamlValue) -> Option<(&YamlValue, StorageField)> {
    if storage.str("type") != "jbod" {
        return is_claim_without_size(storage).then_some((storage, StorageField::Size));
    }

    let volumes = storage.lookup("volumes");
    if volumes.list().is_empty() && !is_placeholder(volumes) {
        return Some((storage, StorageField::Volumes));
    }
    for volume in volumes.list() {
        if !volume.has("id") {
            return Some((volume, StorageField::Id));
        }
        if is_claim_without_size(volume) {
            return Some((volume, StorageField::Size));
        }
    }
    None
}

fn is_claim_without_size(volume: &YamlValue) -> bool {
    volume.str("type") == "persistent-claim" && !volume.has("size")
}

/// Returns `true` if a template tag or a non-null scalar stands where a list or mapping is expected, as in `volumes: ${VOLUMES}`.
fn is_placeholder(section: &YamlValue) -> bool {
    matches!(section, YamlValue::Unknown(_) | YamlValue::Scalar(_, Some(_)))
}

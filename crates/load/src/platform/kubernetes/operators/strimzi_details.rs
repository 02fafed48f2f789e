//! What the resources of Strimzi say about single brokers and volumes.

use super::resource::OperatorResource;
use super::strimzi_pools::ClusterPools;
use crate::shared::yaml::value::YamlValue;
use kraftlint_model::kubernetes::strimzi_details::{
    BrokerEntry, ListenerHosts, StorageField, StorageGap, StrimziDetails,
};

pub(super) fn read(cluster: &OperatorResource<'_>, pools: &ClusterPools<'_, '_>) -> StrimziDetails {
    let mut details = StrimziDetails::default();
    if cluster.is_final() {
        details.listeners.extend(cluster.spec.items("kafka.listeners").iter().filter_map(hosts));
        let annotations = cluster.object.root.at("metadata.annotations");
        details.enables_pools = annotations.get("strimzi.io/node-pools").as_str() == "enabled";
    }

    for (found, pool) in pools.all.iter().filter(|(found, _)| found.is_final()) {
        if let Some((owner, field)) = missing_field(found.spec.at("storage"))
            && let Some(kind) = owner.text("type")
        {
            details.storage_gaps.push(StorageGap { pool: pool.name.clone(), place: kind.span(), field });
        }
    }
    details
}

/// `None` if a placeholder stands for a part of them.
fn hosts(listener: &YamlValue) -> Option<ListenerHosts> {
    let configuration = listener.at("configuration");
    if [configuration, configuration.at("bootstrap"), configuration.at("brokers")]
        .into_iter()
        .any(is_placeholder)
    {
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

/// The storage or the volume that lacks a field.
fn missing_field(storage: &YamlValue) -> Option<(&YamlValue, StorageField)> {
    if storage.str("type") != "jbod" {
        return lacks_size(storage).then_some((storage, StorageField::Size));
    }

    let volumes = storage.at("volumes");
    if volumes.list().is_empty() && !is_placeholder(volumes) {
        return Some((storage, StorageField::Volumes));
    }
    for volume in volumes.list() {
        if !volume.has("id") {
            return Some((volume, StorageField::Id));
        }
        if lacks_size(volume) {
            return Some((volume, StorageField::Size));
        }
    }
    None
}

fn lacks_size(volume: &YamlValue) -> bool {
    volume.str("type") == "persistent-claim" && !volume.has("size")
}

/// Is there a text in place of this list or mapping?
fn is_placeholder(section: &YamlValue) -> bool {
    matches!(section, YamlValue::Unknown(_) | YamlValue::Scalar(_, Some(_)))
}

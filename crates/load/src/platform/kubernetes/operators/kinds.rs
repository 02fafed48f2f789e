//! Which objects are resources of an operator.

use crate::platform::kubernetes::objects::KubernetesObject;

/// Does an operator make nodes of it?
pub(crate) fn has_nodes(object: &KubernetesObject) -> bool {
    (object.is("Kafka") || object.is("KRaftController")) && is_resource(object)
}

/// Is it checked together with such a resource?
pub(crate) fn belongs_to_cluster(object: &KubernetesObject) -> bool {
    let kinds = ["KafkaNodePool", "KafkaTopic", "KafkaUser", "KafkaConnector", "Connector"];
    kinds.contains(&object.kind.as_str()) && is_resource(object)
}

pub(crate) fn is_resource(object: &KubernetesObject) -> bool {
    is_for_strimzi(object) || is_for_confluent(object)
}

/// The items of a typed list need no `apiVersion`.
pub(super) fn is_for_strimzi(object: &KubernetesObject) -> bool {
    let version = object.root.str("apiVersion");
    version.starts_with("kafka.strimzi.io/") || (version.is_empty() && object.root.has("spec"))
}

pub(super) fn is_for_confluent(object: &KubernetesObject) -> bool {
    object.root.str("apiVersion").starts_with("platform.confluent.io/")
}

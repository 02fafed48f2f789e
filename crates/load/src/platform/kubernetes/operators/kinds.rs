//! Recognises the custom resources of Strimzi and Confluent for Kubernetes.

use crate::platform::kubernetes::objects::KubernetesObject;

/// Returns `true` for a resource from which an operator creates brokers or controllers.
pub(crate) fn defines_nodes(object: &KubernetesObject) -> bool {
    (object.is_kind("Kafka") || object.is_kind("KRaftController")) && is_operator_resource(object)
}

/// Returns `true` for a resource that is checked together with a cluster, such as a node pool or a topic.
pub(crate) fn belongs_to_cluster(object: &KubernetesObject) -> bool {
    let kinds = ["KafkaNodePool", "KafkaTopic", "KafkaUser", "KafkaConnector", "Connector"];
    kinds.contains(&object.kind.as_str()) && is_operator_resource(object)
}

/// Returns `true` for a custom resource of either operator.
pub(crate) fn is_operator_resource(object: &KubernetesObject) -> bool {
    is_for_strimzi(object) || is_for_confluent(object)
}

/// Returns `true` for a resource of Strimzi.
///
/// An object with a `spec` but no `apiVersion` also counts, because the items of a typed list such as `KafkaList` need none.
pub(super) fn is_for_strimzi(object: &KubernetesObject) -> bool {
    let api_version = object.root.str("apiVersion");
    api_version.starts_with("kafka.strimzi.io/") || (api_version.is_empty() && object.root.has("spec"))
}

pub(super) fn is_for_confluent(object: &KubernetesObject) -> bool {
    object.root.str("apiVersion").starts_with("platform.confluent.io/")
}

//! The nodes that an operator creates from its custom resources.

use super::immutable_fields::ObjectName;
use crate::table::NodeRef;

/// An operator that runs Kafka.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Operator {
    Strimzi,
    /// Confluent for Kubernetes.
    Confluent,
}

/// The place of a node in the cluster that an operator runs.
#[derive(Debug)]
pub struct OperatorMember {
    pub operator: Operator,
    /// The first node of the cluster.
    pub first_node: NodeRef,
    /// The name of the cluster, with its folder.
    pub cluster: String,
    /// The name and namespace of the cluster's resource.
    pub object: ObjectName,
    /// The name of the node pool, or of the group of identical pods, that the node belongs to.
    pub pool: String,
    /// The position of the node in its pool. Unlike the node id, this is always known.
    pub ordinal: u32,
    /// Whether the files define all nodes of the cluster.
    pub has_all_nodes: bool,
    /// Whether a persistent volume claim certainly keeps the node's data.
    pub keeps_data: bool,
}

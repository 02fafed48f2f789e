//! The nodes that an operator makes of its resources.

use super::immutable_fields::ObjectName;
use crate::table::NodeRef;

/// An operator that runs Kafka.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Operator {
    /// Strimzi.
    Strimzi,
    /// Confluent for Kubernetes.
    Confluent,
}

/// The place of a node in the cluster that an operator runs.
#[derive(Debug)]
pub struct OperatorMember {
    /// That operator.
    pub operator: Operator,
    /// The first node of the cluster.
    pub first: NodeRef,
    /// The name of the cluster, with its folder.
    pub cluster: String,
    /// What Kubernetes knows the cluster by.
    pub object: ObjectName,
    /// The name of the pods that are like this one.
    pub pool: String,
    /// Which of them it is. Unlike its id, this is always known.
    pub ordinal: u32,
    /// The files have all nodes of the cluster.
    pub is_whole: bool,
    /// A claim certainly keeps its data.
    pub keeps_data: bool,
}

//! Looks up the nodes that come from one workload, such as the pods of a StatefulSet: how many there are, how they are
//! named, and which overlay, values file or inventory produces them.

use super::node::Node;
use crate::deployments::variant::Variant;
use crate::model::Model;
use crate::table::ProcessRef;
use crate::uncertainty::doubts::{DoubtAspect, DoubtTarget, DoubtedClaim};

impl Model {
    /// How many containers or pods the node represents; `None` if that is unknown.
    pub fn instance_count(&self, node: &Node) -> Option<u32> {
        if self.ordinal(node).is_some() { Some(1) } else { self.replicas(node) }
    }

    /// How many containers or pods the node's workload has; `None` if that is unknown.
    pub fn replicas(&self, node: &Node) -> Option<u32> {
        let count = self.process_of(node).and_then(|process| process.workload().count.as_ref());
        count.map_or(Some(1), |count| count.number())
    }

    /// Returns `false` for a node whose service is scaled to zero.
    pub fn has_replicas(&self, node: &Node) -> bool {
        let replicas = self.process_of(node).and_then(|process| process.workload().count.as_ref());
        replicas.is_none_or(|count| count.known_str().is_none_or(|count| count.trim() != "0"))
    }

    /// The node's index in its workload, if each copy is a node of its own.
    pub fn ordinal(&self, node: &Node) -> Option<u32> {
        self.process_of(node)?.instance.ordinal
    }

    /// Whether the node is one of several that a workload, an operator or an inventory generates from one definition.
    pub fn is_numbered(&self, node: &Node) -> bool {
        node.operator_member.is_some() || node.host.is_some() || self.ordinal(node).is_some()
    }

    /// The node's name without its index: `shop/kafka` for `shop/kafka-0`. With an operator, this is the name of the cluster, and on a
    /// host, the name of the template.
    pub fn workload_name<'n>(&self, node: &'n Node) -> &'n str {
        if let Some(member) = &node.operator_member {
            return &member.cluster;
        }
        if let Some(template) = &node.template {
            return template;
        }
        if self.ordinal(node).is_some()
            && let Some((name, _ordinal)) = node.name.rsplit_once('-')
        {
            return name;
        }
        &node.name
    }

    /// The overlay, values file or inventory that produces the node.
    pub fn variant_of(&self, node: &Node) -> Option<&Variant> {
        match &node.host {
            Some(host) => self.variants.inventories.get(&host.inventory),
            None => self.variants.generated.get(self.deployment_of(node.process)?.generator_name()?),
        }
    }

    /// Whether the node's id is set to its whole numbered name, such as `kafka-0`.
    pub fn has_name_as_id(&self, node: &Node) -> bool {
        let name = self.process_of(node).and_then(|process| process.instance.numbered_name());
        name.zip(node.id_setting()).is_some_and(|(name, id)| id.value.as_str() == name)
    }

    /// Whether both nodes come from the same workload.
    pub fn are_siblings(&self, a: &Node, b: &Node) -> bool {
        if a == b {
            return true;
        }
        let (Some(a), Some(b)) = (self.process_of(a), self.process_of(b)) else { return false };
        a.instance.is_sibling_of(&b.instance)
    }

    /// All nodes of the node's workload in order, including the node itself.
    pub fn siblings<'m>(&'m self, node: &'m Node) -> Vec<&'m Node> {
        let Some((process_ref, process)) = node.process.zip(self.process_of(node)) else { return vec![node] };
        let ref_at = |process: usize| ProcessRef { process, ..process_ref };
        // The processes of a workload are adjacent in their deployment.
        let is_sibling = |index: &usize| {
            self.process(ref_at(*index)).is_some_and(|other| other.instance.is_sibling_of(&process.instance))
        };
        let first =
            (0..process_ref.process).rev().take_while(is_sibling).last().unwrap_or(process_ref.process);
        (first..).take_while(is_sibling).filter_map(|index| self.node_of(ref_at(index))).collect()
    }

    /// Whether the node's workload is scaled to zero, and no command scales it up.
    pub fn is_scaled_to_zero(&self, node: &Node) -> bool {
        if self.replicas(node) != Some(0) || self.is_in_doubt(node, DoubtAspect::Count, None) {
            return false;
        }
        let mut node_doubts = self.doubts.about(DoubtTarget::Node(node.node_ref));
        !node_doubts.any(|doubt| doubt.about == DoubtedClaim::Aspect(DoubtAspect::Count))
    }
}

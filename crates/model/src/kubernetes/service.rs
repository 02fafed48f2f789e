//! What Services do to pods.

use crate::node::Node;
use crate::table::NodeRef;
use crate::tables::Model;
use reading::text::Text;

/// A container that does not start because of the name of a Service.
#[derive(Debug)]
pub struct ServiceLink {
    /// The variable that its image refuses.
    pub variable: String,
    /// The name of the Service.
    pub service: Text,
    /// The container's image.
    pub image: Text,
    /// The program takes it for its own port, rather than refusing it.
    pub is_port: bool,
}

/// A port of a Service that leads to the pod of a node.
#[derive(Debug)]
pub struct ServicePort {
    /// The node.
    pub node: NodeRef,
    /// The name of the Service.
    pub service: Text,
    /// Its port.
    pub port: u16,
    /// Its port on the machines of Kubernetes, for programs outside.
    pub node_port: Option<Text>,
    /// The port of the container.
    pub target: Text,
    /// The Service has the type `LoadBalancer` or `NodePort`.
    pub is_public: bool,
}

impl Model {
    /// The ports of the Services that lead to the pod of `node`.
    #[must_use]
    pub fn service_ports_of(&self, node: &Node) -> &[ServicePort] {
        // They are in the order of their nodes.
        let all = &self.service_ports;
        all.get(all.partition_point(|way| way.node < node.at)..all.partition_point(|way| way.node <= node.at))
            .unwrap_or_default()
    }
}

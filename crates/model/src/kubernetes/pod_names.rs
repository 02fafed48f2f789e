//! The DNS names of the pods of a StatefulSet.

use super::service::KubernetesService;
use crate::kafka::node::Node;
use crate::model::Model;

impl Model {
    /// The Service in a pod's name such as `kafka-0.kafka`, if it is the StatefulSet's own, but is not headless.
    ///
    /// Kubernetes only promises such names below a headless Service. CoreDNS also has them below others, and kube-dns does not.
    pub fn ordinary_service_in(&self, node: &Node, host: &str) -> Option<&KubernetesService> {
        let set = self.pod(node)?.set.as_ref()?;
        let name = set.service.as_str();
        let is_below_service = match *Vec::from_iter(host.split('.')) {
            // This may also be one Service for each pod, in a namespace that is called like the StatefulSet's Service.
            [pod, second] => second == name && !self.has_service(pod),
            [_, second, third] => second == name && third != "svc",
            [_, second, _, "svc", ..] => second == name,
            _ => false,
        };
        if !is_below_service || set.ordinal_in(host).is_none() {
            return None;
        }

        let service = self.pod(node)?.services.iter().find(|service| service.name.as_str() == name)?;
        (service.is_final && !service.is_headless && !service.is_external).then_some(&**service)
    }
}

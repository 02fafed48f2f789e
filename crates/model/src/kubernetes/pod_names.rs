//! The DNS names of the pods of a StatefulSet.

use super::service::KubernetesService;
use crate::kafka::node::Node;
use crate::model::Model;

impl Model {
    /// The Service in a pod's name such as `kafka-0.kafka`, if it is the StatefulSet's own, but is not headless.
    ///
    /// Kubernetes only promises such names below a headless Service. CoreDNS also has them below others, and kube-dns does not.
    pub fn non_headless_service_in(&self, node: &Node, host: &str) -> Option<&KubernetesService> {
        let pod = self.pod(node)?;
        let stateful_set = pod.stateful_set.as_ref()?;
        let service_name = stateful_set.service.as_str();
        let is_below_service = match *Vec::from_iter(host.split('.')) {
            // `pod.service`, unless a Service has the pod's name, which makes this `service.namespace`.
            [pod_name, service] => service == service_name && !self.has_service(pod_name),
            // `pod.service.namespace`, but not `service.namespace.svc`.
            [_, service, namespace] => service == service_name && namespace != "svc",
            // `pod.service.namespace.svc`, with or without the cluster domain.
            [_, service, _, "svc", ..] => service == service_name,
            _ => false,
        };
        if !is_below_service || stateful_set.ordinal_in(host).is_none() {
            return None;
        }

        let service = pod.services.iter().find(|service| service.name.as_str() == service_name)?;
        (service.is_unpatched && !service.is_headless && !service.is_external).then_some(&**service)
    }
}

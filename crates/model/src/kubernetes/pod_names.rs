//! The DNS names of the pods of a StatefulSet.

use super::service::KubernetesService;
use crate::kafka::node::Node;
use crate::model::Model;
use crate::uncertainty::doubts::DoubtAspect;

impl Model {
    /// Whether `host` names a pod of the node's own StatefulSet with an ordinal that does not exist.
    ///
    /// Returns `false` if the StatefulSet has no replicas, or if something may change their number.
    pub fn names_missing_pod(&self, node: &Node, host: &str) -> bool {
        let Some(set) = self.pod(node).and_then(|pod| pod.stateful_set.as_ref()) else { return false };
        let (Some(ordinal), Some(count)) = (set.ordinal_in(host), self.replicas(node)) else { return false };

        let exists = ordinal.checked_sub(set.first_ordinal).is_some_and(|index| index < count);
        count > 0 && !exists && !self.is_in_doubt(node, DoubtAspect::Count, None)
    }

    /// The Service in a pod's name such as `kafka-0.kafka`, if it is the StatefulSet's own, but is not headless. Returns `None` if
    /// the Service may be patched, or has the type `ExternalName`.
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

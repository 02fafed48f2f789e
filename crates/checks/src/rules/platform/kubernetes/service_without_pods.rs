//! KL250: a Service for the pods of a node whose selector does not fit them.
//!
//! Source: https://kubernetes.io/docs/concepts/services-networking/service/#defining-a-service

use crate::base::prelude::*;

pub(crate) fn check(cx: &WholeRun<'_>, out: &mut Sink) {
    let mut seen = HashSet::default();
    for (node, pod) in cx.model.pods() {
        let has_port =
            |port: &u16| node.broker_listeners().unwrap_or_default().iter().any(|l| l.port() == Some(*port));
        let services = cx.model.resources_of(node).into_iter().flat_map(|resources| &resources.services);
        for service in services.filter(|service| !service.unmatched_labels.is_empty()) {
            let name = service.name.as_str();
            let is_its = pod.stateful_set.as_ref().is_some_and(|set| set.service.as_str() == name)
                || service.ports.iter().any(|port| has_port(&port.port));
            // A key that the pod does not have is one that Kubernetes or an operator adds, or is for other pods.
            let own = |key: &String| pod.labels.iter().find(|(own, _)| own == key).map(|(_, value)| value);
            let labels: Option<Vec<_>> =
                service.selector.iter().map(|(key, value)| Some((key, value, own(key)?))).collect();
            let Some((key, value, own)) =
                labels.into_iter().flatten().find(|(_, value, own)| is_its && value != own)
            else {
                continue;
            };
            // The pods that it is for may be in another folder.
            if !service.unmatched_labels.contains(&(key.clone(), value.clone()))
                || !seen.insert(service.selector_place)
            {
                continue;
            }
            let message = format!(
                "the Service {name} selects {key}: {value}, but the pods of {} have {key}: {own}",
                mention(cx.model.workload_name(node))
            );
            let finding = Finding::new(Code::KL250, service.selector_place, message)
                .label("matches no pod")
                .related(node.anchor, "these pods")
                .help(format!("Connections to this Service fail. Write {key}: {own} in its selector."))
                .key("selector");
            let finding = if leads_to_controllers(node, name) {
                finding.key("controller.listener.names").breaks(&[FoundingCheck::ControllerPort])
            } else {
                finding
            };
            out.push(cx.about(node, finding));
        }
    }
}

/// Is the Service a part of the names by which the node looks for its controllers?
fn leads_to_controllers(node: &Node, service: &str) -> bool {
    node.quorum_list()
        .is_some_and(|list| list.as_str().split(['@', '.', ':', ',']).any(|part| part == service))
}

//! NetworkPolicies, as far as they are about connections to a pod.
//!
//! Source: https://kubernetes.io/docs/concepts/services-networking/network-policies/

use super::groups::Group;
use super::objects::Object;
use crate::shared::value::Value;
use knowledge::kubernetes::POD_LABELS;
use model::{NetworkPolicy, Peer, Rule};

/// The policies of a group. Labels that an overlay adds may make any policy fit its pods.
pub(super) fn of(group: &Group<'_>) -> Vec<NetworkPolicy> {
    let adds_labels = group.overlays.iter().any(|overlay| overlay.adds_labels);
    let read = |object: &&Object| match object.kind.as_str() {
        // Calico has policies of this kind, too.
        "NetworkPolicy"
            if object.is_whole()
                && !adds_labels
                && !group.all.is_patched(object)
                && object.root.str("apiVersion") == "networking.k8s.io/v1" =>
        {
            policy(object)
        }
        kind => (kind.ends_with("NetworkPolicy") || adds_labels && object.pod().is_some())
            .then(|| unknown(object)),
    };
    group.own.iter().filter_map(read).collect()
}

fn policy(object: &Object) -> Option<NetworkPolicy> {
    let types = object.root.items("spec.policyTypes");
    (types.is_empty() || types.iter().any(|one| one.as_str() == "Ingress")).then(|| NetworkPolicy {
        name: object.title(),
        namespace: object.namespace().to_owned(),
        pods: selector(object.root.at("spec.podSelector")),
        rules: object.root.items("spec.ingress").iter().map(rule).collect(),
    })
}

/// One that may allow anything.
fn unknown(object: &Object) -> NetworkPolicy {
    NetworkPolicy {
        name: object.title(),
        namespace: String::new(),
        pods: None,
        rules: vec![Rule { ports: None, from: None }],
    }
}

/// The labels that a selector asks for, if it asks for nothing else.
fn selector(selector: &Value) -> Option<Vec<(String, String)>> {
    let labels = selector.labels("matchLabels");
    // Kubernetes adds these to the pods of StatefulSets and Jobs.
    let is_added = |key: &str| POD_LABELS.contains(&key) || key.ends_with("job-name");
    let is_known = labels.iter().all(|(key, value)| !is_added(key) && !value.contains('$'));
    (is_known && !selector.has("matchExpressions")).then_some(labels)
}

fn rule(rule: &Value) -> Rule {
    let list = |key: &str| Some(rule.items(key)).filter(|list| !list.is_empty());
    let range = |port: &Value| port.port("port").map(|first| first..=port.port("endPort").unwrap_or(first));
    let is_tcp = |port: &&Value| !matches!(port.str("protocol"), "UDP" | "SCTP");
    // Any pod may be in a namespace or in a block of addresses.
    let peer = |peer: &Value| {
        let labels = selector(peer.at("podSelector")).filter(|_| peer.has("podSelector"))?;
        Some(Peer { labels, is_local: !peer.has("namespaceSelector") })
    };
    Rule {
        ports: list("ports").and_then(|ports| ports.iter().filter(is_tcp).map(range).collect()),
        from: list("from").and_then(|peers| peers.iter().map(peer).collect()),
    }
}

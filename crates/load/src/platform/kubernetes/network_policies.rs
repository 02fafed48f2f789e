//! NetworkPolicies, for one direction at a time.
//!
//! Source: https://kubernetes.io/docs/concepts/services-networking/network-policies/

use super::groups::ObjectGroup;
use super::objects::KubernetesObject;
use crate::shared::yaml::value::YamlValue;
use kraftlint_knowledge::kubernetes::POD_LABELS;
use kraftlint_model::{NetworkPolicy, NetworkPolicyPeer, NetworkPolicyRule};

#[derive(Clone, Copy)]
pub(super) enum PolicyDirection {
    Ingress,
    Egress,
}

/// The policies of a group. Labels that an overlay adds may make any policy fit its pods.
pub(super) fn of(group: &ObjectGroup<'_>, direction: PolicyDirection) -> Vec<NetworkPolicy> {
    let adds_labels = group.overlays.iter().any(|overlay| overlay.adds_labels);
    let read = |object: &&KubernetesObject| match object.kind.as_str() {
        // Calico has policies of this kind, too.
        "NetworkPolicy"
            if object.is_whole()
                && !adds_labels
                && !group.all.is_patched(object)
                && object.root.str("apiVersion") == "networking.k8s.io/v1" =>
        {
            policy(object, direction)
        }
        kind => (kind.ends_with("NetworkPolicy") || adds_labels && object.pod().is_some())
            .then(|| unknown(object)),
    };
    group.own.iter().filter_map(read).collect()
}

fn policy(object: &KubernetesObject, direction: PolicyDirection) -> Option<NetworkPolicy> {
    let (name, rules, peers) = match direction {
        PolicyDirection::Ingress => ("Ingress", object.root.items("spec.ingress"), "from"),
        PolicyDirection::Egress => ("Egress", object.root.items("spec.egress"), "to"),
    };
    let applies = match object.root.items("spec.policyTypes") {
        [] => matches!(direction, PolicyDirection::Ingress) || !rules.is_empty(),
        types => types.iter().any(|one| one.as_str() == name),
    };
    applies.then(|| NetworkPolicy {
        name: object.title(),
        namespace: object.namespace().to_owned(),
        pods: selector(object.root.at("spec.podSelector")),
        rules: rules.iter().map(|one| rule(one, peers)).collect(),
    })
}

/// One that may allow anything.
fn unknown(object: &KubernetesObject) -> NetworkPolicy {
    NetworkPolicy {
        name: object.title(),
        namespace: String::new(),
        pods: None,
        rules: vec![NetworkPolicyRule { ports: None, from: None }],
    }
}

/// `None` if the manifests cannot show which pods it means.
fn selector(selector: &YamlValue) -> Option<Vec<(String, String)>> {
    let mut labels = selector.labels("matchLabels");
    for entry in selector.items("matchExpressions") {
        labels.push((entry.str("key").to_owned(), expression(entry)?));
    }
    if labels.iter().any(|(key, value)| is_added(key) || value.contains('$')) {
        return None;
    }
    Some(labels)
}

fn expression(entry: &YamlValue) -> Option<String> {
    let values = Vec::from_iter(entry.items("values").iter().map(YamlValue::as_str)).join(",");
    match entry.str("operator") {
        "In" => Some(format!("in ({values})")),
        "NotIn" => Some(format!("notin ({values})")),
        "Exists" => Some("in (*)".to_owned()),
        "DoesNotExist" => Some("notin (*)".to_owned()),
        _ => None,
    }
}

/// Kubernetes adds these labels to the pods of StatefulSets, Deployments and Jobs.
fn is_added(key: &str) -> bool {
    POD_LABELS.contains(&key) || key.ends_with("job-name") || key.ends_with("-hash")
}

/// Reads one rule. `peers` is the key that lists the other end of the connection.
fn rule(rule: &YamlValue, peers: &str) -> NetworkPolicyRule {
    let list = |key: &str| Some(rule.items(key)).filter(|list| !list.is_empty());
    let range =
        |port: &YamlValue| port.port("port").map(|first| first..=port.port("endPort").unwrap_or(first));
    let is_tcp = |port: &&YamlValue| !matches!(port.str("protocol"), "UDP" | "SCTP");
    // Any pod may be in a namespace or in a block of addresses.
    let peer = |peer: &YamlValue| {
        if !peer.has("podSelector") {
            return None;
        }
        let labels = selector(peer.at("podSelector"))?;
        Some(NetworkPolicyPeer { labels, is_local: !peer.has("namespaceSelector") })
    };

    NetworkPolicyRule {
        ports: list("ports").and_then(|ports| ports.iter().filter(is_tcp).map(range).collect()),
        from: list(peers).and_then(|peers| peers.iter().map(peer).collect()),
    }
}

//! Reads NetworkPolicies, for one direction of traffic at a time. Whatever cannot be evaluated is assumed to allow the traffic.
//!
//! Source: https://kubernetes.io/docs/concepts/services-networking/network-policies/

use std::ops::RangeInclusive;

use super::groups::ObjectGroup;
use super::labels::PodLabel;
use super::objects::KubernetesObject;
use crate::shared::yaml::value::YamlValue;
use kraftlint_knowledge::kubernetes::POD_LABELS;
use kraftlint_model::{NetworkPolicy, NetworkPolicyPeer, NetworkPolicyRule};

#[derive(Clone, Copy)]
pub(super) enum PolicyDirection {
    Ingress,
    Egress,
}

/// Returns the policies of `group` that apply to traffic in `direction`.
pub(super) fn read(group: &ObjectGroup<'_>, direction: PolicyDirection) -> Vec<NetworkPolicy> {
    // The labels that an overlay adds may make any policy select the group's pods.
    let overlay_adds_labels = group.overlays.iter().any(|overlay| overlay.adds_labels);

    let mut policies = Vec::new();
    for object in &group.members {
        if !overlay_adds_labels && is_unmodified_standard_policy(group, object) {
            policies.extend(read_policy(object, direction));
            continue;
        }

        // This covers patched policies and other kinds, such as `CiliumNetworkPolicy`.
        let is_unevaluated_policy = object.kind.as_str().ends_with("NetworkPolicy");
        let has_unknown_pod_labels = overlay_adds_labels && object.pod_template().is_some();
        if is_unevaluated_policy || has_unknown_pod_labels {
            policies.push(unknown_policy(object));
        }
    }
    policies
}

/// Returns `true` if `object` is a NetworkPolicy of Kubernetes itself that is applied as written. Calico uses the same kind.
fn is_unmodified_standard_policy(group: &ObjectGroup<'_>, object: &KubernetesObject) -> bool {
    object.is_kind("NetworkPolicy")
        && object.is_complete()
        && !group.context.may_be_patched(object)
        && object.root.str("apiVersion") == "networking.k8s.io/v1"
}

/// Returns a policy that may select any pod and may allow any traffic.
fn unknown_policy(object: &KubernetesObject) -> NetworkPolicy {
    NetworkPolicy {
        name: object.name_text(),
        namespace: String::new(),
        pod_selector: None,
        rules: vec![NetworkPolicyRule { ports: None, peers: None }],
    }
}

/// Reads a NetworkPolicy. Returns `None` if it does not apply to `direction`.
fn read_policy(object: &KubernetesObject, direction: PolicyDirection) -> Option<NetworkPolicy> {
    let (policy_type, rules, peers_key) = match direction {
        PolicyDirection::Ingress => ("Ingress", object.root.items("spec.ingress"), "from"),
        PolicyDirection::Egress => ("Egress", object.root.items("spec.egress"), "to"),
    };
    let applies = match object.root.items("spec.policyTypes") {
        // By default, a policy applies to ingress, and to egress if it has rules for it.
        [] => matches!(direction, PolicyDirection::Ingress) || !rules.is_empty(),
        types => types.iter().any(|entry| entry.as_str() == policy_type),
    };
    if !applies {
        return None;
    }

    let read_rule = |rule: &YamlValue| NetworkPolicyRule {
        ports: allowed_tcp_ports(rule.items("ports")),
        peers: allowed_peers(rule.items(peers_key)),
    };
    Some(NetworkPolicy {
        name: object.name_text(),
        namespace: object.namespace().to_owned(),
        pod_selector: read_selector(object.root.lookup("spec.podSelector")),
        rules: rules.iter().map(read_rule).collect(),
    })
}

/// Returns the TCP ports that a rule allows, or `None` if it may allow any port, as with an empty list or a named port.
fn allowed_tcp_ports(ports: &[YamlValue]) -> Option<Vec<RangeInclusive<u16>>> {
    if ports.is_empty() {
        return None;
    }

    let mut ranges = Vec::new();
    for port in ports.iter().filter(|port| !matches!(port.str("protocol"), "UDP" | "SCTP")) {
        let first = port.port("port")?;
        ranges.push(first..=port.port("endPort").unwrap_or(first));
    }
    Some(ranges)
}

/// Returns the peers that the entries of `from` or `to` allow, or `None` if they may allow any pod.
fn allowed_peers(entries: &[YamlValue]) -> Option<Vec<NetworkPolicyPeer>> {
    if entries.is_empty() {
        return None;
    }

    let mut peers = Vec::new();
    for entry in entries {
        // An `ipBlock` or a bare `namespaceSelector` may cover any pod.
        if !entry.has("podSelector") {
            return None;
        }
        let labels = read_selector(entry.lookup("podSelector"))?;
        peers.push(NetworkPolicyPeer { labels, is_same_namespace: !entry.has("namespaceSelector") });
    }
    Some(peers)
}

/// Returns the labels that `selector` requires, or `None` if the manifests cannot show which pods it selects.
fn read_selector(selector: &YamlValue) -> Option<Vec<PodLabel>> {
    let mut labels = selector.string_pairs("matchLabels");
    for expression in selector.items("matchExpressions") {
        labels.push((expression.str("key").to_owned(), format_expression(expression)?));
    }
    if labels.iter().any(|(key, value)| is_added_by_kubernetes(key) || value.contains('$')) {
        return None;
    }
    Some(labels)
}

/// Formats an entry of `matchExpressions` as a label value such as `in (a,b)`. Returns `None` for an unknown operator.
fn format_expression(expression: &YamlValue) -> Option<String> {
    let values = Vec::from_iter(expression.items("values").iter().map(YamlValue::as_str)).join(",");
    match expression.str("operator") {
        "In" => Some(format!("in ({values})")),
        "NotIn" => Some(format!("notin ({values})")),
        "Exists" => Some("in (*)".to_owned()),
        "DoesNotExist" => Some("notin (*)".to_owned()),
        _ => None,
    }
}

/// Returns `true` for a label that Kubernetes adds to the pods of StatefulSets, Deployments or Jobs, such as `pod-template-hash`.
fn is_added_by_kubernetes(label_key: &str) -> bool {
    POD_LABELS.contains(&label_key) || label_key.ends_with("job-name") || label_key.ends_with("-hash")
}
